#pragma once
// Faults that all products share: silences with documented lengths, and three kinds of machines
// with assumed stops.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"

namespace flatline::systems {

/// A time in which a healthy node is not heard.
struct Silence {
  std::string name;  ///< "vmotion"; empty for a length that the user gave.
  std::string what;  ///< A phrase without the length: "a vMotion", "a pause".
  Duration length{};
  bool is_cut = false;  ///< The network is cut and the node runs on; else the node stops.
  std::string source;
  /// Only the node's timers are late, by up to `length`. It answers a ping as promptly as ever.
  bool is_of_timers = false;
};

/// The named silences of servers: the stops of a node, then the cuts. Each group ascends by length.
const std::vector<Silence>& silences();
/// Those of browsers and phones. They count only where a user asks for them.
const std::vector<Silence>& silences_of_clients();

/// Parses a value of --survives: a time, or the name of a silence.
Result<Silence> parse_silence(std::string_view text);

/// From the best to the worst.
enum class Machines : std::uint8_t { calm, usual, rough };
inline constexpr std::array kAllMachines{Machines::calm, Machines::usual, Machines::rough};

/// "calm"
std::string_view name_of(Machines machines);
/// "hardware of its own"
const std::string& meaning_of(Machines machines);

}  // namespace flatline::systems
