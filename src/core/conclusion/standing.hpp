#pragma once
// Whether a row meets what was asked.

#include <optional>
#include <string>

#include "flatline/scenario/target.hpp"
#include "qos/intervals.hpp"
#include "report/input/asked.hpp"

namespace flatline::study {

using report::name_of;
using report::Standing;

/// How a measure stands to its bound. `rarest`: the rarest rate, in the unit of the measure, that
/// the record behind the scenario can speak of; empty without a record.
Standing standing_of(const scenario::Target& target, const qos::Estimate& measured,
                     std::optional<double> rarest);

}  // namespace flatline::study
