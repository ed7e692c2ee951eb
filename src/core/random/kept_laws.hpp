#pragma once
// A cache for the tables of distributions, for many short worlds that use the same distributions.

namespace flatline::random {

/// While an object of this class exists, compile() computes the table of each distribution only
/// once, across all threads. A table depends only on its distribution, so the cache changes no
/// result.
class KeptLaws {
 public:
  KeptLaws();
  ~KeptLaws();
  KeptLaws(const KeptLaws&) = delete;
  KeptLaws& operator=(const KeptLaws&) = delete;
};

}  // namespace flatline::random
