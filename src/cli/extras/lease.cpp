// flatline explain lease.

#include "explain/lease.hpp"

#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "flatline/scenario/target.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr Command kLeaseCommand{
    "explain",
    "tell when the holder of a lease must stop, when another may begin, and what can go wrong",
    "explain lease --ttl TIME [options]",
    "  flatline explain lease --ttl 10s --drift 200ppm --pause p99.9:2s\n"
    "  flatline explain lease --ttl 15s --give-up-after 10s --renew-every 2s\n",
    nullptr};  // explain calls it

[[noreturn]] void refuse(const char* option, const std::string& text, const std::string& expected) {
  fail(kUsage, "--" + std::string(option) + " " + text + ": expected " + expected);
}

Duration time_of(const char* option, const std::string& text, bool may_be_zero) {
  const auto read = parse_duration(text);
  if (!read.ok())
    fail(kUsage, "--" + std::string(option) + " " + text + ": " + read.problems().front().text());
  if (read.value().ns == 0 && !may_be_zero) refuse(option, text, "a time above 0s");
  if (read.value() > days(365)) refuse(option, text, "at most a year");
  return read.value();
}

// "200ppm", "0.1%", "0.001".
double share_of(const char* option, const std::string& text) {
  const auto share = parse_share(text);
  if (!share.ok() || share.value() < 0)
    refuse(option, text, "a part of the whole such as 200ppm or 0.1%");
  if (share.value() >= 1) refuse(option, text, "less than the whole: no lease would be safe");
  return share.value();
}

// "p99.9:2s": one of a thousand is longer. "2s": none is.
study::LeaseRequest::Pause pause_of(const std::string& text) {
  const auto [name, time] = scenario::split_quantile(text);
  if (name.empty()) return {0, time_of("pause", text, true)};
  const auto percent = parse_number(std::string_view(name).substr(1));
  if (name.front() != 'p' || !percent.ok() || percent.value() <= 0 || percent.value() >= 100)
    refuse("pause", text, "a percentile and its length, such as p99.9:2s");
  return {1 - percent.value() / 100, time_of("pause", time, false)};
}

}  // namespace

int lease_command(const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("ttl", takes("TIME"), "how long the lease is granted")(
      "drift", takes("PART"), "largest error of any clock's rate (default: 200ppm)")(
      "pause", takes("TIME"), "how long processes pause: p99.9:2s, or the longest pause")(
      "renew-every", takes("TIME"),
      "time between two renewals (default: three renewals while the lease may be held)")(
      "give-up-after", takes("TIME"),
      "how long after its last granted request the holder stops (default: as late as is safe)")(
      "round-trip", takes("TIME"), "time until a request is answered (default: 10ms)")(
      "loss", takes("PART"), "share of lost messages: 1% (default: none)");
  add_delivery_options(options);
  po::variables_map values;
  if (!parse(kLeaseCommand, arguments, options, {}, values)) return kOk;
  if (!values.contains("ttl"))
    fail(kUsage, "--ttl is missing; usage: flatline " + std::string(kLeaseCommand.usage));
  const Delivery delivery = delivery_of(values);
  const auto given = [&](const char* option, auto&& use) {
    if (values.contains(option)) use(option, option_or(values, option));
  };
  study::LeaseRequest request;
  request.ttl = time_of("ttl", option_or(values, "ttl"), false);
  given("drift", [&](const char* o, const std::string& t) { request.drift = share_of(o, t); });
  given("pause", [&](const char*, const std::string& t) { request.pause = pause_of(t); });
  given("renew-every",
        [&](const char* o, const std::string& t) { request.renew_every = time_of(o, t, false); });
  given("give-up-after",
        [&](const char* o, const std::string& t) { request.give_up_after = time_of(o, t, false); });
  given("round-trip",
        [&](const char* o, const std::string& t) { request.round_trip = time_of(o, t, true); });
  given("loss", [&](const char* o, const std::string& t) { request.loss = share_of(o, t); });
  return deliver(study::explain_lease(request), delivery);
}

}  // namespace flatline::cli
