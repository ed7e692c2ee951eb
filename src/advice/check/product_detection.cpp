#include "check/product_detection.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "check/inherited_defaults.hpp"
#include "flatline/base/words.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/load.hpp"

namespace flatline::study {
namespace {

using systems::System;
using FileTexts = std::vector<config::Text>;

// How surely a file is a product's. `last_resort` is what stands in the files of many products.
// `beside` takes no file away from another product.
enum class Sureness {
  none,
  beside,
  weak_sign,
  last_resort,
  strong_sign,
  common_setting,
  own_setting
};

// A product with what is needed to look for it in many files.
struct Sought {
  System product;
  struct Manner {
    config::Way way;
    System system;
    std::vector<config::Wanted> wanted;
  };
  std::vector<Manner> manners;
};

Sought sought(System product, const std::vector<std::string>& set, bool guesses) {
  for (const std::string& text : set) {
    const auto [key, value] = key_value(text, "--set");
    if ((key == "profile" || key == product.name() + ".profile") && product.has("profile")) {
      // Among several products, another one may be meant.
      const Result<System> chosen = product.with("profile", value);
      if (chosen.ok() || !guesses) product = value_or_fail(chosen, kUsage);
    }
  }
  Sought out{product, {}};
  for (config::Way& way : product.ways()) {
    if (guesses && way.guessed == config::Guessed::never) continue;
    const System system = way.as.empty() ? product : value_or_fail(System::find(way.as), kInvalid);
    out.manners.push_back({std::move(way), system, system.wanted()});
  }
  return out;
}

// What one file shows of one product.
struct FileSight {
  std::size_t file = 0, manner = 0;
  Sureness sureness = Sureness::none;
  bool sets = false;  // It has a setting, or a block that stands for itself.
  std::size_t settings = 0;
  bool has_sign = false;
};

bool stands_alone(const config::Way& way) {
  return way.each || way.apart || way.syntax != config::Syntax::any;
}

// A file that is found in this way runs a program with its own settings, whatever other files set.
bool is_own_program(const config::Way& way) {
  return way.apart && way.guessed == config::Guessed::along;
}

Sureness sureness_of(const config::Text& text, const Sought::Manner& manner,
                     const config::Found& found) {
  const config::Way& way = manner.way;
  const bool has_block = way.each && !found.blocks.empty();
  if (way.guessed == config::Guessed::last)
    return has_block || found.has_own ? Sureness::last_resort : Sureness::none;
  if (way.guessed == config::Guessed::beside || way.guessed == config::Guessed::along)
    return found.has_own || found.has_sign ? Sureness::beside : Sureness::none;
  if (found.has_own) return Sureness::own_setting;
  if (!found.has_sign && !has_block) return Sureness::none;
  if (found.has_setting) return Sureness::common_setting;
  if (found.blocks.empty()) return Sureness::none;
  // Clients and scripts mention a product too.
  const std::string& name = manner.system.name();
  const std::string file = lower_case(config::without_folders(text.file()));
  const auto is_own_block = [&](const std::string& sign) {
    const auto lies_in_it = [&](const std::string& under) { return under.starts_with(sign); };
    return std::ranges::any_of(way.under, lies_in_it) && text.mentions(sign);
  };
  const bool is_strong =
      std::ranges::any_of(way.signs, is_own_block) || way.syntax != config::Syntax::any ||
      !way.inside.empty() || file.find(name.substr(0, name.find('-'))) != std::string::npos ||
      std::ranges::count_if(way.signs, [&](const auto& sign) { return text.mentions(sign); }) > 1;
  return is_strong ? Sureness::strong_sign : Sureness::weak_sign;
}

// By the first way in which the file sets something, else by the first in which it has a sign.
// `is_known`: the user or a file has shown that the product is there.
std::optional<FileSight> sight_of(const FileTexts& alone, std::size_t file, const Sought& one,
                                  const config::Paths& beside, bool is_known) {
  std::optional<FileSight> by_sign;
  for (std::size_t m = 0; m < one.manners.size(); ++m) {
    const Sought::Manner& manner = one.manners[m];
    if (!is_known && manner.way.guessed == config::Guessed::along) continue;
    const config::Found found = config::find_settings(alone, manner.way, manner.wanted, beside);
    const bool has_own_blocks = manner.way.each || manner.way.syntax != config::Syntax::any;
    FileSight sight{file, m, sureness_of(alone.front(), manner, found),
                    found.has_setting || (has_own_blocks && !found.blocks.empty())};
    if (!found.blocks.empty()) sight.settings = found.blocks.front().settings.size();
    sight.has_sign = found.has_sign;
    if (sight.sets) return sight;
    if (!by_sign && sight.sureness != Sureness::none) by_sign = sight;
  }
  return by_sign;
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

class Surveyor {
 public:
  Surveyor(const std::optional<System>& product, const std::vector<std::string>& set)
      : set_(set), is_told_(product.has_value()) {
    if (product) sought_.push_back(sought(*product, set, false));
    for (std::size_t i = 0; !product && i < System::names().size(); ++i) {
      const System one = System::find(System::names()[i]).value();
      if (one.has_own_ways()) sought_.push_back(sought(one, set, true));
    }
  }

  void take(Neighbours neighbours) {
    beside_ = std::make_shared<const FileTexts>(std::move(neighbours.texts));
    places_ = std::move(neighbours.places);
    names_.clear();
    for (const config::Text& text : *beside_) names_.push_back(text.file());
    are_named_ = neighbours.are_named;
    sights_.assign(sought_.size(), {});
    best_.assign(beside_->size(), Sureness::none);
    fingerprints_.clear();
    is_used_.assign(beside_->size(), false);
    for (std::size_t file = 0; file < beside_->size(); ++file) {
      const FileTexts alone{(*beside_)[file]};
      defaults_.note(alone.front());
      for (std::size_t p = 0; p < sought_.size(); ++p) {
        const std::optional<FileSight> sight = sight_of(alone, file, sought_[p], names_, is_told_);
        if (!sight) continue;
        sights_[p].push_back(*sight);
        best_[file] = std::max(best_[file], sight->sureness);
      }
    }
    for (std::size_t p = 0; p < sought_.size(); ++p) {
      if (std::ranges::any_of(sights_[p], [&](const FileSight& one) { return shows_product(one); }))
        claim(sought_[p], with_others(sought_[p], sights_[p]));
    }
    for (std::size_t file = 0; are_named_ && file < beside_->size(); ++file) {
      if (!is_used_[file]) out_.unclaimed.push_back((*beside_)[file].file());
    }
  }

  Survey survey(Walked walked) && {
    std::ranges::stable_sort(ranked_,
                             [](const Ranked& a, const Ranked& b) { return b.rank < a.rank; });
    for (Ranked& one : ranked_) out_.claims.push_back(std::move(one.claim));
    out_.walked = std::move(walked);
    return std::move(out_);
  }

 private:
  struct Ranked {
    Claim claim;
    std::pair<Sureness, std::size_t> rank;
  };

  [[nodiscard]] bool shows_product(const FileSight& sight) const {
    if (is_told_ && are_named_) return true;
    // A weak sign counts only in a file that was named, and that shows nothing better.
    if (sight.sureness == Sureness::weak_sign)
      return are_named_ && best_[sight.file] == Sureness::weak_sign;
    return sight.sureness != Sureness::none;
  }

  // Some files have shown the product, so its further ways count too.
  [[nodiscard]] std::vector<FileSight> with_others(const Sought& one,
                                                   std::vector<FileSight> sights) const {
    const auto is_along = [](const Sought::Manner& manner) {
      return manner.way.guessed == config::Guessed::along;
    };
    if (is_told_ || std::ranges::none_of(one.manners, is_along)) return sights;
    for (std::size_t file = 0; file < beside_->size(); ++file) {
      const std::optional<FileSight> sight = sight_of({(*beside_)[file]}, file, one, names_, true);
      if (!sight || !is_along(one.manners[sight->manner])) continue;
      const auto known = std::ranges::lower_bound(sights, file, {}, &FileSight::file);
      if (known != sights.end() && known->file == file && shows_product(*known)) {
        known->manner = sight->manner;
      } else if (sight->has_sign) {
        (known != sights.end() && known->file == file ? *known : *sights.emplace(known)) = *sight;
      }
    }
    return sights;
  }

  // A product that builds on this one, if the files show that they are its.
  [[nodiscard]] std::optional<System> relative_of(const System& product,
                                                  const std::vector<FileSight>& sights) const {
    for (std::size_t i = 0; !is_told_ && i < System::names().size(); ++i) {
      System other = System::find(System::names()[i]).value();
      const auto shows_it = [&](const FileSight& sight) {
        return config::is_marked((*beside_)[sight.file], other.known_by());
      };
      if (other.like() == product.name() && std::ranges::any_of(sights, shows_it)) return other;
    }
    return std::nullopt;
  }

  void claim(const Sought& first, std::vector<FileSight> sights) {
    // A file that is no other product's may add a setting with a common name.
    std::erase_if(sights, [&](const FileSight& one) {
      return !shows_product(one) && best_[one.file] > Sureness::last_resort;
    });
    for (const FileSight& sight : sights)
      fingerprints_.try_emplace(sight.file, (*beside_)[sight.file]);
    const std::optional<System> relative = relative_of(first.product, sights);
    Sought one = relative ? sought(*relative, set_, true) : first;
    if (one.manners.size() != first.manners.size()) one = first;
    auto known = std::ranges::find_if(ranked_, [&](const Ranked& some) {
      return some.claim.product.name() == one.product.name();
    });
    if (known == ranked_.end()) known = ranked_.insert(known, {{one.product, {}}, {}});
    for (const FileSight& sight : sights)
      known->rank = std::max(known->rank, std::pair(sight.sureness, sight.settings));
    std::set<std::pair<std::size_t, std::set<std::size_t>>> seen;
    for (const FileSight& sight : sights) {
      const Sought::Manner& manner = one.manners[sight.manner];
      const std::set<std::size_t> files = read_with(sight, sights, manner.way);
      if (files.empty() || !seen.emplace(sight.manner, files).second) continue;
      Reading reading{manner.system,           manner.way, {},     texts_at(files),
                      own_with(sight, sights), beside_,    places_};
      if (InheritedDefaults::applies_to(manner.way) && !are_named_)
        reading.texts = defaults_.with_nearest(reading.texts);
      reading.found = config::find_settings(*reading.texts, manner.way, manner.wanted, names_);
      // The block of a file without a setting is still about that file.
      for (config::Block& block : reading.found.blocks) {
        if (is_own_program(manner.way) && block.settings.empty() && block.name.empty())
          block.name = config::without_folders(block.file);
        if (!stands_alone(manner.way) && block.settings.empty() && block.name.empty())
          block.file = (*beside_)[sight.file].file();
      }
      if (!reading.found.blocks.empty()) known->claim.readings.push_back(std::move(reading));
      for (const std::size_t file : files) is_used_[file] = true;
    }
    for (const FileSight& sight : sights) {
      if (sight.sets) add_silent_programs(one, sight, sights, known->claim);
    }
    if (known->claim.readings.empty()) ranked_.erase(known);
  }

  // A file that sets something for one program may run another one with the defaults.
  void add_silent_programs(const Sought& one, const FileSight& sight,
                           const std::vector<FileSight>& all, Claim& claim) const {
    if (is_own_program(one.manners[sight.manner].way)) return;
    for (const Sought::Manner& manner : one.manners) {
      if (!is_own_program(manner.way)) continue;
      const systems::SharedTexts texts = texts_at({sight.file});
      config::Found found = config::find_settings(*texts, manner.way, manner.wanted, names_);
      // Only the blocks of programs have names.
      std::erase_if(found.blocks, [](const config::Block& block) { return block.name.empty(); });
      if (found.blocks.empty()) continue;
      claim.readings.push_back({manner.system, manner.way, std::move(found), texts,
                                own_with(sight, all), beside_, places_});
    }
  }

  // Whether the files belong to two members of a cluster.
  [[nodiscard]] bool are_twins(const FileSight& a, const FileSight& b) const {
    return fingerprints_.at(a.file).is_like(fingerprints_.at(b.file));
  }

  // What one member's file says of its store does not hold for another member.
  [[nodiscard]] systems::SharedTexts own_with(const FileSight& sight,
                                              const std::vector<FileSight>& all) const {
    std::set<std::size_t> out;
    for (const FileSight& other : all) {
      if (other.file == sight.file || !are_twins(sight, other)) out.insert(other.file);
    }
    return texts_at(out);
  }

  // The files that make one configuration with this one; none if it only adds to others.
  [[nodiscard]] std::set<std::size_t> read_with(const FileSight& sight,
                                                const std::vector<FileSight>& all,
                                                const config::Way& way) const {
    const auto is_twin = [&](const FileSight& other) {
      return other.file != sight.file && !stands_alone(way) && are_twins(sight, other);
    };
    const auto sets_beside = [&](const FileSight& other) { return other.sets && is_twin(other); };
    const bool only_adds = !is_own_program(way) && std::ranges::any_of(all, &FileSight::sets) &&
                           std::ranges::none_of(all, sets_beside);
    if (!sight.sets && (!shows_product(sight) || only_adds)) return {};
    if (is_own_program(way)) return {sight.file};
    std::set<std::size_t> out;
    for (const FileSight& other : all) {
      if (!is_twin(other) && (other.manner == sight.manner || !other.sets)) out.insert(other.file);
    }
    for (std::size_t file = 0; InheritedDefaults::applies_to(way) && file < best_.size(); ++file) {
      if (best_[file] == Sureness::none &&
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
  bool is_told_;
  std::vector<Sought> sought_;
  std::vector<Ranked> ranked_;
  Survey out_;
  InheritedDefaults defaults_;  // of all folders so far

  // Of the files that are being taken.
  systems::SharedTexts beside_;
  std::vector<std::string> names_, places_;
  bool are_named_ = false;
  std::vector<std::vector<FileSight>> sights_;       // by product
  std::vector<Sureness> best_;                       // by file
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
                 const std::vector<std::string>& set) {
  Surveyor surveyor(product, set);
  Walked walked = walk(files, [&](Neighbours found) { surveyor.take(std::move(found)); });
  return std::move(surveyor).survey(std::move(walked));
}

Reading defaults_in(const System& product, const std::string& file, const std::string& place) {
  Reading out{product, {}, {}};
  out.found.blocks.push_back({"", file, 1, {}});
  out.places = {place};
  return out;
}

void refuse_as_foreign(const std::vector<ConfigFile>& files, const Survey& survey,
                       const std::optional<System>& product) {
  if (!survey.walked.unread.empty()) fail(kInvalid, survey.walked.unread.front().message);
  std::vector<std::string> names;
  names.reserve(files.size());
  for (const ConfigFile& file : files) names.push_back(file.name);
  const std::string where = joined(names, " and ");
  if (!product)
    fail(kInvalid,
         where +
             ": the settings of all products were looked for, such as election-timeout and "
             "down-after-milliseconds, and none was found; expected the file that configures "
             "failure detection. With --system NAME flatline names what it looks for. For a "
             "product that flatline does not know, write interval= and timeout= into a file, and "
             "add --system heartbeat");
  const std::vector<config::Way> ways = product->ways();
  names = {product->dial().name};
  for (const config::Wanted& setting : product->wanted()) {
    if (setting.name != names.front()) names.push_back(setting.name);
  }
  const bool has_place = !ways.front().under.empty() && ways.front().under.front().size() > 1 &&
                         !ways.front().under.front().starts_with('*');
  const std::string place = has_place ? " in " + ways.front().under.front() : "";
  const std::string file = product->lines_to_paste({}).front().file;
  fail(kInvalid, where + ": no setting of " + product->name() + " was found; looked for " +
                     joined(names, " and ") + place + (file.empty() ? "" : "; expected " + file) +
                     ". To judge the defaults: flatline run " + product->name());
}

std::vector<std::string> products_configured(const ConfigFile& file) {
  std::vector<std::string> out;
  try {
    for (const Claim& claim : survey_of({file}, std::nullopt, {}).claims) {
      const Reading& first = claim.readings.front();
      if (stands_beside(claim.product) && !out.empty()) continue;
      if (first.found.has_setting && first.way.guessed != config::Guessed::last)
        out.push_back(claim.product.name());
    }
  } catch (const Failure&) {
    return {};
  }
  return out;
}

}  // namespace flatline::study
