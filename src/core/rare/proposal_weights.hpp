#pragma once
// How often each way to steer an episode is taken. Every mix gives the same rates in the long run,
// but one that suits the rows gives them much sooner. So the mix learns from the false alarms.

#include <cstddef>
#include <span>
#include <vector>

namespace flatline::rare {

/// Ways of which an episode takes one. Their weights need not add up to 1.
class Mix {
 public:
  /// Adds so many ways that share `weight`, and returns the number of the first.
  std::size_t add(std::size_t ways, double weight);

  [[nodiscard]] double operator[](std::size_t way) const { return weights_[way]; }
  [[nodiscard]] std::span<const double> of(std::size_t first, std::size_t ways) const {
    return std::span(weights_).subspan(first, ways);
  }

  /// Notes that an episode which took this way added so much to the doubt of the rows.
  void blame(std::size_t way, double doubt) { blames_[way] += doubt; }
  /// Gives more weight to the ways that were blamed since the last time, which makes their false
  /// alarms weigh less. No way is ever given up.
  void learn();

 private:
  std::vector<double> first_weights_, weights_, blames_;
};

/// The two choices of an episode.
struct Mixes {
  explicit Mixes(bool has_storms);

  static constexpr std::size_t kNoTrouble = 0;
  Mix troubles;  ///< kNoTrouble, or one tail of the lengths of one trouble.
  Mix weather;   ///< By Weather.
};

}  // namespace flatline::rare
