// A file of deadlines as a detector of a replay.

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "detect/given.hpp"
#include "recordings/given_detector.hpp"
#include "trace/time/deadlines.hpp"

namespace flatline::study {
namespace {

// The numbers at the end of the column names, as in "phi 8" and "phi 16"; otherwise 1, 2 and so on.
std::vector<double> settings_in(const std::vector<std::string>& names) {
  std::vector<double> out;
  for (const std::string& name : names) {
    auto number = parse_number(name.substr(name.find_last_of(" =_") + 1));
    if (!number.ok()) number = parse_number(name.substr(name.find_last_not_of("0123456789.") + 1));
    if (number.ok() && number.value() >= 0)
      out.push_back(parse_number(format_number(number.value())).value());
  }
  if (std::set(out.begin(), out.end()).size() == names.size()) return out;
  out.resize(names.size());
  std::iota(out.begin(), out.end(), 1.0);
  return out;
}

// Deadlines that mostly lie before their arrivals are durations, or come from another clock.
void require_later(const std::string& path, const trace::Deadlines& file) {
  const auto is_later = [](std::int64_t ns) { return ns > 0 && ns != trace::Deadlines::kNone; };
  for (std::size_t i = 0; i < file.names.size(); ++i) {
    const std::vector<std::int64_t>& waits = file.waits_ns[i];
    const auto later = std::ranges::count_if(waits, is_later);
    const auto none = std::count(waits.begin(), waits.end(), trace::Deadlines::kNone);
    if (2 * later <= std::ssize(waits) - none)
      fail(kInvalid,
           path + ": few or none of the deadlines in \"" + file.names[i] +
               "\" lie after their arrivals; expected times by the clock of the arrivals");
  }
}

class GivenDeadlines final : public GivenDetector {
 public:
  GivenDeadlines(std::string path, trace::Deadlines file)
      : path_(std::move(path)), file_(std::move(file)) {}

  // The next rows of the file must have the arrivals of that sender.
  void add_sender(const std::string& sender, const sim::Arrivals& recorded,
                  const sim::Arrivals& next) override;
  void finish() override;
  void turn_to(std::size_t sender) override { current_ = sender; }

  [[nodiscard]] std::optional<Duration> wait(std::size_t setting, SeqNo seq,
                                             Duration since_first) const;

 private:
  struct Beat {
    std::int64_t seq = 0;
    Duration since_first{};
    std::size_t row = 0;
  };

  [[noreturn]] void refuse(std::size_t row, const std::string& found) const;

  std::string path_;
  trace::Deadlines file_;
  std::vector<std::vector<Beat>> senders_;  // each sorted by sequence number
  std::size_t matched_ = 0, current_ = 0;
};

}  // namespace

std::shared_ptr<GivenDetector> add_deadlines(const LabelledFile& file, ReplayRequest& request) {
  trace::Deadlines table = value_or_fail(trace::read_deadlines(file.path, request.unit), kInvalid);
  require_later(file.path, table);
  const std::vector<double> settings = settings_in(table.names);
  auto given = std::make_shared<GivenDeadlines>(file.path, std::move(table));
  const auto wait = [given](std::size_t setting, SeqNo seq, Duration since_first) {
    return given->wait(setting, seq, since_first);
  };
  request.detectors.push_back(file.label + "=" +
                              value_or_fail(detect::add_given(settings, wait), kUsage)->name);
  std::string values;
  for (const double setting : settings)
    values.append(values.empty() ? "" : ",").append(format_number(setting));
  if (settings.size() > 1) request.axes.push_back(file.label + ".setting=" + values);
  return given;
}

void GivenDeadlines::add_sender(const std::string& sender, const sim::Arrivals& recorded,
                                const sim::Arrivals& next) {
  // A double holds a time since 1970 to a quarter of a microsecond, and people print six decimals.
  constexpr double kRoundingNs = 2000;
  current_ = senders_.size();
  std::vector<Beat>& beats = senders_.emplace_back();
  const std::size_t first_row = matched_;
  LocalInstant first{};
  while (const auto arrival = value_or_fail(recorded(), kInvalid)) {
    if (beats.empty()) first = arrival->at;
    const Duration since_first = arrival->at - first;
    const auto which = [&] {
      return "arrival " + std::to_string(beats.size() + 1) + " of " + sender;
    };
    if (matched_ == file_.lines.size()) refuse(matched_ - 1, "the file ends before " + which());
    const auto own = static_cast<double>(static_cast<qos::Wide>(file_.arrivals_ns[matched_]) -
                                         file_.arrivals_ns[first_row]);
    if (std::fabs(own - static_cast<double>(since_first.ns)) > kRoundingNs)
      refuse(matched_, "this arrival is " + format_number(own * 1e-9) + " s after the first, but " +
                           which() + " is " + format_number(since_first.seconds()) + " s after it");
    const sim::Arrival judged = value_or_fail(next(), kInvalid).value_or(*arrival);
    beats.push_back({judged.seq, judged.at - first, matched_++});
  }
  std::ranges::stable_sort(beats, {}, &Beat::seq);
}

void GivenDeadlines::finish() {
  if (matched_ < file_.lines.size()) refuse(matched_, "the trace has ended before this row");
}

void GivenDeadlines::refuse(std::size_t row, const std::string& found) const {
  fail(kInvalid, path_ + ":" + std::to_string(file_.lines[row]) + ": " + found +
                     "; expected a row for each arrival, as replay --arrivals lists them");
}

std::optional<Duration> GivenDeadlines::wait(std::size_t setting, SeqNo seq,
                                             Duration since_first) const {
  const std::vector<Beat>& beats = senders_[current_];
  auto beat = std::partition_point(beats.begin(), beats.end(),
                                   [&](const Beat& one) { return one.seq < seq.value; });
  if (beat == beats.end() || beat->seq != seq.value) return std::nullopt;
  // A heartbeat that came twice has two rows.
  while (beat + 1 != beats.end() && beat[1].seq == seq.value && beat[1].since_first <= since_first)
    ++beat;
  const std::int64_t ns = file_.waits_ns[setting][beat->row];
  return ns == trace::Deadlines::kNone ? std::nullopt : std::optional(Duration{ns});
}

}  // namespace flatline::study
