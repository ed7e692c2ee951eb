#pragma once
// What may set a setting without naming it: includes, references, and what templates insert.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "config/hits.hpp"
#include "flatline/config/finder.hpp"

namespace flatline::config {

/// The Given that makes a whole block unknown.
Given unknown_block(const Text& text, int line, const std::string& why);

/// The same, if the key at this word is set to a variable in place of a block.
std::optional<Given> filled_in(const Text& text, std::size_t key);

/// Adds it, unless the block has that setting.
void fill(Block& block, const Given& given);

/// Each gap is an unknown Given: of the whole block, or of the product's main setting.
class HiddenSettings {
 public:
  /// REQUIRES: the arguments outlive it.
  HiddenSettings(const std::vector<Text>& files, const Way& way, const std::vector<Wanted>& wanted,
                 const Paths& others)
      : files_(files), way_(way), wanted_(wanted), others_(others) {}

  /// Those that stand right in this block.
  [[nodiscard]] std::vector<Given> in_block(const Text& text, std::size_t scope) const;
  /// Those of a file of the product, wherever its settings could stand.
  [[nodiscard]] std::vector<Given> in_file(const Text& text, const std::vector<Hit>& hits) const;

 private:
  void add_main(const Text& text, const Word& word, const std::string& why,
                std::vector<Given>& out) const;
  void add_include(const Text& text, std::size_t at, std::vector<Given>& out) const;
  void add_inserted(const Text& text, std::size_t at, std::vector<Given>& out) const;
  void add_resets(const Text& text, std::vector<Given>& out) const;
  void add_not_simulated(const Text& text, std::vector<Given>& out) const;

  const std::vector<Text>& files_;
  const Way& way_;
  const std::vector<Wanted>& wanted_;
  const Paths& others_;
};

}  // namespace flatline::config
