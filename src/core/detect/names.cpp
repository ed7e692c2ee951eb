#include "detect/names.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "base/words.hpp"
#include "flatline/detect/registry.hpp"

namespace flatline::detect {

namespace {

// "phi" in "phi_normal", but not "ed" in "fixed".
bool has_word(std::string_view text, std::string_view word) {
  return ("_" + std::string(text) + "_").find("_" + std::string(word) + "_") != std::string::npos;
}

}  // namespace

std::vector<std::string> detectors_like(std::string_view name) {
  // The literature calls NFD-E after its first author.
  if (has_word(lower_case(name), "chen")) return {"nfd_e"};
  std::vector<std::string> names, like;
  for (const DetectorInfo& info : detectors()) {
    names.push_back(info.name);
    if (has_word(info.name, name) || has_word(name, info.name)) like.push_back(info.name);
  }
  const std::string nearest = nearest_name(name, names);
  if (!nearest.empty() && std::find(like.begin(), like.end(), nearest) == like.end())
    like.insert(like.begin(), nearest);
  if (!like.empty()) return like;
  // The first word names the family: "phi_accrual", "FixedDeadline".
  std::string small = lower_case(name);
  if (small.find("accrual") != std::string::npos) small = "phi";
  std::erase_if(names, [&](const std::string& known) {
    const std::string family = known.substr(0, known.find('_'));
    return family.size() < 3 || !small.starts_with(family);
  });
  return names;
}

}  // namespace flatline::detect
