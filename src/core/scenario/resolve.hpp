#pragma once
// A Scenario back to JSON, every default written out: the rows of a shape say how, one function for
// each type of value.

#include <string_view>
#include <vector>

#include "flatline/base/shape.hpp"
#include "flatline/scenario/scenario.hpp"
#include "scenario/node.hpp"
#include "scenario/write.hpp"

namespace flatline::scenario {

/// What a writer must know of the world: the names of nodes.
struct Writer {
  const world::Cluster* cluster = nullptr;
};

Node law_node(const random::Distribution& law);

/// {"gilbert_elliott": {...}} or {"alternating": {...}}
Node bursts_node(const world::GilbertElliott& bursts);

/// Names for a list of nodes: a group's name wherever all its members stand in order.
Node nodes_node(const world::Cluster& cluster, const std::vector<NodeId>& nodes);

Node faults_node(const world::Model& world);
/// Turns the JSON of a sample, whose nodes are `cluster`, into that of its fleet.
void restore_fleet(Node& root, const NodeSample& sample, const world::Cluster& cluster);

template <typename Object, typename... Rows, typename Struct>
Node object_of(const Writer& writer, const Shape<Object, Rows...>& shape, const Struct& object);

inline Node node_of(const Writer&, const KeyInfo&, Duration value) {
  return duration_node(value);
}
inline Node node_of(const Writer&, const KeyInfo&, double value) {
  return number_node(value);
}
inline Node node_of(const Writer&, const KeyInfo&, const std::string& value) {
  return text_node(value);
}
inline Node node_of(const Writer& writer, const KeyInfo&, const std::vector<NodeId>& value) {
  // Defaults are written without a cluster, and name nobody.
  return value.empty() ? list_node() : nodes_node(*writer.cluster, value);
}
inline Node node_of(const Writer&, const KeyInfo&, const random::Distribution& value) {
  return law_node(value);
}
Node node_of(const Writer& writer, const KeyInfo& key, const world::Loss& value);
Node node_of(const Writer& writer, const KeyInfo& key, const std::vector<Target>& value);

/// A word, a truth, a whole number, or a struct that has a shape.
template <typename Value>
Node node_of(const Writer& writer, const KeyInfo& key, const Value& value) {
  if constexpr (std::is_enum_v<Value> || std::is_same_v<Value, bool>) {
    for (const Word& word : key.words) {
      if (!word.name.empty() && word.value == static_cast<int>(value)) return text_node(word.name);
    }
    return boolean_node(static_cast<bool>(value));
  } else if constexpr (std::is_integral_v<Value>) {
    return count_node(static_cast<std::int64_t>(value));
  } else {
    return object_of(writer, kShape<Value>, value);
  }
}
template <typename Value>
Node node_of(const Writer& writer, const KeyInfo& key, const std::optional<Value>& value) {
  return value ? node_of(writer, key, *value) : text_node("auto");
}
template <typename Value>
Node node_of(const Writer& writer, const KeyInfo& key, const std::vector<Value>& list) {
  Node node = list_node();
  for (const Value& value : list) add(node, "", node_of(writer, key, value));
  return node;
}

/// Whether a key is left out: what may be absent, and is.
template <typename Value>
bool is_absent(const KeyInfo& key, const Value& value) {
  if constexpr (requires { value.empty(); }) {
    return key.optional && value.empty();
  } else if constexpr (requires { value == value; }) {
    return key.optional && value == Value{};
  } else {
    return false;
  }
}
template <typename Value>
bool is_absent(const KeyInfo& key, const std::optional<Value>& value) {
  return !value && key.takes != Takes::duration_or_auto;
}

/// Writes one row of an object after the other.
template <typename Struct>
struct RowWriter {
  const Writer& writer;
  const Struct& object;
  Node& out;

  template <typename Value>
  void put(const KeyInfo& key, const Value& value) {
    if (!is_absent(key, value)) add(out, key.name, node_of(writer, key, value));
  }
  template <typename Object, typename Value>
  void operator()(const Field<Value Object::*>& field) {
    put(field.info, object.*field.access);
  }
  template <typename Object, typename Value>
  void operator()(const Field<Accessors<Object, Value>>& field) {
    put(field.info, field.access.get(object));
  }
  void operator()(const KeyInfo&) {}  // by hand
  template <typename Object>
  void operator()(const Rule<Object>&) {}
};

template <typename Object, typename... Rows, typename Struct>
void write_rows(const Writer& writer, const Shape<Object, Rows...>& shape, const Struct& object,
                Node& out) {
  RowWriter<Struct> rows{writer, object, out};
  std::apply([&](const auto&... row) { (rows(row), ...); }, shape.rows);
}

template <typename Object, typename... Rows, typename Struct>
Node object_of(const Writer& writer, const Shape<Object, Rows...>& shape, const Struct& object) {
  Node node = object_node();
  write_rows(writer, shape, object, node);
  return node;
}

}  // namespace flatline::scenario
