// Counts the false alarms that a setting would have made in a user's recording. In a log of alarms,
// a longer wait spares the short alarms. Heartbeats are replayed if the setting allows it.
// Otherwise each silence or pause counts with the simulated chance that it raises an alarm.

#include "recordings/record.hpp"

#include <algorithm>
#include <cmath>
#include <format>
#include <functional>
#include <map>
#include <mutex>

#include "base/failure.hpp"
#include "base/months.hpp"
#include "base/utf8.hpp"
#include "recordings/alarm_causes.hpp"
#include "recordings/alarm_log.hpp"
#include "recordings/alarm_setting.hpp"
#include "recordings/fit_check.hpp"
#include "recordings/left_out.hpp"
#include "recordings/regular_alarms.hpp"
#include "recordings/silences.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"
#include "sweep/dial.hpp"

namespace flatline::study {
namespace {

// The mean wait until a stopped or crashed node is given up, computed from the detector itself.
// Nothing for a team, whose members decide together.
std::optional<double> exact_wait_s(const scenario::Scenario& scenario) {
  if (scenario.team) return std::nullopt;
  const scenario::JudgedSetting& judged = scenario.detectors.front();
  const auto silence =
      sweep::OrdinaryLink(scenario).silences(*judged.info, {judged.setting}).front();
  if (!silence) return std::nullopt;
  // The silence began with the last heartbeat, half an interval before the node stopped.
  return (*silence - scenario.push.interval / 2 + judged.check_every.value_or(Duration{}) / 2 +
          judged.dead_after.value_or(Duration{}))
      .seconds();
}

// A setting that waits longer by some time spares each alarm whose node came back within that time.
struct LongerWait {
  // `own` and `theirs` are the exact waits of `setting` and `ran`.
  LongerWait(const Tried& setting, std::optional<double> own, const Tried& ran,
             std::optional<double> theirs) {
    ran_s = theirs.value_or(ran.noticed_s.value_or(0));
    const double most = kLongestTime.seconds();
    if (own && theirs) {
      by_s = *own - *theirs;
    } else if (setting.noticed_s && ran.noticed_s) {
      // Simulated means of one setting differ by about a hundredth.
      by_s = *setting.noticed_s - *ran.noticed_s;
      if (std::abs(by_s) <= *ran.noticed_s / 100) by_s = 0;
    } else {
      // A setting that noticed no simulated crash waits longer than any other.
      by_s = own || setting.noticed_s ? -most : ran_s > 0 ? most : 0;
    }
    if (by_s > 0) spared = Duration{std::llround(std::min(by_s, most) * 1e9)} + ran.back_after;
  }

  double ran_s = 0, by_s = 0;
  Duration spared{};  // the longest alarm that is spared
};

// The longest of the false alarms that a longer wait can spare, in the order of the log.
// `threshold` becomes the length of the longest alarm that is left out.
std::vector<const trace::Alarm*> longest_alarms(const trace::AlarmLog& log, Duration& threshold) {
  std::vector<const trace::Alarm*> out = alarms_beyond(log, {});
  std::erase_if(out, [](const trace::Alarm* alarm) {
    return alarm->fate != trace::Fate::alive || alarm->beyond_timeout || !alarm->has_length;
  });
  if (out.size() <= kSilencesOfTail) return out;
  std::stable_sort(out.begin(), out.end(), [](const trace::Alarm* a, const trace::Alarm* b) {
    return a->length_ns > b->length_ns;
  });
  threshold = {out[kSilencesOfTail]->length_ns};
  out.resize(kSilencesOfTail);
  std::sort(out.begin(), out.end(), std::less<>());
  return out;
}

// The silences behind the longest alarms. `ran_s` is the wait of the setting that wrote the log.
std::optional<Tail> tail_of_alarms(const trace::AlarmLog& log, double ran_s) {
  Duration threshold{};
  const std::vector<const trace::Alarm*> longest = longest_alarms(log, threshold);
  if (!tells_lengths(log) || longest.empty() || ran_s <= 0) return std::nullopt;
  Tail tail{ran_s + threshold.seconds(), {}, tally_of(log, longest).lump(days_of(log))};
  for (const trace::Alarm* alarm : longest)
    tail.lengths.push_back(ran_s + Duration{alarm->length_ns}.seconds());
  return tail;
}

// Approximates the tolerance curve by a few steps.
std::vector<SilenceThreshold> thresholds_of(const Tolerance& tolerance) {
  constexpr double kSteps = 16;
  std::vector<SilenceThreshold> out;
  for (std::size_t i = 1; i < tolerance.points.size(); ++i) {
    const Tolerance::Point &from = tolerance.points[i - 1], &to = tolerance.points[i];
    const double rise = to.chance - from.chance, steps = std::ceil(rise * kSteps);
    for (int step = 0; step < steps; ++step)
      out.push_back({std::lerp(from.length_s, to.length_s, (step + 0.5) / steps), rise / steps});
  }
  return out;
}

using ByNode = std::map<std::string, double>;

// The node that has far more than its share, with its alarms and with those of all nodes.
struct Blamed {
  std::string name;
  double alarms = 0, all = 0;
};

std::optional<Blamed> blamed_in(const ByNode& by_node, std::int64_t nodes) {
  constexpr std::size_t kLongestName = 30;
  Blamed out;
  for (const auto& [name, alarms] : by_node) {
    out.all += alarms;
    if (alarms > out.alarms) out = {name, alarms, out.all};
  }
  if (out.name.empty() || !is_to_blame(out.alarms, out.all, nodes)) return std::nullopt;
  if (out.name.size() <= kLongestName) return out;
  // Keep the end of a path, which tells more than its beginning. Do not split a UTF-8 character.
  std::size_t from = out.name.size() - (kLongestName - 3);
  while (from < out.name.size() && is_inside_character(out.name[from])) ++from;
  out.name.replace(0, from, "...");
  return out;
}

std::string bad_days_text(const conclusion::AlarmTally& tally) {
  std::vector<double> days;
  for (const auto& [day, alarms] : tally.by_day()) days.push_back(alarms);
  std::sort(days.begin(), days.end(), std::greater<>());
  std::int64_t worst = 0;
  double sum = 0;
  while (3 * sum < 2 * tally.alarms()) sum += days[static_cast<std::size_t>(worst++)];
  return std::format(
      "{:.0f} of the {:.0f} false alarms fall on {}. The interval is wider for that, but worse "
      "days may come.",
      sum, tally.alarms(), so_many(worst, "day"));
}

}  // namespace

struct Record::Parts {
  void take_alarms(const systems::System& product, const SaidExtent& given) {
    const trace::AlarmLog& log = observed->alarms();
    if (log.span_ns == 0 && log.alarms.empty() && log.product.empty() && !given.time)
      fail(kInvalid, observed->files().front().path +
                         ": no node stands in it; expected a row for each time that a node was "
                         "down, or --in with the time in which there was no alarm");
    form = log.form;
    days = days_of(log);
    extent = extent_of(log, product, given);
    cluster = extent.nodes;
    for (const std::string& remark : remarks_on(log))
      notes.push_back(report::capital(remark) + (remark.ends_with('.') ? "" : "."));
    if (log.leader_changes) {
      notes.emplace_back("Every change of the leader counts, also after a restart or a crash.");
    } else if (log.alarms.empty()) {
      notes.push_back(std::format(
          "No line of the log tells of an alarm. Make sure that {} writes its alarms there.",
          product.name()));
    }
    if (!extent.knows_nodes) {
      notes.emplace_back(
          "The log names sessions, not nodes. Say with --on how many nodes you have.");
    } else if (!extent.is_of_leader && !extent.is_said) {
      notes.push_back(std::format("The log names {}; if you have more, say so with --on.",
                                  so_many(log.nodes, "node")));
    }
    if (!given.time)
      notes.emplace_back(
          "Time counts from the log's first line to its last; if you watched longer, say so with "
          "--in.");
  }

  void take_silences(bool watches_leader, const SaidExtent& given) {
    const Silences& read = silences.emplace(*observed);
    form = read.form();
    days = read.days();
    extent.nodes = std::ssize(read.nodes());
    for (const Silences::Node& node : read.nodes()) extent.seconds += node.watched.seconds();
    extent.seconds /= static_cast<double>(std::max<std::int64_t>(1, extent.nodes));
    require_extent(given, extent.seconds, extent.nodes);
    cluster = watches_leader
                  ? 1
                  : std::max(extent.nodes, given.nodes.value_or(given.cluster.value_or(1)));
    if (observed->kind() == trace::Kind::pauses)
      notes.emplace_back(
          "A log of pauses knows nothing of the network, which can cause false alarms too.");
    for (std::string& sentence : sentences_on_reading(*observed, observed->kind()))
      notes.push_back(std::move(sentence));
    if (read.heard_once() > 0)
      notes.push_back(std::format("Left out: {} with a single heartbeat.",
                                  so_many(read.heard_once(), "sender")));
    if (watches_leader)
      notes.emplace_back(
          "Only the leader is watched, so each node counts as if it had led all the time.");
    // Time and nodes that were not recorded cannot count as calm.
    if (given.time || given.nodes)
      notes.emplace_back(
          "--in and --on are for logs of alarms; a recording shows itself how much was watched.");
  }

  // Members take recorded silences for pauses. For some products, single lost packets matter too.
  void doubt_loss(const systems::System& product) {
    constexpr double kLittle = 0.005;
    const double loss = silences.value().loss();
    if (loss < kLittle || !product.dial().judge->of_team() ||
        product.gaps_sentence(true, false).empty())
      return;
    doubts.push_back(
        {std::format("The recording lost {:.1f} % of its packets, but only its silences "
                     "count here. For the false alarms that loss makes in {}, see "
                     "flatline tune {} --set loss={:.3f}.",
                     100 * loss, product.name(), product.name(), loss),
         true, false});
  }

  // A search asks for the same slow results at each of its steps.
  template <typename Map, typename Compute>
  const Map::mapped_type& cached(Map& cache, const Map::key_type& key, Compute compute) const {
    const std::lock_guard lock(mutex);
    const auto known = cache.find(key);
    return (known != cache.end() ? known : cache.emplace(key, compute()).first)->second;
  }

  const std::optional<Silences::Alarming>& replayed(const Silences& read,
                                                    const scenario::Scenario& scenario) const {
    return cached(replays, scenario::resolved_json(scenario),
                  [&] { return read.replayed(scenario); });
  }

  LongerWait longer_wait(const Tried& setting, const Tried& ran) const {
    const auto wait_of = [&](const scenario::Scenario& scenario) {
      return cached(waits, scenario::resolved_json(scenario),
                    [&] { return exact_wait_s(scenario); });
    };
    return {setting, wait_of(setting.scenario), ran, wait_of(ran.scenario)};
  }

  // Only a log of alarms uses `ran_s`.
  const std::optional<TailPosterior>& posterior(double ran_s) const {
    return cached(posteriors, ran_s, [&] {
      std::optional<Tail> tail =
          silences ? silences->tail() : tail_of_alarms(observed->alarms(), ran_s);
      return tail ? std::optional(TailPosterior(std::move(*tail))) : std::nullopt;
    });
  }

  Silences::Alarming alarming(const Silences& read, const Tried& setting) const {
    const auto& exact = replayed(read, setting.scenario);
    return exact ? *exact : read.as_stops(setting.tolerance);
  }

  std::shared_ptr<const Observed> observed;
  std::optional<Silences> silences;  // unless it is a log of alarms
  std::string form;
  AlarmExtent extent;
  conclusion::WatchedDays days;
  std::int64_t cluster = 1;  // the nodes that are watched at once
  std::vector<trace::Doubt> doubts;
  std::vector<std::string> notes;
  RecordedCrashes crashes;
  mutable std::mutex mutex;
  mutable std::map<std::string, std::optional<Silences::Alarming>> replays;  // by scenario
  mutable std::map<std::string, std::optional<double>> waits;                // by scenario
  mutable std::map<double, std::optional<TailPosterior>> posteriors;         // by `ran_s`
  mutable std::map<Duration, Silences> by_crash_after;
};

Record::Record(std::shared_ptr<const Observed> observed,
               const std::optional<systems::System>& product, const SaidExtent& said,
               const std::vector<systems::System>& ran) {
  observed->require_times();
  const auto parts = std::make_shared<Parts>();
  const trace::Kind of = observed->kind();
  parts->doubts = observed->found().doubts_on(of);
  parts->notes = observed->left_aside(of);
  parts->observed = std::move(observed);
  if (of != trace::Kind::alarms) {
    parts->take_silences(product && product->watched() == "leader", said);
    if (product) parts->doubt_loss(*product);
  } else if (product) {
    parts->take_alarms(*product, said);
    doubt_setting(parts->observed->alarms(), *product, ran, parts->doubts);
  } else {
    fail(kUsage, parts->observed->files().front().path +
                     ": a log of alarms does not say who raised them; expected --system NAME");
  }
  parts->crashes = crashes_in(*parts->observed, of);
  if (auto doubt = parts->crashes.doubt()) parts->doubts.push_back(*std::move(doubt));
  parts_ = parts;
}

conclusion::Count Record::count(const Tried& setting, const Tried& ran) const {
  if (!parts_->silences) {
    const LongerWait wait = parts_->longer_wait(setting, ran);
    const trace::AlarmLog& log = observed().alarms();
    conclusion::Count out = count_beyond(log, wait.spared, points_to_timer(log, wait.ran_s));
    out.may_be_more = wait.by_s < 0;
    return out;
  }
  const Silences& read = *parts_->silences;
  const Silences::Alarming alarming = parts_->alarming(read, setting);
  conclusion::Count out = tally_of(alarming.silences).count(parts_->days);
  out.bounds = {out.bounds.lo / alarming.judged, out.bounds.hi / alarming.judged};
  out.may_be_more = read.coarsest().ns > 0 && !replays(setting) &&
                    setting.tolerance.chance(read.coarsest().seconds()) > 0.5;
  return out;
}

std::optional<double> Record::estimate(const Tried& setting, const Tried& ran) const {
  double alarms = 0;
  if (parts_->silences) {
    const std::optional<TailPosterior>& tail = parts_->posterior(0);
    if (!tail) return std::nullopt;
    alarms = tail->cautious_count(thresholds_of(setting.tolerance));
  } else {
    const LongerWait wait = parts_->longer_wait(setting, ran);
    if (wait.by_s < 0) return std::nullopt;
    const std::optional<TailPosterior>& tail = parts_->posterior(wait.ran_s);
    if (!tail) return std::nullopt;
    alarms = static_cast<double>(beyond_timeout_in(observed().alarms())) +
             tail->cautious_count({{wait.ran_s + wait.spared.seconds(), 1}});
  }
  return std::max(alarms, count(setting, ran).expected);
}

double Record::allowed(const scenario::Target& target) const {
  return target.most * monthly_per(target, static_cast<std::size_t>(parts_->cluster)) *
         static_cast<double>(extent().nodes) * extent().seconds / kMonth;
}

conclusion::Verdict Record::as_read(const conclusion::Count& count, const scenario::Target& target,
                                    conclusion::Bar bar) const {
  const conclusion::Verdict held = hold(count, allowed(target), bar);
  return held == conclusion::Verdict::missed && extent().may_allow_more(target)
             ? conclusion::Verdict::beyond_evidence
             : held;
}

conclusion::Verdict Record::standing(const conclusion::Count& count, const scenario::Target& target,
                                     conclusion::Bar bar) const {
  const conclusion::Verdict read = as_read(count, target, bar);
  const bool is_doubted =
      read == conclusion::Verdict::met ? may_be_more(doubts()) : may_be_fewer(doubts());
  return is_doubted ? conclusion::Verdict::beyond_evidence : read;
}

std::vector<std::string> Record::cautions(const Tried& setting, const Tried& ran,
                                          const std::vector<scenario::Target>& targets) const {
  ByNode left;
  conclusion::AlarmTally tally;
  if (parts_->silences) {
    const Silences& read = *parts_->silences;
    const std::vector<Silence> alarming = parts_->alarming(read, setting).silences;
    for (const Silence& one : alarming) {
      if (!read.is_shared(one)) left[read.nodes()[one.node].name] += one.chance;
    }
    tally = tally_of(alarming);
  } else {
    const trace::AlarmLog& log = observed().alarms();
    const auto alarms = alarms_beyond(log, parts_->longer_wait(setting, ran).spared);
    tally = tally_of(log, alarms);
    for (const trace::Alarm* alarm : alarms) ++left[node_text(log, alarm->node)];
  }
  std::vector<std::string> out;
  if (const auto node = blamed_in(left, extent().nodes)) {
    // The mean of all nodes may keep a limit that this node breaks.
    const double own = node->alarms * static_cast<double>(extent().nodes);
    const bool breaks = std::any_of(targets.begin(), targets.end(), [&](const auto& target) {
      return target.is_rate() && !target.of_cluster() && own > allowed(target);
    });
    out.push_back(std::format("{} has {:.0f} of the {:.0f} false alarms. {}", node->name,
                              node->alarms, tally.alarms(),
                              breaks ? "That node breaks the limit, whatever the mean does."
                                     : "Its own rate is far above the mean of all nodes."));
  }
  if (observed().kind() == trace::Kind::heartbeats && !replays(setting) &&
      fit_disagrees(observed().traces(trace::Kind::heartbeats).front()))
    out.emplace_back(
        "This setting cannot be replayed, so its times rest on a fitted scenario. That scenario "
        "does not agree with a replay of the recording; flatline fit shows where.");
  if (tally.has_bad_days(parts_->days)) out.push_back(bad_days_text(tally));
  return out;
}

AlarmCauses Record::causes() const {
  return parts_->silences ? parts_->silences->causes()
                          : alarm_causes(observed().alarms(), observed().found().pauses);
}

double Record::shared_alarms(const Tried& setting) const {
  if (!parts_->silences || !parts_->silences->is_longest_shared()) return 0;
  const Silences& read = *parts_->silences;
  std::vector<Silence> alarming = parts_->alarming(read, setting).silences;
  std::erase_if(alarming, [&](const Silence& one) { return !read.is_shared(one); });
  return tally_of(alarming).alarms();
}

const RecordedCrashes& Record::crashes() const {
  return parts_->crashes;
}

std::optional<PossibleOutages> Record::possible_outages(std::optional<Duration> time_limit) const {
  if (parts_->silences) return parts_->silences->possible_outages(time_limit);
  const trace::AlarmLog& log = observed().alarms();
  return log.crash_after ? std::nullopt : study::possible_outages(log, time_limit);
}

double Record::alarms_apart_from(Duration crash_after, const Tried& setting,
                                 const Tried& ran) const {
  if (!parts_->silences) {
    const LongerWait wait = parts_->longer_wait(setting, ran);
    trace::AlarmLog log = observed().alarms();
    const bool regular_ones_stay = points_to_timer(log, wait.ran_s);
    std::erase_if(log.alarms, [&](const trace::Alarm& alarm) {
      return alarm.has_length && alarm.length_ns > crash_after.ns;
    });
    return count_beyond(log, wait.spared, regular_ones_stay).expected;
  }
  const Silences& read = parts_->cached(parts_->by_crash_after, crash_after,
                                        [&] { return Silences(observed(), crash_after); });
  const std::optional<Silences::Alarming> exact = read.replayed(setting.scenario);
  return tally_of((exact ? *exact : read.as_stops(setting.tolerance)).silences).alarms();
}

std::optional<Duration> Record::longest_silence() const {
  if (!parts_->silences) return std::nullopt;
  Duration out = parts_->silences->coarsest();
  for (const Silence& one : parts_->silences->longest()) out = std::max(out, one.to - one.from);
  return out;
}

bool Record::replays(const Tried& setting) const {
  return parts_->silences && parts_->replayed(*parts_->silences, setting.scenario);
}

const Observed& Record::observed() const {
  return *parts_->observed;
}

const AlarmExtent& Record::extent() const {
  return parts_->extent;
}

std::size_t Record::cluster() const {
  return static_cast<std::size_t>(parts_->cluster);
}

const std::string& Record::form() const {
  return parts_->form;
}

const std::vector<trace::Doubt>& Record::doubts() const {
  return parts_->doubts;
}

const std::vector<std::string>& Record::notes() const {
  return parts_->notes;
}

}  // namespace flatline::study
