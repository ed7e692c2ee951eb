#pragma once
// Simulates a false alarm listed in mistakes.csv again, to chart it and explain its cause.

#include <optional>
#include <string>

#include "report/html/shown_alarm.hpp"
#include "sweep/alarm_timeline.hpp"

namespace flatline::story {

struct ListedAlarm {
  sweep::Plan plan;
  sweep::World world;  ///< With the alarm's cell alone.
  State state = State::suspected;
  sim::RetracedAlarm retraced;
  bool recurs = true;  ///< Otherwise an earlier flatline has listed it, and only that row is known.

  [[nodiscard]] report::BeatChart chart(const std::string& setting) const;
  [[nodiscard]] std::string cause_in_words() const;
};

/// The plan of a folder whose run can be simulated again. Throws Failure with the reason otherwise.
sweep::Plan repeatable_plan(const std::string& folder);

/// Rows count from 1. Throws Failure with the reason if the alarm cannot be simulated again, or
/// does not recur in a folder of this edition.
ListedAlarm listed_alarm(const std::string& folder, std::int64_t number);

/// A false alarm with the choice's main cause, of the choice or of the nearest setting. Empty if
/// none can be simulated again in about a second.
std::optional<report::ShownAlarm> alarm_for_page(const std::string& folder,
                                                 const conclusion::Conclusion& conclusion,
                                                 sweep::Plan plan);

/// Writes the page with that alarm, the episodes and the story.
Result<report::WrittenPage> write_page_with_beats(const std::string& folder,
                                                  const conclusion::Conclusion& conclusion,
                                                  const report::Story& story);

}  // namespace flatline::story
