#pragma once
// Picks the setting that `tune` recommends from a "ladder": settings from short to long timeouts.
// They and their results do not depend on the targets, and the first that waits long enough is
// taken. So a stricter limit on false alarms never gives a shorter timeout.

#include <functional>
#include <optional>
#include <vector>

#include "tune/trials/setting_evaluator.hpp"

namespace flatline::study {

/// A ladder lists settings from the shortest wait to the longest. Each of them is a step.
struct Ladder {
  std::vector<SettingEvaluator::Id> steps;
  std::size_t start = 0;  ///< This step is today's setting, the user's or the default.
  bool is_given = false;  ///< The user has listed the steps.
  /// Gives finer steps between two neighbours. The function may be empty.
  std::function<std::vector<TrialSetting>(const TrialSetting&, const TrialSetting&)> between = {};
};

/// Names the recommended step and its alternatives by their indices in Ladder::steps.
struct Pick {
  std::size_t chosen = 0;
  /// This is the first step that waits long enough, if it detects crashes too late.
  std::optional<std::size_t> other_end = {};
  bool is_held_up = false;    ///< The product's own silence forbids a quicker step.
  bool is_at_bottom = false;  ///< Even the quickest usable step is too slow.
  /// This is the first step that outlasts the measured silences, if alarms may have another cause.
  std::optional<std::size_t> outlasting = {};
};

/// Chooses the step to recommend. It may add finer steps to the ladder.
Pick pick(const TuneRequest& request, const Question& question, SettingEvaluator& evaluator,
          Ladder& ladder);

/// Returns only Pick::chosen, and so spends no work on steps that are too slow.
std::size_t pick_only(const TuneRequest& request, const Question& question,
                      SettingEvaluator& evaluator, Ladder& ladder);

/// Returns the index of the best of the steps that several ladders have given. If none meets the
/// targets, that is the one with the fewest false alarms. REQUIRES: there is one.
std::size_t best_among(const std::vector<Candidate>& steps, const Question& question);

/// Whether the setting outlasts the silence that its product causes by itself. True if there is
/// none.
bool outlasts_own_silence(SettingEvaluator& evaluator, SettingEvaluator::Id id);

}  // namespace flatline::study
