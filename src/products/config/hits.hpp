#pragma once
// The places at which a file names the settings of a product, and what comes of several of them.

#include <cstddef>
#include <vector>

#include "flatline/config/finder.hpp"

namespace flatline::config {

/// A setting and where it was found.
struct Hit {
  Given given;
  std::size_t word = 0;
  std::size_t scope = 0, outer = 0;  ///< Around the word, and around its whole path.
  std::size_t arm = 0;
  bool is_under = false;
  bool is_own = false;    ///< No other product spells a setting so.
  bool is_vague = false;  ///< It makes the setting unknown, unless another place sets it.
};

bool mentions_any(const Text& text, const Paths& paths, std::size_t scope = 0);

/// The nearest block around, or the block itself, that has a name or is a file of its own.
std::size_t named_around(const Text& text, std::size_t scope);

/// In the order of the file.
std::vector<Hit> hits_in(const Text& text, const Way& way, const std::vector<Wanted>& wanted);

/// Refuses the value at this word if a comment follows it in a file of the product's own syntax.
void refuse_comment(const Text& text, std::size_t word, Given& given);

/// The innermost arm in which both lie.
std::size_t common_arm(const Text& text, std::size_t a, std::size_t b);

/// The innermost arm of a template that holds all that the file has of the product.
std::size_t arm_of_product(const Text& text, const Paths& signs, const std::vector<Hit>& hits);

/// One value for each setting, of the hits in a block that begins in this arm. The last one counts.
/// It is unknown if it depends on the branches that a template takes.
std::vector<Given> final_values(const Text& text, const std::vector<Hit>& hits, std::size_t arm);

}  // namespace flatline::config
