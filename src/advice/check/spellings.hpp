#pragma once
// Finds the names of settings in any spelling. A name that equals a setting's but for case,
// separators and a prefix is that setting or unknown, and never absent.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "config/finder.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// How a word spells a setting.
struct Spelling {
  std::string setting;
  bool is_exact = false;    ///< The readers know this spelling, and have judged it by its place.
  bool is_telling = false;  ///< The name is unlikely to mean anything else.
  std::string front = {};   ///< The blocks and the prefix before the name, in lower case.
};

class SettingNames {
 public:
  SettingNames(const systems::System& product, const std::vector<config::Way>& ways);

  /// The setting that the word at this index names, together with the blocks around it.
  [[nodiscard]] std::optional<Spelling> spelt_at(const config::Text& text, std::size_t at) const;

  /// Whether the word is unlikely to mean anything else in its place. Autoscalers, webhooks and
  /// programs use the names of a probe too, so these need a second sign.
  [[nodiscard]] bool is_telling(const config::Text& text, std::size_t at,
                                const Spelling& spelling) const;

  /// Makes each setting unknown that a block lacks, and that the text has in another spelling.
  void doubt_absent(const config::Text& text, bool by_block, config::Found& found) const;

  /// The settings that the text has in another spelling, as unknown ones. With `needs_product`, the
  /// name of the product must stand before the setting or in the name of the file.
  [[nodiscard]] std::vector<config::Given> misspelt_in(const config::Text& text,
                                                       bool needs_product) const;

 private:
  struct Name {
    std::string setting, path, letters;
    bool is_telling = false;
    bool has_place = false;  ///< The way reads it only under a path, which `path` lacks.
  };

  void add(const std::string& setting, std::string path, bool is_telling, bool has_place);
  [[nodiscard]] std::optional<Spelling> misspelt_at(const config::Text& text, std::size_t at) const;

  std::vector<Name> names_;
  std::vector<std::string> unlike_, products_;
  bool is_probe_ = false;
};

}  // namespace flatline::study
