#include "conclusion/verdict/limit.hpp"

#include <cmath>

#include "flatline/random/stream.hpp"
#include "support/catch.hpp"

namespace flatline::conclusion {
namespace {

WatchedDays first_days(std::int64_t count) {
  WatchedDays out;
  out.add({}, days(count));
  return out;
}

// Independent alarms, `daily` a day.
class AlarmsAtRandom {
 public:
  AlarmsAtRandom(std::uint64_t seed, double daily) : stream_(seed, 1), daily_(daily) { draw(); }

  const AlarmTally& until(Duration end) {
    for (; next_ < end; draw()) tally_.add(next_, next_);
    return tally_;
  }

 private:
  void draw() {
    const double uniform = (static_cast<double>(stream_.bits(draws_++) >> 11) + 0.5) * 0x1p-53;
    next_ += Duration{std::llround(-std::log(uniform) / daily_ * 86400e9)};
  }

  random::Stream stream_;
  double daily_;
  std::uint64_t draws_ = 0;
  Duration next_{};
  AlarmTally tally_;
};

}  // namespace

TEST_CASE("a proof needs the upper end, and a report the count") {
  CHECK(hold(plain_count(3), 9, Bar::proof) == Verdict::met);  // 0.62 to 8.77
  CHECK(hold(plain_count(3), 8, Bar::proof) == Verdict::undecided);
  CHECK(hold(plain_count(3), 3, Bar::count) == Verdict::met);
  CHECK(hold(plain_count(3), 2, Bar::count) == Verdict::undecided);
  CHECK(hold(plain_count(0), 3, Bar::proof) == Verdict::beyond_evidence);
  CHECK(hold(plain_count(0), 0.9, Bar::count) == Verdict::beyond_evidence);
  Count hidden = plain_count(3);
  hidden.may_be_more = true;
  for (const Bar bar : {Bar::proof, Bar::count}) {
    CHECK(hold(hidden, 100, bar) == Verdict::beyond_evidence);
    CHECK(hold(hidden, 0.6, bar) == Verdict::missed);
  }
}

TEST_CASE("silences that overlap are one event, and chances add up") {
  AlarmTally together, by_chance;
  for (int i = 0; i < 60; ++i) together.add(days(i / 30), days(i / 30) + seconds(9));
  for (int i = 0; i < 120; ++i) by_chance.add(hours(6 * i), hours(6 * i) + seconds(44), 0.4);
  CHECK(std::abs(together.count(first_days(30)).bounds.hi - 30 * plain_count(2).bounds.hi) < 1e-6);
  CHECK(std::abs(by_chance.count(first_days(30)).bounds.hi - plain_count(48).bounds.hi) < 1e-6);
}

TEST_CASE("a bad week widens the interval, but days that nobody watched do not") {
  AlarmTally tally = AlarmsAtRandom(1, 5).until(days(7));
  CHECK_FALSE(tally.has_bad_days(first_days(7)));
  CHECK(tally.has_bad_days(first_days(28)));
  CHECK(tally.count(first_days(28)).bounds.hi > 2 * tally.count(first_days(7)).bounds.hi);
  WatchedDays with_gap = first_days(28);
  with_gap.add(days(7), days(28), -1);
  CHECK_FALSE(tally.has_bad_days(with_gap));
}

TEST_CASE("independent alarms have bad days in fewer than 1 % of the months") {
  for (const double daily : {0.1, 0.5, 1.5, 7.0}) {
    int widened = 0;
    for (std::uint64_t seed = 0; seed < 1000; ++seed)
      widened += AlarmsAtRandom(seed, daily).until(days(30)).has_bad_days(first_days(30)) ? 1 : 0;
    CHECK(widened < 10);
  }
}

TEST_CASE("a truth at the limit passes 100 looks for a proof in at most 6 % of the runs") {
  int at_one_look = 0, at_any_look = 0;
  for (std::uint64_t seed = 0; seed < 600; ++seed) {
    AlarmsAtRandom alarms(seed, 24);
    bool plain = false, guarded = false;
    for (std::int64_t hour = 1; hour <= 100; ++hour) {
      const AlarmTally& tally = alarms.until(hours(hour));
      const auto allowed = static_cast<double>(hour);
      if (hold(tally.count({}), allowed, Bar::proof) != Verdict::met) continue;
      plain = true;
      guarded = guarded || hold(tally.count_at_any_look({}), allowed, Bar::proof) == Verdict::met;
    }
    at_one_look += plain ? 1 : 0;
    at_any_look += guarded ? 1 : 0;
  }
  CHECK(at_one_look > 60);
  CHECK(at_any_look <= 36);
}

}  // namespace flatline::conclusion
