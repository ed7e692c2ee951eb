// What happens after a crash, step by step, with the product's settings as they are.

#include <cmath>
#include <optional>

#include "flatline/scenario/scenario.hpp"
#include "scenario/node.hpp"
#include "systems/product.hpp"

namespace flatline::systems {
namespace {

// Whether the results have a row of this state.
std::optional<Problem> flaw_of_state(const std::string& state, const scenario::Scenario& scenario) {
  Problem problem;
  problem.message = "no row of the results is called " + scenario::in_quotes(state);
  if (!scenario.team) {
    problem.expected = "no key \"state\": only members that act on what they find have such rows";
    return problem;
  }
  for (const State one : scenario.team->verdicts().states) {
    if (name_of(one) == state) return std::nullopt;
    problem.expected += (problem.expected.empty() ? "one of " : ", ") + std::string(name_of(one));
  }
  return problem;
}

}  // namespace

Problems problems_of_chain(const Product& product, const scenario::Document& scenario) {
  Problems problems;
  const auto blame = [&](std::size_t step, Problem problem, const std::string& below) {
    problem.pointer = "/chain/" + std::to_string(step) + below;
    problems.push_back(std::move(problem));
  };
  const auto read = scenario::read_scenario(scenario, "");
  for (std::size_t i = 0; i < product.chain.size(); ++i) {
    const Step& step = product.chain[i];
    const bool is_of_heartbeats = step.stage.name == "heartbeat" || step.stage.name == "transport";
    if (is_of_heartbeats && !step.stage.acts && read.value().team) {
      Problem problem;
      problem.message = "where members act on what they find, this step cannot be told apart";
      problem.expected = "a chain that begins with \"grace\"";
      blame(i, std::move(problem), "/stage");
    }
    if (!step.stage.state.empty()) {
      if (auto flaw = flaw_of_state(step.stage.state, read.value()))
        blame(i, std::move(*flaw), "/state");
    }
    scenario::Document shorter = scenario;
    for (const auto& [pointer, value] : step.cut) {
      const auto changed = shorter.with(pointer, value, product.name);
      if (changed.ok()) shorter = changed.value();
      if (!changed.ok()) blame(i, changed.problems().front(), "/without");
    }
    if (step.cut.empty()) continue;
    if (const auto cut = scenario::read_scenario(shorter, ""); !cut.ok())
      blame(i, cut.problems().front(), "/without");
  }
  return problems;
}

std::vector<Stage> System::chain() const {
  const Settings settings(*product_, release_, values_);
  const auto time = [&](const Quantity& quantity) {
    return Duration{std::llround(settings.amount(quantity))};
  };
  std::vector<Stage> out;
  for (const Step& step : product_->chain) {
    Stage& stage = out.emplace_back(step.stage);
    for (const auto& [pointer, value] : step.cut) stage.without.push_back(pointer + "=" + value);
    stage.least = time(step.least);
    stage.most = time(step.most);
    const auto& setting = step.most.of ? step.most.of : step.least.of;
    if (stage.source.empty() && setting) stage.source = product_->facts[*setting].name;
  }
  return out;
}

std::vector<Case> System::cases() const {
  const Settings settings(*product_, release_, values_);
  std::vector<Case> out;
  for (std::size_t i = 0; i < values_.size() && out.empty(); ++i) {
    if (values_[i]) continue;
    bool differs = false;
    for (const FactCase& one : product_->facts[i].cases) {
      System& system = out.emplace_back(Case{one.name, one.title, *this}).system;
      if (settings.amount(one.amount) == settings.usual(i)) continue;
      system.values_[i] = settings.amount(one.amount);
      differs = true;
    }
    if (!differs) out.clear();
  }
  return out;
}

Duration System::back_after() const {
  return {std::llround(Settings(*product_, release_, values_).amount(product_->back_after))};
}

}  // namespace flatline::systems
