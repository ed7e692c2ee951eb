#include "flatline/detect/names.hpp"

#include <algorithm>

#include "flatline/base/text.hpp"
#include "flatline/detect/registry.hpp"

namespace flatline::detect {

namespace {

// "phi" in "phi_normal", but not "ed" in "fixed".
bool has_word(std::string_view text, std::string_view word) {
  return ("_" + std::string(text) + "_").find("_" + std::string(word) + "_") != std::string::npos;
}

}  // namespace

std::vector<std::string> detectors_like(std::string_view name) {
  std::vector<std::string> names, like;
  for (const DetectorInfo& info : detectors()) {
    names.push_back(info.name);
    if (has_word(info.name, name) || has_word(name, info.name)) like.push_back(info.name);
  }
  const std::string nearest = nearest_name(name, names);
  if (!nearest.empty() && std::find(like.begin(), like.end(), nearest) == like.end())
    like.insert(like.begin(), nearest);
  return like;
}

}  // namespace flatline::detect
