// Explains why each other detector or protocol lost against the choice of a sweep.

#include "report/text/contender_words.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "flatline/base/holds.hpp"
#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "report/choice/choosing.hpp"
#include "report/choice/contenders.hpp"
#include "report/choice/grid_gap.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/next_step.hpp"

namespace flatline::report {
namespace {

// With little jitter, phi_normal waits less than two intervals at most thresholds. The rows show
// that as several fast settings with alike rates, whose main cause is loss.
bool is_tripped_by_each_loss(const Grid& grid, const GridPoint& best) {
  constexpr double kFlat = 5;
  constexpr std::size_t kSeveral = 3;
  if (grid.detectors[best.detector].kind != "phi_normal") return false;
  Candidates line;
  double fastest = kAbsent;
  for (const GridPoint& point : grid.points) {
    if (!share_line(grid, point, best)) continue;
    fastest = std::fmin(fastest, point.time.mean);
    if (point.cause_share > 0.5 && grid.table.causes[point.cause] == "loss") line.push_back(&point);
  }
  std::vector<double> rates;
  for (const GridPoint* point : line) {
    if (point->time.mean < 2 * fastest) rates.push_back(measured_rate(*point));
  }
  std::ranges::sort(rates, std::greater());
  return rates.size() >= kSeveral && rates.front() < kFlat * rates[kSeveral - 1];
}

// What keeps a setting from meeting the targets.
std::string shortcoming_of(const Conclusion& c, const GridPoint& point) {
  const bool is_missed = point.apart.standing == Standing::missed;
  if (!c.asked.limits[point.apart.limit].is_rate())
    return is_missed                      ? "is too slow"
           : std::isfinite(point.time.hi) ? "may be too slow"
                                          : "saw too few crashes to prove its detection time";
  return is_missed ? "has too many " + alarm_word(c.grid) + "s"
                   : "may have too many " + alarm_word(c.grid) + "s";
}

// Whether chance or the steps of the grid may have decided between the two.
bool is_close_call(const Conclusion& c, const Contender& rival) {
  constexpr double kAlike = 1.15;
  const GridPoint &best = *c.choice.best, &other = rival.best;
  const bool rates_decide = !c.asked.limits.empty() && std::isnan(rate_limit(c.grid, c.asked));
  const bool messages_decide =
      !is_faster(best, other) && !is_faster(other, best) && is_cheaper(best, other);
  return is_proved(c.choice) && rival.ground == c.choice.ground &&
         rival.headroom == RivalHeadroom::same && other.time.mean < kAlike * best.time.mean &&
         best.time.mean < kAlike * other.time.mean && !messages_decide &&
         !(rates_decide && is_quieter(best, other));
}

// Whether a value that the grid lacks may close the gap. A value beyond the edge of the grid is as
// far away as the neighbour on the other side.
bool is_within_a_step(const Conclusion& c, const GridPoint& other) {
  const GridPoint& best = *c.choice.best;
  const bool rates_decide = !c.asked.limits.empty() && std::isnan(rate_limit(c.grid, c.asked));
  const std::vector<GridPoint> line = line_around(c.grid, other, 1, 1);
  if (line.size() < 2) return false;
  const auto [fastest, slowest] = std::ranges::minmax(line, is_sooner);
  if (rates_decide) return is_quieter(best, other) && !is_quieter(best, slowest);
  const double step = is_sooner(fastest, other) ? other.time.mean / fastest.time.mean
                                                : slowest.time.mean / other.time.mean;
  return is_faster(best, other) && other.time.mean < step * best.time.mean;
}

// A sentence without its full stop. Empty if the rows show no reason.
std::string reason_to_lose(const Conclusion& c, const Contender& rival, const std::string& name) {
  const GridPoint &best = *c.choice.best, &other = rival.best;
  if (!other.time.has_mean()) return name + " has no detection time in this run";
  if (rival.headroom == RivalHeadroom::less) return name + " has no setting with that headroom";
  if (rival.headroom == RivalHeadroom::unknown)
    return name + " is not chosen, because its headroom is not known";
  if (!c.asked.limits.empty() && !is_met(other))
    return "The nearest setting of " + name + " " + shortcoming_of(c, other);
  std::vector<std::string> parts;
  if (is_faster(best, other))
    parts.push_back("takes " + time_cell(c, other) + " against " + time_cell(c, best));
  if (is_quieter(best, other))
    parts.push_back("has more " + alarm_word(c.grid) + "s (" + rate_cell(c.grid, other) +
                    " against " + rate_cell(c.grid, best) + ")");
  if (is_cheaper(best, other))
    parts.push_back("needs " + messages_cell(other) + " messages a second against " +
                    messages_cell(best));
  if (parts.empty())
    return rival.ground == c.choice.ground ? ""
                                           : name + " may have more " + alarm_word(c.grid) + "s";
  const std::string figures = "its best setting " + joined(parts, " and ");
  if (is_on_measured_line(c, other))
    return "The best listed setting of " + name + " " + joined(parts, " and ");
  if (is_within_a_step(c, other))
    return name + " may do as well with a value that you did not list: " + figures;
  return name + " loses: " + figures;
}

// Where the measured lines of a detector first keep the limit on the rate.
struct Crossing {
  double time_s = kAbsent;
  std::string place;
};

// The time is NaN if no line crosses the limit, or if the choice also depends on worse worlds.
Crossing crossing_of(const Conclusion& c, const GridPoint& best) {
  if (c.asked.preferred || !c.by_condition.empty() || !is_on_measured_line(c, best)) return {};
  const double most = c.asked.limits.empty() ? kOnceAMonth : rate_limit(c.grid, c.asked);
  Crossing out;
  double least = HUGE_VAL;
  for (const DialLine& line : robustness_of(c).lines) {
    const auto quiet = std::ranges::find_if(line.points, [&](const DialPoint& point) {
      return point.at.detector == best.detector && surely_keeps(point.at, most);
    });
    if (quiet == line.points.end() || !(quiet->at.time.mean < least)) continue;
    least = quiet->at.time.mean;
    out = quiet == line.points.begin() || !line.is_measured()
              ? Crossing{}
              : Crossing{least, setting_name_at(c.grid, line, in_digits(quiet->value, 3))};
  }
  return out;
}

Remark by_curves(const Conclusion& c, const std::string& name, const Crossing& own,
                 double of_choice) {
  constexpr double kAlike = 1.1;
  const bool loses = own.time_s > kAlike * of_choice;
  const char* verdict = loses                             ? " is slower"
                        : of_choice > kAlike * own.time_s ? " is faster"
                                                          : " is as good";
  // The value between already tells the best that the curves offer.
  return {loses || robustness_of(c).between ? Priority::useful : Priority::important,
          "The curve of " + name + verdict + ". It reaches the limit on " + alarm_word(c.grid) +
              "s at " + format_detection_time(own.time_s, kAbsent) + " (" + own.place + ")."};
}

std::string protocol_of(const Grid& grid, const GridPoint& point) {
  const std::string& name = grid.detectors[point.detector].name;
  return name.substr(0, name.find(", "));
}

// A central monitor bears all the load, which the total of all nodes does not show.
std::string busiest_sentence(const Conclusion& c, const std::vector<Contender>& contenders) {
  std::vector<GridPoint> points{*c.choice.best};
  for (const Contender& one : contenders) points.push_back(one.best);
  std::vector<std::string> protocols, parts;
  for (const GridPoint& point : points) {
    if (std::isnan(point.busiest) || holds(protocols, protocol_of(c.grid, point))) continue;
    protocols.push_back(protocol_of(c.grid, point));
    parts.push_back(plain_number(in_digits(point.busiest, 2)) +
                    (parts.empty() ? " messages a second with " : " with ") + protocols.back());
  }
  return parts.size() < 2 ? "" : "The busiest node handles " + joined(parts, " and ") + ".";
}

}  // namespace

bool repeats_protocol(const Conclusion& c, const GridPoint& point) {
  const auto is_own = [&](const GridPoint& one) {
    return c.grid.detectors[one.detector].name == protocol_of(c.grid, one);
  };
  return point.index != c.choice.best->index &&
         std::ranges::any_of(c.grid.points, [&](const GridPoint& other) {
           return other.detector != point.detector &&
                  protocol_of(c.grid, other) == protocol_of(c.grid, point) &&
                  (is_own(point) ? other.index == c.choice.best->index : is_own(other)) &&
                  time_cell(c, other) == time_cell(c, point) &&
                  rate_cell(c.grid, other) == rate_cell(c.grid, point) &&
                  messages_cell(other) == messages_cell(point);
         });
}

std::vector<Remark> contender_remarks(const Conclusion& c) {
  constexpr std::size_t kMostRemarks = 7;
  std::vector<Remark> out;
  bool is_close = false;
  std::vector<Contender> rivals = contenders_of(c);
  const std::string load = compares_protocols(c.grid) ? busiest_sentence(c, rivals) : "";
  // A full screen keeps only the first remarks.
  std::ranges::stable_sort(rivals, is_sooner, &Contender::best);
  if (!c.choice.best) return out;
  const std::optional<Between>& between = robustness_of(c).between;
  const double of_choice = crossing_of(c, *c.choice.best).time_s;
  for (const Contender& rival : rivals) {
    if (rival.best.detector == c.choice.best->detector || repeats_protocol(c, rival.best)) continue;
    const std::string name = detector_said(c.grid.detectors[rival.best.detector]);
    if (between && between->label == c.grid.detectors[rival.best.detector].label) continue;
    if (const Crossing own = crossing_of(c, rival.best);
        own.time_s > 0 && of_choice > 0 && is_proved(c.choice)) {
      out.push_back(by_curves(c, name, own, of_choice));
    } else if (is_close_call(c, rival)) {
      if (!std::exchange(is_close, true))
        out.insert(
            out.begin(),
            {Priority::important,
             "The choice is too close to call: " + name + " is about as fast" +
                 (is_cheaper(*c.choice.best, rival.best) ? ", but needs more messages." : ".")});
    } else if (rival.ground != c.choice.ground && is_tripped_by_each_loss(c.grid, rival.best)) {
      out.push_back(
          {Priority::important, "At low thresholds, each lost heartbeat makes a false alarm with " +
                                    name + ". A larger min_deviation would help."});
    } else if (const std::string reason = reason_to_lose(c, rival, name);
               !reason.empty() && !rival.best.always_suspects && !is_too_short(c)) {
      out.push_back({Priority::useful, reason + "."});
    }
  }
  out.resize(std::min(out.size(), kMostRemarks));
  if (!load.empty()) out.push_back({Priority::important, load});
  return out;
}

}  // namespace flatline::report
