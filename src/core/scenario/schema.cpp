// The JSON Schema of scenario files, from the table of keys and the detector registry.

#include "flatline/scenario/scenario.hpp"
#include "scenario/keys.hpp"
#include "scenario/write.hpp"

namespace flatline::scenario {
namespace {

const char* const kNames = R"({"anyOf": [{"type": ["string", "integer"]},
    {"type": "array", "items": {"type": ["string", "integer"]}, "minItems": 1}]})";
const char* const kDuration = R"({"type": "string",
  "description": "A duration with its unit, larger units first, such as 250ms, 1.5 s, 1m30s or 1 hour 30 minutes.",
  "pattern": "[0-9].*[A-Za-z]|[0-9]:[0-5][0-9]:[0-5][0-9]"})";
const char* const kNumber = R"({"description": "A number, or a percentage such as \"1%\".",
  "anyOf": [{"type": "number"}, {"type": "string", "pattern": "^ *[0-9., ]+(%|ppm) *$"}]})";

Node json(const std::string& text) {
  return parse_node(text, "").value();
}

Node reference(std::string_view object) {
  return one("$ref", text_node("#/$defs/" + std::string(object)));
}

Node any_of(std::vector<Node> kinds) {
  return one("anyOf", list_node(std::move(kinds)));
}

Node value_schema(const Key& key) {
  std::string text = value_kind(key.takes).schema;
  if (const auto at = text.find("SHAPE"); at != std::string::npos) text.replace(at, 5, key.shape);
  Node node = json(text);
  const bool is_count = key.takes == Takes::count;
  if (is_count || key.takes == Takes::number || key.takes == Takes::ratio) {
    const auto limit = [&](double value) {
      return is_count ? count_node(static_cast<std::int64_t>(value)) : number_node(value);
    };
    add(node, key.above_min ? "exclusiveMinimum" : "minimum", limit(key.min));
    if (key.max > 0) add(node, "maximum", limit(key.max));
  } else if (key.takes == Takes::word) {
    Node words = list_node();
    for (const std::string& word : key.choices) add(words, "", text_node(word));
    add(node, "enum", std::move(words));
  } else if (key.takes == Takes::list && key.min > 0) {
    add(node, "minItems", count_node(static_cast<std::int64_t>(key.min)));
  }
  return node;
}

Node key_schema(const Key& key) {
  Node node = value_schema(key);
  std::string help(key.help);
  if (key.takes == Takes::duration) {
    std::string limits = limits_of(key);
    if (!limits.empty()) limits.front() = limits.front() == 'a' ? 'A' : 'F';  // above, at, from
    help += limits.empty() ? "" : " " + limits + ".";
  }
  add(node, "description", text_node(help));
  if (!key.preset.empty()) add(node, "default", json(key.preset));
  return node;
}

/// "required" and "additionalProperties" of an object.
void close_object(Node& node, Node properties, std::span<const Key> keys) {
  add(node, "properties", std::move(properties));
  Node required = list_node();
  for (const Key& key : keys) {
    if (key.required) add(required, "", text_node(key.name));
  }
  if (!required.members.empty()) add(node, "required", std::move(required));
  add(node, "additionalProperties", boolean_node(false));
}

Node detector_schema(const detect::DetectorInfo& info) {
  Node node = json(R"({"type": "object"})");
  add(node, "description", text_node(info.summary + " Source: " + info.source));
  const std::vector<Key> keys = keys_of(info);
  Node properties = object_node();
  for (const Key& key : keys) add(properties, key.name, key_schema(key));
  close_object(node, std::move(properties), keys);
  return node;
}

/// "exactly one of these keys".
Node one_of(const std::vector<std::string>& names) {
  Node kinds = list_node();
  for (const std::string& name : names)
    add(kinds, "", one("required", list_node({text_node(name)})));
  return one("oneOf", std::move(kinds));
}

Node object_schema(const Object& object) {
  const std::string_view name = object.heading.name;
  Node node = json(R"({"type": "object"})");
  Node properties = object_node();
  for (const Key& key : object.keys) {
    Node schema = key_schema(key);
    if (key.name == "watch") {
      Node list = json(R"({"type": "array", "minItems": 1})");
      add(list, "items", reference("watch"));
      schema = any_of({std::move(schema), std::move(list)});
    }
    if (key.takes == Takes::groups)
      schema = any_of(
          {std::move(schema), json(R"({"type": "integer", "minimum": 1, "maximum": 1000000})")});
    if (key.shape == "jitter") schema = any_of({std::move(schema), reference("number")});
    if (name == "fault" && key.name == "stall") 
      add(node, "patternProperties", one("^pause$", schema));
    add(properties, key.name, std::move(schema));
  }
  if (name == "detector") {
    for (const auto& info : detect::detectors()) add(properties, info.name, reference(info.name));
  }
  if (name == "sweep") {
    add(node, "properties", std::move(properties));
    Node values = json(R"({"type": "array", "items": {}, "minItems": 1})");
    return add(node, "additionalProperties", any_of({std::move(values), reference("axis")}));
  }
  close_object(node, std::move(properties), object.keys);
  Node choices = list_node();
  for (std::vector<std::string>& names : choices_of(name)) {
    if (name == "fault") names.emplace_back("pause");
    add(choices, "", one_of(names));
  }
  if (!choices.members.empty()) add(node, "allOf", std::move(choices));
  return node;
}

}  // namespace

std::string schema_json() {
  Node root = json(R"({"$schema": "https://json-schema.org/draft/2020-12/schema",
    "title": "flatline scenario",
    "description": "What flatline simulates, watches, judges and sweeps. Comments are allowed in scenario files."})");
  Node definitions = one("duration", json(kDuration));
  add(definitions, "number", json(kNumber));
  add(definitions, "name", json(R"({"pattern": "^[A-Za-z][A-Za-z0-9_-]*$"})"));
  add(definitions, "nodes", json(kNames));
  for (const Object& object : objects()) {
    Node schema = object_schema(object);
    if (object.heading.name == "scenario") {
      for (Member& member : schema.members) root.members.push_back(std::move(member));
    } else {
      add(definitions, object.heading.name, std::move(schema));
    }
  }
  for (const auto& info : detect::detectors()) add(definitions, info.name, detector_schema(info));
  add(root, "$defs", std::move(definitions));
  return pretty(root);
}

}  // namespace flatline::scenario
