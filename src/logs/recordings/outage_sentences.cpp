// What `inspect` and `fit` say first about the long silences of a recording.

#include "recordings/outage_sentences.hpp"

#include <algorithm>

#include "recordings/crashes.hpp"
#include "recordings/silences.hpp"

namespace flatline::study {

OutageSentences outage_sentences(const Observed& observed, trace::Kind used) {
  OutageSentences out{{}, observed.found().doubts_on(used)};
  const RecordedCrashes crashes = crashes_in(observed, used);
  if (!crashes.events.empty()) out.lead.push_back(crashes.sentence());
  if (auto doubt = crashes.doubt()) out.doubts.push_back(*std::move(doubt));
  if (used != trace::Kind::heartbeats || used != observed.kind()) return out;
  const auto shows_silences = [](const TraceInput& sender) {
    return sender.heard && !sender.heard->facts.waits;
  };
  if (!std::ranges::all_of(observed.senders(), shows_silences)) return out;
  if (const auto outages = Silences(observed).possible_outages({}))
    out.lead.push_back(outages->sentence() + " " + outages->step());
  return out;
}

}  // namespace flatline::study
