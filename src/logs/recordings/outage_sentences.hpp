#pragma once
// What `inspect` and `fit` say first about the long silences of a recording.

#include <string>
#include <vector>

#include "recordings/observed.hpp"

namespace flatline::study {

struct OutageSentences {
  /// On the silences that are taken for crashes, and those that may have been. Empty without any.
  std::vector<std::string> lead;
  std::vector<trace::Doubt> doubts;  ///< All doubts on the files, with that on these crashes.
};

/// Throws Failure.
OutageSentences outage_sentences(const Observed& observed, trace::Kind used);

}  // namespace flatline::study
