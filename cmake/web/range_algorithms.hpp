#pragma once
// The algorithms of std::ranges that flatline uses. libc++ has them only from version 15 on.

#include <algorithm>
#include <functional>
#include <iterator>

#if defined(_LIBCPP_VERSION) && _LIBCPP_VERSION < 15000
namespace std::ranges {  // NOLINT(cert-dcl58-cpp): the sources call these names.

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is the name of a function.
#define FLATLINE_WITH_PREDICATE(name)                                      \
  template <typename Range, typename Test, typename Part = identity>       \
  auto name(Range&& range, Test test, Part part = {}) {                    \
    return std::name(std::begin(range), std::end(range), [&](auto&& one) { \
      return static_cast<bool>(std::invoke(test, std::invoke(part, one))); \
    });                                                                    \
  }
#define FLATLINE_WITH_VALUE(name)                                     \
  template <typename Range, typename Value, typename Part = identity> \
  auto name(Range&& range, const Value& value, Part part = {}) {      \
    return name##_if(                                                 \
        range, [&](const auto& one) { return one == value; }, part);  \
  }
#define FLATLINE_WITH_ORDER(name)                                                            \
  template <typename Range, typename Less = std::less<>, typename Part = identity>           \
  auto name(Range&& range, Less less = {}, Part part = {}) {                                 \
    return std::name(std::begin(range), std::end(range), [&](const auto& a, const auto& b) { \
      return std::invoke(less, std::invoke(part, a), std::invoke(part, b));                  \
    });                                                                                      \
  }
// NOLINTEND(bugprone-macro-parentheses)

FLATLINE_WITH_PREDICATE(all_of)
FLATLINE_WITH_PREDICATE(any_of)
FLATLINE_WITH_PREDICATE(none_of)
FLATLINE_WITH_PREDICATE(partition_point)
FLATLINE_WITH_PREDICATE(count_if)
FLATLINE_WITH_PREDICATE(find_if)
FLATLINE_WITH_VALUE(count)
FLATLINE_WITH_VALUE(find)
FLATLINE_WITH_ORDER(sort)
FLATLINE_WITH_ORDER(stable_sort)
FLATLINE_WITH_ORDER(min_element)
FLATLINE_WITH_ORDER(max_element)
FLATLINE_WITH_ORDER(minmax_element)

#undef FLATLINE_WITH_PREDICATE
#undef FLATLINE_WITH_VALUE
#undef FLATLINE_WITH_ORDER

template <typename Range, typename Less = std::less<>, typename Part = identity>
auto minmax(Range&& range, Less less = {}, Part part = {}) {
  const auto [least, most] = ranges::minmax_element(range, less, part);
  return std::make_pair(*least, *most);
}

template <typename A, typename B, typename Same = std::equal_to<>, typename PartOfA = identity,
          typename PartOfB = identity>
bool equal(A&& a, B&& b, Same same = {}, PartOfA of_a = {}, PartOfB of_b = {}) {
  return std::equal(std::begin(a), std::end(a), std::begin(b), std::end(b),
                    [&](const auto& x, const auto& y) {
                      return std::invoke(same, std::invoke(of_a, x), std::invoke(of_b, y));
                    });
}

template <typename Range, typename Value, typename Less = std::less<>, typename Part = identity>
auto lower_bound(Range&& range, const Value& value, Less less = {}, Part part = {}) {
  return std::partition_point(std::begin(range), std::end(range), [&](const auto& one) {
    return std::invoke(less, std::invoke(part, one), value);
  });
}

template <typename Range, typename Value, typename Less = std::less<>, typename Part = identity>
auto upper_bound(Range&& range, const Value& value, Less less = {}, Part part = {}) {
  return std::partition_point(std::begin(range), std::end(range), [&](const auto& one) {
    return !std::invoke(less, value, std::invoke(part, one));
  });
}

template <typename Range, typename Out, typename Test>
void copy_if(Range&& range, Out out, Test test) {
  std::copy_if(std::begin(range), std::end(range), out, test);
}

template <typename Range, typename Test, typename Value>
void replace_if(Range& range, Test test, const Value& value) {
  std::replace_if(std::begin(range), std::end(range), test, value);
}

template <typename A, typename B>
auto find_first_of(A&& a, B&& b) {
  return std::find_first_of(std::begin(a), std::end(a), std::begin(b), std::end(b));
}

template <typename A, typename B>
auto mismatch(A&& a, B&& b) {
  const auto [in1, in2] = std::mismatch(std::begin(a), std::end(a), std::begin(b), std::end(b));
  struct Ends {
    decltype(std::begin(a)) in1;
    decltype(std::begin(b)) in2;
  };
  return Ends{in1, in2};
}

template <typename Range>
void reverse(Range& range) {
  std::reverse(std::begin(range), std::end(range));
}

}  // namespace std::ranges
#endif
