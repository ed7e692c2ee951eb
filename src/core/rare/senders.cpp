// Sorts the watched nodes into classes with equal faults, links, clocks and monitors, so that a few
// nodes can stand for all.
#include "rare/senders.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstdint>
#include <map>
#include <memory>
#include <numeric>
#include <optional>
#include <ranges>
#include <set>

#include "rare/node_kinds.hpp"
#include "scenario/node_sample.hpp"
#include "scenario/pair_traits.hpp"
#include "world/fault_list.hpp"
#include "world/link_rules.hpp"
#include "world/stand_ins.hpp"

namespace flatline::rare {
namespace {

using Marks = std::vector<std::int64_t>;

// A node's marks are its zone and the numbers of the node lists (of faults, links and clocks) that
// contain it. `only_shared` leaves out the zone and the entries that act on each pair separately,
// because PairTraits compares their values.
std::vector<Marks> marks_of(const scenario::Scenario& scenario, bool only_shared = false) {
  const world::Model& model = scenario.world;
  std::vector<Marks> marks(model.cluster.size());
  std::int64_t list = 0;
  const auto add = [&](const std::vector<NodeId>& nodes) {
    for (const NodeId node : nodes) marks[node.value].push_back(list);
  };
  const auto add_each = [&](std::initializer_list<const std::vector<NodeId>*> lists) {
    for (const std::vector<NodeId>* nodes : lists) {
      add(*nodes);
      ++list;
    }
  };
  for (const auto& fault : list_of(model.faults)) {
    // To a single pair, a fault of a rack without monitors is one of the sender alone.
    if (fault.together != nullptr &&
        (!only_shared || model.stand_ins || fault.strikes_any(scenario.push.to)))
      add_each({fault.together});
    if (fault.sides != nullptr) add_each({&fault.sides->a, &fault.sides->b});
    if (fault.target == nullptr) continue;
    if (only_shared && fault.target->places.empty() && fault.target->nodes.size() == 1) continue;
    for (const world::Place& place : fault.target->places) add(place.nodes);
    ++list;
    add_each({&fault.target->nodes});
  }
  const auto shares = [](const world::LinkRule& rule) {
    return (rule.queue && !rule.queue->shared.empty()) || world::shares_bursts(rule);
  };
  const bool has_links = !only_shared || world::any_link_rule(model, shares);
  for (const world::LinkRule& rule : model.links) {
    if (has_links) add_each({&rule.from, &rule.to});
  }
  for (const world::ClockRule& rule : model.clocks) {
    if (!only_shared) add_each({&rule.nodes});
  }
  for (std::size_t i = 0; model.zones && !only_shared && i < marks.size(); ++i)
    marks[i].push_back(-2 - model.zones->zone_of[i]);
  return marks;
}

// For each fault that strikes places, the number of each node's place; 0 for a node in none.
std::vector<std::vector<std::size_t>> places_struck(const world::Model& model) {
  std::vector<std::vector<std::size_t>> out;
  for (const auto& fault : list_of(model.faults)) {
    if (fault.target == nullptr || fault.target->places.empty()) continue;
    std::vector<std::size_t>& place_of = out.emplace_back(model.cluster.size());
    for (std::size_t p = 0; p < fault.target->places.size(); ++p) {
      for (const NodeId node : fault.target->places[p].nodes) place_of[node.value] = p + 1;
    }
  }
  return out;
}

// The crashes of each node that repeat at set times.
class Timetables {
 public:
  explicit Timetables(const scenario::Scenario& scenario)
      : interval_(scenario.push.interval), of_node_(scenario.world.cluster.size()) {
    for (const world::ScheduledCrash& crash : scenario.world.faults.scheduled_crashes) {
      if (crash.repeat.every.ns > 0 && !scenario.team) of_node_[crash.node.value].push_back(&crash);
    }
    has_monitor_ = std::ranges::any_of(scenario.push.to, [&](NodeId node) { return has(node); });
  }

  [[nodiscard]] bool has(NodeId node) const { return !of_node_[node.value].empty(); }
  [[nodiscard]] bool has_monitor() const { return has_monitor_; }

  // Appends the crashes of `node`, and how long after those of `sender` they come.
  void describe(NodeId node, NodeId sender, std::vector<std::size_t>& out) const {
    for (const world::ScheduledCrash* const crash : of_node_[node.value]) {
      for (const Duration time : {crash->repeat.every, away(*crash), crash->slow_start})
        out.push_back(static_cast<std::size_t>(time.ns));
      for (const world::ScheduledCrash* const own : of_node_[sender.value])
        out.push_back(static_cast<std::size_t>(distance(*own, *crash)));
    }
  }

 private:
  static Duration away(const world::ScheduledCrash& crash) {
    return crash.recover_after.value_or(Duration{}) + crash.slow_start;
  }

  // Crashes that are far apart meet only in a long wait or a window, so their distance is rounded.
  [[nodiscard]] std::int64_t distance(const world::ScheduledCrash& from,
                                      const world::ScheduledCrash& to) const {
    constexpr std::int64_t kNear = 32, kFar = 2048;  // intervals
    const std::int64_t period = std::gcd(from.repeat.every.ns, to.repeat.every.ns);
    const std::int64_t after = ((to.at - from.at).ns % period + period) % period;
    const std::int64_t apart = std::min(after, period - after);
    const auto between = (Duration{apart} - away(after == apart ? from : to)).ns / interval_.ns;
    if (between < kNear) return after;
    if (between >= kFar) return -1;
    return -2 * static_cast<std::int64_t>(std::bit_width(static_cast<std::uint64_t>(between))) -
           (after == apart ? 0 : 1);
  }

  Duration interval_;
  std::vector<std::vector<const world::ScheduledCrash*>> of_node_;
  bool has_monitor_ = false;
};

// Describes a sender by its marks, by those of its monitors, and by who shares a place.
class SenderKeys {
 public:
  using Key = std::vector<std::vector<std::size_t>>;

  SenderKeys(const scenario::Scenario& scenario, bool by_value)
      : push_(scenario.push),
        stand_ins_(scenario.world.stand_ins.get()),
        places_(places_struck(scenario.world)),
        timetables_(scenario) {
    std::map<Marks, std::size_t> kinds;
    for (Marks& marks : marks_of(scenario, by_value))
      kind_of_.push_back(kinds.emplace(std::move(marks), kinds.size()).first->second);
    if (by_value) traits_.emplace(scenario.world);
    is_monitor_.resize(kind_of_.size());
    for (const NodeId monitor : push_.to) is_monitor_[monitor.value] = true;
  }

  // Senders with the same outline have the same key. Unlike the key, it costs nothing per monitor.
  [[nodiscard]] std::vector<std::size_t> outline(std::size_t sender) const {
    const NodeId node = push_.from[sender];
    if (!push_.hearers.empty() || stand_ins_ != nullptr ||
        (timetables_.has(node) && timetables_.has_monitor()))
      return {sender};
    std::vector<std::size_t> out{kind_of_[node.value], is_monitor_[node.value] ? 1U : 0U};
    for (const std::vector<std::size_t>& place_of : places_) out.push_back(place_of[node.value]);
    timetables_.describe(node, node, out);
    return out;
  }

  Key of(std::size_t sender) {
    const NodeId node = push_.from[sender];
    const std::vector<NodeId> monitors = push_.monitors_of(sender);
    Key key;
    key.reserve(monitors.size() + 1);
    for (const NodeId monitor : monitors) {
      key.push_back({kind_of_[monitor.value]});
      timetables_.describe(monitor, node, key.back());
      if (const auto peer = stand_ins_ != nullptr ? stand_ins_->peer(node, monitor) : std::nullopt)
        key.back().push_back(kind_of_[peer->value]);
      if (traits_)
        key.back().push_back(
            pairs_.emplace(traits_->of(node, monitor), pairs_.size()).first->second);
    }
    for (const std::vector<std::size_t>& place_of : places_) {
      std::map<std::size_t, std::size_t> monitors_in;
      for (const NodeId monitor : monitors) ++monitors_in[place_of[monitor.value]];
      for (std::size_t m = 0; m < monitors.size(); ++m) {
        const std::size_t place = place_of[monitors[m].value];
        key[m].push_back(place == place_of[node.value] ? 0 : monitors_in[place]);
      }
    }
    std::sort(key.begin(), key.end());
    key.push_back({kind_of_[node.value]});
    timetables_.describe(node, node, key.back());
    return key;
  }

 private:
  const protocol::PushSettings& push_;
  const world::StandIns* stand_ins_;
  std::vector<std::vector<std::size_t>> places_;
  Timetables timetables_;
  std::vector<std::size_t> kind_of_;  // by NodeId
  std::vector<bool> is_monitor_;      // by NodeId
  std::optional<scenario::PairTraits> traits_;
  std::map<scenario::PairTraits::Traits, std::size_t> pairs_;
};

// Sorts the senders by the entries that name them, which is quick also for a fleet. One sender of
// each such class then shows which classes differ only in their entries, and not in any value.
std::vector<std::vector<std::size_t>> partition_senders(const scenario::Scenario& scenario) {
  SenderKeys by_entry(scenario, false);
  std::map<SenderKeys::Key, std::vector<std::size_t>> classes;
  std::map<std::vector<std::size_t>, std::vector<std::size_t>*> class_of;  // null: nobody watches
  for (std::size_t s = 0; s < scenario.push.from.size(); ++s) {
    const auto [known, is_new] = class_of.emplace(by_entry.outline(s), nullptr);
    if (is_new) {
      if (SenderKeys::Key key = by_entry.of(s); key.size() > 1)
        known->second = &classes[std::move(key)];
    }
    if (known->second != nullptr) known->second->push_back(s);
  }
  std::vector<std::vector<std::size_t>> out;
  if (classes.size() == 1) out.push_back(std::move(classes.begin()->second));
  if (classes.size() < 2) return out;
  SenderKeys by_value(scenario, true);
  std::map<SenderKeys::Key, std::size_t> merged;
  for (const auto& [key, senders] : classes) {
    const std::size_t place =
        merged.emplace(by_value.of(senders.front()), merged.size()).first->second;
    out.resize(merged.size());
    out[place].insert(out[place].end(), senders.begin(), senders.end());
  }
  return out;
}

}  // namespace

// Nodes in the same entries are alike, so one of them stands for all when values are compared.
std::vector<std::vector<NodeId>> kinds_of_watched(const scenario::Scenario& scenario) {
  using Watched = protocol::TeamSettings::Watched;
  const Watched whom = scenario.team ? scenario.team->whom() : Watched::each_other;
  if (whom != Watched::each_other && whom != Watched::some) return {};
  const scenario::PairTraits traits(scenario.world);
  std::map<std::map<scenario::PairTraits::Traits, std::size_t>, std::size_t> kinds;
  std::vector<std::vector<NodeId>> out;
  const auto add = [&](const std::vector<NodeId>& alike, const std::vector<NodeId>& monitors) {
    std::map<scenario::PairTraits::Traits, std::size_t> pairs;
    for (const NodeId monitor : monitors) {
      if (monitor != alike.front()) ++pairs[traits.of(alike.front(), monitor)];
    }
    const std::size_t kind = kinds.emplace(std::move(pairs), kinds.size()).first->second;
    out.resize(kinds.size());
    out[kind].insert(out[kind].end(), alike.begin(), alike.end());
  };
  if (!scenario.team) {
    for (const std::vector<std::size_t>& senders : partition_senders(scenario)) {
      std::vector<NodeId> alike;
      alike.reserve(senders.size());
      for (const std::size_t sender : senders) alike.push_back(scenario.push.from[sender]);
      add(alike, scenario.push.monitors_of(senders.front()));
    }
    return out;
  }
  std::vector<Marks> marks = marks_of(scenario);
  // A crash at set times is an entry for each node, so its values mark the node.
  for (const world::ScheduledCrash& crash : scenario.world.faults.scheduled_crashes)
    marks[crash.node.value].insert(
        marks[crash.node.value].end(),
        {crash.repeat.every.ns, crash.recover_after.value_or(Duration{}).ns, crash.slow_start.ns});
  std::map<Marks, std::vector<NodeId>> by_entries;
  // The world of one group judges only a part of the nodes that the team watches.
  const std::set<NodeId> judged(scenario.push.from.begin(), scenario.push.from.end());
  for (const NodeId node : whom == Watched::some ? scenario.team->watched : scenario.push.from) {
    if (judged.contains(node)) by_entries[marks[node.value]].push_back(node);
  }
  for (const auto& [key, alike] : by_entries) add(alike, scenario.team->members);
  return out;
}

std::vector<SenderClass> classes_of(const scenario::Scenario& scenario) {
  std::vector<SenderClass> classes;
  double nodes = 0, pairs = 0;
  for (const std::vector<std::size_t>& senders : partition_senders(scenario)) {
    SenderClass& one = classes.emplace_back(SenderClass{senders.front()});
    for (const std::size_t sender : senders)
      one.share_of_nodes += weight_of(scenario, scenario.push.from[sender]);
    one.share_of_pairs =
        one.share_of_nodes * static_cast<double>(scenario.push.monitors_of(one.sender).size());
    nodes += one.share_of_nodes;
    pairs += one.share_of_pairs;
  }
  for (SenderClass& one : classes) {
    one.share_of_nodes /= nodes;
    one.share_of_pairs /= pairs;
  }
  return classes;
}

bool sample_monitors(scenario::Scenario& scenario, std::vector<SenderClass>& classes) {
  const world::Model& model = scenario.world;
  protocol::PushSettings& push = scenario.push;
  // Two of a kind show a cause that strikes both. Faults need a third, which tells it from chance.
  const std::size_t of_kind = list_of(model.faults).empty() ? 2 : 3;
  const auto couples = [](const world::LinkRule& rule) {
    return rule.queue || world::shares_bursts(rule);
  };
  if (push.most_monitors() <= of_kind || push.asks || model.stand_ins ||
      !places_struck(model).empty() || world::any_link_rule(model, couples))
    return false;
  const std::vector<Marks> marks = marks_of(scenario, true);
  const scenario::PairTraits traits(model);
  std::vector<SenderClass> sampled = classes;
  std::vector<std::vector<NodeId>> hearers(push.from.size());
  for (SenderClass& one : sampled) {
    std::map<std::pair<Marks, scenario::PairTraits::Traits>, std::vector<NodeId>> kinds;
    for (const NodeId monitor : push.monitors_of(one.sender))
      kinds[{marks[monitor.value], traits.of(push.from[one.sender], monitor)}].push_back(monitor);
    for (const std::vector<NodeId>& alike : kinds | std::views::values) {
      const std::size_t count = std::min(alike.size(), of_kind);
      for (const NodeId monitor : alike | std::views::take(count))
        one.stands_for[monitor] = static_cast<double>(alike.size()) / static_cast<double>(count);
    }
    hearers[one.sender] = one.stands_for | std::views::keys | std::ranges::to<std::vector>();
    if (3 * one.stands_for.size() > 2 * push.most_monitors()) return false;
  }
  push.hearers = std::move(hearers);
  classes = std::move(sampled);
  return true;
}

void sample_senders(scenario::Scenario& scenario, double share) {
  std::vector<std::vector<std::size_t>> classes = partition_senders(scenario);
  std::ranges::sort(classes);
  scenario::NodeSample sample;
  std::vector<NodeId> kept;
  for (const std::vector<std::size_t>& senders : classes) {
    std::vector<NodeId> nodes;
    nodes.reserve(senders.size());
    for (const std::size_t sender : senders) nodes.push_back(scenario.push.from[sender]);
    const auto stands_for = static_cast<std::size_t>(std::llround(count_in_fleet(scenario, nodes)));
    nodes.resize(static_cast<std::size_t>(
        std::max(1.0, std::ceil(share * static_cast<double>(nodes.size())))));
    kept.append_range(nodes);
    sample.add({std::move(nodes), stands_for}, false);
  }
  sample.index_nodes(scenario.world.cluster.size());
  if (kept.empty()) return;
  watch_only(scenario, kept);
  scenario.node_sample = std::make_shared<scenario::NodeSample>(std::move(sample));
}

}  // namespace flatline::rare
