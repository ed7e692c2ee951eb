#pragma once
// Reading a file of a product: takes what it can and notes every problem with its place.

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "scenario/node.hpp"

namespace flatline::systems {

/// A value of the file and where it stands.
struct Spot {
  const scenario::Node* node = nullptr;
  std::string pointer;
  explicit operator bool() const { return node != nullptr; }
};

class Reader {
 public:
  explicit Reader(std::string file) : file_(std::move(file)) {}

  void add(const Spot& spot, std::string message, std::string expected,
           std::string suggestion = {}) {
    problems_.push_back({file_, spot.node->line, spot.pointer, std::move(message),
                         std::move(expected), std::move(suggestion)});
  }
  void add(Problem problem) { problems_.push_back(std::move(problem)); }
  /// Something about a value that is wrong in itself; the problem lacks its place.
  void add(const Spot& spot, const Problem& problem) {
    add(spot, problem.message, problem.expected, problem.suggestion);
  }

  /// Whether it is an object; reports keys that are not among `known`.
  bool object(const Spot& spot, const std::vector<std::string>& known) {
    if (!object(spot)) return false;
    for (const scenario::Member& member : spot.node->members) {
      if (std::find(known.begin(), known.end(), member.name) != known.end()) continue;
      const std::string nearest = nearest_name(member.name, known);
      std::string all;
      for (const std::string& key : known) all += (all.empty() ? "" : ", ") + key;
      add({&member.value, scenario::child(spot.pointer, member.name)},
          "unknown key " + scenario::in_quotes(member.name), nearest.empty() ? all : "", nearest);
    }
    return true;
  }
  bool object(const Spot& spot) { return is(spot, scenario::Kind::object, "an object"); }

  /// Nothing if it is absent, which is reported of what must be there.
  Spot get(const Spot& object, std::string_view key, bool must = false) {
    const scenario::Node* found = object.node->find(key);
    if (found != nullptr) return {found, scenario::child(object.pointer, key)};
    if (must) add(object, "missing key " + scenario::in_quotes(key), "");
    return {};
  }

  std::string text(const Spot& spot) {
    return spot && is(spot, scenario::Kind::text, "a text") ? spot.node->text : "";
  }
  std::string text(const Spot& object, std::string_view key, bool must = false) {
    return text(get(object, key, must));
  }

  /// The entries of a list; one that stands alone is as good as a list of it.
  std::vector<Spot> entries(const Spot& spot) {
    if (!spot) return {};
    if (spot.node->kind != scenario::Kind::list) return {spot};
    std::vector<Spot> out;
    for (const scenario::Member& member : spot.node->members)
      out.push_back({&member.value, scenario::child(spot.pointer, out.size())});
    return out;
  }
  std::vector<std::string> texts(const Spot& object, std::string_view key, bool must = false) {
    std::vector<std::string> out;
    for (const Spot& entry : entries(get(object, key, must))) out.push_back(text(entry));
    return out;
  }

  /// The place of its text among `words`; 0 if it is absent or none of them.
  template <std::size_t N>
  std::size_t word(const Spot& spot, const std::array<std::string_view, N>& words) {
    if (!spot) return 0;
    const auto found = std::find(words.begin(), words.end(), spot.node->text);
    if (found != words.end()) return static_cast<std::size_t>(found - words.begin());
    std::string all;
    for (const std::string_view one : words) all += (all.empty() ? "" : ", ") + std::string(one);
    add(spot, scenario::describe(*spot.node) + " stands here", "one of " + all);
    return 0;
  }

  bool flag(const Spot& object, std::string_view key) {
    const Spot spot = get(object, key);
    return spot && is(spot, scenario::Kind::boolean, "true or false") && spot.node->text == "true";
  }

  [[nodiscard]] const Problems& problems() const { return problems_; }

 private:
  bool is(const Spot& spot, scenario::Kind kind, const char* expected) {
    if (spot.node->kind == kind) return true;
    add(spot, scenario::describe(*spot.node) + " stands here", expected);
    return false;
  }

  std::string file_;
  Problems problems_;
};

}  // namespace flatline::systems
