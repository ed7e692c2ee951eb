#pragma once
// Every key of a scenario file, in one table that is made from the shapes (shapes_*.hpp): for the
// schema, the manual and the short names of settings. Parameters of detectors are in the detector
// registry; here they look like all other keys.

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/shape.hpp"
#include "flatline/detect/registry.hpp"

namespace flatline::scenario {

inline constexpr int kMostNodes = 1'000'000;

/// What is said of a kind of values.
struct ValueKind {
  Takes takes;
  const char* name;      ///< For the manual: "whole number"
  const char* expected;  ///< For problems: "a whole number"
  const char* schema;    ///< Of any such value; SHAPE stands for the shape of the key.
};
const ValueKind& value_kind(Takes takes);

struct Key : KeyInfo {
  std::string preset;  ///< The default as JSON; empty if absent means nothing or it is required.
  std::vector<std::string> choices;  ///< Of a word: those allowed.
};

struct Object {
  Heading heading;
  std::vector<Key> keys;
};

/// All objects of a file, but for detectors, in the order of the manual.
const std::vector<Object>& objects();

/// The keys of one object; none if there is no such object.
std::span<const Key> keys_of(std::string_view object);

/// The parameters of a detector as keys.
std::vector<Key> keys_of(const detect::DetectorInfo& info);

/// The entry of the table, or nullptr.
const Key* find_key(std::span<const Key> keys, std::string_view name);
const Key* find_key(std::string_view object, std::string_view name);

/// The part that the protocols give to their keys of this name.
Tunes tuning_of(std::string_view name);
/// The protocol's key with this part. A shipped wait counts as a wait. May be null.
const Key* tuned_key(std::string_view protocol, Tunes part);

/// The names that such an object, or a detector, may hold, in table order.
std::vector<std::string> key_names(std::string_view object);

/// The names of the keys of which exactly one stands in an object, group by group.
std::vector<std::vector<std::string>> choices_of(std::string_view object);

/// What bounds a number or a duration: "from 0 to 63", "above 0s", "at most 1d"; may be empty.
std::string limits_of(const Key& key);

}  // namespace flatline::scenario
