// Collects the pauses that the parsers find, and joins one host's files into one log. Timestamps
// may be uptimes, so restarts and rotated files are shifted onto one clock. Repeated pauses count
// once. Safepoints ("stops") replace the garbage collections if they cover nearly all of these.

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "trace/heartbeats/source.hpp"
#include "trace/pauses/pause_source.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

/// A concurrent collection is logged at its end, so timestamps may be out of order by this much.
constexpr Duration kMostOutOfOrder = seconds(60);
/// The timestamp of a safepoint may lie this far from those of its collections.
constexpr Duration kStampsApart = milliseconds(20);
constexpr std::size_t kMostKinds = 40;

std::string kind_of(std::string_view text) {
  text = trimmed(text.substr(0, text.find_first_of("0123456789")));
  while (!text.empty() && (text.back() == ',' || text.back() == '-' || text.back() == '('))
    text = trimmed(text.substr(0, text.size() - 1));
  return shown(text);
}

void sort_by_begin(std::vector<Pause>& pauses) {
  std::ranges::stable_sort(pauses, {}, &Pause::at_ns);
}

std::int64_t end_of(const Pause& pause) {
  return pause.at_ns + pause.length_ns;
}

// Merges overlapping stalls: threads that wait together are one stall.
std::vector<Pause> joined(std::vector<Pause> stalls) {
  sort_by_begin(stalls);
  std::vector<Pause> out;
  for (const Pause& stall : stalls) {
    if (out.empty() || stall.at_ns > end_of(out.back())) {
      out.push_back(stall);
    } else {
      out.back().length_ns = std::max(out.back().length_ns, end_of(stall) - out.back().at_ns);
    }
  }
  return out;
}

// The collections that no safepoint covers. Both lists are sorted. One safepoint may hold several
// collections.
std::vector<Pause> outside_of(const std::vector<Pause>& stops, const std::vector<Pause>& pauses) {
  constexpr std::int64_t kRounded = milliseconds(1).ns;
  std::vector<std::int64_t> left;
  left.reserve(stops.size());
  for (const Pause& stop : stops) left.push_back(stop.length_ns + kRounded);
  std::vector<Pause> out;
  std::size_t next = 0;
  for (const Pause& pause : pauses) {
    while (next < stops.size() && end_of(stops[next]) + kStampsApart.ns < pause.at_ns) ++next;
    std::size_t by = next;
    const auto is_near = [&] {
      return by < stops.size() && stops[by].at_ns <= end_of(pause) + kStampsApart.ns;
    };
    while (is_near() && left[by] < pause.length_ns) ++by;
    if (is_near()) {
      left[by] -= pause.length_ns;
    } else {
      out.push_back(pause);
    }
  }
  return out;
}

// The longest time without a pause. Nothing if the pauses are too few to show what is usual.
std::optional<std::int64_t> longest_calm_in(const ToldPauses& file) {
  constexpr std::size_t kFewest = 10;
  if (file.pauses.size() < kFewest) return std::nullopt;
  std::int64_t out = 0;
  for (std::size_t i = 1; i < file.pauses.size(); ++i)
    out = std::max(out, file.pauses[i].at_ns - file.pauses[i - 1].at_ns);
  return out;
}

// The gaps between the sorted pauses in which one of the `breaks` lies. An instant at which the
// process `ran` also ends a gap.
std::vector<Pause> gaps_around(std::vector<std::int64_t> breaks, std::vector<Pause> pauses,
                               const std::vector<std::int64_t>& ran) {
  const std::int64_t first = pauses.front().at_ns, last = pauses.back().at_ns;
  for (const std::int64_t at : ran) {
    if (at > first && at < last) pauses.push_back({at, 0});
  }
  if (!ran.empty()) sort_by_begin(pauses);
  std::sort(breaks.begin(), breaks.end());
  std::vector<Pause> out;
  std::int64_t end = end_of(pauses.front());
  for (const Pause& pause : pauses) {
    const auto next = std::upper_bound(breaks.begin(), breaks.end(), end);
    if (next != breaks.end() && *next <= pause.at_ns) out.push_back({end, pause.at_ns - end});
    end = std::max(end, end_of(pause));
  }
  return out;
}

// Puts the files of one host on one clock, and sorts them. Returns how often the process started.
// `breaks` gets an instant within each time that the files do not cover.
std::int64_t align(std::vector<ToldPauses>& files, std::vector<std::int64_t>& breaks) {
  // A gap between files was not watched if it is this many times as long as any gap within them.
  constexpr std::int64_t kFarLonger = 20;
  const auto first_of = [](const ToldPauses& file) {
    std::int64_t first = INT64_MAX;
    for (const auto* list : {&file.pauses, &file.stops, &file.stalls}) {
      for (const Pause& pause : *list) first = std::min(first, pause.at_ns);
    }
    return first;
  };
  const auto move = [](ToldPauses& file, std::int64_t by) {
    for (auto* list : {&file.pauses, &file.stops, &file.stalls}) {
      for (Pause& pause : *list) pause.at_ns += by;
    }
    for (std::int64_t& at : file.started_at) at += by;
    for (std::int64_t& at : file.ran_at) at += by;
  };
  const bool dated = std::ranges::all_of(
      files, [](const ToldPauses& file) { return file.since_1970.has_value(); });
  if (dated && files.size() > 1) {
    for (ToldPauses& file : files) {
      move(file, *file.since_1970);
      file.since_1970 = 0;
    }
  }
  std::ranges::stable_sort(
      files, [&](const ToldPauses& a, const ToldPauses& b) { return first_of(a) < first_of(b); });
  std::int64_t starts = 0, last = INT64_MIN;
  std::optional<std::int64_t> calm;
  for (const ToldPauses& file : files) calm = std::max(calm, longest_calm_in(file));
  for (ToldPauses& file : files) {
    starts += file.starts;
    const std::int64_t first = first_of(file);
    // The clock of a process continues from file to file, unless the process was restarted.
    const bool again = !dated && last != INT64_MIN && first < last - kMostOutOfOrder.ns;
    if (again) move(file, last - first);
    if (!again && &file != &files.front()) --starts;
    for (const std::int64_t at : file.started_at) {
      if (at > last) breaks.push_back(at);
    }
    // A part of the log is missing, or the process did not run.
    if (calm && last != INT64_MIN && !file.empty() &&
        (first - last) / kFarLonger > std::max(*calm, kMostOutOfOrder.ns))
      breaks.push_back(last + (first - last) / 2);
    for (const auto* list : {&file.pauses, &file.stops, &file.stalls}) {
      for (const Pause& pause : *list) last = std::max(last, end_of(pause));
    }
  }
  return starts;
}

template <typename T>
void append(std::vector<T>& to, std::vector<T>& from) {
  to.insert(to.end(), from.begin(), from.end());
}

}  // namespace

void PauseCollector::own_stamp(std::int64_t ns, std::optional<std::int64_t> date_ns) {
  const std::optional<std::int64_t> outside = date_ns ? date_ns : written_ns_;
  const bool back = own_ns_ && ns < *own_ns_ - kMostOutOfOrder.ns;
  if (outside && !to_outside_) {
    to_outside_ = *outside - ns;
    outside_is_date_ = date_ns.has_value();
    if (date_ns != ns) started(0);
  } else if (outside) {
    const std::int64_t off = *outside - ns - *to_outside_;
    if (std::abs(off - shift_ns_) > kMostOutOfOrder.ns) {
      // A clock that was set also moves the start, but not behind the last stamp.
      const bool is_new_run = off > shift_ns_ + own_ns_.value_or(0) - kMostOutOfOrder.ns;
      shift_ns_ = off;
      if (is_new_run) started(0);
    }
  } else if (back) {
    shift_ns_ += *own_ns_ - ns;
  }
  if (back && !(date_ns && *date_ns == ns)) ++told_.starts;
  own_ns_ = ns;
}

// Whether the pause has stood in the file before, as in parts of a log that overlap. Its step back
// in time was then no new run. Only pauses that are shorter than the step of their stamps can be
// equal by chance.
bool PauseCollector::is_repeated(std::int64_t at_ns, std::int64_t length_ns,
                                 const std::vector<Pause>& list) {
  constexpr std::size_t kMostSeen = 500'000;
  constexpr std::int64_t kSecond = seconds(1).ns;
  if (seen_.size() == kMostSeen) seen_.erase(seen_.begin());
  const auto [seen, is_new] =
      seen_.try_emplace({at_ns - shift_ns_, length_ns, &list == &told_.stops}, shift_ns_);
  const bool is_coarse = at_ns % kSecond == 0 || (at_ns + length_ns) % kSecond == 0;
  const bool is_long = &list != &told_.stalls && length_ns >= milliseconds(is_coarse ? 100 : 1).ns;
  was_repeated_ =
      !is_new && last_list_ != nullptr &&
      (!to_outside_ || std::abs(seen->second - shift_ns_) <= kMostOutOfOrder.ns) &&
      (is_long || was_repeated_ || at_ns - shift_ns_ + seen->second < *last_ns_ - kSecond);
  if (!was_repeated_) {
    seen->second = shift_ns_;
    starts_ = told_.starts;
    return false;
  }
  ++told_.repeated;
  shift_ns_ = seen->second;
  told_.starts = starts_;
  is_new_run_ = false;
  return true;
}

std::optional<Problem> PauseCollector::place(std::optional<std::int64_t> at_ns,
                                             std::int64_t length_ns, std::vector<Pause>& list) {
  if (at_ns) {
    *at_ns += shift_ns_;
  } else if (written_ns_) {
    at_ns = *written_ns_ - to_outside_.value_or(0) - length_ns;
  } else {
    return lines_.problem("stamp", "the pause has no time stamp",
                          "a log with times: decoration uptime or time, or -XX:+PrintGCTimeStamps");
  }
  if (length_ns > kLongestTime.ns || *at_ns > 2 * kLongestTime.ns || *at_ns < -kLongestTime.ns)
    return lines_.problem("", "the pause lies or lasts more than 36 years", "a pause of a process");
  if (is_repeated(*at_ns, length_ns, list)) return std::nullopt;
  // Threads that write at the same time can garble a timestamp. Its neighbours then give the time.
  const auto is_far = [](std::int64_t a, std::int64_t b) {
    return std::abs(a - b) > kMostOutOfOrder.ns;
  };
  if (before_ns_ && is_far(*last_ns_, *before_ns_) && is_far(*last_ns_, *at_ns) &&
      !is_far(*before_ns_, *at_ns)) {
    if (last_list_ != nullptr) last_list_->back().at_ns = *before_ns_;
    last_ns_ = before_ns_;
    repaired("damaged time stamp");
  }
  if (last_ns_) extend_spans(*last_ns_);
  before_ns_ = std::exchange(last_ns_, at_ns);
  last_list_ = &list;
  list.push_back({*at_ns, length_ns});
  if (std::exchange(is_new_run_, false)) told_.started_at.push_back(*at_ns);
  return std::nullopt;
}

void PauseCollector::extend_spans(std::int64_t at_ns) {
  if (spans_.empty() || at_ns < spans_.back().last - kMostOutOfOrder.ns)
    spans_.push_back({at_ns, at_ns});
  spans_.back().first = std::min(spans_.back().first, at_ns);
  spans_.back().last = std::max(spans_.back().last, at_ns);
}

std::size_t PauseCollector::count(std::string_view kind) {
  const std::string name = kind_of(kind);
  const auto same = std::ranges::find(told_.kinds, name, &PauseKind::name);
  if (same != told_.kinds.end()) {
    ++same->count;
    return static_cast<std::size_t>(same - told_.kinds.begin());
  }
  if (told_.kinds.size() < kMostKinds) told_.kinds.push_back({name, 1});
  return told_.kinds.size() - 1;
}

std::optional<Problem> PauseCollector::add(std::optional<std::int64_t> at_ns,
                                           std::int64_t length_ns, std::string_view kind) {
  if (std::optional<Problem> problem = place(at_ns, length_ns, told_.pauses)) return problem;
  if (!was_repeated_) last_kind_ = count(kind);
  return std::nullopt;
}

void PauseCollector::take_back() {
  if (was_repeated_) return;
  told_.pauses.pop_back();
  last_list_ = nullptr;
  --told_.kinds[last_kind_].count;
}

std::optional<Problem> PauseCollector::add_stop(std::optional<std::int64_t> at_ns,
                                                std::int64_t length_ns) {
  // If other safepoints have timestamps, this one's is garbled. It takes the time of the last
  // pause.
  if (!at_ns && !written_ns_ && !told_.stops.empty()) {
    if (was_repeated_) return std::nullopt;
    at_ns = *last_ns_ - shift_ns_;
    seen_.erase({*at_ns, length_ns, true});
  }
  if (!at_ns && !written_ns_) {
    ++told_.stops_without_stamp;
    return std::nullopt;
  }
  return place(at_ns, length_ns, told_.stops);
}

std::optional<Problem> PauseCollector::add_stall(std::optional<std::int64_t> at_ns,
                                                 std::int64_t length_ns, std::string_view kind) {
  if (std::optional<Problem> problem = place(at_ns, length_ns, told_.stalls)) return problem;
  if (!was_repeated_) count(kind);
  return std::nullopt;
}

void PauseCollector::repaired(std::string_view what) {
  add_repair(told_.repairs, what, lines_.line());
}

Result<ToldPauses> PauseCollector::take(std::optional<std::int64_t> since_1970) {
  if (last_ns_) extend_spans(*last_ns_);
  std::sort(spans_.begin(), spans_.end(),
            [](const Span& a, const Span& b) { return a.first < b.first; });
  for (std::size_t i = 1; i < spans_.size(); ++i) {
    if (spans_[i].first < spans_[i - 1].last - kMostOutOfOrder.ns)
      return lines_.problem("stamp", "the file holds two logs of the same time",
                            "one file for each");
  }
  if (to_outside_ && outside_is_date_) {
    told_.since_1970 = *to_outside_;
  } else if (since_1970) {
    told_.since_1970 = to_outside_.value_or(0) + *since_1970;
  }
  return std::move(told_);
}

// Removes the pauses that an earlier file also has, as with copies of one log. A single pause with
// the same uptime and length may be chance, and stays.
std::int64_t drop_repeated(std::vector<ToldPauses>& files) {
  std::set<std::pair<std::int64_t, std::int64_t>> known;  // lengths and instants
  std::int64_t dropped = 0;
  for (ToldPauses& file : files) {
    const std::int64_t zero = file.since_1970.value_or(0);
    const auto key = [&](const Pause& pause) {
      return std::pair(pause.length_ns, pause.at_ns + zero);
    };
    // Each file takes its date from its own first line, so the files may differ by a rounding.
    const auto is_known = [&](const Pause& pause) {
      const std::int64_t near = file.since_1970 ? milliseconds(2).ns : 0;
      const auto found = known.lower_bound({pause.length_ns, key(pause).second - near});
      return found != known.end() && *found <= std::pair(pause.length_ns, key(pause).second + near);
    };
    const std::int64_t by_chance = file.since_1970 ? 0 : 1;
    const std::array<std::vector<Pause>*, 3> lists{&file.pauses, &file.stops, &file.stalls};
    std::int64_t repeated = 0;
    for (const auto* list : lists) repeated += std::count_if(list->begin(), list->end(), is_known);
    for (auto* list : lists) {
      if (repeated > by_chance) std::erase_if(*list, is_known);
    }
    dropped += repeated > by_chance ? repeated : 0;
    if (file.empty()) file.starts = 1;
    for (const auto* list : lists) {
      for (const Pause& pause : *list) known.insert(key(pause));
    }
  }
  return dropped;
}

namespace {

void add_kinds(const std::vector<PauseKind>& more, std::vector<PauseKind>& all) {
  for (const PauseKind& kind : more) {
    const auto same = std::ranges::find(all, kind.name, &PauseKind::name);
    if (same != all.end()) {
      same->count += kind.count;
    } else {
      all.push_back(kind);
    }
  }
}

}  // namespace

PauseLog put_together(std::vector<ToldPauses> files, Duration threshold) {
  PauseLog log;
  if (files.size() > 1) {
    if (const std::int64_t dropped = drop_repeated(files); dropped > 0)
      log.notes.push_back(std::to_string(dropped) +
                          " pauses stand in several files, and count once");
  }
  std::vector<std::int64_t> breaks, ran;
  const std::int64_t starts = align(files, breaks);
  std::vector<Pause> pauses, stops, stalls;
  std::int64_t unstamped = 0, repeated = 0;
  for (ToldPauses& file : files) {
    append(pauses, file.pauses);
    append(stops, file.stops);
    append(stalls, file.stalls);
    append(ran, file.ran_at);
    unstamped += file.stops_without_stamp;
    repeated += file.repeated;
    log.passed_over += file.passed_over;
    if (!file.empty() && !log.since_1970) log.since_1970 = file.since_1970;
    append(log.repairs, file.repairs);
    append(log.notes, file.notes);
    add_kinds(file.kinds, log.kinds);
  }
  if (repeated > 0)
    log.notes.push_back("pauses that stand in the log again, with the same stamp, count once (" +
                        std::to_string(repeated) + ")");
  if (starts > 1)
    log.notes.push_back("the process was started " + std::to_string(starts) + " times");
  sort_by_begin(pauses);
  sort_by_begin(stops);
  log.collections = static_cast<std::int64_t>(pauses.size());
  std::vector<Pause> outside = outside_of(stops, pauses);
  // A log may lack the safepoint of its first or last collection.
  const bool lacks_few =
      outside.size() * 10 <= pauses.size() || (outside.size() <= 2 && stops.size() > pauses.size());
  const bool all_stops = unstamped == 0 && !stops.empty() && lacks_few;
  if (all_stops) {
    log.safepoints = static_cast<std::int64_t>(stops.size());
    pauses = std::move(stops);
    append(pauses, outside);
  } else if (stops.size() > pauses.size()) {
    log.doubts.push_back({"The log tells of " + std::to_string(stops.size()) +
                              " stops at safepoints that do not fit its collections. Only the "
                              "collections count, so the pauses may be more and longer.",
                          true, false});
  }
  stalls = joined(std::move(stalls));
  log.stalls = static_cast<std::int64_t>(stalls.size());
  append(pauses, stalls);
  sort_by_begin(pauses);
  log.pauses = std::move(pauses);
  log.threshold = threshold;
  if (log.pauses.empty()) return log;
  std::int64_t end = log.pauses.front().at_ns;
  for (const Pause& pause : log.pauses) end = std::max(end, end_of(pause));
  log.watched = Duration{end - log.pauses.front().at_ns};
  log.unwatched = gaps_around(std::move(breaks), log.pauses, ran);
  for (const Pause& gap : log.unwatched) log.watched -= Duration{gap.length_ns};
  log.begins_ns = log.pauses.front().at_ns;
  if (threshold.ns > 0) {
    std::erase_if(log.pauses, [&](const Pause& p) { return p.length_ns <= threshold.ns; });
    log.ends_at_pauses = false;
  }
  return log;
}

}  // namespace flatline::trace
