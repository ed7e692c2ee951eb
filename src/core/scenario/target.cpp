#include "flatline/scenario/target.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <vector>

#include "base/text.hpp"
#include "flatline/detect/state.hpp"
#include "scenario/rate.hpp"

namespace flatline::scenario {
namespace {

constexpr std::string_view kDetection = "detection_time";
constexpr std::string_view kFalseAlarms = "false_alarms";
constexpr double kDaysOfMonth = 30;
constexpr double kDaysOfWeek = 7;

struct Quantile {
  std::string_view name;
  std::string_view measure;
};
constexpr std::array kQuantiles{
    Quantile{"mean", "detection_time_mean_s"},  Quantile{"p50", "detection_time_p50_s"},
    Quantile{"p90", "detection_time_p90_s"},    Quantile{"p99", "detection_time_p99_s"},
    Quantile{"p99.9", "detection_time_p999_s"}, Quantile{"p999", "detection_time_p999_s"},
    Quantile{"max", "detection_time_max_s"}};

constexpr const char* kFormOfTarget =
    "\"detection_time p99 <= 30s\" or \"false_alarms <= 1 per node-month\"";

Problem problem(std::string message, std::string expected, std::string nearest = {}) {
  return {{}, 0, {}, std::move(message), std::move(expected), std::move(nearest)};
}

std::string quoted(std::string_view text) {
  return "\"" + std::string(text) + "\"";
}

std::string nearest_of(std::string_view name, std::initializer_list<std::string_view> known) {
  return nearest_name(name, std::vector<std::string>(known.begin(), known.end()));
}

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  return text;
}

// "99 %" and "P99" are p99.
std::string quantile_name(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c != ' ') out += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  if (out == "median") return "p50";
  if (!out.ends_with('%')) return out;
  out.pop_back();
  return out.starts_with('p') ? out : "p" + out;
}

Result<Target> detection_target(std::string_view quantile_text, std::string_view bound) {
  const std::string quantile = quantile_name(quantile_text);
  const auto known = std::find_if(kQuantiles.begin(), kQuantiles.end(),
                                  [&](const Quantile& one) { return one.name == quantile; });
  if (known == kQuantiles.end()) {
    std::vector<std::string> names;
    for (const Quantile& one : kQuantiles) names.emplace_back(one.name);
    return problem(quoted(quantile_text) + " is no part of a detection time",
                   "mean, p50, p90, p99, p99.9 or max", nearest_name(quantile, names));
  }
  // p99.9 and p999 are one, written in one way.
  const auto first = std::find_if(kQuantiles.begin(), known, [&](const Quantile& one) {
    return one.measure == known->measure;
  });
  const auto most = parse_duration(bound);
  if (!most.ok()) return most.problems();
  if (most.value().ns == 0) return problem("no crash is detected within 0s", "a time above 0s");
  // Tables give times in the unit that the user counts in.
  const std::string_view unit = bound.substr(std::min(bound.size(), bound.find_first_not_of("0123456789")));
  const bool is_plain = unit == "ms" || unit == "s" || unit == "m" || unit == "h";
  return Target{std::string(known->measure), most.value().seconds(), "",
                std::string(kDetection) + " " + std::string(first->name) +
                    " <= " + (is_plain ? std::string(bound) : format_duration(most.value()))};
}

// "1 per node-month", "20/week per cluster"
Result<Target> rate_target(std::string_view text) {
  const auto read = parse_rate(text);
  if (!read) return read.problems();
  const Rate& rate = read.value();
  const bool of_cluster = rate.of_cluster.value_or(false);
  constexpr int kDigits = 6;
  const std::string most =
      format_number(rate.count * (of_cluster ? kDaysOfWeek : kDaysOfMonth) / rate.days, kDigits);
  const auto number = parse_number(most);
  if (!number.ok()) return problem(quoted(text) + " are too many false alarms", "a smaller number");
  // The text says all: who reads it gets the same target.
  return Target{of_cluster ? "false_alarms_per_cluster_week" : "false_alarms_per_node_month",
                number.value(),
                "",
                std::string(kFalseAlarms) + " <= " + most +
                    (of_cluster ? " per cluster-week" : " per node-month"),
                rate.of_cluster.has_value(),
                rate.count};
}

Result<Target> target_of(std::string_view text) {
  const std::size_t sign = text.find("<=");
  if (sign == std::string_view::npos) return problem(quoted(text) + " is no target", kFormOfTarget);
  const std::string_view what = trimmed(text.substr(0, sign));
  const std::string_view bound = trimmed(text.substr(sign + 2));
  const std::string_view name = what.substr(0, what.find(' '));
  const std::string_view rest = trimmed(what.substr(name.size()));
  if (name == kDetection) return detection_target(rest.empty() ? "p99" : rest, bound);
  if (what == kFalseAlarms) {
    auto target = rate_target(bound);
    if (target.ok() && target.value().most == 0) {
      return problem("nothing can prove that there is never a false alarm",
                     "a rate above 0, such as \"0.1 per node-month\"");
    }
    return target;
  }
  return problem(quoted(what) + " is nothing that a target bounds", kFormOfTarget,
                 nearest_of(name, {kDetection, kFalseAlarms}));
}

// Reads what may end in " of majority": the state that is meant.
template <typename Read>
Result<Target> with_state(std::string_view given, Read read) {
  const std::string plain = plain_blanks(given);
  const std::string_view text = plain;
  const std::size_t of = text.rfind(" of ");
  if (of == std::string_view::npos) return read(text);
  const std::string_view state = trimmed(text.substr(of + 4));
  if (std::find(kStates.begin(), kStates.end(), state) == kStates.end()) {
    return problem("no row is of the state " + quoted(state),
                   "suspected, dead, first, majority or all",
                   nearest_name(state, std::vector<std::string>(kStates.begin(), kStates.end())));
  }
  Result<Target> target = read(trimmed(text.substr(0, of)));
  if (!target.ok()) return target;
  Target out = std::move(target).value();
  out.state = state;
  out.text += " of " + out.state;
  return out;
}

}  // namespace

Result<Target> parse_target(std::string_view text) {
  return with_state(text, target_of);
}

QuantileText split_quantile(std::string_view text) {
  const std::string plain = plain_blanks(text);
  if (plain.empty() || parse_duration(plain).ok()) return {"", plain};
  std::size_t end = plain.find(':'), next = end + 1;
  if (end == std::string::npos) {
    const std::size_t percent = plain.find('%');
    const bool is_named = plain.front() < '0' || plain.front() > '9';
    end = percent != std::string::npos ? percent + 1 : is_named ? plain.find(' ') : end;
    next = end;
  }
  // "1:30" is a time that is written badly.
  if (end == std::string::npos || plain.find_first_not_of("0123456789") == end) return {"", plain};
  return {quantile_name(plain.substr(0, end)), plain_blanks(plain.substr(next))};
}

Result<Target> parse_within(std::string_view text) {
  return with_state(text, [](std::string_view rest) {
    const auto [name, time] = split_quantile(rest);
    return detection_target(name.empty() ? "p99" : name, time);
  });
}

Result<double> parse_down_to(std::string_view text) {
  constexpr double kRarest = 0.99 * kDaysOfMonth / 365'250;
  const auto rate = parse_rate(text);
  if (!rate) return rate.problems();
  if (rate.value().of_cluster.value_or(false))
    return problem(quoted(text) + " counts a cluster", "a rate of one node, such as 1/year");
  const double monthly = rate.value().count * kDaysOfMonth / rate.value().days;
  if (monthly < kRarest) return problem(quoted(text) + " is too rare", "0.001/year or more");
  return monthly;
}

Result<Target> parse_at_most(std::string_view text) {
  return with_state(text, rate_target);
}

}  // namespace flatline::scenario
