#include "tune/search/fresh_look.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <tuple>

#include "flatline/base/holds.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/months.hpp"
#include "tune/trials/steps.hpp"

namespace flatline::study {
namespace {

constexpr double kMorePrecise = 0.5;  // than the search
constexpr std::array kLittleMore{1.015, 1.04};
constexpr double kVeryLong = 50 * 12 * kMonth;
constexpr std::size_t kNeighbours = 8;
constexpr std::size_t kCostlyNeighbours = 5;
constexpr double kReach = 1.7;
constexpr double kWideReach = 6;
constexpr double kManySeconds = 20;  // from there on nobody types parts of one

Duration in_three_digits(double time_s) {
  const double step = std::pow(10, std::floor(std::log10(time_s)) - 2);
  return Duration{std::llround(std::ceil(time_s / step) * step * 1e9)};
}

// What one would type between what runs now and a value that is far beyond it.
std::optional<detect::Value> halfway(const detect::ParameterInfo& parameter,
                                     const std::optional<detect::Value>& now,
                                     const detect::Value& value) {
  constexpr double kFar = 1.8;
  if (!now || now->index() != value.index() || size_of(value) < kFar * size_of(*now))
    return std::nullopt;
  const std::vector<detect::Value> three = values_between(parameter, *now, value, 3);
  return three.size() < 3 ? std::nullopt : std::optional(rounder(parameter, three[1]).back());
}

// The slowest timeout that notices crashes as soon as is asked, if this one is too slow: a second
// more of it is a second more until then.
std::optional<detect::Value> quick_enough(const TuneRequest& request, const detect::Value& value,
                                          const Figures& seen) {
  const auto* timeout = std::get_if<Duration>(&value);
  if (timeout == nullptr || !seen.detection_p99.mean) return std::nullopt;
  std::optional<Duration> out;
  for (const scenario::Target& target : request.targets) {
    const double late = *seen.detection_p99.mean - target.most;
    if (target.measure != "detection_time_p99_s" || late <= 0) continue;
    const double wanted = timeout->seconds() - late;
    if (wanted > kManySeconds) out = seconds(static_cast<std::int64_t>(wanted));
  }
  return out ? std::optional<detect::Value>(*out) : std::nullopt;
}

}  // namespace

// What is shown beside the setting, and all that a page lets its reader slide through.
struct FreshLook::Values {
  std::vector<detect::Value> beside, all;
  std::vector<detect::Value> near;  ///< So near the chosen one that only the best is shown.
};

double FreshLook::node_seconds() const {
  const bool asks_for_rate =
      std::any_of(question_.asked.begin(), question_.asked.end(),
                  [](const Asked& asked) { return asked.target.is_rate() && !asked.is_beyond; });
  const double wanted = seconds_to_tell(question_);
  // Without one, no rate says how long is enough.
  return asks_for_rate ? wanted : std::max(wanted, kVeryLong);
}

// The scenario's own values, those too that the search has dropped.
std::vector<detect::Value> FreshLook::all_values_of(const Line& line) const {
  for (const Line& first : space_.lines) {
    if (first.site == line.site && first.detector == line.detector && first.given &&
        first.judged.setting.size() == line.judged.setting.size() &&
        std::includes(first.values.begin(), first.values.end(), line.values.begin(),
                      line.values.end()))
      return first.values;
  }
  return line.values;
}

FreshLook::Values FreshLook::values_with(const Candidate& candidate) const {
  const Line& line = candidate.line;
  const detect::Value& value = *candidate.setting.setting[*line.dial];
  const detect::ParameterInfo& parameter = line.judged.info->parameters[*line.dial];
  Values out;
  if (line.given) {
    out.beside = out.all = all_values_of(line);
    return out;
  }
  const auto now = now_of(request_).empty() ? std::nullopt : step_now(request_).candidate.dial;
  const std::vector<detect::Value> ends = values_around(parameter, value, kReach, 2);
  out.beside = even_values(parameter, ends.front(), ends.back(),
                           line.each_costs ? kCostlyNeighbours : kNeighbours);
  out.beside.push_back(value);
  // The next ones, if it falls short by a little.
  if (const auto* timeout = std::get_if<Duration>(&value); timeout != nullptr) {
    for (const double more : kLittleMore)
      out.near.push_back(in_three_digits(more * timeout->seconds()));
    out.near = ascending(out.near);
    out.beside.insert(out.beside.end(), out.near.begin(), out.near.end());
  }
  for (const detect::Value& round : rounder(parameter, value)) out.beside.push_back(round);
  if (now && now->index() == value.index()) out.beside.push_back(*now);
  const bool is_sure =
      question_.prefer != Preference::quiet && question_.standing(candidate.seen) == Standing::met;
  if (const auto time = time_asked(question_, value); time && !is_sure) out.beside.push_back(*time);
  if (const auto milder = halfway(parameter, now, value)) out.beside.push_back(*milder);
  if (const auto quick =
          line.each_costs ? quick_enough(request_, value, candidate.seen) : std::nullopt)
    out.beside.push_back(*quick);
  // The search took coarse steps there: a little less may do as well.
  constexpr double kLittleLess = 0.92;
  if (const auto* timeout = std::get_if<Duration>(&value); timeout != nullptr && line.each_costs) {
    const double less = kLittleLess * timeout->seconds();
    if (less > kManySeconds) out.beside.push_back(seconds(static_cast<std::int64_t>(less)));
  }
  out.beside = ascending(out.beside);
  out.all = out.beside;
  if (question_.standing(candidate.seen) != Standing::met) {
    // Then people ask what each half of their wish would cost.
    for (const detect::Value& wide : values_around(parameter, value, kWideReach, 2 * kNeighbours))
      out.all.push_back(rounder(parameter, wide).back());
    out.all = ascending(out.all);
  }
  if (!request_.in_detail) return out;
  for (const detect::Value& stop : slider_stops(line, value)) out.all.push_back(stop);
  out.all = ascending(out.all);
  return out;
}

std::size_t FreshLook::or_a_little_slower(const Verdict& verdict) const {
  constexpr double kLittleSlower = 1.06;
  const auto is_met = [&](const Option& option) {
    return question_.standing(option.figures) == Standing::met;
  };
  if (question_.prefer != Preference::fast || question_.losses || is_met(verdict.option()))
    return verdict.chosen;
  const auto late = [](const Option& option) {
    return option.figures.detection_p99.mean.value_or(1e300);
  };
  std::size_t out = verdict.chosen;
  for (std::size_t i = 0; i < verdict.options.size(); ++i) {
    const Option& option = verdict.options[i];
    if (!is_met(option) || late(option) > kLittleSlower * late(verdict.option())) continue;
    if (out == verdict.chosen || late(option) < late(verdict.options[out])) out = i;
  }
  return out;
}

std::size_t FreshLook::rounder_than(const Verdict& verdict) const {
  constexpr double kHardlyWorse = 0.015;
  const Standing own_standing = question_.standing(verdict.option().figures);
  // Where the quietest is wanted, or may be needed, the slowest is; and what is hardly faster errs
  // hardly more.
  const bool is_open =
      own_standing == Standing::undecided || own_standing == Standing::beyond_evidence;
  const bool is_quiet = !question_.losses && (is_open || question_.prefer == Preference::quiet);
  const auto rank = [&](const Option& option) {
    return is_quiet ? -option.figures.detection_p99.mean.value_or(0)
                    : question_.rank(option.figures);
  };
  const double own = rank(verdict.option());
  const scenario::JudgedSetting& chosen = verdict.option().setting;
  std::vector<detect::Value> round =
      rounder(chosen.info->parameters[*verdict.line.dial], *chosen.setting[*verdict.line.dial]);
  if (const auto time = time_asked(question_, *chosen.setting[*verdict.line.dial]);
      time && is_quiet)
    round.push_back(*time);
  std::size_t out = verdict.chosen;
  for (std::size_t i = 0; i < verdict.options.size(); ++i) {
    const Option& option = verdict.options[i];
    if (holds(round, *option.setting.setting[*verdict.line.dial]) &&
        question_.standing(option.figures) <= own_standing &&
        rank(option) <= own + kHardlyWorse * std::fabs(own)) {
      out = i;
      if (!is_quiet) break;
    }
  }
  return out;
}

std::size_t FreshLook::or_as_quiet_and_faster(const Verdict& verdict) const {
  constexpr double kHardlyMore = 1.02;
  const Figures& own = verdict.option().figures;
  const Standing standing = question_.standing(own);
  // Without any false alarm, or beyond a record, a longer wait is a margin of safety.
  const double alarms = own.monthly.mean.value_or(0);
  if (question_.prefer != Preference::fast || question_.losses || question_.record_s ||
      standing == Standing::met || alarms <= 0)
    return verdict.chosen;
  std::size_t out = verdict.chosen;
  for (std::size_t i = 0; i < verdict.options.size(); ++i) {
    const Figures& other = verdict.options[i].figures;
    if (!other.always_suspects && other.monthly.mean.value_or(0) <= kHardlyMore * alarms &&
        question_.standing(other) <= standing &&
        question_.rank(other) < question_.rank(verdict.options[out].figures))
      out = i;
  }
  return out;
}

Standing FreshLook::standing_of(const Figures& figures) const {
  const Standing standing = question_.standing(figures);
  if (question_.is_refuted(figures)) return Standing::missed;
  if (question_.is_beyond()) return std::max(standing, Standing::beyond_evidence);
  // What a record leaves open, no simulation closes.
  if (standing == Standing::undecided && question_.record_s) return Standing::beyond_evidence;
  return standing;
}

FreshLook::Candidate FreshLook::found_at(const Place& place) const {
  const Line& line = found_.lines[place.line];
  return {space_.sites[line.site], line, line.setting(place.value), found_.at(place)};
}

std::optional<FreshLook::Candidate> FreshLook::better_than(const Verdict& verdict) const {
  constexpr double kWorthALook = 0.95;
  const auto rank = [&](const Option& option) { return question_.rank(option.figures); };
  const double own = rank(verdict.option());
  const bool is_proved = question_.standing(verdict.option().figures) == Standing::met;
  const auto best_by = [&](double margin) {
    const Option* best = nullptr;
    for (const Option& option : verdict.options) {
      const bool is_sure = question_.standing(option.figures, margin) == Standing::met;
      if (is_sure && (best == nullptr || rank(option) < rank(*best))) best = &option;
    }
    return best;
  };
  const Option* best = best_by(kMargin);
  // Where nothing is proved yet, what a longer look may prove is worth one.
  constexpr double kMarginOfHope = 0.5;
  if (best == nullptr && !is_proved) best = best_by(kMarginOfHope);
  if (best == nullptr) return std::nullopt;
  if (is_proved && rank(*best) >= own - (1 - kWorthALook) * std::fabs(own)) return std::nullopt;
  return Candidate{verdict.site, verdict.line, best->setting, best->figures};
}

Verdict FreshLook::at(const Candidate& candidate, std::uint64_t number) const {
  Line line = candidate.line;
  line.site = 0;
  Values values;
  if (line.dial) {
    values = values_with(candidate);
    line.values = line.allowed(values.all);
  }
  Verdict out;

  if (request_.on_look) request_.on_look("checking the setting that was found once more");
  TrialOptions own = options_;
  own.is_final = true;
  if (!line.each_costs) own.precision *= kMorePrecise;
  const auto figures = try_out({candidate.site}, {line}, node_seconds(), number, own).front();
  for (std::size_t i = 0; i < line.size(); ++i) {
    Option option{line.setting(i), figures[i]};
    const bool is_found = option.setting.setting == candidate.setting.setting;
    if (is_found) out.chosen = out.options.size();
    if (is_found || holds(values.beside, line.values[i])) out.options.push_back(option);
    out.all.push_back(std::move(option));
  }
  out.site = candidate.site;
  out.line = line;
  if (line.dial) {
    const auto value_at = [&](std::size_t i) {
      return *out.options[i].setting.setting[*line.dial];
    };
    values.near.push_back(value_at(out.chosen));
    out.chosen = or_a_little_slower(out);
    values.near.push_back(value_at(out.chosen));
    out.chosen = rounder_than(out);
    out.chosen = or_as_quiet_and_faster(out);

    // What stands so near the chosen one tells nobody anything.
    const detect::Value chosen = value_at(out.chosen);
    const auto is_near = [&](const detect::Value& value) {
      return value != chosen && holds(values.near, value);
    };
    for (std::size_t i = out.options.size(); i-- > 0;) {
      if (!is_near(value_at(i))) continue;
      out.options.erase(out.options.begin() + static_cast<std::ptrdiff_t>(i));
      out.chosen -= i < out.chosen ? 1 : 0;
    }
    std::erase_if(out.all, [&](const Option& option) {
      return is_near(*option.setting.setting[*line.dial]);
    });
  }
  out.standing = standing_of(out.option().figures);
  return out;
}

}  // namespace flatline::study
