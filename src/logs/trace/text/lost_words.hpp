#pragma once
// Finds words that the readers would have understood if their file were UTF-8.

#include <string_view>

namespace flatline::trace {

/// Whether a byte that is not UTF-8 may be the "µ" of a unit, the accent of a month or of a keyword
/// in a cell (embedded/words.txt), or a no-break space within a number or a time.
bool has_lost_word(std::string_view line);

}  // namespace flatline::trace
