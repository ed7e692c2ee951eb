// The node lifecycle controller of Kubernetes, from the verdict on.

#include <algorithm>
#include <cmath>
#include <deque>

#include "protocol/reaction.hpp"

namespace flatline::protocol {
namespace {

constexpr Duration kTurn = milliseconds(100);  // how often it looks whose turn it is

/// One node after the other, at a rate that may change.
class Turns {
 public:
  /// `per_second` may be 0: nobody's turn comes.
  void set_rate(double per_second, LocalInstant now) {
    const Duration gap{per_second > 0 ? std::llround(1e9 / per_second) : 0};
    if (gap == gap_) return;
    // Who had to wait before has to wait again.
    const bool had_to_wait = gap_.ns == 0 || next_ > now;
    gap_ = gap;
    next_ = had_to_wait ? now + gap : now;
  }
  [[nodiscard]] bool take(LocalInstant now) {
    if (gap_.ns == 0 || next_ > now) return false;
    next_ = now + gap_;
    return true;
  }

 private:
  Duration gap_{-1};  // 0: never
  LocalInstant next_{};
};

class Evictor final : public Reaction {
 public:
  Evictor(const Eviction& settings, std::vector<Subject>& subjects)
      : settings_(settings),
        subjects_(subjects),
        size_(settings.zone > 0 ? static_cast<std::size_t>(settings.zone) : subjects.size()),
        zones_((subjects.size() + size_ - 1) / size_),
        places_(subjects.size()) {
    for (std::size_t i = 0; i < subjects.size(); ++i) {
      if (subjects[i].acted) places_[i].step = Step::evicted;
    }
  }

  void look(Context& context, LocalInstant now) override {
    bool is_busy = false;
    for (std::uint32_t i = 0; i < subjects_.size(); ++i) {
      // The look that finds a node dead is not yet the one that acts on it.
      if (subjects_[i].dead && subjects_[i].dead_since < now && places_[i].step == Step::none) {
        places_[i].step = Step::queued;
        zones_[i / size_].queue.push_back(i);
      }
      is_busy = is_busy || is_due(places_[i]);
    }
    judge_zones(now);
    if (is_busy) context.set_timer(kReaction, now);
  }

  void on_timer(Context& context, LocalInstant now) override {
    for (Zone& zone : zones_) {
      while (!zone.queue.empty() && zone.turns.take(now)) {
        places_[zone.queue.front()] = {Step::tainted, now};
        zone.queue.pop_front();
      }
    }
    bool is_busy = false;
    for (std::uint32_t i = 0; i < subjects_.size(); ++i) {
      Place& place = places_[i];
      if (place.step == Step::tainted && now - place.since >= settings_.toleration) {
        place.step = Step::evicted;
        subjects_[i].acted = true;
        context.announce({Fact::Kind::acted, subjects_[i].id});
      }
      is_busy = is_busy || is_due(place);
    }
    if (is_busy) context.set_timer(kReaction, now + kTurn);
  }

  void turned(Context&, std::uint32_t number) override {
    if (!subjects_[number].dead) release(number);
  }
  void on_order(Context&, const Order&) override {}

 private:
  enum class Step : std::uint8_t { none, queued, tainted, evicted };
  enum class Health : std::uint8_t { normal, partial, full };
  struct Place {
    Step step = Step::none;
    LocalInstant since{};  // tainted
  };
  struct Zone {
    std::deque<std::uint32_t> queue;
    Turns turns;
  };

  [[nodiscard]] static bool is_due(const Place& place) {
    return place.step == Step::queued || place.step == Step::tainted;
  }
  void release(std::uint32_t number) {
    if (places_[number].step == Step::queued) std::erase(zones_[number / size_].queue, number);
    places_[number].step = Step::none;
  }

  [[nodiscard]] std::size_t size_of(std::size_t zone) const {
    return std::min(size_, subjects_.size() - zone * size_);
  }
  [[nodiscard]] Health health_of(std::size_t zone) const {
    const auto first = subjects_.begin() + static_cast<std::ptrdiff_t>(zone * size_);
    const auto all = static_cast<std::ptrdiff_t>(size_of(zone));
    const auto dead = std::count_if(first, first + all, [](const Subject& s) { return s.dead; });
    if (dead == all) return Health::full;
    const double share = static_cast<double>(dead) / static_cast<double>(all);
    return dead > 2 && share >= settings_.unhealthy ? Health::partial : Health::normal;
  }

  void judge_zones(LocalInstant now) {
    bool all_are_full = true;
    for (std::size_t i = 0; i < zones_.size(); ++i)
      all_are_full = all_are_full && health_of(i) == Health::full;
    if (all_are_full) {
      // Then it is the controller that has lost its network.
      for (std::uint32_t i = 0; i < subjects_.size(); ++i) {
        if (places_[i].step != Step::evicted) release(i);
      }
    } else if (all_were_full_) {
      for (Subject& subject : subjects_) subject.heard = now;
    }
    all_were_full_ = all_are_full;
    for (std::size_t i = 0; i < zones_.size(); ++i) {
      const bool is_large = size_of(i) > static_cast<std::size_t>(settings_.large);
      const double slow = is_large ? settings_.slow_rate : 0;
      const double rate = health_of(i) == Health::partial ? slow : settings_.rate;
      zones_[i].turns.set_rate(all_are_full ? 0 : rate, now);
    }
  }

  const Eviction settings_;
  std::vector<Subject>& subjects_;
  std::size_t size_;
  std::vector<Zone> zones_;
  std::vector<Place> places_;  // by subject
  bool all_were_full_ = false;
};

}  // namespace

std::unique_ptr<Reaction> make_eviction(const Eviction& settings, std::vector<Subject>& subjects) {
  return std::make_unique<Evictor>(settings, subjects);
}

}  // namespace flatline::protocol
