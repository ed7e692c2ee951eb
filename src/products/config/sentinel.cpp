// Reads the settings of each Redis master from sentinel.conf, SENTINEL SET or SENTINEL MASTERS.

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "base/text.hpp"
#include "config/syntaxes.hpp"
#include "config/value.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

class SentinelReader {
 public:
  SentinelReader(const Text& text, const std::vector<Wanted>& wanted)
      : text_(text), words_(text.words()), wanted_(wanted) {}

  std::vector<Block> blocks(const HiddenSettings& hidden, const std::vector<Hit>& named,
                            bool is_alone) && {
    const bool is_printed = text_.mentions("num-other-sentinels");
    for (std::size_t at = 0; at < words_.size(); ++at) {
      if (words_[at].name == "sentinel" && !words_[at].is_prose && on_line(at) >= 3) {
        at = read_directive(at);
      } else if (is_printed) {
        read_printed(at);
      }
    }
    if (masters_.empty()) return {};
    // A setting's name outside any understood directive may still set it.
    for (const Hit& hit : named) {
      if (!used_rows_.contains(words_[hit.word].row)) doubt(hit.given.name, words_[hit.word]);
    }
    for (const Given& doubt : hidden.in_block(text_, first_scope_)) fill(doubts_, doubt);
    const bool knows_all =
        is_alone && !has_variable_name_ && doubts_.settings.empty() && is_whole();
    const std::size_t arm_of_file = arm_of_product(text_, {}, masters_.front().hits);
    std::vector<Block> out;
    for (Master& one : masters_) {
      if (one.hits.empty() && !one.monitor) continue;
      one.block.settings = final_values(text_, one.hits, one.monitor.value_or(arm_of_file));
      if (knows_all && !one.monitor && one.needs_monitor && !one.block.settings.empty())
        one.block.settings.front().refusal = "a line \"sentinel monitor\" for this " +
                                             one.block.name +
                                             ": Sentinel does not start without it";
      for (const Given& given : doubts_.settings) fill(one.block, given);
      count_sentinels(one);
      out.push_back(std::move(one.block));
    }
    return out;
  }

 private:
  struct Master {
    Block block;
    std::int64_t others = 0;                  // the number of other sentinels that the file knows
    std::optional<std::size_t> monitor = {};  // the arm of its line "sentinel monitor"
    bool needs_monitor = false;
    std::vector<Hit> hits = {};
  };

  // Whether the text is a complete sentinel.conf, and not a fragment.
  [[nodiscard]] bool is_whole() const {
    const auto is_monitored = [](const Master& one) { return one.monitor.has_value(); };
    return std::ranges::any_of(masters_, is_monitored) ||
           (!text_.is_yaml() && text_.file().ends_with(".conf")) || !text_.find("^.port").empty();
  }

  // The number of words in the directive that begins at `at`. A directive that a script writes ends
  // at its closing quote.
  [[nodiscard]] std::size_t on_line(std::size_t at) const {
    constexpr std::size_t kMost = 32;
    std::size_t end = at;
    while (end < words_.size() && end < at + kMost && words_[end].row == words_[at].row) {
      const Word& word = words_[end];
      const bool is_late = end > at + 3;
      if (is_late && (word.is_directive || word.text.starts_with('>') || word.name == "sentinel"))
        break;
      if (is_late && words_[at].is_quoted && !word.is_quoted && !has_variable(word.text)) break;
      ++end;
      if (word.behind == ';' || (word.behind == '\\' && end > at + 3)) break;
    }
    return end - at;
  }

  void doubt(const std::string& name, const Word& word) {
    fill(doubts_, {name, word.text, text_.file(), word.line, true, 0, false,
                   "may be set by a line that is not understood"});
  }

  // Takes the value at word `at`. Its directive begins at word `first`.
  void take(Master& master, std::size_t first, std::size_t at, const std::string& name) {
    Hit hit{value_at(text_, at, name), at};
    hit.arm = std::max(words_[first].arm, words_[at].arm);
    if (words_[first].begins && words_[first + 1].name != "set")
      refuse_comment(text_, at, hit.given);
    master.hits.push_back(std::move(hit));
    used_rows_.insert(words_[at].row);
    used_rows_.insert(words_[first].row);
  }

  Master& master(const Word& name) {
    const auto [place, is_new] = places_.try_emplace(name.text, masters_.size());
    if (is_new) masters_.push_back({{"master " + name.text, text_.file(), name.line, {}}, 0});
    if (masters_.size() == 1) first_scope_ = name.scope;
    has_variable_name_ = has_variable_name_ || has_variable(name.text);
    last_ = place->second;
    return masters_[last_];
  }

  [[nodiscard]] const Wanted* setting_at(std::size_t at) const {
    const auto found = std::ranges::find(wanted_, words_[at].name, &Wanted::name);
    return found == wanted_.end() ? nullptr : &*found;
  }

  // Returns the last word that was read.
  std::size_t read_directive(std::size_t at) {
    const std::string& directive = words_[at + 1].name;
    const std::size_t end = at + on_line(at);
    if (directive == "monitor") {
      // Sentinel refuses a name twice, so this is another configuration in the same file.
      const std::optional<std::size_t> before = master(words_[at + 2]).monitor;
      const std::size_t arm = words_[at].arm;
      if (before == arm) places_.erase(words_[at + 2].text);
      Master& one = master(words_[at + 2]);
      one.monitor = common_arm(text_, one.monitor.value_or(arm), arm);
      constexpr std::size_t kWithQuorum = 6;
      if (end - at >= kWithQuorum) {
        take(one, at, end - 1, "quorum");
      } else if (has_variable(words_[end - 1].text)) {
        doubt("quorum", words_[end - 1]);
      }
    } else if (directive == "known-sentinel") {
      ++master(words_[at + 2]).others;
    } else if (directive == "set") {
      for (std::size_t key = at + 3; key + 1 < end; key += 2) {
        if (const Wanted* setting = setting_at(key))
          take(master(words_[at + 2]), at, key + 1, setting->name);
      }
    } else if (const Wanted* setting = setting_at(at + 1)) {
      Master& one = master(words_[at + 2]);
      one.needs_monitor = true;
      take(one, at, std::min(at + 3, end - 1), setting->name);
      if (at + 3 >= end && !one.hits.back().given.is_variable) one.hits.back().given.value.clear();
    } else {
      for (const Wanted& one : wanted_) {
        if (one.is_main && has_variable(directive) && words_[at].begins && !words_[at].assigns)
          doubt(one.name, words_[at + 1]);
      }
      return at;
    }
    return end - 1;
  }

  // Reads the output of SENTINEL MASTERS. Keys and values alternate, and "name" begins a master.
  void read_printed(std::size_t at) {
    if (at + 1 == words_.size()) return;
    if (words_[at].name == "name") master(words_[at + 1]);
    if (masters_.empty()) return;
    if (const Wanted* setting = setting_at(at)) take(masters_[last_], at, at + 1, setting->name);
    const auto count = parse_count(words_[at + 1].text);
    if (words_[at].name == "num-other-sentinels" && count.ok())
      masters_[last_].others = count.value();
  }

  // If the file lists too few sentinels, their number is inferred: the quorum is assumed to be a
  // bare majority.
  static void count_sentinels(Master& master) {
    constexpr std::int64_t kFewest = 3, kMost = 100;
    const Given* const quorum = master.block.find("quorum");
    const auto votes = parse_count(quorum != nullptr ? quorum->value : "0");
    const std::int64_t needed = votes.ok() ? std::min(votes.value(), kMost) : 0;
    const std::int64_t known = std::min(master.others, kMost) + 1;
    const bool is_assumed = known < needed || known == 1;
    const std::int64_t all = std::min(kMost, is_assumed ? 2 * needed - 1 : known);
    if (all > kFewest)
      master.block.set({"sentinels", std::to_string(all), master.block.file, master.block.line,
                        false, 0, is_assumed});
  }

  const Text& text_;
  const std::vector<Word>& words_;
  const std::vector<Wanted>& wanted_;
  std::vector<Master> masters_;
  std::map<std::string, std::size_t> places_;
  std::size_t last_ = 0, first_scope_ = 0;
  std::set<std::size_t> used_rows_;
  Block doubts_;
  bool has_variable_name_ = false;
};

}  // namespace

std::vector<Block> sentinel_blocks(const HiddenSettings& hidden, const std::vector<Text>& files,
                                   const Text& text, const std::vector<Wanted>& wanted,
                                   const std::vector<Hit>& named) {
  const bool is_alone = std::ranges::none_of(files, [&](const Text& other) {
    return &other != &text && other.mentions("sentinel") && other.mentions("monitor");
  });
  return SentinelReader(text, wanted).blocks(hidden, named, is_alone && !text.mentions("include"));
}

}  // namespace flatline::config
