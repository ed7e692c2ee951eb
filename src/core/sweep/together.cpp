#include "sweep/together.hpp"

#include <algorithm>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "base/budgets.hpp"
#include "base/text.hpp"
#include "sweep/executor.hpp"

namespace flatline::sweep {
namespace {

// Pieces of a round for each process: who is done first takes over what another has not begun, and
// at most the last one is done twice.
constexpr std::size_t kPiecesEach = 4;

// A world of several plans.
using Place = std::pair<std::size_t, std::size_t>;

// What a piece adds up to, portion by portion: "PLAN WORLD LENGTH", a line end, and the sum.
class Piece {
 public:
  void add(const Portion& portion, const Sum& sum) {
    sums_[{portion.plan, portion.world}] = to_bytes(sum);
  }

  [[nodiscard]] std::string bytes() const {
    std::string out;
    for (const auto& [place, sum] : sums_) {
      out += std::to_string(place.first) + " " + std::to_string(place.second) + " " +
             std::to_string(sum.size()) + "\n" + sum;
    }
    return out;
  }

 private:
  std::map<Place, std::string> sums_;
};

// Puts pieces together, and gives a world away when all of it is there.
class Gathering {
 public:
  Gathering(std::span<const Plan> plans, const UseTally& use) : plans_(plans), use_(use) {}

  // False, and nothing is taken, if the bytes are not those of a piece.
  bool add(std::string_view bytes) {
    std::vector<std::pair<Place, Sum>> sums;
    while (!bytes.empty()) {
      const std::size_t line = bytes.find('\n');
      const std::string_view head = bytes.substr(0, line);
      const std::size_t first = head.find(' '), second = head.find(' ', first + 1);
      if (line == std::string_view::npos || second == std::string_view::npos) return false;
      const auto plan = parse_count(head.substr(0, first));
      const auto world = parse_count(head.substr(first + 1, second - first - 1));
      const auto length = parse_count(head.substr(second + 1));
      bytes.remove_prefix(line + 1);
      if (!plan || !world || !length || length.value() < 0 ||
          static_cast<std::size_t>(length.value()) > bytes.size())
        return false;
      const Place place{static_cast<std::size_t>(plan.value()),
                        static_cast<std::size_t>(world.value())};
      auto sum = sum_of(bytes.substr(0, static_cast<std::size_t>(length.value())));
      if (!sum || place.first >= plans_.size() || place.second >= plans_[place.first].worlds.size())
        return false;
      sums.emplace_back(place, *std::move(sum));
      bytes.remove_prefix(static_cast<std::size_t>(length.value()));
    }
    for (auto& [place, sum] : sums) take(place, std::move(sum));
    return true;
  }

 private:
  void take(const Place& place, Sum sum) {
    const auto [at, is_new] = begun_.try_emplace(place);
    Sum& all = at->second;
    if (is_new) {
      all = std::move(sum);
    } else {
      all.add(sum);
    }
    const Plan& plan = plans_[place.first];
    if (all.strands.size() < plan.worlds[place.second].strands) return;
    use_(place.first, plan.world(place.second), all.tally);
    begun_.erase(at);
  }

  std::span<const Plan> plans_;
  const UseTally& use_;
  std::map<Place, Sum> begun_;
};

// Does one piece. Nothing if it was stopped.
std::optional<std::string> simulate(std::span<const Plan> plans, const results::Shard& piece,
                                    const ExecuteOptions& options) {
  Piece done;
  std::mutex one_at_a_time;
  const auto keep = [&](const Portion& portion, const World&, const Measured& measured) {
    const std::lock_guard lock(one_at_a_time);
    done.add(portion, measured.count);
    return Result<std::monostate>(std::monostate{});
  };
  const auto executed =
      run_portions(plans, portions_of(plans, piece), {keep, {}, {}, {}}, options, false).value();
  if (executed.outcome != Outcome::finished) return std::nullopt;
  return done.bytes();
}

// The order in which a process does the pieces: its own, then those that others begin last.
std::vector<std::size_t> order_for(const results::Shard& shard) {
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < kPiecesEach; ++i) order.push_back(shard.number + i * shard.of);
  for (std::size_t i = kPiecesEach; i-- > 0;) {
    for (std::size_t other = 1; other < shard.of; ++other)
      order.push_back((shard.number - 1 + other) % shard.of + 1 + i * shard.of);
  }
  return order;
}

}  // namespace

bool is_worth_sharing(std::span<const Plan> plans) {
  double all = 0;
  for (const Plan& plan : plans) all += expected_ns(plan);
  return all >= budget::kWorthSharingNs;
}

Executed execute_together(std::span<const Plan> plans, const std::vector<Portion>& worlds,
                          const UseTally& use, const ExecuteOptions& options) {
  Together& together = *options.together;
  const std::string round = "round-" + std::to_string(together.rounds++) + "-piece-";
  Gathering gathering(plans, use);
  std::vector<std::size_t> left = order_for(together.shard);
  while (!left.empty()) {
    // What others have done meanwhile need not be done.
    std::erase_if(left, [&](std::size_t piece) {
      const auto bytes = together.read(round + std::to_string(piece));
      return bytes && gathering.add(*bytes);
    });
    if (left.empty()) break;
    const std::size_t piece = left.front();
    left.erase(left.begin());
    const auto bytes = simulate(plans, {piece, together.shard.of * kPiecesEach}, options);
    if (!bytes) return {Outcome::interrupted, 0, worlds.size()};
    together.write(round + std::to_string(piece), *bytes);
    gathering.add(*bytes);
  }
  return {Outcome::finished, worlds.size(), worlds.size()};
}

}  // namespace flatline::sweep
