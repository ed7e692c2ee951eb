// Extracts the silences from recorded heartbeats or pauses, and finds those that raise an alarm.

#include "recordings/silences.hpp"

#include <algorithm>
#include <cmath>
#include <format>
#include <tuple>

#include "base/failure.hpp"
#include "base/units.hpp"
#include "recordings/alarm_log.hpp"
#include "recordings/crashes.hpp"
#include "recordings/left_out.hpp"
#include "recordings/likely_causes.hpp"
#include "sim/replay/shadow.hpp"

namespace flatline::study {
namespace {

// A gap between heartbeats up to this length is ordinary.
Duration ordinary_gap(Duration interval) {
  return interval + interval / 10;
}

// One lost heartbeat explains a gap up to this length.
Duration gap_of_one_loss(Duration interval) {
  return interval * 5 / 2;
}

void sort_by_end(std::vector<Silence>& silences) {
  std::sort(silences.begin(), silences.end(), [](const Silence& a, const Silence& b) {
    return std::tie(a.to, a.from, a.node) < std::tie(b.to, b.from, b.node);
  });
}

// The gap beyond which the detector raises an alarm, if nothing else matters to it.
std::optional<Duration> plain_timeout(const scenario::JudgedSetting& judged) {
  if (judged.info->name != "fixed_timeout" || judged.check_every || judged.guard ||
      judged.trust_after > 1 || judged.setting.back() != detect::Value(std::string("any")))
    return std::nullopt;
  const std::optional<detect::Value>& timeout = judged.setting.front();
  if (!timeout) return std::nullopt;
  return std::get<Duration>(*timeout) + judged.dead_after.value_or(Duration{});
}

}  // namespace

conclusion::AlarmTally tally_of(const std::vector<Silence>& silences) {
  conclusion::AlarmTally out;
  for (const Silence& one : silences) out.add(one.from, one.to, one.chance);
  return out;
}

Silences::Silences(const Observed& observed, std::optional<Duration> crash_after) {
  if (observed.kind() == trace::Kind::pauses) {
    take_pauses(observed);
  } else {
    take_heartbeats(observed, crash_after);
  }
  sort_by_end(all_);
  longest_.resize(std::min(all_.size(), kSilencesOfTail + 1));
  std::partial_sort_copy(all_.begin(), all_.end(), longest_.begin(), longest_.end(),
                         [&](const Silence& a, const Silence& b) {
                           return std::tuple(-stop_s(a), a.to, a.node) <
                                  std::tuple(-stop_s(b), b.to, b.node);
                         });
  if (longest_.size() > kSilencesOfTail || (senders_.empty() && longest_.size() > 1)) {
    threshold_s_ = stop_s(longest_.back());
    longest_.pop_back();
  } else {
    threshold_s_ = (ordinary_gap(coarsest_) - coarsest_ / 2).seconds();
  }
  sort_by_end(longest_);
}

void Silences::take_pauses(const Observed& observed) {
  const std::vector<trace::HostPauses>& hosts = observed.found().pauses;
  for (const trace::HostPauses& host : hosts) {
    if (host.log.pauses.empty()) continue;
    zero_ = std::min(zero_, {host.log.pauses.front().at_ns + host.log.since_1970.value_or(0)});
  }
  for (const trace::HostPauses& host : hosts) {
    const trace::PauseLog& log = host.log;
    const std::size_t first = all_.size();
    for (const trace::Pause& pause : log.pauses) {
      const Duration from{pause.at_ns + log.since_1970.value_or(0) - zero_.ns};
      if (pause.length_ns > 0)
        all_.push_back({from, from + Duration{pause.length_ns}, nodes_.size()});
    }
    if (all_.size() > first) days_.add(all_[first].from, all_.back().to);
    for (const trace::Pause& gap : log.unwatched) {
      const Duration from{gap.at_ns + log.since_1970.value_or(0) - zero_.ns};
      if (all_.size() > first && from >= all_[first].from && from < all_.back().to)
        days_.add(from, from + Duration{gap.length_ns}, -1);
    }
    nodes_.push_back({host.paths.front(), log.watched});
    form_ = log.format;
  }
}

void Silences::take_heartbeats(const Observed& observed, std::optional<Duration> crash_after) {
  std::vector<Failure> hardly_heard;
  for (TraceInput& sender : observed.senders()) {
    if (crash_after) sender.crash_after = crash_after;
    try {
      senders_.emplace_back(sender, scan(sender));
    } catch (const Failure& failure) {
      if (!sender.heard || sender.heard->arrivals.size() > 1) throw;
      hardly_heard.push_back(failure);
      continue;
    }
    expect_silences(sender.path, senders_.back().second.facts);
    zero_ = std::min(zero_, senders_.back().second.first);
  }
  if (senders_.empty() && !hardly_heard.empty()) throw Failure(hardly_heard.front());
  heard_once_ = std::ssize(hardly_heard);
  std::vector<Silence> crashes;
  for (const auto& [sender, scanned] : senders_) {
    // Without sequence numbers, silences stretch the mean gap.
    const Duration usual = usual_gap_of(sender);
    Node node{name_of(sender), scanned.last - scanned.first,
              scanned.has_seq ? numbered_interval_of(sender, scanned) : usual,
              longest_absence(sender, usual)};
    cutters_.push_back(cutter_of(sender, usual));
    days_.add(scanned.first - zero_, scanned.last - zero_);
    Duration last = scanned.first - zero_;
    for_each_arrival(sender, [&](const trace::Arrival& arrival, std::int64_t) {
      const Duration now = arrival.at - zero_;
      if (now - last > node.absence) {
        // The node had crashed, or nobody was recording.
        node.watched -= now - last;
        days_.add(last, now, -1);
        crashes.push_back({last, now, nodes_.size()});
      } else if (now - last > ordinary_gap(node.interval)) {
        all_.push_back({last, now, nodes_.size()});
      }
      last = std::max(last, now);
    });
    form_ = trace::name_of(scanned.facts.format);
    coarsest_ = std::max(coarsest_, node.interval);
    nodes_.push_back(std::move(node));
  }
  find_events(std::move(crashes));
}

// The crashes take part, because a sender that is down shares every silence of the others.
void Silences::find_events(std::vector<Silence> crashes) {
  std::vector<HeardSender> heard;
  heard.reserve(nodes_.size());
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const TraceScan& scanned = senders_[i].second;
    heard.push_back(
        {nodes_[i].name, scanned.first - zero_, scanned.last - zero_, nodes_[i].interval});
  }
  std::vector<Silence> all = std::move(crashes);
  std::ranges::copy_if(all_, std::back_inserter(all), [&](const Silence& one) {
    return one.length() >= gap_of_one_loss(nodes_[one.node].interval);
  });
  events_ = events_of(std::move(all), heard);
  for (SilenceEvent& event : events_) {
    std::erase_if(event.parts,
                  [&](const Silence& one) { return one.length() > nodes_[one.node].absence; });
    if (!event.is_shared()) continue;
    for (const Silence& one : event.parts) shared_.emplace(one.node, one.to);
  }
  std::erase_if(events_, [](const SilenceEvent& event) { return event.parts.empty(); });
  std::ranges::stable_sort(events_, std::greater<>(), &SilenceEvent::length);
}

AlarmCauses Silences::causes() const {
  // Further down, two senders may just have lost their heartbeats at the same time.
  constexpr std::ptrdiff_t kAmongLongest = 10;
  const auto longest = std::ranges::find_if(events_, &SilenceEvent::is_shared);
  if (longest == events_.end() || longest - events_.begin() >= kAmongLongest)
    return {{}, R"({"at_once":null})"};
  const double longest_s = longest->length().seconds();
  const std::int64_t times = std::ranges::count_if(events_, &SilenceEvent::is_shared);
  std::string sentence =
      times == 1
          ? std::format("The senders fell silent together once, for {}.", exact_time(longest_s, 3))
          : std::format("The senders fell silent together {} times, for up to {}.", times,
                        exact_time(longest_s, 3));
  if (is_longest_shared())
    sentence += std::format(" {} A longer timeout only hides that.",
                            likely_causes(AlarmSymptom::many_at_once));
  return {{std::move(sentence)},
          std::format(R"({{"at_once":{{"times":{},"longest_s":{:.15g}}}}})", times, longest_s),
          false,
          is_longest_shared() ? 1U : 0U};
}

std::optional<PossibleOutages> Silences::possible_outages(
    std::optional<Duration> time_limit) const {
  if (senders_.empty() || senders_.front().first.crash_after) return std::nullopt;
  return study::possible_outages(events_, gap_of_one_loss(coarsest_), std::ssize(nodes_),
                                 time_limit);
}

double Silences::loss() const {
  std::int64_t sent = 0, lost = 0;
  for (const auto& [sender, scanned] : senders_) {
    const std::int64_t own = scanned.has_seq ? scanned.distinct_span - scanned.skipped : 0;
    sent += own;
    lost += std::max<std::int64_t>(0, own - scanned.arrivals);
  }
  return static_cast<double>(lost) / static_cast<double>(std::max<std::int64_t>(1, sent));
}

// A stop begins half an interval after the last heartbeat, on average.
double Silences::stop_s(const Silence& silence) const {
  return (silence.to - silence.from - nodes_[silence.node].interval / 2).seconds();
}

// A sender that skips runs has a mean gap far above its usual one, and a fit may take anything
// between these for its interval. A sender that was hardly heard has no interval to speak of.
std::vector<bool> Silences::senders_at(Duration interval) const {
  constexpr double kAlike = 1.25, kSame = 1.05;
  constexpr std::int64_t kFewBeats = 10;
  const double asked = interval.seconds();
  std::vector<bool> out;
  double least = HUGE_VAL, most = 0;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const TraceScan& scanned = senders_[i].second;
    const auto [from, to] =
        std::minmax({nodes_[i].interval.seconds(), scanned.mean_interval().seconds()});
    out.push_back(from <= kAlike * asked && asked <= kAlike * to);
    if (!out.back() && scanned.arrivals >= kFewBeats) return {};
    if (!out.back()) continue;
    least = std::min(least, from);
    most = std::max(most, to);
  }
  if (least > kSame * asked || asked > kSame * most) out.clear();
  return out;
}

std::optional<Silences::Alarming> Silences::replayed(const scenario::Scenario& scenario) const {
  const Duration interval = scenario.push.interval;
  if (senders_.empty() || scenario.team || scenario.push.asks || scenario.push.gossips)
    return std::nullopt;
  const std::vector<bool> takes_part = senders_at(interval);
  if (takes_part.empty()) return std::nullopt;
  Duration coarsest{};
  double own_s = 0, all_s = 0;
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    all_s += nodes_[i].watched.seconds();
    if (!takes_part[i]) continue;
    own_s += nodes_[i].watched.seconds();
    coarsest = std::max(coarsest, nodes_[i].interval);
  }
  const std::optional<Duration> timeout = plain_timeout(scenario.detectors.front());
  if (!timeout || *timeout < ordinary_gap(coarsest))
    return shadowed(scenario.detectors.front(), interval, takes_part);
  Alarming out{{}, own_s < all_s ? own_s / all_s : 1};
  std::ranges::copy_if(all_, std::back_inserter(out.silences), [&](const Silence& one) {
    return takes_part[one.node] && one.to - one.from > *timeout;
  });
  return out;
}

std::optional<Silences::Alarming> Silences::shadowed(const scenario::JudgedSetting& judged,
                                                     Duration interval,
                                                     const std::vector<bool>& takes_part) const {
  const std::size_t acted_on = sim::rows_of({judged}, false).size() - 1;
  sim::Shadow shadow({judged}, interval);
  Alarming out;
  double warm_s = 0, all_s = 0;
  for (std::size_t node = 0; node < senders_.size(); ++node) {
    const TraceScan& scanned = senders_[node].second;
    all_s += nodes_[node].watched.seconds();
    if (!takes_part[node]) continue;
    if (judged.info->needs_sent_at && !scanned.has_sent) return std::nullopt;
    std::int64_t row = 0;
    Duration last = scanned.first - zero_, warm{};
    CrashCutter cutter = cutters_[node];
    for_each_arrival(senders_[node].first, [&](const trace::Arrival& arrival, std::int64_t) {
      const Duration now = std::max(last, arrival.at - zero_);
      const bool counts = row > 0 && shadow.is_warm(node) && now - last <= nodes_[node].absence;
      // As in a replay, a detector does not learn from the gap of a crash.
      const trace::Arrival cut = cutter.pass(arrival);
      const sim::Arrival beat{zero_ + now - (arrival.at - cut.at), cut.seq.value_or(row),
                              cut.sent.value_or(cut.at)};
      for (const std::size_t suspects : shadow.arrive(node, beat)) {
        if (counts && suspects == acted_on) out.silences.push_back({last, now, node});
      }
      if (counts) warm += now - last;
      last = now;
      ++row;
    });
    warm_s += warm.seconds();
  }
  if (2 * warm_s <= all_s) return std::nullopt;
  out.judged = warm_s / all_s;
  sort_by_end(out.silences);
  return out;
}

Silences::Alarming Silences::as_stops(const Tolerance& tolerance) const {
  Alarming out;
  if (tolerance.points.empty()) return out;
  for (Silence one : all_) {
    // Jitter explains a gap of up to one and a half intervals.
    const double length = stop_s(one);
    if (length <= std::max(tolerance.points.front().length_s, nodes_[one.node].interval.seconds()))
      continue;
    one.chance = tolerance.chance(length);
    if (one.chance > 0) out.silences.push_back(one);
  }
  return out;
}

std::optional<Tail> Silences::tail() const {
  if (longest_.empty() || threshold_s_ <= 0) return std::nullopt;
  Tail out{threshold_s_, {}, tally_of(longest_).lump(days_)};
  for (const Silence& one : longest_) out.lengths.push_back(std::max(threshold_s_, stop_s(one)));
  return out;
}

}  // namespace flatline::study
