#pragma once
// Counts the watched pairs or nodes that a fault affects.

#include <algorithm>
#include <iterator>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::sim {

// Counts the monitored pairs, or the monitored nodes, that involve a given set of nodes.
class AffectedPairs {
 public:
  using Nodes = std::vector<NodeId>;
  enum class What : std::uint8_t { pairs, nodes };
  AffectedPairs(const scenario::Scenario& scenario, What what)
      : nodes_(what == What::nodes),
        push_(&scenario.push),
        senders_(role(scenario, scenario.push.from)),
        monitors_(role(scenario, scenario.push.to)) {
    if (push_->hearers.empty()) return;
    senders_.partners.resize(senders_.has.size());
    monitors_.partners.resize(senders_.has.size());
    for (std::size_t i = 0; i < push_->from.size(); ++i) {
      senders_.partners[push_->from[i].value] = push_->hearers[i];
      for (const NodeId monitor : push_->hearers[i])
        monitors_.partners[monitor.value].push_back(push_->from[i]);
    }
  }

  // The pairs with a sender in `from` and a monitor in `to`. No node watches itself. REQUIRES:
  // neither list repeats a node.
  [[nodiscard]] double between(const Nodes& from, const Nodes& to) const {
    if (!nodes_ && !push_->hearers.empty()) return pairs_among(senders_, from, marked(to));
    return count(number(senders_, from), number(monitors_, to), [&] {
      std::vector<NodeId> both;
      Nodes a = from, b = to;
      std::sort(a.begin(), a.end());
      std::sort(b.begin(), b.end());
      std::set_intersection(a.begin(), a.end(), b.begin(), b.end(), std::back_inserter(both));
      return number_of_both(both);
    });
  }
  [[nodiscard]] double between(const world::PartitionSides& sides) const {
    const double there =
        sides.direction == world::Direction::b_to_a ? 0 : between(sides.a, sides.b);
    const double back = sides.direction == world::Direction::a_to_b ? 0 : between(sides.b, sides.a);
    return there + back;
  }
  // The same for each node of side a, if it alone is cut off from side b.
  [[nodiscard]] std::vector<double> between_each(const world::PartitionSides& sides) const {
    const double senders = number(senders_, sides.b), monitors = number(monitors_, sides.b);
    const auto none = [] { return 0.0; };
    std::vector<double> out;
    out.reserve(sides.a.size());
    const std::vector<bool> in_b = marked(sides.b);
    for (const NodeId node : sides.a) {
      const bool sends = senders_.has[node.value] && sides.direction != world::Direction::b_to_a;
      const bool hears = monitors_.has[node.value] && sides.direction != world::Direction::a_to_b;
      if (!nodes_ && !push_->hearers.empty()) {
        out.push_back((sends ? pairs_among(senders_, {node}, in_b) : 0) +
                      (hears ? pairs_among(monitors_, {node}, in_b) : 0));
        continue;
      }
      out.push_back((sends ? count(1, monitors, none) : 0) + (hears ? count(senders, 1, none) : 0));
    }
    return out;
  }
  // The pairs whose sender is one of `nodes`.
  [[nodiscard]] double watched(const Nodes& nodes) const {
    if (!nodes_ && !push_->hearers.empty()) return pairs_among(senders_, nodes, monitors_.has);
    return count(number(senders_, nodes), monitors_.all, [&] { return number_of_both(nodes); });
  }
  // The pairs whose monitor is one of `nodes`.
  [[nodiscard]] double watching(const Nodes& nodes) const {
    if (!nodes_ && !push_->hearers.empty()) return pairs_among(monitors_, nodes, senders_.has);
    return count(senders_.all, number(monitors_, nodes), [&] { return number_of_both(nodes); });
  }
  [[nodiscard]] bool watches(NodeId node) const { return monitors_.has[node.value]; }

 private:
  struct Role {
    std::vector<bool> has;  // by node
    double all = 0;
    std::vector<Nodes> partners = {};  // by node, if each sender has its own monitors
  };
  static Role role(const scenario::Scenario& scenario, const Nodes& nodes) {
    Role role{std::vector<bool>(scenario.world.cluster.size()), static_cast<double>(nodes.size())};
    for (const NodeId node : nodes) role.has[node.value] = true;
    return role;
  }
  static double number(const Role& role, const Nodes& nodes) {
    return static_cast<double>(std::count_if(nodes.begin(), nodes.end(),
                                             [&](NodeId node) { return role.has[node.value]; }));
  }
  [[nodiscard]] double number_of_both(const Nodes& nodes) const {
    return static_cast<double>(std::count_if(nodes.begin(), nodes.end(), [&](NodeId node) {
      return senders_.has[node.value] && monitors_.has[node.value];
    }));
  }
  [[nodiscard]] std::vector<bool> marked(const Nodes& nodes) const {
    std::vector<bool> out(senders_.has.size());
    for (const NodeId node : nodes) out[node.value] = true;
    return out;
  }
  // The pairs of these nodes with the marked ones, if each sender has its own monitors.
  static double pairs_among(const Role& role, const Nodes& nodes, const std::vector<bool>& others) {
    double pairs = 0;
    for (const NodeId node : nodes) {
      for (const NodeId partner : role.partners[node.value]) pairs += others[partner.value] ? 1 : 0;
    }
    return pairs;
  }
  template <typename Selves>
  [[nodiscard]] double count(double senders, double monitors, Selves&& selves) const {
    if (nodes_) return monitors > 0 ? senders : 0;
    return senders * monitors - selves();
  }

  bool nodes_;
  const protocol::PushSettings* push_;
  Role senders_, monitors_;
};

}  // namespace flatline::sim
