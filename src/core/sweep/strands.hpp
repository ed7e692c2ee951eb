#pragma once
// What can be shared out. A world falls into strands: one sender in one replication, or a whole
// replication where links couple the senders. Strands share nothing, and it does not matter in
// which order, or by whom, their tallies are added up.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/qos/tally.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/sim/run.hpp"

namespace flatline::sweep {

/// Some strands of a world, by number: those of the first replication first.
class Strands {
 public:
  struct Range {
    std::uint64_t first = 0, last = 0;  ///< first <= i < last
    bool operator==(const Range&) const = default;
  };

  Strands() = default;
  Strands(std::uint64_t first, std::uint64_t last) { add(first, last); }

  /// first <= i < last
  void add(std::uint64_t first, std::uint64_t last);
  void add(const Strands& others);
  [[nodiscard]] std::uint64_t size() const;
  /// Whether all of `others` are among these; whether some are.
  [[nodiscard]] bool hold(const Strands& others) const { return others.without(*this).size() == 0; }
  [[nodiscard]] bool meet(const Strands& others) const;
  [[nodiscard]] Strands without(const Strands& others) const;
  /// Ascending, with gaps between them.
  [[nodiscard]] const std::vector<Range>& ranges() const { return ranges_; }
  bool operator==(const Strands&) const = default;

 private:
  std::vector<Range> ranges_;
};

/// Which of these do not meet and hold the most together, ascending. It is the most there can be if
/// each is one range, as all that shards deliver are.
std::vector<std::size_t> most_apart(const std::vector<Strands>& all);

/// How many a scenario's world has.
std::uint64_t strands_of(const scenario::Scenario& scenario);

/// The blocks to simulate for them: small enough to stay in cache. That decides no result.
std::vector<sim::Block> blocks_of(const scenario::Scenario& scenario, const Strands& strands);
/// Those of one block.
Strands::Range strands_in(const scenario::Scenario& scenario, const sim::Block& block);

/// Some strands of a world, and what they add up to.
struct Sum {
  Strands strands;
  qos::Tally tally;
  qos::Tally recurring = {};  ///< Of the same strands without one-off faults, or without rows.

  /// REQUIRES: they do not meet.
  void add(const Sum& other);
  /// The same, but the first one is moved instead of copied where that is possible.
  void add(Sum&& other);
};

/// As bytes, the same for the same strands.
std::string to_bytes(const Sum& sum);
/// Nothing if the bytes are not those of a sum.
std::optional<Sum> sum_of(std::string_view bytes);
/// Its strands alone, which is much quicker.
std::optional<Strands> strands_of(std::string_view bytes);

}  // namespace flatline::sweep
