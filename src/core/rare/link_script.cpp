#include "rare/link_script.hpp"

#include <algorithm>
#include <cmath>

#include "base/time_units.hpp"

namespace flatline::rare {
namespace {

// These constants affect how fast the estimate converges, but not its limit.
constexpr double kTailStep = 8;  // each tail of the delays is this much rarer than the last
constexpr double kRunsForOneLink = 1.2,
                 kRunsForAllLinks = 1.5;  // The mean number of forced runs that begin in a window.
constexpr double kMostStart = 0.35;
constexpr double kStartAfterTrouble = 0.5, kFading = 1;
constexpr double kLateShare = 0.25;  // share of forced runs that delay, on a link with loss
constexpr double kLateEnds = 0.25, kLateToLosing = 0.1;
constexpr double kFewShare = 0.45, kFewEnd = 0.4;  // share of short runs, and their chance to end
constexpr double kLikelyBurst = 0.05;
constexpr double kSilence = 1.6;  // intervals without a transmission

// e^-x to five digits or more, from + and * alone. plain_exp() would take a tenth of the whole
// time.
double decay(double x) {
  constexpr int kSquarings = 8;
  if (x > 36) return 0;
  const double y = x / (1 << kSquarings);
  double out = 1 - y * (1 - y * (1. / 2 - y * (1. / 6 - y * (1. / 24 - y * (1. / 120)))));
  for (int i = 0; i < kSquarings; ++i) out *= out;
  return out;
}

}  // namespace

ForcedLink::ForcedLink(const world::LinkLaw& law, std::size_t all, const Episodes& episodes,
                       double rarest)
    : loss(law.loss),
      loss_in_burst(law.loss),
      delays(steered_delay(law)),
      interval(episodes.interval),
      links(static_cast<double>(all)) {
  const double of_window = interval.seconds() / episodes.window().seconds();
  start_for_one_link = std::min(kMostStart, kRunsForOneLink / links * of_window);
  start_for_all_links = std::min(kMostStart, kRunsForAllLinks * of_window);
  if (law.bursts) {
    const world::GilbertElliott& bursts = law.bursts->law;
    loss = bursts.loss_good;
    loss_in_burst = bursts.loss_bad;
    burst_s = law.bursts->bad.mean_seconds();
    shares_bursts = !bursts.shared.empty() && all > 1;
    if (!bursts.laws && !shares_bursts) {
      const double good_s = bursts.good_mean.seconds(), bad_s = bursts.bad_mean.seconds();
      chain = Chain{bad_s / (good_s + bad_s), 1 / good_s + 1 / bad_s};
    }
  }
  const double monthly = units::kSecondsPerMonth / interval.seconds();
  for (double share = 1; delays.size() < LinkScript::kMostTails && share * monthly > rarest;) {
    Tails::Tail tail = delays.with_share(share / kTailStep);
    if (tail.share <= 0 || tail.share >= share * 0.999) break;
    share = tail.share;
    // A message that is later than the whole window acts like a lost one.
    const bool is_last = law.correlation_time.ns == 0 && tail.above > episodes.window() + interval;
    delays.add(std::move(tail));
    if (is_last) break;
  }
}

LinkScript::LinkScript(const ForcedLink& link, Run& run, const std::vector<world::Interval>* bursts,
                       const random::Stream& draws)
    : link_(&link), run_(&run), draws_(draws) {
  if (bursts == nullptr) return;
  std::vector<SimInstant> changes;
  for (const world::Interval& burst : *bursts)
    changes.insert(changes.end(), {burst.start, burst.end});
  std::sort(changes.begin(), changes.end());
  changes_ = std::make_shared<const std::vector<SimInstant>>(std::move(changes));
}

SimInstant LinkScript::next_window(SimInstant t) const {
  const Episodes& episodes = *run_->episodes;
  const std::size_t episode = episodes.at(std::max(t, SimInstant{}));
  return episode < episodes.count ? std::max(t, episodes.window_begin(episode))
                                  : SimInstant::never();
}

void LinkScript::begin(std::size_t episode) {
  episode_ = episode;
  last_ = run_->episodes->window_begin(episode);
  state_ = kUnforced;
  one_link_ = all_links_ = {};
  troubles_seen_ = 0;
  was_lost_ = false;
  was_in_burst_ = is_in_burst(last_);
  chance_of_burst_ = was_in_burst_ ? 1 : 0;
  if (acknowledgements_ != nullptr) acknowledgements_->begin(episode);
}

bool LinkScript::is_in_burst(SimInstant t) const {
  return changes_ &&
         (std::upper_bound(changes_->begin(), changes_->end(), t) - changes_->begin()) % 2 == 1;
}

double LinkScript::chance_of_burst_at(SimInstant t) const {
  const auto [share_bad, forgets_per_s] = *link_->chain;
  const double kept = decay(std::max(0.0, (t - last_).seconds()) * forgets_per_s);
  return chance_of_burst_ * kept + share_bad * (1 - kept);
}

// Also moves the chance of a burst on to `sent`.
double LinkScript::loss_at(SimInstant sent, bool in_burst) {
  if (!link_->chain) return in_burst ? link_->loss_in_burst : link_->loss;
  chance_of_burst_ = chance_of_burst_at(sent);
  return chance_of_burst_ * link_->loss_in_burst + (1 - chance_of_burst_) * link_->loss;
}

// About what loss_at() will give for a message that is sent soon after `t`.
double LinkScript::expected_loss(SimInstant t, std::size_t episode) const {
  if (!link_->chain) return is_in_burst(t) ? link_->loss_in_burst : link_->loss;
  const double in_burst = episode == episode_ ? chance_of_burst_at(t) : link_->chain->share_bad;
  return in_burst * link_->loss_in_burst + (1 - in_burst) * link_->loss;
}

void LinkScript::take_part(AttemptScript& attempts, LinkScript* replies) {
  attempts_ = &attempts;
  replies_ = replies;
  if (replies == nullptr) return;
  replies->attempts_ = &attempts;
  replies->carries_replies_ = true;
}

// Tells the pair's attempts of a transmission. Returns its outcome if they force it.
std::optional<world::Transmission> LinkScript::announce(SimInstant sent, double loss) {
  AttemptScript::Forcing forcing;
  if (run_->forcing[episode_] == LinkForcing::failed_checks)
    forcing.chance = link_->start_for_one_link;
  if (const std::vector<SimInstant>& runs = run_->joint_runs[episode_]; !runs.empty())
    forcing.from = runs[attempts_->pair()];
  attempts_->begin(episode_, forcing);
  if (carries_replies_) return attempts_->close(loss);
  return attempts_->open(sent, loss,
                         replies_ != nullptr ? replies_->expected_loss(sent, episode_) : 0);
}

bool LinkScript::is_burst_likely() const {
  return link_->chain && chance_of_burst_ >= kLikelyBurst + link_->chain->share_bad;
}

// For a link of acknowledgements. They may be sent ahead of the next message, so `t` may lie before
// the last one.
double LinkScript::loss_of_acknowledgement(SimInstant t) {
  t = std::max(t, last_);
  const double loss = loss_at(t, is_in_burst(t));
  last_ = t;
  return loss;
}

// Losses do most harm right after a silence, and before a burst is over.
LinkScript::Moment LinkScript::moment_at(SimInstant sent, bool in_burst) {
  const double interval_s = link_->interval.seconds();
  Moment moment{loss_at(sent, in_burst)};
  bool suspects_burst = is_burst_likely();
  if (acknowledgements_ != nullptr) {
    moment.ack_loss = acknowledgements_->loss_of_acknowledgement(sent);
    suspects_burst = suspects_burst || acknowledgements_->is_burst_likely();
  }
  moment.failure = moment.loss + (1 - moment.loss) * moment.ack_loss;
  if ((sent - last_).seconds() > kSilence * interval_s) moment.start_of_all = kStartAfterTrouble;
  if (!link_->chain && in_burst && !was_in_burst_)
    (link_->shares_bursts ? moment.start_of_all : moment.start_of_own) = kStartAfterTrouble;
  if (link_->chain && suspects_burst)
    moment.start_of_own =
        std::min(kStartAfterTrouble, 2 * interval_s * link_->chain->forgets_per_s);
  // Where troubles are frequent, a forced run must not always follow the first of them.
  const double rarer = 1 / (1 + kFading * troubles_seen_);
  if (!was_lost_ && moment.start_of_all + moment.start_of_own > 0) troubles_seen_ += 1;
  moment.start_of_all *= rarer;
  moment.start_of_own *= rarer;
  last_ = sent;
  was_in_burst_ = in_burst;
  return moment;
}

void LinkScript::learn(double loss, bool is_lost) {
  was_lost_ = is_lost;
  if (!link_->chain) return;
  const double factor =
      is_lost ? link_->loss_in_burst / loss : (1 - link_->loss_in_burst) / (1 - loss);
  chance_of_burst_ = std::min(1.0, chance_of_burst_ * factor);
}

LinkScript::Next LinkScript::next_from(std::size_t state, LinkForcing forcing,
                                       const Moment& moment) const {
  const bool can_lose = moment.failure > 0;
  Next next;
  next.reach = link_->delays.size();
  if (state == kUnforced) {
    const bool forces_all = forcing == LinkForcing::all_links;
    const double by_trouble =
        std::max(moment.start_of_own, moment.start_of_all / (forces_all ? 1 : link_->links));
    const double start =
        std::max(by_trouble, forces_all ? link_->start_for_all_links : link_->start_for_one_link);
    next.late = next.reach == 0 ? 0 : can_lose ? start * kLateShare : start;
    next.losing = can_lose ? start - next.late : 0;
    if (link_->chain && by_trouble == 0) next.few = kFewShare * next.losing;
    next.losing -= next.few;
  } else if (state == kLosingFew) {
    next.few = can_lose ? 1 - kFewEnd : 0;
  } else if (state == kLosing) {
    if (can_lose) next.losing = chance_to_go_on(moment.failure);
    next.late = next.reach == 0 ? 0 : (1 - next.losing) / 2;
  } else {
    // A silence needs less and less delay as it goes on.
    next.losing = can_lose ? kLateToLosing : 0;
    next.late = next.same = (1 - kLateEnds - next.losing) / 2;
    next.reach = state - kLate + 1;
  }
  next.unforced = 1 - next.losing - next.few - next.late - next.same;
  return next;
}

void LinkScript::change_state(const Next& next) {
  // The chances are in the order of the states. The last is the chance to stay in the same tail.
  const std::size_t way =
      draws_.pick(std::array{next.unforced, next.losing, next.few, next.late, next.same});
  if (way <= kLate) state_ = way + (way == kLate ? draws_.below(next.reach) : 0);
}

// One step of the forward filter. Returns the likelihood ratio of the transmission: its probability
// under this forcing, divided by its unforced probability.
double LinkScript::filter(Belief& belief, LinkForcing forcing, const Moment& moment,
                          const world::Transmission& seen) const {
  // Only a tail that contains the delay can have produced it. Most delays lie in no tail.
  const Tails& delays = link_->delays;
  std::size_t tails = seen.delay ? 0 : delays.size();
  while (tails < delays.size() && seen.delay->time > delays[tails].above) ++tails;
  const std::size_t used = seen.is_lost || tails > 0 || moment.ack_loss > 0 ? kLate + tails : 1;
  if (used == 1 && belief.used == 1) return next_from(kUnforced, forcing, moment).unforced;
  Belief now{{}, used};
  for (std::size_t from = 0; from < belief.used; ++from) {
    const double chance = belief.of[from];
    if (chance == 0) continue;
    const Next next = next_from(from, forcing, moment);
    now.of[kUnforced] += chance * next.unforced;
    if (seen.is_lost) {
      now.of[kLosing] += chance * next.losing / moment.failure;
      now.of[kLosingFew] += chance * next.few / moment.failure;
    } else if (moment.ack_loss > 0) {
      now.of[kLosingFew] += chance * next.few * moment.ack_loss / moment.failure;
      now.of[kLosing] += chance * next.losing * moment.ack_loss / moment.failure;
    }
    const double each =
        chance * next.late / static_cast<double>(std::max<std::size_t>(1, next.reach));
    for (std::size_t i = 0; i < std::min(tails, next.reach); ++i) now.of[kLate + i] += each;
    if (from < used) now.of[from] += chance * next.same;
  }
  for (std::size_t i = 0; i < tails && seen.delay; ++i) now.of[kLate + i] /= delays[i].share;
  double sum = 0;
  for (std::size_t i = 0; i < used; ++i) sum += now.of[i];
  for (std::size_t i = 0; i < used; ++i) now.of[i] /= sum;
  belief = now;
  return sum;
}

bool LinkScript::loses(const Moment& moment) {
  if (state_ != kLosing && state_ != kLosingFew) return draws_.uniform() < moment.loss;
  return moment.ack_loss == 0 || draws_.uniform() * moment.failure < moment.loss;
}

// The state does not change between a message and its acknowledgement.
std::optional<world::Transmission> LinkScript::decide_acknowledgement(SimInstant at) {
  if (at.ns < 0 || run_->episodes->at(at) != episode_) return std::nullopt;
  const double loss = acknowledgements_->loss_of_acknowledgement(at);
  if (loss == 0) return world::Transmission{};
  const bool is_lost = state_ == kLosing || state_ == kLosingFew || draws_.uniform() < loss;
  acknowledgements_->learn(loss, is_lost);
  const auto update = [&](Belief& belief) {
    for (const std::size_t losing : {kLosing, kLosingFew})
      belief.of[losing] *= is_lost ? 1 / loss : 0;
    double sum = 0;
    for (std::size_t i = 0; i < belief.used; ++i) sum += belief.of[i];
    for (std::size_t i = 0; i < belief.used; ++i) belief.of[i] /= sum;
    return sum;
  };
  run_->steps.push_back({last_, update(one_link_), update(all_links_)});
  return world::Transmission{is_lost};
}

// A link reports a retransmission like any other packet, so both instants are always the same.
std::optional<world::Transmission> LinkScript::transmit(SimInstant sent, SimInstant /*at*/,
                                                        bool in_burst) {
  if (messages_ != nullptr) return messages_->decide_acknowledgement(sent);
  const std::size_t episode = run_->episodes->at(std::max(sent, SimInstant{}));
  if (sent < run_->episodes->window_begin(episode)) return std::nullopt;
  if (episode != episode_) begin(episode);
  const Moment moment = moment_at(sent, in_burst);
  const LinkForcing forcing = run_->forcing[episode];
  if (forcing == LinkForcing::one_link || forcing == LinkForcing::all_links)
    change_state(next_from(state_, forcing, moment));
  const std::optional<world::Transmission> of_attempt =
      attempts_ != nullptr ? announce(sent, moment.loss) : std::nullopt;
  world::Transmission out = of_attempt ? *of_attempt : world::Transmission{loses(moment)};
  if (!out.is_lost && !out.delay) {
    const Tails& delays = link_->delays;
    out.delay = state_ >= kLate ? delays.draw(delays[state_ - kLate], draws_) : delays.draw(draws_);
  }
  learn(moment.loss, out.is_lost);

  Step& step = run_->steps.emplace_back();
  step.sent = sent;
  step.one_link = filter(one_link_, LinkForcing::one_link, moment, out);
  if (run_->may_force_all_links)
    step.all_links = filter(all_links_, LinkForcing::all_links, moment, out);
  if (attempts_ != nullptr) {
    step.attempt = attempts_->weigh(out);
    step.failed_checks = attempts_->filter(step.attempt, link_->start_for_one_link);
  }
  // A very late message must not hold up those of the next episode.
  if (out.delay) out.delay->time = std::min(out.delay->time, run_->episodes->end(episode) - sent);
  return out;
}

}  // namespace flatline::rare
