#pragma once
// Reads fields from the JSON of a stored scenario. A missing field reads as null.

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "base/text.hpp"
#include "base/units.hpp"

namespace flatline::results {

using Json = nlohmann::json;

inline std::string text_of(const Json& object, const char* key) {
  const auto at = object.find(key);
  if (at == object.end() || at->is_null()) return "";
  if (at->is_string()) return at->get<std::string>();
  return at->dump(-1, ' ', false, Json::error_handler_t::replace);
}

inline const Json& member_of(const Json& object, const char* key) {
  static const Json kNothing;
  const auto at = object.find(key);
  return at == object.end() ? kNothing : *at;
}

/// NaN if the member is no duration, as a distribution is not.
inline double seconds_of(const Json& object, const char* key) {
  const auto time = parse_duration(text_of(object, key));
  return time.ok() ? time.value().seconds() : kAbsent;
}

inline std::vector<const Json*> link_rules_in(const Json& scenario) {
  std::vector<const Json*> out{&member_of(scenario, "link")};
  for (const Json& rule : member_of(scenario, "links")) out.push_back(&rule);
  return out;
}

}  // namespace flatline::results
