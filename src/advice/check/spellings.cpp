// Finds names of settings that differ only in case, separators or a prefix from the known ones.

#include "check/spellings.hpp"

#include <algorithm>
#include <cctype>

#include "base/words.hpp"
#include "config/switches.hpp"
#include "config/word_kinds.hpp"

namespace flatline::study {
namespace {

bool separates(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) == 0;
}

// Whether a part of a name begins here: after a separator, or at a capital as in "tickTime".
bool begins_part(std::string_view name, std::size_t at) {
  const auto is_capital = [&](std::size_t i) { return small_letter(name[i]) != name[i]; };
  return at == 0 || separates(name[at - 1]) || (is_capital(at) && !is_capital(at - 1));
}

// The position from which `spelt` has just these letters, if a part begins there.
std::optional<std::size_t> start_of(std::string_view letters, std::string_view spelt) {
  std::size_t at = spelt.size();
  while (!letters.empty() && at > 0) {
    if (separates(spelt[--at])) continue;
    if (small_letter(spelt[at]) != letters.back()) return std::nullopt;
    letters.remove_suffix(1);
  }
  return letters.empty() && begins_part(spelt, at) ? std::optional(at) : std::nullopt;
}

// A short name, or a single word such as "interval", is the ending of too many others.
bool is_long_compound(std::string_view name) {
  constexpr std::size_t kShortest = 8;
  for (std::size_t at = name.find_first_not_of("/*.") + 1; at < name.size(); ++at) {
    if (begins_part(name, at)) return config::letters_of(name).size() >= kShortest;
  }
  return false;
}

// "a.b." for a word in the block b of the block a.
std::string blocks_around(const config::Text& text, std::size_t scope, std::size_t most) {
  std::string out;
  for (; scope != 0 && most > 0; scope = text.scopes()[scope].parent) {
    if (text.scopes()[scope].name.empty()) continue;
    out.insert(0, ".").insert(0, text.scopes()[scope].name);
    --most;
  }
  return out;
}

bool has_any_part(const std::string& text, const std::vector<std::string>& parts) {
  return std::ranges::any_of(
      parts, [&](const std::string& part) { return text.find(part) != std::string::npos; });
}

config::Given misspelt_setting(const config::Text& text, std::size_t at, const std::string& name) {
  const config::Word& word = text.words()[at];
  return {name, word.text, text.file(), word.line, true, 0, false, "may be set by " + word.text};
}

}  // namespace

SettingNames::SettingNames(const systems::System& product, const std::vector<config::Way>& ways)
    : products_{product.name().substr(0, product.name().find('-'))} {
  const std::vector<config::Wanted> wanted = product.wanted();
  for (const config::Way& way : ways) {
    unlike_.insert(unlike_.end(), way.unlike.begin(), way.unlike.end());
    is_probe_ = is_probe_ || way.guessed == config::Guessed::last;
    // Nothing but its own block shows such a product.
    if (way.guessed == config::Guessed::last && !way.under.empty())
      products_.push_back(lower_case(way.under.front()));
    config::Pairs names = way.names;
    for (const config::Wanted& one : wanted) names.emplace_back(one.name, one.name);
    for (const auto& [setting, name] : names) {
      const auto one = std::ranges::find(wanted, setting, &config::Wanted::name);
      if (name.find_first_of("(?") != std::string::npos || one == wanted.end() ||
          !one->words.empty())
        continue;
      const bool is_free = name.starts_with('/') || way.under.empty();
      for (std::size_t u = 0; !is_free && u < way.under.size(); ++u) {
        if (way.under[u].size() > 1)
          add(setting, std::string(way.under[u]).append(".").append(name), true, false);
      }
      const bool is_common = std::ranges::contains(way.common, setting) ||
                             std::ranges::contains(way.common, std::string("/").append(name));
      add(setting, name, !is_common && is_long_compound(name), !is_free);
    }
  }
}

void SettingNames::add(const std::string& setting, std::string path, bool is_telling,
                       bool has_place) {
  path = lower_case(path.substr(std::min(path.size(), path.find_first_not_of("/*^."))));
  std::string letters = path;
  std::erase_if(letters, separates);
  if (!letters.empty())
    names_.push_back({setting, std::move(path), std::move(letters), is_telling, has_place});
}

std::optional<Spelling> SettingNames::spelt_at(const config::Text& text, std::size_t at) const {
  constexpr std::size_t kMostBlocks = 6, kNearBlocks = 2;
  const config::Word& word = text.words()[at];
  if (word.is_prose || word.is_directive || word.name.empty()) return std::nullopt;
  const std::string_view own =
      std::string_view(word.text).substr(word.text.starts_with("-D") ? 2 : 0);
  std::optional<Spelling> best;
  std::string spelt;
  for (const Name& name : names_) {
    if (name.letters.back() != word.name.back()) continue;
    if (spelt.empty()) spelt = blocks_around(text, word.scope, kMostBlocks).append(own);
    const std::optional<std::size_t> start = start_of(name.letters, spelt);
    if (!start) continue;
    const std::size_t first = spelt.size() - own.size() + own.find_first_not_of("-[");
    const bool has_prefix = *start > first;
    const bool is_exact = (!has_prefix || (name.has_place && spelt[*start - 1] == '.')) &&
                          lower_case(spelt.substr(*start)) == name.path;
    if (!best) best = {name.setting, false, false, spelt};
    // A whole path in another spelling says more than its last part in the usual one.
    if (*start < best->front.size())
      best = {name.setting, is_exact, best->is_telling, lower_case(spelt.substr(0, *start))};
    best->is_exact = best->is_exact || (is_exact && *start == best->front.size());
    best->is_telling = best->is_telling || name.is_telling;
  }
  if (!best) return best;
  const std::size_t far =
      spelt.size() - own.size() - blocks_around(text, word.scope, kNearBlocks).size();
  const bool is_other =
      has_any_part(best->front.substr(std::min(far, best->front.size())), unlike_);
  return is_other ? std::nullopt : best;
}

bool SettingNames::is_telling(const config::Text& text, std::size_t at,
                              const Spelling& spelling) const {
  if (!spelling.is_telling || !is_probe_) return spelling.is_telling;
  const config::Word& word = text.words()[at];
  const std::string around = blocks_around(text, word.scope, config::Text::kMostDepth) + word.name +
                             lower_case(config::without_folders(text.file()));
  if (has_any_part(around, {"probe", "live", "health", "check"})) return true;
  // Two settings of a probe in one block are hardly anything else.
  constexpr std::size_t kNear = 24;
  const config::Scope& block = text.scopes()[word.scope];
  const std::size_t end = std::min(block.end, at + kNear);
  for (std::size_t i = std::max(block.first, at - std::min(at, kNear)); i < end; ++i) {
    const auto other = text.words()[i].scope == word.scope ? spelt_at(text, i) : std::nullopt;
    if (other && other->is_telling && other->setting != spelling.setting) return true;
  }
  return false;
}

std::optional<Spelling> SettingNames::misspelt_at(const config::Text& text, std::size_t at) const {
  const std::vector<config::Word>& words = text.words();
  const config::Word& word = words[at];
  const bool is_key = word.assigns || word.begins || word.is_quoted || word.text.starts_with('-') ||
                      config::is_name_of_entry(words, at);
  std::size_t value = at + 1;
  if (value < words.size() && words[value].name == "value") ++value;
  if (!is_key || value >= words.size() || word.holds == config::Holds::nothing ||
      config::has_variable(word.text) ||
      !(is_digit(words[value].text[0]) || config::has_variable(words[value].text)))
    return std::nullopt;
  const std::optional<Spelling> spelling = spelt_at(text, at);
  return spelling && spelling->is_telling && !spelling->is_exact ? spelling : std::nullopt;
}

void SettingNames::doubt_absent(const config::Text& text, bool by_block,
                                config::Found& found) const {
  const config::Switches switches(text);
  for (std::size_t at = 0; at < text.words().size(); ++at) {
    const config::Word& word = text.words()[at];
    const std::optional<Spelling> spelling = misspelt_at(text, at);
    if (!spelling || switches.around(word.scope)) continue;
    const auto has_read_it = [&](const config::Block& block) {
      const config::Given* const given = block.find(spelling->setting);
      return given != nullptr && given->file == text.file() &&
             (given->line == word.line || given->line == word.line + 1);
    };
    if (std::ranges::any_of(found.blocks, has_read_it)) continue;
    for (config::Block& block : found.blocks) {
      std::size_t scope = word.scope;
      while (scope != 0 && text.scopes()[scope].line != block.line)
        scope = text.scopes()[scope].parent;
      if ((!by_block || (scope != 0 && block.file == text.file())) &&
          block.find(spelling->setting) == nullptr)
        block.settings.push_back(misspelt_setting(text, at, spelling->setting));
    }
  }
}

std::vector<config::Given> SettingNames::misspelt_in(const config::Text& text,
                                                     bool needs_product) const {
  std::vector<config::Given> out;
  if (has_any_part(lower_case(config::without_folders(text.file())), products_))
    needs_product = false;
  if (needs_product && !has_any_part(lower_case(text.content()), products_)) return out;
  const config::Switches switches(text);
  for (std::size_t at = 0; at < text.words().size(); ++at) {
    const std::optional<Spelling> spelling = misspelt_at(text, at);
    if (!spelling || switches.around(text.words()[at].scope)) continue;
    const config::Word& word = text.words()[at];
    if (!needs_product || has_any_part(spelling->front, products_) ||
        has_any_part(blocks_around(text, word.scope, 2).append(word.name), products_))
      out.push_back(misspelt_setting(text, at, spelling->setting));
  }
  return out;
}

}  // namespace flatline::study
