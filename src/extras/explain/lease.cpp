#include "explain/lease.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "base/months.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "oracle/lease.hpp"

namespace flatline::study {
namespace {

constexpr double kRenewals = 3;  // while a lease may be held, if nothing else is said

// Times that are set: whole milliseconds, or microseconds of a short one.
double step_of(double seconds) {
  return seconds >= 0.1 ? 1e-3 : 1e-6;
}
double rounded_down(double seconds) {
  return std::floor(seconds / step_of(seconds) + 1e-6) * step_of(seconds);
}
double rounded_up_to_tenth(double seconds) {
  const double step = std::pow(10, std::floor(std::log10(seconds)) - 1);
  return std::ceil(seconds / step - 1e-6) * step;
}
std::string as_set(double seconds) {
  return exact_time(seconds, 5);
}
std::string about(double seconds) {
  return exact_time(seconds, 3);
}

/// What is to be set; seconds.
struct LeaseSetting {
  double ttl = 0, renew_every = 0, holding = 0;
};

/// What follows from a request; seconds.
struct Lease {
  double ttl = 0, drift = 0, round_trip = 0, loss = 0, pause = 0;
  double latest = 0;  // the holder has to stop by then
  bool renews_by_default = false;
  double renew_every = 0;
  double holding = 0;  // the holder stops then
  double margin = 0;
  double needed = 0;  // a ttl that would do, also with the pause

  explicit Lease(const LeaseRequest& request)
      : ttl(request.ttl.seconds()),
        drift(request.drift),
        round_trip(request.round_trip.seconds()),
        loss(request.loss),
        pause(request.pause ? request.pause->length.seconds() : 0),
        latest(oracle::longest_holding(ttl, drift)),
        renews_by_default(!request.renew_every),
        renew_every(request.renew_every ? request.renew_every->seconds()
                                        : rounded_down(latest / kRenewals)) {
    const double with_room = oracle::longest_holding(ttl, drift, pause);
    holding = request.give_up_after    ? request.give_up_after->seconds()
              : with_room >= renewed() ? rounded_down(with_room)
                                       : rounded_down(latest);
    margin = oracle::margin_left(ttl, holding, drift);
    needed = rounded_up_to_tenth(needed_for(request));
  }

  // A pause just before a renewal must not use up the lease, and after it there is room for one.
  [[nodiscard]] double needed_for(const LeaseRequest& request) const {
    const double idle = pause + round_trip;
    double least = idle + renew_every;
    if (!request.renew_every)
      least = (idle + pause * (1 - drift) / kRenewals) / (1 - 1 / kRenewals);
    if (request.give_up_after) least = std::max(least, holding);
    return oracle::ttl_needed(least, drift, pause);
  }

  /// As it is, if that is good.
  [[nodiscard]] LeaseSetting advice() const {
    if (is_safe() && can_be_kept() && bears_pause()) return {ttl, renew_every, holding};
    const double renew =
        renews_by_default ? oracle::longest_holding(needed, drift) / kRenewals : renew_every;
    return {needed, rounded_down(renew),
            rounded_down(oracle::longest_holding(needed, drift, pause))};
  }

  /// When the answer to the next renewal is there, after the request of the one before.
  [[nodiscard]] double renewed() const { return renew_every + round_trip; }
  [[nodiscard]] bool is_safe() const { return margin >= 0; }
  [[nodiscard]] bool can_be_kept() const { return holding >= renewed(); }
  [[nodiscard]] bool bears_pause() const { return holding >= renewed() + pause; }
  [[nodiscard]] oracle::Vacancy vacancy() const {
    return oracle::vacancy_after_crash(ttl, renew_every, round_trip, drift);
  }
  [[nodiscard]] double needless_per_month() const {
    return kMonth * oracle::needless_losses(holding, renew_every, round_trip, loss);
  }
};

std::string one_in(double share) {
  return "1 in " + readable_count(std::floor(1 / share + 1e-6));
}

// Pr(a pause of the holder lasts until another may have begun).
double overlaps(const Lease& lease, const LeaseRequest::Pause& pause) {
  if (lease.renew_every > lease.ttl) return 1;
  if (pause.longer <= 0) return pause.length.seconds() > lease.ttl - lease.renew_every ? 1 : 0;
  return oracle::outlasting_pauses({pause.length.seconds(), pause.longer}, lease.ttl,
                                   lease.renew_every);
}

std::string verdict_of(const Lease& lease) {
  if (!lease.is_safe()) return "unsafe";
  return lease.can_be_kept() ? "safe" : "too_short";
}

std::string verdict_said(const Lease& lease) {
  const std::string would_do = "A ttl of " + as_set(lease.needed) + " would be enough";
  if (!lease.is_safe()) {
    return "This lease is not safe: two may hold it at once, for up to " + about(-lease.margin) +
           ". " + would_do + ", or a holder that gives up after " +
           as_set(rounded_down(lease.latest)) + " at most.";
  }
  if (!lease.can_be_kept()) {
    return "This lease cannot be kept: it ends " + as_set(lease.holding) +
           " after a renewal was sent, and the next one is answered only after " +
           as_set(lease.renewed()) + ". " + would_do + ", or more frequent renewals.";
  }
  return "The holder must stop " + as_set(lease.holding) +
         " after it sent its last granted request, by its own clock. Another may begin " +
         as_set(lease.ttl) +
         " after that request was granted, by the clock of the node that grants it.";
}

std::string margin_said(const Lease& lease) {
  if (lease.margin < 1e-3 * lease.ttl) {
    return "No time remains between the two if the clocks drift as far as they may: stop earlier "
           "if stopping takes time.";
  }
  return "At least " + about(lease.margin) +
         " remain between the two, however the clocks drift: time to finish running work. " +
         "Without any margin, the holder could continue until " +
         as_set(rounded_down(lease.latest)) + ".";
}

std::string crash_said(const Lease& lease) {
  const oracle::Vacancy vacancy = lease.vacancy();
  return "If the holder crashes, nobody holds the lease for " + about(vacancy.least) + " to " +
         about(vacancy.most) + ", " + about(vacancy.mean) +
         " on average, plus the time until another node asks for it.";
}

std::vector<std::string> pause_said(const Lease& lease, const LeaseRequest::Pause& pause) {
  const std::string length = about(lease.pause);
  const double share = overlaps(lease, pause);
  std::string two =
      "Two nodes serve at once if the holder checks its lease, is paused, and continues without "
      "checking again: ";
  if (share <= 0) {
    two += "no pause of up to " + length + " is long enough for that.";
  } else if (share >= 1) {
    two += "a pause of " + length + " may be long enough for that.";
  } else if (lease.ttl - lease.renew_every >= lease.pause) {
    two += "that takes a pause of " + about(lease.ttl - lease.renew_every) + " to " +
           about(lease.ttl) + ". Fewer than " + one_in(pause.longer) +
           " of your pauses are that long; about " + one_in(share) +
           ", if pauses of twice the length are half as frequent.";
  } else {
    two += "about " + one_in(share) +
           " of your pauses is long enough for that, if pauses of twice the length are half as "
           "frequent.";
  }
  std::vector<std::string> out{two};
  if (lease.bears_pause()) return out;
  out.push_back("A pause of " + length + " can cost a live holder its lease. A ttl of " +
                as_set(lease.needed) + " would be long enough, if the holder gives up after " +
                as_set(lease.advice().holding) + ".");
  return out;
}

std::string loss_said(const Lease& lease) {
  const double renewals =
      oracle::renewals_to_lose(lease.holding, lease.renew_every, lease.round_trip);
  return "A live holder loses its lease when " + plain_number(renewals) +
         (renewals == 1 ? " renewal fails" : " renewals in a row fail") +
         (lease.loss > 0 ? ": " + plain_number(lease.needless_per_month()) +
                               " times a month, if each message is lost independently."
                         : ".");
}

std::vector<std::string> sentences_of(const LeaseRequest& request, const Lease& lease) {
  std::vector<std::string> out{verdict_said(lease)};
  if (lease.is_safe() && lease.can_be_kept()) {
    out.push_back(margin_said(lease));
    out.push_back(crash_said(lease));
    out.push_back(loss_said(lease));
    if (request.pause) {
      for (std::string& sentence : pause_said(lease, *request.pause)) out.push_back(sentence);
    }
  }
  out.push_back(
      "No setting helps against a pause between checking the lease and using it. For that, number "
      "the leases (a fencing token), send the number with every write, and make the storage refuse "
      "every number that is lower than one it has already seen.");
  return out;
}

report::PageTable settings_of(const Lease& lease) {
  report::PageTable table;
  table.heading = "What to set";
  table.columns = {"setting", "value", "why"};
  const LeaseSetting set = lease.advice();
  table.rows = {
      {"ttl", as_set(set.ttl), "afterwards another node may begin"},
      {"renew every", as_set(set.renew_every), "sent whether or not the last one was answered"},
      {"give up after", as_set(set.holding),
       "by the holder's clock, from when it sent the request"}};
  return table;
}

// Every number by name, for scripts.
std::vector<std::pair<std::string, double>> numbers_of(const LeaseRequest& request,
                                                       const Lease& lease) {
  const oracle::Vacancy vacancy = lease.vacancy();
  std::vector<std::pair<std::string, double>> out{
      {"ttl_s", lease.ttl},
      {"drift_ppm", lease.drift * 1e6},
      {"renew_every_s", lease.renew_every},
      {"round_trip_s", lease.round_trip},
      {"holder_stops_after_s", lease.holding},
      {"latest_safe_stop_s", lease.latest},
      {"another_begins_after_s", lease.ttl},
      {"margin_s", lease.margin},
      {"without_holder_min_s", vacancy.least},
      {"without_holder_mean_s", vacancy.mean},
      {"without_holder_max_s", vacancy.most},
      {"lost_needlessly_per_month", lease.needless_per_month()},
      {"ttl_that_would_do_s", lease.needed}};
  if (request.pause) {
    out.emplace_back("pause_s", lease.pause);
    out.emplace_back("two_serve_per_pause", overlaps(lease, *request.pause));
  }
  return out;
}

}  // namespace

report::Answer explain_lease(const LeaseRequest& request) {
  const Lease lease(request);
  report::Answer answer;
  answer.page.kind = "flatline explain";
  answer.page.version = FLATLINE_VERSION;
  answer.page.title = "A lease of " + as_set(lease.ttl);
  answer.page.summary = sentences_of(request, lease);
  answer.page.tables = {settings_of(lease)};
  nlohmann::ordered_json json{{"verdict", verdict_of(lease)}};
  answer.rows = {{"verdict"}, {{verdict_of(lease)}}};
  for (const auto& [name, value] : numbers_of(request, lease)) {
    answer.rows.columns.push_back(name);
    answer.rows.rows[0].emplace_back(value);
    json[name] = value;
  }
  json["sentences"] = answer.page.summary;
  answer.json = json.dump(1) + "\n";
  return answer;
}

}  // namespace flatline::study
