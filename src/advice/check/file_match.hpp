#pragma once
// What one file shows of one product, and in which of the product's ways.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "check/spellings.hpp"
#include "config/finder.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// How sure it is that a file belongs to a product. `last_resort` is a setting that many products
/// have. `beside` leaves the file to other products too.
enum class Confidence : std::uint8_t {
  none,
  beside,
  weak_sign,
  last_resort,
  strong_sign,
  common_setting,
  own_setting
};

/// A product with what is needed to look for it in many files.
struct ProductSearch {
  systems::System product;
  struct ConfigForm {
    config::Way way;
    systems::System system;
    std::vector<config::Wanted> wanted;
  };
  std::vector<ConfigForm> forms;
  SettingNames names;
};

/// `set` may choose a profile. `guesses`: the user has named no product. Throws Failure.
ProductSearch search_for(systems::System product, const std::vector<std::string>& set,
                         bool guesses);

struct FileMatch {
  std::size_t file = 0, form = 0;
  Confidence confidence = Confidence::none;
  bool sets = false;  ///< The file has a setting, or a block that is judged by itself.
  std::size_t settings = 0;
  bool has_sign = false;
};

/// Whether the way finds blocks that are each judged by themselves.
bool stands_alone(const config::Way& way);

/// Whether such a file runs a program with its own settings, whatever other files set.
bool is_own_program(const config::Way& way);

/// Matches a file by the first way in which it sets something, else by the first in which it has a
/// sign. `is_known`: the user or another file has shown that the product is there. `notes`, if
/// given, gets the notes of all ways that were tried.
std::optional<FileMatch> match_of(const std::vector<config::Text>& alone, std::size_t file,
                                  const ProductSearch& one, const config::Paths& beside,
                                  bool is_known, config::Paths* notes = nullptr);

/// What tells the files of two members of a cluster from two parts of one configuration.
struct Fingerprint {
  explicit Fingerprint(const config::Text& text);

  /// The files of two members share half of their keys, or their names differ only in digits.
  [[nodiscard]] bool is_like(const Fingerprint& other) const;

  std::string name;
  std::set<std::string> keys;
};

}  // namespace flatline::study
