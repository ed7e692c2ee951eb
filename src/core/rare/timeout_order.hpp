#pragma once
// Settings that differ only in their timeout. A silence that trips one of them trips all shorter
// ones.

#include <cstddef>
#include <optional>
#include <vector>

#include "flatline/scenario/scenario.hpp"

namespace flatline::rare {

/// Over a connection, each setting has a wait of its own.
struct Wait {
  Duration length{};
  bool needs_runs = false;  ///< Several checks must fail, so the steering has to know the wait.
};
Wait wait_of(const protocol::PushSettings& push, const scenario::JudgedSetting& judged);

/// Whether every heartbeat restores the trust of this setting for a fixed time.
bool is_plain_timeout(const scenario::JudgedSetting& judged);

struct TimeoutOrder {
  TimeoutOrder(const protocol::PushSettings& push,
               const std::vector<scenario::JudgedSetting>& settings);

  /// The plain timeouts and the settings of ping and wait, longest first.
  std::vector<std::size_t> descending;
  std::vector<Duration> timeouts;                  ///< By setting; 0 for all others.
  std::vector<std::optional<std::size_t>> longer;  ///< By setting: the next longer one.
};

}  // namespace flatline::rare
