#pragma once
// Changes scenarios as people do: by keys and values that mean something. Bytes that are changed at
// random are refused by the parser nearly always, and what lies behind it is hardly ever reached.

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "flatline/detect/registry.hpp"
#include "scenario/keys.hpp"
#include "scenario/node.hpp"
#include "scenario/write.hpp"
#include "support/fuzz.hpp"

// Of libFuzzer; without it nobody calls the mutator.
extern "C" __attribute__((weak)) std::size_t LLVMFuzzerMutate(std::uint8_t* data, std::size_t size,
                                                              std::size_t most);

namespace flatline::fuzz {

class ScenarioMutator {
 public:
  explicit ScenarioMutator(unsigned seed) : draw_(seed) {}

  void change(scenario::Node& root) {
    for (std::size_t i = 1 + below(3); i > 0; --i) {
      objects_.clear();
      find(root, "scenario");
      const auto [node, shape] = objects_[below(objects_.size())];
      change(*node, shape);
    }
  }

 private:
  using Node = scenario::Node;
  using Key = scenario::Key;
  using Takes = flatline::Takes;
  struct Object {
    Node* node;
    std::string shape;  // The owner of its keys, or a detector.
  };

  std::size_t below(std::size_t limit) { return draw_() % limit; }
  template <typename T>
  const T& pick(const std::vector<T>& some) {
    return some[below(some.size())];
  }

  void find(Node& node, const std::string& shape) {
    if (node.kind == scenario::Kind::list) {
      for (scenario::Member& item : node.members) find(item.value, shape);
    }
    if (node.kind != scenario::Kind::object) return;
    objects_.push_back({&node, shape});
    for (scenario::Member& member : node.members) {
      const Key* key = scenario::find_key(shape, member.name);
      if (key == nullptr && detect::find_detector(member.name) != nullptr)
        objects_.push_back({&member.value, member.name});
      if (key == nullptr) continue;
      if (key->takes == Takes::law || key->takes == Takes::loss) {
        find(member.value, key->takes == Takes::law ? "law" : "loss");
      } else if (key->takes == Takes::groups || key->takes == Takes::places ||
                 key->takes == Takes::axes) {
        for (scenario::Member& one : member.value.members) find(one.value, std::string(key->shape));
      } else {
        find(member.value, std::string(key->shape));
      }
    }
  }

  void change(Node& node, const std::string& shape) {
    const std::vector<std::string> names = scenario::key_names(shape);
    if (names.empty() || node.kind != scenario::Kind::object) return;
    const std::string& name = pick(names);
    Node* old = node.find(name);
    if (old != nullptr && below(3) == 0) {
      std::erase_if(node.members, [&](const auto& member) { return member.name == name; });
    } else if (old != nullptr && old->kind == scenario::Kind::list && below(2) == 0) {
      Node more = value(shape, name, 0);
      for (scenario::Member& item : more.members) old->members.push_back(std::move(item));
    } else if (old != nullptr) {
      *old = value(shape, name, 0);
    } else {
      // A law or a detector is one of several.
      if ((shape == "law" || shape == "loss" || shape == "fault") && below(4) > 0)
        node.members.clear();
      scenario::add(node, name, value(shape, name, 0));
    }
  }

  Node value(const std::string& shape, const std::string& name, int depth) {
    if (const detect::DetectorInfo* info = detect::find_detector(shape)) {
      for (const detect::ParameterInfo& parameter : info->parameters) {
        if (parameter.name == name) return value(parameter);
      }
    }
    const Key* key = scenario::find_key(shape, name);
    return key != nullptr ? value(*key, depth) : object(name, depth);
  }

  Node value(const detect::ParameterInfo& parameter) {
    if (parameter.type == detect::ParameterType::choice)
      return scenario::text_node(pick(parameter.choices));
    if (parameter.type == detect::ParameterType::duration) return duration();
    return parameter.type == detect::ParameterType::count ? count() : number();
  }

  Node object(const std::string& shape, int depth) {
    Node out = scenario::object_node();
    const bool is_one_of = shape == "law" || shape == "loss" || shape == "fault";
    const std::vector<std::string> names = scenario::key_names(shape);
    if (depth > 4 || names.empty()) return out;
    for (const std::string& name : names) {
      const Key* key = scenario::find_key(shape, name);
      if ((key != nullptr && key->required) || (!is_one_of && below(8) == 0))
        scenario::add(out, name, value(shape, name, depth + 1));
    }
    if (is_one_of) {
      const std::string& name = pick(names);
      scenario::add(out, name, value(shape, name, depth + 1));
    }
    if (shape == "detector") {
      const std::string& name = pick(names);
      if (out.find(name) == nullptr) scenario::add(out, name, object(name, depth + 1));
    }
    return out;
  }

  Node value(const Key& key, int depth) {
    const std::string shape(key.shape);
    switch (key.takes) {
      case Takes::boolean:
        return scenario::boolean_node(below(2) == 0);
      case Takes::duration_or_auto:
      case Takes::duration:
        return duration();
      case Takes::ratio:
        return scenario::number_node(pick<double>({0, 1e-9, 0.1, 0.5, 1}));
      case Takes::scalar:
        return below(2) == 0 ? duration() : number();
      case Takes::number:
        return number();
      case Takes::count:
        return count();
      case Takes::word:
        return scenario::text_node(pick(key.choices));
      case Takes::node:
      case Takes::nodes:
        return scenario::text_node(pick<std::string>({"worker", "monitor", "worker/0", "here"}));
      case Takes::law:
        return below(2) == 0 ? duration() : object("law", depth);
      case Takes::loss:
        return below(2) == 0 ? number() : object("loss", depth);
      case Takes::laws:
        return scenario::list_node({duration(), duration()});
      case Takes::list:
        return scenario::list_node({object(shape, depth), object(shape, depth)});
      case Takes::object:
        return object(shape, depth);
      case Takes::places:
        return named("here", object(shape, depth));
      case Takes::axes:
        return named(
            pick<std::string>({"loss", "interval", "threshold", "timeout"}),
            below(2) == 0 ? scenario::list_node({duration(), number()}) : object(shape, depth));
      default:
        return scenario::text_node("x");
    }
  }

  Node named(const std::string& name, Node value) {
    Node out = scenario::object_node();
    return scenario::add(out, name, std::move(value));
  }
  // None shorter than 1 ms: what changes state each nanosecond is simulated for hours.
  Node duration() {
    return scenario::text_node(
        pick<std::string>({"0s", "1ms", "100ms", "1s", "7s", "1m", "1h", "30d", "13148d",
                           "9223372036854775807ns", "auto"}));
  }
  Node number() {
    return scenario::number_node(
        pick<double>({0, 1, 0.5, 2.5, 8, 1000, 1e-300, 1e-9, 1e9, 1e18, 1e300, -1}));
  }
  Node count() {
    return scenario::count_node(pick<std::int64_t>({0, 1, 2, 3, 10, 1000, 10'000, INT64_MAX}));
  }

  std::mt19937 draw_;
  std::vector<Object> objects_;
};

}  // namespace flatline::fuzz
