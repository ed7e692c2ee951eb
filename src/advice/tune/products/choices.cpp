// The values of a product's setting that --axis asks for.

#include <algorithm>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "base/text.hpp"
#include "product_study/load.hpp"
#include "product_study/product.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

// The setting of that name; one without a value for "version", which is none.
systems::Parameter parameter_of(const systems::System& system, const std::string& name) {
  for (systems::Parameter& one : system.parameters()) {
    if (one.name == name) return std::move(one);
  }
  return {};
}

struct Reference {
  std::string value, whose;
};

// What the values are held against: what runs now, else what the product comes with; both for who
// names a release.
std::vector<Reference> references_of(const systems::System& system, const std::string& name,
                                     const std::string& now, const std::vector<std::string>& set) {
  std::vector<Reference> out;
  if (now.starts_with(name + "=")) out.push_back({now.substr(name.size() + 1), "now"});
  const bool names_release = std::any_of(
      set.begin(), set.end(), [](const std::string& text) { return text.starts_with("version="); });
  const systems::Parameter parameter = parameter_of(system, name);
  // A version has no default.
  if (!parameter.name.empty() && (out.empty() || names_release))
    out.push_back({parameter.usual, "default"});
  return out;
}

// The product with this time on its dial, and with the settings that follow the dial.
std::optional<systems::System> dialled_to(const systems::System& product,
                                          const std::string& value) {
  if (!std::holds_alternative<Duration>(product.dial_value())) return std::nullopt;
  const std::string second = product.written(seconds(1));
  const char* const unit = !parse_number(value) ? ""
                           : second == "1"      ? "s"
                           : second == "1000"   ? "ms"
                                                : "";
  const auto time = parse_duration(value + unit);
  auto out = time ? product.dialled(time.value()) : std::nullopt;
  return out && out->dial_value() == detect::Value(time.value()) ? out : std::nullopt;
}

bool can_be_read_twice(const std::string& input) {
  return is_system(input) || is_plain_file(input);
}

}  // namespace

std::vector<std::pair<std::string, systems::System>> along(const systems::System& product,
                                                           const std::string& axis) {
  const auto values = scenario::parse_axis(axis);
  if (!values.ok()) fail(kUsage, "--axis " + axis + ": " + values.problems().front().text());
  std::vector<std::pair<std::string, systems::System>> out;
  for (const std::string& value : values.value().values) {
    const std::string name = axis.substr(0, axis.find('='));
    auto system = product.with(name, value);
    if (const auto moved =
            system || name != product.dial().name ? std::nullopt : dialled_to(product, value))
      system = *moved;
    if (!system.ok()) fail(kUsage, "--axis " + axis + ": " + system.problems().front().text());
    out.emplace_back(value, system.value());
  }
  return out;
}

bool is_setting(const systems::System& system, const std::string& name) {
  const systems::Parameter parameter = parameter_of(system, name);
  return name == system.dial().name || (!parameter.name.empty() && parameter.is_setting);
}

std::vector<detect::Value> dial_values_of(const std::string& input, loading::Overrides& overrides) {
  if (overrides.axes.empty() || !can_be_read_twice(input)) return {};
  loading::Overrides rest = overrides;
  rest.axes.clear();
  const std::optional<systems::System> product = product_of(load(input, rest));
  if (!product) return {};
  loading::require_different_axes(overrides.axes);
  const auto axis = std::find_if(
      overrides.axes.begin(), overrides.axes.end(),
      [&](const std::string& text) { return text.starts_with(product->dial().name + "="); });
  if (axis == overrides.axes.end()) return {};
  std::vector<detect::Value> out;
  for (const auto& [value, system] : along(*product, *axis)) out.push_back(system.dial_value());
  overrides.axes.erase(axis);
  return out;
}

std::vector<Choice> choices_of(const std::string& input, loading::Overrides& overrides,
                               const std::string& now) {
  if (overrides.axes.size() != 1 || !can_be_read_twice(input)) return {};
  const std::string axis = overrides.axes.front();
  const std::string name = axis.substr(0, axis.find('='));
  const loading::Overrides given = overrides;
  loading::Overrides rest = overrides;
  rest.axes.clear();
  const std::optional<systems::System> product = product_of(load(input, rest));
  if (!product || !product->has(name)) return {};
  // What is the product's own has been taken in.
  (void)with_settings(*product, rest.set);
  std::vector<Choice> out;
  const auto add = [&](const systems::System& system, const std::string& value) {
    const loading::LoadedScenario one = load_text(system.scenario(), system.name(), {}, rest, system);
    out.push_back({name, value, "", system, plan_of(one, false)});
  };
  for (const auto& [value, system] : along(*product, axis)) add(system, value);
  overrides.axes.clear();
  for (const Reference& reference : references_of(*product, name, now, given.set)) {
    // With what else is set, the product may refuse its own default.
    const auto usual = product->with(name, reference.value);
    if (!usual.ok()) continue;
    // As the product writes it: "45s" and "45000ms" are one value.
    const std::string written = parameter_of(usual.value(), name).value;
    const auto same = std::find_if(out.begin(), out.end(), [&](const Choice& choice) {
      return parameter_of(choice.system, name).value == written;
    });
    if (same == out.end()) {
      add(usual.value(), reference.value);
      out.back().whose = reference.whose;
      out.back().is_asked = false;
    } else if (same->whose.empty()) {
      same->whose = reference.whose;
    }
  }
  return out;
}

}  // namespace flatline::study
