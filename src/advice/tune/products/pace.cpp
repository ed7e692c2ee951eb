// Chooses the heartbeat interval of a product, and computes the traffic that the heartbeats make.

#include "tune/products/pace.hpp"

#include <algorithm>
#include <cmath>
#include <format>

#include "base/months.hpp"
#include "base/round_numbers.hpp"
#include "base/text.hpp"
#include "product_study/load.hpp"
#include "report/text/traffic_words.hpp"
#include "sweep/dial.hpp"
#include "tune/settings/setting_rules.hpp"

namespace flatline::study {
namespace {

// What the best step of a ladder achieves. Each is better than the one before.
enum class Reach : std::uint8_t { nothing, doubted, quick_enough, all_targets };

std::optional<double> tightest_time_s(const TuneRequest& request) {
  std::optional<double> out;
  for (const scenario::Target& target : request.targets) {
    if (!target.is_rate()) out = std::min(out.value_or(target.most), target.most);
  }
  return out;
}

struct Paced {
  systems::System system;
  double interval_s = 0;
};

// The product with each round interval that is worth a try, the longest first.
std::vector<Paced> with_round_intervals(const systems::System& system, double usual_s,
                                        double within_s, bool may_be_longer) {
  // Below a twentieth of the allowed time, a shorter interval gains next to nothing.
  constexpr double kShareOfWithin = 20, kShareOfUsual = 100;
  const double shortest = std::max(within_s / kShareOfWithin, usual_s / kShareOfUsual);
  const double longest = std::max(shortest, may_be_longer ? within_s : std::min(within_s, usual_s));
  std::vector<Paced> out;
  for (const double interval_s : round_times(shortest, longest)) {
    if (interval_s == usual_s || (interval_s > usual_s && !may_be_longer)) continue;
    auto one = system.with(system.pace().interval,
                           format_duration(milliseconds(std::llround(interval_s * 1e3))));
    if (one.ok()) out.push_back({std::move(one).value(), interval_s});
  }
  std::ranges::reverse(out);
  return out;
}

// Where the other side gives up after some intervals, only a longer interval outlasts a long cut.
// Nothing if the usual interval will do.
std::optional<LadderStart> with_interval_for_cuts(const TuneRequest& request,
                                                  const std::shared_ptr<const ClusterSetup>& setup,
                                                  const LadderStart& usual,
                                                  SettingEvaluator& evaluator) {
  constexpr double kFar = 4;
  Duration cut{};
  for (const systems::Silence& silence : request.survives) {
    if (silence.is_cut) cut = std::max(cut, silence.length);
  }
  if (cut.ns == 0) return std::nullopt;
  // With a wait far beyond the cut, only the peer can still end the connection.
  const auto patient = usual.system.dialled(std::min(cut, kLongestTime / 100) * 100);
  if (!patient || !patient->over_network()) return std::nullopt;
  LadderStart out = usual;
  const auto survives = [&](const systems::System& system) {
    const SettingEvaluator::Id id =
        evaluator.add(trial_setting(system, setup, out.turned, usual.system));
    return !(evaluator.tolerance(id, Interruption::cut).survives_s() < cut.seconds());
  };
  if (survives(*patient)) return std::nullopt;
  out.turned.insert(out.turned.begin(), usual.system.pace().interval);
  std::vector<Paced> longer = with_round_intervals(
      usual.system, request.base().push.interval.seconds(), kFar * cut.seconds(), true);
  // The longest interval comes first.
  const auto end = std::partition_point(longer.begin(), longer.end(),
                                        [&](const Paced& one) { return survives(one.system); });
  if (end == longer.begin()) return std::nullopt;
  out.system = std::prev(end)->system;
  if (!evaluator.is_quick(
          evaluator.add(trial_setting(out.system, setup, out.turned, usual.system))))
    return std::nullopt;
  return out;
}

}  // namespace

std::optional<LadderStart> with_chosen_interval(const TuneRequest& request,
                                                const Question& question,
                                                const std::shared_ptr<const ClusterSetup>& setup,
                                                const systems::System& today,
                                                SettingEvaluator& evaluator) {
  const LadderStart usual = start_of_product(request);
  const std::string& name = usual.system.pace().interval;
  const std::optional<double> within_s = tightest_time_s(request);
  // A record and a count tell of the interval that ran.
  if (name.empty() || today.is_given(name) || evaluator.basis() != Basis::assumed)
    return std::nullopt;
  if (auto longer = with_interval_for_cuts(request, setup, usual, evaluator)) return longer;
  if (!within_s) return std::nullopt;
  const double usual_s = request.base().push.interval.seconds();
  const bool is_cheap = request.prefer == Preference::cheap;
  const std::vector<Paced> others =
      with_round_intervals(usual.system, usual_s, *within_s, is_cheap);
  if (others.empty()) return std::nullopt;

  // A dial that is a time keeps at least the proportion to the interval that it has by default.
  const detect::Value usual_dial = usual.system.usual_dial_value();
  const auto least_dial = [&](double interval_s) {
    constexpr double kRounding = 0.999;
    return kRounding * sweep::size_of(usual_dial) *
           (std::holds_alternative<Duration>(usual_dial) ? interval_s / usual_s : 1);
  };
  const auto start_with = [&](const Paced& one) {
    LadderStart start{one.system, usual.turned, least_dial(one.interval_s)};
    start.turned.insert(start.turned.begin(), name);
    return start;
  };
  const auto reach_of = [&](const LadderStart& start) {
    Ladder ladder = ladder_of_product(request, setup, start, today, evaluator);
    const std::size_t place = pick_only(request, question, evaluator, ladder);
    const SettingEvaluator::Id id = ladder.steps[place];
    // Only --within has pressed the dial this far down, so a shorter interval serves better.
    const bool is_pressed =
        &start == &usual && place != ladder.start && !request.prefer && !request.costs &&
        sweep::size_of(*evaluator.setting(id).candidate.dial) < least_dial(usual_s);
    if (is_pressed || !evaluator.is_quick(id)) return Reach::nothing;
    if (fails_check(*evaluator.setting(id).candidate.system)) return Reach::doubted;
    return evaluator.survives_enough(id) && evaluator.is_quiet(id) ? Reach::all_targets
                                                                   : Reach::quick_enough;
  };
  const Reach as_usual = reach_of(usual);
  if (as_usual == Reach::all_targets && !is_cheap) return std::nullopt;
  const Reach best = std::max(as_usual, reach_of(start_with(others.back())));
  if (best == Reach::nothing) return start_with(others.back());
  const auto found = std::partition_point(others.begin(), others.end(), [&](const Paced& one) {
    return reach_of(start_with(one)) < best;
  });
  if (found == others.end() || (as_usual == best && found->interval_s < usual_s))
    return std::nullopt;
  return start_with(*found);
}

std::optional<Traffic> traffic_of(const systems::System& system, std::size_t nodes) {
  constexpr double kHeadersOfMessage = 66;  // as the simulation counts them
  if (system.pace().messages == 0) return std::nullopt;
  const protocol::PushSettings push =
      load_text(system.scenario(), system.name(), {}, {}).scenario.push;
  const double messages =
      static_cast<double>(system.pace().messages * nodes) / push.interval.seconds();
  return Traffic{messages, messages * (static_cast<double>(push.bytes) + kHeadersOfMessage)};
}

std::string traffic_sentence(const Traffic& traffic, std::size_t nodes) {
  const auto count = static_cast<double>(nodes);
  const std::string messages = plain_number(in_digits(traffic.messages_per_s, 2));
  return std::format("Traffic: {} message{} and {} a second{}, or {} a month{}.", messages,
                     messages == "1" ? "" : "s", report::format_bytes(traffic.bytes_per_s),
                     nodes > 1 ? " in all" : "",
                     report::format_bytes(traffic.bytes_per_s * kMonth / count),
                     nodes > 1 ? " per node" : "");
}

}  // namespace flatline::study
