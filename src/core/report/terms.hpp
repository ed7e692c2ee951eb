#pragma once
// The types of a finished conclusion, which all views name.

#include "conclusion/conclusion.hpp"

namespace flatline::report {

using conclusion::Choice;
using conclusion::Compared;
using conclusion::Comparison;
using conclusion::Conclusion;
using conclusion::ConditionChoice;
using conclusion::Contender;
using conclusion::Current;
using conclusion::Facts;
using conclusion::Grid;
using conclusion::GridDetector;
using conclusion::GridGap;
using conclusion::GridValue;
using conclusion::Ground;
using conclusion::GroupRate;
using conclusion::Headroom;
using conclusion::Incident;
using conclusion::Limit;
using conclusion::Margin;
using conclusion::MeasuredLine;
using conclusion::MeasuredLines;
using conclusion::MeasuredSetting;
using conclusion::NextStep;
using conclusion::Pulling;
using conclusion::RivalHeadroom;
using conclusion::Role;
using conclusion::Shortlist;
using conclusion::ShortRow;
using conclusion::Verdict;
using results::Measure;
using results::Parameter;
using results::Row;
using results::Rows;
using results::Source;

}  // namespace flatline::report
