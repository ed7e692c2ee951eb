#include "tune/search/search.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "flatline/qos/intervals.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/months.hpp"

namespace flatline::study {
namespace {

using qos::Estimate;

constexpr double kInfinite = std::numeric_limits<double>::infinity();

constexpr std::uint64_t kMostLooks = 4;
constexpr double kFirstPrecision = 0.3;  // where many settings are tried
constexpr double kCrashesToChoose = 40;
constexpr std::uint64_t kMostCostlyLooks = 3;
constexpr std::size_t kCostlyValues = 8;
constexpr std::size_t kValues = 24;    // of a line, after the first look
constexpr std::size_t kPromising = 6;  // lines of a look after the first
constexpr std::size_t kCheapest = 8;   // the same where the longest interval is wanted
constexpr double kCloseInterval = 0.005;
constexpr double kCloseEnough = 0.02;  // of the best, in rank

double monthly_of(const Figures& figures) {
  return figures.monthly.mean.value_or(0);
}

// A line with its figures, while it is decided how it goes on.
struct Course {
  const Line* line;
  const std::vector<Figures>* figures;
};

// The settings of a line between which the next look searches, both among them.
struct Range {
  std::size_t first = 0, last = 0;
};

class Narrowing {
 public:
  Narrowing(const Found& found, const Question& question) : question_(question) {
    for (std::size_t l = 0; l < found.lines.size(); ++l)
      courses_.push_back({&found.lines[l], &found.figures[l]});
    best_ = found.best(question, kMargin);
    if (best_) best_rank_ = question.rank(found.at(*best_));
  }

  [[nodiscard]] bool has_best() const { return best_.has_value(); }

  // By what part the best may still be bettered; 1 as long as there is none.
  [[nodiscard]] double gain() const {
    if (!best_) return 1;
    double out = 0;
    for (const Course& course : courses_) {
      for (std::size_t i = 0; i < course.figures->size(); ++i) {
        if (!may_win(course, i)) continue;
        const double rank = question_.rank((*course.figures)[i]);
        out = std::max(out, (best_rank_ - rank) / std::max(1e-9, std::fabs(best_rank_)));
      }
    }
    return out;
  }

  // Whether no other setting can be better by more than matters.
  [[nodiscard]] bool is_settled() const {
    if (!best_ || is_coarse()) return false;
    return gain() <= (question_.prefer == Preference::cheap ? kCloseInterval : kCloseEnough);
  }

  // What is left of a line; nothing if it cannot win.
  [[nodiscard]] std::optional<Range> range(std::size_t l) const {
    const Course& course = courses_[l];
    std::optional<Range> range;
    const auto take = [&](std::size_t first, std::size_t last) {
      if (!range) range = Range{first, last};
      range->last = last;
    };
    const std::size_t size = course.figures->size();
    for (std::size_t i = 0; i < size; ++i) {
      if (may_win(course, i)) {
        // The best may lie between two that were tried.
        take(i > 0 ? i - 1 : i, i + 1 < size && (is_quiet() || !best_) ? i + 1 : i);
      } else if (i + 1 < size && may_win_between(course, i)) {
        take(i, i + 1);
      }
    }
    // What was the best may not be, the next time: then a slower one is.
    constexpr double kSpare = 1.1;
    while (range && best_ && best_->line == l && range->last + 1 < size &&
           reach_of(course, range->last) < kSpare * reach_of(course, best_->value))
      ++range->last;
    // Of one line the slowest that is left is the quietest.
    if (range && is_quiet()) range->first = range->last - std::min<std::size_t>(range->last, 2);
    if (range && !best_ && !question_.losses && question_.prefer == Preference::fast &&
        course.line->each_costs && !course.line->given)
      keep_likely(course, *range);
    return range;
  }

  // Whether another line is as good at every rate of false alarms that may be the true one of the
  // rates that are allowed. Both meet the same troubles, so that their difference is known sooner
  // than either.
  [[nodiscard]] bool is_beaten(std::size_t l) const {
    if (question_.losses || question_.prefer != Preference::fast) return false;
    for (std::size_t other = 0; other < courses_.size(); ++other) {
      if (other != l && beats(other, l)) return true;
    }
    return false;
  }

  // How good a line seems, by what it showed and not by what is sure: some setting met the targets,
  // or one did between two of which one was quick enough and the next one quiet enough.
  [[nodiscard]] double promise(std::size_t l) const {
    const Course& course = courses_[l];
    const std::vector<Figures>& figures = *course.figures;
    double out = kInfinite;
    for (std::size_t i = 0; i < figures.size(); ++i) {
      if (figures[i].always_suspects || !question_.is_within(figures[i], true)) continue;
      const bool is_quick = question_.is_within(figures[i], false) ||
                            (i > 0 && question_.is_within(figures[i - 1], false));
      if (is_quick) out = std::min(out, question_.rank(figures[i]));
    }
    return out;
  }

  // Whether settings that were not tried lie notably nearer to what is wanted than the best: below
  // it on its line, or above where the quietest is wanted.
  [[nodiscard]] bool is_coarse() const {
    if (!best_) return false;
    const Line& line = *courses_[best_->line].line;
    if (!line.dial || line.given) return false;
    const auto leaves_out = [&](std::size_t a, std::size_t b) {
      const detect::ParameterInfo& dial = line.judged.info->parameters[*line.dial];
      return reach_of(courses_[best_->line], b) >
                 reach_of(courses_[best_->line], a) * (1 + kCloseEnough) &&
             values_between(dial, line.values[a], line.values[b], 4).size() > 2;
    };
    const std::size_t i = best_->value;
    const bool below = i > 0 && !is_quiet() && leaves_out(i - 1, i);
    const bool above =
        i + 1 < line.size() && (is_quiet() || question_.losses) && leaves_out(i, i + 1);
    return below || above;
  }

 private:
  // Where each value takes its time and none is proved yet: from the last that errs too often, by
  // what it showed, to the first that is as quiet as any. Both with some to spare.
  void keep_likely(const Course& course, Range& range) const {
    constexpr double kSpare = 1.5;
    const std::vector<Figures>& figures = *course.figures;
    const double least = figures[range.last].monthly.hi.value_or(0);
    std::size_t last = range.first;
    while (last < range.last && figures[last].monthly.hi.value_or(kInfinite) > least) ++last;
    const double quiet = reach_of(course, last);
    while (last < range.last && reach_of(course, last) < kSpare * quiet) ++last;
    std::size_t first = last;
    while (first > range.first && question_.is_within(figures[first], true)) --first;
    range = {std::max(range.first, first - std::min<std::size_t>(first, 1)), last};
  }

  [[nodiscard]] bool is_quiet() const {
    return !question_.losses && question_.prefer == Preference::quiet;
  }

  [[nodiscard]] bool may_win(const Course& course, std::size_t i) const {
    const Figures& figures = (*course.figures)[i];
    if (figures.always_suspects || question_.standing(figures) == Standing::missed) return false;
    if (!best_) return true;
    if (!question_.losses) return question_.rank(figures) <= best_rank_;
    Figures lucky = figures;
    lucky.monthly.mean = figures.monthly.lo.value_or(0);
    lucky.monthly.hi = lucky.monthly.mean;
    return question_.rank(lucky) <= best_rank_;
  }

  static double reach_of(const Course& course, std::size_t i) {
    return (*course.figures)[i].detection_p99.mean.value_or(kInfinite);
  }

  // Whether one setting is still quick enough, the next one quiet enough, and one between them may
  // be both.
  [[nodiscard]] bool may_win_between(const Course& course, std::size_t i) const {
    const Figures& quick = (*course.figures)[i];
    const Figures& quiet = (*course.figures)[i + 1];
    return question_.standing(quick, 1, false) != Standing::missed &&
           question_.standing(quiet, 1, true) != Standing::missed && !quiet.always_suspects &&
           (!best_ || question_.rank(quick) <= best_rank_);
  }

  // The shortest p99 with at most this rate of false alarms.
  [[nodiscard]] double reach(std::size_t l, double monthly) const {
    double out = kInfinite;
    for (const Figures& figures : *courses_[l].figures) {
      if (monthly_of(figures) <= monthly)
        out = std::min(out, figures.detection_p99.mean.value_or(kInfinite));
    }
    return out;
  }

  [[nodiscard]] bool beats(std::size_t a, std::size_t b) const {
    double sum_a = 0, sum_b = 0;
    for (const double part : {0.25, 0.5, 1.0, 2.0, 4.0}) {
      const double at_a = reach(a, question_.monthly * part);
      const double at_b = reach(b, question_.monthly * part);
      if (at_a > at_b * (1 + kCloseEnough)) return false;
      sum_a += std::min(at_a, 1e9);
      sum_b += std::min(at_b, 1e9);
    }
    return std::pair(sum_a, a) < std::pair(sum_b, b);
  }

  const Question& question_;
  std::vector<Course> courses_;
  std::optional<Place> best_;
  double best_rank_ = kInfinite;
};

// What the next look needs of a line.
Line narrowed(const Line& seen, const Range& range) {
  Line line = seen;
  if (!line.dial) return line;
  const auto at = [&](std::size_t i) {
    return seen.values.begin() + static_cast<std::ptrdiff_t>(i);
  };
  if (line.given) {
    line.values.assign(at(range.first), at(range.last + 1));
    return line;
  }
  // Finer steps than matter would only cost.
  const double steps = std::ceil(std::log(size_of(*at(range.last)) / size_of(*at(range.first))) /
                                 std::log(1 + kCloseEnough));
  const std::size_t costly =
      std::clamp<std::size_t>(static_cast<std::size_t>(steps), 1, kCostlyValues);
  line.values = values_between(line.judged.info->parameters[*line.dial], *at(range.first),
                               *at(range.last), line.each_costs ? costly : kValues);
  line.values = line.allowed(line.values);
  return line;
}

// The lines of the next look: those that may still have the best setting, the most promising first,
// at most so many.
std::vector<Line> next_lines(const Found& found, const Narrowing& narrowing, std::size_t most) {
  struct Candidate {
    double promise;
    std::size_t line;
    Range range;
  };
  std::vector<Candidate> order;
  for (std::size_t l = 0; l < found.lines.size(); ++l) {
    const auto range = narrowing.range(l);
    if (range && !narrowing.is_beaten(l)) order.push_back({narrowing.promise(l), l, *range});
  }
  std::sort(order.begin(), order.end(), [](const Candidate& a, const Candidate& b) {
    return std::pair(a.promise, a.line) < std::pair(b.promise, b.line);
  });
  std::vector<Line> next;
  for (const Candidate& one : order) {
    if (next.size() < most) next.push_back(narrowed(found.lines[one.line], one.range));
  }
  std::stable_sort(next.begin(), next.end(),
                   [](const Line& a, const Line& b) { return a.site < b.site; });
  return next;
}

}  // namespace

std::optional<Place> Found::best(const Question& question, double margin) const {
  std::optional<Place> best;
  double least = kInfinite;
  for (std::size_t l = 0; l < lines.size(); ++l) {
    for (std::size_t i = 0; i < lines[l].size(); ++i) {
      const Figures& seen = figures[l][i];
      if (seen.always_suspects || question.standing(seen, margin) != Standing::met) continue;
      const double rank = question.rank(seen);
      if (rank >= least) continue;
      least = rank;
      best = {l, i};
    }
  }
  return best;
}

std::optional<Place> Found::nearest(const Question& question) const {
  // What may do after all is nearer than what surely does not.
  std::optional<Place> nearest;
  std::pair least{Standing::missed, kInfinite};
  // Of those without any false alarm the slowest is the safest, if a time was asked for.
  const bool is_bounded =
      std::any_of(question.asked.begin(), question.asked.end(),
                  [](const Asked& asked) { return !asked.target.is_rate() && asked.decides; });
  for (std::size_t l = 0; l < lines.size(); ++l) {
    // Who waits longer errs no more often: what bounds one setting bounds all later ones.
    std::vector<double> most(question.asked.size(), kInfinite);
    for (std::size_t i = 0; i < lines[l].size(); ++i) {
      const Figures& seen = figures[l][i];
      if (seen.always_suspects) continue;
      double worst = 0;
      for (std::size_t t = 0; t < question.asked.size(); ++t) {
        if (!question.asked[t].decides) continue;
        // By what it may be: a setting without any false alarm is nearer than one with some.
        const Estimate& found = seen.asked[t];
        double value = found.hi ? *found.hi : found.mean.value_or(kInfinite);
        if (question.asked[t].target.is_rate()) value = most[t] = std::min(most[t], value);
        worst = std::max(worst, value / std::max(1e-12, question.asked[t].target.most));
      }
      const std::pair own{question.standing(seen), worst};
      const bool is_in_time = question.standing(seen, 1, false) == Standing::met;
      if (own > least || (own == least && !(is_bounded && is_in_time))) continue;
      least = own;
      nearest = {l, i};
    }
  }
  return nearest;
}

Found search(const TuneRequest& request, const Space& space, const Question& question,
             const TrialOptions& options) {
  // Long intervals cost little, and the longest that will do is hardly ever the first to try.
  const std::size_t most_lines = question.prefer == Preference::cheap ? kCheapest : kPromising;
  TrialOptions own = options;
  own.precision = kFirstPrecision;
  own.crashes = kCrashesToChoose;
  std::vector<Line> lines = space.lines;
  Found found;
  Found proved;  // the last look in which a setting surely met the targets
  const bool stays_coarse = std::ranges::any_of(lines, &Line::each_costs);
  const std::uint64_t looks = stays_coarse ? kMostCostlyLooks : kMostLooks;
  for (std::uint64_t look = 0; look < looks; ++look) {
    std::size_t settings = 0;
    for (const Line& line : lines) settings += line.size();
    if (request.on_look)
      request.on_look("trying " + std::to_string(settings) +
                      (settings == 1 ? " setting" : " settings"));
    found = {lines, try_out(space.sites, lines, seconds_to_tell(question), look, own)};
    const Narrowing narrowing(found, question);
    if (narrowing.has_best()) proved = found;
    // Two fine looks without any setting that does it will not be followed by a better one.
    if (narrowing.is_settled() || (look >= 2 && !narrowing.has_best())) break;
    std::vector<Line> next = next_lines(found, narrowing, most_lines);
    if (next.empty()) break;
    // Where no finer steps are left, only a longer look tells more.
    const bool stays = stays_coarse || narrowing.is_coarse();
    own.precision = look == 0 ? options.precision : stays ? own.precision : own.precision / 2;
    lines = std::move(next);
  }
  return proved.lines.empty() ? found : proved;
}

}  // namespace flatline::study
