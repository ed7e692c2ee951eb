#include "rare/link_script.hpp"

#include <algorithm>
#include <cmath>

namespace flatline::rare {
namespace {

// These numbers decide how soon an estimate is tight, but not what it converges to.
constexpr double kTailStep = 8;  // each tail of the delays is so many times as rare
constexpr double kRunsInQuiet = 1.2, kRunsInStorm = 1.5;  // forced runs that begin in a window
constexpr double kMostStart = 0.35;
constexpr double kStartAfterTrouble = 0.5;
constexpr double kLateShare = 0.25;  // of forced runs, where the link also loses
constexpr double kLogOfRun = 30;     // a run of losses is e^-30 times as likely on average
constexpr double kLeastStop = 0.002, kMostStop = 0.5;
constexpr double kLateEnds = 0.25, kLateToLosing = 0.1;
constexpr double kFewShare = 0.45, kFewEnd = 0.4;  // of runs of losses, where bursts come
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

// About ln x, with straight lines between the powers of two.
double rough_log(double x) {
  int exponent = 0;
  const double fraction = std::frexp(x, &exponent);
  return 0.693 * (exponent + 2 * (fraction - 1));
}

// Correlated delays are steered by their draws, which any law that rises with the draw can rank.
random::Sampler ranked(const world::LinkLaw& law) {
  if (law.correlation_time.ns == 0 || law.delay.min_ns() == law.delay.max_ns()) return law.delay;
  random::Distribution ranks;
  ranks.family = random::Family::uniform;
  ranks.second = kLongestTime / 2;
  return random::compile(ranks).value();
}

}  // namespace

ForcedLink::ForcedLink(const world::LinkLaw& law, std::size_t all, Duration every,
                       const Episodes& episodes, double rarest)
    : loss(law.loss),
      loss_in_burst(law.loss),
      delays(ranked(law)),
      interval(every),
      links(static_cast<double>(all)) {
  if (law.bursts) {
    const world::GilbertElliott& bursts = law.bursts->law;
    loss = bursts.loss_good;
    loss_in_burst = bursts.loss_bad;
    // Retransmissions ask for the state out of order.
    if (!bursts.laws && (bursts.shared.empty() || all == 1) &&
        law.transport != world::Transport::tcp) {
      const double good_s = bursts.good_mean.seconds(), bad_s = bursts.bad_mean.seconds();
      chain = Chain{bad_s / (good_s + bad_s), 1 / good_s + 1 / bad_s};
    }
  }
  const double monthly = kMonthSeconds / interval.seconds();
  for (double share = 1; delays.size() < LinkScript::kMostTails && share * monthly > rarest;) {
    Tails::Tail tail = delays.with_share(share / kTailStep);
    if (tail.share <= 0 || tail.share >= share * 0.999) break;
    share = tail.share;
    // A message that is later than the whole window is as good as lost.
    const bool is_last = law.correlation_time.ns == 0 && tail.above > episodes.window() + interval;
    delays.add(std::move(tail));
    if (is_last) break;
  }
}

LinkScript::LinkScript(const ForcedLink& link, Run& run, const std::vector<world::Interval>* bursts,
                       const random::Stream& draws)
    : link_(&link), run_(&run), dice_(draws) {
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
  state_ = kAsEver;
  quiet_ = stormy_ = {1};
  was_in_burst_ =
      changes_ &&
      (std::upper_bound(changes_->begin(), changes_->end(), last_) - changes_->begin()) % 2 == 1;
  chance_of_burst_ = was_in_burst_ ? 1 : 0;
}

double LinkScript::loss_at(SimInstant sent, bool in_burst) {
  if (!link_->chain) return in_burst ? link_->loss_in_burst : link_->loss;
  const auto [share_bad, forgets_per_s] = *link_->chain;
  const double kept = decay((sent - last_).seconds() * forgets_per_s);
  chance_of_burst_ = chance_of_burst_ * kept + share_bad * (1 - kept);
  return chance_of_burst_ * link_->loss_in_burst + (1 - chance_of_burst_) * link_->loss;
}

// Losses do most harm right after a silence, and before a burst is over.
double LinkScript::start_by_trouble(SimInstant sent, bool in_burst) const {
  const double interval_s = link_->interval.seconds();
  if ((sent - last_).seconds() > kSilence * interval_s) return kStartAfterTrouble;
  if (!link_->chain) return in_burst && !was_in_burst_ ? kStartAfterTrouble : 0;
  if (chance_of_burst_ < kLikelyBurst + link_->chain->share_bad) return 0;
  return std::min(kStartAfterTrouble, 2 * interval_s * link_->chain->forgets_per_s);
}

void LinkScript::learn(double loss, bool is_lost) {
  if (!link_->chain) return;
  const double factor =
      is_lost ? link_->loss_in_burst / loss : (1 - link_->loss_in_burst) / (1 - loss);
  chance_of_burst_ = std::min(1.0, chance_of_burst_ * factor);
}

LinkScript::Chances LinkScript::next_from(std::size_t state, Weather weather,
                                          const Moment& moment) const {
  const std::size_t tails = link_->delays.size();
  const bool can_lose = moment.loss > 0;
  double losing = 0, few = 0, late = 0, same = 0;
  std::size_t reach = tails;  // the tails among which `late` is shared out
  if (state == kAsEver) {
    const double runs = weather == Weather::stormy ? kRunsInStorm : kRunsInQuiet / link_->links;
    double start =
        std::min(kMostStart, runs * link_->interval.seconds() / run_->episodes->window().seconds());
    start = std::max(start, moment.start * runs / kRunsInStorm);
    late = tails == 0 ? 0 : can_lose ? start * kLateShare : start;
    losing = can_lose ? start - late : 0;
    if (link_->chain && moment.start == 0) few = kFewShare * losing;
    losing -= few;
  } else if (state == kLosingFew) {
    few = can_lose ? 1 - kFewEnd : 0;
  } else if (state == kLosing) {
    losing = can_lose ? 1 - moment.stop : 0;
    late = tails == 0 ? 0 : (1 - losing) / 2;
  } else {
    // A silence needs less and less delay as it goes on.
    losing = can_lose ? kLateToLosing : 0;
    late = same = (1 - kLateEnds - losing) / 2;
    reach = state - kLate + 1;
  }
  Chances next{1 - losing - few - late - same, losing, few};
  for (std::size_t i = 0; i < reach; ++i) next[kLate + i] = late / static_cast<double>(reach);
  next[state] += same;
  return next;
}

// Returns how many times as likely the transmission was in this weather as by itself.
double LinkScript::filter(Chances& belief, Weather weather, const Moment& moment,
                          const world::Transmission& seen) const {
  const std::size_t states = kLate + link_->delays.size();
  Chances next{};
  for (std::size_t from = 0; from < states; ++from) {
    if (belief[from] == 0) continue;
    const Chances to = next_from(from, weather, moment);
    for (std::size_t i = 0; i < states; ++i) next[i] += belief[from] * to[i];
  }
  for (const std::size_t state : {kLosing, kLosingFew})
    next[state] = seen.is_lost ? next[state] / moment.loss : 0;
  for (std::size_t i = 0; i < link_->delays.size() && seen.delay; ++i) {
    const Tails::Tail& tail = link_->delays[i];
    next[kLate + i] = seen.delay->time > tail.above ? next[kLate + i] / tail.share : 0;
  }
  double sum = 0;
  for (std::size_t i = 0; i < states; ++i) sum += next[i];
  for (std::size_t i = 0; i < states; ++i) belief[i] = next[i] / sum;
  return sum;
}

std::optional<world::Transmission> LinkScript::transmit(SimInstant sent, SimInstant at,
                                                        bool in_burst) {
  const std::size_t episode = run_->episodes->at(std::max(sent, SimInstant{}));
  // Retransmissions must not go on into the next episode.
  if (at >= run_->episodes->end(episode)) return world::Transmission{};
  if (sent < run_->episodes->window_begin(episode)) return std::nullopt;
  if (episode != episode_) begin(episode);
  Moment moment;
  moment.loss = loss_at(sent, in_burst);
  moment.start = start_by_trouble(sent, in_burst);
  if (moment.loss > 0)
    moment.stop = std::clamp(rough_log(moment.loss) / -kLogOfRun, kLeastStop, kMostStop);
  last_ = sent;
  was_in_burst_ = in_burst;

  const Weather weather = run_->weather[episode];
  if (weather != Weather::natural) state_ = dice_.pick(next_from(state_, weather, moment));
  world::Transmission out;
  out.is_lost = state_ == kLosing || state_ == kLosingFew || dice_.uniform() < moment.loss;
  if (!out.is_lost)
    out.delay =
        state_ >= kLate ? link_->delays.draw(state_ - kLate, dice_) : link_->delays.draw(dice_);
  learn(moment.loss, out.is_lost);

  Step& step = run_->steps.emplace_back();
  step.sent = sent;
  step.quiet = filter(quiet_, Weather::quiet, moment, out);
  if (run_->has_storms) step.stormy = filter(stormy_, Weather::stormy, moment, out);
  // A very late message must not hold up those of the next episode.
  if (out.delay) out.delay->time = std::min(out.delay->time, run_->episodes->end(episode) - sent);
  return out;
}

}  // namespace flatline::rare
