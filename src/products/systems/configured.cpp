// The parts of System that deal with configuration files.

#include <algorithm>

#include "base/text.hpp"
#include "base/words.hpp"
#include "systems/beyond_simulation.hpp"
#include "systems/product.hpp"

namespace flatline::systems {
namespace {

constexpr std::string_view kDecimals = "0123456789";

// Whether this key of a scenario only controls a node's return or the retry of a failover.
bool comes_after_verdict(const std::string& pointer) {
  return pointer.ends_with("/health_check/rise") || pointer.ends_with("/quorum/failover_timeout");
}

std::vector<std::string> what_decides(const Product& product, const Settings& settings) {
  std::vector<std::string> out;
  for (std::size_t i = 0; i < product.facts.size(); ++i) {
    for (const Place& place : settings.places(i)) {
      if (!comes_after_verdict(place.pointer)) out.push_back(place.pointer + "=" + place.value);
    }
    for (const FactCase& one : product.facts[i].cases)
      out.push_back(format_amount(product.facts[i], settings.amount(one.amount)));
  }
  // The verdict may need time to reach the application.
  for (const Step& step : product.chain) {
    if (step.stage.delays_verdict()) out.push_back(std::to_string(settings.amount(step.most)));
  }
  return out;
}

// The form that the product expects, if it cannot read this value. Otherwise empty.
std::string expected_by(const config::Way& way, const Fact& fact, const std::string& value) {
  const bool is_number = parse_number(value).ok();
  const std::size_t digits =
      std::min(value.size(), value.find_first_not_of(kDecimals, value.starts_with('+') ? 1 : 0));
  if (!way.whole_with.empty() && is_time(fact.unit) && !(is_number && digits == value.size())) {
    const std::string unit = lower_case(plain_blanks(value.substr(digits)));
    if (std::count(way.whole_with.begin(), way.whole_with.end(), unit) == 0)
      return "a whole number with one of the units " + joined(way.whole_with, " or ");
  }
  if (way.units != config::Units::refused) return "";
  if (fact.unit == Unit::count && digits < value.size()) return "a whole number";
  if (fact.unit != Unit::ms && fact.unit != Unit::s) return "";
  const std::string unit = fact.unit == Unit::ms ? "milliseconds" : "seconds";
  if (!is_number) return "a number of " + unit + ", without a unit";
  return fact.has_fractions || digits == value.size() ? ""
                                                      : "a whole number of " + unit + ", in digits";
}

}  // namespace

std::vector<config::Way> System::ways() const {
  std::vector<config::Way> out = product_->ways;
  if (!product_->profile) return out;
  constexpr std::string_view kProfile = "{profile}";
  const std::size_t place = *product_->profile;
  const std::string word =
      format_amount(product_->facts[place], Settings(*product_, release_, values_).granted(place));
  for (config::Way& way : out) {
    for (std::string& under : way.under) {
      if (const std::size_t at = under.find(kProfile); at != std::string::npos)
        under.replace(at, kProfile.size(), word);
    }
  }
  return out;
}

std::vector<std::string> System::gaps_of_setting() const {
  const Settings settings(*product_, release_, values_);
  std::vector<std::string> out;
  for (const Gap& gap : product_->gaps) {
    for (std::size_t i = 0; !gap.remark_with.empty() && i < product_->facts.size(); ++i) {
      const Fact& fact = product_->facts[i];
      if (gap.remark_with == fact.name + "=" + format_amount(fact, settings.granted(i)))
        out.push_back(gap.text);
    }
  }
  return out;
}

bool System::has_own_ways() const {
  return product_->has_own_ways;
}
const std::vector<std::string>& System::known_by() const {
  return product_->known_by;
}
const Metrics& System::metrics() const {
  return product_->metrics;
}

std::vector<config::Wanted> System::wanted() const {
  std::vector<config::Wanted> out;
  const std::vector<Parameter> all = parameters();
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto names_it = [&](const config::Way& way) {
      return std::any_of(way.names.begin(), way.names.end(),
                         [&](const auto& pair) { return pair.first == all[i].name; });
    };
    if (all[i].is_setting || std::any_of(product_->ways.begin(), product_->ways.end(), names_it))
      out.push_back({all[i].name, product_->facts[i].words, i == product_->dial_place});
  }
  return out;
}

bool System::decides(std::string_view parameter) const {
  const auto place = product_->place_of(parameter);
  if (!place) return true;
  const Fact& fact = product_->facts[*place];
  if (fact.unit == Unit::word) return true;
  const Settings now(*product_, release_, values_);
  const std::vector<std::string> before = what_decides(*product_, now);
  constexpr double kFar = 100;
  for (const double amount :
       {step_of(fact.unit), kFar * (now.asked(*place) + step_of(fact.unit))}) {
    std::vector<std::optional<double>> values = values_;
    values[*place] = amount;
    if (what_decides(*product_, Settings(*product_, release_, values)) != before) return true;
  }
  return false;
}

std::vector<std::string> System::ends(std::string_view parameter) const {
  const auto place = product_->place_of(parameter);
  if (!place) return {};
  const Fact& fact = product_->facts[*place];
  if (fact.is_switch()) return fact.words;
  const Settings now(*product_, release_, values_);
  std::optional<double> least, most;
  for (const Bound& bound : fact.bounds) {
    const double inside = bound.is_allowed ? 0 : step_of(fact.unit), end = now.amount(bound.at);
    if (bound.is_upper) most = std::min(most.value_or(end), end - inside);
    if (!bound.is_upper) least = std::max(least.value_or(end), end + inside);
  }
  if (!least || !most) return {};
  return {format_amount(fact, *least), format_amount(fact, *most)};
}

Result<std::string> System::value_in(const config::Way& way, const config::Given& given) const {
  const auto place = product_->place_of(given.name);
  if (!place) return given.value;
  const Fact& fact = product_->facts[*place];
  std::string value = given.value;
  const auto refusal = [&](const std::string& expected) {
    return Problem{given.file, given.line,
                   "",         given.name + ": \"" + given.value + "\" is no value for it",
                   expected,   ""};
  };
  if (!given.refusal.empty()) return refusal(given.refusal);
  if (const std::string expected = expected_by(way, fact, value); !expected.empty())
    return refusal(expected);
  if (way.units == config::Units::ignored) {
    value.erase(std::min(value.size(), value.find_first_not_of(kDecimals)));
  }
  if (parse_number(value).ok()) {
    for (const auto& [name, unit] : way.bare) value += name == given.name ? unit : "";
  }
  const auto amount = parse_amount(fact, value);
  if (amount.ok()) return value;
  const Problem& cause = amount.problems().front();
  Problem problem = refusal(cause.expected);
  if (is_beyond_simulation(cause)) {
    problem.message = beyond_simulation(given.name + " " + given.value, "").message;
    problem.kind = Problem::Kind::not_simulated;
  }
  return problem;
}

}  // namespace flatline::systems
