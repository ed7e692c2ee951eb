// Files of products, as scenarios/systems holds them.

#include "systems/system.hpp"

#include "flatline/scenario/scenario.hpp"
#include "support/fuzz.hpp"

using namespace flatline;
using namespace flatline::fuzz;

namespace {

void check_scenario(const systems::System& system) {
  const auto document = scenario::Document::parse(system.scenario(), "scenario");
  expect(document.ok(), "a product's scenario is JSON", system.scenario());
  const auto scenario = scenario::read_scenario(document.value(), "");
  // With its defaults it was read before; other settings it may refuse.
  if (!scenario) expect_words(scenario.problems());
}

void check_settings(const systems::System& system) {
  std::vector<std::pair<std::string, std::string>> all;
  for (const systems::Parameter& parameter : system.parameters()) {
    expect(system.has(parameter.name), "a product knows its settings", parameter.name);
    for (const systems::Place& place : system.places(parameter.name))
      expect(!place.pointer.empty(), "a setting has a place", parameter.name);
    all.emplace_back(parameter.name, parameter.value);
    const auto changed = system.with(parameter.name, "7");
    if (!changed) {
      expect_words(changed.problems());
    } else {
      for (const std::string& remark : changed.value().remarks())
        expect(!remark.empty(), "a remark says something");
      check_scenario(changed.value());
    }
  }
  const auto same = system.with(all);
  if (!same) expect_words(same.problems());
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto read = systems::System::parse(fuzz::text_of(data, size), "p.json");
  if (!read) {
    expect_words(read.problems());
    return 0;
  }
  const systems::System& system = read.value();
  check_scenario(system);
  check_settings(system);
  expect(system.snippet({"a comment"}).find("a comment\n") != std::string::npos,
         "lines to paste say what they are");
  expect(!system.dial_defaults().empty(), "a dial has a default");
  const auto dialled = system.dialled(system.dial_value());
  if (dialled) check_scenario(*dialled);
  return 0;
}
