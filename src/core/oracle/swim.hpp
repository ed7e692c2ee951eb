#pragma once
// How SWIM errs, in closed form: Das, Gupta and Motivala, "SWIM: scalable
// weakly-consistent infection-style process group membership protocol", DSN 2002. All members are
// up; `arrives` is the probability that a message arrives in time.

namespace flatline::oracle {

/// Mean number of times in a period that a live member is called failed, with `helpers` asked. The
/// paper's formula is this times the mean time until a failure is found.
double swim_false_alarms(double arrives, int helpers);

}  // namespace flatline::oracle
