#include "known_worlds.hpp"

#include "flatline/scenario/target.hpp"

namespace flatline::study::known {
namespace {

World asked(const std::string& name, int nodes, double interval, const Link& link,
            const std::vector<KnownFault>& troubles, const std::string& at_most,
            const std::vector<double>& timeouts = {}, double within = 0) {
  return {name, nodes, interval, link, troubles, at_most, timeouts, within};
}

std::vector<double> multiples(double interval, int first, int last) {
  std::vector<double> out;
  for (int k = first; k <= last; ++k) out.push_back(k * interval);
  return out;
}

// A switch that many nodes share and that fails every few weeks.
std::vector<World> switches() {
  const double week = 7 * kDay;
  return {
      asked("a switch of 100 nodes fails every three weeks", 100, 1, steady(),
            {cuts(3 * week, exponential(30))}, "0.5/month"),
      asked("a switch of 100 nodes is restarted every two weeks", 100, 1, steady(),
            {cuts(2 * week, always(45))}, "1/month"),
      asked("a switch of 300 nodes fails every month", 300, 1, steady(),
            {cuts(kMonth, lognormal(30, 1))}, "10/week per cluster"),
      asked("a switch of 40 nodes fails every ten days", 40, 5, steady(),
            {cuts(10 * kDay, between(10, 120))}, "0.78/month"),
      asked("a switch holds back what 100 nodes send", 100, 1, steady(),
            {hold_ups(2 * week, lognormal(5, 1))}, "0.4/month"),
      asked("no timeout outlasts a switch in time", 100, 1, steady(), {cuts(2 * week, always(600))},
            "1/month", {}, 30),
  };
}

// A backup that stops each node now and then.
std::vector<World> stopped_by_backups() {
  return {
      asked("a backup every week", 10, 1, steady(), {backups(7 * kDay, always(30))}, "1/month"),
      asked("a backup every day", 20, 1, steady(), {backups(kDay, always(8))}, "5/month"),
      asked("a backup every three days, long or short", 5, 2, steady(),
            {backups(3 * kDay, between(20, 40))}, "3/month"),
      asked("a backup of all nodes at two o'clock", 50, 1, steady(), {nightly(12)}, "6/month"),
      asked("a backup every month", 1, 5, steady(), {backups(kMonth, always(60))}, "0.3/month"),
      asked("no timeout outlasts a backup in time", 10, 1, steady(),
            {backups(7 * kDay, always(30))}, "2/month", {}, 10),
  };
}

// Rare times in which much is lost.
std::vector<World> bad_hours() {
  return {
      asked("one bad hour a month", 1, 1, bad_times(kMonth, kHour, 0.5, Whose::own), {},
            "36/month"),
      asked("a bad evening every three weeks", 1, 1,
            bad_evenings(21 * kDay, 3 * kHour, 0.4, Whose::own), {}, "20/month"),
      asked("one bad hour a month for 100 nodes", 100, 1,
            bad_times(kMonth, kHour, 0.3, Whose::shared), {}, "3/month"),
      asked("half a bad hour a week for ten nodes", 10, 1,
            bad_evenings(7 * kDay, kHour / 2, 0.6, Whose::shared), {}, "22/month"),
      asked("two bad hours in ten days, and single losses", 5, 1,
            bad_times(10 * kDay, 2 * kHour, 0.2, Whose::own, 0.001), {}, "10/month"),
      asked("ten very bad minutes every two weeks", 20, 2,
            bad_times(14 * kDay, 10 * kMinute, 0.8, Whose::shared), {}, "1.9/month"),
  };
}

// Timeouts that are whole multiples of the interval, so that heartbeats come at their deadline. A
// search must not rely on that.
std::vector<World> ties() {
  return {
      asked("1 % lost, whole seconds", 1, 1, steady(0.01), {}, "20/month", multiples(1, 2, 10)),
      asked("5 % lost, steps of five seconds", 10, 5, steady(0.05), {}, "10/month",
            multiples(5, 2, 12)),
      asked("10 % lost twice a second", 1, 0.5, steady(0.1), {}, "100/month"),
      asked("2 % lost every ten seconds", 3, 10, steady(0.02), {}, "0.5/month"),
      asked("short cuts, steps of five seconds", 5, 5, steady(), {cuts(2 * kDay, exponential(10))},
            "1.9/month", multiples(5, 2, 20)),
      asked("cuts of a minute, steps of ten seconds", 30, 10, steady(),
            {cuts(5 * kDay, always(60))}, "1/month", multiples(10, 2, 15)),
  };
}

// Frequent short troubles beside rare long ones.
std::vector<World> two_rates() {
  return {
      asked("short pauses, and a long cut a month", 1, 1, steady(),
            {pauses(10 * kMinute, exponential(0.3)), cuts(kMonth, exponential(120))}, "10/month"),
      asked("short pauses of 100 nodes, and an hour without their switch", 100, 1, steady(),
            {pauses(2 * kMinute, lognormal(0.1, 1)), cuts(45 * kDay, always(kHour))}, "2/month"),
      asked("long pauses of 100 nodes, and an hour without their switch", 100, 60, steady(),
            {pauses(2 * kDay, exponential(120)), cuts(45 * kDay, always(kHour))}, "1/month"),
      asked("single losses, and a backup every week", 10, 1, steady(0.01),
            {backups(7 * kDay, always(20))}, "5/month"),
      asked("hourly pauses, and a backup every week", 10, 1, steady(),
            {pauses(kHour, lognormal(0.5, 0.8)), backups(7 * kDay, always(15))}, "6/month"),
      asked("slow messages, and a cut every three weeks", 20, 1, slow(0.1),
            {cuts(21 * kDay, exponential(60))}, "3/month"),
      asked("daily pauses amid losses", 5, 10, steady(0.05), {pauses(kDay, exponential(10))},
            "1/month"),
      asked("pauses every two hours amid losses", 10, 1, steady(0.1),
            {pauses(2 * kHour, lognormal(1, 1))}, "25/month"),
  };
}

// Many nodes, counted alone or together.
std::vector<World> many_nodes() {
  return {
      asked("50 nodes pause every day", 50, 1, steady(), {pauses(kDay, exponential(2))},
            "10/week per cluster"),
      asked("200 nodes pause every ten days", 200, 1, steady(),
            {pauses(10 * kDay, lognormal(1, 1.2))}, "5/week per cluster"),
      asked("four hosts of five nodes pause", 20, 1, steady(),
            {pauses_of_hosts(5 * kDay, exponential(5))}, "3/week per cluster"),
      asked("the monitor of 30 nodes pauses", 30, 1, steady(),
            {pauses_of_monitor(kDay, lognormal(1, 1))}, "1/month"),
      asked("17 nodes pause and send nothing late", 17, 2, steady(),
            {pauses_that_skip(12 * kHour, exponential(3))}, "2/week per cluster"),
      asked("a node hangs for a minute every two months", 1, 1, steady(),
            {pauses(60 * kDay, exponential(60))}, "0.1/month"),
      asked("one false alarm in ten months", 1, 1, steady(), {pauses(kDay, exponential(1))},
            "0.1/month"),
      asked("500 nodes with short pauses", 500, 2, steady(),
            {pauses(6 * kHour, lognormal(0.5, 0.7))}, "1/month per cluster"),
  };
}

}  // namespace

double World::monthly(double timeout) const {
  constexpr double kSpread = 1e-6;
  // Listed timeouts have the figures of a sweep, in which a heartbeat at its deadline is in time.
  const double surely = timeouts.empty() ? timeout - kSpread : timeout + kSpread;
  if (surely < interval) return std::numeric_limits<double>::infinity();
  double sum = link.monthly(interval, surely);
  for (const KnownFault& trouble : troubles) sum += trouble.monthly({interval, link.loss}, surely);
  return sum;
}

double World::allowed() const {
  const scenario::Target target = scenario::parse_at_most(at_most).value();
  return target.of_cluster() ? target.most * (30.0 / 7) / nodes : target.most;
}

double World::best_timeout() const {
  const double most = allowed();
  for (const double timeout : timeouts) {
    if (monthly(timeout) <= most) return timeout;
  }
  double low = interval, high = interval * 4096;
  while (high - low > 1e-5 * high) {
    const double middle = (low + high) / 2;
    (monthly(middle) <= most ? high : low) = middle;
  }
  return high;
}

bool World::can_be_met() const {
  return within == 0 || best_timeout() <= within;
}

std::string World::scenario() const {
  std::string faults, push, choice;
  for (const KnownFault& trouble : troubles) {
    faults += (faults.empty() ? "" : ",") + trouble.fault;
    push += trouble.push;
  }
  for (const double timeout : timeouts) choice += (choice.empty() ? "" : ",") + quoted(timeout);
  const std::string hosts = faults.find(R"("places":"host")") == std::string::npos
                                ? ""
                                : R"("places":{"host":{"of":"node","size":5}},)";
  return R"({"name":"t","nodes":{"node":)" + std::to_string(nodes) + R"(,"monitor":1},)" + hosts +
         R"("link":)" + link.text +
         R"(,"watch":{"push":{"from":"node","to":"monitor","interval":)" + quoted(interval) + push +
         R"(}},"faults":[)" + faults +
         R"(],"detectors":[{"fixed_timeout":{"timeout":"10s"}}],"duration":"1d")" +
         (choice.empty() ? "" : R"(,"sweep":{"timeout":[)" + choice + "]}") + "}";
}

const std::vector<World>& worlds() {
  static const std::vector<World> all = [] {
    std::vector<std::vector<World>> kinds{switches(), stopped_by_backups(), bad_hours(),
                                          ties(),     two_rates(),          many_nodes()};
    std::vector<World> out;
    for (const std::vector<World>& kind : kinds) out.insert(out.end(), kind.begin(), kind.end());
    return out;
  }();
  return all;
}

}  // namespace flatline::study::known
