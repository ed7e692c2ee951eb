#include "evidence/compare_pairs.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

#include "evidence/compare_alarms.hpp"

namespace flatline::study {
namespace {

// Of the time in which A notices a crash: nobody minds less.
constexpr double kNotable = 0.01;

// `met_the_same`: what both met in the same stretch of time cancels out.
qos::Estimate delay_of(const SideRow& a, const SideRow& b, bool met_the_same, double level) {
  // One that leaves crashes unnoticed for ever is later than any that does not.
  const auto never = [](const SideRow& row) {
    return row.detection_p99.mean && std::isinf(*row.detection_p99.mean);
  };
  constexpr double kNever = std::numeric_limits<double>::infinity();
  if (never(a) != never(b)) {
    const double later = never(b) ? kNever : -kNever;
    return {later, later, later};
  }
  const bool in_batches = met_the_same && a.over_time && b.over_time &&
                          !a.over_time->crashes.empty() &&
                          a.over_time->crashes.size() == b.over_time->crashes.size();
  if (!in_batches) return qos::difference_of_means(a.detection_mean, b.detection_mean, level);
  const double per_record = std::max(a.over_time->reach.per_record, b.over_time->reach.per_record);
  return qos::difference_of_means(
      qos::TimesOverTime{a.over_time->detection_s, a.over_time->crashes},
      qos::TimesOverTime{b.over_time->detection_s, b.over_time->crashes}, {1, per_record, level});
}

Contrast contrast_of(const Side& a, const SideRow& row_a, const Side& b, const SideRow& row_b,
                     const Comparison& comparison) {
  Contrast out{&row_a, &row_b, alarms_of(a, row_a, b, row_b, comparison.level),
               delay_of(row_a, row_b, met_the_same(a, b), comparison.level)};
  out.least_s = comparison.slower_by ? comparison.slower_by->seconds()
                                     : kNotable * row_a.detection_mean.mean.value_or(0);
  return out;
}

// Finds partners: the first of B, not taken yet, that fits.
class Matching {
 public:
  Matching(const Side& a, const Side& b)
      : a_(a), b_(b), partner_(a.settings.size()), taken_(b.settings.size(), false) {
    match([](const SideSetting& x, const SideSetting& y) {
      return x.label == y.label && x.values == y.values;
    });
    // Of a sweep, whose settings have one label, those without an equal stay alone.
    std::set<std::string> settled;
    for (std::size_t i = 0; i < partner_.size(); ++i) {
      if (partner_[i]) settled.insert(a.settings[i].label);
    }
    const auto is_free = [&](const SideSetting& x, const SideSetting& y) {
      return !settled.contains(x.label) && !settled.contains(y.label);
    };
    match([&](const auto& x, const auto& y) { return is_free(x, y) && x.label == y.label; });
    match([&](const auto& x, const auto& y) { return is_free(x, y) && x.kind == y.kind; });
    match(is_free);
  }

  [[nodiscard]] const SideSetting* partner_of(std::size_t i) const {
    return partner_[i] ? &b_.settings[*partner_[i]] : nullptr;
  }
  [[nodiscard]] bool is_taken(std::size_t j) const { return taken_[j]; }

 private:
  template <typename Fits>
  void match(const Fits& fits) {
    for (std::size_t i = 0; i < partner_.size(); ++i) {
      for (std::size_t j = 0; j < taken_.size() && !partner_[i]; ++j) {
        if (taken_[j] || !fits(a_.settings[i], b_.settings[j])) continue;
        partner_[i] = j;
        taken_[j] = true;
      }
    }
  }

  const Side& a_;
  const Side& b_;
  std::vector<std::optional<std::size_t>> partner_;
  std::vector<bool> taken_;
};

}  // namespace

double level_for(std::size_t comparisons) {
  constexpr double kInAll = 0.05;
  const double each = std::min((1 - qos::kLevel) / 2,
                               kInAll / static_cast<double>(std::max<std::size_t>(1, comparisons)));
  return 1 - 2 * each;
}

Comparison comparison_of(const Side& a, const Side& b, std::optional<Duration> slower_by) {
  const Matching matching(a, b);
  Comparison out;
  out.slower_by = slower_by;
  for (std::size_t i = 0; i < a.settings.size(); ++i) {
    const SideSetting* partner = matching.partner_of(i);
    if (partner == nullptr) {
      out.a_alone.push_back(&a.settings[i]);
    } else {
      out.pairs.push_back({&a.settings[i], partner, {}, {}});
    }
  }
  for (std::size_t j = 0; j < b.settings.size(); ++j) {
    if (!matching.is_taken(j)) out.b_alone.push_back(&b.settings[j]);
  }
  out.level = level_for(out.pairs.size());
  for (SettingPair& pair : out.pairs) {
    const SideRow& judged_a = pair.a->acted_on();
    const SideRow& judged_b = pair.b->acted_on();
    pair.judged = contrast_of(a, judged_a, b, judged_b, out);
    for (const SideRow& row : pair.a->rows) {
      for (const SideRow& other : pair.b->rows) {
        const bool is_judged = &row == &judged_a || &other == &judged_b;
        if (row.state == other.state && !is_judged)
          pair.others.push_back(contrast_of(a, row, b, other, out));
      }
    }
  }
  return out;
}

}  // namespace flatline::study
