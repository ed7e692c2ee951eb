// Compares the timeout that a log's lines name with the setting that is assumed to have run.

#include "recordings/alarm_setting.hpp"

#include <algorithm>
#include <format>

#include "base/text.hpp"
#include "recordings/alarm_log.hpp"

namespace flatline::study {

LoggedDial dial_in(const trace::AlarmLog& log, const systems::System& product) {
  LoggedDial out{log.dials, std::nullopt};
  if (log.dials.empty() || product.log().empty()) return out;
  const std::vector<systems::LogLine>& lines = product.log().front();
  const auto key = std::ranges::find(lines, "dial_per_node", &systems::LogLine::says);
  if (key == lines.end()) return out;
  Duration each{};
  for (const systems::Parameter& one : product.parameters()) {
    if (one.name == key->pattern) each = one.time.value_or(each);
    if (one.name != "nodes") continue;
    const auto nodes = static_cast<std::int64_t>(parse_count(one.value).value());
    out.nodes = product.is_given("nodes") ? nodes : std::max(nodes, log.nodes);
  }
  const double added_s = each.seconds() * static_cast<double>(out.nodes.value_or(2) - 2);
  for (std::string& value : out.values) {
    if (const Result<Duration> whole = parse_duration(value); whole.ok())
      value = std::format("{:.0f}ms", 1000 * (whole.value().seconds() - added_s));
  }
  return out;
}

void doubt_setting(const trace::AlarmLog& log, const systems::System& product,
                   const std::vector<systems::System>& ran, std::vector<trace::Doubt>& doubts) {
  if (ran.empty() || log.product != product.name()) return;
  if (!log.limits.other_setting.empty())
    doubts.insert(doubts.begin(), {log.limits.other_setting, true, true});
  const std::string& dial = product.dial().name;
  const auto has_run = [&](const std::string& value) {
    const Result<systems::System> logged = product.with(dial, value);
    return logged.ok() && std::ranges::any_of(ran, [&](const systems::System& one) {
             return one.dial_value() == logged.value().dial_value();
           });
  };
  if (std::ranges::all_of(dial_in(log, product).values, has_run)) return;
  doubts.insert(
      doubts.begin(),
      {std::format("The lines name {}, but all alarms count as those of {} {}.", timeouts_text(log),
                   dial, ran.front().written(ran.front().dial_value())),
       true, true});
}

}  // namespace flatline::study
