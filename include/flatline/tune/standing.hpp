#pragma once
// Whether a row meets a target.

#include <optional>
#include <string>

#include "flatline/qos/intervals.hpp"
#include "flatline/report/asked.hpp"
#include "flatline/scenario/target.hpp"

namespace flatline::study {

using report::name_of;
using report::Standing;

/// The standing of a measure against its target. `rarest` is the lowest rate that the scenario's
/// recording can prove, in the unit of the measure. It is empty without a recording.
Standing standing_of(const scenario::Target& target, const qos::Estimate& measured,
                     std::optional<double> rarest);

}  // namespace flatline::study
