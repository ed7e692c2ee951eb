#include "scenario/keys.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "scenario/shapes_scenario.hpp"
#include "scenario/watch.hpp"

namespace flatline::scenario {
namespace {

Key key_of(const KeyInfo& info, std::string preset) {
  Key key{info, std::move(preset), {}};
  if (key.takes == Takes::law) key.shape = "law";
  if (key.takes == Takes::loss) key.shape = "loss";
  for (const Word& word : info.words) {
    if (!word.name.empty()) key.choices.emplace_back(word.name);
  }
  return key;
}

/// `written` is an object with the key's default as its only member, or with no member.
void add_key(std::vector<Key>& keys, const KeyInfo& info, const Node& written) {
  keys.push_back(
      key_of(info, written.members.empty() ? "" : json_of(written.members.front().value)));
}

/// The default of a key is what its member is where nobody has set it.
template <typename Type>
struct KeyMaker {
  const Type& untouched;
  std::vector<Key>& keys;

  void operator()(const KeyInfo& info) {
    keys.push_back(key_of(info, std::string(info.if_absent)));
  }
  template <typename Access>
  void operator()(const Field<Access>& field) {
    Node node = object_node();
    if (!field.info.required) RowWriter<Type>{{}, untouched, node}(field);
    add_key(keys, field.info, node);
  }
  void operator()(const Rule<Type>&) {}
};

/// Collects objects. Those that stand behind a member of a struct come by themselves.
class Table {
 public:
  template <typename Type, typename... Rows>
  void add(const Shape<Type, Rows...>& shape, const Type& untouched = {}) {
    if (!begin(shape.heading)) return;
    KeyMaker<Type> maker{untouched, objects_.back().keys};
    std::apply([&](const Rows&... row) { (maker(row), ...); }, shape.rows);
    (add_inner(std::type_identity<Rows>()), ...);
  }
  void add_each(const auto&... shapes) { (add(shapes), ...); }
  template <typename... Settings>
  void add(std::type_identity<std::variant<Settings...>>) {
    (add(kShape<Settings>), ...);
  }

  std::vector<Object> take() { return std::move(objects_); }

 private:
  /// Adds an object without keys, unless one of that name is there.
  bool begin(const Heading& heading) {
    const auto is_same = [&](const Object& each) { return each.heading.name == heading.name; };
    if (std::any_of(objects_.begin(), objects_.end(), is_same)) return false;
    objects_.push_back({heading, {}});
    return true;
  }

  void add_inner(auto) {}
  template <typename Type, typename Value>
  void add_inner(std::type_identity<Field<Value Type::*>>) {
    add_type<typename detail::Inner<Value>::Type>();
  }
  template <typename Type, typename Value>
  void add_inner(std::type_identity<Field<Accessors<Type, Value>>>) {
    add_type<typename detail::Inner<Value>::Type>();
  }
  template <typename Type>
  void add_type() {
    if constexpr (requires { kShape<Type>.heading; }) add(kShape<Type>);
  }

  std::vector<Object> objects_;
};

std::vector<Object> make_objects() {
  Table table;
  table.add(kScenario);
  table.add_each(kNodeGroup, kPlace, kShape<ZoneSource>, kShape<world::ClockRule>,
                 kShape<world::Reconnect>);
  table.add(kLink, standard_link());
  table.add_each(kShape<world::LinkRule>, kLoss, kGilbertElliott, kAlternating, kWatch);
  table.add(std::type_identity<protocol::Protocol>());
  table.add(kFault);
  std::apply([&](const auto&... fault) { table.add_each(fault...); }, kFaults);
  table.add_each(kShape<world::Diurnal>, kShape<world::Bursty>, kShape<DetectorEntry>, kSweep,
                 kAxis, kLaw);
  std::apply([&](const auto&... law) { (table.add(law.shape), ...); }, kLaws);
  table.add(kShape<Distribution::Component>);
  return table.take();
}

}  // namespace

const std::vector<Object>& objects() {
  static const std::vector<Object> all = make_objects();
  return all;
}

std::span<const Key> keys_of(std::string_view object) {
  static const auto by_name = [] {
    std::map<std::string_view, std::span<const Key>> out;
    for (const Object& each : objects()) out.emplace(each.heading.name, each.keys);
    return out;
  }();
  const auto found = by_name.find(object);
  return found == by_name.end() ? std::span<const Key>() : found->second;
}

std::vector<Key> keys_of(const detect::DetectorInfo& info) {
  constexpr Takes kTypes[] = {Takes::duration, Takes::number, Takes::count, Takes::word};
  std::vector<Key> keys;
  for (const detect::ParameterInfo& parameter : info.parameters) {
    Key key;
    key.name = parameter.name;
    key.takes = kTypes[static_cast<std::size_t>(parameter.type)];
    key.help = parameter.help;
    key.min = parameter.min;
    key.max = parameter.max;
    key.above_min = parameter.min_exclusive;
    key.required = !parameter.default_value && !parameter.optional;
    key.is_setting = true;
    key.choices = parameter.choices;
    if (parameter.default_value) {
      const std::string text = detect::format_value(*parameter.default_value);
      const bool is_number = key.takes == Takes::number || key.takes == Takes::count;
      key.preset = is_number ? text : in_quotes(text);
    }
    keys.push_back(std::move(key));
  }
  return keys;
}

const Key* find_key(std::span<const Key> keys, std::string_view name) {
  const auto found =
      std::find_if(keys.begin(), keys.end(), [&](const Key& key) { return key.name == name; });
  return found == keys.end() ? nullptr : &*found;
}

const Key* find_key(std::string_view object, std::string_view name) {
  return find_key(keys_of(object), name);
}

std::vector<std::string> key_names(std::string_view object) {
  std::vector<std::string> names;
  if (const auto* info = detect::find_detector(object)) {
    for (const auto& parameter : info->parameters) names.push_back(parameter.name);
    return names;
  }
  for (const Key& key : keys_of(object)) names.emplace_back(key.name);
  if (object == "detector") {
    for (const auto& info : detect::detectors()) names.push_back(info.name);
  }
  return names;
}

std::vector<std::vector<std::string>> choices_of(std::string_view object) {
  std::map<int, std::vector<std::string>> groups;
  for (const Key& key : keys_of(object)) {
    if (key.choice > 0) groups[key.choice].emplace_back(key.name);
  }
  if (object == "detector") {
    for (const auto& info : detect::detectors()) groups[1].push_back(info.name);
  }
  std::vector<std::vector<std::string>> out;
  for (auto& [number, names] : groups) out.push_back(std::move(names));
  return out;
}

std::string limits_of(const Key& key) {
  const bool is_duration = key.takes == Takes::duration;
  const auto text = [&](double limit) {
    if (key.takes == Takes::count) return std::to_string(static_cast<std::int64_t>(limit));
    if (!is_duration) return format_number(limit);
    return format_duration(Duration{static_cast<std::int64_t>(limit * 1e9 + 0.5)});
  };
  const std::string most = key.max > 0 ? text(key.max) : "";
  if (key.above_min) return "above " + text(key.min) + (most.empty() ? "" : " and at most " + most);
  if (is_duration && key.min == 0) return most.empty() ? "" : "at most " + most;
  return "from " + text(key.min) + (most.empty() ? " on" : " to " + most);
}

std::vector<std::string> shape_names() {
  std::vector<std::string> names{"duration", "name", "nodes"};
  for (const Object& object : objects()) names.emplace_back(object.heading.name);
  return names;
}

const Key* tuned_key(std::string_view protocol, Tunes part) {
  const Key* const kind = find_key("watch", protocol);
  if (kind == nullptr) return nullptr;
  for (const Key& key : keys_of(kind->shape)) {
    if (std::min(key.tunes, Tunes::wait) == part) return &key;
  }
  return nullptr;
}

Tunes tuning_of(std::string_view name) {
  Tunes out = Tunes::nothing;
  for (const Key& protocol : keys_of("watch")) {
    if (const Key* const key = find_key(protocol.shape, name)) out = std::max(out, key->tunes);
  }
  return std::min(out, Tunes::wait);
}

}  // namespace flatline::scenario
