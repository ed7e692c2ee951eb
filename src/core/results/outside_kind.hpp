#pragma once
// Tells from the column "kind" of a result row whether its detector ran outside of flatline.

#include <string_view>

namespace flatline::results {

/// Whether the rows come from --program or --deadlines. tune cannot search such a detector.
inline bool is_outside_kind(std::string_view kind) {
  return kind == "program" || kind == "given" || kind.starts_with("given_");
}

}  // namespace flatline::results
