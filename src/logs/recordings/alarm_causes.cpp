// Suggests causes for the false alarms of a log. It groups the alarms by node, pause, log line,
// hour and zone, and writes a sentence for each group that stands out.

#include "recordings/alarm_causes.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "base/units.hpp"
#include "base/words.hpp"
#include "qos/intervals.hpp"
#include "recordings/alarm_count.hpp"
#include "recordings/alarm_log.hpp"
#include "recordings/likely_causes.hpp"
#include "trace/text/rotated.hpp"

namespace flatline::study {
namespace {

std::string of_all(std::int64_t some, std::int64_t all) {
  return some == all && all > 1 ? "All " + std::to_string(all)
                                : std::to_string(some) + " of " + std::to_string(all);
}

template <typename Key>
auto most_frequent(const std::map<Key, std::int64_t>& counts) {
  return std::ranges::max_element(counts,
                                  [](const auto& a, const auto& b) { return a.second < b.second; });
}

// Whether `some` are a large part of `all`, and surely more than the share that chance would give.
bool stands_out(std::int64_t some, std::int64_t all, double by_chance) {
  constexpr std::int64_t kFewest = 4;
  return some >= kFewest && 3 * some >= all &&
         qos::clopper_pearson(static_cast<double>(some), static_cast<double>(all)).lo > by_chance;
}

std::string hour_text(std::int64_t hour) {
  const auto two = [](std::int64_t n) { return (n < 10 ? "0" : "") + std::to_string(n) + ":00"; };
  return two(hour) + " and " + two((hour + 1) % 24);
}

// Whether the path has the name as a word of its own: "node7/gc.log", but not "node71/gc.log".
bool path_names(const std::string& path, const std::string& name) {
  const auto is_in_word = [&](std::size_t at) {
    return at < path.size() && std::isalnum(static_cast<unsigned char>(path[at])) != 0;
  };
  constexpr std::size_t kShortest = 3;
  if (name.size() < kShortest) return false;
  for (auto at = path.find(name); at != std::string::npos; at = path.find(name, at + 1)) {
    if (!is_in_word(at - 1) && !is_in_word(at + name.size())) return true;
  }
  return false;
}

// The long pauses of one host, with instants since 1970.
class LongPauses {
 public:
  explicit LongPauses(const trace::HostPauses& host)
      : path_(trace::without_rotation(host.paths.front())) {
    // Shorter pauses are so frequent that they would coincide with alarms by chance.
    constexpr Duration kShortest = milliseconds(500);
    for (const trace::Pause& pause : host.log.pauses) {
      if (pause.length_ns < kShortest.ns) continue;
      const std::int64_t begin = pause.at_ns + host.log.since_1970.value_or(0);
      begins_.push_back(begin);
      ends_.push_back(std::max(begin + pause.length_ns, ends_.empty() ? begin : ends_.back()));
    }
  }

  // Whether an alarm falls into a pause or just after it. A paused node is given up during its
  // pause, and a paused observer gives up on others when it wakes.
  [[nodiscard]] bool cover(std::int64_t at_ns, Duration step) const {
    constexpr Duration kClocksDiffer = seconds(1), kAfter = seconds(2);
    const auto next = std::upper_bound(begins_.begin(), begins_.end(), at_ns + kClocksDiffer.ns);
    if (next == begins_.begin()) return false;
    return at_ns <=
           ends_[static_cast<std::size_t>(next - begins_.begin()) - 1] + (kAfter + step).ns;
  }

  [[nodiscard]] bool are_of(const trace::AlarmLog& log, const std::string& node) const {
    const auto is_own = [&](const trace::OwnLog& own) {
      return own.node == node && own.path == path_;
    };
    return std::ranges::any_of(log.own_logs, is_own) ||
           path_names(path_, node.substr(0, node.find(':')));
  }

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
  std::vector<std::int64_t> begins_, ends_;  // `ends_`: the latest end so far
};

class CauseFinder {
 public:
  explicit CauseFinder(const trace::AlarmLog& log) : log_(log) {
    for (const trace::Alarm& alarm : log.alarms) {
      if (alarm.fate != trace::Fate::alive && alarm.fate != trace::Fate::unknown) continue;
      alarms_.push_back(&alarm);
      events_[alarm.event].push_back(&alarm);
    }
    all_ = std::ssize(alarms_);
  }

  AlarmCauses find(const std::vector<trace::HostPauses>& pauses) {
    json_ = {{"of", all_},      {"node", nullptr}, {"in_pauses", nullptr},
             {"hour", nullptr}, {"zone", nullptr}, {"symptoms", nlohmann::ordered_json::array()}};
    timeout_cannot_help_ = !std::ranges::all_of(log_.regularities, &trace::Regularity::is_spared);
    by_node();
    by_pauses(pauses);
    if (const std::int64_t beyond = beyond_timeout_in(log_); beyond > 0)
      sentences_.push_back(of_all(beyond, all_) + (beyond == 1 ? " has" : " have") +
                           " a reason that no timeout spares, such as a closed connection.");
    by_symptoms();
    by_hour();
    if (std::ranges::count(log_.regularities, Kind::at_once, &trace::Regularity::kind) == 0)
      by_event();
    by_zone();
    const std::vector<std::string> first = on_regularities();
    sentences_.insert(sentences_.begin(), first.begin(), first.end());
    return {sentences_, json_.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace),
            blames_a_node_, blames_a_node_ ? 1 : first.size()};
  }

 private:
  using Kind = trace::Regularity::Kind;

  std::vector<std::string> on_regularities() {
    std::vector<std::string> out;
    for (const char* key : {"age", "period", "at_once"}) json_[key] = nullptr;
    for (const trace::Regularity& one : log_.regularities) {
      std::string time = exact_time(one.shortest.seconds(), 3);
      if (one.longest > one.shortest + one.shortest / 10)
        time += " to " + exact_time(one.longest.seconds(), 3);
      std::string text = of_all(one.alarms, one.of) + " alarms ";
      if (one.kind == Kind::at_once) {
        json_["at_once"] = {{"alarms", one.alarms}};
        text.append("struck most nodes at once. ")
            .append(likely_causes(AlarmSymptom::many_at_once));
      } else {
        json_[one.kind == Kind::age ? "age" : "period"] = {{"alarms", one.alarms},
                                                           {"shortest_s", one.shortest.seconds()},
                                                           {"longest_s", one.longest.seconds()}};
        text += one.kind == Kind::age
                    ? "came about " + time + " after their node had connected or returned. " +
                          likely_causes(AlarmSymptom::fixed_age)
                    : "came at a fixed period of about " + time + ". " +
                          likely_causes(AlarmSymptom::fixed_period);
      }
      // A node or an hour says more about a job than its period does.
      if (!timeout_cannot_help_ && (blames_a_node_ || !json_["hour"].is_null())) continue;
      out.push_back(text +
                    (one.is_spared ? " A longer wait helps only if a job pauses the node."
                     : one.kind == Kind::age
                         ? " Expect no gain from a longer wait."
                         : " A longer wait spares them only if the nodes were just silent."));
    }
    return out;
  }

  void by_node() {
    std::map<std::string, std::int64_t> counts;
    for (const trace::Alarm* alarm : alarms_) {
      if (!alarm->node.empty()) ++counts[alarm->node];
    }
    if (counts.empty() || log_.names_sessions) return;
    const auto& [node, count] = *most_frequent(counts);
    const bool is_outlier =
        (log_.nodes != 1 || log_.is_of_lease) &&
        stands_out(count, all_, 1.0 / static_cast<double>(std::max<std::int64_t>(log_.nodes, 2)));
    json_["node"] = {{"name", node}, {"alarms", count}, {"stands_out", is_outlier}};
    blames_a_node_ = is_outlier && !log_.is_of_lease && !timeout_cannot_help_ &&
                     is_to_blame(static_cast<double>(count), static_cast<double>(all_), log_.nodes);
    if ((!blames_a_node_ && by_few_nodes(counts)) || !is_outlier) return;
    const char* const advice =
        log_.is_of_lease
            ? "Only the holder can lose a lease, so look at both its node and the API server."
        : timeout_cannot_help_ ? "Look there first."
                               : "Fix or replace that node first: its CPU, disk and network.";
    sentences_.push_back(of_all(count, all_) + (blames_a_node_ ? " false alarms" : "") +
                         " are of " + node_text(log_, node) + ". " + advice);
  }

  // Whether at most a third of the nodes raise nine alarms in ten, each of them again and again.
  bool by_few_nodes(const std::map<std::string, std::int64_t>& counts) {
    constexpr std::size_t kNamed = 6;
    std::vector<std::pair<std::string, std::int64_t>> worst(counts.begin(), counts.end());
    std::ranges::stable_sort(worst, std::greater{}, [](const auto& one) { return one.second; });
    std::vector<std::string> names;
    std::int64_t alarms = 0;
    for (const auto& [node, count] : worst) {
      if (10 * alarms >= 9 * all_ && count < 3) break;
      alarms += count;
      names.push_back(node_text(log_, node));
    }
    const std::int64_t few = std::ssize(names);
    if (few < 2 || 3 * few > log_.nodes || alarms < 3 * few || 10 * alarms < 9 * all_ ||
        log_.is_of_lease)
      return false;
    names.resize(std::min(names.size(), kNamed));
    blames_a_node_ = !timeout_cannot_help_;
    sentences_.push_back(of_all(alarms, all_) + " alarms concern only " + std::to_string(few) +
                         " of the " + std::to_string(log_.nodes) +
                         (few > std::ssize(names) ? " nodes, above all " : " nodes: ") +
                         joined(names, " and ") +
                         ". Fix or replace those nodes first: their CPU, disk and network.");
    return true;
  }

  void by_pauses(const std::vector<trace::HostPauses>& pauses) {
    std::vector<LongPauses> hosts;
    for (const trace::HostPauses& host : pauses) {
      if (host.log.since_1970 && host.log.exact_times) hosts.emplace_back(host);
    }
    if (hosts.empty() || !log_.is_dated) return;
    std::int64_t own = 0, other = 0;
    std::set<std::string> files;
    for (const trace::Alarm* alarm : alarms_) {
      const LongPauses* paused = nullptr;
      bool is_own = false;
      for (const LongPauses& host : hosts) {
        if (is_own || !host.cover(alarm->at_ns, log_.step)) continue;
        paused = &host;
        is_own = host.are_of(log_, alarm->node);
      }
      if (paused == nullptr) continue;
      ++(is_own ? own : other);
      if (!is_own) files.insert(paused->path());
    }
    json_["in_pauses"] = {{"of_that_node", own}, {"of_other_logs", other}};
    const auto fall = [&](std::int64_t some) {
      return of_all(some, all_) + (some == 1 ? " falls" : " fall") + " into a pause ";
    };
    if (own > 0)
      sentences_.push_back(fall(own) +
                           "of the node that was given up. Shorten these pauses first.");
    if (other == 0) return;
    const std::string where = files.size() > 2 ? std::to_string(files.size()) + " of the logs"
                                               : joined({files.begin(), files.end()}, " or ");
    sentences_.push_back(fall(other) + "in " + where +
                         ". A node that pauses is given up, and may also give up on others.");
  }

  void by_symptoms() {
    for (const trace::Symptom& symptom : log_.symptoms) {
      json_["symptoms"].push_back(
          {{"words", symptom.words}, {"lines", symptom.lines}, {"alarms", symptom.alarms}});
      if (symptom.alarms > 0 && symptom.alarms <= all_)
        sentences_.push_back(of_all(symptom.alarms, all_) +
                             (symptom.alarms == 1 ? " comes" : " come") + " with the line \"" +
                             symptom.words + "\".");
    }
  }

  // An hour of the day means something only if it comes back on several days.
  void by_hour() {
    constexpr std::size_t kFewestDays = 3;
    constexpr Duration kHour = hours(1);
    if (events_.empty() || !log_.is_dated || log_.step >= kHour) return;
    std::map<std::int64_t, std::int64_t> events, alarms;
    std::map<std::int64_t, std::set<std::int64_t>> days;
    for (const auto& [event, together] : events_) {
      const std::int64_t since_1970 = together.front()->at_ns / kHour.ns;
      const std::int64_t hour = ((since_1970 % 24) + 24) % 24;
      ++events[hour];
      alarms[hour] += std::ssize(together);
      days[hour].insert(since_1970 / 24);
    }
    const auto& [hour, count] = *most_frequent(events);
    // A record with holes may cover only some hours of each day.
    const double reach = Duration{alarms_.back()->at_ns - log_.from_ns}.seconds();
    const double by_chance =
        3.0 / 24 * std::max(1.0, reach / std::max(1.0, Duration{log_.span_ns}.seconds()));
    if (days[hour].size() < kFewestDays || !stands_out(count, std::ssize(events_), by_chance))
      return;
    json_["hour"] = {{"from", hour}, {"alarms", alarms[hour]}};
    sentences_.push_back(of_all(alarms[hour], all_) + " began between " + hour_text(hour) +
                         " (UTC, or the log's own time). Look at what runs then: backups, "
                         "compactions, log rotation.");
  }

  void by_event() {
    const auto largest = std::ranges::max_element(
        events_, [](const auto& a, const auto& b) { return a.second.size() < b.second.size(); });
    // If alarms are frequent, several fall into one minute by chance.
    const double by_chance =
        60 * static_cast<double>(all_) / std::max(60.0, Duration{log_.span_ns}.seconds());
    if (largest == events_.end() ||
        static_cast<double>(largest->second.size()) <= 1 + 10 * by_chance)
      return;
    std::string zone = largest->second.front()->zone;
    for (const trace::Alarm* alarm : largest->second) {
      if (alarm->zone != zone) zone.clear();
    }
    sentences_.push_back(
        std::to_string(largest->second.size()) + " came at once" +
        (zone.empty() ? "" : ", all in " + zone) +
        ": what they share failed, such as a switch, a hypervisor or the monitor itself.");
  }

  void by_zone() {
    std::map<std::string, std::int64_t> counts;
    for (const trace::Alarm* alarm : alarms_) {
      if (!alarm->zone.empty()) ++counts[alarm->zone];
    }
    if (counts.size() < 2) return;
    const auto& [zone, count] = *most_frequent(counts);
    if (!stands_out(count, all_, 1.0 / static_cast<double>(counts.size()))) return;
    json_["zone"] = {{"name", zone}, {"alarms", count}};
    sentences_.push_back(of_all(count, all_) + " are in " + zone + ".");
  }

  const trace::AlarmLog& log_;
  std::vector<const trace::Alarm*> alarms_;  // the alarms that are or may be false
  std::map<std::size_t, std::vector<const trace::Alarm*>> events_;
  std::int64_t all_ = 0;
  bool blames_a_node_ = false, timeout_cannot_help_ = false;
  std::vector<std::string> sentences_;
  nlohmann::ordered_json json_;
};

}  // namespace

AlarmCauses alarm_causes(const trace::AlarmLog& log, const std::vector<trace::HostPauses>& pauses) {
  return CauseFinder(log).find(pauses);
}

bool is_to_blame(double alarms, double all, std::int64_t nodes) {
  constexpr double kByChance = 0.01;
  if (nodes < 2 || 2 * alarms <= all) return false;
  const double share = 1 / static_cast<double>(nodes);
  return qos::clopper_pearson(std::min(alarms, all), all, 1 - 2 * kByChance * share).lo > share;
}

std::string node_text(const trace::AlarmLog& log, const std::string& node) {
  constexpr std::size_t kShortestId = 15, kLongestShown = 16, kShortened = 8;
  if (node.size() < kShortestId || node.find_first_not_of("0123456789abcdef-") != std::string::npos)
    return node;
  const auto own = std::ranges::find(log.own_logs, node, &trace::OwnLog::node);
  // Enough of the name to tell it from the others.
  std::size_t shown = kShortened;
  for (const trace::Alarm& alarm : log.alarms) {
    const std::string& other = alarm.node;
    const auto same = std::mismatch(node.begin(), node.end(), other.begin(), other.end()).first;
    if (other != node) shown = std::max(shown, static_cast<std::size_t>(same - node.begin()) + 1);
  }
  if (own == log.own_logs.end()) return node.size() > kLongestShown ? node.substr(0, shown) : node;
  const std::filesystem::path path(own->path);
  // Logs of one name lie in a folder for each node.
  const bool is_ambiguous = std::ranges::any_of(log.own_logs, [&](const trace::OwnLog& other) {
    return other.path != own->path &&
           std::filesystem::path(other.path).filename() == path.filename();
  });
  const std::string name = (is_ambiguous ? path.parent_path().filename() : path.stem()).string();
  return node.substr(0, shown) + " (" + name + ")";
}

}  // namespace flatline::study
