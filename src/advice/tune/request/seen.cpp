#include "tune/request/seen.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "flatline/base/text.hpp"
#include "flatline/qos/intervals.hpp"
#include "flatline/random/part.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/months.hpp"
#include "flatline/study/verdict_words.hpp"
#include "rare/occurrences/random_faults.hpp"
#include "tune/search/space.hpp"
#include "tune/trials/steps.hpp"

namespace flatline::study {
namespace {

constexpr double kLongestCount = 100 * 12 * kMonth;
constexpr int kLooks = 4;
constexpr double kClose = 0.1;  // to the user's count: what is left is a factor
constexpr std::uint64_t kNumber = 2000;

// "40s", "30s to 2m", "30s-2m" or "30s..2m".
Result<Lengths> lengths_of(const std::string& text) {
  constexpr std::array<std::string_view, 6> kBetween{
      " to ", "..", "-", "\xe2\x80\x93", "\xe2\x80\x94", "\xe2\x80\xa6"};
  std::size_t end = text.size(), next = text.size();
  for (const std::string_view between : kBetween) {
    const std::size_t at = text.find(between);
    if (at == std::string::npos) continue;
    end = at;
    next = at + between.size();
    break;
  }
  std::string first = text.substr(0, end);
  // "30-60s": the unit of both stands behind the second.
  if (next < text.size() && parse_number(plain_blanks(first))) {
    const std::size_t unit = text.find_first_not_of(" 0123456789.,", next);
    if (unit != std::string::npos) first += text.substr(unit);
  }
  const Result<Duration> from = parse_duration(first);
  if (!from) return from.problems();
  const Result<Duration> to = next < text.size() ? parse_duration(text.substr(next)) : from;
  if (!to) return to.problems();
  if (to.value() < from.value() || to.value().ns == 0)
    return Problem{{}, 0, {}, "\"" + text + "\" is no range of lengths", "the shorter one first",
                   {}};
  return Lengths{from.value(), to.value()};
}

// "30s, 2m and 5m" as three. A comma between digits belongs to a number: "1,5 s".
std::vector<std::string> listed_lengths(const std::string& text) {
  constexpr std::string_view kAnd = " and ";
  const auto is_digit = [&](std::size_t at) {
    return at < text.size() && text[at] >= '0' && text[at] <= '9';
  };
  std::vector<std::string> parts(1);
  for (std::size_t at = 0; at < text.size();) {
    const bool is_and = std::string_view(text).substr(at).starts_with(kAnd);
    const bool is_comma =
        text[at] == ';' || (text[at] == ',' && !(at > 0 && is_digit(at - 1) && is_digit(at + 1)));
    if (is_and || is_comma) {
      parts.emplace_back();
    } else {
      parts.back() += text[at];
    }
    at += is_and ? kAnd.size() : 1;
  }
  return parts;
}

// Which of random_faults_of() cause false alarms of these lengths, if a node is suspected after
// `silence_s`. Empty if none does.
std::vector<bool> lasting_as_long(const scenario::Scenario& scenario, double silence_s,
                                  const std::vector<Lengths>& alarms) {
  constexpr double kRounded = 1.5;  // one length stands for those near it
  constexpr double kNotable = 0.1;
  world::Model model = scenario.world;
  const Duration interval = scenario.push.interval;
  std::vector<double> often;  // for each fault, its rate of alarms with such lengths
  for (const rare::RandomFault& fault : rare::random_faults_of(model)) {
    double share = 0;
    for (const auto& part : random::plain_parts(fault.length())) {
      const random::Sampler length = random::compile(part.of).value();
      for (const Lengths& alarm : alarms) {
        // The silence is the wait plus the alarm. The fault may be up to one interval shorter.
        const auto above = [&](double alarm_s) {
          const double ns = std::max(0.0, silence_s + alarm_s) * 1e9;
          return random::share_above(length, Duration{static_cast<std::int64_t>(ns)});
        };
        const double most = alarm.to.seconds() * (alarm.from == alarm.to ? kRounded : 1);
        const double least = alarm.from.seconds() / (alarm.from == alarm.to ? kRounded : 1);
        share += part.weight * std::max(0.0, above(least - interval.seconds()) - above(most));
      }
    }
    often.push_back(share / fault.cycle_s());
  }
  const double most = often.empty() ? 0 : *std::max_element(often.begin(), often.end());
  std::vector<bool> out;
  out.reserve(often.size());
  for (const double one : often) out.push_back(one > 0 && one >= kNotable * most);
  return most > 0 ? out : std::vector<bool>{};
}

// The troubles that last as long as the user's false alarms.
std::vector<bool> causes_of(const TuneRequest& request, const scenario::Scenario& scenario,
                            const Figures& now) {
  const double silence_s =
      now.detection_mean.mean.value_or(0) + scenario.push.interval.seconds() / 2;
  std::vector<bool> out = lasting_as_long(scenario, silence_s, request.seen->lengths);
  if (!out.empty()) return out;
  const Lengths& first = request.seen->lengths.front();
  fail(kInvalid,
       "no fault of the scenario makes a node silent for " +
           rounded_time(first.from + Duration{static_cast<std::int64_t>(silence_s * 1e9)}) +
           ", as a false alarm of " + rounded_time(first.from) + " with " + request.seen->now +
           " does; expected a scenario with pauses or partitions of "
           "that length");
}

}  // namespace

Result<Seen> parse_seen(const std::string& text, const std::string& now) {
  const std::size_t colon = text.find(':');
  const std::string count = text.substr(0, colon);
  Result<scenario::Target> rate = scenario::parse_at_most(count);
  if (!rate) return rate.problems();
  const double events = rate.value().count;
  Seen out{std::move(rate).value(), events, count, now};
  if (colon == std::string::npos) return out;
  for (const std::string& part : listed_lengths(plain_blanks(text.substr(colon + 1)))) {
    const Result<Lengths> one = lengths_of(part);
    if (!one) return one.problems();
    out.lengths.push_back(one.value());
  }
  return out;
}

Frequency frequency_of(const TuneRequest& request, const TrialOptions& given) {
  const scenario::Target& count = request.seen->count;
  const double counted = count.most * monthly_per(count, request.nodes());
  TrialOptions options = given;
  options.monthly = 0;
  options.precision = 0.1;  // no count is known better
  TuneRequest scaled = request;
  Frequency out;
  double last_times = 0, last_monthly = 0;
  for (int look = 0; look < kLooks; ++look) {
    const auto [site, line] = step_now(scaled).placed();
    if (request.on_look) request.on_look("simulating your current setting");
    const Figures now = try_out({site}, {line}, kLongestCount, kNumber, options).front().front();
    const double monthly = now.monthly.mean.value_or(0);
    if (monthly == 0) break;
    if (look == 0 && !request.seen->lengths.empty())
      out.more_often = scaled.more_often = causes_of(request, site.scenario(), now);
    if (look == 0) out.counted_over_simulated = counted / monthly;
    // The count is a measurement too, 20 may as well have been 12 or 31, and so is the simulation.
    const double events = std::max(1.0, request.seen->events);
    const qos::Bounds bounds = qos::garwood(std::llround(events), events);
    out.times = scaled.times;
    out.mean = counted / monthly;
    out.lo = counted / now.monthly.hi.value_or(monthly) * bounds.lo;
    out.hi = counted / std::max(now.monthly.lo.value_or(monthly), monthly / 10) * bounds.hi;
    if (std::fabs(std::log(out.mean)) < kClose) return out;
    // Twice as many losses make more than twice as many false alarms: the last two looks tell.
    const double steepness =
        last_monthly > 0 ? std::log(monthly / last_monthly) / std::log(scaled.times / last_times)
                         : 1;
    last_times = scaled.times;
    last_monthly = monthly;
    scaled.times *= std::pow(out.mean, 1 / std::clamp(steepness, 0.5, 8.0));
  }
  if (out.times > 0) return out;
  fail(kInvalid, "with " + request.seen->now +
                     " the scenario makes no false alarm, so its faults do not cause yours; "
                     "expected a scenario with the pauses or partitions that your nodes have");
}

}  // namespace flatline::study
