// Finds, removes and words the silences of a recording that are taken for crashes.

#include "recordings/crashes.hpp"

#include <algorithm>
#include <format>
#include <functional>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "recordings/alarm_causes.hpp"

namespace flatline::study {
namespace {

// The gaps of a sender, or a sample of them. A fixed stride could fall in step with the sender's
// own pattern, which multiples of the golden ratio cannot.
class GapSample {
 public:
  void add(Duration gap) {
    constexpr std::uint64_t kGoldenRatio = 0x9e37'79b9'7f4a'7c15;
    constexpr std::size_t kMostGaps = std::size_t{1} << 16;
    key_ += kGoldenRatio;
    if (key_ > highest_key_) return;
    gaps_.push_back({gap, key_});
    if (gaps_.size() < kMostGaps) return;
    highest_key_ /= 2;
    std::erase_if(gaps_, [&](const Kept& one) { return one.key > highest_key_; });
  }

  Duration median() {
    if (gaps_.empty()) return {};
    const auto middle = gaps_.begin() + (std::ssize(gaps_) - 1) / 2;
    std::ranges::nth_element(gaps_, middle, {}, &Kept::gap);
    return middle->gap;
  }

 private:
  struct Kept {
    Duration gap;
    std::uint64_t key;
  };
  std::vector<Kept> gaps_;
  std::uint64_t key_ = 0, highest_key_ = UINT64_MAX;
};

// Calls take(silence) for each gap, with times on the sender's own clock.
template <typename Take>
void for_each_gap(const TraceInput& sender, Take take) {
  std::optional<LocalInstant> last;
  for_each_arrival(sender, [&](const trace::Arrival& arrival, std::int64_t line) {
    if (last && arrival.at > *last)
      take(Silence{.from = {last->ns}, .to = {arrival.at.ns}, .line = line});
    last = std::max(last.value_or(arrival.at), arrival.at);
  });
}

std::string length_text(Duration length) {
  return exact_time(length.seconds(), 3);
}

}  // namespace

Duration usual_gap_of(const TraceInput& sender) {
  GapSample sample;
  for_each_gap(sender, [&](const Silence& gap) { sample.add(gap.length()); });
  return sample.median();
}

Duration longest_absence(Duration interval, std::optional<Duration> crash_after) {
  // So many heartbeats in a row are hardly missed by chance.
  constexpr std::int64_t kIntervals = 10;
  return crash_after.value_or(
      std::max(trace::kLongestAbsence, std::min(interval, kLongestTime / kIntervals) * kIntervals));
}

Duration longest_absence(const TraceInput& sender, Duration usual_gap) {
  constexpr std::int64_t kFewBeats = 10;  // Fewer show no interval.
  const Duration limit = longest_absence(usual_gap, sender.crash_after);
  if (sender.crash_after && limit < usual_gap + usual_gap / 2 &&
      (!sender.heard || sender.heard->arrivals.size() >= kFewBeats))
    fail(kUsage,
         std::format("{}: --crash-after {} would take ordinary gaps for crashes, because {} sends "
                     "every {}; expected at least 1.5 intervals",
                     sender.path, format_duration(limit), name_of(sender), length_text(usual_gap)));
  return limit;
}

bool has_crash(const TraceInput& sender, const TraceScan& scan) {
  return scan.longest_silence > longest_absence({}, sender.crash_after) &&
         scan.longest_silence > longest_absence(sender, usual_gap_of(sender));
}

CrashCutter cutter_of(const TraceInput& sender, Duration usual_gap) {
  return {longest_absence(sender, usual_gap),
          sender.heard ? sender.heard->facts.interval.value_or(usual_gap) : usual_gap};
}

TraceInput without_crashes(TraceInput sender) {
  if (sender.cutter || sender.pauses) return sender;
  Duration longest{};
  for_each_gap(sender, [&](const Silence& gap) { longest = std::max(longest, gap.length()); });
  if (longest > longest_absence({}, sender.crash_after))
    sender.cutter = cutter_of(sender, usual_gap_of(sender));
  return sender;
}

std::string RecordedCrashes::sentence() const {
  if (events.empty()) return "";
  const SilenceEvent& longest = events.front();
  const char* what = are_alarms ? "alarm" : "silence";
  const std::int64_t line = longest.parts.front().line;
  const std::string place = longest.name() + (line > 0 ? std::format(", line {}", line) : "");
  if (events.size() == 1)
    return std::format("One {} of {} is taken for a crash, and is no false alarm ({}).", what,
                       length_text(longest.length()), place);
  const auto shared = std::ranges::count_if(events, &SilenceEvent::is_shared);
  return std::format("{} {}s of more than {} are taken for crashes{}. The longest took {} ({}).",
                     events.size(), what, length_text(limit),
                     shared > (longest.is_shared() ? 1 : 0)
                         ? std::format(", {} of them shared by the senders", shared)
                         : "",
                     length_text(longest.length()), place);
}

std::optional<trace::Doubt> RecordedCrashes::doubt() const {
  if (!are_doubtful) return std::nullopt;
  return trace::Doubt{
      "What is taken for crashes here may be senders that were only late. Say with --crash-after "
      "how long a healthy sender can be silent.",
      true, false};
}

RecordedCrashes crashes_in(const std::vector<TraceInput>& senders) {
  constexpr std::size_t kManyOfOneSender = 5;
  RecordedCrashes out;
  std::vector<HeardSender> heard;
  std::vector<Silence> all;
  for (TraceInput sender : senders) {
    sender.cutter.reset();
    const Duration usual = usual_gap_of(sender), limit = longest_absence(sender, usual);
    HeardSender own{name_of(sender), {INT64_MAX}, {}, usual};
    const std::size_t before = all.size();
    Duration longest_other{}, shortest_crash{INT64_MAX};
    for_each_gap(sender, [&](Silence gap) {
      own.from = std::min(own.from, gap.from);
      own.to = gap.to;
      if (gap.length() <= limit) {
        longest_other = std::max(longest_other, gap.length());
        return;
      }
      shortest_crash = std::min(shortest_crash, gap.length());
      gap.node = heard.size();
      all.push_back(gap);
    });
    heard.push_back(std::move(own));
    if (all.size() == before) continue;
    out.limit = before == 0 ? limit : std::min(out.limit, limit);
    const bool is_like_others = longest_other > shortest_crash / 2;
    if (!sender.crash_after && (all.size() - before >= kManyOfOneSender || is_like_others))
      out.are_doubtful = true;
  }
  out.events = events_of(std::move(all), heard);
  return out;
}

RecordedCrashes crashes_in(const Observed& observed, trace::Kind used) {
  if (used == trace::Kind::heartbeats) return crashes_in(observed.senders());
  const std::optional<Duration> limit = observed.files().front().crash_after;
  if (used != trace::Kind::alarms || !limit) return {};
  RecordedCrashes out{{}, *limit, true};
  for (const trace::Alarm& alarm : observed.alarms().alarms) {
    if (alarm.by_absence) out.events.push_back(event_of(observed.alarms(), alarm));
  }
  std::ranges::stable_sort(out.events, std::greater<>(), &SilenceEvent::length);
  return out;
}

SilenceEvent event_of(const trace::AlarmLog& log, const trace::Alarm& alarm) {
  const Duration from{alarm.at_ns - log.from_ns};
  return {SilenceEvent::Whose::one,
          node_text(log, alarm.node),
          {{from, from + Duration{alarm.length_ns}}}};
}

}  // namespace flatline::study
