#pragma once
// How many messages each way of watching takes, in closed form. All nodes are up and no message is
// lost; `interval_s` lies between two heartbeats, probes or rounds of one member.

namespace flatline::oracle {

/// In a second, in the whole cluster.
struct Load {
  double messages = 0;
  double payload_bytes = 0;
};

Load load_of_all_to_all(double members, double interval_s, double bytes);
/// Groups of `group` with all-to-all inside, and all-to-all among their leaders.
Load load_of_tree(double members, double group, double interval_s, double bytes);
/// Each member sends a table with `bytes` for every member to `fan_out` others.
Load load_of_gossip(double members, double fan_out, double interval_s, double bytes);
/// A ping and its answer of `bytes` each.
Load load_of_swim(double members, double interval_s, double bytes);

}  // namespace flatline::oracle
