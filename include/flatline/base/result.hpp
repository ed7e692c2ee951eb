#pragma once
// Bad input is a value: a list of every problem found, each saying where it is, what stands there
// and what was expected. Nothing is thrown for bad input and nothing is printed here.

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "flatline/base/check.hpp"

namespace flatline {

/// One thing that is wrong with an input.
struct Problem {
  std::string file;  ///< File or source ("--set"); empty if the input has no name.
  int line = 0;      ///< 1-based line; 0 if it has none.
  std::string
      pointer;  ///< JSON pointer ("/detectors/0/fixed_timeout/timeout"), or column name of a trace.
  std::string
      message;  ///< What is wrong, one sentence without a full stop: "unknown key \"timeot\"".
  std::string expected;    ///< What would be right: "a duration such as \"3s\""; may be empty.
  std::string suggestion;  ///< The nearest valid name; may be empty.

  /// Tells problems apart for code, because their text may be reworded.
  enum class Kind {
    invalid,
    unknown_name,  ///< A scenario has no key, group or parameter of this name.
    not_simulated  ///< A product takes the value, but flatline cannot simulate it.
  };
  Kind kind = Kind::invalid;

  /// One line: `file:line: /pointer: message; expected ...; did you mean "..."?`
  [[nodiscard]] std::string text() const;
};

using Problems = std::vector<Problem>;

/// A problem of a file as a whole.
Problem file_problem(const std::string& file, std::string message, std::string expected = {});

/// Every problem on a line of its own, in order.
std::string text_of(const Problems& problems);

/// Either a value or at least one problem.
template <typename T>
class [[nodiscard]] Result {
 public:
  // NOLINTNEXTLINE: a value converts to its result
  Result(T value) : value_(std::in_place, std::move(value)) {}
  Result(Problems problems) : problems_(std::move(problems)) {  // NOLINT
    FLATLINE_CHECK(!problems_.empty(), "a failed result names its problems");
  }
  Result(Problem problem) : problems_{std::move(problem)} {}  // NOLINT

  [[nodiscard]] bool ok() const { return value_.has_value(); }
  explicit operator bool() const { return ok(); }

  /// REQUIRES: ok().
  [[nodiscard]] T& value() & {
    FLATLINE_CHECK(ok(), "value() of a failed result");
    return *value_;
  }
  [[nodiscard]] const T& value() const& {
    FLATLINE_CHECK(ok(), "value() of a failed result");
    return *value_;
  }
  [[nodiscard]] T&& value() && {
    FLATLINE_CHECK(ok(), "value() of a failed result");
    return *std::move(value_);
  }
  /// REQUIRES: !ok().
  [[nodiscard]] const Problems& problems() const {
    FLATLINE_CHECK(!ok(), "problems() of a good result");
    return problems_;
  }

 private:
  // A std::variant of the two takes longer to compile, and there are hundreds of kinds of results.
  std::optional<T> value_;
  Problems problems_;
};

}  // namespace flatline
