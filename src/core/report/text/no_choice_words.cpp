#include "report/text/no_choice_words.hpp"

#include <algorithm>

#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/conclusion_notes.hpp"

namespace flatline::report {

bool never_fails_over(const Conclusion& c) {
  return consequence_in(c.grid, c.grid.time_state).result != nullptr &&
         std::ranges::all_of(c.grid.points, [&](const MeasuredSetting& point) {
           return !point.time.has_mean() &&
                  (point.misses_crashes || !c.caveats.lost_majority.empty());
         });
}

void explain_lack_of_choice(const Conclusion& c, ConclusionWords& out) {
  const bool is_single = c.choice.settings == 1 && !c.keeps_unlisted;
  if (c.grid.points.empty()) {
    out.headline = "The results hold no setting";
  } else if (c.choice.settings > 0 &&
             std::ranges::any_of(c.grid.points, &MeasuredSetting::never_trusts) && !c.choice.best) {
    out.headline = is_single ? "The setting cannot work" : "None of these settings can work";
    out.headline += under(c.grid, "every");
    out.answer.add(never_trusted_sentence(c));
  } else if (never_fails_over(c)) {
    out.headline = is_single ? "No failover happens" : "No failover happens with any setting";
    out.answer.add(c.caveats.lost_majority.empty()
                       ? "No crashed node was replaced while it was down. flatline "
                         "timeline shows how far the others got."
                       : c.caveats.lost_majority);
  } else if (c.choice.settings == 0) {
    out.headline = "No setting was tried" + under(c.grid, "every");
    if (c.grid.facts.entries.is_system)
      out.answer.add("If several groups have axes of their own, vary those of one at a time.");
  } else if (const Limit* limit = limit_without_state(c.grid, c.asked)) {
    const std::string& state = limit->state;
    out.headline = "No setting has the state " + state + ", which a target judges";
    const char* const needed = state == "dead" ? "detectors with dead_after"
                               : state == "first" || state == "majority" || state == "all"
                                   ? "several monitors"
                                   : "another way to watch";
    out.answer.add("That state needs " + std::string(needed) + ". These results have only " +
                   joined(c.grid.table.states, " and ") + ".");
  } else {
    out.headline = is_single ? "The setting suspects healthy nodes too often"
                             : "Every setting suspects healthy nodes too often";
    out.headline += under(c.grid, "some");
    out.answer.add("That is more than one " + alarm_word(c.grid) +
                   " in ten heartbeats, or suspicion "
                   "most of the time. Try longer timeouts.");
    if (c.grid.trips.size() > 1)
      out.answer.add(
          "A one-off fault has this effect too, if it fills most of the run or if nodes stay "
          "suspected after it.");
  }
}

}  // namespace flatline::report
