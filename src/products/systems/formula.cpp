// Parses formulas such as "max(1s, ttl - 2 * retry_timeout)" into postfix order and evaluates them.

#include "systems/formula.hpp"

#include <algorithm>
#include <cmath>
#include <optional>

#include "base/text.hpp"
#include "flatline/base/time.hpp"

namespace flatline::systems {

class FormulaParser {
 public:
  FormulaParser(std::string_view text, const std::vector<Formula::Name>& names) : rest_(text) {
    for (const Formula::Name& name : names) {
      names_.push_back(name.text);
      is_time_.push_back(name.is_time);
    }
  }

  Result<Formula> parse() {
    constexpr std::size_t kLongest = 300;  // which also bounds the depth of brackets
    if (rest_.size() > kLongest)
      return Problem{{}, 0, {}, "the formula is too long", "at most 300 characters", {}};
    advance();
    sum();
    if (!word_.empty()) refuse("an operator between blanks");
    if (!problem_ && powers_.back() != 0 && powers_.back() != 1)
      refuse_units("the formula gives neither a time nor a number");
    if (problem_) return *problem_;
    formula_.is_time_ = powers_.back() == 1;
    return formula_;
  }

 private:
  using Operation = Formula::Operation;

  void advance() {
    rest_.remove_prefix(std::min(rest_.find_first_not_of(' '), rest_.size()));
    const std::size_t end = std::max<std::size_t>(1, rest_.find_first_of(" (),"));
    word_ = rest_.substr(0, end);
    rest_.remove_prefix(word_.size());
  }
  bool takes(std::string_view word) {
    if (problem_ || word_ != word) return false;
    advance();
    return true;
  }
  void expect(std::string_view word) {
    if (!takes(word)) refuse("\"" + std::string(word) + "\"");
  }
  void refuse(const std::string& expected, const std::string& suggestion = {}) {
    const std::string found =
        word_.empty() ? "the formula ends" : "the formula has \"" + std::string(word_) + "\"";
    if (!problem_) problem_ = Problem{{}, 0, {}, found, expected, suggestion};
  }
  void refuse_units(const std::string& found) {
    problem_ = Problem{{}, 0, {}, found, "a unit with every time, such as 3s", {}};
  }
  void add(const Formula::Term& value, bool is_time) {
    formula_.terms_.push_back(value);
    powers_.push_back(is_time ? 1 : 0);
    advance();
  }
  void add(Operation operation) {
    if (problem_) return;
    formula_.terms_.push_back({operation, 0, 0});
    const int right = powers_.back();
    powers_.pop_back();
    if (operation == Operation::times || operation == Operation::over) {
      powers_.back() += operation == Operation::times ? right : -right;
    } else if (powers_.back() != right) {
      refuse_units("the formula mixes a time and a plain number");
    }
  }

  void sum() {
    product();
    while (!problem_ && (word_ == "+" || word_ == "-")) {
      const Operation operation = word_ == "+" ? Operation::plus : Operation::minus;
      advance();
      product();
      add(operation);
    }
  }

  void product() {
    operand();
    while (!problem_ && (word_ == "*" || word_ == "/")) {
      const Operation operation = word_ == "*" ? Operation::times : Operation::over;
      advance();
      operand();
      add(operation);
    }
  }

  void operand() {
    const Operation of_two = word_ == "min"    ? Operation::min
                             : word_ == "max"  ? Operation::max
                             : word_ == "ceil" ? Operation::ceil
                                               : Operation::floor;
    if (takes("(")) {
      sum();
      expect(")");
    } else if (takes("min") || takes("max") || takes("floor") || takes("ceil")) {
      expect("(");
      sum();
      expect(",");
      sum();
      expect(")");
      add(of_two);
    } else if (takes("if")) {
      choice();
    } else if (takes("asked")) {
      expect("(");
      setting(Operation::asked);
      expect(")");
    } else if (const auto number = parse_number(word_); number.ok()) {
      add({Operation::number, number.value(), 0}, false);
    } else if (const auto time = parse_duration(word_); time.ok()) {
      add({Operation::number, static_cast<double>(time.value().ns), 0}, true);
    } else {
      setting(Operation::granted);
    }
  }

  void choice() {
    for (const char* mark : {"(", ",", ","}) {
      expect(mark);
      sum();
    }
    expect(")");
    add(Operation::choose);
    // The condition may have any unit.
    if (!problem_) powers_.erase(powers_.end() - 2);
  }

  void setting(Operation operation) {
    const auto found = std::find(names_.begin(), names_.end(), word_);
    if (found == names_.end())
      return refuse("a number, a time, or a parameter that stands before this one",
                    nearest_name(word_, names_));
    const auto place = static_cast<std::size_t>(found - names_.begin());
    add({operation, 0, place}, is_time_[place]);
  }

  std::string_view rest_, word_;
  std::vector<std::string> names_;
  std::vector<bool> is_time_;  // by name
  std::vector<int> powers_;    // the exponent of time in each operand on the stack
  Formula formula_;
  std::optional<Problem> problem_;
};

Result<Formula> Formula::parse(std::string_view text, const std::vector<Name>& names) {
  return FormulaParser(text, names).parse();
}

bool Formula::is_rounded() const {
  const Operation last = terms_.back().operation;
  return last == Operation::floor || last == Operation::ceil;
}

double Formula::value(const ValueOf& value_of) const {
  constexpr double kRounding = 1e-9;
  std::vector<double> stack;
  for (const Term& term : terms_) {
    if (term.operation <= Operation::asked) {
      stack.push_back(term.operation == Operation::number
                          ? term.number
                          : value_of(term.place, term.operation == Operation::asked));
      continue;
    }
    const double right = stack.back();
    stack.pop_back();
    if (term.operation == Operation::choose) {
      const double chosen = stack.back();
      stack.pop_back();
      stack.back() = stack.back() > 0 ? chosen : right;
      continue;
    }
    double& left = stack.back();
    if (term.operation == Operation::plus) left += right;
    if (term.operation == Operation::minus) left -= right;
    if (term.operation == Operation::times) left *= right;
    if (term.operation == Operation::over) left /= right;
    if (term.operation == Operation::min) left = std::min(left, right);
    if (term.operation == Operation::max) left = std::max(left, right);
    if (term.operation == Operation::floor) left = std::floor(left / right + kRounding) * right;
    if (term.operation == Operation::ceil) left = std::ceil(left / right - kRounding) * right;
  }
  constexpr double kMost = 1e18;  // fits into 64 bits as nanoseconds
  return std::isnan(stack.back()) ? 0 : std::clamp(stack.back(), 0.0, kMost);
}

}  // namespace flatline::systems
