// Patroni 3.0.2 on etcd (tests/data/trials/patroni.json.gz): a lease with ttl 30 s that its holder
// renews every 10 s, and gives up when it has not reached etcd for another 10 s.

#include <algorithm>
#include <string>

#include "support/leases.hpp"
#include "trials.hpp"

using namespace flatline;
using namespace flatline::test;

namespace {

constexpr Duration kPrimaryFailsEvery = minutes(2);
constexpr std::int64_t kPrimaryFailures = 1000;

protocol::LeaseSettings patroni(Duration promotion) {
  protocol::LeaseSettings lease;
  lease.ttl = seconds(30);
  lease.renew_every = seconds(10);
  lease.give_up_after = seconds(20);
  lease.tells_when_free = true;
  lease.promotion = promotion;
  return lease;
}

/// Two members in turn, so that after the first time it is always the primary that fails, at any
/// moment between two renewals.
struct Failures {
  explicit Failures(Duration promotion)
      : world(lease_world(patroni(promotion), 2, 1, kPrimaryFailsEvery * (kPrimaryFailures + 1))) {}
  static Duration at(std::int64_t i) {
    return kPrimaryFailsEvery * i + Duration{i * i * 618'033'989 % 10'000'000'000} + minutes(1);
  }
  [[nodiscard]] NodeId primary(std::int64_t i) const {
    return world.push.from[static_cast<std::size_t>(i % 2)];
  }
  void crash() {
    for (std::int64_t i = 0; i < kPrimaryFailures; ++i) {
      world::ScheduledCrash crash;
      crash.node = primary(i);
      crash.at = at(i);
      crash.recover_after = minutes(1);
      world.world.faults.scheduled_crashes.push_back(crash);
    }
  }
  void cut_off() {
    for (std::int64_t i = 0; i < kPrimaryFailures; ++i) {
      world::ScheduledPartition cut;
      cut.sides = {{primary(i)}, {world.push.from.back()}};
      cut.at = at(i);
      cut.length = minutes(1);
      world.world.faults.scheduled_partitions.push_back(cut);
    }
  }

  scenario::Scenario world;
};

/// Seconds from each failure until the old primary stopped, and until the new one served.
struct Changes {
  std::vector<double> stopped, served;
};
Changes changes_in(const scenario::Scenario& world) {
  const std::vector<Service> services = test::services(world);
  CHECK(longest_overlap(world, services) <= 0);
  Changes out;
  for (std::size_t i = 1; i < services.size(); ++i) {
    CHECK(services[i].by != services[i - 1].by);
    const auto trial =
        static_cast<std::int64_t>(services[i].begin / kPrimaryFailsEvery.seconds() - 0.5);
    const double failed = Failures::at(trial).seconds();
    out.stopped.push_back(services[i - 1].end - failed);
    out.served.push_back(services[i].begin - failed);
  }
  CHECK(out.served.size() >= kPrimaryFailures - 1);
  return out;
}

/// What was measured from each failure, and the same from the last renewal before it.
struct Measured {
  std::vector<double> after_failure, after_renewal;
};
Measured measured_of(std::string_view failure, const char* what) {
  Measured out;
  const golden::Json all = golden::load("trials/patroni.json.gz");
  for (const golden::Json& trial : all.at("trials")) {
    // The host had stood still, and etcd kept its leases for too long.
    if (trial.at("after_pause_s") < 150 || trial.at("failure") != failure) continue;
    out.after_failure.push_back(trial.at(what).get<double>() / 1000);
    out.after_renewal.push_back(out.after_failure.back() -
                                trial.at("renewed_ms").get<double>() / 1000);
  }
  return out;
}

/// Who fails just after a renewal leaves its whole lease: of that the moments of the trials have no
/// part. The longest of a thousand simulated times is held against it.
void check_whole(const std::vector<double>& simulated, const Measured& real) {
  const double longest = *std::max_element(simulated.begin(), simulated.end());
  const double whole = golden::times_of(real.after_renewal).mean;
  // A primary gives up its last try to reach etcd up to 0.6 s early.
  CHECK(std::abs(longest - whole) <= 0.03 * whole);
}

}  // namespace

TEST_CASE("Patroni: when another primary takes writes") {
  // etcd notices up to 0.5 s late that a key has expired, and PostgreSQL is promoted in 0.1 s. Who
  // wants to lead asks the old primary first, and waits 2 s for it if it is silent.
  for (const auto& [failure, promotion] :
       {std::pair("killed", milliseconds(400)), std::pair("silent", milliseconds(2400))}) {
    INFO(failure);
    Failures failures(promotion);
    failures.crash();
    const std::vector<double> served = changes_in(failures.world).served;
    const Measured real = measured_of(failure, "written_ms");
    check_whole(served, real);
    // Ten and 18 moments between two renewals tell the mean to 0.7 and 0.9 s of some 25.
    golden::check_times(golden::times_of(served), golden::times_of(real.after_failure), 0.1);
  }
}

TEST_CASE("Patroni: a primary that is cut off from etcd stops long before another one serves") {
  Failures failures(milliseconds(400));
  failures.cut_off();
  const Changes changes = changes_in(failures.world);
  check_whole(changes.served, measured_of("cut", "written_ms"));
  check_whole(changes.stopped, measured_of("cut", "stopped_ms"));
  // To the primary it is the same if etcd itself is gone.
  check_whole(changes.stopped, measured_of("store down", "stopped_ms"));
}
