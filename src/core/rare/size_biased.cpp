// Draws the length of the interval around a random moment, which favours long intervals.
#include "rare/size_biased.hpp"

#include "rare/tails.hpp"

namespace flatline::rare {

SizeBiased::SizeBiased(const random::Sampler& distribution) {
  const Tails tails(distribution);
  for (const Tails::Part& part : tails.parts()) {
    double share = 1;
    for (int band = 0; band <= random::Sampler::Table::kOctaves; ++band, share /= 2) {
      const auto longest_ns = static_cast<double>(part.sampler(bits_below_share(share / 2)));
      bands_.push_back({parts_.size(), share, longest_ns});
      weights_.push_back(part.weight * share / 2 * longest_ns);
      all_weights_ += weights_.back();
    }
    parts_.push_back(part.sampler);
  }
}

// Rejection sampling. No sample of a band is shorter than those of the band before, so a few tries
// are enough.
Duration SizeBiased::draw(SequentialDraws& draws) const {
  for (;;) {
    const Band& band = bands_[draws.pick(weights_, all_weights_)];
    const std::int64_t ns =
        parts_[band.part](bits_below_share(band.share * (1 + draws.uniform()) / 2));
    if (draws.hits(static_cast<double>(ns) / band.longest_ns)) return {ns};
  }
}

}  // namespace flatline::rare
