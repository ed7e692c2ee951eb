#include "recordings/trace_scan.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "loading/input_file.hpp"
#include "recordings/left_out.hpp"

namespace flatline::study {

namespace {

constexpr std::int64_t kFarthestJump = 10'000'000;
// Numbers that leave out more than this, all gaps together, do not count heartbeats.
constexpr std::int64_t kMostMissing = 20'000'000;
constexpr std::size_t kMostPoints = std::size_t{1} << 16;
// A table with send times does not say whether the clocks agree. If no beat arrives before it was
// sent, and the fastest takes no longer than this, they do.
constexpr Duration kLongestLeastDelay = seconds(10);

// Points (sent, received) that keep the lower edge: whenever there are too many, of each two
// neighbours the one with the lesser delay stays.
class EdgePoints {
 public:
  void add(std::int64_t sent, std::int64_t received) {
    if (pending_ == 0 || received - sent < received_ - sent_) {
      sent_ = sent;
      received_ = received;
    }
    if (++pending_ < stride_) return;
    push();
    if (sent_points_.size() == kMostPoints) halve();
  }

  fit::ClockLine line() {
    if (pending_ > 0) push();
    return fit::fit_clock(sent_points_, received_points_);
  }

 private:
  void push() {
    sent_points_.push_back(sent_);
    received_points_.push_back(received_);
    pending_ = 0;
  }

  void halve() {
    for (std::size_t i = 0; i < kMostPoints / 2; ++i) {
      const std::size_t a = 2 * i, b = a + 1;
      const bool second =
          received_points_[b] - sent_points_[b] < received_points_[a] - sent_points_[a];
      sent_points_[i] = sent_points_[second ? b : a];
      received_points_[i] = received_points_[second ? b : a];
    }
    sent_points_.resize(kMostPoints / 2);
    received_points_.resize(kMostPoints / 2);
    stride_ *= 2;
  }

  std::int64_t sent_ = 0, received_ = 0;
  std::size_t pending_ = 0, stride_ = 1;
  std::vector<std::int64_t> sent_points_, received_points_;
};

class Scanner {
 public:
  explicit Scanner(const TraceInput& input) : input_(input) {}

  TraceScan run() {
    out_.facts = for_each_arrival(
        input_, [this](const trace::Arrival& arrival, std::int64_t line) { take(arrival, line); });
    if (out_.last <= out_.first) {
      fail(kInvalid, input_.path +
                         ": a trace needs at least two arrivals at different times; found " +
                         std::to_string(out_.arrivals));
    }
    // Rows that are all there tell nothing of what is not in the file.
    if (out_.facts.numbered_by_rows && out_.facts.lost_rows == 0 && !out_.facts.of_probes)
      out_.has_seq = false;
    out_.lowest = lowest_;
    if (out_.has_seq) out_.distinct_span = highest_ - lowest_ + 1;
    if (out_.has_seq) check_numbers();
    if (out_.facts.of_probes && lowest_ - out_.facts.numbers_from > kMostMissing) {
      fail(kInvalid, input_.path + ": the sequence numbers leap from " +
                         std::to_string(out_.facts.numbers_from) + " to " +
                         std::to_string(lowest_) + "; expected numbers that count heartbeats");
    }
    if (out_.facts.sent_total && *out_.facts.sent_total - highest_ > kFarthestJump) {
      fail(kInvalid, input_.path + ": the end says that " + std::to_string(*out_.facts.sent_total) +
                         " were sent, far more than the highest number " +
                         std::to_string(highest_) + "; expected a total that fits");
    }
    decide_clocks();
    return std::move(out_);
  }

 private:
  void take(const trace::Arrival& arrival, std::int64_t line) {
    if (out_.arrivals++ == 0) {
      out_.first = latest_ = arrival.at;
      out_.has_seq = arrival.seq.has_value();
      out_.has_sent = arrival.sent.has_value();
      if (arrival.sent) out_.first_sent = *arrival.sent;
      if (arrival.seq) lowest_ = highest_ = *arrival.seq;
    }
    out_.last = arrival.at;
    out_.longest_silence = std::max(out_.longest_silence, arrival.at - latest_);
    latest_ = std::max(latest_, arrival.at);
    out_.has_waited = out_.has_waited || arrival.waited.has_value();
    if (arrival.seq) take_number(*arrival.seq, arrival.skipped, line);
    if (arrival.sent) take_delay(arrival.at.ns, arrival.sent->ns, line);
  }

  void check_numbers() const {
    if (highest_ == lowest_) {
      fail(kInvalid, input_.path + ": all " + std::to_string(out_.arrivals) +
                         " arrivals have the number " + std::to_string(lowest_) +
                         "; a trace needs at least two different heartbeats");
    }
    if (highest_ - lowest_ - out_.arrivals - out_.skipped > kMostMissing) {
      fail(kInvalid, input_.path + ": the sequence numbers go from " + std::to_string(lowest_) +
                         " to " + std::to_string(highest_) + " in " +
                         std::to_string(out_.arrivals) +
                         " arrivals; expected numbers that count heartbeats");
    }
  }

  void take_number(std::int64_t seq, std::int64_t skipped, std::int64_t line) {
    // None is negative.
    if (seq > INT64_MAX / 2 || seq - highest_ > kFarthestJump || lowest_ - seq > kFarthestJump) {
      fail(kInvalid,
           input_.path + ":" + std::to_string(line) + ": the sequence number " +
               std::to_string(seq) +
               (out_.arrivals > 1 ? " is far from those above (" + std::to_string(highest_) + ")"
                                  : " is very large") +
               "; expected numbers that count heartbeats");
    }
    lowest_ = std::min(lowest_, seq);
    highest_ = std::max(highest_, seq);
    out_.skipped = std::max(out_.skipped, skipped);
  }

  void take_delay(std::int64_t at, std::int64_t sent, std::int64_t line) {
    constexpr std::int64_t kReach = INT64_MAX / 2;  // within it, differences do not overflow
    if (std::max(sent, at) > kReach || std::min(sent, at) < -kReach) {
      fail(
          kInvalid,
          input_.path + ":" + std::to_string(line) +
              ": this time is too far from 0 to be compared; expected times within 146 years of 0");
    }
    const std::int64_t off = sent - out_.first_sent.ns;
    if (std::abs(off) > kLongestTime.ns) {
      fail(kInvalid, input_.path + ":" + std::to_string(line) +
                         ": sent more than 36 years from the first heartbeat; expected send times "
                         "of one trace");
    }
    least_delay_ = std::min(least_delay_, at - sent);
    most_delay_ = std::max(most_delay_, at - sent);
    if (input_.clocks != "one") edge_.add(sent, at);
    sent_differ_ = sent_differ_ || sent != out_.first_sent.ns;
  }

  void decide_clocks() {
    if (!out_.has_sent) return;
    bool two = input_.clocks == "two";
    if (input_.clocks == "auto") {
      two = out_.facts.clocks == trace::Clocks::two ||
            (out_.facts.clocks == trace::Clocks::unknown &&
             (least_delay_ < 0 || least_delay_ > kLongestLeastDelay.ns));
    }
    if (!two) {
      if (least_delay_ < 0) {
        fail(kInvalid, input_.path + ": a heartbeat arrives " + format_duration({-least_delay_}) +
                           " before it was sent, so there are two clocks; expected --clocks two");
      }
      if (most_delay_ > kLongestTime.ns) {
        fail(kInvalid, input_.path +
                           ": a heartbeat arrives more than 36 years after it was sent, so there "
                           "are two clocks; expected --clocks two");
      }
      return;
    }
    if (!sent_differ_) {
      fail(kInvalid,
           input_.path +
               ": all heartbeats were sent at the same time; expected send times that go on");
    }
    out_.one_clock = false;
    out_.line = edge_.line();
  }

  const TraceInput& input_;
  TraceScan out_;
  LocalInstant latest_{};
  std::int64_t lowest_ = 0, highest_ = 0;
  std::int64_t least_delay_ = INT64_MAX, most_delay_ = INT64_MIN;
  bool sent_differ_ = false;
  EdgePoints edge_;
};

bool is_of_rows(trace::Format format) {
  return format == trace::Format::table || format == trace::Format::json_lines ||
         format == trace::Format::log;
}

using Senders = std::vector<std::shared_ptr<const trace::SenderTrace>>;

// Whether two different heartbeats came at different times.
bool has_interval(const trace::SenderTrace& sender) {
  trace::PackedArrivals::Cursor cursor(sender.arrivals);
  const auto first = cursor.next();
  while (const auto one = cursor.next()) {
    const trace::Arrival& arrival = one->arrival;
    if (arrival.at > first->arrival.at && (!arrival.seq || arrival.seq != first->arrival.seq))
      return true;
  }
  return false;
}

// A sender that was heard once shows no interval, but is no reason to refuse the others.
Senders with_intervals(const Senders& all) {
  constexpr std::size_t kMostNamed = 5;
  Senders kept;
  std::string names;
  std::size_t others = 0;
  for (const auto& sender : all) {
    if (has_interval(*sender)) {
      kept.push_back(sender);
    } else if (++others <= kMostNamed) {
      names += others > 1 ? ", " : "";
      names += sender->name.empty() ? "one without a name" : sender->name;
    }
  }
  if (kept.empty() || others == 0) return all;
  if (others > kMostNamed) names += " and " + std::to_string(others - kMostNamed) + " more";
  auto first = std::make_shared<trace::SenderTrace>(*kept.front());
  first->facts.repairs = all.front()->facts.repairs;
  first->facts.notes.push_back("senders with fewer than two heartbeats are left out: " + names);
  kept.front() = std::move(first);
  return kept;
}

}  // namespace

std::vector<TraceInput> senders_of(const TraceInput& input) {
  const trace::Format format = input.format();
  const bool is_table = !input.columns.column.empty() || !input.columns.send_column.empty();
  if (input.heard || trace::is_pause_log(format) ||
      (trace::held_by(format) == trace::Kind::round_trips && !is_table))
    return {input};
  const Senders senders =
      input.heartbeats ? input.heartbeats->senders
                       : value_or_fail(trace::read_senders(input.path, input.columns), kInvalid);
  if (senders.empty()) return {input};
  std::vector<TraceInput> out;
  for (const std::shared_ptr<const trace::SenderTrace>& sender : with_intervals(senders)) {
    out.push_back(input);
    out.back().heard = sender;
    if (senders.size() > 1) out.back().columns.target = sender->name;
  }
  return out;
}

std::string name_of(const TraceInput& input) {
  if (input.heard && !input.heard->name.empty()) return input.heard->name;
  return std::filesystem::path(input.path).filename().string();
}

ArrivalStream::ArrivalStream(const TraceInput& input) : heard_(input.heard), cutter_(input.cutter) {
  if (heard_) {
    cursor_.emplace(heard_->arrivals);
  } else {
    reader_.emplace(value_or_fail(trace::ArrivalReader::open(input.path, input.columns), kInvalid));
  }
}

Result<std::optional<trace::ArrivalAt>> ArrivalStream::next() {
  std::optional<trace::ArrivalAt> out;
  if (cursor_) {
    out = cursor_->next();
  } else if (const auto read = reader_->next(); !read.ok()) {
    return read.problems();
  } else if (read.value()) {
    out = {*read.value(), reader_->line()};
  }
  if (out && cutter_) out->arrival = cutter_->pass(out->arrival);
  return out;
}

trace::TraceFacts ArrivalStream::facts() const {
  trace::TraceFacts out = heard_ ? heard_->facts : reader_->facts();
  if (cutter_) cutter_->correct(out);
  return out;
}

trace::TraceFacts for_each_arrival(
    const TraceInput& input, const std::function<void(const trace::Arrival&, std::int64_t)>& take) {
  if (input.heard && !input.cutter) {
    trace::PackedArrivals::Cursor cursor(input.heard->arrivals);
    while (const auto one = cursor.next()) take(one->arrival, one->line);
    return input.heard->facts;
  }
  ArrivalStream arrivals(input);
  for (;;) {
    const auto one = value_or_fail(arrivals.next(), kInvalid);
    if (!one) return arrivals.facts();
    take(one->arrival, one->line);
  }
}

LocalInstant TraceScan::left(const trace::Arrival& arrival) const {
  if (!arrival.sent) return arrival.at;
  if (one_clock) return *arrival.sent;
  return arrival.at - Duration{fit::delay_above(line, arrival.sent->ns, arrival.at.ns)};
}

Duration TraceScan::mean_interval() const {
  const std::int64_t places = has_seq ? distinct_span - 1 : arrivals - 1;
  return places > 0 ? (last - first) / places : Duration{};
}

TraceScan scan(const TraceInput& input) {
  return Scanner(input).run();
}

void expect_silences(const std::string& path, const trace::TraceFacts& facts) {
  if (!facts.waits) return;
  fail(kInvalid,
       path +
           ": ping of Windows sends nothing while it waits for an answer, so that it "
           "shows losses (flatline inspect), but no silences, unless each ping has a reply "
           "with a time stamp; expected ping -D of Linux or WSL, or fping -D -l");
}

std::string remark_on(const trace::Repair& repair) {
  if (repair.count == 0) return repair.what;
  return "repaired: " + repair.what + " (" + std::to_string(repair.count) + ", first in line " +
         std::to_string(repair.first_line) + ")";
}

std::string remark_on(const trace::OtherWords& others) {
  return "lines that tell of a heartbeat in other words than the first ones are left out (" +
         std::to_string(others.count) + ", first in line " + std::to_string(others.first_line) +
         "); grep can pick the lines that count";
}

std::vector<std::string> remarks_on(const TraceScan& scan) {
  std::vector<std::string> out;
  const auto say = [&](const std::string& text) { out.push_back(text); };
  if (!scan.has_sent) {
    say("no send times: all times count from the arrivals, without the delay on the way" +
        std::string(scan.facts.format == trace::Format::table ? " (--sent-column names them)"
                                                              : ""));
  } else if (scan.facts.round_trip) {
    const char* const who = scan.facts.format == trace::Format::fping ? "fping"
                            : is_of_rows(scan.facts.format)           ? "the file"
                                                                      : "ping";
    say(std::string(who) + " measures round trips: delays are there and back");
  } else if (!scan.one_clock) {
    say("two clocks: offset and a drift of " + format_number(scan.line.drift * 1e6, 3) +
        " ppm removed; delays count from the smallest one, which two clocks cannot measure");
    for (const fit::ClockLine::Step& step : scan.line.steps) {
      say("a clock was set (or the path changed) " +
          rough_duration({step.sent_ns - scan.first_sent.ns}) +
          " after the first heartbeat: " + rough_duration({std::abs(step.size_ns)}) +
          (step.size_ns > 0 ? " more" : " less") + " between the time stamps, removed");
    }
  }
  if (!scan.has_seq)
    say("no sequence numbers: lost heartbeats cannot be counted (--seq-column names them)");
  if (scan.facts.lost_rows > 0 && scan.has_sent && !scan.facts.round_trip) {
    say((scan.facts.lost_rows == 1 ? "1 row has no arrival: this heartbeat was lost"
                                   : std::to_string(scan.facts.lost_rows) +
                                         " rows have no arrival: these heartbeats were lost") +
        (scan.facts.numbered_by_rows ? ", and rows are numbered in their order" : ""));
  }
  for (const std::string& remark : remarks_on_reading(scan.facts)) say(remark);
  return out;
}

trace::Format TraceInput::format() const {
  if (heartbeats) return heartbeats->format;
  return pauses ? pauses->format : value_or_fail(trace::format_of(path), kInvalid);
}

const std::string& TraceInput::sha256() const {
  if (digest->empty()) *digest = loading::file_sha256(path);
  return *digest;
}

}  // namespace flatline::study
