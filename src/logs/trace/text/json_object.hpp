#pragma once
// Reads one JSON object of a log. NaN, Infinity and trailing commas are allowed.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace flatline::trace {

/// A member of an object, or an element of a list.
struct JsonValue {
  enum class Kind : std::uint8_t { string, number_or_word, nested };

  std::string_view path;  ///< The keys that lead to it: "fields.host". Holds only during the call.
  std::string_view key;   ///< The last of them.
  /// Decoded, with blanks for line breaks. A number is as it is written. Empty for null, and for an
  /// object or a list.
  std::string_view text;
  Kind kind = Kind::string;
  bool is_at_top = false;
  bool is_in_list = false;  ///< At any depth.
};

struct JsonEnd {
  std::size_t at = 0;           ///< Behind the object, or where it is wrong or cut off.
  const char* error = nullptr;  ///< A sentence; null for a whole object.
  /// Where the backslash stands, if the error is an escape: that of a path such as "C:\data", or
  /// half of a surrogate pair, which JavaScript writes for a text that was cut within an emoji.
  std::optional<std::size_t> bad_escape;
  /// Where the first object begins that opens a list.
  std::optional<std::size_t> first_listed;
};

/// Reads the object at the front of `text`, and calls `take` with each value. The keys and texts
/// lie in `store`, and hold until that changes.
JsonEnd read_json_object(std::string_view text, std::string& store,
                         const std::function<void(const JsonValue&)>& take);

}  // namespace flatline::trace
