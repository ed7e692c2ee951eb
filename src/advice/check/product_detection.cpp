// Finds out which products the files of `check` configure, and which files belong together.

#include "check/product_detection.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/failure.hpp"
#include "base/words.hpp"
#include "check/inherited_defaults.hpp"
#include "check/spellings.hpp"
#include "config/shared_settings.hpp"
#include "config/switches.hpp"
#include "product_study/load.hpp"

namespace flatline::study {
namespace {

using systems::System;
using FileTexts = std::vector<config::Text>;

// How sure it is that a file belongs to a product. `last_resort` is a setting that many products
// have. `beside` leaves the file to other products too.
enum class Confidence {
  none,
  beside,
  weak_sign,
  last_resort,
  strong_sign,
  common_setting,
  own_setting
};

// A product with what is needed to look for it in many files.
struct ProductSearch {
  System product;
  struct ConfigForm {
    config::Way way;
    System system;
    std::vector<config::Wanted> wanted;
  };
  std::vector<ConfigForm> forms;
  SettingNames names;
};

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

// What one file shows of one product.
struct FileMatch {
  std::size_t file = 0, form = 0;
  Confidence confidence = Confidence::none;
  bool sets = false;  // The file has a setting, or a block that is judged by itself.
  std::size_t settings = 0;
  bool has_sign = false;
};

bool stands_alone(const config::Way& way) {
  return way.each || way.apart || way.syntax != config::Syntax::any;
}

// Whether such a file runs a program with its own settings, whatever other files set.
bool is_own_program(const config::Way& way) {
  return way.apart && way.guessed == config::Guessed::along;
}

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
    return std::ranges::any_of(way.under, lies_in_it) && text.mentions(sign);
  };
  const bool is_strong =
      std::ranges::any_of(way.signs, is_own_block) || way.syntax != config::Syntax::any ||
      !way.inside.empty() || file.find(name.substr(0, name.find('-'))) != std::string::npos ||
      std::ranges::count_if(way.signs, [&](const auto& sign) { return text.mentions(sign); }) > 1;
  return is_strong ? Confidence::strong_sign : Confidence::weak_sign;
}

// Matches a file by the first way in which it sets something, else by the first in which it has a
// sign. `is_known`: the user or another file has shown that the product is there. `notes`, if
// given, gets the notes of all ways that were tried.
std::optional<FileMatch> match_of(const FileTexts& alone, std::size_t file,
                                  const ProductSearch& one, const config::Paths& beside,
                                  bool is_known, config::Paths* notes = nullptr) {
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

// What tells the files of two members of a cluster from two parts of one configuration.
struct Fingerprint {
  explicit Fingerprint(const config::Text& text) : name(config::without_folders(text.file())) {
    std::erase_if(name, is_digit);
    for (const config::Word& word : text.words()) {
      if (word.begins || word.assigns) keys.insert(word.name);
    }
  }

  // The files of two members share half of their keys, or their names differ only in digits.
  [[nodiscard]] bool is_like(const Fingerprint& other) const {
    const auto shared = static_cast<std::size_t>(std::ranges::count_if(
        keys, [&](const std::string& key) { return other.keys.contains(key); }));
    return 2 * shared >= std::max(keys.size(), other.keys.size()) || name == other.name;
  }

  std::string name;
  std::set<std::string> keys;
};

class ProductDetector {
 public:
  ProductDetector(const std::optional<System>& product, const std::vector<std::string>& set)
      : set_(set), is_product_given_(product.has_value()) {
    if (product) searches_.push_back(search_for(*product, set, false));
    for (std::size_t i = 0; !product && i < System::names().size(); ++i) {
      const System one = System::find(System::names()[i]).value();
      if (one.has_own_ways()) searches_.push_back(search_for(one, set, true));
    }
  }

  void take(FileGroup group) {
    beside_ = std::make_shared<const FileTexts>(std::move(group.texts));
    places_ = std::move(group.places);
    names_.clear();
    for (const config::Text& text : *beside_) names_.push_back(text.file());
    are_named_ = group.are_named;
    matches_.assign(searches_.size(), {});
    best_.assign(beside_->size(), Confidence::none);
    fingerprints_.clear();
    is_used_.assign(beside_->size(), false);
    for (std::size_t file = 0; file < beside_->size(); ++file) {
      const FileTexts alone{(*beside_)[file]};
      defaults_.note(alone.front());
      config::Paths notes;
      for (std::size_t p = 0; p < searches_.size(); ++p) {
        const std::optional<FileMatch> match =
            match_of(alone, file, searches_[p], names_, is_product_given_, &notes);
        if (!match) continue;
        matches_[p].push_back(*match);
        best_[file] = std::max(best_[file], match->confidence);
      }
      note_off(file, notes);
    }
    for (std::size_t p = 0; p < searches_.size(); ++p) {
      if (std::ranges::any_of(matches_[p],
                              [&](const FileMatch& one) { return shows_product(one); }))
        add_product(searches_[p], with_others(searches_[p], matches_[p]));
    }
    for (const ProductSearch& one : searches_) add_misspelt(one);
    for (std::size_t file = 0; are_named_ && file < beside_->size(); ++file) {
      if (!is_used_[file]) out_.unclaimed.push_back((*beside_)[file].file());
    }
  }

  Survey survey(WalkedFiles walked) && {
    std::ranges::stable_sort(ranked_,
                             [](const Ranked& a, const Ranked& b) { return b.rank < a.rank; });
    for (Ranked& one : ranked_) out_.products.push_back(std::move(one.detected));
    doubt_switches(switches_, walked);
    out_.walked = std::move(walked);
    return std::move(out_);
  }

 private:
  struct Ranked {
    DetectedProduct detected;
    std::pair<Confidence, std::size_t> rank;
  };

  std::vector<Ranked>::iterator entry_of(const System& product) {
    const auto known = std::ranges::find_if(
        ranked_, [&](const Ranked& one) { return one.detected.product.name() == product.name(); });
    return known != ranked_.end() ? known : ranked_.insert(known, {{product, {}}, {}});
  }

  // Keeps the notes on what is switched off.
  void note_off(std::size_t file, const config::Paths& notes) {
    const config::Text& text = (*beside_)[file];
    const config::Switches switches(text);
    for (const auto& [scope, key] : switches.all()) {
      const std::string note = switches.note_on(key);
      if (!std::ranges::contains(notes, note) || std::ranges::contains(out_.off, note)) continue;
      out_.off.push_back(note);
      out_.with_off.push_back(places_[file]);
      is_used_[file] = true;
      switches_.push_back(
          {text.file(), text.content(), switches.path_of(scope), text.words()[key].line});
    }
  }

  // A file that no reader has understood may still have a setting in another spelling.
  void add_misspelt(const ProductSearch& one) {
    if (one.forms.empty()) return;
    for (std::size_t file = 0; file < beside_->size(); ++file) {
      const config::Text& text = (*beside_)[file];
      config::Block block{"", text.file(), 1, {}};
      for (const config::Given& given :
           one.names.misspelt_in(text, !is_product_given_ || !are_named_)) {
        if (!is_taken(one.product, given)) block.set(given);
      }
      if (block.settings.empty()) continue;
      const systems::SharedTexts texts = texts_at({file});
      entry_of(one.product)
          ->detected.readings.push_back(
              {one.product, {}, {true, true, false, {block}, {}}, texts, texts, beside_, places_});
      is_used_[file] = true;
    }
  }

  // Whether some product has taken this line, or `product` has this setting from the same file.
  [[nodiscard]] bool is_taken(const System& product, const config::Given& given) const {
    for (const Ranked& one : ranked_) {
      const bool is_same = one.detected.product.name() == product.name();
      const auto takes_it = [&](const config::Given& other) {
        return other.file == given.file &&
               (other.line == given.line || (is_same && other.name == given.name));
      };
      for (const Reading& reading : one.detected.readings) {
        for (std::size_t b = 0; reading.beside == beside_ && b < reading.found.blocks.size(); ++b) {
          if (std::ranges::any_of(reading.found.blocks[b].settings, takes_it)) return true;
        }
      }
    }
    return false;
  }

  [[nodiscard]] bool shows_product(const FileMatch& match) const {
    if (is_product_given_ && are_named_) return true;
    // A weak sign counts only in a file that was named, and that shows nothing better.
    if (match.confidence == Confidence::weak_sign)
      return are_named_ && best_[match.file] == Confidence::weak_sign;
    return match.confidence != Confidence::none;
  }

  // Once some files have shown the product, its ways with Guessed::along count too.
  [[nodiscard]] std::vector<FileMatch> with_others(const ProductSearch& one,
                                                   std::vector<FileMatch> matches) const {
    const auto is_along = [](const ProductSearch::ConfigForm& form) {
      return form.way.guessed == config::Guessed::along;
    };
    if (is_product_given_ || std::ranges::none_of(one.forms, is_along)) return matches;
    for (std::size_t file = 0; file < beside_->size(); ++file) {
      const std::optional<FileMatch> match = match_of({(*beside_)[file]}, file, one, names_, true);
      if (!match || !is_along(one.forms[match->form])) continue;
      const auto known = std::ranges::lower_bound(matches, file, {}, &FileMatch::file);
      if (known != matches.end() && known->file == file && shows_product(*known)) {
        known->form = match->form;
      } else if (match->has_sign) {
        (known != matches.end() && known->file == file ? *known : *matches.emplace(known)) = *match;
      }
    }
    return matches;
  }

  // A product that is derived from this one, if the files have its signs.
  [[nodiscard]] std::optional<System> relative_of(const System& product,
                                                  const std::vector<FileMatch>& matches) const {
    for (std::size_t i = 0; !is_product_given_ && i < System::names().size(); ++i) {
      System other = System::find(System::names()[i]).value();
      const auto shows_it = [&](const FileMatch& match) {
        return config::is_marked((*beside_)[match.file], other.known_by());
      };
      if (other.like() == product.name() && std::ranges::any_of(matches, shows_it)) return other;
    }
    return std::nullopt;
  }

  void add_product(const ProductSearch& first, std::vector<FileMatch> matches) {
    // A file that belongs to no other product may add a setting with a common name.
    std::erase_if(matches, [&](const FileMatch& one) {
      return !shows_product(one) && best_[one.file] > Confidence::last_resort;
    });
    for (const FileMatch& match : matches)
      fingerprints_.try_emplace(match.file, (*beside_)[match.file]);
    const std::optional<System> relative = relative_of(first.product, matches);
    ProductSearch one = relative ? search_for(*relative, set_, true) : first;
    if (one.forms.size() != first.forms.size()) one = first;
    const auto known = entry_of(one.product);
    for (const FileMatch& match : matches)
      known->rank = std::max(known->rank, std::pair(match.confidence, match.settings));
    std::set<std::pair<std::size_t, std::set<std::size_t>>> seen;
    for (const FileMatch& match : matches) {
      const ProductSearch::ConfigForm& form = one.forms[match.form];
      const std::set<std::size_t> files = read_with(match, matches, form.way);
      if (files.empty() || !seen.emplace(match.form, files).second) continue;
      Reading reading{form.system, form.way, {}, texts_at(files), own_with(match, matches),
                      beside_,     places_};
      if (InheritedDefaults::applies_to(form.way) && !are_named_)
        reading.texts = defaults_.with_nearest(reading.texts);
      reading.found = config::find_settings(*reading.texts, form.way, form.wanted, names_);
      add_shared(match, form, reading.found);
      const SettingNames names(form.system, {form.way});
      for (const config::Text& text : *reading.texts) {
        if (form.way.syntax == config::Syntax::any && !(form.way.by_line && text.is_code()))
          names.doubt_absent(text, form.way.each, reading.found);
      }
      // The block of a file without a setting is still about that file.
      for (config::Block& block : reading.found.blocks) {
        if (is_own_program(form.way) && block.settings.empty() && block.name.empty())
          block.name = config::without_folders(block.file);
        if (!stands_alone(form.way) && block.settings.empty() && block.name.empty())
          block.file = (*beside_)[match.file].file();
      }
      if (!reading.found.blocks.empty()) known->detected.readings.push_back(std::move(reading));
      for (const std::size_t file : files) is_used_[file] = true;
    }
    for (const FileMatch& match : matches) {
      if (match.sets) add_silent_programs(one, match, matches, known->detected);
    }
    if (known->detected.readings.empty()) ranked_.erase(known);
  }

  void add_shared(const FileMatch& match, const ProductSearch::ConfigForm& form,
                  config::Found& found) {
    for (const config::Given& given :
         config::shared_by_includes((*beside_)[match.file], *beside_, form.way, form.wanted)) {
      for (config::Block& block : found.blocks) {
        if (block.find(given.name) == nullptr) block.set(given);
      }
      is_used_[static_cast<std::size_t>(std::ranges::find(names_, given.file) - names_.begin())] =
          true;
    }
  }

  // A file that sets something for one program may run another one with the defaults.
  void add_silent_programs(const ProductSearch& one, const FileMatch& match,
                           const std::vector<FileMatch>& all, DetectedProduct& detected) const {
    if (is_own_program(one.forms[match.form].way)) return;
    for (const ProductSearch::ConfigForm& form : one.forms) {
      if (!is_own_program(form.way)) continue;
      const systems::SharedTexts texts = texts_at({match.file});
      config::Found found = config::find_settings(*texts, form.way, form.wanted, names_);
      // Only the blocks of programs have names.
      std::erase_if(found.blocks, [](const config::Block& block) { return block.name.empty(); });
      if (found.blocks.empty()) continue;
      detected.readings.push_back(
          {form.system, form.way, std::move(found), texts, own_with(match, all), beside_, places_});
    }
  }

  // Whether the files belong to two members of a cluster.
  [[nodiscard]] bool are_twins(const FileMatch& a, const FileMatch& b) const {
    return fingerprints_.at(a.file).is_like(fingerprints_.at(b.file));
  }

  // The product's files without those of other members. What one member's file says about its store
  // does not hold for another member.
  [[nodiscard]] systems::SharedTexts own_with(const FileMatch& match,
                                              const std::vector<FileMatch>& all) const {
    std::set<std::size_t> out;
    for (const FileMatch& other : all) {
      if (other.file == match.file || !are_twins(match, other)) out.insert(other.file);
    }
    return texts_at(out);
  }

  // The files that form one configuration with this file; none if it only adds to other files.
  [[nodiscard]] std::set<std::size_t> read_with(const FileMatch& match,
                                                const std::vector<FileMatch>& all,
                                                const config::Way& way) const {
    const auto is_twin = [&](const FileMatch& other) {
      return other.file != match.file && !stands_alone(way) && are_twins(match, other);
    };
    const auto sets_beside = [&](const FileMatch& other) { return other.sets && is_twin(other); };
    const bool only_adds = !is_own_program(way) && std::ranges::any_of(all, &FileMatch::sets) &&
                           std::ranges::none_of(all, sets_beside);
    if (!match.sets && (!shows_product(match) || only_adds)) return {};
    if (is_own_program(way)) return {match.file};
    std::set<std::size_t> out;
    for (const FileMatch& other : all) {
      if (!is_twin(other) && (other.form == match.form || !other.sets)) out.insert(other.file);
    }
    for (std::size_t file = 0; InheritedDefaults::applies_to(way) && file < best_.size(); ++file) {
      if (best_[file] == Confidence::none &&
          InheritedDefaults::is_source((*beside_)[file], are_named_))
        out.insert(file);
    }
    return out;
  }

  [[nodiscard]] systems::SharedTexts texts_at(const std::set<std::size_t>& files) const {
    if (files.size() == beside_->size()) return beside_;
    FileTexts out;
    for (const std::size_t file : files) out.push_back((*beside_)[file]);
    return std::make_shared<const FileTexts>(std::move(out));
  }

  const std::vector<std::string>& set_;
  bool is_product_given_;
  std::vector<ProductSearch> searches_;
  std::vector<Ranked> ranked_;
  Survey out_;
  std::vector<OffSwitch> switches_;
  InheritedDefaults defaults_;  // of all folders so far

  // The state of the current group of files.
  systems::SharedTexts beside_;
  std::vector<std::string> names_, places_;
  bool are_named_ = false;
  std::vector<std::vector<FileMatch>> matches_;      // by product
  std::vector<Confidence> best_;                     // by file
  std::map<std::size_t, Fingerprint> fingerprints_;  // by file
  std::vector<bool> is_used_;
};

}  // namespace

std::string Reading::place_of(const std::string& file) const {
  for (std::size_t i = 0; beside && i < beside->size(); ++i) {
    if ((*beside)[i].file() == file) return places[i];
  }
  return beside || places.empty() ? "" : places.front();
}

bool stands_beside(const System& product) {
  return product.ways().front().guessed == config::Guessed::beside;
}

Survey survey_of(const std::vector<ConfigFile>& files, const std::optional<System>& product,
                 const std::vector<std::string>& set, const Exclusion& exclusion) {
  ProductDetector detector(product, set);
  WalkedFiles walked =
      walk(files, exclusion, [&](FileGroup found) { detector.take(std::move(found)); });
  return std::move(detector).survey(std::move(walked));
}

Reading defaults_in(const System& product, const std::string& file, const std::string& place) {
  Reading out{product, {}, {}};
  out.found.blocks.push_back({"", file, 1, {}});
  out.places = {place};
  return out;
}

std::vector<std::string> products_configured(const ConfigFile& file) {
  std::vector<std::string> out;
  try {
    for (const DetectedProduct& detected : survey_of({file}, std::nullopt, {}).products) {
      const Reading& first = detected.readings.front();
      if (stands_beside(detected.product) && !out.empty()) continue;
      if (first.found.has_setting && first.way.guessed != config::Guessed::last)
        out.push_back(detected.product.name());
    }
  } catch (const Failure&) {
    return {};
  }
  return out;
}

}  // namespace flatline::study
