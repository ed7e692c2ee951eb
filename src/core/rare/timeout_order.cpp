// Finds the settings that differ only in their timeout, and links each to the next longer one.
#include "rare/timeout_order.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "detect/ping_counter.hpp"

namespace flatline::rare {
namespace {

using scenario::JudgedSetting;

template <typename T>
T value_of(const JudgedSetting& judged, std::string_view name) {
  const std::vector<detect::ParameterInfo>& all = judged.info->parameters;
  const auto at = std::ranges::find(all, name, &detect::ParameterInfo::name);
  return std::get<T>(*judged.setting[static_cast<std::size_t>(at - all.begin())]);
}

detect::Setting without_times(const JudgedSetting& judged) {
  detect::Setting out = judged.setting;
  for (std::size_t p = 0; p < out.size(); ++p) {
    const std::string_view name = judged.info->parameters[p].name;
    if (name == "timeout" || name == "interval") out[p].reset();
  }
  return out;
}

}  // namespace

Wait wait_of(const protocol::PushSettings& push, const JudgedSetting& judged) {
  if (detect::ping_counter_entry(*judged.info) == nullptr)
    return {push.asks ? push.asks->timeout : Duration{}};
  return {value_of<Duration>(judged, "timeout") + value_of<Duration>(judged, "interval") -
              push.interval,
          value_of<std::int64_t>(judged, "fall") > 1};
}

bool is_plain_timeout(const JudgedSetting& judged) {
  return judged.info->name == "fixed_timeout" && !judged.guard && judged.trust_after == 1;
}

TimeoutOrder::TimeoutOrder(const protocol::PushSettings& push,
                           const std::vector<JudgedSetting>& settings)
    : timeouts(settings.size()), longer(settings.size()) {
  for (std::size_t s = 0; s < settings.size(); ++s) {
    const JudgedSetting& judged = settings[s];
    if (is_plain_timeout(judged)) {
      timeouts[s] = value_of<Duration>(judged, "timeout");
    } else if (detect::ping_counter_entry(*judged.info) != nullptr &&
               !wait_of(push, judged).needs_runs && value_of<std::int64_t>(judged, "rise") == 1) {
      timeouts[s] = wait_of(push, judged).length;
    }
    if (timeouts[s].ns > 0) descending.push_back(s);
  }
  std::ranges::stable_sort(descending, std::greater(), [&](std::size_t s) { return timeouts[s]; });
  std::map<std::tuple<detect::Setting, bool, std::optional<Duration>, std::optional<Duration>>,
           std::optional<std::size_t>>
      last;
  for (const std::size_t s : descending) {
    const JudgedSetting& one = settings[s];
    longer[s] = std::exchange(
        last[{without_times(one), one.wall_clock, one.dead_after, one.check_every}], s);
  }
}

}  // namespace flatline::rare
