#pragma once
// Finds the places at which a file names a product's settings, and resolves several places of one
// setting to one value.

#include <cstddef>
#include <vector>

#include "config/calls.hpp"
#include "config/finder.hpp"

namespace flatline::config {

/// A setting and where it was found.
struct Hit {
  Given given;
  std::size_t word = 0;
  std::size_t scope = 0, outer = 0;  ///< The block around the word, and around its whole path.
  std::size_t arm = 0;
  bool is_under = false;
  bool is_own = false;    ///< No other product has a setting of this name.
  bool is_vague = false;  ///< The hit makes the setting unknown, unless another hit sets it.
};

/// Whether the block meets the way's `with` and `without`.
bool is_wanted_block(const Text& text, const Way& way, std::size_t scope);

/// The innermost block that has a name or is an embedded file, starting with `scope` itself.
std::size_t named_around(const Text& text, std::size_t scope);

/// All hits of the wanted settings, in file order.
std::vector<Hit> hits_in(const Text& text, const Way& way, const std::vector<Wanted>& wanted);

/// Refuses the value at this word if a comment follows it in a file of the product's own syntax.
void refuse_comment(const Text& text, std::size_t word, Given& given);

/// The innermost arm that contains both arms.
std::size_t common_arm(const Text& text, std::size_t a, std::size_t b);

/// The innermost arm of a template that contains everything that the file says about the product.
std::size_t arm_of_product(const Text& text, const Paths& signs, const std::vector<Hit>& hits);

/// The final value of each setting, for a block that begins in `arm`. The last hit wins. A value is
/// unknown if it depends on which branches a template takes.
std::vector<Given> final_values(const Text& text, const std::vector<Hit>& hits, std::size_t arm);

/// Adds a hit for each call that connects without the setting. Such a hit has an empty or unknown
/// value. Then drops each value that a later line surely replaces, and marks a value as unknown if
/// a later line may replace it. `hits` are in file order before and after.
void follow_connections(const Text& text, const Way& way, CallIndex& calls, std::vector<Hit>& hits);

}  // namespace flatline::config
