#pragma once
// Numbers as people and spreadsheets write them: with a decimal point or comma, and with marks
// between thousands.

#include <cstddef>
#include <string>
#include <string_view>

namespace flatline {

/// The number at the beginning of a text, exactly: units / scale.
struct TypedNumber {
  enum class Flaw {
    none,
    not_a_number,
    too_long,      ///< More than 18 digits.
    two_readings,  ///< "1,500": one and a half, or fifteen hundred.
  };
  __int128 units = 0;
  __int128 scale = 1;
  std::size_t length = 0;  ///< The bytes of the text that the number takes.
  Flaw flaw = Flaw::none;
};

/// How to read "1,500". In a count the comma groups thousands, because a count is a whole number.
enum class Comma { may_be_decimal, groups };

TypedNumber typed_number(std::string_view text, Comma comma = Comma::may_be_decimal);

/// The length in bytes of the blank that `text` begins with, also of a narrow or no-break space; 0
/// if there is none.
std::size_t blank_length(std::string_view text);

}  // namespace flatline
