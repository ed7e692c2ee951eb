// The ladder: the sequence of round settings, from short to long, that a search tries.

#include <algorithm>
#include <cmath>

#include "base/round_numbers.hpp"
#include "systems/product.hpp"

namespace flatline::systems {
namespace {

using Values = std::vector<std::optional<double>>;

constexpr double kSecondNs = 1e9;

// The round amounts from `from` to `to` that the product can be given, ascending.
std::vector<double> round_amounts(Unit unit, double from, double to) {
  constexpr int kLastOfAllWhole = 16;
  from = std::max(from, step_of(unit));
  std::vector<double> out;
  if (is_time(unit)) {
    for (const double seconds : round_times(from / kSecondNs, to / kSecondNs))
      out.push_back(std::round(seconds * kSecondNs));
  } else {
    out = round_numbers(from, to);
    for (int whole = 1; whole <= kLastOfAllWhole; ++whole) out.push_back(whole);
    std::ranges::sort(out);
    out.erase(std::unique(out.begin(), out.end()), out.end());
  }
  std::erase_if(out,
                [&](double one) { return one < from || one > to || rounded(unit, one) != one; });
  return out;
}

double round_down(Unit unit, double amount) {
  const std::vector<double> below = round_amounts(unit, amount / 2, amount);
  return below.empty() ? amount : below.back();
}

class Ladder {
 public:
  Ladder(const Product& product, std::size_t release, const Values& start,
         const std::vector<std::string>& held)
      : product_(product),
        release_(release),
        start_(start),
        held_(held),
        now_(product, release, start),
        dial_(product.stand_in && start[*product.stand_in] ? *product.stand_in
                                                           : product.dial_place) {}

  [[nodiscard]] std::size_t dial() const { return dial_; }
  [[nodiscard]] bool may_move(std::size_t fact) const {
    return fact == dial_ || std::ranges::count(held_, product_.facts[fact].name) == 0;
  }

  // The steps on one side of the start, the nearest first.
  [[nodiscard]] std::vector<Values> side(bool is_longer) const {
    std::vector<Turn> turns = is_longer ? product_.turns.longer : product_.turns.shorter;
    turns.push_back({dial_, {end_of_dial(is_longer), std::nullopt}});
    std::vector<Values> out;
    Values state = start_;
    for (const Turn& turn : turns) {
      if (!may_move(turn.fact)) continue;
      const double from = Settings(product_, release_, state).granted(turn.fact);
      for (const double amount : between(turn.fact, from, now_.amount(turn.amount), is_longer)) {
        Values next = state;
        next[turn.fact] = amount;
        // Keep the user's other values for as long as the product accepts them.
        auto step = completed(next, is_longer, false);
        if (!step) step = completed(next, is_longer, true);
        if (!step) continue;
        state = std::move(next);
        if (differ(*step, out.empty() ? start_ : out.back())) out.push_back(std::move(*step));
      }
    }
    return out;
  }

 private:
  [[nodiscard]] double end_of_dial(bool is_longer) const {
    constexpr double kShorter = 100, kLonger = 1000, kDay = 86400 * kSecondNs;
    const double now = now_.granted(dial_), usual = now_.usual(dial_);
    if (!is_longer) return std::min(now, usual) / kShorter;
    const double end = std::max(now, usual) * kLonger;
    return is_time(product_.facts[dial_].unit) ? std::min(end, std::max(kDay, 2 * now)) : end;
  }

  // The round amounts after `from`, through `to`. For the dial, also its defaults, limits and
  // shipped values.
  [[nodiscard]] std::vector<double> between(std::size_t fact, double from, double to,
                                            bool is_longer) const {
    const Fact& about = product_.facts[fact];
    const double low = is_longer ? from : to, high = is_longer ? to : from;
    std::vector<double> out =
        round_amounts(about.step ? about.finest_unit() : about.unit, low, high);
    if (fact == product_.dial_place) {
      for (const Quantity& usual : about.usual) out.push_back(now_.amount(usual));
      for (const Bound& bound : about.bounds) {
        if (!bound.at.of && !bound.at.formula && bound.is_allowed &&
            bound.at.value >= step_of(about.unit))
          out.push_back(bound.at.value);
      }
      out.insert(out.end(), product_.shipped_amounts.begin(), product_.shipped_amounts.end());
    }
    std::erase_if(out, [&](double one) { return one == from || one < low || one > high; });
    std::ranges::sort(out);
    if (!is_longer) std::ranges::reverse(out);
    return out;
  }

  // Adjusts the settings that must move with the dial. Nothing if the product would refuse or
  // change the result. `moves_given` allows changes to values that the user set.
  [[nodiscard]] std::optional<Values> completed(Values values, bool is_longer,
                                                bool moves_given) const {
    const auto settings = [&] { return Settings(product_, release_, values); };
    const double dial = settings().asked(dial_);
    for (std::size_t i = 0; i < values.size() && dial != now_.granted(dial_); ++i) {
      const Fact& fact = product_.facts[i];
      if (!fact.follows || (values[i] && !(moves_given && may_move(i)))) continue;
      const double amount = settings().amount(*fact.follows);
      const bool is_plain = amount == dial || amount == settings().usual(i);
      values[i] = is_plain ? amount : round_down(fact.unit, amount);
    }
    for (const auto& [fact, limit] : product_.turns.at_most) {
      double most = round_down(product_.facts[fact].unit, settings().amount(limit));
      if (is_longer) most = std::max(most, now_.granted(fact));
      if (!may_move(fact) || settings().granted(fact) <= settings().amount(limit)) continue;
      values[fact] = std::min(most, settings().granted(fact));
    }
    for (const auto& [fact, limit] : product_.turns.at_least) {
      const double least = settings().amount(limit);
      if (!values[fact] || !may_move(fact) || *values[fact] >= least) continue;
      if (fact == dial_) return std::nullopt;
      values[fact] = least;
    }
    // If the product rounds the dial down to a multiple of another setting, use the rounded value.
    if (moves_given && product_.facts[dial_].step) values[dial_] = settings().granted(dial_);
    const Settings result = settings();
    const bool is_clamped = result.granted(dial_) != result.asked(dial_) ||
                            (!moves_given && result.remarks().size() > now_.remarks().size());
    const double moved = (result.granted(dial_) - now_.granted(dial_)) * (is_longer ? 1 : -1);
    if (is_clamped || moved < 0 || !result.refusals().empty() ||
        !dial_value_of(product_, result.granted(product_.dial_place)).ok())
      return std::nullopt;
    return values;
  }

  [[nodiscard]] bool differ(const Values& a, const Values& b) const {
    const Settings one(product_, release_, a), other(product_, release_, b);
    for (std::size_t i = 0; i < a.size(); ++i) {
      if (one.granted(i) != other.granted(i)) return true;
    }
    return false;
  }

  const Product& product_;
  std::size_t release_;
  const Values& start_;
  const std::vector<std::string>& held_;
  Settings now_;
  std::size_t dial_;  ///< The dial, or the setting that stands in for it.
};

}  // namespace

System System::holding(const std::vector<std::string>& settings) const {
  System out = *this;
  out.held_.insert(out.held_.end(), settings.begin(), settings.end());
  return out;
}

std::vector<std::string> System::turned() const {
  const Ladder ladder(*product_, release_, values_, held_);
  std::vector<std::string> out;
  const auto add = [&](std::size_t fact) {
    const std::string& name = product_->facts[fact].name;
    if (ladder.may_move(fact) && std::ranges::count(out, name) == 0) out.push_back(name);
  };
  const bool is_free = product_->fixed.empty();
  for (std::size_t i = 0; is_free && i < product_->turns.longer.size(); ++i)
    add(product_->turns.longer[i].fact);
  add(ladder.dial());
  for (std::size_t i = 0; is_free && i < product_->turns.shorter.size(); ++i)
    add(product_->turns.shorter[i].fact);
  return out;
}

std::vector<System> System::steps() const {
  if (!product_->fixed.empty()) return {*this};
  const Ladder ladder(*product_, release_, values_, held_);
  std::vector<Values> all = ladder.side(false);
  std::ranges::reverse(all);
  all.push_back(values_);
  for (Values& step : ladder.side(true)) all.push_back(std::move(step));
  std::vector<System> out(all.size(), *this);
  for (std::size_t i = 0; i < all.size(); ++i) out[i].values_ = std::move(all[i]);
  return out;
}

}  // namespace flatline::systems
