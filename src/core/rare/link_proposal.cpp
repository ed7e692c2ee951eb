// Forces runs of lost or late messages on one link, for importance sampling. A hidden Markov chain
// picks the runs. filter() sums the likelihood ratio over all paths of states, message by message:
//   belief'(s) = ratio of the message's fate in s * sum over r of belief(r) * transition(r, s)
// The chances below change only the variance, because the draws and the filter share them.
#include "rare/link_proposal.hpp"

#include <algorithm>
#include <utility>

#include "base/time_units.hpp"

namespace flatline::rare {
namespace {

// Each tail of the delays is this much rarer than the last. Smaller steps waste fewer draws below
// the delay that matters, but need more states.
constexpr double kTailStep = 8;
// The mean number of forced runs that begin in a window: on all links together, and on each. A
// false alarm needs about one, and each needless run spreads the weights.
constexpr double kRunsForOneLink = 1.2, kRunsForAllLinks = 1.5;
// The highest chance to begin a run at an ordinary message, so that short windows keep unforced
// ones.
constexpr double kMostStart = 0.35;
// The chances to begin a run where it prolongs a silence: after a fault, and at a hole of tcp. They
// are divided by 1 + kStartDamping * earlier such moments, so that later ones get runs too.
constexpr double kStartAfterFault = 0.5, kStartAtHole = 0.7, kStartDamping = 1;
// The share of runs that delay, on a link with loss. It trades runs of losses for runs of delays.
constexpr double kLateShare = 0.25;
// The chances that a run of delays ends, and that it turns into losses. One late message can make a
// silence, so these runs are short.
constexpr double kLateEnds = 0.25, kLateToLosing = 0.1;
// The share of short runs among the runs of losses, and their chance to end: they lose 2.5 messages
// on average. A larger share leaves fewer runs for long silences.
constexpr double kFewShare = 0.45, kFewEnd = 0.4;
// The share of the runs of losses that end with a delay from a near tail.
constexpr double kNearShare = 0.5;
// Of the runs that begin at a hole, most lose only retries, because only that keeps the hole open.
constexpr double kRetriesShare = 0.6;
// Runs begin more often once a burst is this much likelier than usual. A lower value follows up
// more stray losses.
constexpr double kLikelyBurst = 0.05;
// So many intervals without a transmission suggest a fault: more than the usual gap of 1, and less
// than the 2 of a skipped heartbeat.
constexpr double kSilence = 1.6;

// The table of decay() has 16 steps for each unit, and ends where e^-x is lost in rounding beside
// 1.
constexpr double kDecaySteps = 16, kDecayCutoff = 36;

constexpr double decay_within_step(double y) {
  return 1 - y + y * y * (1. / 2 - y * (1. / 6 - y * (1. / 24)));
}

// e^-x to five digits or more, from + and * alone. plain_exp() would take a tenth of the whole
// time.
inline double decay(double x) {
  static constexpr auto kAtSteps = [] {
    std::array<double, static_cast<std::size_t>(kDecaySteps * kDecayCutoff)> out{1};
    for (std::size_t i = 1; i < out.size(); ++i)
      out[i] = out[i - 1] * decay_within_step(1 / kDecaySteps);
    return out;
  }();
  if (x >= kDecayCutoff) return 0;
  const int step = static_cast<int>(x * kDecaySteps);
  return kAtSteps[static_cast<std::size_t>(step)] * decay_within_step(x - step / kDecaySteps);
}

}  // namespace

ForcedLink::ForcedLink(const world::LinkLaw& link, std::size_t all, const Episodes& episodes,
                       double rarest)
    : loss(link.loss),
      loss_in_burst(link.loss),
      delays(steered_delay(link)),
      interval(episodes.interval),
      links(static_cast<double>(all)) {
  const double of_window = interval.seconds() / episodes.window().seconds();
  start_for_one_link = std::min(kMostStart, kRunsForOneLink / links * of_window);
  start_for_all_links = std::min(kMostStart, kRunsForAllLinks * of_window);
  if (link.bursts) {
    const world::GilbertElliott& bursts = link.bursts->law;
    loss = bursts.loss_good;
    loss_in_burst = bursts.loss_bad;
    burst_s = link.bursts->bad.mean_seconds();
    shares_bursts = !bursts.shared.empty() && all > 1;
    if (!bursts.laws && !shares_bursts) {
      const double good_s = bursts.good_mean.seconds(), bad_s = bursts.bad_mean.seconds();
      chain = Chain{bad_s / (good_s + bad_s), 1 / good_s + 1 / bad_s};
    }
  }
  // Short runs begin a burst, make a hole in a connection, or end just at a short timeout.
  constexpr std::int64_t kShortLead = 16;
  needs_short_runs =
      chain || link.transport == world::Transport::tcp || episodes.lead < interval * kShortLead;
  const double monthly = units::kSecondsPerMonth / interval.seconds();
  for (double share = 1; delays.size() < LinkProposal::kMostTails && share * monthly > rarest;) {
    Tails::Tail tail = delays.with_share(share / kTailStep);
    if (tail.share <= 0 || tail.share >= share * 0.999) break;
    share = tail.share;
    // A message that is later than the whole window acts like a lost one.
    const bool is_last = link.correlation_time.ns == 0 && tail.above > episodes.window() + interval;
    // So short a delay matters only for the last message of a silence, and comes often unforced.
    const bool is_usual = share * kTailStep * kTailStep > 2 && tail.above * 8 < interval;
    if (!is_usual) delays.add(std::move(tail));
    if (is_last) break;
  }
  while (near_tails < delays.size() && loss > 0 && delays[near_tails].share * kTailStep > loss)
    ++near_tails;
}

LinkProposal::LinkProposal(const ForcedLink& link, Run& run,
                           const std::vector<world::Interval>* bursts, const random::Stream& draws)
    : link_(&link), run_(&run), draws_(draws) {
  if (bursts == nullptr) return;
  std::vector<SimInstant> changes;
  for (const world::Interval& burst : *bursts)
    changes.insert(changes.end(), {burst.start, burst.end});
  std::sort(changes.begin(), changes.end());
  changes_ = std::make_shared<const std::vector<SimInstant>>(std::move(changes));
}

SimInstant LinkProposal::next_window(SimInstant t) const {
  const Episodes& episodes = *run_->episodes;
  if (t < end_ && t >= end_ - episodes.window()) return t;
  const std::size_t episode = episodes.at(std::max(t, SimInstant{}));
  return episode < episodes.count ? std::max(t, episodes.window_begin(episode))
                                  : SimInstant::never();
}

void LinkProposal::begin(std::size_t episode) {
  episode_ = episode;
  last_ = run_->episodes->window_begin(episode);
  state_ = kUnforced;
  end_ = run_->episodes->end(episode);
  one_link_ = all_links_ = {};
  faults_seen_ = holes_seen_ = 0;
  failures_ = 0;
  was_in_burst_ = is_in_burst(last_);
  chance_of_burst_ = was_in_burst_ ? 1 : 0;
  if (acknowledgements_ != nullptr) acknowledgements_->begin(episode);
}

bool LinkProposal::is_in_burst(SimInstant t) const {
  if (!changes_) return false;
  const std::vector<SimInstant>& all = *changes_;
  while (changes_passed_ < all.size() && all[changes_passed_] <= t) ++changes_passed_;
  while (changes_passed_ > 0 && all[changes_passed_ - 1] > t) --changes_passed_;
  return changes_passed_ % 2 == 1;
}

// The probability of a burst decays from its value at the last message towards its long-run share.
double LinkProposal::chance_of_burst_at(SimInstant t) const {
  const auto [share_bad, decay_per_s] = *link_->chain;
  const double kept = decay(std::max(0.0, (t - last_).seconds()) * decay_per_s);
  return chance_of_burst_ * kept + share_bad * (1 - kept);
}

// Advances the burst probability to `sent`, and returns the unforced chance of a loss then.
double LinkProposal::advance_loss_to(SimInstant sent, bool in_burst) {
  if (!link_->chain) return in_burst ? link_->loss_in_burst : link_->loss;
  chance_of_burst_ = chance_of_burst_at(sent);
  return chance_of_burst_ * link_->loss_in_burst + (1 - chance_of_burst_) * link_->loss;
}

// About what advance_loss_to() will give for a message that is sent soon after `t`.
double LinkProposal::expected_loss(SimInstant t, std::size_t episode) const {
  if (!link_->chain) return is_in_burst(t) ? link_->loss_in_burst : link_->loss;
  const double in_burst = episode == episode_ ? chance_of_burst_at(t) : link_->chain->share_bad;
  return in_burst * link_->loss_in_burst + (1 - in_burst) * link_->loss;
}

void LinkProposal::attach_attempts(AttemptProposal& attempts, LinkProposal* replies) {
  attempts_ = &attempts;
  replies_ = replies;
  if (replies == nullptr) return;
  replies->attempts_ = &attempts;
  replies->carries_replies_ = true;
}

// Tells the pair's attempts of a transmission. Returns its outcome if they force it.
std::optional<world::Transmission> LinkProposal::announce(SimInstant sent, double loss) {
  AttemptProposal::Forcing forcing;
  if (run_->forcing[episode_] == LinkForcing::failed_checks)
    forcing.chance = link_->start_for_one_link;
  if (const JointRuns& runs = run_->joint_runs[episode_]; !runs.from.empty()) {
    forcing.from = runs.from[attempts_->pair()];
    forcing.length = runs.length;
  }
  attempts_->begin(episode_, forcing);
  if (carries_replies_) return attempts_->on_reply(loss);
  return attempts_->on_request(sent, loss,
                               replies_ != nullptr ? replies_->expected_loss(sent, episode_) : 0);
}

bool LinkProposal::is_burst_likely() const {
  return link_->chain && chance_of_burst_ >= kLikelyBurst + link_->chain->share_bad;
}

// For a link of acknowledgements. They may be sent ahead of the next message, so `t` may lie before
// the last one.
double LinkProposal::loss_of_acknowledgement(SimInstant t) {
  t = std::max(t, last_);
  const double loss = advance_loss_to(t, !link_->chain && is_in_burst(t));
  last_ = t;
  return loss;
}

// Losses do most harm right after a silence, and before a burst is over.
LinkProposal::Moment LinkProposal::moment_at(SimInstant sent, bool in_burst) {
  const double interval_s = link_->interval.seconds();
  Moment moment{advance_loss_to(sent, in_burst)};
  bool suspects_burst = is_burst_likely();
  if (acknowledgements_ != nullptr) {
    moment.ack_loss = acknowledgements_->loss_of_acknowledgement(sent);
    suspects_burst = suspects_burst || acknowledgements_->is_burst_likely();
  }
  moment.failure = moment.loss + (1 - moment.loss) * moment.ack_loss;
  if ((sent - last_).seconds() > kSilence * interval_s) moment.start_of_all = kStartAfterFault;
  if (!link_->chain && in_burst && !was_in_burst_)
    (link_->shares_bursts ? moment.start_of_all : moment.start_of_own) = kStartAfterFault;
  if (link_->chain && suspects_burst)
    moment.start_of_own = std::min(kStartAfterFault, 2 * interval_s * link_->chain->decay_per_s);
  // Where faults are frequent, a forced run must not always follow the first of them.
  if (moment.start_of_all + moment.start_of_own > 0) {
    const double rarer = 1 / (1 + kStartDamping * faults_seen_);
    if ((failures_ & 1) == 0) faults_seen_ += 1;
    moment.start_of_all *= rarer;
    moment.start_of_own *= rarer;
  }
  // Over tcp, a message that gets past a hole ends no silence. The retry follows at once.
  moment.is_at_hole =
      acknowledgements_ != nullptr && (failures_ & 3) == 2 && (sent - last_) * 3 < link_->interval;
  if (moment.is_at_hole && !link_->has_frequent_holes)
    moment.start_of_own =
        std::max(moment.start_of_own, kStartAtHole / (1 + kStartDamping * holes_seen_++));
  last_ = sent;
  was_in_burst_ = in_burst;
  return moment;
}

// Updates the burst probability with the fate of a message, by Bayes' rule.
void LinkProposal::update_burst_chance(double loss, bool is_lost) {
  failures_ = failures_ << 1 | (is_lost ? 1U : 0U);
  if (!link_->chain) return;
  const double factor =
      is_lost ? link_->loss_in_burst / loss : (1 - link_->loss_in_burst) / (1 - loss);
  chance_of_burst_ = std::min(1.0, chance_of_burst_ * factor);
}

LinkProposal::Transitions LinkProposal::transitions_from(std::size_t state, LinkForcing forcing,
                                                         const Moment& moment) const {
  const bool can_lose = moment.failure > 0;
  Transitions next;
  next.reach = link_->delays.size();
  if (state == kUnforced) {
    const bool forces_all = forcing == LinkForcing::all_links;
    const double by_fault = std::max(moment.start_of_own, forces_all || moment.start_of_all == 0
                                                              ? moment.start_of_all
                                                              : moment.start_of_all / link_->links);
    const double start =
        std::max(by_fault, forces_all ? link_->start_for_all_links : link_->start_for_one_link);
    next.late = next.reach == 0 ? 0 : can_lose ? start * kLateShare : start;
    next.losing = can_lose ? start - next.late : 0;
    if (link_->needs_short_runs && by_fault == 0) next.few = kFewShare * next.losing;
    if (moment.is_at_hole && moment.loss > 0) next.retries = kRetriesShare * next.losing;
    next.losing -= next.few + next.retries;
  } else if (state == kLosingRetries) {
    next.retries = moment.loss > 0 ? chance_to_continue(moment.loss) : 0;
  } else if (state == kLosingFew) {
    next.few = can_lose ? 1 - kFewEnd : 0;
    if (link_->near_tails > 0) next.near = kNearShare * (1 - next.few);
  } else if (state == kLosing) {
    if (can_lose) next.losing = chance_to_continue(moment.failure);
    if (link_->near_tails > 0) next.near = kNearShare * (1 - next.losing);
    next.late = next.reach == 0 ? 0 : (1 - next.losing - next.near) / 2;
  } else {
    // A silence needs less and less delay as it goes on.
    next.losing = can_lose ? kLateToLosing : 0;
    next.late = next.same = (1 - kLateEnds - next.losing) / 2;
    next.reach = state - kLate + 1;
  }
  next.unforced = 1 - next.losing - next.few - next.retries - next.late - next.same - next.near;
  return next;
}

void LinkProposal::change_state(const Transitions& next) {
  // The chances are in the order of the states. Those of a near tail and of the same tail follow.
  const std::size_t way = draws_.pick(std::array{next.unforced, next.losing, next.few, next.retries,
                                                 next.late, next.near, next.same});
  if (way == kLate + 1) state_ = kLate + draws_.below(link_->near_tails);
  if (way <= kLate) state_ = way + (way == kLate ? draws_.below(next.reach) : 0);
}

double LinkProposal::Belief::sum_up() {
  const double before = std::exchange(sum, 0);
  for (std::size_t i = 0; i < used; ++i) sum += of[i];
  return sum / before;
}

// One step of the forward filter. Returns the likelihood ratio of the transmission: its probability
// under this forcing, divided by its unforced probability.
double LinkProposal::filter(Belief& belief, LinkForcing forcing, const Moment& moment,
                            const world::Transmission& seen) const {
  // Only a tail that contains the delay can have produced it. Most delays lie in no tail.
  const Tails& delays = link_->delays;
  std::size_t tails = seen.delay ? 0 : delays.size();
  while (tails < delays.size() && seen.delay->time > delays[tails].above) ++tails;
  const std::size_t used = seen.is_lost || tails > 0 || moment.ack_loss > 0 ? kLate + tails : 1;
  std::array<double, kLate + kMostTails>& of = belief.of;
  Transitions flow{0};  // into the next states
  const auto leave = [&](std::size_t from, double mass) {
    const Transitions next = transitions_from(from, forcing, moment);
    flow.unforced += mass * next.unforced;
    flow.losing += mass * next.losing;
    flow.few += mass * next.few;
    flow.retries += mass * next.retries;
    flow.near += mass * next.near;
    if (from < kLate) flow.late += mass * next.late;
    return next;
  };
  const double stays_unforced = leave(kUnforced, of[kUnforced]).unforced;
  if (used == 1 && belief.used == 1) {
    belief.sum = of[kUnforced] = flow.unforced;
    return stays_unforced;
  }
  if (belief.used > 1) {
    leave(kLosing, of[kLosing]);
    leave(kLosingFew, of[kLosingFew]);
    if (of[kLosingRetries] > 0) leave(kLosingRetries, of[kLosingRetries]);
  }
  if (tails > 0 || belief.used > kLate) {
    // All tails have the same chances to go on. Each reaches itself and those before it.
    const Transitions next = transitions_from(kLate, forcing, moment);
    double into_each = flow.late / static_cast<double>(delays.size()), in_tails = 0;
    for (std::size_t state = std::max(used, belief.used); state-- > kLate;) {
      const double mass = state < belief.used ? of[state] : 0;
      in_tails += mass;
      into_each += mass * next.late / static_cast<double>(state - kLate + 1);
      of[state] = into_each + mass * next.same;
      if (state - kLate < link_->near_tails)
        of[state] += flow.near / static_cast<double>(link_->near_tails);
      if (seen.delay && state < used) of[state] /= delays[state - kLate].share;
    }
    leave(kLate, in_tails);
  }
  const double in_run =
      moment.failure > 0 ? (seen.is_lost ? 1 : moment.ack_loss) / moment.failure : 0;
  of[kUnforced] = flow.unforced;
  of[kLosing] = flow.losing * in_run;
  of[kLosingFew] = flow.few * in_run;
  of[kLosingRetries] = flow.retries > 0 && seen.is_lost ? flow.retries / moment.loss : 0;
  belief.used = used;
  return belief.sum_up();
}

bool LinkProposal::draw_loss(const Moment& moment) {
  if (state_ == kLosingRetries) return true;
  if (state_ != kLosing && state_ != kLosingFew) return draws_.uniform() < moment.loss;
  return moment.ack_loss == 0 || draws_.uniform() * moment.failure < moment.loss;
}

// The state does not change between a message and its acknowledgement.
bool LinkProposal::draw_ack_loss(SimInstant at) {
  const double loss = acknowledgements_->loss_of_acknowledgement(at);
  if (loss == 0) return false;
  const bool is_lost = state_ == kLosing || state_ == kLosingFew || draws_.uniform() < loss;
  acknowledgements_->update_burst_chance(loss, is_lost);
  const auto update = [&](Belief& belief) {
    for (const std::size_t losing : {kLosing, kLosingFew})
      belief.of[losing] *= is_lost ? 1 / loss : 0;
    if (!is_lost && belief.used == kLate && belief.of[kLosingRetries] == 0) belief.used = 1;
    return belief.sum_up();
  };
  LinkStep& step = run_->steps[last_step_];
  step.one_link *= update(one_link_);
  if (run_->may_force_all_links) step.all_links *= update(all_links_);
  return is_lost;
}

bool LinkProposal::enters_window(SimInstant sent) {
  const Episodes& episodes = *run_->episodes;
  if (sent < end_ && sent >= end_ - episodes.window()) return true;
  const std::size_t episode = episodes.at(std::max(sent, SimInstant{}));
  if (episode >= episodes.count || sent < episodes.window_begin(episode)) return false;
  begin(episode);
  return true;
}

// A link reports a retransmission like any other packet, so both instants are always the same. The
// result is written in place, because a copy of fields that were just written stalls the processor.
[[gnu::flatten]] std::optional<world::Transmission> LinkProposal::transmit(SimInstant sent,
                                                                           SimInstant /*at*/,
                                                                           bool in_burst) {
  std::optional<world::Transmission> out;
  if (messages_ == nullptr) {
    if (enters_window(sent)) draw_and_weigh(sent, in_burst, out.emplace());
  } else if (sent < messages_->end_ && sent >= messages_->end_ - run_->episodes->length()) {
    out.emplace().is_lost = messages_->draw_ack_loss(sent);
  }
  return out;
}

void LinkProposal::draw_and_weigh(SimInstant sent, bool in_burst, world::Transmission& out) {
  const Moment moment = moment_at(sent, in_burst);
  const LinkForcing forcing = run_->forcing[episode_];
  if (forcing == LinkForcing::one_link || forcing == LinkForcing::all_links)
    change_state(transitions_from(state_, forcing, moment));
  const std::optional<world::Transmission> of_attempt =
      attempts_ != nullptr ? announce(sent, moment.loss) : std::nullopt;
  const std::optional<world::Transmission> of_stretch =
      scattered_ != nullptr
          ? scattered_->announce(episode_, forcing == LinkForcing::scattered,
                                 link_->start_for_one_link, moment.loss, carries_replies_)
          : std::nullopt;
  if (of_attempt || of_stretch) {
    out = of_attempt ? *of_attempt : *of_stretch;
  } else {
    out.is_lost = draw_loss(moment);
  }
  if (!out.is_lost && !out.delay) {
    const Tails& delays = link_->delays;
    out.delay = state_ >= kLate ? delays.draw(delays[state_ - kLate], draws_) : delays.draw(draws_);
  }
  update_burst_chance(moment.loss, out.is_lost);

  last_step_ = run_->steps.size();
  LinkStep& step = run_->steps.emplace_back();
  step.sent = sent;
  step.one_link = filter(one_link_, LinkForcing::one_link, moment, out);
  if (run_->may_force_all_links)
    step.all_links = filter(all_links_, LinkForcing::all_links, moment, out);
  if (attempts_ != nullptr)
    step.failed_checks = attempts_->weigh(sent, out, link_->start_for_one_link);
  if (scattered_ != nullptr) step.scattered = scattered_->weigh(moment.loss, out.is_lost);
  // A very late message must not hold up those of the next episode.
  if (out.delay) out.delay->time = std::min(out.delay->time, end_ - sent);
}

}  // namespace flatline::rare
