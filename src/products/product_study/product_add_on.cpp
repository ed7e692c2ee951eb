// Gives the core, which does not link the products, access to them (see loading/add_ons.hpp).

#include <memory>
#include <utility>

#include "base/text.hpp"
#include "loading/add_ons.hpp"
#include "product_study/cell_survival.hpp"
#include "product_study/load.hpp"
#include "product_study/product.hpp"
#include "product_study/product_folder.hpp"
#include "product_study/store_outage.hpp"
#include "product_study/tolerance.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

class SystemNotes final : public loading::ProductNotes {
 public:
  explicit SystemNotes(systems::System system) : system_(std::move(system)) {}

  [[nodiscard]] const systems::System& system() const { return system_; }
  [[nodiscard]] std::string name() const override { return system_.name(); }
  [[nodiscard]] std::string verdict_state() const override { return system_.dial().state; }
  [[nodiscard]] std::string gaps_in(const scenario::Scenario& scenario) const override {
    const auto is_loss = [](const scenario::Axis& axis) { return axis.name.ends_with("loss"); };
    const bool has_loss = world::any_link_rule(scenario.world, world::loses_messages) ||
                          std::ranges::any_of(scenario.sweep.axes, is_loss);
    return with_failsafe_gap(system_,
                             system_.gaps_sentence(has_loss, world::has_cuts(scenario.world)));
  }
  [[nodiscard]] std::vector<std::string> remarks() const override {
    std::vector<std::string> out = system_.remarks();
    for (const systems::Stage& stage : system_.chain()) {
      if (stage.delays_verdict() && stage.most.ns > 0)
        out.push_back(
            "The detection times leave out the last step, until the application learns of a crash "
            "(" +
            format_duration(stage.most) + "). tune and check add it.");
    }
    if (system_.over_network())
      out.emplace_back(
          "The other side gives up sooner after a cut or loss. Only tune and check allow for "
          "that.");
    return out;
  }
  [[nodiscard]] std::string assumptions(const std::vector<std::string>& set) const override {
    return study::assumptions(system_, set_besides(system_, set));
  }
  [[nodiscard]] std::string chain_text(std::size_t width) const override {
    return study::chain_text(system_, width);
  }

 private:
  systems::System system_;
};

}  // namespace

std::optional<systems::System> product_of(const loading::LoadedScenario& loaded) {
  if (!loaded.product) return std::nullopt;
  return dynamic_cast<const SystemNotes&>(*loaded.product).system();
}

loading::LoadedScenario with_product(loading::LoadedScenario loaded,
                                     std::optional<systems::System> system) {
  loaded.product = system ? std::make_shared<const SystemNotes>(*std::move(system)) : nullptr;
  return loaded;
}

}  // namespace flatline::study

namespace flatline::loading {

bool add_on::is_product_name(const std::string& name) {
  return systems::System::is_known(name);
}

LoadedScenario add_on::load(const std::string& given, const Overrides& overrides,
                            const std::string& folder) {
  return study::load_as_begun(given, folder, overrides);
}

std::string add_on::verdict_state(const results::Source& source) {
  const auto product = study::product_of(source);
  return product ? product->dial().state : "";
}

std::optional<double> add_on::pause_survived(const scenario::Scenario& scenario,
                                             const std::string& state,
                                             const sweep::Control& control) {
  return study::tolerance_of(scenario, state, study::Interruption::stop, {control}).survives_s();
}

std::optional<add_on::Survival> add_on::survival_in(const std::string& folder) {
  const auto cells = study::CellSurvival::of(folder);
  if (!cells) return std::nullopt;
  return Survival{[cells](std::int64_t cell) { return cells->text(cell); },
                  [cells](const results::TableLots& rows) { return cells->beside(rows); },
                  cells->left_out()};
}

}  // namespace flatline::loading
