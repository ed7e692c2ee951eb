// The single settings of a line.

#include "tune/settings/site.hpp"

namespace flatline::study {

scenario::JudgedSetting Line::setting(std::size_t i) const {
  scenario::JudgedSetting out = judged;
  if (dial) out.setting[*dial] = values[i];
  return out;
}

std::vector<detect::Value> Line::allowed(std::vector<detect::Value> wanted) const {
  if (!where) return wanted;
  scenario::JudgedSetting one = judged;
  std::erase_if(wanted, [&](const detect::Value& value) {
    one.setting[*dial] = value;
    return !where(one);
  });
  return wanted;
}

bool is_one_line(const scenario::JudgedSetting& judged, std::size_t dial,
                 const std::vector<detect::Value>& values) {
  // Who looks now and then, or waits for several heartbeats, is judged by itself.
  if (judged.check_every || judged.guard || judged.trust_after > 1) return false;
  std::vector<detect::Setting> ends(2, judged.setting);
  ends[0][dial] = values.front();
  ends[1][dial] = values.back();
  const auto family = detect::make_family(*judged.info, ends, {seconds(1), nullptr, true});
  return family->lines() == 1 && !family->sloped();
}

}  // namespace flatline::study
