// The settings of a product worked out: defaults, ranges, and what they mean in the scenario.

#include <algorithm>
#include <cmath>
#include <format>

#include "base/text.hpp"
#include "base/words.hpp"
#include "scenario/node.hpp"
#include "systems/beyond_simulation.hpp"
#include "systems/product.hpp"

namespace flatline::systems {

namespace {

double cut_to(double step, double value) {
  constexpr double kRounding = 1e-6;
  return step > 0 ? std::floor(value / step + kRounding) * step : value;
}

// Whether the bound clamps the value. One that refers to a later parameter refuses it instead.
bool clamps(const Product& product, std::size_t fact, const Bound& bound) {
  return product.facts[fact].is_clamped && (!bound.at.of || *bound.at.of < fact);
}

}  // namespace

double Settings::worked_out(const Formula& formula) const {
  return formula.value(
      [&](std::size_t fact, bool as_asked) { return as_asked ? asked(fact) : granted(fact); });
}

double Settings::amount(const Quantity& quantity) const {
  if (quantity.formula) return cut_to(step_of(quantity.unit), worked_out(*quantity.formula));
  return quantity.of ? quantity.value * granted(*quantity.of) : quantity.value;
}

double Settings::usual(std::size_t fact) const {
  const std::vector<Quantity>& usual = product_.facts[fact].usual;
  double largest = 0;
  for (const FactCase& one : product_.facts[fact].cases)
    largest = std::max(largest, amount(one.amount));
  if (usual.size() == 1) return std::max(largest, amount(usual.front()));
  return amount(
      usual[product_.profile ? static_cast<std::size_t>(granted(*product_.profile)) : release_]);
}

double Settings::asked(std::size_t fact) const {
  return given_[fact] ? *given_[fact] : usual(fact);
}

double Settings::granted(std::size_t fact) const {
  if (granted_[fact]) return *granted_[fact];
  const Fact& about = product_.facts[fact];
  double value = asked(fact);
  for (const Bound& bound : about.bounds) {
    if (!clamps(product_, fact, bound)) continue;
    value = bound.is_upper ? std::min(value, amount(bound.at)) : std::max(value, amount(bound.at));
  }
  if (about.step) {
    const double step = amount(*about.step);
    value = about.rounding == Fact::Rounding::up
                ? -cut_to(step, -value)
                : cut_to(step, value + (about.rounding == Fact::Rounding::nearest ? step / 2 : 0));
  }
  granted_[fact] = value;
  return value;
}

const Bound* Settings::broken(std::size_t fact) const {
  for (const Bound& bound : product_.facts[fact].bounds) {
    const double beyond = (asked(fact) - amount(bound.at)) * (bound.is_upper ? 1 : -1);
    if (beyond > 0 || (beyond == 0 && !bound.is_allowed)) return &bound;
  }
  return nullptr;
}

std::string Settings::text(const Fact& fact, const Quantity& quantity) const {
  const std::string value = format_amount(fact, amount(quantity));
  if (quantity.formula) return quantity.means + " (" + value + ")";
  if (!quantity.of) return value;
  const std::string& other = product_.facts[*quantity.of].name;
  const std::string times = quantity.value == 1 ? "" : format_number(quantity.value, 3) + " times ";
  return times + other + " (" + value + ")";
}

std::string Settings::allowed(const Fact& fact) const {
  std::string out;
  for (const Bound& bound : fact.bounds) {
    const bool is_span = bound.is_upper && bound.is_allowed && out.starts_with("at least ");
    if (is_span) {
      out = out.substr(std::string_view("at least ").size()) + " to ";
    } else {
      out += (out.empty() ? "" : ", ") +
             std::string(bound.is_upper ? (bound.is_allowed ? "at most " : "below ")
                                        : (bound.is_allowed ? "at least " : "above "));
    }
    out += text(fact, bound.at);
  }
  return out;
}

std::string Settings::range(std::size_t fact) const {
  const Fact& about = product_.facts[fact];
  if (about.unit == Unit::word) return joined(about.words, " or ");
  const std::string inside = allowed(about);
  if (inside.empty()) return "any";
  if (!about.is_clamped) return inside;
  return std::format("{}; {} are silently brought back to that", inside,
                     clamps(product_, fact, about.bounds.front()) ? "others" : "higher ones");
}

Problems Settings::refusals() const {
  Problems problems;
  Problems of_defaults;  // They follow from what was given, and may be gone when that is right.
  for (std::size_t i = 0; i < product_.facts.size(); ++i) {
    const Fact& fact = product_.facts[i];
    // No value can be brought back to an end that is itself left out.
    if (broken(i) == nullptr || (clamps(product_, i, *broken(i)) && broken(i)->is_allowed))
      continue;
    const std::string what =
        fact.name + " " + format_amount(fact, asked(i)) + (given_[i] ? "" : ", the default, then");
    Problem problem = beyond_simulation(what, allowed(fact));
    const bool is_own_limit =
        fact.has_own_limit && broken(i)->is_upper && !broken(i)->at.of && !broken(i)->at.formula;
    if (!is_own_limit)
      problem = file_problem("", product_.name + " does not take " + what, allowed(fact));
    (given_[i] ? problems : of_defaults).push_back(std::move(problem));
  }
  const auto kind = product_.machines ? product_.machines->place : std::nullopt;
  if (kind && is_given(*kind) && has_own_pauses()) {
    problems.emplace_back().message = "pause_every and pause_length replace the machines";
    problems.back().expected = "either machines, or pause_every and pause_length";
  }
  if (product_.stand_in && is_given(*product_.stand_in) && is_given(product_.dial_place)) {
    const std::string& count = product_.facts[*product_.stand_in].name;
    problems.emplace_back().message =
        std::format("{} and {} both say how long to wait", product_.dial.name, count);
    problems.back().expected = "only one of them";
  }
  return problems.empty() ? of_defaults : problems;
}

std::vector<std::string> Settings::remarks() const {
  std::vector<std::string> out;
  for (std::size_t i = 0; i < product_.facts.size(); ++i) {
    const Fact& fact = product_.facts[i];
    const Bound* bound = fact.is_clamped ? broken(i) : nullptr;
    if (bound == nullptr && fact.step && granted(i) != asked(i))
      out.push_back(fact.name + " " + format_amount(fact, asked(i)) +
                    (granted(i) < asked(i) ? " is cut" : " is rounded up") +
                    " to a whole multiple of " + text(fact, *fact.step) + ": " +
                    format_amount(fact, granted(i)) + " is granted.");
    if (bound == nullptr) continue;
    out.push_back(fact.name + " " + format_amount(fact, asked(i)) + " is " +
                  (asked(i) > granted(i) ? "more" : "less") + " than " + text(fact, bound->at) +
                  ": " + format_amount(fact, granted(i)) + " is granted.");
  }
  return out;
}

std::string Settings::text_of(std::size_t fact, const Target& target) const {
  if (!target.first_of.empty()) return first_nodes(fact, target);
  double value = (target.formula ? worked_out(*target.formula) : granted(fact)) * target.times;
  if (target.times_of) value *= granted(*target.times_of);
  if (target.plus) value += granted(*target.plus);
  if (target.most) value = std::min(value, *target.most);
  // A count may decide how long something takes.
  Fact time;
  time.unit = Unit::time;
  const bool is_a_time = target.formula && target.formula->is_time();
  return target.prefix + scenario_text(is_a_time ? time : product_.facts[fact], value);
}

std::vector<Place> Settings::places(std::size_t fact) const {
  std::vector<Place> out;
  for (std::size_t i = 0; i < product_.facts.size(); ++i) {
    if (product_.facts[i].only_if_set && !given_[i]) continue;
    for (const Target& target : product_.facts[i].sets) {
      if (i == fact || target.times_of == fact) out.push_back({target.pointer, text_of(i, target)});
    }
  }
  return out;
}

Result<scenario::Document> Settings::scenario() const {
  scenario::Document document = product_.scenario;
  const auto write = [&](const Place& place) -> Problems {
    auto changed = document.with(place.pointer, place.value, product_.name);
    if (!changed.ok()) return changed.problems();
    document = std::move(changed).value();
    return {};
  };
  Problems problems = write({"/name", product_.name});
  if (const std::vector<std::string> added = stops(); !added.empty()) {
    std::string faults;
    if (const scenario::Node* own = document.root().find("faults")) {
      for (const scenario::Member& fault : own->members)
        faults += scenario::json_of(fault.value) + ",";
    }
    problems = write({"/faults", std::format("[{}{}]", faults, joined_by(added, ","))});
  }
  for (std::size_t i = 0; i < product_.facts.size(); ++i) {
    // The profile in the scenario brings them, also where an axis changes it.
    if (follows_profile(i) && !given_[i]) continue;
    for (const Place& place : places(i)) {
      for (Problem& problem : write(place)) problems.push_back(std::move(problem));
    }
  }
  if (!problems.empty()) return problems;
  return document;
}

}  // namespace flatline::systems
