// Tries the ways of a product on one file, and says how sure the match is.

#include "check/file_match.hpp"

#include <algorithm>
#include <utility>

#include "base/failure.hpp"
#include "base/words.hpp"
#include "config/condition.hpp"
#include "product_study/load.hpp"

namespace flatline::study {
namespace {

using systems::System;

Confidence confidence_of(const config::Text& text, const ProductSearch::ConfigForm& form,
                         const config::Found& found) {
  const config::Way& way = form.way;
  const bool has_block = way.each && !found.blocks.empty();
  if (way.guessed == config::Guessed::last)
    return has_block || found.has_own ? Confidence::last_resort : Confidence::none;
  if (way.guessed == config::Guessed::beside || way.guessed == config::Guessed::along)
    return found.has_own || found.has_sign ? Confidence::beside : Confidence::none;
  if (found.has_own) return Confidence::own_setting;
  if (!found.has_sign && !has_block) return Confidence::none;
  if (found.has_setting) return Confidence::common_setting;
  if (found.blocks.empty()) return Confidence::none;
  // Clients and scripts mention a product too.
  const std::string& name = form.system.name();
  const std::string file = lower_case(config::without_folders(text.file()));
  const auto is_own_block = [&](const std::string& sign) {
    const auto lies_in_it = [&](const std::string& under) { return under.starts_with(sign); };
    return std::ranges::any_of(way.under, lies_in_it) && config::holds(text, sign);
  };
  const bool is_strong =
      std::ranges::any_of(way.signs, is_own_block) || way.syntax != config::Syntax::any ||
      !way.inside.empty() || file.find(name.substr(0, name.find('-'))) != std::string::npos ||
      std::ranges::count_if(way.signs,
                            [&](const auto& sign) { return config::holds(text, sign); }) > 1;
  return is_strong ? Confidence::strong_sign : Confidence::weak_sign;
}

}  // namespace

ProductSearch search_for(System product, const std::vector<std::string>& set, bool guesses) {
  for (const std::string& text : set) {
    const auto [key, value] = loading::key_value(text, "--set");
    if ((key == "profile" || key == product.name() + ".profile") && product.has("profile")) {
      // Among several products, another one may be meant.
      const Result<System> chosen = product.with("profile", value);
      if (chosen.ok() || !guesses) product = value_or_fail(chosen, kUsage);
    }
  }
  ProductSearch out{product, {}, {product, product.ways()}};
  for (config::Way& way : product.ways()) {
    if (guesses && way.guessed == config::Guessed::never) continue;
    // Who names a product gets no answer for its relative.
    if (!guesses && !way.as.empty() && way.as == product.former().name) continue;
    const System system = way.as.empty() ? product : value_or_fail(System::find(way.as), kInvalid);
    out.forms.push_back({std::move(way), system, system.wanted()});
  }
  return out;
}

bool stands_alone(const config::Way& way) {
  return way.each || way.apart || way.syntax != config::Syntax::any;
}

bool is_own_program(const config::Way& way) {
  return way.apart && way.guessed == config::Guessed::along;
}

std::optional<FileMatch> match_of(const std::vector<config::Text>& alone, std::size_t file,
                                  const ProductSearch& one, const config::Paths& beside,
                                  bool is_known, config::Paths* notes) {
  std::optional<FileMatch> by_sign, by_key;
  for (std::size_t m = 0; m < one.forms.size(); ++m) {
    const ProductSearch::ConfigForm& form = one.forms[m];
    if (!is_known && form.way.guessed == config::Guessed::along) continue;
    const config::Found found = config::find_settings(alone, form.way, form.wanted, beside);
    if (notes != nullptr) notes->insert(notes->end(), found.notes.begin(), found.notes.end());
    const bool has_own_blocks = form.way.each || form.way.syntax != config::Syntax::any;
    FileMatch match{file, m, confidence_of(alone.front(), form, found),
                    found.has_setting || (has_own_blocks && !found.blocks.empty())};
    if (!found.blocks.empty()) match.settings = found.blocks.front().settings.size();
    match.has_sign = found.has_sign;
    if (match.sets) return match;
    if (!by_sign && match.confidence != Confidence::none) by_sign = match;
    // A key that overrides a setting counts in any file beside the product's.
    const auto is_there = [&](const auto& key) { return !alone.front().find(key.first).empty(); };
    if (!by_key && !stands_alone(form.way) && std::ranges::any_of(form.way.only, is_there))
      by_key = match;
  }
  return by_sign ? by_sign : by_key;
}

Fingerprint::Fingerprint(const config::Text& text) : name(config::without_folders(text.file())) {
  std::erase_if(name, is_digit);
  for (const config::Word& word : text.words()) {
    if (word.begins || word.assigns) keys.insert(word.name);
  }
}

bool Fingerprint::is_like(const Fingerprint& other) const {
  const auto shared = static_cast<std::size_t>(std::ranges::count_if(
      keys, [&](const std::string& key) { return other.keys.contains(key); }));
  return 2 * shared >= std::max(keys.size(), other.keys.size()) || name == other.name;
}

}  // namespace flatline::study
