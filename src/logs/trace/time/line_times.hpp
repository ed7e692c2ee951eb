#pragma once
// When the lines of a log were written.

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "trace/text/wrappers.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {

/// How much of the date a timestamp has.
enum class Dating : std::uint8_t {
  clock,     ///< No date: the time counts from the log's own zero.
  yearless,  ///< The time counts from the beginning of an unknown year.
  dated
};

struct Moment {
  std::int64_t ns = 0;
  Dating dating = Dating::clock;
};

/// A line may carry two timestamps: that of a wrapper such as docker, and the program's own. The
/// program's own is used, so that wrapping a log does not change its times.
class LineTimes {
 public:
  /// The time of a line; nothing if the line has no timestamp. `message_at`: where the message
  /// begins, so that a date within the message is not taken; 0 if unknown.
  std::optional<Moment> at(std::string_view line, const Wrapping& wrapping,
                           std::size_t message_at = 0);
  /// The time of a line whose timestamp the caller has found.
  std::optional<Moment> moment_of(const Stamp& stamp);

  /// Lines above the program's first own timestamp got the wrapper's time. take_correction()
  /// returns that first line's time on both clocks, once, so that the caller can shift the earlier
  /// lines.
  struct Correction {
    Moment of_wrapper, own;
  };
  std::optional<Correction> take_correction() { return std::exchange(correction_, std::nullopt); }

  /// What to add to dated moments to count them from 1970. Nothing while the order of day and month
  /// is ambiguous.
  [[nodiscard]] std::optional<std::int64_t> since_1970() const;
  /// A yearless instant in a given year, counted from 1970.
  [[nodiscard]] std::int64_t in_year(std::int64_t yearless_ns, std::int64_t year) const;
  /// The year that puts a yearless instant nearest to an instant that counts from 1970.
  [[nodiscard]] static std::int64_t year_near(std::int64_t yearless_ns, std::int64_t dated_ns);

 private:
  std::optional<Moment> of_wrapped(const Stamp& outer, std::optional<Stamp> own);

  std::array<StampClock, 3> clocks_;  // by Dating
  bool has_leap_day_ = false;
  // The last line with both stamps: the wrapper's stamp, and the moment that was taken.
  std::optional<Stamp> paired_outer_;
  Moment paired_own_;
  std::optional<Correction> correction_;
};

}  // namespace flatline::trace
