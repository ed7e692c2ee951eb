// Warns if the rows that were read as heartbeats look implausible. The checks use a histogram of
// the gaps between arrivals, with four bins for each power of two.

#include "trace/heartbeats/row_doubts.hpp"

#include <algorithm>
#include <bit>
#include <string>

#include "base/text.hpp"

namespace flatline::trace {
namespace {

std::string rough_ns(double ns) {
  return rough_duration(
      Duration{static_cast<std::int64_t>(std::min(ns, static_cast<double>(kLongestTime.ns)))});
}

}  // namespace

void RowDoubts::add_gap(std::int64_t ns, std::int64_t missing, const Passed& passed) {
  const auto length = static_cast<std::uint64_t>(ns);
  const auto bits = static_cast<std::uint64_t>(std::bit_width(length));
  Gaps& same = gaps_[bits < 3 ? length : 4 * (bits - 2) + (length >> (bits - 3) & 3)];
  ++same.count;
  same.sum_ns += static_cast<double>(ns);
  same.other_words += passed.other_words - before_last_.other_words;
  same.unexplained += passed.all - passed.failures - (before_last_.all - before_last_.failures);
  missing_ += static_cast<double>(missing);
}

void RowDoubts::add_arrival(std::int64_t line, const Passed& passed) {
  if (arrivals_++ == 0) {
    first_line_ = line;
    before_first_ = passed;
  }
  last_line_ = line;
  before_last_ = passed;
}

void RowDoubts::add_stray(std::int64_t line) {
  if (strays_.count++ == 0) strays_.first_line = line;
}

double RowDoubts::quartile_ns(std::int64_t which) const {
  std::int64_t all = 0, below = 0;
  for (std::size_t i = 1; i < gaps_.size(); ++i) all += gaps_[i].count;
  for (std::size_t i = 1; i < gaps_.size() && all > 0; ++i) {
    below += gaps_[i].count;
    if (below * 4 >= all * which) return gaps_[i].sum_ns / static_cast<double>(gaps_[i].count);
  }
  return 0;
}

// Silences that have about a line for each missing heartbeat, in a log that has few other lines.
// Each length is looked at by itself, because real silences would outweigh these.
std::optional<Doubt> RowDoubts::doubt_on_filled_silences(double usual_ns) const {
  constexpr std::int64_t kFewest = 10;
  Gaps ordinary, filled;
  for (const Gaps& some : gaps_) {
    const auto count = static_cast<double>(some.count);
    const bool is_ordinary = some.sum_ns <= 1.5 * usual_ns * count;
    if (!is_ordinary && 2 * static_cast<double>(some.unexplained) <= some.sum_ns / usual_ns - count)
      continue;
    Gaps& sum = is_ordinary ? ordinary : filled;
    sum.count += some.count;
    sum.other_words += some.other_words;
    sum.unexplained += some.unexplained;
  }
  if (filled.unexplained < kFewest || ordinary.unexplained * 4 > ordinary.count)
    return std::nullopt;
  return Doubt{std::to_string(filled.unexplained) +
                   " lines within the silences are left out, though they name no failure. They may "
                   "be heartbeats in another form; see inspect --lines.",
               false, filled.other_words * 2 > filled.unexplained};
}

std::vector<Doubt> RowDoubts::finish(const Passed& passed, std::int64_t step_ns) const {
  constexpr std::int64_t kFewest = 10;
  std::vector<Doubt> out;
  const auto number = [](auto count) { return std::to_string(static_cast<std::int64_t>(count)); };
  if (strays_.count > 0)
    out.push_back(
        {"Lines whose time lies more than a month from the lines around them are left out (" +
         number(strays_.count) + ", first in line " + number(strays_.first_line) + ")."});
  const double usual = quartile_ns(2);
  if (usual == 0) return out;
  Gaps all, silences;
  double filled_ns = 0;
  for (const Gaps& some : gaps_) {
    const double each_ns = some.count == 0 ? 0 : some.sum_ns / static_cast<double>(some.count);
    if (each_ns <= 10 * usual) filled_ns += some.sum_ns;
    for (Gaps* sum : {&all, each_ns > 1.5 * usual ? &silences : nullptr}) {
      if (sum != nullptr)
        *sum = {sum->count + some.count, sum->other_words + some.other_words,
                sum->sum_ns + some.sum_ns};
    }
  }
  const double absent = silences.sum_ns / usual - static_cast<double>(silences.count);
  const std::int64_t failures_behind = passed.failures - before_last_.failures;
  const std::int64_t behind = passed.all - before_last_.all;
  if (failures_behind >= 3) {
    out.push_back({number(failures_behind) + " lines behind the last heartbeat (line " +
                       number(last_line_) +
                       ") tell of a failure. That silence has no end, and is not counted.",
                   true});
  } else if (behind >= 2 * kFewest && behind / kFewest > before_last_.all / arrivals_) {
    out.push_back({"The " + number(behind) + " lines behind line " + number(last_line_) +
                       " give no heartbeat. The sender may have stopped there, or its lines may "
                       "have changed.",
                   true});
  }
  if (all.count < kFewest) return out;
  if (filled_ns * 10 < all.sum_ns)
    out.push_back(
        {"The heartbeats fill less than a tenth of their time. A silence may be a time in which "
         "nobody recorded them.",
         true, true});
  if (gaps_[0].count * 3 > all.count && usual > 2 * static_cast<double>(step_ns))
    out.push_back(
        {"Many heartbeats share their instant with another one. They may come from several senders "
         "that the file does not name.",
         true});
  if (missing_ > static_cast<double>(arrivals_) && missing_ * usual > 2 * all.sum_ns)
    out.push_back(
        {"By their numbers, more heartbeats were lost than can have been sent at one every " +
             rough_ns(usual) + ". The numbers may count something else.",
         false, true});
  if (before_last_.failures >= std::max(kFewest, arrivals_ / 20) &&
      static_cast<double>(before_last_.failures) > 2 * absent)
    out.push_back(
        {number(passed.failures) +
             " lines that tell of a failure are left out, and few of them fall into a silence.",
         true});
  if (silences.other_words >= 3 && silences.other_words * 2 > all.other_words &&
      static_cast<double>(silences.other_words) * 2 > absent)
    out.push_back({number(silences.other_words) +
                       " lines within the silences may tell of heartbeats in other words.",
                   false, true});
  else if (auto doubt = doubt_on_filled_silences(usual))
    out.push_back(*std::move(doubt));
  return out;
}

void RowDoubts::judge_guess(const Passed& passed, std::int64_t step_ns, bool has_numbers,
                            std::vector<Doubt>& out) const {
  constexpr std::int64_t kFewest = 10;
  if (before_first_.all >= 2 * kFewest && before_first_.all > arrivals_ &&
      before_first_.all * 2 > passed.all)
    out.push_back({"The " + std::to_string(before_first_.all) + " lines before line " +
                       std::to_string(first_line_) +
                       " give no heartbeat. The heartbeats may stand in other lines.",
                   true, true});
  const double low = quartile_ns(1), high = quartile_ns(3);
  if (!has_numbers && arrivals_ > kFewest && high > 3 * low + static_cast<double>(step_ns))
    out.push_back({"The heartbeats come at no regular interval, but " + rough_ns(low) + " to " +
                       rough_ns(high) + " apart. They may be none, or come from several senders.",
                   true, true});
}

}  // namespace flatline::trace
