// The scenario to start from, for any protocol of `flatline init --watch` or several of them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "init/starter.hpp"

namespace flatline::init {

struct Started {
  std::string text;
  std::string remark;  ///< As remark_on_starter().
  bool assumes_udp = false;
};

/// `watch` has the names of protocols, with commas between them. It replaces Starter::ping, and
/// `nodes` replaces Starter::nodes. Throws Failure(kUsage) for values that make no sense.
Started start_with(const std::string& watch, Starter starter, std::optional<std::int64_t> nodes);

}  // namespace flatline::init
