#include "folders/differences.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "results/store.hpp"

namespace flatline::folders {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t kNamed = 3;         // differences
constexpr std::size_t kLongestText = 40;  // of a value

std::string text_of_value(const Json& value) {
  if (value.is_null()) return "not set";
  std::string text = value.dump(-1, ' ', false, Json::error_handler_t::replace);
  if (text.size() > kLongestText) text = text.substr(0, kLongestText) + " ...";
  return text;
}

// Texts for readers decide nothing.
bool is_text(const std::string& place) {
  return place == "/name" || place == "/description" || place == "/targets" || place == "/$schema";
}

void compare(const Json& there, const Json& here, const std::string& place,
             std::vector<std::string>& found) {
  if (there == here || is_text(place)) return;
  if (there.is_object() && here.is_object()) {
    for (const auto& [key, value] : there.items())
      compare(value, here.value(key, Json()), place + "/" + key, found);
    for (const auto& [key, value] : here.items()) {
      if (!there.contains(key)) compare(Json(), value, place + "/" + key, found);
    }
  } else if (there.is_array() && here.is_array() && there.size() == here.size()) {
    for (std::size_t i = 0; i < there.size(); ++i)
      compare(there[i], here[i], place + "/" + std::to_string(i), found);
  } else {
    found.push_back(place + " is " + text_of_value(there) + " there and " + text_of_value(here) +
                    " here");
  }
}

}  // namespace

std::string what_differs(const std::string& folder, const sweep::Plan& plan) {
  const auto text = results::read_file(folder + "/scenario.json");
  if (!text.ok()) return {};
  const Json there = Json::parse(text.value(), nullptr, false);
  const Json here = Json::parse(plan.resolved, nullptr, false);
  std::vector<std::string> found;
  if (!there.is_discarded()) compare(there, here, "", found);
  std::string out;
  for (std::size_t i = 0; i < std::min(found.size(), kNamed); ++i)
    out += (i == 0 ? "" : "; ") + found[i];
  if (found.size() > kNamed) out += "; and " + std::to_string(found.size() - kNamed) + " more";
  return out;
}

}  // namespace flatline::folders
