// Finds out which products the files of `check` configure, and which files belong together.

#include "check/product_detection.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/failure.hpp"
#include "base/words.hpp"
#include "check/file_match.hpp"
#include "check/inherited_defaults.hpp"
#include "check/spellings.hpp"
#include "config/shared_settings.hpp"
#include "config/switches.hpp"

namespace flatline::study {
namespace {

using systems::System;
using FileTexts = std::vector<config::Text>;

// The lines of the file that begin a block of the product, or have one of its settings.
std::set<int> lines_read(const DetectedProduct& detected, const std::string& file) {
  std::set<int> out;
  for (const Reading& reading : detected.readings) {
    for (const config::Block& block : reading.found.blocks) {
      if (block.file == file) out.insert(block.line);
      for (const config::Given& given : block.settings) {
        if (given.file == file) out.insert(given.line);
      }
    }
  }
  return out;
}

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
  // A block that is judged by itself says nothing about the rest of its file.
  [[nodiscard]] bool is_taken(const System& product, const config::Given& given) const {
    for (const Ranked& one : ranked_) {
      for (const Reading& reading : one.detected.readings) {
        const bool is_same = one.detected.product.name() == product.name() && !reading.way.each &&
                             !reading.way.apart;
        const auto takes_it = [&](const config::Given& other) {
          return other.file == given.file &&
                 (other.line == given.line || (is_same && other.name == given.name));
        };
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
      if (match.sets) add_other_blocks(one, match, matches, known->detected);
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

  // One spelling that is found does not end the search for the others. And a file that sets
  // something for one program may run another one with the defaults.
  void add_other_blocks(const ProductSearch& one, const FileMatch& match,
                        const std::vector<FileMatch>& all, DetectedProduct& detected) const {
    const ProductSearch::ConfigForm& first = one.forms[match.form];
    if (is_own_program(first.way)) return;
    const systems::SharedTexts texts = texts_at({match.file});
    for (const ProductSearch::ConfigForm& form : one.forms) {
      const config::Way& way = form.way;
      const bool is_other_spelling = &form > &first && stands_alone(first.way) &&
                                     stands_alone(way) && !way.is_fallback &&
                                     way.guessed != config::Guessed::never;
      if (!is_own_program(way) && !is_other_spelling) continue;
      config::Found found = config::find_settings(*texts, way, form.wanted, names_);
      if (found.blocks.empty() || (!is_own_program(way) && !way.each && !found.has_own)) continue;
      const bool may_overlap =
          !way.each || !first.way.each ||
          std::ranges::find_first_of(way.under, first.way.under) != way.under.end();
      const std::set<int> lines = lines_read(detected, texts->front().file());
      std::erase_if(found.blocks, [&](const config::Block& block) {
        // Only the blocks of programs have names.
        if (is_own_program(way)) return block.name.empty();
        return may_overlap && lines.contains(block.line);
      });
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
