#include "tune/json_text.hpp"

#include <vector>

#include "flatline/base/text.hpp"

namespace flatline::study {

std::string json_text(nlohmann::ordered_json document) {
  constexpr int kSureDigits = 10;
  std::vector<nlohmann::ordered_json*> left{&document};
  while (!left.empty()) {
    nlohmann::ordered_json& value = *left.back();
    left.pop_back();
    if (value.is_structured()) {
      for (nlohmann::ordered_json& part : value) left.push_back(&part);
    } else if (value.is_number_float()) {
      const auto rounded = parse_number(format_number(value.get<double>(), kSureDigits));
      if (rounded.ok()) value = rounded.value();
    }
  }
  return document.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

}  // namespace flatline::study
