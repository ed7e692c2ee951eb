#include "world/pair_links.hpp"

#include <map>
#include <utility>

#include "core/world/kit.hpp"
#include "support/catch.hpp"
#include "world/network.hpp"

namespace flatline::world {

TEST_CASE("between bursts, a network without links gives each message the fate that a link gives") {
  constexpr std::uint32_t kNodes = 12;
  GilbertElliott bursts{seconds(40), seconds(2), 0.05, 0.8};
  const int form = GENERATE(0, 1, 2, 3);
  if (form == 1) bursts.shared = "uplink";
  if (form == 2) bursts.laws = {kit::exponential(seconds(20)), kit::constant(seconds(3))};
  if (form == 3) bursts.loss_good = 0;
  Model model;
  model.cluster = Cluster({{"node", kNodes}});
  model.default_link.delay = kit::exponential(milliseconds(20));
  model.default_link.loss = Loss{0, bursts};
  ScheduledPartition& cut = model.faults.scheduled_partitions.emplace_back();
  cut.sides = {{{0}, {1}}, {{2}, {3}, {4}}};
  cut.at = seconds(30);
  cut.length = seconds(20);

  const random::StreamFactory streams(7, 0);
  const LinkTable table(model);
  const Truth truth(model, streams, seconds(5));
  const auto open = [&](NodeId from, NodeId to) {
    return Link(table.law(from, to), streams, link_name(model.cluster, from, to),
                {truth.partitions(from, to), {}, {}, {}}, truth.begin());
  };
  Network network(model, table, truth, open);
  std::map<std::pair<NodeId, NodeId>, Link> links;
  std::vector<Sender> senders(kNodes);
  const random::Stream choices = streams.stream("choices");
  std::map<Fate, int> fates;
  for (std::uint64_t i = 0; i < 20'000; ++i) {
    const SimInstant now = truth.begin() + milliseconds(5) * static_cast<std::int64_t>(i);
    const NodeId from{static_cast<std::uint32_t>(choices.bits(2 * i) % kNodes)},
        to{static_cast<std::uint32_t>(choices.bits(2 * i + 1) % kNodes)};
    if (from == to) continue;
    Link& link = links.try_emplace({from, to}, open(from, to)).first->second;
    const Passage expected = link.transmit(now, senders[from.value].sent, kit::kBytes);
    const Passage found = network.transmit(now, senders[from.value], from, to, kit::kBytes);
    REQUIRE(found.fate == expected.fate);
    REQUIRE(found.arrival == expected.arrival);
    ++fates[found.fate];
  }
  CHECK(fates.size() == 3);
}

}  // namespace flatline::world
