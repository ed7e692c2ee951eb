// Makes the scenario that a results folder stores. It has all defaults written out, unless the
// axes would then give other worlds: "profile", for example, changes the defaults of its protocol.
#include <array>

#include "scenario/places.hpp"
#include "scenario/stored.hpp"
#include "sweep/planner.hpp"

namespace flatline::sweep {
namespace {

constexpr std::array kSections{"watch",     "link",   "links", "faults", "detectors",
                               "reconnect", "clocks", "zones", "places", "nodes"};

std::string text_of_world(const Result<World>& world) {
  return world ? scenario::resolved_without_texts(world.value().scenario) : "";
}

}  // namespace

void Planner::note_sample(const Choice& choice, const World& world) {
  constexpr std::size_t kMostValues = 16;  // A longer axis is a range, whose values act alike.
  bool is_new = false;
  for (std::size_t i = 0; i < axes_.size(); ++i) {
    std::set<std::size_t>& seen = sampled_values_[{way_of(choice), i}];
    if (!axes_[i].of_detectors && seen.size() < kMostValues)
      is_new |= seen.insert(choice[i]).second;
  }
  if (is_new) samples_.emplace_back(choice, scenario::resolved_without_texts(world.scenario));
}

std::string Planner::samples_missed_by(const std::string& text) const {
  if (samples_.empty()) return "";
  Planner stored(scenario::Document::parse(text, "").value(), base_, base_folder_, options_);
  Problems problems;
  stored.place_axes(summary_.is_swept, problems);
  std::string out;
  for (const auto& [choice, resolved] : samples_) {
    if (problems.empty() && text_of_world(stored.read_for_planning(choice)) == resolved) continue;
    // The two may merely leave out other groups.
    const std::string whole = ways_ ? text_of_world(read(choice)) : resolved;
    if (!problems.empty() || text_of_world(stored.read(choice)) != whole) out += whole;
  }
  return out;
}

std::string Planner::stored_scenario() {
  const auto listed = [&](const std::string& text) {
    return document_.watches_in_several_ways() ? scenario::with_ways_listed(text) : text;
  };
  scenario::Scenario written = base_;
  if (declines_estimate()) written.down_to = scenario::kNoEstimate;
  const std::string resolved =
      scenario::with_faults_in_place(scenario::resolved_json(written), document_, base_.sweep);
  moved_defaults_ = samples_missed_by(listed(resolved));
  if (moved_defaults_.empty()) return listed(resolved);
  summary_.moves_defaults = true;
  std::string all = resolved;
  for (const char* name : kSections) {
    all = with_section_as_written(all, document_, name);
    for (const std::string& text : {with_section_as_written(resolved, document_, name), all}) {
      if (samples_missed_by(listed(text)).empty()) return listed(text);
    }
  }
  return listed(resolved);  // The caller has changed the base since it was read from the document.
}

}  // namespace flatline::sweep
