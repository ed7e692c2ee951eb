#include "oracle/load.hpp"

#include <algorithm>
#include <cmath>

namespace flatline::oracle {
namespace {

Load of(double messages, double bytes) {
  return {messages, messages * bytes};
}

}  // namespace

Load load_of_all_to_all(double members, double interval_s, double bytes) {
  return of(members * (members - 1) / interval_s, bytes);
}

Load load_of_tree(double members, double group, double interval_s, double bytes) {
  const double whole = std::floor(members / group), rest = members - whole * group;
  const double leaders = whole + (rest > 0 ? 1 : 0);
  const double inside = whole * group * (group - 1) + rest * std::max(0.0, rest - 1);
  return of((inside + leaders * (leaders - 1)) / interval_s, bytes);
}

Load load_of_gossip(double members, double fan_out, double interval_s, double bytes) {
  return of(members * fan_out / interval_s, bytes * members);
}

Load load_of_swim(double members, double interval_s, double bytes) {
  return of(2 * members / interval_s, bytes);
}

}  // namespace flatline::oracle
