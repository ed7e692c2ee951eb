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

/// How much a stamp tells.
enum class Dating : std::uint8_t {
  clock,     ///< No date: the instant counts from a zero of the log's own.
  yearless,  ///< It counts from the beginning of an unknown year.
  dated
};

struct Moment {
  std::int64_t ns = 0;
  Dating dating = Dating::clock;
};

/// A line may carry two stamps: one of a wrapper, and the program's own. The program's own counts,
/// so that a wrapper changes no time.
class LineTimes {
 public:
  /// The moment of a line; nothing if the line has no stamp. `said_at`: where its words begin, so
  /// that no date behind them is taken; 0 if that is not known.
  std::optional<Moment> at(std::string_view line, const Wrapping& wrapping,
                           std::size_t said_at = 0);

  /// Lines above the program's first own stamp had the wrapper's time. Once that stamp has come,
  /// this gives its line by both clocks, and only once.
  struct Correction {
    Moment of_wrapper, own;
  };
  std::optional<Correction> take_correction() { return std::exchange(correction_, std::nullopt); }

  /// What to add to dated moments to count them from 1970. Nothing while day and month could be
  /// either way.
  [[nodiscard]] std::optional<std::int64_t> since_1970() const;
  /// A yearless instant in a given year, counted from 1970.
  [[nodiscard]] std::int64_t in_year(std::int64_t yearless_ns, std::int64_t year) const;
  /// The year that puts a yearless instant nearest to an instant that counts from 1970.
  [[nodiscard]] static std::int64_t year_near(std::int64_t yearless_ns, std::int64_t dated_ns);

 private:
  std::optional<Moment> moment_of(const Stamp& stamp);
  std::optional<Moment> of_wrapped(const Stamp& outer, std::optional<Stamp> own);

  std::array<StampClock, 3> clocks_;  // by Dating
  bool has_leap_day_ = false;
  // The last line with both stamps: the wrapper's stamp, and the moment that was taken.
  std::optional<Stamp> paired_outer_;
  Moment paired_own_;
  std::optional<Correction> correction_;
};

}  // namespace flatline::trace
