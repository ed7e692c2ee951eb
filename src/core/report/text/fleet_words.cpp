#include "report/text/fleet_words.hpp"

#include <cmath>

#include "base/rates.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/text.hpp"
#include "report/text/traffic_words.hpp"

namespace flatline::report {
namespace {

constexpr int kFleetDigits = 2;

// Events in a period. `round` cuts them to two digits.
template <typename Round>
std::string fleet_count(const RatePeriod& period, double per_second, Round round) {
  const double count = per_second / period.once;
  if (!(count > 0)) return "0";
  const double step = std::pow(10, std::floor(std::log10(count)) + 1 - kFleetDigits);
  return plain_number(round(count / step) * step);
}

}  // namespace

bool is_fleet(const Conclusion& c) {
  constexpr double kLargestCluster = 100;
  // An axis may add nodes to those of the scenario.
  const std::optional<MeasuredSetting>& best = c.choice.best;
  return !c.input.source.replayed &&
         (c.input.source.nodes > kLargestCluster || !format_sample(c).empty() ||
          (best && !best->is_of_pair && best->watched > kLargestCluster));
}

std::string format_fleet_rate(const Grid& grid, const MeasuredSetting& point) {
  const Estimate& rate = point.cluster_rate;
  const RatePeriod period = grid.period.name.empty() ? period_for(kOnceADay) : grid.period;
  const std::string most =
      fleet_count(period, rate.hi, [](double steps) { return std::ceil(steps); });
  const auto so_many = [&](const std::string& count) {
    return count + " " + alarm_word(grid) + (count == "1" ? " " : "s ") + period.name;
  };
  if (!rate.has_mean()) return "the whole fleet has fewer than " + so_many(most);
  const std::string least =
      fleet_count(period, rate.lo, [](double steps) { return std::floor(steps); });
  return "the whole fleet has about " +
         so_many(fleet_count(period, rate.mean, [](double steps) { return std::round(steps); })) +
         (!std::isfinite(rate.hi) ? " (too few to give an interval)"
          : least == "0"          ? " (at most " + most + ")"
                                  : " (" + least + " to " + most + ")");
}

std::string fleet_sentence(const Conclusion& c, const MeasuredSetting& point) {
  const Estimate& rate = point.cluster_rate;
  // With a target for the cluster, the answer has given this rate already.
  if (c.grid.is_of_cluster || !(rate.has_mean() || (rate.hi > 0 && std::isfinite(rate.hi))))
    return "";
  return capitalised(format_fleet_rate(c.grid, point)) + ".";
}

std::string traffic_sentence(const Conclusion& c, const MeasuredSetting& point) {
  if (!(point.messages > 0)) return "";
  const std::string sent = "All nodes together send " + messages_cell(point) +
                           (messages_cell(point) == "1" ? " message" : " messages");
  if (!is_fleet(c)) return sent + " a second.";
  const auto nodes = static_cast<double>(c.input.watched_nodes);
  const double each = nodes > 0 ? point.bytes / nodes / kOnceAMonth : kAbsent;
  return sent + (point.bytes > 0 ? " and " + format_bytes(point.bytes) : "") + " a second" +
         (each > 0 ? " (" + format_bytes(each) + "/node/month)." : ".");
}

std::string format_sample(const Conclusion& c) {
  const std::optional<std::int64_t> most = c.grid.facts.sample_nodes;
  const conclusion::MeasuredTable& input = c.input;
  if (input.watched_nodes == 0 && most)
    return "Of each group of alike nodes, at most " + std::to_string(*most) + " were simulated.";
  if (input.simulated_nodes == input.watched_nodes) return "";
  return readable_count(static_cast<double>(input.simulated_nodes)) + " of " +
         plural(input.watched_nodes, "node") + (input.simulated_nodes == 1 ? " was" : " were") +
         " simulated.";
}

}  // namespace flatline::report
