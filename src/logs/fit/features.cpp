#include "fit/features.hpp"

#include <algorithm>
#include <cmath>
#include <string_view>

#include "base/text.hpp"
#include "fit/prepared.hpp"

namespace flatline::fit {
namespace {

std::string percent(double share) {
  return format_number(100 * share, 3) + " %";
}

class Checker {
 public:
  explicit Checker(TraceFit& out) : out_(out) {}

  void check() {
    check_leaps();
    check_grid();
    check_delay();
    check_independence();
    check_order();
    check_loss();
    check_stalls("stalls of the sender", out_.sender);
    if (out_.way) check_stalls("hold-ups on the way", *out_.way);
    if (out_.monitor) check_stalls("stalls of the monitor", *out_.monitor);
  }

 private:
  void test(std::string name, double p_value, const std::string& found) {
    out_.features.push_back(tested(std::move(name), p_value, found));
  }
  void state(std::string name, bool holds, std::string found, bool is_made_up_for = false) {
    out_.features.push_back(
        {std::move(name), holds, std::nullopt, std::move(found), is_made_up_for});
  }

  void check_grid() {
    if (!out_.free_running) {
      state("heartbeats keep to a grid", true,
            "every " + rough_duration(out_.interval) + (out_.nominal ? "" : ", as measured"));
      return;
    }
    state("heartbeats keep to a grid", false,
          "each interval starts at the last send; the model draws each gap, evenly spread by " +
              percent(out_.jitter_ratio),
          true);
  }

  void check_delay() {
    if (out_.shown == Shown::nothing) {
      state("the delay follows a law", true, "not known, the recording has no delays");
      return;
    }
    if (out_.law.families.empty()) {
      state("the delay follows a law", true,
            "too few heartbeats to tell, the recorded delays are drawn");
      return;
    }
    out_.features.push_back(law_feature("the delay follows a law", out_.law, "heartbeats"));
  }

  void check_independence() {
    const RankCorrelation& found = out_.correlation;
    if (!found.p_value || out_.shown == Shown::nothing) return;
    Feature feature = tested("successive delays are independent", *found.p_value, found.text());
    feature.holds = !out_.delays_depend;
    feature.is_made_up_for = out_.law.recorded;
    if (out_.delays_depend && out_.law.recorded) {
      feature.found += "; the recorded delays are drawn in stretches of " +
                       rough_duration(out_.stretch) + ", so that slow times stay together";
    }
    out_.features.push_back(std::move(feature));
  }

  // Whether independent delays would overtake each other more often than these did.
  void check_order() {
    const double expected = expected_overtakings(out_.delays, out_.interval);
    // Recorded delays bring their order with them, and what was held up is let go in any.
    out_.fifo = expected >= 5 && out_.reordered == 0 && !out_.law.recorded;
    const auto seen = static_cast<double>(out_.reordered);
    const bool holds = out_.fifo || out_.law.recorded || (out_.way && out_.way->seen > 0) ||
                       std::abs(seen - expected) <= 4 * std::sqrt(expected + 1) + 1;
    state("order of arrival", holds,
          std::to_string(out_.reordered) + " overtaken, independent delays give about " +
              format_number(expected, 3) + (out_.fifo ? "; the model keeps the order (fifo)" : ""));
  }

  void check_loss() {
    if (!out_.loss || out_.loss->probability.value == 0) return;
    const LossFit& loss = *out_.loss;
    const std::string law = loss.choose_bursts ? "Gilbert-Elliott" : "independent loss";
    const std::string seen =
        std::to_string(loss.lost) + " of " + std::to_string(loss.sent) + " lost";
    test("lengths of loss bursts", loss.burst_p_value, law + ", " + seen);
    test("gaps between losses", loss.gap_p_value, law + ", " + seen);
  }

  void check_stalls(const std::string& name, const StallPart& stalls) {
    if (stalls.seen == 0) return;
    const std::string seen = std::to_string(stalls.seen) + " that made a heartbeat later than " +
                             rough_duration(stalls.threshold);
    test(name + ": come at random", stalls.dispersion_p_value,
         seen + (!stalls.in_delays ? ""
                 : stalls.dispersion_p_value < kLeastPValue
                     ? ", in clusters: they are drawn with the delays"
                     : ": they are drawn with the delays"));
    out_.features.back().is_made_up_for = stalls.in_delays;
  }

  void check_leaps() {
    for (const Leap& leap : out_.leaps) {
      const std::string size = rough_duration(Duration{std::abs(leap.size_ns)});
      const std::string when = rough_duration(leap.after) + " after the first heartbeat";
      if (leap.of == Leap::Of::way) {
        state("the way stays the same", false,
              "heartbeats take " + size + (leap.size_ns > 0 ? " more" : " less") + " from " + when +
                  " on: another route, no clock that was set");
        continue;
      }
      state("no clock was set", false,
            "the " + std::string(name_of(leap.of)) + " was set " +
                (leap.size_ns > 0 ? "forward" : "back") + " by " + size + ", " + when +
                "; taken out" +
                (leap.of == Leap::Of::receiver_clock
                     ? ". Or the way became another one: two clocks cannot tell"
                     : ""),
            leap.of != Leap::Of::receiver_clock);
    }
  }

  TraceFit& out_;
};

}  // namespace

std::string_view name_of(Leap::Of of) {
  switch (of) {
    case Leap::Of::receiver_clock:
      return "receiver's clock";
    case Leap::Of::sender_clock:
      return "sender's clock";
    case Leap::Of::clock:
      return "clock of both time stamps";
    case Leap::Of::way:
      return "way";
    default:
      return "arrivals' clock";
  }
}

Feature tested(std::string name, double p_value, const std::string& found) {
  const std::string p = p_value < 1e-4 ? "p < 0.0001" : "p = " + format_number(p_value, 2);
  return {std::move(name), p_value >= kLeastPValue, p_value, found + ", " + p};
}

Feature law_feature(std::string name, const DrawnLaw& law, const std::string& things) {
  const LawFit& best = law.families.front();
  const Goodness& goodness = best.goodness;
  Feature feature =
      tested(std::move(name), goodness.p_value,
             std::string(name_of(best.law.family)) + " fits best, its rates of late " + things +
                 " are off by at most " + percent(goodness.rate_error));
  feature.holds = goodness.rates_match;
  feature.is_made_up_for = law.recorded;
  if (law.too_far) feature.found += "; it goes far beyond the record, which is drawn instead";
  return feature;
}

void check_features(TraceFit& out) {
  out.features.clear();
  Checker(out).check();
}

}  // namespace flatline::fit
