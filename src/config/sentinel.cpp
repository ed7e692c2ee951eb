#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "config/syntaxes.hpp"
#include "config/value.hpp"
#include "flatline/base/text.hpp"

namespace flatline::config {
namespace {

class SentinelReader {
 public:
  SentinelReader(const Text& text, const std::vector<Wanted>& wanted)
      : text_(text), words_(text.words()), wanted_(wanted) {}

  std::vector<Block> blocks() && {
    const bool is_printed = text_.mentions("num-other-sentinels");
    for (std::size_t at = 0; at < words_.size(); ++at) {
      if (words_[at].name == "sentinel" && on_line(at) >= 3) {
        at = read_directive(at);
      } else if (is_printed) {
        read_printed(at);
      }
    }
    std::vector<Block> out;
    for (Master& one : masters_) {
      count_sentinels(one);
      out.push_back(std::move(one.block));
    }
    return out;
  }

 private:
  struct Master {
    Block block;
    std::int64_t others = 0;  // sentinels that are known
    bool is_monitored = false;
  };

  // So many words of its line stand from `at` on; no directive has more than a few.
  [[nodiscard]] std::size_t on_line(std::size_t at) const {
    constexpr std::size_t kMost = 32;
    std::size_t end = at;
    while (end < words_.size() && end < at + kMost && words_[end].line == words_[at].line) ++end;
    return end - at;
  }

  Master& master(const Word& name) {
    const auto [place, is_new] = places_.try_emplace(name.text, masters_.size());
    if (is_new) masters_.push_back({{"master " + name.text, text_.file(), name.line, {}}, 0});
    last_ = place->second;
    return masters_[last_];
  }

  [[nodiscard]] const Wanted* setting_at(std::size_t at) const {
    const auto found = std::find_if(wanted_.begin(), wanted_.end(),
                                    [&](const Wanted& one) { return one.name == words_[at].name; });
    return found == wanted_.end() ? nullptr : &*found;
  }

  // Returns the last word that was read.
  std::size_t read_directive(std::size_t at) {
    const std::string& directive = words_[at + 1].name;
    const std::size_t end = at + on_line(at);
    if (directive == "monitor") {
      // Sentinel refuses a name twice, so this is another configuration in the same file.
      if (master(words_[at + 2]).is_monitored) places_.erase(words_[at + 2].text);
      master(words_[at + 2]).is_monitored = true;
      Block& block = masters_[last_].block;
      constexpr std::size_t kWithQuorum = 6;
      if (end - at >= kWithQuorum) block.set(value_at(text_, end - 1, "quorum"));
    } else if (directive == "known-sentinel") {
      ++master(words_[at + 2]).others;
    } else if (directive == "set") {
      for (std::size_t key = at + 3; key + 1 < end; key += 2) {
        if (const Wanted* setting = setting_at(key))
          master(words_[at + 2]).block.set(value_at(text_, key + 1, setting->name));
      }
    } else if (const Wanted* setting = setting_at(at + 1)) {
      master(words_[at + 2])
          .block.set(at + 3 < end ? value_at(text_, at + 3, setting->name)
                                  : Given{setting->name, "", text_.file(), words_[at].line, false});
    } else {
      return at;
    }
    return end - 1;
  }

  // Names and values take turns, and each master begins with its name.
  void read_printed(std::size_t at) {
    if (at + 1 == words_.size()) return;
    if (words_[at].name == "name") master(words_[at + 1]);
    if (masters_.empty()) return;
    if (const Wanted* setting = setting_at(at))
      masters_[last_].block.set(value_at(text_, at + 1, setting->name));
    const auto count = parse_count(words_[at + 1].text);
    if (words_[at].name == "num-other-sentinels" && count.ok())
      masters_[last_].others = count.value();
  }

  // Where the file knows no others, the quorum is taken for a majority.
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
  std::size_t last_ = 0;
};

}  // namespace

std::vector<Block> sentinel_blocks(const Text& text, const std::vector<Wanted>& wanted) {
  return SentinelReader(text, wanted).blocks();
}

}  // namespace flatline::config
