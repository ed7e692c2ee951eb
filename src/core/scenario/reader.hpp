#pragma once
// Reading a document as typed values. Every reader takes what it can, reports what it cannot and
// goes on, so that one run names every problem.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "scenario/keys.hpp"
#include "scenario/node.hpp"
#include "scenario/places.hpp"
#include "scenario/thinning.hpp"

namespace flatline::scenario {

using random::Distribution;

/// What a name of groups, places and shared things must be.
inline constexpr const char* kNameExpected = "a letter, then letters, digits, _ or -";
bool is_name(std::string_view name);

class Context;

/// A value of the document and where it stands.
struct Spot {
  const Node* node = nullptr;
  std::string pointer;
  explicit operator bool() const { return node != nullptr; }
  [[nodiscard]] Spot at(std::size_t index) const {
    return {&node->members[index].value, child(pointer, index)};
  }
  /// The member of that name; nothing if there is none.
  [[nodiscard]] Spot find(std::string_view name) const {
    const Node* found = node->find(name);
    return found != nullptr ? Spot{found, child(pointer, name)} : Spot{};
  }
};

/// What outlives one reading: a sweep reads its document once per value.
struct Session {
  std::string base_folder;
  ReadOptions options;
  std::map<std::string, Result<random::RecordedTimes>> files;
  std::map<std::string, Result<Matrix>> matrices;
  /// If set, every key that was asked for, as (shape, key).
  std::set<std::pair<std::string, std::string>>* asked = nullptr;
};

/// Who is in the cluster, as far as the file could be read.
struct Nodes {
  world::Cluster cluster;
  bool complete = false;            ///< Every group was read: a name that is not there is unknown.
  std::vector<std::string> places;  ///< Names in "places", also of those that could not be read.

  /// The nodes that a name or a list of names means, each once; nothing after a problem.
  std::optional<std::vector<NodeId>> at(Context& context, const Spot& spot) const;
  /// The same as places: "rack" means rack/0, rack/1 and so on, each by itself. A group is a place
  /// only if `groups` says so.
  std::optional<std::vector<world::Place>> places_at(Context& context, const Spot& spot,
                                                     bool groups) const;
  /// What was written there, as streams carry it: "worker/0,worker/1".
  static std::string written(const Spot& spot);
};

/// A key that was reported as unknown, and the shape of the object that has it.
struct UnknownKey {
  const Member* member = nullptr;
  std::string_view shape;
};

/// One reading.
class Context {
 public:
  Context(const Document& document, Session& session, Thinning thinning = {})
      : document_(document), session_(session), thinning_(std::move(thinning)) {}

  /// Something is wrong with the value at `spot`. Gives false, as a reader does after a problem.
  bool refuse(const Spot& spot, std::string message, std::string expected = {},
              std::string suggestion = {});
  /// The same with a problem that lacks its place.
  bool refuse(const Spot& spot, const Problem& problem);
  /// The same of a member's name.
  bool refuse_name(const Member& member, std::string pointer, std::string message,
                   std::string expected, std::string suggestion = {});

  /// Whether something is wrong with the value there.
  [[nodiscard]] bool has_problem_at(std::string_view pointer) const;

  /// Who is in the cluster, once that was read.
  [[nodiscard]] const Nodes& nodes() const { return nodes_; }
  void set_nodes(Nodes nodes) { nodes_ = std::move(nodes); }

  [[nodiscard]] const Document& document() const { return document_; }
  [[nodiscard]] Session& session() { return session_; }
  [[nodiscard]] const Thinning& thinning() const { return thinning_; }
  [[nodiscard]] Problems& problems() { return problems_; }
  [[nodiscard]] std::vector<UnknownKey>& unknown_keys() { return unknown_keys_; }

 private:
  const Document& document_;
  Session& session_;
  Thinning thinning_;
  Nodes nodes_;
  Problems problems_;
  std::vector<UnknownKey> unknown_keys_;
};

/// Whether it is a text such as "1%", which stands for 0.01.
bool is_percentage(const Node& node);
/// Any number, or a percentage.
std::optional<double> number_at(Context& context, const Spot& spot);
/// What the word at this place stands for.
std::optional<int> word_at(Context& context, const Spot& spot, const KeyInfo& key);
/// A list with at least `least` entries.
bool is_list(Context& context, const Spot& spot, std::size_t least);

/// An object of a known shape. Unknown keys are reported at once; each getter reports a missing
/// required key, a wrong type and a value outside the limits of its row.
class Fields {
 public:
  template <typename Object, typename... Rows>
  Fields(Context& context, const Spot& spot, const Shape<Object, Rows...>& shape)
      : Fields(context, spot, shape.heading.name, shape.keys, nullptr) {}
  /// The parameters of a detector.
  Fields(Context& context, const Spot& spot, const detect::DetectorInfo& info)
      : Fields(context, spot, info.name, {}, &info) {}

  [[nodiscard]] bool valid() const { return valid_; }
  /// Whether no unknown key was reported.
  [[nodiscard]] bool all_known() const { return all_known_; }
  [[nodiscard]] const Spot& spot() const { return spot_; }
  [[nodiscard]] Context& context() const { return context_; }
  /// What the object is called: "crash".
  [[nodiscard]] std::string_view name() const { return shape_; }
  /// The value of a key; nothing if it is absent (reported if required).
  Spot get(const KeyInfo& key);
  Spot get(std::string_view name);
  [[nodiscard]] bool has(std::string_view name) const {
    return valid_ && spot_.node->find(name) != nullptr;
  }
  /// The value as the row of the key says; nothing if it is absent or has a problem.
  template <typename Value>
  std::optional<Value> value(std::string_view name);
  /// Reads the rows of a shape that have a member into `out`, and asks its rules.
  template <typename Object, typename... Rows, typename Struct>
  void read(const Shape<Object, Rows...>& shape, Struct& out);

  /// Of the keys that exclude each other (KeyInfo::choice) those that are there.
  std::vector<std::string> chosen(int choice);
  /// The one that is there; empty after a problem. `both` begins what is said of two: "the fault
  /// has both".
  std::string only_one(int choice, const char* both, const char* none, std::string expected);
  /// Reports a key that is missing although nothing in the table says so.
  void missing(std::string_view name, std::string expected);
  void report(const Flaw& flaw);

 private:
  Fields(Context& context, const Spot& spot, std::string_view shape, std::span<const KeyInfo> keys,
         const detect::DetectorInfo* detector);

  [[nodiscard]] const KeyInfo* row_of(std::string_view name) const;
  [[nodiscard]] bool may_have(std::string_view name) const;
  void report_unknown(const Member& member);
  Spot place_of(std::string_view name);

  Context& context_;
  Spot spot_;
  std::string_view shape_;
  std::span<const KeyInfo> keys_;
  const detect::DetectorInfo* detector_;  // whose parameters stand there
  std::vector<std::string> meant_;        // what was proposed for the unknown keys, in quotes
  bool valid_ = false;
  bool all_known_ = true;
};

// What stands at a place becomes a value, as its row says: one function for each type. False after
// a problem; `out` is then as it was.
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, Duration& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, double& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::int64_t& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, bool& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::string& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::vector<NodeId>& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::vector<Target>& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, Distribution& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, world::Loss& out);
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, protocol::Jitter& out);

/// An enum, a whole number of another size, or a struct that has a shape.
template <typename Value>
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, Value& out) {
  if constexpr (std::is_enum_v<Value>) {
    const auto word = word_at(context, spot, key);
    if (word) out = static_cast<Value>(*word);
    return word.has_value();
  } else if constexpr (std::is_integral_v<Value>) {
    std::int64_t count = 0;
    const bool good = read_into(context, spot, key, count);
    if (good) out = static_cast<Value>(count);
    return good;
  } else {
    Fields fields(context, spot, kShape<Value>);
    fields.read(kShape<Value>, out);
    return fields.valid();
  }
}

template <typename Value>
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::optional<Value>& out) {
  out.reset();
  if (key.takes == Takes::duration_or_auto && spot.node->text == "auto") return true;
  Value value{};
  const bool good = read_into(context, spot, key, value);
  if (good) out = std::move(value);
  return good;
}

/// A list of structs that have a shape.
template <typename Value>
bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::vector<Value>& out) {
  if (!is_list(context, spot, static_cast<std::size_t>(key.min))) return false;
  for (std::size_t i = 0; i < spot.node->members.size(); ++i)
    read_into(context, spot.at(i), key, out.emplace_back());
  return true;
}

/// The value at a place; nothing after a problem.
template <typename Value>
std::optional<Value> value_at(Context& context, const Spot& spot, const KeyInfo& key = {}) {
  std::optional<Value> out;
  read_into(context, spot, key, out);
  return out;
}

template <typename Value>
std::optional<Value> Fields::value(std::string_view name) {
  const KeyInfo& key = *row_of(name);
  const Spot spot = get(key);
  return spot ? value_at<Value>(context_, spot, key) : std::nullopt;
}

/// Reads one row of an object after the other.
template <typename Struct>
struct RowReader {
  Fields& fields;
  Struct& out;

  void operator()(const KeyInfo&) {}  // by hand
  template <typename Object, typename Value>
  void operator()(const Field<Value Object::*>& field) {
    if (const Spot spot = fields.get(field.info))
      read_into(fields.context(), spot, field.info, out.*field.access);
  }
  template <typename Object, typename Value>
  void operator()(const Field<Accessors<Object, Value>>& field) {
    const Spot spot = fields.get(field.info);
    Value value{};
    if (spot && read_into(fields.context(), spot, field.info, value))
      field.access.set(out, std::move(value));
  }
  template <typename Object>
  void operator()(const Rule<Object>& rule) {
    if (const auto flaw = rule.flaw_of(out)) fields.report(*flaw);
  }
};

template <typename Object, typename... Rows, typename Struct>
void Fields::read(const Shape<Object, Rows...>& shape, Struct& out) {
  RowReader<Struct> reader{*this, out};
  std::apply([&](const auto&... row) { (reader(row), ...); }, shape.rows);
}

/// What a file holds that a session reads once: `known` keeps it under `key`. Null after a problem.
template <typename Value, typename Read>
const Value* file_at(Context& context, const Spot& spot,
                     std::map<std::string, Result<Value>>& known, const std::string& key,
                     Read read) {
  auto found = known.find(key);
  if (found == known.end()) found = known.emplace(key, read()).first;
  if (found->second) return &found->second.value();
  for (const Problem& problem : found->second.problems()) context.refuse(spot, problem.text());
  return nullptr;
}

/// "a, b or c", each in quotes.
std::string list_of(const std::vector<std::string>& words);

Nodes read_nodes(Context& context, Fields& scenario);
/// Zones as the world has them and as they are written.
void read_zones(Fields& scenario, Scenario& out);
void read_links(Fields& scenario, world::Model& model);
/// `duration` is when the run ends, if that is known.
void read_faults(Fields& scenario, Scenario& out);
/// `interval` is that of the heartbeats; 0 if it could not be read.
void read_detectors(Fields& scenario, Scenario& out);
/// Sets Scenario::node_sample, or refuses "sample_nodes". REQUIRES: all else was read well.
void read_sample(Fields& scenario, Scenario& out);
/// Reads the sweep block of a document whose other parts have been read, with the problems in
/// `context`.
void read_sweep(Fields& scenario, Sweep& sweep);

/// read_scenario with a session of the caller's.
Result<Scenario> read_in_session(const Document& document, Session& session);
/// The same with a sample of the caller's.
Result<Scenario> read_thinned(const Document& document, Session& session, Thinning thinning);

/// The labels of "detectors" in file order, as DetectorEntry::label defines them; "" for entries
/// without a detector.
std::vector<std::string> labels_of(const Node& detectors);

/// The protocol that "watch" names, with its settings; nullptr if there is none.
const Member* protocol_of(const Node& root);
/// Whether an axis exchanges the protocol.
bool sweeps_watch(const Node& root);

/// The detector that an entry of "detectors" names, or nullptr.
const detect::DetectorInfo* kind_of(const Node& entry);

/// Whether this is a single setting of a detector ("/detectors/0/guard/pause"), not a detector, a
/// guard or a label.
bool is_detector_setting(std::string_view pointer);

}  // namespace flatline::scenario
