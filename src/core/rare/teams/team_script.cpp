// Plays listed faults and bursts of loss into one short run of a team.
#include "rare/teams/team_script.hpp"

#include <algorithm>

#include "base/plain_math.hpp"

namespace flatline::rare {

void TeamScript::add_fault(const std::string& stream, const world::Interval& interval) {
  faults_[stream].push_back(interval);
  ++strikes_;
}

void TeamScript::add_burst(NodeId from, NodeId to, const world::Interval& interval) {
  ++strikes_;
  bursts_.emplace(interval.start, Burst{from, to, interval.end});
  longest_burst_ = std::max(longest_burst_, interval.end - interval.start);
}

std::vector<world::Interval> TeamScript::intervals(const std::string& stream,
                                                   const world::Recurring& /*fault*/) {
  const auto found = faults_.find(stream);
  return found == faults_.end() ? std::vector<world::Interval>() : found->second;
}

world::LinkSteering* TeamScript::link(NodeId from, NodeId to) {
  return steers_messages() ? &ways_.emplace_back(*this, from, to) : nullptr;
}

bool TeamScript::steers_messages() const {
  return !bursts_.empty() || (links_ != nullptr && links_->has_brief_contacts());
}

std::optional<world::Transmission> TeamScript::transmit(NodeId from, NodeId to, SimInstant at) {
  const double loss = loss_of(from, to, at);
  // Outside of bursts the network draws, so that a run and its twin lose the same messages.
  if (loss == links_->of(from, to).loss && last_contact_ == nullptr) return std::nullopt;
  const bool is_lost = draws_.hits(loss);
  note_fate(is_lost);
  return world::Transmission{is_lost};
}

// With brief contacts the bursts are never drawn. The probability b of a burst follows from the
// fates so far: it tends to the share d of bad time as b' = d + (b - d) exp(-t / good - t / bad).
double TeamScript::loss_of(NodeId from, NodeId to, SimInstant at) {
  last_contact_ = nullptr;
  const TeamLinks::Link& link = links_->of(from, to);
  if (!link.bursts) return link.loss;
  const world::GilbertElliott& bursts = link.bursts->law;
  if (!link.has_brief_contacts) {
    const auto strikes = [&](const auto& entry) {
      const Burst& one = entry.second;
      if (at >= one.end) return false;
      return bursts.shared.empty()
                 ? one.from == from && one.to == to
                 : bursts.shared == links_->of(one.from, one.to).bursts->law.shared;
    };
    return std::any_of(bursts_.lower_bound(at - longest_burst_), bursts_.upper_bound(at), strikes)
               ? bursts.loss_bad
               : link.loss;
  }
  Contact& contact = contacts_[{from, to}];
  const double good_s = link.bursts->good.mean_seconds(), bad_s = link.bursts->bad.mean_seconds();
  const double usual = bad_s / (good_s + bad_s);
  constexpr double kForgotten = 40;
  const double faded = contact.bursts == nullptr
                           ? kForgotten
                           : std::max(0.0, (at - contact.at).seconds()) * (1 / good_s + 1 / bad_s);
  const double kept = faded < kForgotten ? plain_exp(-faded) : 0;
  contact = {at, usual + (contact.in_burst - usual) * kept, &bursts};
  last_contact_ = &contact;
  return link.loss + contact.in_burst * (bursts.loss_bad - link.loss);
}

void TeamScript::note_fate(bool is_lost) {
  if (last_contact_ == nullptr) return;
  const auto chance = [&](double loss) { return is_lost ? loss : 1 - loss; };
  double& in_burst = last_contact_->in_burst;
  const double bad = in_burst * chance(last_contact_->bursts->loss_bad);
  const double all = bad + (1 - in_burst) * chance(last_contact_->bursts->loss_good);
  if (all > 0) in_burst = bad / all;
}

}  // namespace flatline::rare
