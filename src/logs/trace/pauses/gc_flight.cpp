// Pauses that Java's Flight Recorder has kept, as "jfr print" shows them:
//
//   jdk.GarbageCollection {
//     startTime = 06:02:49.769 (2026-12-01)
//     duration = 58.309 ms
//     sumOfPauses = 58.309 ms
//     longestPause = 58.309 ms
//   }
//
// A concurrent collection lasts longer than it pauses the program, so its longest pause counts. If
// the file also has GCPhasePause events, only those count.

#include "trace/heartbeats/source.hpp"
#include "trace/pauses/pause_source.hpp"
#include "trace/time/local_decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::string_view kCollection = "jdk.GarbageCollection", kPhase = "jdk.GCPhasePause";

// "06:02:49.769 (2026-12-01)"
std::optional<Stamp> start_of_event(std::string_view text) {
  const std::size_t open = text.find(" (");
  if (open == std::string_view::npos || !text.ends_with(')')) return std::nullopt;
  const std::string whole = std::string(text.substr(open + 2, text.size() - open - 3)) + " " +
                            std::string(text.substr(0, open));
  std::string_view rest = whole;
  return take_stamp(rest);
}

class FlightRecords : public PauseParser {
 public:
  FlightRecords(const LineReader& lines, PauseCollector& out) : lines_(lines), out_(out) {}

  std::optional<Problem> take(std::string_view line) override;
  [[nodiscard]] bool unfinished() const override { return is_open_; }
  Result<std::string> finish() override;

 private:
  struct Event {
    std::optional<std::int64_t> at, length, longest;
    std::string name;
    bool is_phase = false;
  };

  const LineReader& lines_;
  PauseCollector& out_;
  StampClock clock_;
  Event event_;
  std::vector<Event> events_;
  bool is_open_ = false, has_phases_ = false;
};

std::optional<Problem> FlightRecords::take(std::string_view line) {
  line = trimmed(line);
  if (is_flight_record(line)) {
    event_ = {};
    event_.is_phase = line.starts_with(kPhase);
    is_open_ = true;
    return std::nullopt;
  }
  if (!is_open_) {
    out_.passed_over();
    return std::nullopt;
  }
  if (line == "}") {
    is_open_ = false;
    if (!event_.at || !event_.length)
      return lines_.problem("", "the event lacks its startTime or its duration",
                            "events as \"jfr print\" writes them");
    has_phases_ = has_phases_ || event_.is_phase;
    events_.push_back(event_);
    return std::nullopt;
  }
  const std::size_t sign = line.find(" = ");
  if (sign == std::string_view::npos) return std::nullopt;
  const std::string_view key = line.substr(0, sign);
  std::string_view value = line.substr(sign + 3);
  if (key == "startTime") {
    const auto stamp = start_of_event(value);
    if (stamp) event_.at = clock_.at(*stamp);
  } else if (key == "duration") {
    event_.length = take_length(value);
  } else if (key == "longestPause") {
    event_.longest = take_length(value);
  } else if (key == "name" && value.size() > 2) {
    event_.name = value.substr(1, value.size() - 2);
  }
  return std::nullopt;
}

Result<std::string> FlightRecords::finish() {
  bool is_rough = false;
  for (const Event& event : events_) {
    if (event.is_phase != has_phases_) continue;
    const std::int64_t length = event.longest.value_or(*event.length);
    is_rough = is_rough || length != *event.length;
    if (auto problem = out_.add(event.at, length, event.name)) return *std::move(problem);
  }
  if (is_rough)
    out_.note(
        "of a collection that runs beside the program only its longest pause counts; all stand in "
        "jfr print --events GCPhasePause");
  return std::string();
}

}  // namespace

bool is_flight_record(std::string_view line) {
  return line.ends_with('{') && (line.starts_with(kCollection) || line.starts_with(kPhase)) &&
         line.find("Level") == std::string_view::npos;
}

std::unique_ptr<PauseParser> flight_parser(const LineReader& lines, PauseCollector& out) {
  return std::make_unique<FlightRecords>(lines, out);
}

}  // namespace flatline::trace
