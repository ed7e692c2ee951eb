#pragma once
// What an object of a scenario file may hold, said once: beside the struct that it becomes stands
// its shape, with a row for each key. The reader, the resolved scenario, the schema, the manual and
// the short names of settings follow from the rows. A new object is a struct and its shape:
//
//   struct Tcp { Duration first_timeout = milliseconds(200); std::int64_t retries = 15; };
//
//   template <std::same_as<Tcp> It>
//   inline constexpr auto kShape<It> = shape<It>(
//       {"tcp", "Sending again", "What is lost is sent again after a timeout.", R"("retries": 3)"},
//       field("first_timeout", &It::first_timeout, "Wait before it is sent again.", key::above(0)),
//       field("retries", &It::retries, "After so many it is lost.", key::from(0, 63)));
//
// As a template it costs compile time only where it is used: in the room `scenario`.
//
// A key that may be absent is a std::optional; all others are required (key::required) or have the
// default that the struct has.

#include <array>
#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#include "flatline/base/ids.hpp"
#include "flatline/base/time.hpp"

namespace flatline {

/// What may stand behind a key.
enum class Takes : std::uint8_t {
  text,
  boolean,
  duration,
  duration_or_auto,
  ratio,  ///< A number from 0 to 1.
  number,
  count,  ///< A whole number.
  word,   ///< One of a few words.
  node,   ///< The name of a node or a group.
  nodes,  ///< The same, or a list of them.
  law,    ///< A distribution of durations.
  loss,
  scalar,  ///< A duration or a number.
  object,  ///< An object of `shape`.
  list,    ///< A list of objects of `shape`.
  laws,    ///< A list of two durations.
  texts,   ///< A list of texts.
  groups,  ///< Objects by group name.
  places,  ///< Lists of nodes or objects of `shape` by place name.
  axes,    ///< Axes by name.
  matrix   ///< The name of a file, or a list of rows.
};

/// A word and the value of an enum, or of a bool, that it stands for.
struct Word {
  std::string_view name;
  int value = 0;

  constexpr Word() = default;
  template <typename Value>
  constexpr Word(std::string_view word, Value meaning)
      : name(word), value(static_cast<int>(meaning)) {}
};

/// The part that a protocol's key plays when a setting is searched.
enum class Tunes : std::uint8_t {
  nothing,
  interval,      ///< How often nodes send.
  answer_wait,   ///< How long one check waits for its answer.
  wait,          ///< A larger value makes fewer false alarms, and detects crashes later.
  shipped_wait,  ///< The same, and its default is that of a real product.
};

/// What is said of a key.
struct KeyInfo {
  std::string_view name;  ///< "delay"
  Takes takes = Takes::text;
  std::string_view help;        ///< One sentence.
  std::string_view shape = {};  ///< Of an object or the objects of a list: their shape.
  std::array<Word, 6> words{};  ///< Of a word: those allowed; the rest is empty.
  double min = 0;               ///< The smallest number; of a duration in seconds.
  double max = 0;               ///< The same for the largest; 0: none stated.
  bool above_min = false;       ///< The smallest value itself is refused.
  bool required = false;        ///< Whoever leaves it out has a problem.
  bool optional = false;        ///< May be absent without a default: what is empty is not written.
  int choice = 0;  ///< Exactly one of the keys with the same number stands in an object.
  std::string_view if_absent{};  ///< The default as JSON, where no member of a struct has it.
  /// An operator chooses it, so a report may recommend a value. All else is how the world is.
  bool is_setting = false;
  Tunes tunes = Tunes::nothing;
};

/// What can be said of a key behind its help, in any order.
namespace key {

inline constexpr auto required = [](KeyInfo& it) { it.required = true; };
inline constexpr auto optional = [](KeyInfo& it) { it.optional = true; };
inline constexpr auto setting = [](KeyInfo& it) { it.is_setting = true; };
/// A setting that the search may change.
constexpr auto tuned(Tunes part) {
  return [=](KeyInfo& it) {
    it.is_setting = true;
    it.tunes = part;
  };
}
inline constexpr auto ratio = [](KeyInfo& it) {
  it.takes = Takes::ratio;
  it.max = 1;
};
/// A std::optional that is empty where the file says "auto".
inline constexpr auto or_auto = [](KeyInfo& it) { it.takes = Takes::duration_or_auto; };
/// Of durations only 0 can be excluded.
constexpr auto above(double min, double max = 0) {
  return [=](KeyInfo& it) {
    it.min = min;
    it.max = max;
    it.above_min = true;
  };
}
constexpr auto from(double min, double max = 0) {
  return [=](KeyInfo& it) {
    it.min = min;
    it.max = max;
  };
}
constexpr auto words(std::initializer_list<Word> words) {
  return [=](KeyInfo& it) {
    it.takes = Takes::word;
    std::size_t i = 0;
    for (const Word& word : words) it.words.at(i++) = word;
  };
}
constexpr auto one_of(int choice) {
  return [=](KeyInfo& it) { it.choice = choice; };
}
constexpr auto of(std::string_view shape) {
  return [=](KeyInfo& it) { it.shape = shape; };
}
constexpr auto if_absent(std::string_view json) {
  return [=](KeyInfo& it) { it.if_absent = json; };
}

}  // namespace key

/// What an object is called, and what the manual says of it.
struct Heading {
  std::string_view name;          ///< "tcp"
  std::string_view title;         ///< "Sending again"
  std::string_view about;         ///< Sentences; the first says what it is.
  std::string_view example = {};  ///< As it stands in a file: R"("tcp": {"retries": 3})"

  [[nodiscard]] constexpr std::string_view first_sentence() const {
    const std::size_t end = about.find(". ");
    return end == std::string_view::npos ? about : about.substr(0, end + 1);
  }
};

/// What is wrong with values that are right one by one.
struct Flaw {
  std::string_view key;  ///< Where it is shown; if the file does not have it, at `or_key`.
  std::string message;   ///< One that begins with "is" is said of the value: "is too large".
  std::string expected;
  std::string_view or_key = {};
};

/// A rule that values have to keep. It is asked after the rows above it.
template <typename Object>
struct Rule {
  std::optional<Flaw> (*flaw_of)(const Object&);
};

/// What a struct has in another form than its scenario.
template <typename Object, typename Value>
struct Accessors {
  Value (*get)(const Object&);
  void (*set)(Object&, Value);
};

/// A key and the member of the struct that it becomes.
template <typename Access>
struct Field {
  KeyInfo info;
  Access access;
};

/// All that is known of an object: rows that are read into a struct (Field), rows that are read by
/// hand (KeyInfo), and rules.
template <typename Object, typename... Rows>
struct Shape {
  /// Rules are no keys.
  static constexpr std::size_t kKeys =
      (std::size_t{0} + ... + (std::is_same_v<Rows, Rule<Object>> ? 0 : 1));

  Heading heading;
  std::tuple<Rows...> rows;
  std::array<KeyInfo, kKeys> keys;
};

/// Stands for the struct of an object that is read by hand.
struct ByHand {};

/// The shape of a struct; specialised beside it.
template <typename Object>
inline constexpr auto kShape = nullptr;

/// What stands for a type that is none of those below.
template <typename Value>
inline constexpr Takes kTakes = Takes::object;

namespace detail {

template <typename Value>
struct Inner {
  using Type = Value;
  static constexpr bool is_list = false;
};
template <typename Value>
struct Inner<std::optional<Value>> : Inner<Value> {};
template <typename Value>
struct Inner<std::vector<Value>> {
  using Type = Value;
  static constexpr bool is_list = true;
};

template <typename Value>
constexpr Takes takes_of() {
  using Type = typename Inner<Value>::Type;
  if constexpr (Inner<Value>::is_list) {
    if (std::is_same_v<Type, NodeId>) return Takes::nodes;
    return kTakes<Type> == Takes::object ? Takes::list : kTakes<Type>;
  }
  if (std::is_same_v<Type, Duration>) return Takes::duration;
  if (std::is_same_v<Type, std::string>) return Takes::text;
  if (std::is_same_v<Type, bool>) return Takes::boolean;
  if (std::is_floating_point_v<Type>) return Takes::number;
  return std::is_integral_v<Type> ? Takes::count : kTakes<Type>;
}

template <typename Value, typename Access, typename... Traits>
constexpr Field<Access> field_of(std::string_view name, Access access, std::string_view help,
                                 Traits... traits) {
  KeyInfo info{name, takes_of<Value>(), help};
  using Type = typename Inner<Value>::Type;
  if constexpr (!std::is_null_pointer_v<std::remove_cv_t<decltype(kShape<Type>)>>)
    info.shape = kShape<Type>.heading.name;
  (traits(info), ...);
  return {info, access};
}

template <typename Row>
constexpr std::tuple<Row> as_rows(Row row) {
  return {row};
}
template <typename... Rows>
constexpr std::tuple<Rows...> as_rows(std::tuple<Rows...> rows) {
  return rows;
}
template <typename Row>
inline constexpr bool kIsTuple = false;
template <typename... Rows>
inline constexpr bool kIsTuple<std::tuple<Rows...>> = true;

constexpr void add_key(KeyInfo*& next, const KeyInfo& row) {
  *next++ = row;
}
template <typename Access>
constexpr void add_key(KeyInfo*& next, const Field<Access>& row) {
  *next++ = row.info;
}
template <typename Object>
constexpr void add_key(KeyInfo*&, const Rule<Object>&) {}

template <typename Object, typename... Rows>
constexpr Shape<Object, Rows...> shape_of(Heading heading, Rows... rows) {
  Shape<Object, Rows...> shape{heading, std::tuple<Rows...>(rows...), {}};
  [[maybe_unused]] KeyInfo* next = shape.keys.data();
  (add_key(next, rows), ...);
  return shape;
}

}  // namespace detail

/// A row for a member: field("retries", &Tcp::retries, "After so many it is lost.", key::from(1)).
template <typename Object, typename Value, typename... Traits>
constexpr auto field(std::string_view name, Value Object::*member, std::string_view help,
                     Traits... traits) {
  return detail::field_of<Value>(name, member, help, traits...);
}
/// The same for what two functions get and set.
template <typename Object, typename Value, typename... Traits>
constexpr auto field(std::string_view name, Value (*get)(const Object&),
                     void (*set)(Object&, Value), std::string_view help, Traits... traits) {
  return detail::field_of<Value>(name, Accessors<Object, Value>{get, set}, help, traits...);
}

/// A row that is read by hand.
template <typename... Traits>
constexpr KeyInfo row(std::string_view name, Takes takes, std::string_view help, Traits... traits) {
  KeyInfo info{name, takes, help};
  (traits(info), ...);
  return info;
}

/// The shape of `Object`. Rows that several shapes share may come as a tuple.
template <typename Object, typename... Rows>
constexpr auto shape(Heading heading, Rows... rows) {
  // std::tuple_cat is slow to compile, and few shapes need it.
  if constexpr ((detail::kIsTuple<Rows> || ...)) {
    return std::apply([&](auto... each) { return detail::shape_of<Object>(heading, each...); },
                      std::tuple_cat(detail::as_rows(rows)...));
  } else {
    return detail::shape_of<Object>(heading, rows...);
  }
}

/// The row of an object that is one of several kinds: named as its shape is, after this prefix,
/// with the first sentence that is said of it.
template <typename Object, typename... Rows, typename... Traits>
constexpr KeyInfo kind(const Shape<Object, Rows...>& inner, std::string_view prefix,
                       Traits... traits) {
  const Heading& heading = inner.heading;
  return row(heading.name.substr(prefix.size()), Takes::object, heading.first_sentence(),
             key::of(heading.name), key::one_of(1), traits...);
}

}  // namespace flatline
