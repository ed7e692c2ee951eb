#include "folders/differences.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <vector>

#include "base/shell_path.hpp"
#include "base/words.hpp"
#include "loading/edits.hpp"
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

// flatline chooses the settings of a short scenario for its limits.
std::string on_limits(const std::string& folder, const Json& there, const Json& here) {
  const auto limits = [](const Json& scenario) {
    std::vector<std::string> all;
    for (const Json& one : scenario.value("targets", Json::array()))
      all.push_back(one.dump(-1, ' ', false, Json::error_handler_t::replace));
    return all.empty() ? "no limit" : joined(all, " and ");
  };
  if (limits(there) == limits(here)) 
    return "its settings were chosen by another command or an earlier flatline. Name another "
           "--out, or open it with flatline report " + path_for_shell(folder);
  return "its settings were chosen for " + limits(there) + ", and now the limits are " + limits(here) +
         ". Name another --out, or judge its settings by the new limits with flatline report " + path_for_shell(folder);
}

}  // namespace

std::string what_differs(const std::string& folder, const sweep::Plan& plan) {
  const auto text = results::read_file(folder + "/scenario.json");
  if (!text.ok()) return {};
  std::vector<std::string> chosen = plan.chosen;
  if (const auto manifest = results::read_manifest(folder); manifest && manifest.value().chosen)
    chosen.append_range(*manifest.value().chosen);
  const Json there = Json::parse(loading::as_written(text.value(), chosen), nullptr, false);
  const Json here = Json::parse(loading::as_written(plan.resolved, chosen), nullptr, false);
  std::vector<std::string> found;
  if (!there.is_discarded()) compare(there, here, "", found);
  if (found.empty() && !chosen.empty() && there.is_object()) return on_limits(folder, there, here);
  std::string out;
  for (std::size_t i = 0; i < std::min(found.size(), kNamed); ++i)
    out += (i == 0 ? "" : "; ") + found[i];
  if (found.size() > kNamed) out += "; and " + std::to_string(found.size() - kNamed) + " more";
  return out;
}

}  // namespace flatline::folders
