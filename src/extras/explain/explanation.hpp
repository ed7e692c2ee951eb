#pragma once
// What `explain detector` tells: gathered by explain.cpp, put into words by explain_text.cpp.

#include <string>
#include <vector>

#include "flatline/base/time.hpp"
#include "flatline/detect/registry.hpp"
#include "report/answer.hpp"
#include "sweep/calm_link.hpp"

namespace flatline::study {

/// A simulated steady link: nothing crashes, stalls or is cut.
struct Link {
  std::string text;  ///< "a heartbeat every 1s, ..."
  Duration interval{};
  Duration mean_delay{};
  std::vector<sweep::LinkBeat> beats;  ///< In order of arrival.
};

/// Delays are normal with that deviation, around four times as much; without jitter 1 ms each.
Link plain_link(Duration interval, Duration jitter);
/// The first pair of the scenario, its faults left out.
Link scenario_link(const std::string& path);

/// How long after an arrival a setting suspects if nothing more comes, over the beats of a link
/// once its window is full.
struct Patience {
  bool never = true;  ///< It never does.
  Duration mean{}, least{}, most{};
};

/// The setting of one parameter, or as it is ("").
struct Meaning {
  std::string setting;  ///< "threshold=8"
  Patience silence;
  bool given = false;  ///< It is the default, or what --set says.
};

/// A detector that goes by the same word, with the setting that one would take for the same.
struct Namesake {
  std::string detector;
  std::string setting;
  Patience silence;
};

struct Namesakes {
  std::string word;  ///< "phi = 8"
  std::string about;
  std::vector<Namesake> members;
};

struct Explanation {
  const detect::DetectorInfo* info = nullptr;
  std::string setting;  ///< What --set and required parameters were set to; "" for all defaults.
  std::vector<Meaning> meanings;
  std::vector<Namesakes> namesakes;
};

/// Explanations of a link in every form; that of one detector has its words first, several make a
/// manual.
report::Answer answer_of(const std::vector<Explanation>& explanations, const Link& link);

}  // namespace flatline::study
