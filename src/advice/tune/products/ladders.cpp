// Lists the settings that `tune` may choose in the order of their wait (a ladder), and ranks them
// for the table of the answer.

#include "tune/products/ladders.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "base/round_numbers.hpp"
#include "sweep/dial.hpp"
#include "systems/gaps.hpp"
#include "tune/settings/space.hpp"

namespace flatline::study {
namespace {

// Values that people would type between the dials of two steps.
std::vector<detect::Value> values_within(const detect::ParameterInfo& dial,
                                         const TrialSetting& below, const TrialSetting& above) {
  constexpr std::size_t kFiner = 11;
  const detect::Value &from = *below.candidate.dial, &to = *above.candidate.dial;
  if (!(from < to)) return {};
  std::vector<detect::Value> out = sweep::even_values(dial, from, to, kFiner);
  std::erase_if(out, [&](const detect::Value& value) {
    return value <= from || value >= to ||
           std::fabs(in_digits(sweep::size_of(value), 2) / sweep::size_of(value) - 1) > 1e-9;
  });
  return out;
}

// What --set says wins over what runs today: it is the user's proposal.
systems::System start_of(const TuneRequest& request) {
  std::vector<std::string> now = now_of(request);
  for (const systems::Parameter& one : request.system->parameters()) {
    if (one.value == one.usual || request.record || request.seen) continue;
    std::erase_if(now, [&](const std::string& text) { return text.starts_with(one.name + "="); });
  }
  return with_now(*request.system, now);
}

std::vector<detect::Value> round_values(const SettingRange& range) {
  const detect::ParameterInfo& dial = range.judged.info->parameters[*range.dial];
  const double from = sweep::size_of(range.values.front()),
               to = sweep::size_of(range.values.back());
  if (range.given || from <= 0 || (dial.max > 0 && dial.max <= 1)) return range.values;
  std::vector<detect::Value> out;
  if (std::holds_alternative<Duration>(range.values.front())) {
    for (const double time : round_times(from, to))
      out.emplace_back(Duration{std::llround(time * 1e9)});
    return out.empty() ? range.values : out;
  }
  for (const double number : round_numbers(from, to)) {
    if (std::holds_alternative<double>(range.values.front())) {
      out.emplace_back(number);
    } else if (number == std::floor(number)) {
      out.emplace_back(static_cast<std::int64_t>(number));
    }
  }
  return out.empty() ? range.values : out;
}

// Gives steps their ranks in the table. The most informative step has the lowest rank.
class Ranking {
 public:
  Ranking(const Ladder& ladder, std::size_t chosen, SettingEvaluator& evaluator)
      : ladder_(ladder), chosen_(static_cast<std::ptrdiff_t>(chosen)), evaluator_(evaluator) {}

  void put(std::ptrdiff_t at, int rank) {
    if (at < 0 || at >= std::ssize(ladder_.steps)) return;
    int& known = ranks_.try_emplace(at, rank).first->second;
    known = std::min(known, rank);
  }
  // Puts a step into the table, unless that has `most` rows already.
  void show(std::ptrdiff_t at, std::size_t most) {
    if (ranks_.size() < most) put(at, static_cast<int>(ranks_.size()) + 1);
  }
  [[nodiscard]] const Candidate& at(std::ptrdiff_t place) const {
    return evaluator_.setting(ladder_.steps[static_cast<std::size_t>(place)]).candidate;
  }
  // The steps that are a default or the first with a shipped value, from the chosen one outwards.
  [[nodiscard]] std::vector<std::ptrdiff_t> shipped(std::ptrdiff_t direction) const {
    const std::optional<systems::System>& system = at(chosen_).system;
    const auto values = system ? system->shipped() : std::nullopt;
    std::vector<std::ptrdiff_t> out;
    for (auto i = chosen_ + direction; i >= 0 && i < std::ssize(ladder_.steps); i += direction) {
      const bool is_new = at(i).dial != at(i - direction).dial;
      if (!at(i).default_of.empty() ||
          (values && is_new && std::ranges::contains(values->values, *at(i).dial)))
        out.push_back(i);
    }
    return out;
  }
  [[nodiscard]] std::vector<Row> rows() const {
    std::vector<Row> out;
    out.reserve(ranks_.size());
    for (const auto& [place, rank] : ranks_)
      out.emplace_back(ladder_.steps[static_cast<std::size_t>(place)], rank);
    return out;
  }

 private:
  const Ladder& ladder_;
  std::ptrdiff_t chosen_;
  SettingEvaluator& evaluator_;
  std::map<std::ptrdiff_t, int> ranks_;
};

// Assumed rates say little, so the table shows what vendors ship, and a near step where those are
// far.
void show_shipped(Ranking& ranking, std::ptrdiff_t chosen, std::size_t most) {
  constexpr std::ptrdiff_t kNear = 2, kFar = 6;
  const std::vector<std::ptrdiff_t> above = ranking.shipped(1), below = ranking.shipped(-1);
  const bool has_range = ranking.at(chosen).system->shipped().has_value();
  ranking.show(above.empty() ? chosen + kNear : above.front(), most);
  if (!below.empty() || !has_range)
    ranking.show(below.empty() ? chosen - kNear : below.front(), most);
  // The rate may drop sharply just above the chosen step. The shorter table of a team has no room
  // for that row.
  const bool is_far = !above.empty() && above.front() > chosen + kNear;
  if (is_far && (most > 4 || above.size() < 2)) ranking.show(chosen + 1, most - 1);
  if (above.size() > 1) ranking.show(above[1], most - 1);
  if (above.empty()) ranking.show(chosen + kFar, most - 1);
  if (above.size() > 1) ranking.show(above.back(), most);
}

// Rows without a false alarm all look alike, so the table shows where the record's alarms end.
void show_last_alarms(Ranking& ranking, const Ladder& ladder, std::ptrdiff_t chosen,
                      SettingEvaluator& evaluator) {
  constexpr double kHalf = 0.5;
  const auto quiet = std::partition_point(
      ladder.steps.begin(), ladder.steps.begin() + chosen,
      [&](SettingEvaluator::Id id) { return evaluator.count(id).expected >= kHalf; });
  const std::ptrdiff_t first = quiet - ladder.steps.begin();
  // Nobody runs what is below the lowest value that vendors ship.
  const std::optional<systems::System>& system = ranking.at(first).system;
  if (system && shipping_of(*system) == Shipping::below) return;
  ranking.show(first - 1, 4);
  ranking.show(first, 4);
}

}  // namespace

LadderStart start_of_product(const TuneRequest& request) {
  const systems::System start = start_of(request);
  return {start, start.turned()};
}

Ladder ladder_of_product(const TuneRequest& request,
                         const std::shared_ptr<const ClusterSetup>& setup, const LadderStart& from,
                         const systems::System& today, SettingEvaluator& evaluator) {
  const systems::System& start = from.system;
  const std::vector<std::string> turned = from.turned;
  const auto make_step = [=](const systems::System& system) {
    return trial_setting(system, setup, turned, today);
  };
  std::vector<detect::Value> given = dial_values_in(request);
  Ladder out;
  out.is_given = !given.empty();
  // What runs today can always stay.
  if (out.is_given && !now_of(request).empty()) given.push_back(start.dial_value());
  for (const detect::Value& value : ascending(given)) {
    const auto system = value == start.dial_value() ? std::optional(start) : start.dialled(value);
    if (system) out.steps.push_back(evaluator.add(make_step(*system)));
    if (sweep::size_of(value) <= sweep::size_of(start.dial_value()) && system)
      out.start = out.steps.size() - 1;
  }
  if (!out.steps.empty()) return out;
  const SettingEvaluator::Id own = evaluator.add(make_step(start));
  const bool asks_only_cuts =
      request.survives.empty() ? systems::has_gaps(start)
                               : std::ranges::all_of(request.survives, &systems::Silence::is_cut);
  for (const systems::System& system : start.steps()) {
    if (sweep::size_of(system.dial_value()) < from.least_dial) continue;
    // No cut is survived by waiting for longer than the other side does.
    if (asks_only_cuts && system.dial_value() > start.dial_value() && system.over_network()) break;
    out.steps.push_back(evaluator.add(make_step(system)));
    if (out.steps.back() == own) out.start = out.steps.size() - 1;
  }
  if (out.steps.empty()) out.steps = {own};
  evaluator.set_order(out.steps);
  out.between = [=](const TrialSetting& below, const TrialSetting& above) {
    const systems::System& system = *above.candidate.system;
    const auto& parameters = system.dial().judge->parameters;
    const auto dial =
        std::ranges::find(parameters, system.dial().parameter, &detect::ParameterInfo::name);
    std::vector<TrialSetting> finer;
    if (dial == parameters.end() || !std::ranges::contains(turned, system.dial().name))
      return finer;
    for (const detect::Value& value : values_within(*dial, below, above)) {
      if (const auto one = system.dialled(value)) finer.push_back(make_step(*one));
    }
    return finer;
  };
  return out;
}

Ladder ladder_of_range(const TuneRequest& request, const std::shared_ptr<const ClusterSetup>& setup,
                       const SettingRange& range, const TrialSetting* today,
                       SettingEvaluator& evaluator) {
  const auto make_step = [&request, setup, range](const detect::Value& value) {
    scenario::JudgedSetting judged = range.judged;
    judged.setting[*range.dial] = value;
    return trial_setting(request, setup, range, judged);
  };
  Ladder out;
  out.is_given = range.given || !range.dial;
  if (!range.dial) {
    out.steps = {evaluator.add(trial_setting(request, setup, range, range.judged))};
    return out;
  }
  std::vector<detect::Value> values = range.allowed(round_values(range));
  if (values.empty()) values = range.values;
  const bool has_today = today != nullptr && today->range->judged.info == range.judged.info;
  if (has_today) values.push_back(*today->candidate.dial);
  values = ascending(values);
  out.start = values.size() / 3;
  for (const detect::Value& value : values) {
    if (has_today && value <= *today->candidate.dial) out.start = out.steps.size();
    out.steps.push_back(evaluator.add(make_step(value)));
  }
  if (range.given) return out;
  out.between = [make_step, range](const TrialSetting& below, const TrialSetting& above) {
    std::vector<TrialSetting> finer;
    for (const detect::Value& value :
         range.allowed(values_within(range.judged.info->parameters[*range.dial], below, above)))
      finer.push_back(make_step(value));
    return finer;
  };
  return out;
}

std::vector<Row> rows_around(const TuneRequest& request, const Ladder& ladder, const Pick& pick,
                             SettingEvaluator& evaluator) {
  const auto chosen = static_cast<std::ptrdiff_t>(pick.chosen);
  const auto start = static_cast<std::ptrdiff_t>(ladder.start);
  Ranking ranking(ladder, pick.chosen, evaluator);
  ranking.put(chosen, 0);
  for (std::ptrdiff_t i = 0; ladder.is_given && i < std::ssize(ladder.steps); ++i)
    ranking.put(
        i, static_cast<int>(std::min<std::ptrdiff_t>(std::abs(i - chosen), Candidate::kAside)));
  if (ladder.is_given) return ranking.rows();
  if (pick.other_end) ranking.put(static_cast<std::ptrdiff_t>(*pick.other_end), 0);
  if (pick.outlasting) ranking.put(static_cast<std::ptrdiff_t>(*pick.outlasting), 0);
  if (request.system || ranking.at(start).is_now) ranking.put(start, 0);

  // Where members judge each other, each row takes about a second.
  const bool is_costly = request.base().team != nullptr;
  const std::size_t most = is_costly ? 4 : 5;
  const bool begins_today = evaluator.is_counted_today();
  if (evaluator.basis() == Basis::assumed) {
    show_shipped(ranking, chosen, most);
  } else if (begins_today) {
    // A user who upgrades wants to know of the new default.
    for (std::ptrdiff_t i = start; i < std::ssize(ladder.steps); ++i) {
      if (!ranking.at(i).default_of.empty()) ranking.show(i, most);
    }
    if (chosen > start + 1) ranking.show((start + chosen) / 2, most);
    for (const std::ptrdiff_t more : {2, 5, 8}) ranking.show(chosen + more, most);
  } else {
    if (evaluator.basis() == Basis::recording && !is_costly)
      show_last_alarms(ranking, ladder, chosen, evaluator);
    for (const std::ptrdiff_t apart : {-1, 2, -3, 5}) ranking.show(chosen + apart, most);
  }
  const bool is_offer = request.targets.empty() && request.survives.empty();
  const std::ptrdiff_t aside = is_costly ? 0 : is_offer && !begins_today ? 4 : 2;
  const std::ptrdiff_t reach = !request.in_detail ? aside : is_costly ? 2 : 10;
  for (std::ptrdiff_t apart = -reach; apart <= reach; ++apart) {
    if (begins_today && chosen + apart < start) continue;
    ranking.put(chosen + apart,
                std::abs(apart) <= aside ? Candidate::kAside : Candidate::kOnPageOnly);
  }
  return ranking.rows();
}

}  // namespace flatline::study
