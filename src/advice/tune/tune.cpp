#include "tune/tune.hpp"

#include <algorithm>

#include "scenario/node_sample.hpp"
#include "story/story.hpp"
#include "sweep/dial.hpp"
#include "tune/advice.hpp"

namespace flatline::study {

std::optional<scenario::Evidence> TuneRequest::evidence() const {
  if (plans.size() == 1) return base().evidence;
  scenario::Evidence all;
  for (const sweep::Plan& plan : plans) {
    all.record += plan.base.evidence->record;
    all.worth += plan.base.evidence->worth;
    all.heartbeats += plan.base.evidence->heartbeats;
  }
  all.rarest_per_hour = scenario::rarest_per_hour(all.record.seconds());
  return all;
}

std::size_t TuneRequest::nodes() const {
  return cluster.value_or(plans.size() * watched_in_all(base()));
}

bool is_dial(const loading::LoadedScenario& loaded, const std::string& key) {
  if (const auto product = product_of(loaded); product && product->has(key))
    return product->dial().name == key;
  const auto places = loaded.document.places(key);
  if (!places.ok()) return false;
  for (const scenario::DetectorEntry& entry : loaded.scenario.detectors) {
    const auto dial = sweep::dial_of(*entry.info);
    if (dial && places.value().front().ends_with("/" + entry.info->name + "/" +
                                                 entry.info->parameters[*dial].name))
      return true;
  }
  return false;
}

const Candidate* Advice::now() const {
  const auto found = std::ranges::find_if(candidates, &Candidate::is_now);
  return found == candidates.end() ? nullptr : &*found;
}

bool Advice::judges_alarms() const {
  return costs || std::ranges::any_of(targets, &scenario::Target::is_rate);
}

const systems::System* Advice::system() const {
  const std::optional<systems::System>& one = candidates[chosen.value_or(base.value_or(0))].system;
  return one ? &*one : nullptr;
}

Shipping shipping_of(const systems::System& system) {
  const auto shipped = system.shipped();
  if (!shipped) return Shipping::unknown;
  const double value = sweep::size_of(system.dial_value());
  if (value < sweep::size_of(shipped->values.front())) return Shipping::below;
  return value > sweep::size_of(shipped->values.back()) ? Shipping::above : Shipping::within;
}

const char* name_of(Shipping shipping) {
  constexpr std::array kNames{"unknown", "within", "below", "above"};
  return kNames.at(static_cast<std::size_t>(shipping));
}

report::Answer tune(const TuneRequest& request) {
  const Advice advice = advise(request);
  report::Answer answer = answer_of(advice);
  if (advice.basis == Basis::scenario && advice.is_on_page && request.plans.size() == 1) {
    std::string text = "The scenario:";
    for (const std::string& line : story::simulated_in(request.plans.front())) text += " " + line;
    answer.page.facts.push_back(std::move(text));
  }
  return answer;
}

}  // namespace flatline::study
