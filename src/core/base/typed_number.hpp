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
  std::size_t length = 0;  ///< Characters that it takes.
  Flaw flaw = Flaw::none;
};

/// What "1,500" is where nothing else tells: a count of events is whole.
enum class Comma { may_be_decimal, groups };

TypedNumber typed_number(std::string_view text, Comma comma = Comma::may_be_decimal);

/// How many characters the blank at the beginning takes, be it narrow or not to be broken; 0 if
/// there is none.
std::size_t blank_length(std::string_view text);

}  // namespace flatline
