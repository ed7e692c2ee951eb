#pragma once
// Looks a key up in the --set options of `tune` and `check`.

#include <string>
#include <vector>

namespace flatline::study {

/// The values that the KEY=VALUE texts in `set` give to `key`, in their order.
inline std::vector<std::string> values_set_for(const std::string& key,
                                               const std::vector<std::string>& set) {
  std::vector<std::string> out;
  for (const std::string& text : set) {
    if (text.starts_with(key + "=")) out.push_back(text.substr(key.size() + 1));
  }
  return out;
}

}  // namespace flatline::study
