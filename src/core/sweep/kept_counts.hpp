#pragma once
// A finished folder keeps the sums of its costly worlds. A later estimate then repeats neither the
// count, which may have taken many machines, nor its crash experiments and trials.

#include <map>
#include <string>

#include "sweep/measure.hpp"

namespace flatline::sweep {

bool is_worth_keeping(const Plan& plan, std::size_t w);
/// The bytes that follow the rows in a world's part. Empty unless is_worth_keeping().
std::string count_to_keep(const Plan& plan, std::size_t w, const Measured& measured);
/// Copies those bytes into a cache, before the parts are deleted.
void keep_counts(const Plan& plan, const results::ResultsFolder& folder);
/// By world. Empty if the cache names another plan.
std::map<std::size_t, Measured> kept_counts(const std::string& folder,
                                            const std::string& plan_sha256);

}  // namespace flatline::sweep
