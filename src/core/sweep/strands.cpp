#include "sweep/strands.hpp"

#include <algorithm>
#include <numeric>

#include "base/text.hpp"
#include "flatline/base/check.hpp"
#include "qos/tally_bytes.hpp"
#include "sim/external/programs.hpp"

namespace flatline::sweep {
namespace {

// Senders per block: many enough for the threads, few enough to stay in cache.
constexpr std::size_t kBlocksPerReplication = 8;
constexpr std::size_t kLargestBlock = 128;

// Stands before the length of Sum::recurring, a line end, and its bytes.
constexpr std::string_view kRecurringMark = "recurring ";

// Strands of one replication.
std::uint64_t strands_each(const scenario::Scenario& scenario) {
  return sim::needs_events(scenario) ? 1 : scenario.push.from.size();
}

// The answers of a program for a whole block lie in a temporary file.
std::uint64_t largest_block(const scenario::Scenario& scenario) {
  constexpr std::int64_t kMostAsked = 1'000'000;  // heartbeats
  if (!sim::has_program(scenario)) return kLargestBlock;
  const std::int64_t intervals = scenario.duration.ns / scenario.push.interval.ns;
  const auto pairs = static_cast<std::uint64_t>(kMostAsked / (intervals + 1));
  return std::clamp<std::uint64_t>(pairs / std::max<std::size_t>(1, scenario.push.most_monitors()),
                                   1, kLargestBlock);
}

}  // namespace

void Strands::add(std::uint64_t first, std::uint64_t last) {
  if (first >= last) return;
  Range all{first, last};
  std::vector<Range> out;
  for (const Range& each : ranges_) {
    if (each.last < all.first || each.first > all.last) {
      out.push_back(each);
    } else {
      all = {std::min(all.first, each.first), std::max(all.last, each.last)};
    }
  }
  const auto after = std::find_if(out.begin(), out.end(),
                                  [&](const Range& each) { return each.first > all.first; });
  out.insert(after, all);
  ranges_ = std::move(out);
}

void Strands::add(const Strands& others) {
  for (const Range& range : others.ranges_) add(range.first, range.last);
}

std::uint64_t Strands::size() const {
  std::uint64_t size = 0;
  for (const Range& range : ranges_) size += range.last - range.first;
  return size;
}

bool Strands::meet(const Strands& others) const {
  return without(others).size() < size();
}

Strands Strands::without(const Strands& others) const {
  Strands left;
  for (const Range& range : ranges_) {
    std::uint64_t from = range.first;
    for (const Range& other : others.ranges_) {
      if (other.last <= from || other.first >= range.last) continue;
      left.add(from, std::min(other.first, range.last));
      from = other.last;
    }
    left.add(from, range.last);
  }
  return left;
}

namespace {

std::uint64_t size_of(const std::vector<Strands>& all, const std::vector<std::size_t>& chosen) {
  std::uint64_t size = 0;
  for (const std::size_t i : chosen) size += all[i].size();
  return size;
}

// The largest first, and then whatever does not meet them.
std::vector<std::size_t> largest_apart(const std::vector<Strands>& all) {
  std::vector<std::size_t> order(all.size()), chosen;
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return all[a].size() > all[b].size(); });
  Strands taken;
  for (const std::size_t i : order) {
    if (all[i].size() == 0 || taken.meet(all[i])) continue;
    taken.add(all[i]);
    chosen.push_back(i);
  }
  return chosen;
}

// Of those that are one range: by ascending end, the best up to each either has it, or is the best
// up to the one before.
std::vector<std::size_t> ranges_apart(const std::vector<Strands>& all) {
  struct Best {
    std::uint64_t end = 0, size = 0;
    std::size_t last = 0, before = 0;  // the last one taken, and whose best precedes it
  };
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (all[i].ranges().size() == 1) order.push_back(i);
  const auto range = [&](std::size_t i) { return all[i].ranges().front(); };
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return range(a).last < range(b).last; });
  std::vector<Best> best{{}};
  for (const std::size_t i : order) {
    const auto after =
        std::upper_bound(best.begin(), best.end(), range(i).first,
                         [](std::uint64_t first, const Best& each) { return first < each.end; });
    const auto before = static_cast<std::size_t>(after - best.begin()) - 1;
    Best with{range(i).last, best[before].size + all[i].size(), i, before};
    if (with.size <= best.back().size) {
      with = best.back();
      with.end = range(i).last;
    }
    best.push_back(with);
  }
  std::vector<std::size_t> chosen;
  for (std::size_t at = best.size() - 1; best[at].size > 0; at = best[at].before)
    chosen.push_back(best[at].last);
  return chosen;
}

}  // namespace

std::vector<std::size_t> most_apart(const std::vector<Strands>& all) {
  std::vector<std::size_t> chosen = largest_apart(all), ranges = ranges_apart(all);
  if (size_of(all, ranges) > size_of(all, chosen)) chosen = std::move(ranges);
  std::sort(chosen.begin(), chosen.end());
  return chosen;
}

std::uint64_t strands_of(const scenario::Scenario& scenario) {
  return strands_each(scenario) * scenario.replications;
}

std::vector<sim::Block> blocks_of(const scenario::Scenario& scenario, const Strands& strands) {
  const std::uint64_t each = strands_each(scenario);
  const std::size_t senders = scenario.push.from.size();
  const std::uint64_t size = std::clamp<std::uint64_t>(
      (each + kBlocksPerReplication - 1) / kBlocksPerReplication, 1, largest_block(scenario));
  std::vector<sim::Block> blocks;
  for (const Strands::Range& range : strands.ranges()) {
    for (std::uint64_t at = range.first; at < range.last;) {
      const std::uint64_t replication = at / each, sender = at % each;
      const std::uint64_t last =
          std::min({(sender / size + 1) * size, each, sender + range.last - at});
      blocks.push_back({static_cast<std::uint32_t>(replication), static_cast<std::size_t>(sender),
                        each == 1 ? senders : static_cast<std::size_t>(last)});
      at += last - sender;
    }
  }
  return blocks;
}

Strands::Range strands_in(const scenario::Scenario& scenario, const sim::Block& block) {
  const std::uint64_t each = strands_each(scenario);
  const std::uint64_t before = each * block.replication;
  return each == 1 ? Strands::Range{before, before + 1}
                   : Strands::Range{before + block.first, before + block.last};
}

void Sum::add(const Sum& other) {
  FLATLINE_CHECK(!strands.meet(other.strands), "no strand counts twice");
  strands.add(other.strands);
  tally.merge(other.tally);
  if (!other.recurring.rows.empty()) recurring.merge(other.recurring);
}

void Sum::add(Sum&& other) {
  if (tally.common.empty() && strands.size() == 0 &&
      other.tally.common.size() == other.tally.all_batches) {
    *this = std::move(other);
  } else {
    add(other);
  }
}

// The ranges "0-500 700-900", a line end, and the tally.
std::string to_bytes(const Sum& sum) {
  std::string bytes;
  for (const Strands::Range& range : sum.strands.ranges()) {
    bytes +=
        (bytes.empty() ? "" : " ") + std::to_string(range.first) + "-" + std::to_string(range.last);
  }
  bytes += "\n";
  if (!sum.recurring.rows.empty()) {
    const std::string recurring = qos::to_bytes(sum.recurring);
    bytes += std::string(kRecurringMark) + std::to_string(recurring.size()) + "\n" + recurring;
  }
  return bytes + qos::to_bytes(sum.tally);
}

std::optional<Strands> strands_of(std::string_view bytes) {
  const std::size_t line = bytes.find('\n');
  if (line == std::string_view::npos) return std::nullopt;
  Strands strands;
  for (std::string_view rest = bytes.substr(0, line); !rest.empty();) {
    const std::string_view range = rest.substr(0, rest.find(' '));
    const std::size_t dash = range.find('-');
    if (dash == std::string_view::npos) return std::nullopt;
    const auto first = parse_count(range.substr(0, dash));
    const auto last = parse_count(range.substr(dash + 1));
    if (!first || !last || first.value() < 0 || last.value() < 0) return std::nullopt;
    strands.add(static_cast<std::uint64_t>(first.value()),
                static_cast<std::uint64_t>(last.value()));
    rest.remove_prefix(std::min(rest.size(), range.size() + 1));
  }
  return strands;
}

std::optional<Sum> sum_of(std::string_view bytes) {
  auto strands = strands_of(bytes);
  if (!strands) return std::nullopt;
  bytes.remove_prefix(bytes.find('\n') + 1);
  std::optional<qos::Tally> recurring = qos::Tally();
  if (bytes.starts_with(kRecurringMark)) {
    const std::size_t line = bytes.find('\n');
    const auto length = parse_count(bytes.substr(0, line).substr(kRecurringMark.size()));
    if (line == std::string_view::npos || !length) return std::nullopt;
    const std::string_view own = bytes.substr(line + 1, static_cast<std::size_t>(length.value()));
    recurring = qos::tally_of(own);
    bytes.remove_prefix(line + 1 + own.size());
  }
  auto tally = qos::tally_of(bytes);
  if (!tally || !recurring) return std::nullopt;
  return Sum{*std::move(strands), *std::move(tally), *std::move(recurring)};
}

}  // namespace flatline::sweep
