// Finds and words what an answer from a recording does not count: times, lines and whole files.

#include "recordings/left_out.hpp"

#include <algorithm>
#include <format>
#include <set>

#include "base/units.hpp"
#include "base/words.hpp"
#include "loading/input_file.hpp"

namespace flatline::study {
namespace {

// The senders that stop long before the end of their file, and the earliest of them.
struct EndlessSilences {
  std::int64_t count = 0, line = 0;
  Duration longest{};
  std::string sender{};

  void add_file(const std::vector<TraceInput>& senders) {
    // So many heartbeats in a row are hardly missed by chance.
    constexpr std::int64_t kMissed = 10;
    if (senders.size() < 2) return;
    // Each target of a ping has its own time, without the breaks between its runs.
    if (const auto& facts = senders.front().heard->facts; facts.round_trip && !facts.of_probes)
      return;
    struct End {
      LocalInstant at = LocalInstant::before_all();
      std::int64_t line = 0;
    };
    std::vector<End> ends;
    LocalInstant last = LocalInstant::before_all();
    for (const TraceInput& one : senders) {
      End& end = ends.emplace_back();
      for_each_arrival(one, [&](const trace::Arrival& arrival, std::int64_t at_line) {
        end = {std::max(end.at, arrival.at), at_line};
      });
      last = std::max(last, end.at);
    }
    for (std::size_t i = 0; i < senders.size(); ++i) {
      const Duration interval = usual_gap_of(senders[i]), length = last - ends[i].at;
      if (interval.ns == 0 || length / kMissed <= interval) continue;
      if (++count == 1 || length > longest)
        *this = {count, ends[i].line, length, name_of(senders[i])};
    }
  }

  void describe(std::vector<std::string>& out) const {
    if (count == 0) return;
    out.push_back(std::format(
        "{} is not heard in the last {} of its file (after line {}){}. A silence without an end is "
        "taken for a crash.",
        sender, exact_time(longest.seconds(), 3), line,
        count > 1 ? std::format(", and {} more stop early", count - 1) : ""));
  }
};

void describe_heartbeats(const Observed& observed, std::vector<std::string>& out) {
  constexpr std::size_t kMostGuesses = 3;
  EndlessSilences endless;
  std::set<std::string> guessed;
  std::int64_t lines = 0;
  for (const TraceInput& file : observed.traces(trace::Kind::heartbeats)) {
    const std::vector<TraceInput> senders = senders_of(file);
    endless.add_file(senders);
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
                                               : std::format("{}: {}", file.path, facts.guess));
  }
  if (guessed.size() > kMostGuesses)
    out.emplace_back("Other files have other lines; see inspect --lines.");
  endless.describe(out);
  if (lines > 0)
    out.push_back(std::format("{} {} left out.", lines, lines == 1 ? "line was" : "lines were"));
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
  if (observed.files().front().crash_after)
    out.emplace_back("--crash-after is not used: a program that logs its pause has not crashed.");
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
  out.push_back(std::format("No {} were taken from {}{}.", trace::name_of(used),
                            joined_by(names, ", "),
                            more > 0 ? std::format(" and {} more", more) : ""));
}

}  // namespace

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
        remarks.push_back(std::format("{}: {}", path, one));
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
        std::format("flatline inspect has {} more of such remarks", added.size() - kMostAdded));
}

}  // namespace flatline::study
