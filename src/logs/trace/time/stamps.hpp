#pragma once
// Time stamps as people and programs write them, and the instants that a row of them tells of.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace flatline::trace {

/// A time stamp, and what it leaves open.
struct Stamp {
  /// With a year since 1970; with a date only since the beginning of a leap year; else since
  /// midnight, since the full hour or since a zero of its own (`cycle_ns`).
  std::int64_t ns = 0;
  bool has_date = false;
  bool has_year = false;
  bool has_zone = false;      ///< Then `ns` is in UTC; else it is what a clock on the wall showed.
  std::int64_t step_ns = 0;   ///< How fine it is: 1'000'000 with three digits behind the point.
  std::int64_t cycle_ns = 0;  ///< Without a date: after so long it begins again; 0: never.
  /// "03/04/2026": `ns` takes the month first, this the day. Nothing where that is clear.
  std::optional<std::int64_t> day_first_ns;
  /// Of numbers set apart by slashes or dashes: which way this one can only be read.
  enum class Order : std::uint8_t { none, month_first, day_first } order = Order::none;
};

/// Takes a time stamp off the front of `text`, in any usual spelling:
///
///   2026-12-01T23:54:40.004Z  2026-12-01 23:54:40,004  2026/12/01 23:54:40  20261201T235440+01
///   Tue Dec  1 23:54:40 2026  Dec 01 23:54:40  01/Dec/2026:23:54:40 +0000  1 Dec 2026 23:54:40.004
///   12/1/2026 11:54:40 PM  01.12.2026 23:54:40  23:54:40.004  1796169280.004  1796169280004
///   [ 1234.567890]  seconds since the start, as the kernel writes them
///
/// An epoch is told by its digits: 10 of seconds, 13 of ms, 16 of us, 19 of ns. Months and days may
/// have names of several languages. Brackets around the stamp are taken with it. Nothing, and
/// `text` as it was, if there is none.
std::optional<Stamp> take_stamp(std::string_view& text);

/// A time stamp within a text, from `begin` to `end`.
struct StampAt {
  Stamp stamp;
  std::size_t begin = 0, end = 0;
};
/// The first time stamp that begins from `from` on and within the first `reach` characters. A bare
/// epoch counts only at the very front. To see the next one, ask again from `end` on.
std::optional<StampAt> find_stamp(std::string_view line, std::size_t from = 0,
                                  std::size_t reach = 160);

/// Takes "[ 1234.567890]" off the front: seconds since the start, with six digits behind the point.
std::optional<Stamp> take_since_start(std::string_view& text);

/// Takes "CreateTime:1796169280004" off the front, as Kafka's consumer prints it.
std::optional<Stamp> take_time_of_kafka(std::string_view& text);

/// Days since 1900, as spreadsheets keep dates: 46330.7 is in November 2026. Nothing if the number
/// tells of no day from 1982 to 2119.
std::optional<Stamp> sheet_date(std::string_view number);

/// Makes instants of the stamps of one log: over midnight where they have no date, over New Year
/// where they have no year, and with day and month as all of them together tell.
class StampClock {
 public:
  /// The instant of the next stamp, in ns from a zero of the log's own. It may lie before the last
  /// one. Nothing if day and month could be either way, and it matters.
  std::optional<std::int64_t> at(const Stamp& stamp);

  /// What to add to the instants to count them from 1970; nothing if the stamps so far do not tell.
  [[nodiscard]] std::optional<std::int64_t> since_1970() const;

 private:
  std::optional<std::int64_t> in_order(const Stamp& stamp);
  std::int64_t in_year(const Stamp& stamp);

  std::optional<std::int64_t> last_;              // instant
  std::int64_t year_begin_ = 0;                   // of stamps without a year
  bool is_leap_ = false;                          // that year has shown its 29 February
  Stamp::Order order_ = Stamp::Order::none;       // of day and month, once a stamp has told
  std::int64_t month_first_ = 0, day_first_ = 0;  // both readings of the last stamp
  std::optional<std::int64_t> since_1970_;
};

/// Takes the digits, with a point and more digits or without, off the front of `text`; empty if
/// there are none.
std::string_view take_decimal(std::string_view& text, bool allows_comma = false);

/// Takes "2024-01-01T00:00:00.123+0100" off the front; nanoseconds from 1970 on (UTC). The part
/// behind the point and the zone ("Z" or hours and minutes) may be missing.
std::optional<std::int64_t> take_date(std::string_view& text);

/// Days from 1970-01-01 in the Gregorian calendar.
std::int64_t days_from_1970(std::int64_t year, std::int64_t month, std::int64_t day);

}  // namespace flatline::trace
