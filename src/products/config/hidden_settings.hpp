#pragma once
// Finds what may set a setting without naming it: includes, references, and lines that a template
// inserts.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "config/finder.hpp"
#include "config/hits.hpp"

namespace flatline::config {

Given unknown_block(const Text& text, int line, const std::string& why);

/// An unknown_block() for a line that chooses a mode that is not simulated.
Given other_mode(const Text& text, int line, const std::string& mode);

/// An unknown_block() if the key at this word is set to a variable instead of a block.
std::optional<Given> filled_in(const Text& text, std::size_t key);

/// Adds `given` to the block, unless the block has that setting already.
void fill(Block& block, const Given& given);

/// Reports each finding as an unknown Given, for the whole block or for the product's main setting.
class HiddenSettings {
 public:
  /// REQUIRES: the arguments outlive this object.
  HiddenSettings(const std::vector<Text>& files, const Way& way, const std::vector<Wanted>& wanted,
                 const Paths& others)
      : files_(files), way_(way), wanted_(wanted), others_(others) {}

  /// The findings directly inside this block.
  [[nodiscard]] std::vector<Given> in_block(const Text& text, std::size_t scope) const;
  /// The findings in all parts of the file where the product's settings could stand.
  [[nodiscard]] std::vector<Given> in_file(const Text& text, const std::vector<Hit>& hits) const;
  /// Only the keys that choose a mode or override a setting. They count in any file.
  void add_not_simulated(const Text& text, std::vector<Given>& out) const;

 private:
  void add_main(const Text& text, const Word& word, const std::string& why,
                std::vector<Given>& out) const;
  void add_include(const Text& text, std::size_t at, std::vector<Given>& out) const;
  void add_inserted(const Text& text, std::size_t at, std::vector<Given>& out) const;
  void add_resets(const Text& text, std::vector<Given>& out) const;

  const std::vector<Text>& files_;
  const Way& way_;
  const std::vector<Wanted>& wanted_;
  const Paths& others_;
};

}  // namespace flatline::config
