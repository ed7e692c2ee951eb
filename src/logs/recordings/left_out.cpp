// Finds and words what an answer from a recording does not count: crashes, lines and whole files.

#include "recordings/left_out.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "base/failure.hpp"
#include "base/units.hpp"
#include "loading/input_file.hpp"

namespace flatline::study {
namespace {

// So many heartbeats in a row are hardly missed by chance.
constexpr std::int64_t kMissedInCrash = 10;

// Silences of one kind, and the longest of them.
struct UncountedSilences {
  std::int64_t count = 0, line = 0;
  Duration longest{}, limit{};
  std::string sender{};

  void add(const TraceInput& of, Duration length, std::int64_t at_line, Duration beyond) {
    if (++count == 1 || length > longest) *this = {count, at_line, length, beyond, name_of(of)};
  }
};

struct UncountedTime {
  UncountedSilences crashes, endless;

  void add_file(const std::vector<TraceInput>& senders) {
    struct End {
      LocalInstant at = LocalInstant::before_all();
      std::int64_t line = 0;
      Duration interval{};
    };
    std::vector<End> ends;
    LocalInstant last = LocalInstant::before_all();
    for (const TraceInput& sender : senders) {
      End& end = ends.emplace_back();
      end.interval = usual_gap_of(sender);
      const Duration limit = longest_absence(end.interval);
      for_each_arrival(sender, [&](const trace::Arrival& arrival, std::int64_t line) {
        if (end.at != LocalInstant::before_all() && arrival.at - end.at > limit)
          crashes.add(sender, arrival.at - end.at, line, limit);
        end.at = std::max(end.at, arrival.at);
        end.line = line;
      });
      last = std::max(last, end.at);
    }
    // Each target of a ping has its own time, without the breaks between its runs.
    if (senders.size() < 2) return;
    if (const auto& facts = senders.front().heard->facts; facts.round_trip && !facts.of_probes)
      return;
    for (std::size_t i = 0; i < senders.size(); ++i) {
      if (ends[i].interval.ns > 0 && (last - ends[i].at) / kMissedInCrash > ends[i].interval)
        endless.add(senders[i], last - ends[i].at, ends[i].line, {});
    }
  }

  void describe(std::vector<std::string>& out) const {
    if (crashes.count == 1) {
      out.push_back(fmt::format(
          "One silence of {} is taken for a crash, and is no false alarm ({}, line {}).",
          exact_time(crashes.longest.seconds(), 3), crashes.sender, crashes.line));
    } else if (crashes.count > 1) {
      out.push_back(fmt::format(
          "{} silences of more than {} are taken for crashes, and are no false alarms. The longest "
          "took {} ({}, line {}).",
          crashes.count, exact_time(crashes.limit.seconds(), 3),
          exact_time(crashes.longest.seconds(), 3), crashes.sender, crashes.line));
    }
    if (endless.count == 0) return;
    out.push_back(fmt::format(
        "{} is not heard in the last {} of its file (after line {}){}. A silence without an end is "
        "taken for a crash.",
        endless.sender, exact_time(endless.longest.seconds(), 3), endless.line,
        endless.count > 1 ? fmt::format(", and {} more stop early", endless.count - 1) : ""));
  }
};

void describe_heartbeats(const Observed& observed, std::vector<std::string>& out) {
  constexpr std::size_t kMostGuesses = 3;
  UncountedTime uncounted;
  std::set<std::string> guessed;
  std::int64_t lines = 0;
  for (const TraceInput& file : observed.traces(trace::Kind::heartbeats)) {
    const std::vector<TraceInput> senders = senders_of(file);
    uncounted.add_file(senders);
    // A file that does not fit into memory tells its facts only at its end.
    const bool is_kept = senders.front().heard != nullptr;
    const trace::TraceFacts facts =
        is_kept ? senders.front().heard->facts
                : for_each_arrival(file, [](const trace::Arrival&, std::int64_t) {});
    if (!is_kept) {
      for (std::string& doubt : sentences_on(facts.doubts)) out.push_back(std::move(doubt));
    }
    lines += facts.left_out;
    if (facts.guess.empty() || !guessed.insert(facts.guessed_form).second ||
        guessed.size() > kMostGuesses)
      continue;
    out.push_back(observed.files().size() == 1 ? facts.guess
                                               : fmt::format("{}: {}", file.path, facts.guess));
  }
  if (guessed.size() > kMostGuesses)
    out.emplace_back("Other files have other lines; see inspect --lines.");
  uncounted.describe(out);
  if (lines > 0)
    out.push_back(fmt::format("{} {} left out.", lines, lines == 1 ? "line was" : "lines were"));
}

void describe_pauses(const Observed& observed, std::vector<std::string>& out) {
  Duration sum{};
  for (const trace::HostPauses& host : observed.found().pauses) {
    for (const trace::Pause& gap : host.log.unwatched)
      sum = std::min(sum + Duration{gap.length_ns}, kLongestTime);
  }
  if (sum.ns > 0)
    out.push_back("The time between the runs or parts of a log (" + exact_time(sum.seconds(), 3) +
                  ") does not count as watched.");
}

void describe_files(const Observed& observed, trace::Kind used, std::vector<std::string>& out) {
  constexpr std::size_t kMostNamed = 3;
  std::set<std::string> read;
  for (const trace::HeardFile& file : observed.found().heartbeats) {
    if (used == trace::Kind::heartbeats) read.insert(file.path);
  }
  for (const trace::HostPauses& host : observed.found().pauses) {
    if (used == trace::Kind::pauses) read.insert(host.paths.begin(), host.paths.end());
  }
  std::vector<std::string> names;
  for (const TraceInput& file : observed.files()) {
    if (!read.contains(file.path) && !loading::is_empty_file(file.path) &&
        std::ranges::count(observed.found().not_understood, file.path) == 0)
      names.push_back(file.path);
  }
  if (names.empty()) return;
  const std::size_t more = names.size() - std::min(names.size(), kMostNamed);
  names.resize(names.size() - more);
  out.push_back(fmt::format("No {} were taken from {}{}.", trace::name_of(used),
                            fmt::join(names, ", "),
                            more > 0 ? fmt::format(" and {} more", more) : ""));
}

}  // namespace

Duration usual_gap_of(const TraceInput& sender) {
  constexpr std::size_t kGaps = 1001;
  std::vector<Duration> gaps;
  ArrivalStream arrivals(sender);
  for (std::optional<LocalInstant> last; gaps.size() < kGaps;) {
    const auto next = value_or_fail(arrivals.next(), kInvalid);
    if (!next) break;
    if (last && next->arrival.at > *last) gaps.push_back(next->arrival.at - *last);
    last = std::max(last.value_or(next->arrival.at), next->arrival.at);
  }
  std::sort(gaps.begin(), gaps.end());
  return gaps.empty() ? Duration{} : gaps[(gaps.size() - 1) / 2];
}

Duration numbered_interval_of(const TraceInput& sender, const TraceScan& scan) {
  constexpr std::int64_t kBreak = 4;  // intervals that no number accounts for
  const Duration usual = usual_gap_of(sender), mean = scan.mean_interval();
  Duration time = scan.last - scan.first;
  std::int64_t places = scan.distinct_span - 1;
  std::optional<trace::Arrival> last;
  for_each_arrival(sender, [&](const trace::Arrival& now, std::int64_t) {
    const std::int64_t steps = last ? now.seq.value_or(0) - last->seq.value_or(0) : 0;
    if (steps > 0 && (now.at - last->at) / (steps + kBreak) > usual) {
      time -= now.at - last->at;
      places -= steps;
    }
    if (!last || steps > 0) last = now;
  });
  // Heartbeats that were held up and then came at once leave the mean right.
  const Duration without_breaks = places > 0 ? time / places : mean;
  return std::abs((without_breaks - usual).ns) * 2 < std::abs((mean - usual).ns) ? without_breaks
                                                                                 : mean;
}

Duration longest_absence(Duration interval) {
  return std::max(trace::kLongestAbsence,
                  std::min(interval, kLongestTime / kMissedInCrash) * kMissedInCrash);
}

TraceInput without_crashes(const TraceInput& sender) {
  if (!sender.heard) return sender;
  const Duration usual = usual_gap_of(sender);
  const Duration interval = sender.heard->facts.interval.value_or(usual);
  const Duration limit = longest_absence(usual);
  const auto closed = std::make_shared<trace::SenderTrace>();
  std::optional<trace::Arrival> last;
  std::int64_t highest = 0, numbers = 0, skipped = 0;  // The last two are what the crashes took.
  Duration shift{};
  closed->name = sender.heard->name;
  closed->facts = for_each_arrival(sender, [&](trace::Arrival now, std::int64_t line) {
    if (last && now.at - last->at > limit) {
      // Send times keep the sender on its grid, whatever the delays were.
      Duration gap = now.at - last->at;
      if (now.sent && last->sent) gap = std::min(gap, *now.sent - *last->sent);
      shift += std::max(gap - interval, Duration{});
      numbers += std::max<std::int64_t>(0, now.seq.value_or(0) - highest - 1);
      skipped += std::max<std::int64_t>(0, now.skipped - last->skipped);
    }
    last = now;
    highest = std::max(highest, now.seq.value_or(0));
    now.at = now.at - shift;
    if (now.sent) now.sent = *now.sent - shift;
    if (now.seq) now.seq = std::max<std::int64_t>(0, *now.seq - numbers);
    now.skipped = std::max<std::int64_t>(0, now.skipped - skipped);
    closed->arrivals.add({now, line});
  });
  if (closed->facts.sent_total) *closed->facts.sent_total -= numbers - skipped;
  TraceInput out = sender;
  if (shift.ns > 0) out.heard = closed;
  return out;
}

std::vector<std::string> sentences_on_reading(const Observed& observed, trace::Kind used) {
  std::vector<std::string> out;
  if (used != trace::Kind::heartbeats && used != trace::Kind::pauses) return out;
  (used == trace::Kind::pauses ? describe_pauses : describe_heartbeats)(observed, out);
  describe_files(observed, used, out);
  return out;
}

std::vector<std::string> remarks_on_reading(const trace::TraceFacts& facts) {
  std::vector<std::string> out;
  out.reserve(facts.repairs.size() + 1 + facts.notes.size());
  for (const trace::Repair& repair : facts.repairs) out.push_back(remark_on(repair));
  if (facts.other_words.count > 0) out.push_back(remark_on(facts.other_words));
  out.insert(out.end(), facts.notes.begin(), facts.notes.end());
  return out;
}

std::vector<std::string> remarks_on_reading(const trace::PauseLog& log) {
  trace::TraceFacts facts;
  facts.repairs = log.repairs;
  facts.notes = log.notes;
  return remarks_on_reading(facts);
}

void add_remarks_on_reading(const Observed& observed, std::vector<std::string>& remarks) {
  constexpr std::size_t kMostAdded = 8;
  std::set<std::string> added;
  const auto add = [&](const std::string& path, const std::vector<std::string>& more) {
    for (const std::string& one : more) {
      const auto is_same = [&](const std::string& known) { return known.ends_with(one); };
      if (std::ranges::none_of(remarks, is_same) && added.insert(one).second &&
          added.size() <= kMostAdded)
        remarks.push_back(fmt::format("{}: {}", path, one));
    }
  };
  for (const TraceInput& file : observed.traces(observed.kind())) {
    if (file.pauses) add(file.path, remarks_on_reading(file.pauses->log));
    for (const TraceInput& sender : senders_of(file)) {
      if (sender.heard) add(file.path, remarks_on_reading(sender.heard->facts));
    }
  }
  if (added.size() > kMostAdded)
    remarks.push_back(
        fmt::format("flatline inspect has {} more of such remarks", added.size() - kMostAdded));
}

}  // namespace flatline::study
