#pragma once
// A tally as bytes, so that another process can add to it: the same on every machine.

#include <optional>
#include <string>
#include <string_view>

#include "flatline/qos/tally.hpp"

namespace flatline::qos {

/// Equal tallies give equal bytes, in whatever order they were added up.
std::string to_bytes(const Tally& tally);

/// The tally again; nothing if the bytes are not those of one.
std::optional<Tally> tally_of(std::string_view bytes);

}  // namespace flatline::qos
