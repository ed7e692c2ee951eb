#include "flatline/detect/registry.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "base/text.hpp"
#include "detect/entry.hpp"
#include "detect/fixed_point.hpp"
#include "detect/ping_counter.hpp"
#include "detect/program.hpp"
#include "flatline/base/check.hpp"

// Every detector, one a line, in the order in which they are listed. NAME_entry() is in its own
// file.
// clang-format off
#define FLATLINE_DETECTORS(row) \
  row(fixed_timeout) \
  row(missed_beats) \
  row(nfd_s) \
  row(nfd_u) \
  row(nfd_e) \
  row(bertier) \
  row(two_window) \
  row(sfd) \
  row(phi_normal) \
  row(phi_exponential) \
  row(phi_logistic) \
  row(phi_weibull) \
  row(ed) \
  row(satzger_histogram) \
  row(kappa) \
  row(akka) \
  row(akka_deadline) \
  row(cassandra) \
  row(hazelcast) \
  row(chitchat) \
  row(session) \
  row(election_timer) \
  row(health_check)
// clang-format on

namespace flatline::detect {

#define FLATLINE_DECLARE(name) Entry name##_entry();
FLATLINE_DETECTORS(FLATLINE_DECLARE)
#undef FLATLINE_DECLARE

namespace {

/// The rows, and their public halves side by side, as detectors() hands them out.
struct Table {
  std::vector<Entry> entries;
  std::vector<DetectorInfo> infos;
};

/// Room for plug-ins: what detectors() hands out stays where it is.
constexpr std::size_t kMostAdded = 64;

void add_row(Table& table, Entry entry) {
  for (const Parameter& parameter : entry.parameters)
    entry.info.parameters.push_back(parameter.info);
  table.infos.push_back(entry.info);
  table.entries.push_back(std::move(entry));
}

Table& table() {
  static Table the_table = [] {
    Table made;
#define FLATLINE_ADD(name) add_row(made, name##_entry());
    FLATLINE_DETECTORS(FLATLINE_ADD)
#undef FLATLINE_ADD
    made.infos.reserve(made.infos.size() + kMostAdded);
    return made;
  }();
  return the_table;
}

const Entry& entry_of(const DetectorInfo& info) {
  if (const Entry* const counter = ping_counter_entry(info)) return *counter;
  if (&info == &counter_on_grid()) return entry_of_counter_on_grid();
  if (const Entry* const program = program_entry(info)) return *program;
  const auto& entries = table().entries;
  const auto found = std::find_if(entries.begin(), entries.end(),
                                  [&](const Entry& entry) { return entry.info.name == info.name; });
  FLATLINE_CHECK(found != entries.end(), "the detector is one of detectors()");
  return *found;
}

std::string kind_text(const ParameterInfo& parameter) {
  switch (parameter.type) {
    case ParameterType::duration:
      return "a duration";
    case ParameterType::number:
      return "a number";
    case ParameterType::count:
      return "a whole number";
    case ParameterType::choice:
      break;
  }
  return "a word";
}

/// A limit in the parameter's own unit.
std::string limit_text(const ParameterInfo& parameter, double limit) {
  if (parameter.type != ParameterType::duration) return format_number(limit);
  return format_duration(Duration{std::llround(limit * 1e9)});
}

/// "a duration above 0s", "a whole number from 1 to 1000000", "\"any\" or \"newest\"".
std::string expectation(const ParameterInfo& parameter) {
  if (parameter.type == ParameterType::choice) {
    std::string out;
    for (std::size_t i = 0; i < parameter.choices.size(); ++i) {
      if (i > 0) out += i + 1 == parameter.choices.size() ? " or " : ", ";
      out += "\"" + parameter.choices[i] + "\"";
    }
    return out;
  }
  std::string out = kind_text(parameter);
  if (parameter.min_exclusive) {
    out += " above " + limit_text(parameter, parameter.min);
    if (parameter.max > 0) out += " and at most " + limit_text(parameter, parameter.max);
    return out;
  }
  out += " from " + limit_text(parameter, parameter.min);
  out += parameter.max > 0 ? " to " + limit_text(parameter, parameter.max) : " on";
  return out;
}

Problem bad_value(const ParameterInfo& parameter, std::string message) {
  Problem problem;
  problem.message = std::move(message);
  problem.expected = expectation(parameter);
  return problem;
}

bool has_type(ParameterType type, const Value& value) {
  switch (type) {
    case ParameterType::duration:
      return std::holds_alternative<Duration>(value);
    case ParameterType::number:
      return std::holds_alternative<double>(value);
    case ParameterType::count:
      return std::holds_alternative<std::int64_t>(value);
    case ParameterType::choice:
      return std::holds_alternative<std::string>(value);
  }
  return false;
}

/// Seconds, or the number itself. REQUIRES: not a choice.
double magnitude(const Value& value) {
  if (const auto* d = std::get_if<Duration>(&value)) return d->seconds();
  if (const auto* n = std::get_if<std::int64_t>(&value)) return static_cast<double>(*n);
  return std::get<double>(value);
}

std::optional<Problem> check_choice(const ParameterInfo& parameter, const std::string& word) {
  const auto& choices = parameter.choices;
  if (std::find(choices.begin(), choices.end(), word) != choices.end()) return std::nullopt;
  Problem problem = bad_value(parameter, "unknown " + parameter.name + " \"" + word + "\"");
  problem.suggestion = nearest_name(word, choices);
  return problem;
}

}  // namespace

const std::optional<Value>& SettingReader::find(std::string_view name) const {
  FLATLINE_CHECK(setting_.size() == info_.parameters.size(), "a setting has a place per parameter");
  for (std::size_t i = 0; i < setting_.size(); ++i) {
    if (info_.parameters[i].name == name) return setting_[i];
  }
  FLATLINE_CHECK(false, "a detector reads only parameters that it lists");
  return setting_.front();
}

const Value& SettingReader::required(std::string_view name) const {
  const auto& value = find(name);
  FLATLINE_CHECK(value.has_value(), "a parameter that is not optional has a value");
  return *value;
}

SettingReader Order::reader(std::size_t i) const {
  return {entry.info, settings[i], surroundings, ties};
}

Duration Order::shift(std::size_t i) const {
  Duration sum{};
  for (const Parameter& parameter : entry.parameters) {
    if (parameter.effect == Effect::shift) sum += reader(i).duration(parameter.info.name);
  }
  return sum;
}

std::int64_t Order::factor(std::size_t i) const {
  for (const Parameter& parameter : entry.parameters) {
    if (parameter.effect == Effect::factor)
      return fixed_factor(parameter.factor_of(reader(i).number(parameter.info.name)));
  }
  return 0;
}

std::span<const DetectorInfo> detectors() {
  return table().infos;
}

const DetectorInfo* find_detector(std::string_view name) {
  for (const DetectorInfo& info : table().infos) {
    if (info.name == name) return &info;
  }
  return name == kProgram ? &program_named(std::string(kProgram)) : nullptr;
}

bool has_level(const DetectorInfo& info, const Setting& setting) {
  if (!info.has_level || info.level_with.empty()) return info.has_level;
  const std::size_t equals = info.level_with.find('=');
  return SettingReader(info, setting).choice(info.level_with.substr(0, equals)) ==
         info.level_with.substr(equals + 1);
}

const ParameterInfo* samples_parameter(const DetectorInfo& info, const Setting& setting) {
  if (!info.level_with.empty() && !has_level(info, setting)) return nullptr;
  const ParameterInfo* most = nullptr;
  std::int64_t wanted = 0;
  for (std::size_t i = 0; i < setting.size(); ++i) {
    if (!info.parameters[i].samples || !setting[i]) continue;
    const auto samples = std::get<std::int64_t>(*setting[i]);
    if (samples <= wanted) continue;
    wanted = samples;
    most = &info.parameters[i];
  }
  return most;
}

std::int64_t samples_wanted(const DetectorInfo& info, const Setting& setting) {
  const ParameterInfo* parameter = samples_parameter(info, setting);
  return parameter == nullptr ? 0 : SettingReader(info, setting).count(parameter->name);
}

Result<const DetectorInfo*> add_entry(Entry entry) {
  Table& all = table();
  Problem problem;
  if (const DetectorInfo* known = find_detector(entry.info.name); known && !is_program(*known)) {
    problem.message = "there is a detector \"" + entry.info.name + "\" already";
    return problem;
  }
  if (all.infos.size() == all.infos.capacity()) {
    problem.message = "there is room for " + std::to_string(kMostAdded) + " more detectors only";
    return problem;
  }
  add_row(all, std::move(entry));
  return &all.infos.back();
}

std::optional<Problem> check_value(const ParameterInfo& parameter, const Value& value) {
  const std::string shown = parameter.name + " is " + format_value(value);
  if (!has_type(parameter.type, value)) {
    return bad_value(parameter, shown + ", not " + kind_text(parameter));
  }
  if (parameter.type == ParameterType::choice) {
    return check_choice(parameter, std::get<std::string>(value));
  }
  const double size = magnitude(value);
  if (!std::isfinite(size)) return bad_value(parameter, shown + ", not a finite number");
  if (size < parameter.min || (parameter.min_exclusive && size <= parameter.min)) {
    return bad_value(parameter, shown + ", too small");
  }
  if (parameter.max > 0 && size > parameter.max) return bad_value(parameter, shown + ", too large");
  if (parameter.type == ParameterType::duration && std::get<Duration>(value) > kLongestTime) {
    return bad_value(parameter, shown + ", longer than 36 years");
  }
  return std::nullopt;
}

Result<Value> parse_value(const ParameterInfo& parameter, std::string_view text) {
  Value value;
  switch (parameter.type) {
    case ParameterType::duration: {
      const auto parsed = parse_duration(text);
      if (!parsed) return parsed.problems();
      value = parsed.value();
      break;
    }
    case ParameterType::number: {
      const auto parsed = parse_share(text);
      if (!parsed) return parsed.problems();
      value = parsed.value();
      break;
    }
    case ParameterType::count: {
      const auto parsed = parse_count(text);
      if (!parsed) return parsed.problems();
      value = parsed.value();
      break;
    }
    case ParameterType::choice:
      value = std::string(text);
      break;
  }
  if (auto problem = check_value(parameter, value)) return *std::move(problem);
  return value;
}

std::string format_value(const Value& value) {
  if (const auto* d = std::get_if<Duration>(&value)) return format_duration(*d);
  if (const auto* n = std::get_if<std::int64_t>(&value)) return std::to_string(*n);
  if (const auto* word = std::get_if<std::string>(&value)) return *word;
  const double number = std::get<double>(value);
  if (!std::isfinite(number)) return format_number(number);
  // The shortest digits that read back as the same double.
  std::array<char, 32> buffer{};
  const auto [end, error] = std::to_chars(buffer.data(), buffer.data() + buffer.size(), number);
  FLATLINE_CHECK(error == std::errc(), "a number fits in 32 characters");
  return {buffer.data(), end};
}

Result<Setting> read_setting(
    const DetectorInfo& info,
    std::initializer_list<std::pair<std::string_view, std::string_view>> values) {
  Setting setting;
  std::vector<std::string> names;
  for (const ParameterInfo& parameter : info.parameters) {
    setting.push_back(parameter.default_value);
    names.push_back(parameter.name);
  }
  Problems problems;
  const auto add = [&](std::string_view name, Problem problem) {
    problem.pointer = info.name + "." + std::string(name);
    problems.push_back(std::move(problem));
  };
  std::vector<bool> tried(names.size());
  for (const auto& [name, text] : values) {
    const auto found = std::find(names.begin(), names.end(), name);
    if (found == names.end()) {
      Problem problem;
      problem.message = "unknown parameter";
      problem.suggestion = nearest_name(name, names);
      add(name, std::move(problem));
      continue;
    }
    const auto i = static_cast<std::size_t>(found - names.begin());
    tried[i] = true;
    auto value = parse_value(info.parameters[i], text);
    if (value.ok()) {
      setting[i] = std::move(value).value();
    } else {
      add(name, value.problems().front());
    }
  }
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (setting[i] || tried[i] || info.parameters[i].optional) continue;
    Problem problem;
    problem.message = "a value is missing";
    problem.expected = expectation(info.parameters[i]);
    add(names[i], std::move(problem));
  }
  if (!problems.empty()) return problems;
  return setting;
}

bool share_family(const DetectorInfo& info, const Setting& a, const Setting& b) {
  const Entry& entry = entry_of(info);
  const std::size_t size = info.parameters.size();
  FLATLINE_CHECK(a.size() == size && b.size() == size, "a setting has a place per parameter");
  for (std::size_t i = 0; i < size; ++i) {
    if (a[i] == b[i]) continue;
    // Plug-ins say nothing of what their parameters do.
    const Effect effect = entry.parameters.empty() ? Effect::kind : entry.parameters[i].effect;
    if (effect == Effect::kind) return false;
    if (effect == Effect::estimator && !entry.has_estimator_each) return false;
  }
  return true;
}

std::optional<Problem> check_setting(const DetectorInfo& info, const Setting& setting,
                                     const Surroundings& surroundings) {
  const Entry& entry = entry_of(info);
  if (!entry.check) return std::nullopt;
  return entry.check(entry.info, setting, surroundings);
}

std::unique_ptr<Family> make_family(const DetectorInfo& info, std::span<const Setting> settings,
                                    const Surroundings& surroundings) {
  return make_family(info, settings, surroundings, Ties::in_time);
}

std::unique_ptr<Family> make_family(const DetectorInfo& info, std::span<const Setting> settings,
                                    const Surroundings& surroundings, Ties ties) {
  FLATLINE_CHECK(!settings.empty(), "a family has at least one setting");
  const Entry& entry = entry_of(info);
  for (const Setting& setting : settings) {
    FLATLINE_CHECK(share_family(info, settings.front(), setting), "a family's settings share");
  }
  FLATLINE_CHECK(!info.needs_interval || surroundings.heartbeat_interval.ns > 0,
                 "this detector needs the heartbeat interval");
  return entry.make({entry, settings, surroundings, ties});
}

bool outgrows_jitter(const DetectorInfo& info, const Setting& setting) {
  const Entry& entry = entry_of(info);
  return entry.outgrows_jitter != nullptr && entry.outgrows_jitter({info, setting});
}

}  // namespace flatline::detect
