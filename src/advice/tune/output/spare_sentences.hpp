#pragma once
// What the screens of `tune` and `check` share: which sentences move to the details when an answer
// is too long.

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "systems/troubles.hpp"
#include "tune/advice.hpp"

namespace flatline::study {

/// How much the screen needs a sentence.
enum class Need : std::uint8_t { little, some, much, always };

class SpareSentences {
 public:
  void add(const std::string& sentence, Need need) { all_.emplace_back(need, sentence); }

  /// The sentences with a need up to `most`, in the order in which they leave the screen: the least
  /// needed first, and among equals the one that was added last.
  [[nodiscard]] std::vector<std::string> up_to(Need most) const {
    std::vector<std::string> out;
    for (const Need need : {Need::little, Need::some, Need::much}) {
      for (auto one = all_.rbegin(); need <= most && one != all_.rend(); ++one) {
        if (one->first == need) out.push_back(one->second);
      }
    }
    return out;
  }

 private:
  std::vector<std::pair<Need, std::string>> all_;
};

/// The warning for a setting that does not outlast a silence that the product itself causes.
std::string given_up_sentence(const systems::Silence& silence);

/// Offers --crash-after, with what that gives. REQUIRES: Advice::outage_offer.
std::string outage_step(const Advice& advice);

/// "It survives 2 lost heartbeats in a row." Empty without Candidate::lost.
std::string lost_heartbeats_sentence(const Candidate& one);

}  // namespace flatline::study
