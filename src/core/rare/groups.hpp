#pragma once
// Settings that wait about equally long and remember about equally much share their episodes.

#include <cstddef>
#include <vector>

#include "flatline/scenario/scenario.hpp"
#include "rare/episodes.hpp"
#include "rare/senders.hpp"

namespace flatline::rare {

/// A world keeps all its mistakes if it may keep so many.
inline constexpr std::size_t kAllMistakes = std::size_t{1} << 30;

struct Group {
  std::vector<std::size_t> settings;  ///< Their places among all.
  Episodes episodes;
};

/// How much longer than a silence some trouble may take to make a false alarm, in seconds.
double lingering_s(const scenario::Scenario& scenario);

/// For each setting the longest time from the beginning of a silence to a false alarm. It is
/// measured, so that it holds for every detector.
std::vector<Duration> patience_of(const scenario::Scenario& steady,
                                  const std::vector<SenderClass>& classes,
                                  const std::vector<scenario::JudgedSetting>& settings);

std::vector<Group> groups_of(const scenario::Scenario& steady,
                             const std::vector<SenderClass>& classes,
                             const std::vector<scenario::JudgedSetting>& settings);

}  // namespace flatline::rare
