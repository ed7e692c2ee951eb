#pragma once
// What the tests with planted truths share.

#include "flatline/base/time.hpp"

namespace flatline::fit {

inline constexpr Duration kInterval = milliseconds(100);

// What is counted in 200 traces is looked at after 100: clear counts end the test, all others go
// on. No sound fit fails for it. One whose intervals cover with 85 % passes with a chance of 5 % (3
// % in 200 traces at once), and so does one that is rejected three times too often.
inline constexpr int kLooks[] = {100, 200};

/// Whether 95 % intervals cover the truth as often as they say.
inline bool fair(int covered, int traces = 200) {
  return traces == 100 ? covered >= 92 && covered <= 99 : covered >= 180 && covered <= 198;
}

/// Whether what is true is rejected at 5 % no more often than that.
inline bool rare(int rejected, int traces) {
  return rejected <= (traces == 100 ? 8 : 20);
}

}  // namespace flatline::fit
