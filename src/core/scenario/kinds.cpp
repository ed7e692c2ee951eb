// The kinds of values that a key may have.

#include <array>

#include "flatline/base/check.hpp"
#include "scenario/keys.hpp"

namespace flatline::scenario {
namespace {

constexpr std::array kKinds{
    ValueKind{Takes::text, "text", "a text in quotes", R"({"type": "string"})"},
    ValueKind{Takes::boolean, "true or false", "true or false", R"({"type": "boolean"})"},
    ValueKind{Takes::duration, "duration", "a duration with a unit, such as \"3s\"",
              R"({"$ref": "#/$defs/duration"})"},
    ValueKind{Takes::duration_or_auto, "duration or \"auto\"",
              "a duration such as \"30s\", or \"auto\"",
              R"({"anyOf": [{"$ref": "#/$defs/duration"}, {"const": "auto"}]})"},
    ValueKind{Takes::ratio, "number", "a number from 0 to 1", R"({"$ref": "#/$defs/number"})"},
    ValueKind{Takes::number, "number", "a number", R"({"$ref": "#/$defs/number"})"},
    ValueKind{Takes::count, "whole number", "a whole number", R"({"type": "integer"})"},
    ValueKind{Takes::word, "word", "a word", "{}"},
    ValueKind{Takes::node, "node", "the name of a node", R"({"type": ["string", "integer"]})"},
    ValueKind{Takes::nodes, "nodes", "the name of a group or node, or a list of them",
              R"({"$ref": "#/$defs/nodes"})"},
    ValueKind{Takes::law, "duration or distribution", "a duration or a distribution",
              R"({"anyOf": [{"$ref": "#/$defs/duration"}, {"$ref": "#/$defs/law"}]})"},
    ValueKind{
        Takes::loss, "number from 0 to 1, or object",
        "a number from 0 to 1, gilbert_elliott or alternating",
        R"({"anyOf": [{"$ref": "#/$defs/number", "minimum": 0, "maximum": 1}, {"$ref": "#/$defs/loss"}]})"},
    ValueKind{Takes::scalar, "number or duration", "a duration or a number",
              R"({"anyOf": [{"type": "number"}, {"$ref": "#/$defs/duration"}]})"},
    ValueKind{Takes::object, "object", "an object", R"({"$ref": "#/$defs/SHAPE"})"},
    ValueKind{Takes::list, "list", "a list",
              R"({"type": "array", "items": {"$ref": "#/$defs/SHAPE"}})"},
    ValueKind{
        Takes::laws, "list of two durations", "a list",
        R"({"type": "array", "items": {"$ref": "#/$defs/duration"}, "minItems": 2, "maxItems": 2})"},
    ValueKind{Takes::texts, "list of texts", "a list",
              R"({"type": "array", "items": {"type": "string"}})"},
    ValueKind{
        Takes::groups, "object", "an object",
        R"({"type": "object", "propertyNames": {"$ref": "#/$defs/name"}, "additionalProperties": {"anyOf":
                  [{"type": "integer", "minimum": 1, "maximum": 1000000}, {"$ref": "#/$defs/SHAPE"}]},
                  "minProperties": 1})"},
    ValueKind{
        Takes::places, "object", "an object",
        R"({"type": "object", "propertyNames": {"$ref": "#/$defs/name"}, "additionalProperties":
                  {"anyOf": [{"$ref": "#/$defs/nodes"}, {"$ref": "#/$defs/SHAPE"}]}})"},
    ValueKind{Takes::axes, "object", "an object", R"({"$ref": "#/$defs/sweep"})"},
    ValueKind{
        Takes::matrix, "list of rows, or file",
        "a list of rows, such as [[1, 80], [80, 1]], or the name of a file",
        R"({"anyOf": [{"type": "string"}, {"type": "array", "minItems": 1, "items": {"type": "array", "items":
                  {"anyOf": [{"type": "number", "minimum": 0}, {"$ref": "#/$defs/duration"}, {"type": "null"}]}}}]})"}};

}  // namespace

const ValueKind& value_kind(Takes takes) {
  const ValueKind& kind = kKinds.at(static_cast<std::size_t>(takes));
  FLATLINE_CHECK(kind.takes == takes, "the kinds stand in their order");
  return kind;
}

}  // namespace flatline::scenario
