#pragma once
// The sources of false alarms about one watched node: its recurring faults and its links.

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "flatline/sim/run.hpp"
#include "rare/link_script.hpp"
#include "rare/trouble_script.hpp"

namespace flatline::rare {

struct FaultSources {
  struct RecurringFault {
    std::string stream;
    world::Recurring recurring;
    const ForcedTrouble* forced = nullptr;
    double share = 1;  ///< Its part of the weight of `forced`, which several faults may share.
  };
  struct Link {
    NodeId from{}, to{};
    const ForcedLink* forced = nullptr;
    std::optional<std::size_t> bursts;  ///< Index of the link's loss bursts in `troubles`.
    bool acknowledges = false;          ///< It carries only the acknowledgements of tcp.
  };
  std::size_t sender = 0;  ///< Index in push.from.
  std::size_t monitors = 0;
  std::vector<RecurringFault> troubles;
  std::vector<Link> links;
};

/// Finds the fault sources of each sender, and owns the forced troubles and links that senders
/// share.
class FaultSourceIndex {
 public:
  /// `rarest`: a rate of false alarms per month that is negligible. `setting`: any setting of the
  /// scenario.
  FaultSourceIndex(const scenario::Scenario& steady, const scenario::JudgedSetting& setting,
                   const Episodes& episodes, double rarest);
  FaultSourceIndex(const FaultSourceIndex&) = delete;
  FaultSourceIndex& operator=(const FaultSourceIndex&) = delete;

  /// The result lives as long as this object.
  const FaultSources& of(std::size_t sender);
  /// The weights of the proposals, which all senders share.
  Proposals& proposals() { return proposals_; }

 private:
  void add_link(FaultSources& sources, NodeId from, NodeId to, std::size_t links);
  void add_trouble(FaultSources& sources, const std::string& stream,
                   const world::Recurring& trouble, Placement placement, bool is_own);

  scenario::Scenario probe_;
  sim::PreparedWorld world_;
  scenario::JudgedSetting setting_;
  Episodes episodes_;
  double rarest_;
  Proposals proposals_;
  std::map<std::size_t, FaultSources> by_sender_;
  // Both lists are short, so a linear search by key will do.
  std::vector<std::pair<std::tuple<const void*, Placement, bool>, std::unique_ptr<ForcedTrouble>>>
      troubles_;
  std::vector<std::pair<world::LinkLaw, std::unique_ptr<ForcedLink>>> links_;
};

}  // namespace flatline::rare
