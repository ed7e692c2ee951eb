#pragma once
// What each detector's source file gives to the table of detectors: its description, its parameters
// with what each of them does, and how it is made.

#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "detect/ties.hpp"
#include "flatline/detect/detector.hpp"
#include "flatline/detect/registry.hpp"

namespace flatline::detect {

/// Lower than any heartbeat's number: for detectors that have seen none.
inline constexpr SeqNo kNoSeq{std::numeric_limits<std::int64_t>::min()};

/// Largest window that any detector takes: bounds memory (8 MB a channel) and the fixed-point sums.
inline constexpr std::int64_t kLargestWindow = 1'000'000;

/// Largest phi threshold; with kLongestTime it keeps every product of the deadlines inside 127
/// bits.
inline constexpr double kLargestThreshold = 10'000;

/// Limits of durations, in seconds.
inline constexpr double kOneMillisecond = 1e-3;
inline constexpr double kOneDay = 86'400;

/// What a parameter does. Settings that differ only in the last three share an estimator.
enum class Effect : std::uint8_t {
  kind,       ///< It says which of several estimators there is: who differs in it shares nothing.
  estimator,  ///< The estimator is made with it.
  shift,      ///< It is added to the deadline.
  factor,     ///< It says how many slopes the deadline lies beyond the base of its line.
  rule        ///< The estimator's Rule reads it: which line, or which deadline, the setting has.
};

/// A row of a table of parameters: Parameter::duration("timeout", "...").above(0).shift().
class Parameter {
 public:
  static Parameter duration(std::string name, std::string help) {
    return {ParameterType::duration, std::move(name), std::move(help)};
  }
  static Parameter number(std::string name, std::string help) {
    return {ParameterType::number, std::move(name), std::move(help)};
  }
  static Parameter count(std::string name, std::string help) {
    return {ParameterType::count, std::move(name), std::move(help)};
  }
  static Parameter choice(std::string name, std::vector<std::string> words, std::string help) {
    Parameter parameter(ParameterType::choice, std::move(name), std::move(help));
    parameter.info.choices = std::move(words);
    return parameter;
  }
  /// A count of samples that are kept: until it has seen them, the detector is not warm.
  static Parameter samples(std::string name, std::string help) {
    Parameter parameter =
        count(std::move(name), std::move(help)).from(1).to(static_cast<double>(kLargestWindow));
    parameter.info.samples = true;
    return parameter;
  }
  /// "window": how many samples the estimator keeps.
  static Parameter window(std::string help) {
    return samples("window", std::move(help)).by_default(std::int64_t{1000});
  }
  /// "threshold": the level at which the process is suspected; unless `help` says otherwise, phi.
  static Parameter threshold(std::string help =
                                 "Suspicion level at which the process is suspected (Phi): if the "
                                 "model were true, one judgement in 10^threshold would be wrong.") {
    return number("threshold", std::move(help)).dial().above(0).to(kLargestThreshold);
  }

  /// Limits, in seconds for durations.
  Parameter&& above(double limit) && {
    info.min = limit;
    info.min_exclusive = true;
    return std::move(*this);
  }
  Parameter&& from(double limit) && {
    info.min = limit;
    return std::move(*this);
  }
  Parameter&& to(double limit) && {
    info.max = limit;
    return std::move(*this);
  }
  Parameter&& by_default(Value value) && {
    info.default_value = std::move(value);
    return std::move(*this);
  }
  Parameter&& may_be_absent() && {
    info.optional = true;
    return std::move(*this);
  }

  /// The search keeps to this range, although the simulation takes more.
  Parameter&& in_product(double min, double max) && {
    info.product_min = min;
    info.product_max = max;
    return std::move(*this);
  }
  /// The one that is turned to have the detector act later and err less.
  Parameter&& dial() && {
    info.dial = true;
    return std::move(*this);
  }

  /// What it does (see Effect); if nothing is said, the estimator is made with it.
  Parameter&& kind() && { return std::move(*this).does(Effect::kind); }
  Parameter&& shift() && { return std::move(*this).does(Effect::shift); }
  Parameter&& rule() && { return std::move(*this).does(Effect::rule); }
  /// `slopes` makes the factor of the value.
  Parameter&& factor(double (*slopes)(double value)) && {
    factor_of = slopes;
    return std::move(*this).does(Effect::factor);
  }

  ParameterInfo info;
  Effect effect = Effect::estimator;
  double (*factor_of)(double value) = nullptr;

 private:
  Parameter(ParameterType type, std::string name, std::string help) {
    info.name = std::move(name);
    info.type = type;
    info.help = std::move(help);
  }
  Parameter&& does(Effect what) && {
    effect = what;
    return std::move(*this);
  }
};

/// Reads a setting's values by parameter name.
class SettingReader {
 public:
  SettingReader(const DetectorInfo& info, const Setting& setting, const Surroundings& around = {},
                Ties ties = Ties::in_time)
      : info_(info), setting_(setting), surroundings_(around), ties_(ties) {}

  [[nodiscard]] Duration duration(std::string_view name) const {
    return std::get<Duration>(required(name));
  }
  [[nodiscard]] double number(std::string_view name) const {
    return std::get<double>(required(name));
  }
  [[nodiscard]] std::int64_t count(std::string_view name) const {
    return std::get<std::int64_t>(required(name));
  }
  [[nodiscard]] const std::string& choice(std::string_view name) const {
    return std::get<std::string>(required(name));
  }
  [[nodiscard]] std::optional<Duration> optional_duration(std::string_view name) const {
    const auto& value = find(name);
    if (!value) return std::nullopt;
    return std::get<Duration>(*value);
  }
  [[nodiscard]] std::optional<std::int64_t> optional_count(std::string_view name) const {
    const auto& value = find(name);
    if (!value) return std::nullopt;
    return std::get<std::int64_t>(*value);
  }
  [[nodiscard]] const Surroundings& surroundings() const { return surroundings_; }
  [[nodiscard]] Ties ties() const { return ties_; }

 private:
  [[nodiscard]] const std::optional<Value>& find(std::string_view name) const;
  [[nodiscard]] const Value& required(std::string_view name) const;

  const DetectorInfo& info_;
  const Setting& setting_;
  Surroundings surroundings_;
  Ties ties_;
};

struct Entry;

/// What a family is asked for: settings that share an estimator.
struct Order {
  const Entry& entry;
  std::span<const Setting> settings;
  const Surroundings& surroundings;
  Ties ties = Ties::in_time;

  [[nodiscard]] SettingReader reader(std::size_t i) const;
  /// What the parameters that shift, and the one that is a factor, come to for setting `i`.
  [[nodiscard]] Duration shift(std::size_t i) const;
  [[nodiscard]] std::int64_t factor(std::size_t i) const;  ///< 2^-32.
};

/// One row of the table of detectors.
struct Entry {
  DetectorInfo info;  ///< The registry copies its parameters from the next line.
  std::vector<Parameter> parameters;
  bool has_estimator_each = false;  ///< A family has one for each setting (family_of_each.hpp).
  std::function<std::unique_ptr<Family>(const Order& order)> make;
  /// What is wrong with a setting whose values are right one by one; empty: nothing ever is.
  std::function<std::optional<Problem>(const DetectorInfo& info, const Setting& setting,
                                       const Surroundings& surroundings)>
      check;
  /// See outgrows_jitter(); null: no setting does. It may read no shift and no factor.
  bool (*outgrows_jitter)(const SettingReader& setting) = nullptr;
};

/// Adds a row to the table (see plugin.hpp for when this may be done). Fails if the name is taken
/// or the table is full.
Result<const DetectorInfo*> add_entry(Entry entry);

}  // namespace flatline::detect
