// Forces runs of failed heartbeats or checks between two nodes, and computes their likelihood ratio
// with the two-state filter that the header derives.
#include "rare/attempt_proposal.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace flatline::rare {
namespace {

// About ln x, with straight lines between the powers of two.
double rough_log(double x) {
  constexpr double kExponentOfOne = 1023;
  return 0.693 * (static_cast<double>(std::bit_cast<std::int64_t>(x)) * 0x1p-52 - kExponentOfOne);
}

// The tail of `steered` that stands for the delays of `link` above a length.
Tails::Tail steered_tail(const world::LinkLaw& link, const Tails& steered, Duration length) {
  if (link.correlation_time.ns == 0) return steered.above(length);
  const double share = Tails(link.delay).above(length).share;
  if (share <= 0) return steered.above(kLongestTime);
  return share >= 1 ? steered.above(nanoseconds(-1)) : steered.with_share(share);
}

}  // namespace

double chance_to_continue(double failure, double together) {
  // A run of mean length has an unforced probability of e^-30, or 1e-13. That is far below any
  // target, so many runs are long enough for every false alarm that matters.
  constexpr double kLogOfRun = 30;
  // The limits keep the mean length between 2 and 500 attempts. A run in which nothing can fail at
  // the moment lasts for 10, in case a burst begins.
  constexpr double kLeastStop = 0.002, kMostStop = 0.5, kWhileNoneFails = 0.9;
  if (failure <= 0) return kWhileNoneFails;
  return 1 - std::clamp(together * rough_log(failure) * (-1 / kLogOfRun), kLeastStop, kMostStop);
}

random::Sampler steered_delay(const world::LinkLaw& link) {
  if (link.correlation_time.ns == 0 || link.delay.min_ns() == link.delay.max_ns())
    return link.delay;
  random::Distribution ranks;
  ranks.family = random::Family::uniform;
  ranks.second = kLongestTime / 2;
  return random::compile(ranks).value();
}

Lateness::Lateness(const world::LinkLaw& request, const world::LinkLaw& reply, Duration wait,
                   double negligible)
    : requests(steered_delay(request)), replies(steered_delay(reply)) {
  // More bands force fewer checks that are in time after all, but each draw searches them.
  constexpr std::int64_t kBands = 48;
  const Duration left = wait - request.shift - reply.shift;
  // A request below `least` is never late, and one above `most` always is.
  const Duration least =
      std::max(Duration{request.delay.min_ns()}, left - Duration{reply.delay.max_ns()});
  const Duration most = std::max(
      least, std::min(Duration{request.delay.max_ns()}, left - Duration{reply.delay.min_ns()}));
  edges.push_back(requests.above(nanoseconds(-1)));
  for (std::int64_t band = 0; band <= kBands + 1; ++band) {
    const Duration top = band > kBands    ? kLongestTime
                         : band == kBands ? most
                                          : least + (most - least) / kBands * band;
    edges.push_back(steered_tail(request, requests, top));
    too_late.push_back(steered_tail(reply, replies, std::max(left - top, nanoseconds(-1))));
    const double in_band = edges[edges.size() - 2].share - edges.back().share;
    share += chances.emplace_back(in_band * too_late.back().share);
  }
  if (share < negligible) share = 0;
}

std::size_t Lateness::band_of(Duration request) const {
  const auto lies_in = [&](const Tails::Tail& edge) { return request > edge.above; };
  return static_cast<std::size_t>(std::ranges::partition_point(edges, lies_in) - edges.begin()) - 1;
}

void AttemptProposal::begin(std::size_t episode, const Forcing& forcing) {
  if (std::exchange(episode_, episode) == episode) return;
  forcing_ = forcing;
  is_in_run_ = awaits_reply_ = awaits_acknowledgement_ = false;
  chance_of_run_ = 0;
  packet_ = CheckLosses::kPassed;
}

std::optional<world::Transmission> AttemptProposal::on_request(SimInstant sent, double loss,
                                                               double loss_of_reply) {
  if (check_ != nullptr) {
    const bool goes_on = (*check_)[packet_].is_to_node && sent < check_begun_ + check_->longest();
    turn_ = goes_on ? Turn::reply : Turn::request;
    if (!goes_on) {
      packet_ = CheckLosses::kFirst;
      check_begun_ = sent;
      failure_ = (*check_)[packet_].failure;
      begin_attempt(sent);
    }
    return packet_of_check(loss);
  }
  turn_ = std::exchange(awaits_acknowledgement_, false) ? Turn::other : Turn::request;
  if (turn_ == Turn::other) return std::nullopt;
  loss_ = loss;
  loss_of_reply_ = loss_of_reply;
  failure_ = loss + (1 - loss) * (loss_of_reply + (1 - loss_of_reply) * late());
  begin_attempt(sent);
  if (!is_in_run_ || failure_ <= 0) return std::nullopt;
  return failing_request();
}

std::optional<world::Transmission> AttemptProposal::packet_of_check(double loss) {
  loss_ = loss;
  if (!is_in_run_) return std::nullopt;
  return world::Transmission{draws_.hits(check_->loss_if_failing(packet_, loss))};
}

// Returns the likelihood ratio of the packet's fate within a run.
double AttemptProposal::weigh_packet(bool is_lost) {
  const double forced = check_->loss_if_failing(packet_, loss_);
  packet_ = is_lost ? (*check_)[packet_].lost : (*check_)[packet_].kept;
  return is_lost ? forced / loss_ : (1 - forced) / (1 - loss_);
}

void AttemptProposal::begin_attempt(SimInstant sent) {
  if (is_in_run_ && forcing_.length > 0) {
    is_in_run_ = --forcing_.length > 0;
  } else if (is_in_run_) {
    is_in_run_ = draws_.hits(forcing_.chance > 0 ? chance_to_continue(failure_)
                                                 : joint_chance_to_continue());
  } else if (sent >= forcing_.from) {
    is_in_run_ = true;
    forcing_.from = SimInstant::never();
  } else if (forcing_.chance > 0) {
    is_in_run_ = draws_.hits(forcing_.chance);
  }
}

world::Transmission AttemptProposal::failing_request() {
  if (lateness_ == nullptr || draws_.hits(loss_ / failure_)) return {true};
  const Tails& requests = lateness_->requests;
  if (draws_.hits(loss_of_reply_ / (loss_of_reply_ + (1 - loss_of_reply_) * late())))
    return {false, requests.draw(draws_)};
  const std::size_t band = draws_.pick(lateness_->chances, late());
  return {false, requests.draw(lateness_->edges[band], lateness_->edges[band + 1], draws_)};
}

double AttemptProposal::failure_of_reply(double loss) const {
  return loss + (late() > 0 ? (1 - loss) * lateness_->too_late[band_].share : 0);
}

std::optional<world::Transmission> AttemptProposal::on_reply(double loss) {
  if (check_ != nullptr) {
    const bool is_expected = packet_ >= CheckLosses::kFirst && !(*check_)[packet_].is_to_node;
    turn_ = is_expected ? Turn::reply : Turn::other;
    return is_expected ? packet_of_check(loss) : std::nullopt;
  }
  turn_ = std::exchange(awaits_reply_, false) ? Turn::reply : Turn::other;
  if (turn_ == Turn::other) return std::nullopt;
  failure_ = failure_of_reply(loss);
  if (!is_in_run_ || failure_ <= 0) return std::nullopt;
  if (draws_.hits(loss / failure_)) return world::Transmission{true};
  return world::Transmission{false, lateness_->replies.draw(lateness_->too_late[band_], draws_)};
}

double AttemptProposal::joint_chance_to_continue() const {
  // About this share of the pairs fails together, and their runs share the e^-30 of one run. The
  // cap keeps the runs of many monitors long enough for a timeout.
  constexpr double kStruckShare = 0.8, kMostTogether = 5;
  return chance_to_continue(failure_,
                            std::min(kMostTogether, kStruckShare * static_cast<double>(pairs_)));
}

double AttemptProposal::weigh(SimInstant sent, const world::Transmission& outcome, double chance) {
  if (turn_ == Turn::other) return 1;
  AttemptStep unlisted;
  AttemptStep& step = pairs_ > 1 ? steps_.emplace_back() : unlisted;
  step.sent = sent;
  double failure_now = outcome.is_lost ? 1 : 0;  // the chance that the attempt fails
  if (turn_ == Turn::request) {
    step.begins = true;
    if (pairs_ > 1) step.goes_on = joint_chance_to_continue();
    chance_of_run_ = chance_of_run_ * chance_to_continue(failure_) + (1 - chance_of_run_) * chance;
    awaits_reply_ = lateness_ != nullptr && !outcome.is_lost;
    if (awaits_reply_ && late() > 0) band_ = lateness_->band_of(outcome.delay->time);
    if (awaits_reply_) failure_now = failure_of_reply(loss_of_reply_);
  } else if (!outcome.is_lost) {
    // Over a connection, the next packet of the monitor only acknowledges the reply.
    awaits_acknowledgement_ = is_connected_;
    if (late() > 0 && outcome.delay->time > lateness_->too_late[band_].above) failure_now = 1;
  }
  if (check_ != nullptr) {
    step.ratio = weigh_packet(outcome.is_lost);
  } else if (failure_ > 0) {
    step.ratio = failure_now / failure_;
  }
  const double ratio = 1 - chance_of_run_ + chance_of_run_ * step.ratio;
  chance_of_run_ = ratio > 0 ? chance_of_run_ * step.ratio / ratio : 0;
  return ratio;
}

}  // namespace flatline::rare
