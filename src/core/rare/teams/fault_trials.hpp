#pragma once
// The false alarms that recurring faults add to a team, counted by occurrence in living clusters.
//
// A cluster first lives through a past of faults, with the calm between them cut out. Then come its
// trials. Each has one occurrence, the lead, amid all faults of lower rank, and tells what the lead
// adds: the false alarms of the cluster, less those of a twin that lacks only the leads. Taking the
// occurrences of a long run away one by one, from the highest rank down, shows that these
// differences add up to the whole rate, also where faults meet. No weight depends on the past.

#include <cstdint>
#include <vector>

#include "rare/teams/down_members.hpp"

namespace flatline::rare {

/// What happens to one cluster.
struct Life {
  std::size_t band = 0;  ///< Of the leads.
  std::size_t trials = 1;
  /// By band: how often it comes in a second if it changes the team for long, and otherwise 0.
  std::vector<double> lasting = {};
  std::size_t past = 0;  ///< So many occurrences of those bands come first.
  /// The leads are drawn like the past, so that they cannot distort it. Long ones of other bands
  /// than `band` would be costly, and only go on with the past.
  bool is_natural = false;
  bool is_alone = false;  ///< No other fault comes near the leads.
  /// By band: it has caused false alarms. Only faults of such bands, or `has_noise`, need a twin.
  std::vector<bool> is_harmful = {};
  bool has_noise = false;  ///< False alarms are frequent without any fault.
  bool is_quiet = false;   ///< Without a fault, nothing is left to chance.
  /// If set, the trials without faults have members down. They then stand for what loss does in the
  /// steady part of a long crash.
  const DownMembers* down = nullptr;
};

/// Simulates the cluster with this number. REQUIRES: `world` has the faults, but no bursts.
TrialYields live(const TeamWorld& team, const OpenEndedWorld& world, const TeamLinks& links,
                 const TeamFaults& faults, const Life& life, std::uint32_t number);

/// The same for a cluster whose trials are stretches of time without any fault.
TrialYields count_calm(const TeamWorld& team, const OpenEndedWorld& world, const TeamLinks& links,
                       const TeamFaults& faults, const Life& life, Duration stretch,
                       std::uint32_t number);

}  // namespace flatline::rare
