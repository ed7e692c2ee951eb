#pragma once
// Why mistakes happen.

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace flatline::qos {

/// Why a mistake happened, found from the ground truth: what touched the heartbeats that the
/// monitor missed when it began to suspect. `delay` is what remains, `combination` where more than
/// one of the others did.
enum class Cause : std::uint8_t {
  partition,
  sender_stall,
  monitor_stall,
  host_stall,
  restart,
  hold_up,
  overload,
  clock,
  loss,
  delay,
  combination
};
inline constexpr std::size_t kCauses = static_cast<std::size_t>(Cause::combination) + 1;
/// Several of them.
class Causes {
 public:
  void add(Cause cause, bool has_part = true) {
    bits_ |= std::uint32_t{has_part} << static_cast<unsigned>(cause);
  }
  void add(Causes others) { bits_ |= others.bits_; }
  /// Leaves out `cause` if `beside` is among them.
  void drop_beside(Cause cause, Cause beside) {
    bits_ &= ~((bits_ >> static_cast<unsigned>(beside) & 1U) << static_cast<unsigned>(cause));
  }
  /// What all of them together are called.
  [[nodiscard]] Cause name() const {
    if (bits_ == 0) return Cause::delay;
    if ((bits_ & (bits_ - 1)) != 0) return Cause::combination;
    return static_cast<Cause>(__builtin_ctz(bits_));
  }

 private:
  std::uint32_t bits_ = 0;
};
/// As in the columns mistakes_by_NAME.
std::string_view name_of(Cause cause);

}  // namespace flatline::qos
