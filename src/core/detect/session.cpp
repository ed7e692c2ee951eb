// Sessions and leases: silence ends them on a grid, and then for good or until the next.

#include <algorithm>

#include "detect/family_of.hpp"
#include "detect/family_of_each.hpp"
#include "detect/own_clock.hpp"

namespace flatline::detect {
namespace {

/// The timeout as the server grants it.
Duration granted(const SettingReader& setting) {
  Duration timeout = setting.duration("timeout");
  if (const auto least = setting.optional_duration("min_timeout")) {
    timeout = std::max(timeout, *least);
  }
  if (const auto most = setting.optional_duration("max_timeout")) {
    timeout = std::min(timeout, *most);
  }
  return timeout;
}

/// Remembers the last touch, of a session that reopens.
class Session {
 public:
  /// Bucketed: whole ticks of the timeout, and the rest that moves the touch before it is rounded.
  struct Rule {
    explicit Rule(const SettingReader& setting) {
      if (setting.choice("expiry") != "bucketed") return;
      tick_ms = whole_milliseconds(setting.duration("tick"));
      rest_ms = whole_milliseconds(granted(setting)) % tick_ms;
    }
    bool operator==(const Rule&) const = default;

    std::int64_t tick_ms = 0;  ///< 0: plain.
    std::int64_t rest_ms = 0;
  };

  explicit Session(const SettingReader& /*setting*/) {}
  bool operator==(const Session&) const = default;

  void beat(LocalInstant now, const Observation& /*observation*/) { last_ = now; }
  void reset() { last_ = LocalInstant::never(); }
  [[nodiscard]] LocalInstant view() const { return last_; }

  void resume(LocalInstant now, std::int64_t /*passed*/) { last_ = now; }
  [[nodiscard]] static Duration rounding(const Rule& rule) { return milliseconds(rule.tick_ms); }
  template <typename Use>
  void corners(const Range& /*gaps*/, Use use) const {
    use(LocalInstant{});
  }

  [[nodiscard]] static LocalInstant line(LocalInstant last, const Rule& rule) {
    if (rule.tick_ms == 0 || last == LocalInstant::never()) return last;
    const std::int64_t ticks = floor_div(whole_milliseconds(last) + rule.rest_ms, rule.tick_ms);
    return at_millisecond(ticks * rule.tick_ms);
  }
  /// The product rounds up to the next tick, and one more if it is on one already.
  [[nodiscard]] static Duration shift(const SettingReader& setting) {
    const Rule rule(setting);
    const Duration timeout = granted(setting);
    if (rule.tick_ms == 0) return timeout;
    return milliseconds(whole_milliseconds(timeout) - rule.rest_ms + rule.tick_ms);
  }

 private:
  LocalInstant last_ = LocalInstant::never();
};

/// A session that stays closed: a heartbeat counts only if it has not expired.
class ClosingSession : public Session {
 public:
  explicit ClosingSession(const SettingReader& setting) : Session(setting), ties_(setting.ties()) {}

  [[nodiscard]] bool suspected(LocalInstant deadline, LocalInstant now) const {
    return is_late(now, deadline, ties_);
  }
  void beat(LocalInstant now, const Observation& observation, bool suspected) {
    if (!suspected) Session::beat(now, observation);
  }

 private:
  Ties ties_;
};

}  // namespace

std::optional<OwnClock> own_clock_of(const DetectorInfo& info, const Setting& setting) {
  const SettingReader reader(info, setting);
  if (info.name != "session" || info.of_team() || reader.choice("expiry") != "bucketed") return {};
  OwnClock clock{reader.duration("tick"), {}};
  // A plain session that stays closed would ignore a heartbeat between its timeout and the tick.
  if (reader.choice("after_expiry") == "closed") return clock;
  const auto expiry = std::ranges::find(info.parameters, "expiry", &ParameterInfo::name);
  clock.without_ticks.emplace(setting)[static_cast<std::size_t>(expiry - info.parameters.begin())] =
      std::string("plain");
  return clock;
}

Entry session_entry() {
  Entry entry = entry_for<FamilyOf<Session>>("session");
  entry.info.summary =
      "A session or lease that is renewed by heartbeats and replies; failed probes change nothing.";
  entry.info.notes =
      "Bucketed, as in ZooKeeper, it expires at a whole tick of the monitor's clock: later than "
      "the timeout after the last renewal, by at most one tick. Plain, it expires exactly at the "
      "timeout.";
  entry.info.source =
      "Apache ZooKeeper 3.9.5, server/ExpiryQueue.java and SessionTrackerImpl.java; zoo_sample.cfg";
  entry.parameters = {
      Parameter::duration(
          "timeout", "Session timeout as granted, or the length of the lease (sessionTimeout).")
          .dial()
          .from(kOneMillisecond)
          .rule(),
      Parameter::choice(
          "expiry", {"bucketed", "plain"},
          "Whether it expires at a whole tick, in whole milliseconds, or exactly at the timeout.")
          .by_default(std::string("bucketed"))
          .rule(),
      Parameter::duration("tick", "Width of a bucket, in whole milliseconds (tickTime).")
          .from(kOneMillisecond)
          .by_default(seconds(2))
          .rule(),
      Parameter::duration("min_timeout",
                          "A client that asks for less gets this (minSessionTimeout; two ticks "
                          "unless the server says otherwise); no limit if absent.")
          .from(kOneMillisecond)
          .may_be_absent()
          .rule(),
      Parameter::duration("max_timeout",
                          "A client that asks for more gets this (maxSessionTimeout; 20 ticks "
                          "unless the server says otherwise); no limit if absent.")
          .from(kOneMillisecond)
          .may_be_absent()
          .rule(),
      Parameter::choice("after_expiry", {"reopen", "closed"},
                        "Whether the next heartbeat opens a new session, or the process stays "
                        "expired until it restarts.")
          .by_default(std::string("reopen"))
          .kind()};
  entry.info.resolution = milliseconds(1);
  entry.make = [](const Order& order) {
    return order.reader(0).choice("after_expiry") == "closed"
               ? make<FamilyOfEach<ClosingSession>>(order)
               : make<FamilyOf<Session>>(order);
  };
  return entry;
}

}  // namespace flatline::detect
