#include "sweep/dial.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "flatline/base/check.hpp"

namespace flatline::sweep {
namespace {

using detect::ParameterInfo;
using detect::ParameterType;
using detect::Value;

// Beyond the samples that a detector wants to see first.
constexpr std::int64_t kJudgedBeats = 300;
constexpr int kDialDigits = 3;
// Where a parameter has no limits, and nothing says which values make sense.
constexpr double kSmallest = 0.01;
constexpr double kLargest = 100'000;

bool is_probability(const ParameterInfo& parameter) {
  return parameter.type == ParameterType::number && parameter.max > 0 && parameter.max <= 1;
}

// Products give such a threshold a whole default, and people turn it by whole steps: 8, 10, 12.
bool is_whole(const ParameterInfo& parameter) {
  const double* usual =
      parameter.default_value ? std::get_if<double>(&*parameter.default_value) : nullptr;
  return usual != nullptr && *usual >= 2 && *usual == std::floor(*usual);
}

// On this scale equal ratios are equally far: of 0.9, 0.99 and 0.999 each is as far from the next.
double place_of(const ParameterInfo& parameter, const Value& value) {
  const double number = size_of(value);
  return is_probability(parameter) ? 1 / std::max(1e-12, 1 - number) : number;
}

double with_digits(double size) {
  return parse_number(format_number(size, kDialDigits)).value();
}

Value value_of(const ParameterInfo& parameter, double size) {
  if (parameter.type == ParameterType::duration)
    return Duration{std::llround(with_digits(size) * 1e9)};
  if (parameter.type == ParameterType::count)
    return std::max<std::int64_t>(1, std::llround(with_digits(size)));
  if (is_probability(parameter)) return 1 - with_digits(1 / size);
  if (is_whole(parameter)) return std::max(1.0, std::round(with_digits(size)));
  return with_digits(size);
}

bool is_less(const ParameterInfo& parameter, const Value& a, const Value& b) {
  return place_of(parameter, a) < place_of(parameter, b);
}

}  // namespace

double size_of(const detect::Value& value) {
  if (const auto* duration = std::get_if<Duration>(&value)) return duration->seconds();
  if (const auto* count = std::get_if<std::int64_t>(&value)) return static_cast<double>(*count);
  return std::get<double>(value);
}

std::optional<std::size_t> dial_of(const detect::DetectorInfo& info) {
  for (std::size_t i = 0; i < info.parameters.size(); ++i) {
    if (info.parameters[i].dial) return i;
  }
  return std::nullopt;
}

std::string dial_of_kind(const std::string& kind) {
  const detect::DetectorInfo* info = detect::find_detector(kind);
  const auto dial = info == nullptr ? std::nullopt : dial_of(*info);
  return dial ? info->parameters[*dial].name : "";
}

std::vector<Value> values_between(const ParameterInfo& parameter, const Value& from,
                                  const Value& to, std::size_t count) {
  const double first = std::max(1e-9, place_of(parameter, from));
  const double ratio = place_of(parameter, to) / first;
  FLATLINE_CHECK(ratio >= 1, "the range is no empty one");
  std::vector<Value> values{from};
  for (std::size_t i = 1; i < count; ++i) {
    const double part = static_cast<double>(i) / static_cast<double>(count);
    const Value value = value_of(parameter, first * std::pow(ratio, part));
    const bool fits = is_less(parameter, values.back(), value) && is_less(parameter, value, to) &&
                      !detect::check_value(parameter, value);
    if (fits) values.push_back(value);
  }
  if (is_less(parameter, values.back(), to)) values.push_back(to);
  return values;
}

std::vector<Value> even_values(const ParameterInfo& parameter, const Value& from, const Value& to,
                               std::size_t most) {
  if (is_probability(parameter)) return values_between(parameter, from, to, most);
  const double lo = place_of(parameter, from), hi = place_of(parameter, to);
  const double least = (hi - lo) / static_cast<double>(most);
  if (!(least > 0)) return {from};
  // 1, 2 or 5 times a power of ten.
  double step = std::pow(10, std::floor(std::log10(least)));
  for (const double times : {2.0, 2.5, 2.0}) {
    if (step < least * (1 - 1e-9)) step *= times;
  }
  const bool is_whole_number = parameter.type == ParameterType::count || is_whole(parameter);
  if (is_whole_number) step = std::max(1.0, step);
  std::vector<Value> values;
  for (double k = std::ceil(lo / step * (1 - 1e-9)); k * step <= hi * (1 + 1e-9); ++k) {
    const double size = parse_number(format_number(k * step, 9)).value();
    Value value = parameter.type == ParameterType::duration
                      ? Value(Duration{std::llround(size * 1e9)})
                  : parameter.type == ParameterType::count ? Value(std::int64_t{std::llround(size)})
                                                           : Value(size);
    if (!detect::check_value(parameter, value)) values.push_back(std::move(value));
  }
  return values;
}

std::vector<Value> rounder(const ParameterInfo& parameter, const Value& value) {
  const double size = place_of(parameter, value);
  if (parameter.type != ParameterType::duration || !(size > 0)) return {value};
  const double step = std::pow(10, std::floor(std::log10(size)) - 1);
  std::vector<Value> out;
  for (const double steps :
       {std::floor(size / step * (1 + 1e-9)), std::ceil(size / step * (1 - 1e-9))}) {
    const double near = parse_number(format_number(steps * step, 9)).value();
    const Value round = Duration{std::llround(near * 1e9)};
    if (!detect::check_value(parameter, round)) out.push_back(round);
  }
  return out.empty() ? std::vector{value} : out;
}

std::vector<Value> values_around(const ParameterInfo& parameter, const Value& value, double reach,
                                 std::size_t count) {
  const auto valid = [&](double size) {
    const Value other = value_of(parameter, size);
    return detect::check_value(parameter, other) ? value : other;
  };
  const double size = place_of(parameter, value);
  std::vector<Value> values =
      values_between(parameter, valid(std::max(is_probability(parameter) ? 1.1 : 0, size / reach)),
                     value, count / 2);
  for (Value& more : values_between(parameter, value, valid(size * reach), count / 2)) {
    if (is_less(parameter, value, more)) values.push_back(std::move(more));
  }
  return values;
}

OrdinaryLink::OrdinaryLink(const scenario::Scenario& scenario) : interval_(scenario.push.interval) {
  std::int64_t wanted = kJudgedBeats;
  for (const scenario::DetectorEntry& entry : scenario.detectors)
    wanted = std::max(wanted, kJudgedBeats + detect::samples_wanted(*entry.info, entry.setting));
  beats_ = calm_beats(scenario, wanted);
}

std::vector<std::optional<Duration>> OrdinaryLink::silences(
    const detect::DetectorInfo& info, const std::vector<detect::Setting>& settings) const {
  const auto family = detect::make_family(info, settings, {interval_, nullptr, true});
  std::vector<std::int64_t> sums(settings.size(), 0), counts(settings.size(), 0);
  for (std::size_t b = 0; b < beats_.size(); ++b) {
    family->observe(beats_[b].at, beats_[b].observation());
    if (b + kJudgedBeats < beats_.size()) continue;
    for (std::size_t i = 0; i < settings.size(); ++i) {
      const LocalInstant deadline = family->deadline(i);
      if (deadline == LocalInstant::never() || deadline == LocalInstant::before_all()) continue;
      sums[i] +=
          std::min(kLongestTime, std::max(Duration{}, deadline - beats_[b].at)).ns / kJudgedBeats;
      ++counts[i];
    }
  }
  std::vector<std::optional<Duration>> out;
  for (std::size_t i = 0; i < settings.size(); ++i) {
    out.emplace_back();
    if (counts[i] > 0) out.back() = Duration{sums[i] / counts[i] * kJudgedBeats};
  }
  return out;
}

std::vector<Value> OrdinaryLink::useful_values(const scenario::JudgedSetting& judged,
                                               std::size_t dial, Duration longest,
                                               std::size_t count) const {
  const ParameterInfo& parameter = judged.info->parameters[dial];
  const bool is_time = parameter.type == ParameterType::duration;
  double least = std::max(parameter.min, is_time ? interval_.seconds() * kSmallest : kSmallest);
  double most = std::max(least, is_time ? longest.seconds() : kLargest);
  if (parameter.max > 0) most = std::min(most, parameter.max);
  if (is_probability(parameter)) {
    least = 1.1;
    most = 1e9;
  }
  // Where silences grow more slowly than the dial, few of the values that are tried are useful.
  constexpr std::size_t kTriedForEach = 4;
  const std::vector<Value> tried = values_between(parameter, value_of(parameter, least),
                                                  value_of(parameter, most), kTriedForEach * count);
  std::vector<detect::Setting> settings;
  for (const Value& value : tried) {
    settings.push_back(judged.setting);
    settings.back()[dial] = value;
  }
  const auto all = silences(*judged.info, settings);
  std::vector<Value> useful;
  Duration last{};
  const double step = std::pow(longest.seconds() / interval_.seconds(),
                               1 / static_cast<double>(std::max<std::size_t>(1, count)));
  for (std::size_t i = 0; i < tried.size(); ++i) {
    if (!all[i] || *all[i] <= interval_ || *all[i] > longest) continue;
    if (last.ns > 0 && all[i]->seconds() < last.seconds() * step) continue;
    last = *all[i];
    useful.push_back(tried[i]);
  }
  return useful.empty() ? tried : useful;
}

}  // namespace flatline::sweep
