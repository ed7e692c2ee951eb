#include "rare/steered_run.hpp"

#include <algorithm>
#include <cmath>
#include <deque>
#include <numeric>

#include "base/time_units.hpp"

namespace flatline::rare {
namespace {

// So often a second trouble is forced beside the first.
constexpr double kSecond = 0.1;

// Troubles and links are steered independently. The weight of a false alarm is the chance of what
// led to it without steering, over its chance with all ways to steer (the balance heuristic of
// Veach and Guibas, 1995).
class SteeredRun final : public world::Steering {
 public:
  SteeredRun(const Cast& cast, const Episodes& episodes, Mixes& mixes,
             const random::StreamFactory& streams)
      : cast_(&cast), mixes_(&mixes) {
    run_.episodes = &episodes;
    const double all_weathers = mixes.weather[0] + mixes.weather[1] + mixes.weather[2];
    for (std::size_t w = 0; w < weathers_.size(); ++w)
      weathers_[w] = mixes.weather[w] / all_weathers;
    run_.has_storms = weathers_[2] > 0;
    for (const Cast::Trouble& trouble : cast.troubles) {
      const std::span<const double> tails = tails_of(trouble);
      troubles_.emplace_back(trouble.recurring, *trouble.forced, tails, episodes,
                             streams.stream("steering/" + trouble.stream));
      weights_.push_back(trouble.share * std::accumulate(tails.begin(), tails.end(), 0.0));
      all_weights_ += weights_.back();
    }
    Dice dice(streams.stream("steering"));
    for (std::size_t e = 0; e < episodes.count; ++e) {
      run_.weather.push_back(static_cast<Weather>(dice.pick(weathers_)));
      add_troubles(dice);
    }
    for (const Cast::Link& link : cast.links) {
      links_.emplace_back(*link.forced, run_,
                          link.bursts ? &troubles_[*link.bursts].intervals() : nullptr,
                          streams.stream("steering/link/" + std::to_string(links_.size())));
    }
  }

  std::vector<world::Interval> intervals(const std::string& stream,
                                         const world::Recurring&) override {
    for (std::size_t t = 0; t < troubles_.size(); ++t) {
      if (cast_->troubles[t].stream == stream) return troubles_[t].intervals();
    }
    return {};
  }

  world::LinkSteering* link(NodeId from, NodeId to) override {
    for (std::size_t l = 0; l < links_.size(); ++l) {
      if (cast_->links[l].from == from && cast_->links[l].to == to) return &links_[l];
    }
    return nullptr;
  }

  // Turns the steps of each episode into their running products. Called once, after the run.
  void settle() {
    std::vector<Step>& steps = run_.steps;
    if (links_.size() > 1) {
      std::stable_sort(steps.begin(), steps.end(),
                       [](const Step& a, const Step& b) { return a.sent < b.sent; });
    }
    for (std::size_t i = 1; i < steps.size(); ++i) {
      if (run_.episodes->at(steps[i].sent) != run_.episodes->at(steps[i - 1].sent)) continue;
      steps[i].quiet *= steps[i - 1].quiet;
      steps[i].stormy *= steps[i - 1].stormy;
    }
  }

  // Of a false alarm that begins at `t`. Messages that were sent later had no part in it.
  [[nodiscard]] double weight_at(SimInstant t) const {
    const std::size_t episode = run_.episodes->at(t);
    if (t < run_.episodes->slot_begin(episode)) return 0;
    const auto later = std::partition_point(run_.steps.begin(), run_.steps.end(),
                                            [t](const Step& step) { return step.sent < t; });
    const bool has_steps =
        later != run_.steps.begin() && (later - 1)->sent >= run_.episodes->window_begin(episode);
    const Step so_far = has_steps ? *(later - 1) : Step{};
    const double links = weathers_[0] + weathers_[1] * so_far.quiet + weathers_[2] * so_far.stormy;
    return 1 / (favour_[episode] * links);
  }

  void blame(SimInstant t, double doubt) {
    const std::size_t episode = run_.episodes->at(t);
    mixes_->troubles.blame(ways_[episode], doubt);
    mixes_->weather.blame(static_cast<std::size_t>(run_.weather[episode]), doubt);
  }

 private:
  struct Forced {
    std::size_t trouble = 0, tail = 0;
  };

  [[nodiscard]] std::span<const double> tails_of(const Cast::Trouble& trouble) const {
    return mixes_->troubles.of(trouble.forced->first_way, trouble.forced->lengths.size());
  }

  Forced pick_forced(Dice& dice) const {
    const std::size_t t = dice.pick(weights_, all_weights_);
    return {t, dice.pick(tails_of(cast_->troubles[t]), weights_[t] / cast_->troubles[t].share)};
  }

  // Adds an episode to all troubles, and notes how many times as likely steering makes them.
  void add_troubles(Dice& dice) {
    const double any = all_weights_ / (all_weights_ + mixes_->troubles[Mixes::kNoTrouble]);
    std::optional<Forced> first, second;
    if (dice.uniform() < any) first = pick_forced(dice);
    if (first && dice.uniform() < kSecond) second = pick_forced(dice);
    double one = 0, two = 0;
    for (std::size_t t = 0; t < troubles_.size(); ++t) {
      std::optional<std::size_t> tail;
      if (second && second->trouble == t) tail = second->tail;
      if (first && first->trouble == t) tail = first->tail;
      const double favour = troubles_[t].add_episode(tail);
      if (weights_[t] == 0) continue;
      const double own = cast_->troubles[t].share * favour / all_weights_;
      // A trouble that is picked twice is forced once.
      two += own * (2 * one + weights_[t] / all_weights_);
      one += own;
    }
    favour_.push_back(1 - any + any * ((1 - kSecond) * one + kSecond * two));
    ways_.push_back(first ? cast_->troubles[first->trouble].forced->first_way + first->tail
                          : Mixes::kNoTrouble);
  }

  const Cast* cast_;
  Mixes* mixes_;
  std::array<double, 3> weathers_{};  // their chances
  std::vector<double> weights_;       // of the troubles
  double all_weights_ = 0;
  std::vector<std::size_t> ways_;  // by episode: in the mix of troubles
  LinkScript::Run run_;
  std::vector<TroubleScript> troubles_;
  std::deque<LinkScript> links_;
  std::vector<double> favour_;  // by episode: of its troubles
};

}  // namespace

Weighed run_episodes(const sim::PreparedWorld& world,
                     const std::vector<scenario::JudgedSetting>& settings, const Cast& cast,
                     const Episodes& episodes, std::uint32_t replication, Mixes& mixes,
                     const std::vector<double>& urgency) {
  SteeredRun run(cast, episodes, mixes, {world.scenario().seed, replication});
  const qos::Tally tally =
      sim::run_steered(world, settings, {replication, cast.sender, cast.sender + 1}, &run);
  run.settle();
  const double months =
      episodes.slot.seconds() * static_cast<double>(episodes.count) / units::kSecondsPerMonth;
  Weighed out;
  out.monthly.resize(tally.rows.size());
  out.pair_rows = tally.pair_rows;
  for (std::size_t row = 0; row < tally.rows.size(); ++row) {
    const double pairs = row < tally.pair_rows ? static_cast<double>(cast.monitors) : 1;
    // In whole runs of a pair. Rounding drops the moments before a first heartbeat.
    const double unheard = static_cast<double>(tally.rows[row].batches.front().unknown_ns) /
                           static_cast<double>(episodes.whole_run().ns);
    out.heard.push_back(1 - std::round(unheard) / pairs);
    for (const qos::Mistake& alarm : tally.first_mistakes.of(row)) {
      const double monthly = run.weight_at(alarm.start) / (months * pairs);
      out.monthly[row][static_cast<std::size_t>(alarm.cause)] += monthly;
      if (monthly > 0 && row < urgency.size())
        run.blame(alarm.start, monthly * monthly * urgency[row]);
      ++out.alarms;
    }
  }
  return out;
}

}  // namespace flatline::rare
