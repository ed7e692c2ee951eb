#include "conclusion/search/line.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "init/starter_parts.hpp"
#include "scenario/node.hpp"
#include "scenario/write.hpp"
#include "sweep/axes.hpp"
#include "sweep/dial.hpp"

namespace flatline::conclusion {
namespace {

using Graded = std::map<double, Grade>;

constexpr std::array kRoundDigits{1., 1.2, 1.5, 1.8, 2., 2.5, 3., 3.5, 4., 4.5, 5., 6., 7., 8., 9.};
constexpr std::array kUsualDigits{1., 1.5, 2., 3., 4., 6., 8.};
constexpr double kFineRatio = 1.02;

void add_graded(Graded& all, double value, Grade grade) {
  all[value] = std::max(all[value], grade);
}

Graded numbers_between(double least, double most) {
  Graded out;
  for (double near = least; near <= most; near *= kFineRatio)
    add_graded(out, in_digits(near, 2), Grade::fine);
  for (double decade = 1e-4; decade <= most; decade *= 10) {
    for (const double digits : kRoundDigits) {
      const double value = in_digits(digits * decade, 2);
      if (value >= least && value <= most)
        add_graded(out, value,
                   std::ranges::contains(kUsualDigits, digits) ? Grade::usual : Grade::round);
    }
  }
  return out;
}

Graded counts_between(double least, double most) {
  Graded out = numbers_between(least, most);
  std::erase_if(out, [](const auto& one) { return one.first != std::floor(one.first); });
  for (auto& [count, grade] : out) grade = count <= 6 ? Grade::usual : grade;
  return out;
}

// People count in minutes from two of them on, and so with hours.
Graded times_between(double least_s, double most_s) {
  Graded out;
  for (double near = least_s; near <= most_s; near *= kFineRatio)
    add_graded(out, init::just_above(duration_of(near)).seconds(), Grade::fine);
  for (const auto& [unit, from, to] : {std::tuple(1., 1e-3, 100.), {60, 2, 100}, {3600, 2, 1e4}}) {
    for (const auto& [value, grade] : numbers_between(from, to)) {
      if (grade != Grade::fine) add_graded(out, duration_of(value * unit).seconds(), Grade::round);
    }
  }
  for (const Duration usual : init::axis_between({}, duration_of(most_s), {}, SIZE_MAX))
    add_graded(out, usual.seconds(), Grade::usual);
  std::erase_if(out, [&](const auto& one) { return one.first < least_s || one.first > most_s; });
  return out;
}

// 0.5, 0.8, 0.9, 0.95 and so on.
Graded probabilities() {
  Graded out;
  for (double rest = 1; rest > 1e-12; rest /= 10) {
    for (const double part : {0.5, 0.2, 0.1})
      add_graded(out, in_digits(1 - part * rest, 13), Grade::usual);
  }
  return out;
}

Graded values_of_dial(const detect::ParameterInfo& dial, double interval_s, double reach_s) {
  constexpr double kLargest = 10'000;
  if (dial.type == detect::ParameterType::duration)
    return times_between(std::max(1e-3, interval_s / 10), reach_s);
  if (dial.product_max > 0) {
    Graded out;
    for (int whole = static_cast<int>(dial.product_min); whole <= dial.product_max; ++whole)
      out[whole] = whole % 2 == 0 ? Grade::usual : Grade::round;
    return out;
  }
  if (dial.type == detect::ParameterType::count) return counts_between(1, kLargest);
  return dial.max > 0 && dial.max <= 1 ? probabilities() : numbers_between(1, kLargest);
}

// The user's values are all that is tried. The scenario's own value is always among the others.
Graded with_given(Graded values, const TunedKey& wait) {
  if (!wait.listed.empty()) values.clear();
  for (const double value : wait.listed) values[value] = Grade::usual;
  if (wait.listed.empty() && !values.empty() && wait.own >= values.begin()->first &&
      wait.own <= values.rbegin()->first)
    add_graded(values, wait.own, Grade::round);
  return values;
}

class LineMaker {
 public:
  LineMaker(const loading::LoadedScenario& loaded, const SearchLine& line)
      : loaded_(loaded),
        line_(line),
        of_(*line.tunable),
        options_(loaded.options),
        alone_(of_.alone) {
    options_.sweep = false;
    if (of_.interval) alone_ = with(*of_.interval, line.interval_s);
    if (!std::isnan(line.second)) alone_ = with(*of_.second, line.second);
    // Longer waits are of no use, and a team takes long to simulate them.
    reach_s_ = std::min(days(30).seconds(), line.interval_s * (of_.scenario->team ? 1000 : 5000));
  }

  [[nodiscard]] std::vector<Wait> steps() const {
    if (!of_.wait)
      return read(alone_) ? std::vector{Wait{.grade = Grade::usual}} : std::vector<Wait>();
    const bool is_dial =
        of_.wait->place.starts_with("/detectors/") && !of_.wait->place.ends_with("/dead_after");
    std::vector<Wait> out = is_dial ? steps_of_dial() : steps_of_key();
    if (!loaded_.scenario.sweep.where.empty()) keep_allowed(out);
    return out;
  }

 private:
  [[nodiscard]] scenario::Document with(const TunedKey& key, double value) const {
    return alone_.with(key.place, key.text(value), "").value();
  }

  [[nodiscard]] Result<scenario::Scenario> read(const scenario::Document& document) const {
    return scenario::read_scenario(document, loaded_.folder, options_);
  }

  // What a protocol accepts of one key is a range.
  [[nodiscard]] std::vector<Wait> steps_of_key() const {
    const TunedKey& wait = *of_.wait;
    const double interval_s = line_.interval_s;
    const double least_s = of_.waits_for_answer() ? healthy_answer_s(*of_.scenario)
                           : of_.interval         ? interval_s / 2
                                                  : std::min(interval_s / 2, 0.5);
    std::vector<Wait> out;
    const Graded values =
        wait.is_count ? counts_between(1, 1000) : times_between(std::max(1e-3, least_s), reach_s_);
    for (const auto& [value, grade] : with_given(values, wait))
      out.push_back({value, wait.is_count ? value * interval_s : value, grade});
    const auto is_valid = [&](const Wait& step) {
      const auto own = read(with(wait, step.value));
      return own && !sweep::has_two_holders(own.value());
    };
    const auto first = std::ranges::find_if(
        out, [&](const Wait& step) { return step.grade != Grade::fine && is_valid(step); });
    return {first, std::ranges::partition_point(first, out.end(), is_valid)};
  }

  // A threshold's wait is the silence that it tolerates on an ordinary link.
  [[nodiscard]] std::vector<Wait> steps_of_dial() const {
    constexpr double kLeastIntervals = 1.2;
    const auto own = read(alone_);
    if (!own) return {};
    const detect::DetectorInfo& info = *of_.entry().info;
    const std::size_t at = sweep::dial_of(info).value();
    const detect::ParameterInfo& dial = info.parameters[at];
    std::vector<Wait> all;
    std::vector<detect::Setting> settings;
    for (const auto& [value, grade] :
         with_given(values_of_dial(dial, line_.interval_s, reach_s_), *of_.wait)) {
      const auto typed = detect::parse_value(dial, of_.wait->text(value));
      if (!typed || detect::check_value(dial, typed.value())) continue;
      all.push_back({value, 0, grade});
      settings.emplace_back(of_.entry().setting)[at] = typed.value();
    }
    if (all.empty()) return {};
    const auto silences = sweep::OrdinaryLink(own.value()).silences(info, settings);
    for (auto&& [step, silence] : std::views::zip(all, silences))
      step.silence_s = silence ? silence->seconds() : HUGE_VAL;
    if (!of_.wait->listed.empty()) return all;
    const double least_s =
        std::min(kLeastIntervals * line_.interval_s, all[all.size() / 2].silence_s);
    std::vector<Wait> out;
    for (const Wait& step : all) {
      const bool is_longer = out.empty() || step.silence_s > out.back().silence_s;
      if (is_longer && step.silence_s >= (1 - 1e-6) * least_s && step.silence_s <= reach_s_)
        out.push_back(step);
    }
    return out;
  }

  void keep_allowed(std::vector<Wait>& steps) const {
    SearchLine one = line_;
    one.steps = steps;
    scenario::ReadOptions options = options_;
    options.sweep = true;
    std::vector<Wait> allowed;
    for (std::size_t s = 0; s < steps.size(); ++s) {
      const scenario::Document document = with_steps(loaded_.document, one, {s});
      const auto own = scenario::read_scenario(document, loaded_.folder, options);
      if (own && sweep::make_plan(document, own.value(), loaded_.folder, options, true))
        allowed.push_back(steps[s]);
    }
    steps = std::move(allowed);
  }

  const loading::LoadedScenario& loaded_;
  const SearchLine& line_;
  const Tunable& of_;
  scenario::ReadOptions options_;
  scenario::Document alone_;
  double reach_s_ = 0;
};

}  // namespace

std::optional<double> Wait::time_share() const {
  std::optional<double> least;
  for (const auto& [others, one] : probed) {
    if (one.time_share && (!least || one.time_share < least)) least = one.time_share;
  }
  return least;
}

bool Wait::is_in_time() const {
  return std::ranges::any_of(probed, [](const auto& one) { return one.second.is_in_time; });
}

std::optional<Noise> Wait::noise() const {
  const bool has_timely = is_in_time();
  std::optional<Noise> least;
  for (const auto& [others, one] : probed) {
    if (one.noise && one.is_in_time == has_timely && (!least || one.noise < least))
      least = one.noise;
  }
  return least;
}

double Wait::rate_share() const {
  double least = kAbsent;
  for (const auto& [others, one] : probed) least = std::fmin(least, one.rate_share);
  return least;
}

std::size_t SearchLine::at_most(double silence_s, Grade grade) const {
  std::size_t out = 0;
  for (std::size_t s = 0; s < steps.size() && steps[s].silence_s <= silence_s * (1 + 1e-6); ++s) {
    if (steps[s].grade >= grade) out = s;
  }
  return out;
}

SearchLine line_of(const loading::LoadedScenario& loaded, const Tunable& tunable, double interval_s,
                   double second) {
  SearchLine line{&tunable, interval_s, second};
  line.steps = LineMaker(loaded, line).steps();
  return line;
}

scenario::Document with_steps(scenario::Document document, const SearchLine& line,
                              const std::vector<std::size_t>& steps) {
  const Tunable& of = *line.tunable;
  if (of.interval) document = with_values(document, *of.interval, {line.interval_s});
  if (!std::isnan(line.second)) document = with_values(document, *of.second, {line.second});
  std::vector<double> values;
  values.reserve(steps.size());
  for (const std::size_t s : steps) values.push_back(line.steps[s].value);
  if (of.wait) document = with_values(document, *of.wait, values);
  // Without a condition, each value would have to go with the scenario's own other values.
  const scenario::Node* const axes = document.root().find("sweep");
  const bool needs_condition = axes != nullptr && axes->find("where") == nullptr;
  return needs_condition ? document.with("/sweep/where", R"("0 < 1")", "").value() : document;
}

std::vector<double> round_times(double least_s, double most_s, Grade grade) {
  std::vector<double> out;
  for (const auto& [time, own] : times_between(std::max(1e-3, least_s), most_s)) {
    if (own >= grade) out.push_back(time);
  }
  return out;
}

scenario::Document with_values(const scenario::Document& document, const TunedKey& key,
                               const std::vector<double>& values) {
  scenario::Node list = scenario::list_node();
  for (const double value : values) add(list, "", scenario::setting_node(key.text(value)));
  const scenario::Document open = document.root().find("sweep") != nullptr
                                      ? document
                                      : document.with("/sweep", "{}", "").value();
  return open.with(scenario::child("/sweep", key.axis), json_of(list), document.file()).value();
}

}  // namespace flatline::conclusion
