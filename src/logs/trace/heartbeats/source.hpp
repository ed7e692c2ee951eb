#pragma once
// What the formats share: one reader of arrivals for each, and how the format is told.

#include <memory>
#include <string_view>

#include "trace/forms.hpp"
#include "trace/heartbeats/arrivals.hpp"
#include "trace/heartbeats/senders.hpp"
#include "trace/table/rows.hpp"
#include "trace/text/line_reader.hpp"
#include "trace/text/wrappers.hpp"

namespace flatline::trace {

/// Of ping's and fping's stamps, which are wall-clock time. A larger step back is another run or
/// another day.
inline constexpr Duration kLargestStepBack = seconds(1);

/// Counts something that was put right.
void add_repair(std::vector<Repair>& repairs, std::string_view what, std::int64_t line);

/// The arrivals of a file in one format.
class Source {
 public:
  Source() = default;
  Source(const Source&) = delete;
  Source& operator=(const Source&) = delete;
  virtual ~Source() = default;

  /// As ArrivalReader::next().
  Result<std::optional<Arrival>> next() {
    Result<std::optional<Arrival>> out = next_arrival();
    if (out && !out.value()) doubt_encoding();
    return out;
  }
  /// At the end of the file, the facts get the doubt of these lines about their encoding.
  void check_encoding_of(LineReader lines) { text_ = std::move(lines); }
  /// After next() has failed: whether it can go on with the next row.
  [[nodiscard]] virtual bool can_go_on() const { return false; }
  /// From now on next() fails on a damaged row, and does not leave it out.
  virtual void report_damage() {}
  /// The line of the arrival that next() gave last, if called right after it.
  [[nodiscard]] virtual std::int64_t line() const = 0;
  [[nodiscard]] const TraceFacts& facts() const { return facts_; }
  /// The same of one sender, where these differ.
  [[nodiscard]] virtual TraceFacts facts_of(std::size_t /*sender*/) const { return facts_; }
  [[nodiscard]] const std::vector<std::string>& senders() const { return senders_; }

 protected:
  void repaired(std::string_view what, std::int64_t line) {
    add_repair(facts_.repairs, what, line);
  }

  TraceFacts facts_;
  std::vector<std::string> senders_{""};

 private:
  virtual Result<std::optional<Arrival>> next_arrival() = 0;
  void doubt_encoding();

  std::optional<LineReader> text_;
};

/// Whether the user names a column, so that the file is read as it stands.
bool names_columns(const ArrivalOptions& options);
/// The arrivals of a file in any format. `keeps`: see open_echoes().
Result<std::unique_ptr<Source>> open_source(Opened opened, const ArrivalOptions& options,
                                            bool keeps = false);
/// As read_senders() of a path.
Result<std::vector<std::shared_ptr<const SenderTrace>>> read_senders(Opened opened,
                                                                     const ArrivalOptions& options);

/// Of rows with a column of arrivals, whatever they stand in.
Result<std::unique_ptr<Source>> open_rows(std::unique_ptr<FieldRows> rows, Format format,
                                          const ArrivalOptions& options);
Result<std::unique_ptr<Source>> open_recording(LineReader lines);
/// Of ping, fping, mtr and their kin. `target`: see ArrivalOptions. The end of such a file may tell
/// how to read its beginning. With `keeps`, up to 3 million answers wait in memory for that;
/// otherwise all but a short file is read again.
Result<std::unique_ptr<Source>> open_echoes(LineReader lines, Format format,
                                            const std::string& target, bool keeps);
/// Says why averages will not do, and what will.
Result<std::unique_ptr<Source>> refuse_ping_summary(LineReader lines);

/// Whether a line that is not blank can only stand in such output.
bool is_ping(std::string_view line);
bool is_windows_ping(std::string_view line);
bool is_test_connection(std::string_view line);
bool is_fping(std::string_view line);
bool is_mtr_raw(std::string_view line);
/// Likewise of averages that ping programs print in place of single answers.
bool is_ping_summary(std::string_view line);
/// Whether it can be the first row of a matrix: three fields or more set apart by tabs, all of them
/// numbers or missing.
bool is_matrix_row(std::string_view line);

}  // namespace flatline::trace
