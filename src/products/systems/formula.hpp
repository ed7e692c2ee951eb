#pragma once
// A value that follows from other settings: "max(1s, ttl - 2 * retry_timeout)".

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::systems {

/// A formula has numbers, times and names of settings, with + - * /, brackets, min, max, floor,
/// ceil, asked(NAME) and if(X, A, B), which is A if X is above 0. Names may contain dashes, so
/// operators need blanks around them. Times are computed in nanoseconds.
class Formula {
 public:
  struct Name {
    std::string text;
    bool is_time = false;
  };
  /// `names` are the settings that the formula may use. ValueOf receives an index into them.
  static Result<Formula> parse(std::string_view text, const std::vector<Name>& names);

  /// Returns the value that the product really uses for a setting, or the value that was asked for.
  using ValueOf = std::function<double(std::size_t place, bool as_asked)>;
  /// The result is never negative, and is finite even after a division by zero.
  [[nodiscard]] double value(const ValueOf& value_of) const;
  [[nodiscard]] bool is_time() const { return is_time_; }
  /// Whether its last step is floor or ceil. A text must then not round its value again.
  [[nodiscard]] bool is_rounded() const;

 private:
  friend class FormulaParser;
  enum class Operation : std::uint8_t {
    number,
    granted,
    asked,
    plus,
    minus,
    times,
    over,
    min,
    max,
    floor,
    ceil,
    choose
  };
  struct Term {
    Operation operation = Operation::number;
    double number = 0;
    std::size_t place = 0;
  };

  std::vector<Term> terms_;  // in postfix order
  bool is_time_ = false;
};

}  // namespace flatline::systems
