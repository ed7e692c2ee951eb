#include "systems/troubles.hpp"

#include <cmath>

#include "base/text.hpp"
#include "scenario/node.hpp"
#include "support/catch.hpp"
#include "systems/system.hpp"

namespace {

namespace systems = flatline::systems;

double seconds_in(const flatline::scenario::Node* time) {
  return flatline::parse_duration(time->text).value().seconds();
}

// How many stops of one node outlast `length_s` in a second.
double rate_beyond(const systems::System& system, double length_s) {
  const auto root = flatline::scenario::parse_node(system.scenario(), "").value();
  double rate = 0;
  for (const auto& fault : root.find("faults")->members) {
    const auto* stall = fault.value.find("stall");
    if (stall == nullptr) continue;
    const auto* law = stall->find("length")->find("lognormal");
    double share = 0;
    if (law == nullptr) {
      share = seconds_in(stall->find("length")) > length_s ? 1 : 0;
    } else {
      const double z = std::log(length_s / seconds_in(law->find("median"))) /
                       flatline::parse_number(law->find("sigma")->text).value();
      share = std::erfc(z / std::sqrt(2.0)) / 2;
    }
    rate += share / seconds_in(stall->find("mean_time_between"));
  }
  return rate;
}

std::string refusal_of(const char* text) {
  return systems::parse_silence(text).problems().front().text();
}

}  // namespace

TEST_CASE("rougher machines stop more often at every length, in every product") {
  for (const std::string& name : systems::System::names()) {
    const auto system = systems::System::find(name).value();
    REQUIRE(system.machines() == systems::Machines::usual);
    for (const double length_s : {0.001, 0.05, 0.3, 2.0, 10.0, 44.0, 46.0, 300.0, 1e4}) {
      INFO(name << " " << length_s);
      const double usual = rate_beyond(system, length_s);
      CHECK(rate_beyond(system.on(systems::Machines::calm), length_s) < usual);
      CHECK(usual < rate_beyond(system.on(systems::Machines::rough), length_s));
    }
  }
}

TEST_CASE("own pauses replace the machines, and leave the product's own silence") {
  const auto kubernetes = systems::System::find("kubernetes").value();
  const auto own = kubernetes.with({{"pause_every", "1h"}, {"hang", "100s"}}).value();
  CHECK_FALSE(own.machines());
  CHECK(own.own_silence().value_or(systems::Silence{}).length == flatline::seconds(100));
  // Half of the hourly pauses, and a hang every 90 days.
  CHECK(std::abs(rate_beyond(own, 0.5) * 3600 - 0.5 - 1.0 / (90 * 24)) < 1e-9);
  CHECK_FALSE(own.with("machines", "calm").ok());
  CHECK_FALSE(systems::System::find("etcd").value().own_silence());
}

TEST_CASE("a silence is a time or a name") {
  const auto& all = systems::silences();
  for (std::size_t i = 1; i < all.size(); ++i)
    CHECK(std::pair(all[i - 1].is_cut, all[i - 1].length) <
          std::pair(all[i].is_cut, all[i].length));
  CHECK(systems::parse_silence("vMotion").value().length == flatline::milliseconds(500));
  CHECK(systems::parse_silence("lacp").value().is_cut);
  CHECK(systems::parse_silence("1m30s").value().length == flatline::seconds(90));
  CHECK(refusal_of("10").find("10s") != std::string::npos);
  CHECK(refusal_of("0s").find("above 0s") != std::string::npos);
  CHECK(refusal_of("azure").find("azure-migration, azure-maintenance") != std::string::npos);
  CHECK(refusal_of("vmotoin").find("\"vmotion\"") != std::string::npos);
}
