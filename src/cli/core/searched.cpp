#include "cli/core/searched.hpp"

#include "cli/core/command.hpp"
#include "cli/core/output.hpp"
#include "conclusion/search/search.hpp"
#include "sweep/axes.hpp"

namespace flatline::cli {

double share_of_search(const sweep::Plan& plan) {
  return sweep::has_searched_axis(plan.chosen) ? kShareOfSearch : 0;
}

loading::LoadedScenario with_chosen_axes(loading::LoadedScenario loaded, bool simulates,
                                         unsigned jobs, bool quiet, double share) {
  if (loaded.chosen.empty()) return loaded;
  ProgressMeter meter(quiet || !simulates);
  meter.enter(share, "searching");
  const sweep::Control control{
      .jobs = jobs, .stop = &interrupted(), .on_progress = [&](const sweep::Progress& progress) {
        meter.advance(progress.done);
      }};
  loaded = conclusion::with_searched_axes(loaded, {.simulates = simulates}, control);
  meter.finish();
  return loaded;
}

}  // namespace flatline::cli
