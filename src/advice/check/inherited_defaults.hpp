#pragma once
// HAProxy reads all its files as one. So backends in conf.d inherit the `defaults` section of a
// haproxy.cfg beside or above them, even if that file has nothing but timeouts.

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "config/finder.hpp"
#include "systems/layers.hpp"

namespace flatline::study {

class InheritedDefaults {
 public:
  /// Whether files that are read in this way inherit defaults from other files.
  static bool applies_to(const config::Way& way) { return way.syntax == config::Syntax::haproxy; }

  /// Whether the file may provide such defaults. A file that the user named may have any ending.
  static bool is_source(const config::Text& text, bool is_named) {
    return (is_named || text.file().ends_with(".cfg")) && has_defaults(text);
  }

  /// Remembers a source. REQUIRES: the files of a folder come before those of its subfolders.
  void note(const config::Text& text) {
    if (is_source(text, false)) sources_.push_back(text);
  }

  /// Puts the nearest source from the folders above in front of files that have no defaults.
  [[nodiscard]] systems::SharedTexts with_nearest(systems::SharedTexts texts) const {
    if (std::ranges::any_of(*texts, has_defaults)) return texts;
    const auto lies_above = [&](const config::Text& source) {
      const std::string& path = source.file();
      return texts->front().file().starts_with(path.substr(0, path.rfind('/') + 1));
    };
    const auto nearest = std::find_if(sources_.rbegin(), sources_.rend(), lies_above);
    if (nearest == sources_.rend()) return texts;
    std::vector<config::Text> all{*nearest};
    all.insert(all.end(), texts->begin(), texts->end());
    return std::make_shared<const std::vector<config::Text>>(std::move(all));
  }

 private:
  static bool has_defaults(const config::Text& text) { return text.mentions("defaults"); }

  std::vector<config::Text> sources_;
};

}  // namespace flatline::study
