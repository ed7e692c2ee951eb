// Importance sampling for teams. A tilt makes one member's messages fail more often for a while, or
// makes gossip avoid the member. Script forces and records the messages. Filter then computes F,
// the sum of the likelihood ratios of all possible trials, and a false alarm weighs 1 / (F * pace).
#include "rare/teams/tilts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <numeric>
#include <optional>
#include <ranges>
#include <span>
#include <tuple>
#include <variant>

#include "sim/short_run.hpp"
#include "world/link_rules.hpp"

namespace flatline::rare {

// What happened to a message, or whom a round of gossip chose. Members are given by their place.
struct TiltEvent {
  SimInstant at{};
  std::size_t from = 0, to = 0, initiator = 0;
  std::optional<std::size_t> target_of_sender, target_of_receiver;
  const TeamLinks::Link* link = nullptr;  // null for a choice
  double loss = 0;
  std::size_t failed = 0;  // the message has failed for each Tilt::late below this
  std::size_t round_begins = 0, earlier = 0;  // the round's earlier choices, in the list of all
};

namespace {

// Each family lists the ways to its false alarms. A strong tilt succeeds for a whole patience in
// about a third of its trials. A weak one serves where only some of the messages have to fail.
std::vector<Tilt> tilts_of(Family family, double patience, bool has_classes, bool has_tcp) {
  const double rest = std::min(0.1, 1 / patience), strong = 1 - rest;
  // The fields are of_initiator, of_sender, of_receiver, failing, slots, crossing, has_companion.
  switch (family) {
    case Family::probes: {
      // A probe fails if one message fails on each of its ways, which have two or four messages.
      // Where members differ, the losses may rather lie with the one that is probed.
      // The last tilt is for TCP, where a message fails only if its retries do too.
      const std::array all{Tilt{true, false, false, 1.0 / 3, 1.5},
                           Tilt{true, false, false, 0.25, 2},
                           Tilt{!has_classes, has_classes, has_classes, 0.5, 1.5},
                           Tilt{true, false, false, 0.85, 1.5}};
      return {all.begin(), all.end() - (has_tcp ? 0 : 1)};
    }
    case Family::raft:
      // A follower hears nothing; no follower does; or the leader misses its quorum.
      return {{false, false, true, strong, patience},
              {false, true, false, strong, patience},
              {false, false, true, 0.6, patience},
              {true, false, false, 0.6, patience}};
    case Family::vrrp:
      // A backup hears nothing, or no backup does.
      return {{false, false, true, strong, patience}, {false, true, false, strong, patience}};
    case Family::controller:
      // A node is silent. Over TCP, lost acknowledgements lengthen its waits for a retry.
      return {{false, true, false, strong, patience}, {false, true, true, 0.5, patience}};
    case Family::lease:
      // A renewal fails on the way there or back, at one grantor or at most of them.
      return {{true, false, false, 0.3, patience},
              {true, false, false, 0.5, patience},
              {false, true, false, 0.7, patience},
              {false, true, true, 0.5, patience}};
    case Family::session:
    case Family::sentinel:
      // An exchange fails on the way there or back, or one direction of a connection is silent.
      return {{false, true, true, 0.55, patience},
              {false, true, true, 0.8, patience},
              {false, true, false, strong, patience},
              {false, false, true, strong, patience}};
    case Family::push_gossip:
      return {{false, false, false, 0, patience, rest},
              {false, false, false, 0, patience, 0.35},
              {false, false, true, strong, patience, 0.5},
              {false, true, false, 0.8, patience / 2}};
    case Family::exchange_gossip:
      // A member also hears from its own partner. So that exchange must fail, or be with a
      // companion that knows nothing new either.
      // Silences of more than a few rounds are negligible, and only need a bound.
      return {{false, true, true, 1 - 2 * rest, patience, rest},
              {false, true, true, 0.6, std::min(patience, 5.0), 0.2},
              {false, true, true, 0.35, std::min(patience, 5.0), 0.3},
              {false, false, false, 0, patience, rest / 3, true}};
    case Family::other:
      break;
  }
  return {};
}

std::size_t fan_out_of(const scenario::Scenario& scenario) {
  const auto* gossip = std::get_if<protocol::GossipSettings>(&scenario.watch);
  return gossip == nullptr ? 0 : static_cast<std::size_t>(gossip->fan_out);
}

// Only tilts whose targets are the members have an initiator, or steer gossip.
bool forces(const Tilt& tilt, std::size_t target, const TiltEvent& message) {
  return (tilt.of_initiator && message.initiator == target) ||
         (tilt.of_sender && message.target_of_sender == target) ||
         (tilt.of_receiver && message.target_of_receiver == target);
}

// The shortest silence that makes a false alarm, if that is known.
Duration shortest_wait(const TeamWorld& team, Duration patience) {
  const protocol::Protocol& watch = team.scenario.watch;
  if (const auto* own = std::get_if<protocol::ControllerSettings>(&watch)) return own->grace;
  if (const auto* own = std::get_if<protocol::SessionSettings>(&watch)) return own->timeout;
  if (const auto* own = std::get_if<protocol::QuorumSettings>(&watch)) return own->patience();
  // The states of a leader all wait about as long as the slowest one.
  return team.has_leader() ? patience : Duration{};
}

// The usual probability that the message fails. Empty if the tilt leaves it alone.
std::optional<double> unforced_failure(const Tilt& tilt, const TiltEvent& message) {
  const Tails& delays = message.link->delays;
  const double late = tilt.late < delays.size() ? delays[tilt.late].share : 0;
  const double usual = message.loss + (1 - message.loss) * late;
  return usual > 0 && usual < tilt.failing ? std::optional(usual) : std::nullopt;
}

// The weights with which a member chooses its partner under a tilt.
struct Circle {
  Circle(const Tilt& tilt, std::size_t member, std::size_t members, std::size_t from)
      : first(member), last(tilt.has_companion ? (member + 1) % members : member) {
    const double size = first == last ? 1 : 2, outside = static_cast<double>(members) - size;
    const bool is_inside = holds(from);
    of_inside = is_inside ? 1 : tilt.crossing;
    of_outside = is_inside ? tilt.crossing / outside : 1;
    sum = of_inside * (size - (is_inside ? 1 : 0)) + of_outside * (outside - (is_inside ? 0 : 1));
  }
  [[nodiscard]] bool holds(std::size_t one) const { return one == first || one == last; }
  [[nodiscard]] double weight(std::size_t to) const { return holds(to) ? of_inside : of_outside; }
  [[nodiscard]] double left(std::span<const std::size_t> taken) const {
    double rest = sum;
    for (const std::size_t one : taken) rest -= weight(one);
    return rest;
  }

  std::size_t first, last;
  double of_inside = 1, of_outside = 1, sum = 0;
};

}  // namespace

bool can_tilt(const TeamWorld& team, const TeamLinks& links, Duration patience) {
  // Beside so long a wait, a delay is next to nothing of a silence.
  constexpr std::int64_t kOfDelay = 8;
  // Two members that push have no choice. They miss rounds only when their draws find no partner.
  return team.family != Family::other &&
         links.lasting_delay() <= shortest_wait(team, patience) / kOfDelay &&
         (team.family != Family::push_gossip || team.members.size() > 2);
}

// Forces the trials of one run, and writes down all messages and choices.
class Tilts::Script final : public TeamScript {
 public:
  struct Trial {
    std::int64_t first = 0, unforced = 0, end = 0;  // slots
    std::size_t target = 0;
    const Tilt* tilt = nullptr;
  };

  Script(const Tilts& of, std::uint32_t number, std::size_t count, const DownMembers* down)
      : TeamScript(&of.links_, of.team_.draws_of(number)), of_(of) {
    if (down != nullptr) without = down->play(number, *this);
    // A trial that began a patience earlier can have caused the same alarm, so F needs that past.
    // Members that probe have no past but a few slots, because nothing is lost before those.
    const bool probes = of.team_.family == Family::probes;
    const std::int64_t past = probes ? 2 : std::llround(of.reach_slots_);
    const std::int64_t settled =
        slot_of(without.settled.value_or(SimInstant{} + (probes ? Duration{} : of.team_.warm_up)));
    first_slot = probes ? settled : std::max<std::int64_t>(0, settled - past / 2);
    for (std::int64_t slot = first_slot + past; trials.size() < count; slot += past) {
      Trial trial{slot, 0, 0, draws().pick(of.picked_),
                  &of.tilts_[draws().below(of.tilts_.size())]};
      for (++slot; !draws().hits(1 / trial.tilt->slots);) ++slot;
      trial.unforced = slot;
      for (++slot; draws().hits(of.goes_on_);) ++slot;
      trial.end = slot;
      trials.push_back(trial);
    }
  }

  [[nodiscard]] bool steers_messages() const override { return true; }

  std::optional<world::Transmission> transmit(NodeId from, NodeId to, SimInstant at) override {
    if (slot_of(at) < first_slot)
      return of_.team_.family == Family::probes ? world::Transmission{}
                                                : TeamScript::transmit(from, to, at);
    TiltEvent& message = events.emplace_back(TiltEvent{
        at, place(from), place(to), place(initiator), of_.target_of(place(from), place(to)),
        of_.target_of(place(to), place(from)), &links().of(from, to), loss_of(from, to, at)});
    const Trial* const trial = forcing(at);
    const std::optional<double> usual =
        trial != nullptr && forces(*trial->tilt, trial->target, message)
            ? unforced_failure(*trial->tilt, message)
            : std::nullopt;
    const world::Transmission fate = usual ? forced(*trial->tilt, message, *usual) : drawn(message);
    note_fate(fate.is_lost);
    for (const Duration late : links().late_after())
      message.failed += fate.is_lost || fate.delay->time > late ? 1u : 0u;
    message.failed += fate.is_lost ? 1 : 0;
    return fate;
  }

  NodeId partner(NodeId from, NodeId to, SimInstant at) override {
    if (of_.fan_out_ == 0 || slot_of(at) < first_slot) return to;
    if (at != round_at_ || from != round_of_) round_begins_ = choices.size();
    round_at_ = at;
    round_of_ = from;
    const std::span taken = std::span<const std::size_t>(choices).subspan(round_begins_);
    const std::size_t members = of_.picked_.size();
    if (taken.size() >= std::min(of_.fan_out_, members - 1)) return to;  // It goes to a seed.
    std::size_t chosen = place(to);
    if (const Trial* const trial = forcing(at); trial != nullptr && trial->tilt->crossing < 1) {
      const Circle circle(*trial->tilt, trial->target, members, place(from));
      weights_.resize(members);
      for (std::size_t one = 0; one < members; ++one) weights_[one] = circle.weight(one);
      for (const std::size_t one : taken) weights_[one] = 0;
      weights_[place(from)] = 0;
      chosen = draws().pick(weights_, circle.left(taken));
    }
    events.push_back(
        {at, place(from), chosen, 0, {}, {}, nullptr, 0, 0, round_begins_, taken.size()});
    choices.push_back(chosen);
    return of_.team_.members[chosen];
  }

  [[nodiscard]] std::int64_t slot_of(SimInstant at) const { return at.ns / of_.team_.pace.ns; }

  DownMembers::Drawn without;
  std::int64_t first_slot = 0;  // of the events
  std::vector<Trial> trials;
  std::vector<TiltEvent> events;
  std::vector<std::size_t> choices;
  std::vector<bool> is_forgotten;  // by slot from first_slot: no trial goes on unforced into it

 private:
  [[nodiscard]] std::size_t place(NodeId node) const { return of_.place_of_[node.value]; }
  [[nodiscard]] const Trial* forcing(SimInstant at) const {
    const auto later = std::ranges::upper_bound(trials, slot_of(at), {}, &Trial::first);
    return later != trials.begin() && slot_of(at) < (later - 1)->unforced ? &*(later - 1) : nullptr;
  }

  world::Transmission drawn(const TiltEvent& message) {
    if (draws().hits(message.loss)) return {true};
    if (links().late_after().empty()) return {};
    return {false, message.link->delays.draw(draws())};
  }

  world::Transmission forced(const Tilt& tilt, const TiltEvent& message, double usual) {
    const Tails& delays = message.link->delays;
    if (draws().hits(tilt.failing)) {
      if (draws().hits(message.loss / usual)) return {true};
      return {false, delays.draw(delays[tilt.late], draws())};
    }
    if (delays.size() == 0) return {};
    for (;;) {
      const world::Transmission::Delay delay = delays.draw(draws());
      if (tilt.late == delays.size() || delay.time <= delays[tilt.late].above)
        return {false, delay};
    }
  }

  const Tilts& of_;
  SimInstant round_at_ = SimInstant::before_all();
  NodeId round_of_{};
  std::size_t round_begins_ = 0;
  std::vector<double> weights_;
};

// Computes F in one pass over the recorded events, with the recursion for T and A in the header.
class Tilts::Filter {
 public:
  // What came before `first_slot` counts with its mean ratio, which is 1.
  Filter(const Tilts& of, const Script& script, std::int64_t first_slot)
      : of_(of),
        script_(script),
        slot_(first_slot),
        unforced_(of.team_.family == Family::probes ? 1 : 1 / (1 - of.goes_on_)) {
    for (const Tilt& tilt : of.tilts_) {
      for (const double picked : of.picked_) forced_.push_back(share(picked) * tilt.slots);
    }
  }

  // REQUIRES: `at` never goes back.
  double sum_at(SimInstant at) {
    for (; next_ < script_.events.size() && script_.events[next_].at < at; ++next_) {
      const TiltEvent& event = script_.events[next_];
      if (script_.slot_of(event.at) < slot_) continue;
      move_to(script_.slot_of(event.at));
      event.link != nullptr ? take_message(event) : take_choice(event);
    }
    move_to(script_.slot_of(at));
    return std::accumulate(forced_.begin(), forced_.end(), unforced_);
  }

 private:
  [[nodiscard]] double share(double picked) const {
    return picked / static_cast<double>(of_.tilts_.size());
  }
  // A ratio that is capped only overstates a weight that is negligible anyway.
  void scale(std::size_t tilt, std::size_t target, double ratio) {
    double& own = forced_[tilt * of_.picked_.size() + target];
    own = std::min(own * ratio, 1e60);
  }

  void move_to(std::int64_t slot) {
    for (; slot_ < slot; ++slot_) {
      const auto next = static_cast<std::size_t>(slot_ + 1 - script_.first_slot);
      const bool is_over = next < script_.is_forgotten.size() && script_.is_forgotten[next];
      unforced_ *= is_over ? 0 : of_.goes_on_;
      auto own = forced_.begin();
      for (const Tilt& tilt : of_.tilts_) {
        for (const double picked : of_.picked_) {
          unforced_ += *own / tilt.slots;
          *own = *own * (1 - 1 / tilt.slots) + share(picked);
          ++own;
        }
      }
    }
  }

  void take_message(const TiltEvent& message) {
    for (std::size_t t = 0; t < of_.tilts_.size(); ++t) {
      const Tilt& tilt = of_.tilts_[t];
      const std::optional<double> usual = unforced_failure(tilt, message);
      if (!usual) continue;
      const double ratio =
          tilt.late < message.failed ? tilt.failing / *usual : (1 - tilt.failing) / (1 - *usual);
      if (tilt.of_initiator) scale(t, message.initiator, ratio);
      if (tilt.of_sender && message.target_of_sender) scale(t, *message.target_of_sender, ratio);
      if (tilt.of_receiver && message.target_of_receiver)
        scale(t, *message.target_of_receiver, ratio);
    }
  }

  void take_choice(const TiltEvent& choice) {
    const std::span taken = std::span(script_.choices).subspan(choice.round_begins, choice.earlier);
    const std::size_t members = of_.picked_.size();
    const auto free = static_cast<double>(members - 1 - taken.size());
    // All circles that hold none of the members of this round have the same ratio.
    near_.assign({choice.from, choice.to});
    near_.append_range(taken);
    for (std::size_t i = near_.size(); i-- > 0;)
      near_.push_back((near_[i] + members - 1) % members);
    std::ranges::sort(near_);
    near_.erase(std::ranges::unique(near_).begin(), near_.end());
    std::size_t far = 0;
    while (far < near_.size() && near_[far] == far) ++far;
    for (std::size_t t = 0; t < of_.tilts_.size(); ++t) {
      if (of_.tilts_[t].crossing >= 1) continue;
      const auto ratio_of = [&](std::size_t member) {
        const Circle circle(of_.tilts_[t], member, members, choice.from);
        return circle.weight(choice.to) * free / circle.left(taken);
      };
      const double usual = far < members ? ratio_of(far) : 1;
      std::size_t member = 0;
      for (const std::size_t next : near_) {
        for (; member < next; ++member) scale(t, member, usual);
        scale(t, member++, ratio_of(next));
      }
      for (; member < members; ++member) scale(t, member, usual);
    }
  }

  const Tilts& of_;
  const Script& script_;
  std::int64_t slot_;
  std::size_t next_ = 0;
  std::vector<double> forced_;     // T, by tilt and target
  double unforced_;                // A
  std::vector<std::size_t> near_;  // keeps its memory
};

Tilts::Tilts(const TeamWorld& team, const TeamLinks& links, const OpenEndedWorld& calm,
             Duration patience)
    : team_(team),
      links_(links),
      calm_(calm),
      patience_slots_(std::max(2.0, patience.seconds() / team.pace.seconds())),
      reach_slots_(reach_of(team, team.pace * std::llround(patience_slots_)).seconds() /
                   team.pace.seconds()),
      // A failed probe ends in a death only after a whole suspicion. The others need less time.
      goes_on_(1 - std::min(0.5, (team.family == Family::probes ? 0.5 : 3) / reach_slots_)),
      fan_out_(fan_out_of(team.scenario)),
      place_of_(team.class_of.size()) {
  // Half of the trials go evenly to the classes, so that one bad member gets its share.
  std::map<std::size_t, double> sizes;
  for (const NodeId node : team.members) sizes[team.class_of[node.value]] += 1;
  std::vector<double> shares;
  for (const NodeId node : team.members) {
    place_of_[node.value] = shares.size();
    shares.push_back(0.5 / static_cast<double>(team.members.size()) +
                     0.5 / static_cast<double>(sizes.size()) / sizes[team.class_of[node.value]]);
  }
  add_targets(shares);
  for (Tilt tilt : tilts_of(team.family, patience_slots_, sizes.size() > 1,
                            world::has_tcp(team.scenario.world))) {
    if (tilt.has_companion && team.members.size() < 3) continue;
    if (links.is_harmless() && tilt.crossing == 1) continue;
    const std::size_t loss_only = links.late_after().size();
    for (tilt.late = tilt.failing > 0 ? 0 : loss_only; tilt.late <= loss_only; ++tilt.late)
      tilts_.push_back(tilt);
  }
}

void Tilts::add_targets(const std::vector<double>& shares_of_members) {
  const auto* sessions = std::get_if<protocol::SessionSettings>(&team_.scenario.watch);
  const auto* quorum = std::get_if<protocol::QuorumSettings>(&team_.scenario.watch);
  const auto place = [&](NodeId node) { return place_of_[node.value]; };
  if (sessions != nullptr) {
    for (const NodeId client : sessions->watched) targets_.push_back({place(client)});
    for (const NodeId follower : sessions->servers | std::views::drop(1))
      targets_.push_back({place(follower), place(sessions->servers.front())});
  } else if (quorum != nullptr) {
    for (const NodeId monitor : quorum->monitors) {
      for (const NodeId node : quorum->of) targets_.push_back({place(monitor), place(node)});
    }
  } else {
    picked_ = shares_of_members;
    return;
  }
  std::ranges::sort(targets_);
  for (const auto& [member, peer] : targets_)
    picked_.push_back(shares_of_members[member] *
                      (quorum != nullptr ? shares_of_members[peer.value()] : 1));
  const double sum = std::accumulate(picked_.begin(), picked_.end(), 0.0);
  for (double& share : picked_) share /= sum;
}

std::optional<std::size_t> Tilts::target_of(std::size_t member, std::size_t other) const {
  if (targets_.empty()) return member;
  for (const Target& target : {Target{member}, Target{member, other}}) {
    const auto found = std::ranges::lower_bound(targets_, target);
    if (found != targets_.end() && *found == target)
      return static_cast<std::size_t>(found - targets_.begin());
  }
  return std::nullopt;
}

TrialYields Tilts::run(std::uint32_t number, std::size_t count, const DownMembers* down) const {
  Script script(*this, number, count, down);
  sim::ShortRun run((script.without.settled ? down->world() : calm_).prepared, team_.settings,
                    number, &script);
  const auto run_to = [&](std::int64_t slot) { run.run_until(SimInstant{} + team_.pace * slot); };
  Script::Trial& last = script.trials.back();
  // SWIM suspects a member before declaring it dead, so a trial is over once nobody is suspected.
  for (std::int64_t slot = script.first_slot; team_.family == Family::probes && slot < last.end;
       ++slot) {
    run_to(slot);
    script.is_forgotten.push_back(run.is_settled(true));
    if (slot > last.unforced && script.is_forgotten.back()) last.end = slot;
  }
  for (std::size_t t = 0; team_.forgets && count > 1 && t < count; ++t) {
    run_to(script.trials[t].first);
    run.forget_since_first_call();
  }
  run_to(last.end);
  // The resignation of a leader counts as a false alarm only once another one leads.
  for (std::int64_t more = 1;
       team_.has_leader() && !run.leader() && static_cast<double>(more) < 3 * patience_slots_;)
    run_to(last.end + more++);
  const qos::Tally tally = run.finish();
  std::vector<std::tuple<SimInstant, std::size_t, qos::Cause, double>> alarms;
  for (std::size_t row = 0; row < tally.rows.size(); ++row) {
    for (const qos::Mistake& one : tally.first_mistakes.of(row))
      alarms.emplace_back(one.start, row, one.cause,
                          script.without.weight * team_.weight_of[one.monitored.value]);
  }
  std::ranges::sort(alarms);
  // TCP decides later packets of a message early.
  if (!alarms.empty()) std::ranges::stable_sort(script.events, {}, &TiltEvent::at);
  TrialYields out{std::vector<TrialYields::Trial>(count), 2 * team_.work_of(tally)};
  auto alarm = alarms.begin();
  for (std::size_t t = 0; t < count; ++t) {
    // The filter leaves out the previous trial, whose messages were forced.
    Filter filter(*this, script, t == 0 ? script.first_slot : script.trials[t - 1].end);
    for (; alarm != alarms.end(); ++alarm) {
      const auto& [at, row, cause, weight] = *alarm;
      if (script.slot_of(at) >= script.trials[t].end) break;
      if (script.slot_of(at) >= script.trials[t].first)
        out.trials[t].alarms.push_back(
            {row, cause, weight / (filter.sum_at(at) * team_.pace.seconds())});
    }
  }
  return out;
}

}  // namespace flatline::rare
