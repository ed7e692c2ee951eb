// The "where" of a sweep: a small language of comparisons.

#include <algorithm>
#include <memory>
#include <optional>

#include "base/text.hpp"
#include "flatline/scenario/scenario.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/reader.hpp"

namespace flatline::scenario {

enum class Op {
  constant,
  name,
  negate,
  add,
  subtract,
  multiply,
  divide,
  less,
  at_most,
  more,
  at_least,
  equal,
  unequal,
  both,
  either
};

struct Condition::Expression {
  Op op = Op::constant;
  double value = 0;
  std::size_t index = 0;       // of the axis
  std::vector<double> values;  // of the axis: numbers, nanoseconds, or the places of its words
  std::shared_ptr<const Expression> left, right;

  int time = 0;                 // 1 for a duration, 0 for a number, -1 for one per time ...
  const Axis* words = nullptr;  // an axis of words; while it is parsed
  std::optional<std::string> word = {};  // a word that some axis has
};

namespace {

using Expression = Condition::Expression;
using Pointer = std::shared_ptr<const Expression>;
using Choice = std::vector<std::optional<std::size_t>>;

constexpr int kDeepestCondition = 64;

/// What the values of an axis are.
enum class Are { numbers, durations, words, mixed };

bool is_plain_word(const std::string& text) {
  return !parse_number(text) && !parse_duration(text) && !text.starts_with('{') &&
         !text.starts_with('[');
}

Are kind_of(const Axis& axis) {
  const auto all = [&](const auto& is) {
    return std::all_of(axis.values.begin(), axis.values.end(), is);
  };
  if (all([](const std::string& text) { return parse_number(text).ok(); })) return Are::numbers;
  if (all([](const std::string& text) { return parse_duration(text).ok(); })) return Are::durations;
  return all(is_plain_word) ? Are::words : Are::mixed;
}

/// An axis as a comparison sees it. REQUIRES: its values are of one kind.
Expression operand_of(const Axis& axis, std::size_t index, Are kind) {
  Expression node;
  node.op = Op::name;
  node.index = index;
  node.time = kind == Are::durations ? 1 : 0;
  if (kind == Are::words) node.words = &axis;
  for (const std::string& text : axis.values) {
    if (kind == Are::numbers) node.values.push_back(parse_number(text).value());
    if (kind == Are::durations)
      node.values.push_back(static_cast<double>(parse_duration(text).value().ns));
    if (kind == Are::words) node.values.push_back(static_cast<double>(node.values.size()));
  }
  return node;
}

std::string quantity(int time) {
  if (time == 0) return "a number";
  return time == 1 ? "a duration" : "a product of durations";
}

bool is_comparison(Op op) {
  return op >= Op::less && op <= Op::unequal;
}
bool is_truth(Op op) {
  return op >= Op::less;
}

Pointer make(Op op, Pointer left, Pointer right) {
  auto node = std::make_shared<Expression>();
  node->op = op;
  node->left = std::move(left);
  node->right = std::move(right);
  return node;
}

Op opposite(Op op) {
  switch (op) {
    case Op::less:
      return Op::at_least;
    case Op::at_most:
      return Op::more;
    case Op::more:
      return Op::at_most;
    case Op::at_least:
      return Op::less;
    case Op::equal:
      return Op::unequal;
    case Op::unequal:
      return Op::equal;
    case Op::both:
      return Op::either;
    default:
      return Op::both;
  }
}

/// "not" goes down to the comparisons, so that one with a missing axis stays true under it.
Pointer negation(const Expression& node) {
  if (is_comparison(node.op)) return make(opposite(node.op), node.left, node.right);
  return make(opposite(node.op), negation(*node.left), negation(*node.right));
}

class Parser {
 public:
  Parser(std::string_view text, const std::vector<Axis>& axes)
      : text_(text), axes_(axes), operands_(axes.size()) {
    for (std::size_t i = 0; i < axes.size(); ++i) longest_first_.push_back(i);
    std::stable_sort(
        longest_first_.begin(), longest_first_.end(),
        [&](std::size_t a, std::size_t b) { return axes[a].name.size() > axes[b].name.size(); });
  }

  Result<Pointer> parse() {
    Pointer all = either();
    skip_space();
    if (!problem_ && at_ < text_.size())
      fail("unexpected " + in_quotes(rest()), "an operator or the end");
    if (!problem_ && !is_truth(all->op))
      fail("the condition compares nothing", "a comparison such as a >= b");
    if (problem_) return *problem_;
    return all;
  }

 private:
  Pointer nothing() { return make(Op::constant, nullptr, nullptr); }

  Pointer fail(std::string message, std::string expected, std::string suggestion = {}) {
    if (!problem_) {
      problem_.emplace();
      problem_->message = std::move(message) + " at character " + std::to_string(at_ + 1);
      problem_->expected = std::move(expected);
      problem_->suggestion = std::move(suggestion);
    }
    return nothing();
  }

  Pointer fail_deep() { return fail("the condition is nested too deep", "at most 64 levels"); }

  void skip_space() {
    while (at_ < text_.size() && (text_[at_] == ' ' || text_[at_] == '\t')) ++at_;
  }
  [[nodiscard]] std::string rest() const { return std::string(text_.substr(at_, 20)); }
  static bool is_word(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '.';
  }

  bool take(std::string_view token) {
    skip_space();
    if (text_.substr(at_, token.size()) != token) return false;
    const bool is_name = is_word(token.front());
    const std::size_t end = at_ + token.size();
    if (is_name && end < text_.size() && is_word(text_[end])) return false;
    at_ = end;
    return true;
  }

  bool truths(const Pointer& left, const Pointer& right, std::string_view word) {
    if (problem_ || (is_truth(left->op) && is_truth(right->op))) return true;
    fail("\"" + std::string(word) + "\" joins something that is no comparison",
         "comparisons on both sides");
    return false;
  }
  bool numbers(const Pointer& left, const Pointer& right, std::string_view op) {
    if (problem_) return true;
    if (is_truth(left->op) || is_truth(right->op)) {
      fail("\"" + std::string(op) + "\" is applied to a comparison", "numbers, durations or axes");
      return false;
    }
    for (const Pointer& side : {left, right}) {
      if (side->words == nullptr && !side->word) continue;
      fail("\"" + std::string(op) + "\" is applied to words",
           "== or != between an axis and one of its words");
      return false;
    }
    return true;
  }

  // Whether both are numbers or both are durations: 3 is not 3s.
  bool same_unit(const Pointer& left, const Pointer& right, std::string_view op) {
    if (problem_ || left->time == right->time) return true;
    const bool wants_unit = left->time == 1 || right->time == 1;
    const Pointer& bare = left->time == 0 ? left : right;
    std::string expected = "quantities of one kind on both sides";
    if (wants_unit && bare->time == 0) {
      const std::string digits =
          bare->op == Op::constant ? format_number(bare->value, 12) : std::string("3");
      expected = "a unit with the number, such as " + digits + "s";
    }
    fail("\"" + std::string(op) + "\" stands between " + quantity(left->time) + " and " +
             quantity(right->time),
         expected);
    return false;
  }

  // An axis of words against one of them.
  Pointer word_comparison(Op op, const Pointer& left, const Pointer& right) {
    const Expression& axis = left->words != nullptr ? *left : *right;
    const Expression& other = left->words != nullptr ? *right : *left;
    if (axis.words == nullptr) {
      return fail(in_quotes(left->word ? *left->word : *right->word) +
                      " is compared with what has no words",
                  "an axis that has this word");
    }
    const std::vector<std::string>& words = axis.words->values;
    const std::string allowed = list_of(words);
    if (op != Op::equal && op != Op::unequal)
      return fail(in_quotes(axis.words->name) + " has words, which have no order", "== or !=");
    const auto found =
        other.word ? std::find(words.begin(), words.end(), *other.word) : words.end();
    if (found == words.end()) {
      return fail(in_quotes(axis.words->name) + " is compared with " +
                      (other.word ? in_quotes(*other.word) : "what is none of its words"),
                  allowed, other.word ? nearest_name(*other.word, words) : std::string());
    }
    Expression place;
    place.value = static_cast<double>(found - words.begin());
    return make(op, std::make_shared<Expression>(axis), std::make_shared<Expression>(place));
  }

  Pointer compared(Op op, std::string_view token, const Pointer& left, const Pointer& right) {
    if (problem_) return nothing();
    const auto of_words = [](const Pointer& side) { return side->words != nullptr || side->word; };
    if (!is_truth(left->op) && !is_truth(right->op) && (of_words(left) || of_words(right)))
      return word_comparison(op, left, right);
    if (!numbers(left, right, token) || !same_unit(left, right, token)) return nothing();
    return make(op, left, right);
  }

  // Sums, products and quotients of numbers and durations.
  Pointer calculated(Op op, std::string_view token, const Pointer& left, const Pointer& right) {
    const bool is_sum = op == Op::add || op == Op::subtract;
    if (!numbers(left, right, token) || (is_sum && !same_unit(left, right, token)))
      return nothing();
    auto node = std::make_shared<Expression>(*make(op, left, right));
    node->time = is_sum ? left->time : left->time + (op == Op::multiply ? 1 : -1) * right->time;
    return node;
  }

  Pointer either() { return joined(Op::either, "or", &Parser::both); }
  Pointer both() { return joined(Op::both, "and", &Parser::inverse); }

  Pointer joined(Op op, std::string_view word, Pointer (Parser::*part)()) {
    Pointer left = (this->*part)();
    while (!problem_ && take(word)) {
      Pointer right = (this->*part)();
      if (!truths(left, right, word)) return nothing();
      left = make(op, left, right);
    }
    return left;
  }

  Pointer inverse() {
    if (!take("not")) return comparison();
    if (++depth_ > kDeepestCondition) return fail_deep();
    const Pointer inner = inverse();
    --depth_;
    if (problem_ || !truths(inner, inner, "not")) return nothing();
    return negation(*inner);
  }

  Pointer comparison() {
    static constexpr std::pair<std::string_view, Op> kOps[] = {
        {"<=", Op::at_most}, {">=", Op::at_least}, {"==", Op::equal},
        {"!=", Op::unequal}, {"<", Op::less},      {">", Op::more}};
    const Pointer left = sum();
    for (const auto& [token, op] : kOps) {
      if (problem_ || !take(token)) continue;
      return compared(op, token, left, sum());
    }
    if (!problem_ && take("=")) return fail("\"=\" is no comparison", "\"==\"", "==");
    return left;
  }

  Pointer sum() { return chain(Op::add, "+", Op::subtract, "-", &Parser::product); }
  Pointer product() { return chain(Op::multiply, "*", Op::divide, "/", &Parser::signed_operand); }

  Pointer chain(Op first, std::string_view sign, Op second, std::string_view inverse_sign,
                Pointer (Parser::*part)()) {
    Pointer left = (this->*part)();
    while (!problem_) {
      const bool is_first = take(sign);
      if (!is_first && !take(inverse_sign)) break;
      left = calculated(is_first ? first : second, is_first ? sign : inverse_sign, left,
                        (this->*part)());
    }
    return left;
  }

  Pointer signed_operand() {
    if (!take("-")) return operand();
    if (++depth_ > kDeepestCondition) return fail_deep();
    const Pointer inner = signed_operand();
    --depth_;
    if (!numbers(inner, inner, "-")) return nothing();
    auto node = std::make_shared<Expression>(*make(Op::negate, inner, nullptr));
    node->time = inner->time;
    return node;
  }

  Pointer operand() {
    if (take("(")) {
      if (++depth_ > kDeepestCondition) return fail_deep();
      Pointer inner = either();
      --depth_;
      if (!problem_ && !take(")")) return fail("a parenthesis is open", "\")\"");
      return inner;
    }
    skip_space();
    for (const std::size_t index : longest_first_) {
      const Axis& axis = axes_[index];
      if (axis.name.empty() || !take(axis.name)) continue;
      Pointer& operand = operands_[index];
      if (operand != nullptr) return operand;
      const Are kind = kind_of(axis);
      if (kind == Are::mixed)
        return fail("the values of " + in_quotes(axis.name) + " are not of one kind",
                    "an axis of numbers, of durations or of words");
      return operand = std::make_shared<Expression>(operand_of(axis, index, kind));
    }
    return literal();
  }

  /// Where the duration ends that begins with a number ending at `end`; `word` gets all of it.
  std::size_t end_of_duration(std::size_t end, std::string& word) const {
    std::string more = word;
    for (std::size_t at = end; at < text_.size() && text_[at] == ' ';) {
      while (at < text_.size() && text_[at] == ' ') ++at;
      std::size_t next = at;
      while (next < text_.size() && is_word(text_[next])) ++next;
      if (next == at) break;
      more += " " + std::string(text_.substr(at, next - at));
      at = next;
      if (!parse_duration(more)) continue;
      word = more;
      end = at;
    }
    return end;
  }

  Pointer literal() {
    std::size_t end = at_;
    while (end < text_.size() && is_word(text_[end])) ++end;
    std::string word(text_.substr(at_, end - at_));
    // "1e-3": the sign belongs to the number.
    if (!word.empty() && (word.back() == 'e' || word.back() == 'E') && word.front() >= '0' &&
        word.front() <= '9' && end < text_.size() && (text_[end] == '-' || text_[end] == '+')) {
      ++end;
      while (end < text_.size() && is_word(text_[end])) ++end;
      word = std::string(text_.substr(at_, end - at_));
    }
    // "1 min 30 s": a number and the units behind it.
    if (parse_number(word)) end = end_of_duration(end, word);
    auto node = std::make_shared<Expression>();
    const auto has_word = [&](const Axis& axis) {
      return !word.empty() && kind_of(axis) == Are::words &&
             std::find(axis.values.begin(), axis.values.end(), word) != axis.values.end();
    };
    if (const auto number = parse_number(word)) {
      node->value = number.value();
    } else if (const auto duration = parse_duration(word)) {
      node->value = static_cast<double>(duration.value().ns);
      node->time = 1;
    } else if (std::any_of(axes_.begin(), axes_.end(), has_word)) {
      node->word = word;
    } else if (word.empty()) {
      return fail(
          at_ < text_.size() ? "unexpected " + in_quotes(rest()) : "the condition ends too soon",
          "an axis, a number or a duration");
    } else {
      std::vector<std::string> known;
      for (const Axis& axis : axes_) {
        known.push_back(axis.name);
        if (kind_of(axis) == Are::words)
          known.insert(known.end(), axis.values.begin(), axis.values.end());
      }
      return fail(in_quotes(word) + " is no axis of the sweep, nor a word of one",
                  "an axis, a number, a duration or a word", nearest_name(word, known));
    }
    at_ = end;
    return node;
  }

  std::string_view text_;
  const std::vector<Axis>& axes_;
  std::vector<std::size_t> longest_first_;  // places in axes_
  std::vector<Pointer> operands_;  // of each axis that was named: it may have a million values
  std::size_t at_ = 0;
  int depth_ = 0;
  std::optional<Problem> problem_;
};

double number_of(const Expression& node, const Choice& values, bool& is_missing) {
  switch (node.op) {
    case Op::constant:
      return node.value;
    case Op::name:
      if (values[node.index]) return node.values[*values[node.index]];
      is_missing = true;
      return 0;
    case Op::negate:
      return -number_of(*node.left, values, is_missing);
    default:
      break;
  }
  const double a = number_of(*node.left, values, is_missing);
  const double b = number_of(*node.right, values, is_missing);
  switch (node.op) {
    case Op::add:
      return a + b;
    case Op::subtract:
      return a - b;
    case Op::multiply:
      return a * b;
    default:
      return a / b;
  }
}

bool truth_of(const Expression& node, const Choice& values) {
  if (node.op == Op::both) return truth_of(*node.left, values) && truth_of(*node.right, values);
  if (node.op == Op::either) return truth_of(*node.left, values) || truth_of(*node.right, values);
  bool is_missing = false;
  const double a = number_of(*node.left, values, is_missing);
  const double b = number_of(*node.right, values, is_missing);
  if (is_missing) return true;
  switch (node.op) {
    case Op::less:
      return a < b;
    case Op::at_most:
      return a <= b;
    case Op::more:
      return a > b;
    case Op::at_least:
      return a >= b;
    case Op::equal:
      return a == b;
    default:
      return a != b;
  }
}

}  // namespace

Condition::Condition() = default;

Result<Condition> Condition::parse(std::string_view text, const std::vector<Axis>& axes) {
  if (text.size() > kLongestCondition) {
    Problem problem;
    problem.message = "the condition has " + std::to_string(text.size()) + " characters";
    problem.expected = "at most 10000";
    return problem;
  }
  auto parsed = Parser(text, axes).parse();
  if (!parsed) return parsed.problems();
  Condition condition;
  condition.root_ = std::move(parsed).value();
  return condition;
}

bool Condition::holds(const std::vector<std::optional<std::size_t>>& values) const {
  return root_ == nullptr || truth_of(*root_, values);
}

}  // namespace flatline::scenario
