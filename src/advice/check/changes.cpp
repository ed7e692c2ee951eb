// With --against: finds the changed lines that may affect a setting, and that were not understood.
// Such a line rules out "no worse than before".

#include <algorithm>
#include <format>
#include <iterator>
#include <map>

#include "base/words.hpp"
#include "check/gate.hpp"
#include "check/spellings.hpp"
#include "check/statements.hpp"
#include "check/words.hpp"
#include "config/switches.hpp"
#include "config/word_kinds.hpp"

namespace flatline::study {
namespace {

// A file before and after the change. One of the two is null if it was added or removed.
struct FileChange {
  const ReadFile *before = nullptr, *now = nullptr;
};

// Pairs files by their place. The others were moved: first those that are equal, then those with
// the same name, and then a last two.
std::vector<FileChange> changed_files(const WalkedFiles& before, const WalkedFiles& now) {
  std::vector<FileChange> out;
  std::vector<const ReadFile*> gone, come;
  for (const ReadFile& file : before.files) gone.push_back(&file);
  for (const ReadFile& file : now.files) come.push_back(&file);
  const auto pair_by = [&](const auto& key_of) {
    std::multimap<std::string_view, const ReadFile*> left;
    for (const ReadFile* file : gone) left.emplace(key_of(*file), file);
    std::erase_if(come, [&](const ReadFile* file) {
      const auto old = left.lower_bound(key_of(*file));
      if (old == left.end() || old->first != key_of(*file)) return false;
      if (old->second->content != file->content) out.push_back({old->second, file});
      left.erase(old);
      return true;
    });
    gone.clear();
    for (const auto& entry : left) gone.push_back(entry.second);
  };
  pair_by([](const ReadFile& file) { return std::string_view(file.place); });
  pair_by([](const ReadFile& file) { return std::string_view(file.content); });
  pair_by([](const ReadFile& file) { return config::without_folders(file.place); });
  if (before.files.size() == 1 && now.files.size() == 1)
    pair_by([](const ReadFile&) { return std::string_view(); });
  for (const ReadFile* file : come) out.push_back({nullptr, file});
  for (const ReadFile* file : gone) out.push_back({file, nullptr});
  return out;
}

// A statement that may affect a setting.
struct RelevantStatement {
  std::string setting;  // empty if it is not known which
  std::string text;
  int line = 1;
  bool is_understood = false;
};
// By name and place. Their order matters, because the last one may win.
using RelevantStatements = std::map<std::string, std::vector<RelevantStatement>>;

// What one version of the files shows of one product.
class ProductVersion {
 public:
  // With `has_hidden`, every unknown value matters, and not only those that decide a verdict.
  ProductVersion(const std::optional<Configuration>& configuration, const SettingNames& names,
                 bool has_hidden)
      : configuration_(configuration), names_(names) {
    if (!configuration) return;
    for (const Setup& setup : configuration->setups) {
      for (const config::Given& given : has_hidden ? setup.block.settings : setup.unknown) {
        if (given.is_variable) unknown_.emplace(given.file, &given);
      }
    }
  }

  // Adds the variables to which unknown settings refer.
  void add_variables(const config::Text& text, VariableNames& variables) const {
    const Statements statements(text);
    for (std::size_t at = 0; at < text.words().size(); ++at) {
      const config::Word& word = text.words()[at];
      const bool defines = (word.assigns || word.begins || word.is_quoted || word.is_in_string) &&
                           (word.is_directive || !config::has_variable(word.text)) &&
                           !variable_in(word, variables).empty();
      if (defines || unknown_at(text, at) != nullptr)
        statements.add_variables(statements.around(at), variables);
    }
  }

  [[nodiscard]] bool has_unknown(const std::string& file) const { return unknown_.contains(file); }

  // `is_strict`: an unknown value of this product is about to pass as no worse.
  [[nodiscard]] RelevantStatements relevant_in(const config::Text& text,
                                               const VariableNames& variables,
                                               bool is_strict) const {
    const Statements statements(text);
    const config::Switches switches(text);
    const bool is_near_unknown = is_strict && has_unknown(text.file());
    RelevantStatements out;
    const auto add = [&](std::size_t at, const std::string& name, const std::string& setting,
                         bool may_be_read) {
      const Statement one = statements.around(at);
      const bool is_understood =
          switches.around(text.words()[at].scope) || (may_be_read && is_read(text, one, setting));
      out[name + "\n" + one.place].push_back(
          {setting, one.text, text.words()[at].line, is_understood});
    };
    // A file may be a value by itself, as in "$(cat wait)".
    if (const std::string name = config::letters_of(config::without_folders(text.file()));
        variables.contains(name))
      out["$" + name].push_back({"", text.content(), 1, false});
    for (std::size_t at = 0; at < text.words().size(); ++at) {
      const config::Word& word = text.words()[at];
      if (const auto spelling = names_.spelt_at(text, at);
          spelling && has_value(text, at) &&
          (is_near_unknown || names_.is_telling(text, at, *spelling)))
        add(at, spelling->setting, spelling->setting, true);
      if (const std::string name = variable_in(word, variables); !name.empty())
        add(at, "$" + name, "", false);
      if (const config::Given* given = is_strict ? unknown_at(text, at) : nullptr)
        add(config::is_name_of_entry(text.words(), at + 1) ? at + 1 : at, "?" + given->name,
            given->name == "<<" ? "" : given->name, false);
    }
    return out;
  }

 private:
  static bool has_value(const config::Text& text, std::size_t at) {
    const std::vector<config::Word>& words = text.words();
    return words[at].assigns || config::is_name_of_entry(words, at) ||
           (at + 1 < words.size() &&
            (is_digit(words[at + 1].text[0]) || config::has_variable(words[at + 1].text) ||
             words[at].is_quoted || words[at].text.starts_with('-') ||
             (at > 0 && words[at - 1].name == "sentinel")));
  }

  // The unknown value whose line begins with this word. If a key chooses a mode that is not
  // simulated, all lines of its block may be settings of that mode.
  [[nodiscard]] const config::Given* unknown_at(const config::Text& text, std::size_t at) const {
    const std::vector<config::Word>& words = text.words();
    if (at > 0 && words[at - 1].row == words[at].row) return nullptr;
    const config::Scope& block = text.scopes()[words[at].scope];
    for (auto [one, end] = unknown_.equal_range(text.file()); one != end; ++one) {
      const config::Given& given = *one->second;
      const bool is_beside_mode = given.is_other_mode && words[at].scope != 0 && !block.is_file &&
                                  words[block.first].line <= given.line &&
                                  given.line <= words[block.end - 1].line;
      // A setting that is only missing has no line of its own.
      if (is_beside_mode || (given.line == words[at].line && !given.value.empty())) return &given;
    }
    return nullptr;
  }

  // Whether a reader has taken the setting from this statement. Places that agree share one line.
  [[nodiscard]] bool is_read(const config::Text& text, const Statement& statement,
                             const std::string& setting) const {
    if (!configuration_) return false;
    const auto has_word = [&](const std::string& value) {
      for (std::size_t at = statement.first; at < statement.end; ++at) {
        if (text.words()[at].text == value) return true;
      }
      return false;
    };
    for (const Reading& reading : configuration_->readings) {
      if (!reading.texts ||
          std::ranges::count(*reading.texts, text.file(), &config::Text::file) == 0)
        continue;
      for (const config::Block& block : reading.found.blocks) {
        const config::Given* const given = block.find(setting);
        if (given == nullptr) {
          // The product takes such a value for its default.
          const auto unsets = [&](const auto& one) {
            return one.first == setting && has_word(one.second);
          };
          if (std::ranges::any_of(reading.way.unset, unsets)) return true;
          continue;
        }
        if (given->file == text.file() && statement.line <= given->line &&
            given->line <= statement.last_line)
          return true;
        if (!reading.way.each && !given->is_variable && has_word(given->value)) return true;
      }
    }
    return false;
  }

  const std::optional<Configuration>& configuration_;
  const SettingNames& names_;
  std::multimap<std::string, const config::Given*> unknown_;  // by file
};

std::optional<config::Text> text_of(const ReadFile* file) {
  if (file == nullptr) return std::nullopt;
  Result<config::Text> text = config::Text::read(file->content, file->name);
  return text.ok() ? std::optional(std::move(text).value()) : std::nullopt;
}

// The variables of unknown settings, and those to which the values of these refer in turn.
VariableNames variables_of(const ProductVersion& version, const WalkedFiles& files) {
  VariableNames out;
  std::vector<std::string> letters;
  letters.reserve(files.files.size());
  for (const ReadFile& file : files.files) letters.push_back(config::letters_of(file.content));
  for (VariableNames known{""}; known != out;) {
    VariableNames fresh;
    std::set_difference(out.begin(), out.end(), known.begin(), known.end(),
                        std::inserter(fresh, fresh.end()));
    known = out;
    for (std::size_t f = 0; f < letters.size(); ++f) {
      const auto is_there = [&](const std::string& name) {
        return letters[f].find(name) != std::string::npos;
      };
      if (!version.has_unknown(files.files[f].name) && std::ranges::none_of(fresh, is_there))
        continue;
      if (const auto text = text_of(&files.files[f])) version.add_variables(*text, out);
    }
  }
  return out;
}

// The first statement of `these` that is not understood, and that `others` lack at its position.
const RelevantStatement* first_unclear(const RelevantStatements& these,
                                       const RelevantStatements& others, bool is_removal) {
  const auto unclear_of = [](const std::vector<RelevantStatement>& all) {
    std::vector<const RelevantStatement*> out;
    for (const RelevantStatement& one : all) {
      if (!one.is_understood) out.push_back(&one);
    }
    return out;
  };
  const std::vector<RelevantStatement> none;
  for (const auto& [key, own] : these) {
    const std::vector<RelevantStatement>& theirs = others.contains(key) ? others.at(key) : none;
    if (std::ranges::equal(own, theirs, {}, &RelevantStatement::text, &RelevantStatement::text))
      continue;
    if (is_removal && theirs.size() >= own.size()) continue;
    const std::vector<const RelevantStatement*> mine = unclear_of(own), old = unclear_of(theirs);
    const auto is_same = [](const RelevantStatement* a, const RelevantStatement* b) {
      return a->text == b->text;
    };
    const auto differs =
        std::mismatch(mine.begin(), mine.end(), old.begin(), old.end(), is_same).first;
    if (differs != mine.end()) return *differs;
  }
  return nullptr;
}

// The product's ways, without a fallback that is not in use: beside liveness probes, a readiness
// probe is another setting.
std::vector<config::Way> ways_that_matter(const Configuration& configuration) {
  std::vector<config::Way> ways = configuration.product.ways();
  const auto is_first_choice = [](const Reading& one) {
    return !one.way.is_fallback && !one.way.under.empty();
  };
  if (std::ranges::all_of(configuration.readings, is_first_choice))
    std::erase_if(ways, [](const config::Way& way) { return way.is_fallback; });
  return ways;
}

void doubt_changes_of(std::size_t p, const std::vector<FileChange>& changes, Gate& gate) {
  JudgedProduct& product = gate.products[p];
  const bool has_hidden = std::ranges::any_of(gate.stacks, [](const JudgedStack& one) {
    return one.is_excused && !one.recovery.unknown.empty();
  });
  const bool is_excused = std::ranges::any_of(product.findings, &Finding::is_excused);
  const bool is_strict =
      has_hidden || std::ranges::any_of(product.findings, [](const Finding& one) {
        return one.is_excused && !one.now.advice;
      });
  const SettingNames names(product.now.product, ways_that_matter(product.now));
  const std::optional<Configuration> configuration = product.now;
  const ProductVersion now(configuration, names, has_hidden),
      before(product.before, names, has_hidden);
  const VariableNames variables = is_strict ? variables_of(now, gate.files) : VariableNames();
  const auto is_replaced = [&](const auto& entry) {
    const std::string& setting = entry.second.front().setting;
    return !setting.empty() && is_set(product.request, setting);
  };
  for (const FileChange& change : changes) {
    const auto old_text = text_of(change.before), text = text_of(change.now);
    RelevantStatements was =
        old_text ? before.relevant_in(*old_text, variables, is_strict) : RelevantStatements();
    RelevantStatements is =
        text ? now.relevant_in(*text, variables, is_strict) : RelevantStatements();
    std::erase_if(was, is_replaced);
    std::erase_if(is, is_replaced);
    const RelevantStatement* const added = first_unclear(is, was, false);
    // What is left after a removal was judged, unless it only passes as no worse.
    const RelevantStatement* const one =
        added == nullptr && (is_excused || is_strict) ? first_unclear(was, is, true) : added;
    if (one == nullptr) continue;
    const std::string& file = (change.now != nullptr ? change.now : change.before)->name;
    const std::string what = added != nullptr ? std::format("{}:{} has changed", file, one->line)
                             : change.now != nullptr
                                 ? std::format("{} has lost its line {}", file, one->line)
                                 : std::format("{} is gone", change.before->place);
    gate.doubts.push_back(
        {{Promise::cannot_tell,
          std::format(
              "{}, which may bear on {} in a way that flatline cannot follow.", what,
              one->setting.empty() ? "a setting of " + product.now.product.name() : one->setting),
          file, added != nullptr ? one->line : 1},
         p});
    for (Finding& finding : product.findings) {
      if (!finding.is_excused || finding.now.advice) continue;
      finding.is_excused = false;
      finding.promise = Promise::cannot_tell;
    }
  }
}

}  // namespace

bool are_equal(const WalkedFiles& before, const WalkedFiles& now) {
  const bool is_pair = before.files.size() == 1 && now.files.size() == 1;
  return std::ranges::equal(before.files, now.files, [&](const ReadFile& a, const ReadFile& b) {
    return a.content == b.content && (is_pair || a.place == b.place);
  });
}

void judge_changes(Gate& gate) {
  if (!gate.former_files) return;
  const std::vector<FileChange> changes = changed_files(*gate.former_files, gate.files);
  for (std::size_t p = 0; p < gate.products.size() && !changes.empty(); ++p)
    doubt_changes_of(p, changes, gate);
}

}  // namespace flatline::study
