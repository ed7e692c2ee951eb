#pragma once
// All that an answer says, in named parts. answer.cpp puts them together, and views only read them.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "conclusion/choice/comparison.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/choice/decision.hpp"
#include "conclusion/choice/grid_gap.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/verdict/longer_run.hpp"

namespace flatline::conclusion {

/// What the world of the choice tells about it, and its rows do not.
struct Caveats {
  std::vector<GroupRate> groups = {};  ///< The worst first. Empty if they are alike or unknown.
  std::optional<Incident> incident = {};
  std::optional<std::int64_t> lost_in_a_row = {};  ///< The heartbeats that a timeout can miss.
  std::vector<std::string> without_margin = {};    ///< Recurring faults that cannot be made worse.
  /// The groups that the first setting with MeasuredSetting::never_trusts never trusts.
  std::vector<std::string> never_trusted = {};
  std::string lost_majority = {};      ///< Why some crashes have no failover, if that is plain.
  std::string never_crashing = {};     ///< A group of a team in which no member ever crashes.
  bool counts_loss = false;            ///< The estimate of its team cannot force loss.
  bool has_forgetful_monitor = false;  ///< Its restarts leave crashes undetected.
  bool misses_gray_failures = false;   ///< The choice cannot detect them.
  /// The longest pause that the choice survives. Only if the scenario has no pauses.
  std::optional<double> survives_s = {};
  bool has_empty_window = false;  ///< That is why restarts trip the choice, if they do.
};

/// The lines between the listed settings, and the values on them that are worth naming.
struct Curves {
  MeasuredLines lines = {};
  /// It surely meets the targets. The choice does not, or is clearly worse by the preference.
  std::optional<MeasuredSetting> between = {};
  /// It has the headroom that no listed setting has. Or only the time has a limit, and it is much
  /// quieter.
  std::optional<MeasuredSetting> safer = {};
};

/// Where the faults of the scenario come from.
struct Assumptions {
  std::vector<std::string> examples = {};  ///< The faults that are still those of `flatline init`.
  bool has_only_examples = false;
  /// The arguments with which `tune` asks the recording behind a fitted scenario. The first is
  /// empty if that recording has no name. There are none for other scenarios.
  std::vector<std::string> tune_arguments = {};
};

/// How the choice fares in worse worlds.
struct Margins {
  std::vector<Margin> of_faults = {};            ///< The tightest first.
  std::vector<MeasuredSetting> worse_line = {};  ///< It and its neighbours, with its headroom.
};

/// Options that change the outcome of the same command.
struct NextStep {
  enum class Kind : std::uint8_t {
    unlisted_value,  ///< Lists a value that meets the targets.
    headroom_value,  ///< Lists a value that has the headroom.
    estimate,
    longer_run,
    nearest_limit
  };
  Kind kind = Kind::nearest_limit;
  std::vector<std::string> add;
  double seconds = 0;  ///< About how long one core takes for it, if that is known.
  /// Another --out for the step, if the command has one. A folder holds one plan.
  std::string out = {};

  [[nodiscard]] std::vector<std::string> options() const {
    std::vector<std::string> all = add;
    if (!out.empty()) all.insert(all.end(), {"--out", out});
    return all;
  }
};

/// What a reader weighs against the choice.
struct Alternatives {
  Shortlist shortlist = {};
  std::vector<Contender> contenders = {};
  Comparison comparison = {};
  std::optional<GridGap> gap = {};
};

/// A part that the depth of the question does not need stays empty.
struct Conclusion : Decision {
  Caveats caveats = {};
  Curves curves = {};
  std::optional<NextStep> next = {};
  std::optional<WayToDecide> to_decide = {};  ///< If the choice is open, and there is no such step.
  Assumptions assumptions = {};
  Margins margins = {};
  Alternatives alternatives = {};

  [[nodiscard]] const std::optional<MeasuredSetting>& unlisted() const {
    return curves.between ? curves.between : curves.safer;
  }
};

}  // namespace flatline::conclusion
