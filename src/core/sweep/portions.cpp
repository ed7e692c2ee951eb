#include "sweep/portions.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace flatline::sweep {
namespace {

// Sums of costs may pass 63 bits.
using Wide = unsigned __int128;

// A world that costs less than this part of a shard is not cut.
constexpr Wide kWhole = 16;

// Multiples of the golden ratio fall evenly, and so do any that are equally far apart: no shard
// gets all worlds of one value of an axis.
std::vector<std::size_t> scattered(std::size_t worlds) {
  constexpr std::uint64_t kGolden = 0x9e3779b97f4a7c15;
  std::vector<std::size_t> order(worlds);
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::sort(order.begin(), order.end(),
            [](std::size_t a, std::size_t b) { return a * kGolden < b * kGolden; });
  return order;
}

}  // namespace

std::vector<Portion> all_portions(const Plan& plan, std::size_t place) {
  std::vector<Portion> all;
  all.reserve(plan.worlds.size());
  for (std::size_t w = 0; w < plan.worlds.size(); ++w)
    all.push_back({place, w, 0, plan.worlds[w].strands});
  return all;
}

std::vector<Portion> portions_of(std::span<const Plan> plans, const results::Shard& shard) {
  std::vector<Portion> worlds;
  for (std::size_t p = 0; p < plans.size(); ++p) {
    const std::vector<Portion> more = all_portions(plans[p], p);
    worlds.insert(worlds.end(), more.begin(), more.end());
  }
  const auto outline = [&](const Portion& world) -> const WorldOutline& {
    return plans[world.plan].worlds[world.world];
  };
  const auto cost = [&](const Portion& world) {
    return static_cast<Wide>(expected_ns(outline(world)) + outline(world).estimate_ns);
  };
  Wide total = 0;
  for (const Portion& world : worlds) total += cost(world);
  const Wide from = total * (shard.number - 1) / shard.of, to = total * shard.number / shard.of;
  std::vector<Portion> portions;
  Wide at = 0;
  for (const std::size_t w : scattered(worlds.size())) {
    Portion portion = worlds[w];
    const Wide each = cost(portion), begin = at;
    at += each;
    // The estimate of a world that is cut has to wait for the merge.
    const bool is_mostly_estimate = outline(portion).estimate_ns > expected_ns(outline(portion));
    if (each * kWhole * shard.of < total || is_mostly_estimate) {
      const Wide middle = begin + each / 2;
      if (middle >= from && middle < to) portions.push_back(portion);
      continue;
    }
    // Both neighbours cut at the same strand.
    const auto strand_at = [&](Wide place) {
      return static_cast<std::uint64_t>((std::clamp(place, begin, at) - begin) * portion.last /
                                        each);
    };
    portion = {portion.plan, portion.world, strand_at(from), strand_at(to)};
    if (portion.first < portion.last) portions.push_back(portion);
  }
  std::sort(portions.begin(), portions.end(), [](const Portion& a, const Portion& b) {
    return std::pair(a.plan, a.world) < std::pair(b.plan, b.world);
  });
  return portions;
}

}  // namespace flatline::sweep
