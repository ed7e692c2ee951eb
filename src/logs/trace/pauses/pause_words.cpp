#include "trace/pauses/pause_words.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "trace/heartbeats/source.hpp"
#include "trace/text/text_finder.hpp"
#include "trace/time/local_decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

// The first row that fits a line speaks.
// clang-format off
constexpr auto kPauseWords = std::to_array<PauseWords>({
    // The cycles of ZGC and Shenandoah stop nothing.
    {"a log of Cassandra", "GCInspector{*} GC in {length}", "over 200 ms (gc_log_threshold)",
     PauseTold::once, kMilliseconds, "Cycles GC in "},
    {"a log of Cassandra", "GCInspector{*} GC for {*}: {length}", "over 200 ms (gc_log_threshold)"},
    {"a log of Cassandra", "due to local pause of {length} > {*}(milliseconds)", "over 5 s",
     PauseTold::roughly},
    {"a log of Cassandra", "due to local pause of {length}", "over 5 s", PauseTold::roughly, Unit{0}},
    {"a log of Elasticsearch", "[gc][{*}] duration [{length}]", "from about 250 ms on"},
    {"a log of Elasticsearch", "[gc][{*}] overhead, spent [{length}]", "from about 250 ms on",
     PauseTold::roughly},
    {"a log with Hadoop's JvmPauseMonitor", "pause of approximately {length}", "over 1 s"},
    {"a log of Ignite", "Possible too long JVM pause: {length}", "over 500 ms"},
    {"a log of Ignite", "Possible too long JVM pause [duration={length}", "over 500 ms"},
    {"a log of Neo4j", "Detected VM stop-the-world pause: {pauseTime={length}", "over 100 ms"},
    {"a log of Akka", "Previous heartbeat was sent [{length}] ms ago, expected interval is [{minus}]",
     "over twice the interval", PauseTold::again},
    {"a log of Seastar", "Reactor stalled for {length}", "over 25 ms", PauseTold::stall},
    {"a log of a ZooKeeper client", "Client session timed out, have not heard from server in {length}",
     "over two thirds of the session timeout; a silent server shows only that much", PauseTold::again},
    {"a log of ZooKeeper", "fsync-ing the write ahead log in {*} took {length}", "of the disk, over 1 s"},
    // etcd logs by how much the gap exceeded two intervals, once for each follower.
    {"a log of etcd", "send out heartbeat on time (exceeded the {plus} timeout for {length}",
     "of the leader, over one interval", PauseTold::again},
    {"a log of etcd", R"(send out heartbeat on time{*}"heartbeat-interval":{plus}{*}"exceeded-duration":{length})",
     "of the leader, over one interval", PauseTold::again},
    {"a log of corosync", "Corosync main process was not scheduled {*}for {length}",
     "over 80 % of the token timeout"},
    {"a log of corosync", "Process pause detected for {length}", "over half of the token timeout",
     PauseTold::roughly},
    {"a log of Galera", "last inactive check more than {*}ago (PT{length})",
     "over three times evs.inactive_check_period"},
    {"a log of Hazelcast", "System clock apparently jumped from {*} since last heartbeat (+{length}",
     "that are long enough to look like a jump of the clock"},
    {"a log of Hazelcast", "because of huge system clock jump! Clock-Jump: {length}",
     "over half of the heartbeat timeout", PauseTold::roughly},
    {"a log of keepalived", "thread timer expired {length}", "over min_auto_priority_delay",
     PauseTold::again},
    {"a log of FRR", "CPU starvation: {*} getting executed {length} late", "over 4 s", PauseTold::again},
    {"a log of CockroachDB", "disk slowness detected: {*} has been ongoing for {length}",
     "of the disk, over 5 s", PauseTold::stall},
    {"a log of Orleans", "Thread Pool is exhibiting delays of {length}", "over 1 s", PauseTold::again},
});
// clang-format on

struct PauseUnit {
  std::string_view name;
  Unit unit;
  std::int64_t times = 1;
};

// A name stands before the names that it begins with. Capitals are those of ISO 8601.
constexpr auto kPauseUnits = std::to_array<PauseUnit>({{"milliseconds", kMilliseconds},
                                                       {"micros", Unit{3}},
                                                       {"nanos", Unit{0}},
                                                       {"seconds", kSeconds},
                                                       {"ms", kMilliseconds},
                                                       {"µs", Unit{3}},
                                                       {"ns", Unit{0}},
                                                       {"s", kSeconds},
                                                       {"S", kSeconds},
                                                       {"m", kSeconds, 60},
                                                       {"M", kSeconds, 60},
                                                       {"h", kSeconds, 3600},
                                                       {"H", kSeconds, 3600}});

// Takes "1234ms", "1234 milliseconds", "1m2.5s" or a bare number off the front.
std::optional<std::int64_t> take_pause_length(std::string_view& text, Unit bare) {
  text.remove_prefix(std::min(text.find_first_not_of(" \""), text.size()));
  std::int64_t sum = 0;
  while (true) {
    const std::string_view number = take_local_decimal(text);
    if (number.empty()) return std::nullopt;
    const std::string_view behind = text.substr(text.starts_with(' ') ? 1 : 0);
    const auto* const named =
        std::find_if(kPauseUnits.begin(), kPauseUnits.end(),
                     [&](const PauseUnit& one) { return behind.starts_with(one.name); });
    const PauseUnit unit = named == kPauseUnits.end() ? PauseUnit{"", bare} : *named;
    const Decimal part = read_local_decimal(number, unit.unit);
    if (part.status != DecimalStatus::good || part.ns > (kLongestTime.ns - sum) / unit.times)
      return std::nullopt;
    sum += part.ns * unit.times;
    if (!unit.name.empty()) text = behind.substr(unit.name.size());
    if (unit.times == 1 || text.empty() || !is_digit(text.front())) return sum;
  }
}

constexpr std::array<std::string_view, 4> kPauseHoles{"{*}", "{length}", "{plus}", "{minus}"};

// The words of a pattern up to its first hole.
std::string_view words_before_hole(std::string_view pattern) {
  std::size_t end = pattern.size();
  for (const std::string_view hole : kPauseHoles) end = std::min(end, pattern.find(hole));
  return pattern.substr(0, end);
}

// The length of the pause. `text` begins with the first words of the pattern.
std::optional<std::int64_t> length_by(const PauseWords& words, std::string_view text) {
  std::int64_t length = 0;
  bool may_skip = false;
  for (std::string_view pattern = words.pattern; !pattern.empty();) {
    const std::string_view plain = words_before_hole(pattern);
    if (may_skip) text.remove_prefix(std::min(text.find(plain), text.size()));
    if (!text.starts_with(plain)) return std::nullopt;
    text.remove_prefix(plain.size());
    pattern.remove_prefix(plain.size());
    const std::string_view hole = pattern.substr(0, pattern.find('}') + 1);
    pattern.remove_prefix(hole.size());
    may_skip = hole == "{*}";
    if (may_skip || hole.empty()) continue;
    const std::optional<std::int64_t> part = take_pause_length(text, words.bare);
    if (!part) return std::nullopt;
    length += hole == "{minus}" ? -*part : *part;
  }
  return length < 0 ? std::nullopt : std::optional(length);
}

const TextFinder& pause_finder() {
  static const TextFinder finder = [] {
    std::vector<std::string_view> texts;
    texts.reserve(kPauseWords.size());
    for (const PauseWords& words : kPauseWords) texts.push_back(words_before_hole(words.pattern));
    return TextFinder(texts);
  }();
  return finder;
}

}  // namespace

std::optional<PauseSaid> pause_said_in(std::string_view line) {
  std::vector<std::size_t> rows;
  pause_finder().find(line, rows);
  std::sort(rows.begin(), rows.end());
  rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
  for (const std::size_t row : rows) {
    const PauseWords& words = kPauseWords.at(row);
    if (!words.unless.empty() && line.find(words.unless) != std::string_view::npos) continue;
    const std::size_t at = line.find(words_before_hole(words.pattern));
    if (const auto length = length_by(words, line.substr(at)))
      return PauseSaid{&words, at, *length};
  }
  return std::nullopt;
}

}  // namespace flatline::trace
