#pragma once
// Leases in closed form. Seconds throughout; every clock runs at a rate within 1 +- `drift` of true
// time, by which `drift` < 1. The holder counts from when it sent the request that was granted, who
// grants it counts `ttl` from the grant.

namespace flatline::oracle {

/// How long a lease may be held, by the holder's clock, so that it ends at least `margin` of true
/// time before another can begin. Not above 0: no time at all.
double longest_holding(double ttl, double drift, double margin = 0);
/// The ttl that leaves `margin` after a lease held for `holding`.
double ttl_needed(double holding, double drift, double margin = 0);
/// What of true time is sure to lie between the end of one holder and the beginning of the next.
/// Below 0: so long may two hold it at once.
double margin_left(double ttl, double holding, double drift);

/// From the crash of a holder until its lease has ended. No renewal is lost.
struct Vacancy {
  double least = 0, mean = 0, most = 0;
};
Vacancy vacancy_after_crash(double ttl, double renew_every, double round_trip, double drift);

/// So many renewals in a row fail before a holder that lives gives up.
double renewals_to_lose(double holding, double renew_every, double round_trip);
/// How often that happens in a second, if each message is lost with probability `loss`.
double needless_losses(double holding, double renew_every, double round_trip, double loss);

/// The share `longer` of all pauses is longer than `length`, and pauses of twice the length are
/// half as frequent.
struct PauseTail {
  double length = 0;
  double longer = 0;
  [[nodiscard]] double beyond(double seconds) const;
};
/// Pr(a pause that begins at a random moment lasts until `time` after the last renewal).
/// REQUIRES: 0 < renew_every <= time.
double outlasting_pauses(const PauseTail& pauses, double time, double renew_every);

}  // namespace flatline::oracle
