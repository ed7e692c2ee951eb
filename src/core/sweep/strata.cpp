// A sample of a fleet has strata: groups of nodes with different weights. This file keeps their
// sums apart in one tally, in which batch b of stratum s out of n has the index b * n + s.
#include "sweep/strata.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "flatline/base/check.hpp"
#include "scenario/node_sample.hpp"

namespace flatline::sweep {
namespace {

qos::Tally run_with(Engine engine, const sim::PreparedWorld& world,
                    const std::vector<sim::JudgedSetting>& settings, const sim::Block& block,
                    const std::atomic<bool>* stop) {
  if (engine == Engine::reference) return sim::run_reference(world, settings, block, stop);
  // A plan that compares pairs with a team needs events for the team alone.
  return sim::needs_events(world.scenario()) ? sim::run_events(world, settings, block, stop)
                                             : sim::run_stream(world, settings, block, stop);
}

// Calls change(list) for each list of the tally that has an entry per batch.
template <typename Change>
void change_batches(qos::Tally& tally, const Change& change) {
  change(tally.common);
  change(tally.of_nodes);
  for (qos::RowTally& row : tally.rows) {
    change(row.batches);
    change(row.upwards);
  }
}

// Makes room for the other strata. The result counts as a tally with all of its batches.
qos::Tally as_stratum(qos::Tally tally, std::size_t stratum, std::size_t count) {
  change_batches(tally, [&]<typename Batch>(std::vector<Batch>& batches) {
    std::vector<Batch> wide(batches.size() * count);
    for (std::size_t b = 0; b < batches.size(); ++b)
      wide[b * count + stratum] = std::move(batches[b]);
    batches = std::move(wide);
  });
  std::vector<std::int64_t>& messages = tally.node_messages;
  messages.push_back(tally.messages);
  const std::size_t each = messages.size();
  messages.insert(messages.begin(), stratum * each, 0);
  messages.resize(count * each);
  tally.first_batch = 0;
  tally.all_batches = tally.common.size();
  return tally;
}

}  // namespace

qos::Tally run_block(Engine engine, const sim::PreparedWorld& world,
                     const std::vector<sim::JudgedSetting>& settings, const sim::Block& block,
                     const std::atomic<bool>* stop) {
  const scenario::Scenario& scenario = world.scenario();
  if (!has_strata(scenario)) return run_with(engine, world, settings, block, stop);
  const std::size_t count = scenario.node_sample->strata.size();
  const auto stratum_of = [&](std::size_t sender) {
    return scenario.node_sample->stratum_of[scenario.push.from[sender].value];
  };
  qos::Tally all;
  for (sim::Block part = block; part.first < block.last; part.first = part.last) {
    const std::size_t stratum = stratum_of(part.first);
    part.last = part.first + 1;
    while (part.last < block.last && stratum_of(part.last) == stratum) ++part.last;
    all.merge(as_stratum(run_with(engine, world, settings, part, stop), stratum, count));
  }
  all.first_batch = block.replication * world.batches().per_replication() * count;
  all.all_batches = world.batches().size() * count;
  return all;
}

std::vector<qos::Tally> strata_of(const qos::Tally& tally, std::size_t count) {
  FLATLINE_CHECK(tally.common.size() % count == 0 && tally.node_messages.size() % count == 0,
                 "the tally keeps the strata apart");
  const std::size_t each = tally.node_messages.size() / count;
  std::vector<qos::Tally> out;
  for (std::size_t stratum = 0; stratum < count; ++stratum) {
    qos::Tally& own = out.emplace_back(tally);
    change_batches(own, [&]<typename Batch>(std::vector<Batch>& batches) {
      std::vector<Batch> narrow;
      for (std::size_t b = stratum; b < batches.size(); b += count)
        narrow.push_back(std::move(batches[b]));
      batches = std::move(narrow);
    });
    own.all_batches = own.common.size();
    own.first_mistakes = {};
    const auto first = tally.node_messages.begin() + static_cast<std::ptrdiff_t>(stratum * each);
    own.node_messages.assign(first, first + static_cast<std::ptrdiff_t>(each));
    own.messages = own.node_messages.back();
    own.node_messages.pop_back();
    own.bytes = tally.bytes * own.messages / std::max<std::int64_t>(1, tally.messages);
    for (qos::RowTally& row : own.rows) {
      if (stratum > 0) row.causes = {};
    }
  }
  return out;
}

}  // namespace flatline::sweep
