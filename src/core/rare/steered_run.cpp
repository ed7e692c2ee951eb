// Simulates one run of episodes with forced faults and losses. A false alarm weighs 1 / R, where R
// is the likelihood ratio of all proposals together, up to the start of the alarm.
#include "rare/steered_run.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <functional>
#include <numeric>
#include <ranges>
#include <utility>

#include "base/sort_stretches.hpp"
#include "base/time_units.hpp"
#include "rare/check_proposal.hpp"
#include "rare/fault_proposal.hpp"
#include "rare/subset.hpp"
#include "sim/uncertainty/phases.hpp"
#include "world/steering.hpp"

namespace flatline::rare {
namespace {

// The mixture of all proposals, for the episodes of one run.
class SteeredRun final : public world::Steering {
 public:
  SteeredRun(const FaultSources& sources, const Episodes& episodes, BeatGrid beats,
             const random::StreamFactory& streams)
      : sources_(&sources),
        beats_(std::move(beats)),
        faults_(sources, episodes, beats_, streams),
        joint_proposal_(sources, episodes, faults_.weights()),
        chance_of_no_joint_failure_(
            sources.proposals.joint_failures.chance_of(Proposals::kNoJointFailure)) {
    run_.episodes = &episodes;
    for (std::size_t w = 0; w < kLinkForcings; ++w)
      forcing_chances_[w] = sources.proposals.forcing.chance_of(w);
    run_.may_force_all_links = forcing_chances_[index_of(LinkForcing::all_links)] > 0;
    for (std::size_t variant = 0; variant < joint_chances_.size(); ++variant)
      joint_chances_[variant] = sources.proposals.joint_failures.chance_of(variant);
    episodes_.reserve(episodes.count);
    run_.steps.reserve(episodes.count * sources.links.size() *
                       static_cast<std::size_t>(episodes.window().ns / episodes.interval.ns + 2));
    SequentialDraws draws(streams.stream("steering"));
    for (std::size_t e = 0; e < episodes.count; ++e) add_episode(draws);
    add_links(streams);
    for (std::size_t e = 1; episodes.warm_up.ns > 0 && e < episodes.count; ++e)
      forgotten_.insert(forgotten_.end(), {episodes.past_begin(e - 1), episodes.renewal_begin(e)});
  }

  [[nodiscard]] std::span<const SimInstant> forgotten() const override { return forgotten_; }

  // Call it before the run, if a setting has checks.
  void steer_checks(const random::StreamFactory& streams) {
    checks_.emplace(*run_.episodes, sources_->pairs.size(),
                    SequentialDraws(streams.stream("steering/checks")));
  }
  [[nodiscard]] Waits waits_of(NodeId monitor) const override {
    if (!checks_) return {};
    return [this, pair = sources_->pair_of(monitor)](SimInstant deadline) {
      return checks_->wait_at(deadline, pair);
    };
  }
  // What the weights below lack for a setting.
  [[nodiscard]] double weight_of_checks(const Group::Member& member, SimInstant t) const {
    return member.has_checks ? checks_.value().weight_at(t) : 1;
  }

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring&) override {
    for (std::size_t t = 0; t < sources_->faults.size(); ++t) {
      if (sources_->faults[t].stream == stream) return faults_.intervals(t);
    }
    return {};
  }

  world::LinkSteering* link(NodeId from, NodeId to) override { return proposal_of(from, to); }
  world::LinkSteering* link_of_questions(NodeId from, NodeId to) override {
    return proposal_of(from, to, true);
  }

  // Replaces the likelihood ratios of each episode by their running products. Call it once, after
  // the run.
  void accumulate_ratios() {
    std::vector<LinkStep>& steps = run_.steps;
    sort_stretches(std::span(steps), [](const auto& a, const auto& b) { return a.sent < b.sent; });
    auto step = steps.begin();
    for (std::size_t e = 0; e < episodes_.size(); ++e) {
      const auto first = step;
      LinkStep product;
      for (const SimInstant end = run_.episodes->end(e); step != steps.end() && step->sent < end;
           ++step)
        *step = product = {
            step->sent, product.one_link * step->one_link, product.all_links * step->all_links,
            product.failed_checks * step->failed_checks, product.scattered * step->scattered};
      episodes_[e].steps = {std::to_address(first), static_cast<std::size_t>(step - first)};
    }
    weighed_steps_.resize(attempts_.size());
  }

  // The weight of what has happened up to `t`, if joint failures do not count. Messages that were
  // sent later do not affect it.
  [[nodiscard]] double weight_at(SimInstant t) const {
    const Episode& episode = episodes_[run_.episodes->at(t)];
    return episode.joint_variant == Proposals::kNoJointFailure && episode.faults.likelihood_ratio
               ? inverse(outside_joint_failures(episode, t))
               : 0;
  }

  // The same if they count. REQUIRES: `t` never goes back.
  double weight_with_joint_failures_at(SimInstant t) {
    const std::size_t episode = run_.episodes->at(t);
    if (chance_of_no_joint_failure_ == 1 || !episodes_[episode].faults.likelihood_ratio)
      return weight_at(t);
    bool is_new = std::exchange(weighed_episode_, episode) != episode;
    if (is_new) joint_proposal_.weigh(episode, episodes_[episode].pair_faults);
    const SimInstant begin = run_.episodes->window_begin(episode);
    for (std::size_t a = 0; a < attempts_.size(); ++a) {
      const std::vector<AttemptStep>& steps = attempts_[a].steps();
      for (std::size_t& i = weighed_steps_[a]; i < steps.size() && steps[i].sent < t; ++i) {
        if (steps[i].sent < begin) continue;
        joint_proposal_.add(attempts_[a].pair(), steps[i]);
        is_new = true;
      }
    }
    if (is_new) ratio_of_joint_failures_ = joint_proposal_.likelihood_ratio();
    return inverse(outside_joint_failures(episodes_[episode], t) + ratio_of_joint_failures_);
  }

  void add_variance(SimInstant t, double variance, Proposals& proposals) const {
    const std::size_t number = run_.episodes->at(t);
    const Episode& episode = episodes_[number];
    proposals.joint_failures.add_variance(episode.joint_variant, variance);
    if (episode.joint_variant != Proposals::kNoJointFailure) return;
    proposals.faults.add_variance(episode.faults.proposal, variance);
    if (episode.faults.shape)
      proposals.shapes.add_variance(index_of(*episode.faults.shape), variance);
    proposals.forcing.add_variance(index_of(run_.forcing[number]), variance);
  }

 private:
  struct Episode {
    std::size_t joint_variant = Proposals::kNoJointFailure;
    FaultProposal::Steered faults;
    std::vector<PairFault> pair_faults;
    std::span<const LinkStep> steps;
  };

  void add_episode(SequentialDraws& draws) {
    Episode& episode = episodes_.emplace_back();
    episode.joint_variant = draws.pick(joint_chances_);
    if (episode.joint_variant == Proposals::kNoJointFailure) {
      episode.faults = faults_.add_episode();
      run_.forcing.push_back(static_cast<LinkForcing>(draws.pick(forcing_chances_)));
      run_.joint_runs.emplace_back();
    } else {
      JointFailurePlan plan =
          joint_proposal_.plan(episode.joint_variant, episodes_.size() - 1, draws);
      episode.faults = faults_.add_joint_failure(plan);
      run_.forcing.push_back(LinkForcing::none);
      run_.joint_runs.push_back(std::move(plan.runs));
    }
    if (chance_of_no_joint_failure_ < 1) episode.pair_faults = faults_.pair_faults();
  }

  void add_links(const random::StreamFactory& streams) {
    for (const FaultSources::Link& link : sources_->links) {
      links_.emplace_back(*link.forced, run_,
                          link.bursts ? &faults_.intervals(*link.bursts) : nullptr,
                          streams.stream("steering/link/" + std::to_string(links_.size())));
    }
    for (std::size_t l = 0; l < links_.size(); ++l) {
      const FaultSources::Link& back = sources_->links[l];
      if (back.acknowledges)
        links_[l].carry_acks_of(*proposal_of(back.to, back.from, back.of_questions));
    }
    for (std::size_t p = 0; p < sources_->pairs.size(); ++p) {
      const FaultSources::Pair& pair = sources_->pairs[p];
      if (!pair.request_link) continue;
      attempts_.emplace_back(p, sources_->pairs.size(), pair.lateness, sources_->is_connected,
                             streams.stream("steering/attempts/" + std::to_string(p)));
      if (pair.check != nullptr) attempts_.back().use_check_losses(*pair.check);
      links_[*pair.request_link].attach_attempts(
          attempts_.back(), pair.reply_link ? &links_[*pair.reply_link] : nullptr);
      if (!sources_->is_connected || !pair.reply_link) continue;
      scattered_.emplace_back(streams.stream("steering/scattered/" + std::to_string(p)));
      for (const std::size_t l : {*pair.request_link, *pair.reply_link})
        links_[l].attach_scattered(scattered_.back());
    }
  }

  LinkProposal* proposal_of(NodeId from, NodeId to, bool of_questions = false) {
    for (std::size_t l = 0; l < links_.size(); ++l) {
      const FaultSources::Link& link = sources_->links[l];
      if (link.from == from && link.to == to && link.of_questions == of_questions)
        return &links_[l];
    }
    return nullptr;
  }

  // A ratio that overflows belongs to a history that is too rare to matter.
  static double inverse(double ratio) { return std::isfinite(ratio) ? 1 / ratio : 0; }

  // The likelihood ratio of all proposals but the joint failures, each times its chance.
  [[nodiscard]] double outside_joint_failures(const Episode& episode, SimInstant t) const {
    const auto later = std::ranges::lower_bound(episode.steps, t, {}, &LinkStep::sent);
    const LinkStep so_far = later != episode.steps.begin() ? later[-1] : LinkStep{};
    const std::array<double, kLinkForcings> ratios{1, so_far.one_link, so_far.all_links,
                                                   so_far.failed_checks, so_far.scattered};
    double links = 0;
    for (std::size_t w = 0; w < kLinkForcings; ++w)
      links += forcing_chances_[w] > 0 ? forcing_chances_[w] * ratios[w] : 0;
    return chance_of_no_joint_failure_ * *episode.faults.likelihood_ratio * links;
  }

  const FaultSources* sources_;
  BeatGrid beats_;
  FaultProposal faults_;
  JointFailureProposal joint_proposal_;
  double chance_of_no_joint_failure_;
  std::array<double, kLinkForcings> forcing_chances_{};
  std::array<double, kJointVariants + 1> joint_chances_{};
  std::vector<Episode> episodes_;
  std::vector<SimInstant> forgotten_;
  LinkProposal::Run run_;
  std::deque<LinkProposal> links_;
  std::deque<AttemptProposal> attempts_;
  std::deque<ScatteredLosses> scattered_;
  std::optional<CheckProposal> checks_;
  // How far the joint failure has been weighed.
  std::size_t weighed_episode_ = SIZE_MAX;
  std::vector<std::size_t> weighed_steps_;  // as attempts_
  double ratio_of_joint_failures_ = 0;
};

// For each pair, the rate of its false alarms and the share of the slots in which they last.
std::vector<Suspicion> suspicions_of(const SteeredRun& run, const Episodes& episodes,
                                     const FaultSources& sources, const Group::Member& member,
                                     const std::vector<qos::Mistake>& alarms) {
  const double slots_s = episodes.slot.seconds() * static_cast<double>(episodes.count);
  std::vector<Suspicion> out(sources.pairs.size());
  for (const qos::Mistake& alarm : alarms) {
    Suspicion& of_pair = out[sources.pair_of(alarm.monitor)];
    const double per_s = run.weight_of_checks(member, alarm.start) / slots_s;
    const std::size_t episode = episodes.at(alarm.start);
    if (alarm.start >= episodes.slot_begin(episode))
      of_pair.monthly += run.weight_at(alarm.start) * units::kSecondsPerMonth * per_s;
    const SimInstant from = std::max(alarm.start, episodes.slot_begin(episode));
    const SimInstant to = std::min(alarm.end, episodes.end(episode) - nanoseconds(1));
    if (from < to) of_pair.share_of_time += run.weight_at(to) * (to - from).seconds() * per_s;
  }
  return out;
}

// A false alarm in a slot is weighed when it begins. If the next longer timeout would have spared
// it, it is weighed again when it ends, because only then is that known.
struct Weighing {
  SimInstant at{};
  std::size_t row = 0;
  qos::Cause cause{};
  Sum sum = Sum::all;
  const Group::Member* member = nullptr;
  double times = 1;

  auto operator<=>(const Weighing&) const = default;
};

// The length of a false alarm does not tell whether a longer timeout spares it: a monitor that
// wakes from a pause trips all its timeouts at once, and trusts again at the next moment. REQUIRES:
// `longer` is sorted by its starts.
bool is_spared(const qos::Mistake& alarm, const std::vector<qos::Mistake>& longer,
               bool is_of_pair) {
  auto other = std::ranges::lower_bound(longer, alarm.start, {}, &qos::Mistake::start);
  for (; other != longer.end() && other->start <= alarm.end; ++other) {
    if (!is_of_pair || other->monitor == alarm.monitor) return false;
  }
  return true;
}

bool is_in_slot(const qos::Mistake& alarm, const Episodes& episodes, const Group::Member& member) {
  const Duration left = episodes.end(episodes.at(alarm.start)) - member.earlier - alarm.start;
  return left.ns > 0 && left <= episodes.slot;
}

// `longer`: the false alarms of the next longer timeout, if there is one.
void add_weighings(const std::vector<qos::Mistake>& alarms, const std::vector<qos::Mistake>* longer,
                   std::size_t row, bool is_of_pair, const FaultSources& sources,
                   const Episodes& episodes, const Group::Member& member,
                   std::vector<Weighing>& out) {
  const double usual =
      std::ranges::fold_left(sources.stands_for | std::views::values, 0.0, std::plus()) /
      static_cast<double>(sources.pairs.size());
  for (const qos::Mistake& alarm : alarms) {
    if (!is_in_slot(alarm, episodes, member)) continue;
    const double times = is_of_pair && usual > 0 ? sources.stands_for.at(alarm.monitor) / usual : 1;
    out.push_back({alarm.start, row, alarm.cause, Sum::all, &member, times});
    if (alarm.end < episodes.end(episodes.at(alarm.start)) && longer != nullptr &&
        is_spared(alarm, *longer, is_of_pair))
      out.push_back({alarm.end, row, alarm.cause, Sum::spared, &member, times});
  }
}

// How many monitors take part in a false alarm is known when it ends, so this is weighed then.
void add_unseen_monitors(const std::vector<qos::Mistake>& of_node,
                         const std::vector<qos::Mistake>& of_pairs,
                         const std::vector<qos::Mistake>* longer, std::size_t row,
                         const FaultSources& sources, const Episodes& episodes,
                         const Group::Member& member, std::vector<Weighing>& out) {
  std::vector<NodeId> monitors;
  for (const qos::Mistake& alarm : of_node) {
    if (!is_in_slot(alarm, episodes, member)) continue;
    const SimInstant known =
        std::min(alarm.end, episodes.end(episodes.at(alarm.start)) - nanoseconds(1));
    monitors.clear();
    double times = 1;
    for (auto own = std::ranges::lower_bound(of_pairs, alarm.start, {}, &qos::Mistake::start);
         own != of_pairs.end() && own->start <= known; ++own) {
      if (std::ranges::contains(monitors, own->monitor)) continue;
      monitors.push_back(own->monitor);
      times *= sources.stands_for.at(own->monitor);
    }
    if (monitors.size() == 1)
      out.push_back({known, row, alarm.cause, Sum::all, &member, times - 1});
    if (monitors.size() == 1 && alarm.end == known && longer != nullptr &&
        is_spared(alarm, *longer, false))
      out.push_back({known, row, alarm.cause, Sum::spared, &member, times - 1});
    if (monitors.size() <= 2)
      out.push_back({known, row, alarm.cause, monitors.size() == 1 ? Sum::unseen : Sum::repeated,
                     &member, times - 1});
  }
}

}  // namespace

WeightedAlarms run_episodes(const sim::PreparedWorld& world,
                            const std::vector<scenario::JudgedSetting>& settings,
                            const FaultSources& sources, const Group& group,
                            std::uint32_t replication, const std::vector<double>& urgency) {
  const Episodes& episodes = group.episodes;
  const random::StreamFactory streams(world.scenario().seed, replication);
  SteeredRun run(sources, episodes, sources.beats_in(replication), streams);
  if (std::ranges::any_of(group.members, &Group::Member::has_checks)) run.steer_checks(streams);
  std::vector<scenario::JudgedSetting> with_guests = settings;
  with_guests.insert(with_guests.end(), group.guests.begin(), group.guests.end());
  const qos::Tally tally =
      sim::run_steered(world, with_guests, {replication, sources.sender, sources.sender + 1}, &run);
  run.accumulate_ratios();
  const double months =
      episodes.slot.seconds() * static_cast<double>(episodes.count) / units::kSecondsPerMonth;
  std::vector<std::size_t> places(settings.size());
  std::iota(places.begin(), places.end(), std::size_t{0});
  const Subset members(world.scenario(), with_guests, places);
  const std::vector<Subset::Row>& rows = members.rows;
  const bool is_sample = !sources.stands_for.empty();
  std::vector<std::vector<qos::Mistake>> alarms(members.all_rows.size());  // by row of the tally
  for (const sim::JudgedRow& row : members.all_rows) {
    if (!group.unread.contains(row.state) || (is_sample && row.state <= State::dead))
      alarms[row.tallied] = tally.first_mistakes.of(row.tallied);
  }
  WeightedAlarms out;
  for (const Subset::Row& row : rows) out.pair_rows += row.among_all < tally.pair_rows ? 1U : 0U;
  out.monthly.resize(rows.size());
  Proposals& variances = out.variances.emplace(sources.proposals.without_variances());
  out.heard.resize(rows.size());
  out.alarms.resize(settings.size());
  out.suspicions.resize(out.pair_rows);
  const auto pairs_of = [&](std::size_t row) {
    return row < out.pair_rows ? static_cast<double>(sources.pairs.size()) : 1;
  };
  const auto add = [&](const Weighing& one, double weight) {
    weight *= one.times * run.weight_of_checks(*one.member, one.at);
    const double monthly = weight / (months * pairs_of(one.row));
    out.monthly[one.row][std::to_underlying(one.sum)][index_of(one.cause)] += monthly;
    if (monthly > 0 && one.sum == Sum::all && one.row < urgency.size())
      run.add_variance(one.at, monthly * monthly * urgency[one.row], variances);
  };
  std::vector<Weighing> plain, joint;
  std::size_t of_pairs = 0;
  for (const auto& [setting, state, row, tallied] : rows) {
    if (row < out.pair_rows) of_pairs = tallied;
    // In whole runs of a pair. Rounding drops the moments before a first heartbeat.
    const double unheard = static_cast<double>(tally.rows[tallied].batches.front().unknown_ns) /
                           static_cast<double>(episodes.whole_run().ns);
    out.heard[row] = 1 - std::round(unheard) / pairs_of(row);
    out.alarms[setting] += alarms[tallied].size();
    if (group.unread.contains(state)) continue;
    const Group::Member& member = group.members[setting];
    if (row < out.pair_rows && sources.pairs.size() > 1 && group.needs_agreement())
      out.suspicions[row] = suspicions_of(run, episodes, sources, member, alarms[tallied]);
    const auto* const longer =
        member.longer ? &alarms[members.among_all(*member.longer, state)] : nullptr;
    add_weighings(alarms[tallied], longer, row, row < out.pair_rows, sources, episodes, member,
                  state == State::majority || state == State::all ? joint : plain);
    if (is_sample && state == State::first)
      add_unseen_monitors(alarms[tallied], alarms[of_pairs], longer, row, sources, episodes, member,
                          plain);
    for (const Weighing& one : plain) add(one, run.weight_at(one.at));
    plain.clear();
  }
  std::sort(joint.begin(), joint.end());
  for (const Weighing& one : joint) add(one, run.weight_with_joint_failures_at(one.at));
  return out;
}

}  // namespace flatline::rare
