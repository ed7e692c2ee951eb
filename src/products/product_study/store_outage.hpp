// Which outage of its store the holder of a lease survives.
#pragma once

#include <algorithm>
#include <optional>
#include <string>

#include "product_study/tolerance.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// Whether the holder asks the other members when its store is away, as Patroni can.
inline bool outlasts_store(const systems::System& system) {
  return std::ranges::any_of(system.parameters(), [](const systems::Parameter& one) {
    return one.name == "failsafe_mode" && one.value == "true";
  });
}

/// `gaps` is System::gaps_sentence(). Adds that no simulated holder asks the other members.
inline std::string with_failsafe_gap(const systems::System& system, const std::string& gaps) {
  if (!outlasts_store(system)) return gaps;
  return (gaps.empty() ? "Not simulated:" : gaps) +
         " Patroni's failsafe_mode. A primary that reaches all members keeps its role while the "
         "store is away, but here it loses it.";
}

/// Nothing unless the scenario has a lease that an outage ends. At worst, an outage begins just
/// when a renewal is due.
inline std::optional<double> survived_outage_s(const scenario::Scenario& scenario,
                                               const std::optional<systems::System>& system) {
  const auto* lease = std::get_if<protocol::LeaseSettings>(&scenario.watch);
  if (lease == nullptr || (system && outlasts_store(*system))) return std::nullopt;
  const Duration period = lease->pace();
  Duration tried = period * ((lease->holding().ns - 1) / period.ns);  // until the last retry
  // client-go counts its deadline from that renewal, and the others from the one before. Patroni,
  // which also renews after a pause, retries without a break.
  if (lease->product != protocol::LeaseSettings::Product::client_go)
    tried = (lease->after_pause == protocol::LeaseSettings::AfterPause::renews ? lease->holding()
                                                                               : tried) -
            period;
  return std::max(Duration{}, std::min(tried, lease->ttl - period)).seconds();
}

/// The tolerance of a silence that may strike the holder or the store.
inline Tolerance with_store_outage(const Tolerance& pauses, std::optional<double> outage_s) {
  if (!outage_s || pauses.survives_s().value_or(*outage_s) < *outage_s) return pauses;
  return {{{*outage_s, 0, 0}, {*outage_s, 1, 1}}};
}

}  // namespace flatline::study
