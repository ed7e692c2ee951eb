#pragma once
// The one verdict on a setting, for every table, answer and exit code.

#include <cstddef>
#include <optional>
#include <span>

#include "conclusion/verdict/question.hpp"
#include "conclusion/verdict/verdict.hpp"
#include "results/row_batches.hpp"
#include "results/rows.hpp"

namespace flatline::conclusion {

/// Holds the rows of one setting, a state each, against one target of the question.
Judgement judge(std::span<const results::Row> setting, const Question& question,
                std::size_t target);

/// The same for the target that the setting is furthest from. REQUIRES: there is one.
Judgement judge(std::span<const results::Row> setting, const Question& question);

/// How a figure stands to its limit. `rarest` is as in Judgement.
Verdict verdict_of(const scenario::Target& target, const qos::Estimate& measured,
                   std::optional<double> rarest);

/// The same cells with one more column, "targets": the verdict of the targets that judge the row's
/// state. If one-off faults may trip a row, "targets_recurring" stands before it. Throws Failure.
results::TableLots with_verdicts(const results::TableLots& cells, const Question& question);

}  // namespace flatline::conclusion
