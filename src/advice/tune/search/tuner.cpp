#include "tune/search/tuner.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>

#include "flatline/study/failure.hpp"
#include "tune/search/estimated_search.hpp"
#include "tune/search/fresh_look.hpp"
#include "tune/trials/one_offs.hpp"

namespace flatline::study {
namespace {

// If fresh worlds do not confirm a setting, the next one is chosen with a wider margin.
constexpr std::array kMargins{kMargin, 2.0, 3.0};
constexpr std::uint64_t kFirstConfirmation = 1000;
constexpr int kLooksAtBetter = 2;  // further tries if the first setting was not proved

class Tuner {
 public:
  Tuner(const TuneRequest& request, const Question& question, const TrialOptions& options)
      : request_(request), question_(question), options_(options) {}

  Verdict decide() {
    if (const auto verdict = by_rate_first()) return *verdict;
    const Duration longest = longest_time(request_, question_);
    const bool is_cheap = request_.search_interval && question_.prefer == Preference::cheap;
    const Duration shortest = request_.base().push.interval / 100;
    std::optional<Verdict> may_do;
    for (Duration interval = longest;;) {
      space_ = space_of(request_, longest, interval);
      found_ = search(request_, space_, question_, options_);
      Verdict verdict = confirmed();
      const bool is_open = verdict.standing == Standing::undecided;
      if (!is_cheap || (verdict.standing != Standing::missed && !is_open)) return verdict;
      // After an undecided setting, try shorter intervals once more for a proved one.
      if (may_do) return *may_do;
      if (is_open) may_do = verdict;
      // The longest workable interval is below those that were tried, so continue there.
      const Duration tried = space_.sites[found_.lines.back().site].interval();
      interval = std::min(tried, interval * 98 / 100);
      if (interval <= shortest) return verdict;
    }
  }

 private:
  // Searches by the rate alone if each value is slow to simulate, so that few are tried. The
  // fastest setting that keeps the rate does not depend on the time limit. Otherwise a looser limit
  // could lead to other values, and to a slower answer. Gives nothing if this does not apply or
  // fails.
  std::optional<Verdict> by_rate_first() {
    Question of_rates = question_;
    bool has_time = false, has_rate = false;
    for (Asked& asked : of_rates.asked) {
      (asked.target.is_rate() ? has_rate : has_time) |= asked.decides;
      asked.decides = asked.decides && asked.target.is_rate();
    }
    if (!has_time || !has_rate || question_.prefer != Preference::fast || question_.losses ||
        question_.record_s)
      return std::nullopt;
    const Duration longest = longest_time(request_, of_rates);
    const Space space = space_of(request_, longest, longest);
    if (space.lines.size() != 1 || !space.lines.front().each_costs || space.lines.front().given)
      return std::nullopt;
    Tuner alone(request_, of_rates, options_);
    Verdict verdict = alone.decide();
    if (verdict.standing != Standing::met) return std::nullopt;
    verdict.standing = question_.standing(verdict.option().figures);
    if (verdict.standing == Standing::met) return verdict;
    return below(std::move(verdict));
  }

  // The fastest setting that keeps the rate is too slow. This takes the slowest setting of the same
  // trial that is quick enough.
  std::optional<Verdict> below(Verdict slow) {
    std::optional<std::size_t> quick;
    for (std::size_t i = 0; i < slow.chosen; ++i) {
      const Figures& figures = slow.options[i].figures;
      const bool fits = question_.standing(figures, 1, false) == Standing::met;
      if (fits && !figures.always_suspects) quick = i;
    }
    if (!quick) return std::nullopt;
    slow.chosen = *quick;
    slow.standing = question_.standing(slow.option().figures);
    return slow;
  }

  // The best setting of the search if fresh worlds confirm it; otherwise the nearest one.
  Verdict confirmed() {
    const FreshLook fresh(request_, question_, options_, space_, found_);
    std::optional<Verdict> last;
    std::optional<Place> tried;
    std::uint64_t number = kFirstConfirmation;
    for (const double margin : kMargins) {
      const std::optional<Place> place = found_.best(question_, margin);
      if (!place) break;
      if (tried && place->line == tried->line && place->value == tried->value) continue;
      tried = place;
      last = fresh.at(fresh.found_at(*place), number++);
      const bool is_met = question_.standing(last->option().figures) == Standing::met;
      Verdict seen = *last;
      for (int look = 0; look < (is_met ? 1 : kLooksAtBetter); ++look) {
        const auto better = fresh.better_than(seen);
        if (!better) break;
        seen = fresh.at(*better, number++);
        if (seen.standing == Standing::met) return seen;
      }
      if (is_met) return *last;
    }
    if (last) return *last;
    const auto nearest = found_.nearest(question_);
    if (!nearest) fail_as_useless();
    return fresh.at(fresh.found_at(*nearest), number);
  }

  const TuneRequest& request_;
  const Question& question_;
  const TrialOptions& options_;
  Space space_;
  Found found_;
};

Selection selection_in(const TuneRequest& request, const Verdict& verdict) {
  const auto site = std::make_shared<const Site>(verdict.site);
  Selection out;
  out.is_listed = verdict.line.given;
  for (const Option& option : verdict.all) {
    const auto is_it = [&](const Option& other) {
      return other.setting.setting == option.setting.setting;
    };
    if (is_it(verdict.option())) out.chosen = out.all.size();
    out.all.push_back({step_of(request, site, verdict.line, option.setting), option.figures,
                       std::ranges::any_of(verdict.options, is_it)});
  }
  return out;
}

// Where no setting meets all targets, the most patient one that is quick enough is named.
void take_quick_end(const Question& question, Selection& selection) {
  const auto is_quick = [&](const Figures& one) {
    return !one.always_suspects && question.standing(one, 1, false) == Standing::met;
  };
  const Figures& own = selection.all[selection.chosen].figures;
  if (question.standing(own) != Standing::missed && !question.is_refuted(own)) return;
  if (is_quick(own)) return;
  for (std::size_t i = 0; i < selection.all.size(); ++i) {
    if (is_quick(selection.all[i].figures)) selection.chosen = i;
  }
}

}  // namespace

Duration longest_time(const TuneRequest& request, const Question& question) {
  std::optional<double> within;
  for (const Asked& asked : question.asked) {
    const double most = asked.wished;
    if (!asked.target.is_rate() && asked.decides) within = std::min(within.value_or(most), most);
  }
  constexpr double kThreeYears = 1e8;
  if (within) return Duration{static_cast<std::int64_t>(std::min(*within, kThreeYears) * 1e9)};
  return std::min(kLongestTime / 8, std::max(request.base().push.interval * 1000, minutes(10)));
}

std::optional<detect::Value> time_asked(const Question& question, const detect::Value& like) {
  constexpr double kThreeYears = 1e8;
  for (const Asked& asked : question.asked) {
    const bool is_time = !asked.target.is_rate() && std::holds_alternative<Duration>(like);
    if (is_time && asked.wished < kThreeYears) return Duration{std::llround(asked.wished * 1e9)};
  }
  return std::nullopt;
}

void fail_as_useless() {
  fail(kInvalid,
       "every setting that was tried suspects healthy nodes all the time; expected a link that "
       "lets more heartbeats through, or longer times allowed by --within");
}

Selection best_setting(const TuneRequest& request, const Question& question,
                       const TrialOptions& options) {
  std::optional<Selection> swept = choice_of_sweep(request, question, options);
  if (swept && (options.grid || swept->concluded != Standing::undecided)) return *std::move(swept);
  Selection out = options.down_to.empty()
                      ? selection_in(request, Tuner(request, question, options).decide())
                      : search_with_estimate(request, question, options);
  take_quick_end(question, out);
  // A longer simulation replaces the choice of a sweep only if it decides.
  const Standing standing = question.standing(out.all[out.chosen].figures);
  if (swept && (standing == Standing::undecided ||
                (standing == Standing::missed && keeps_one_offs(request.base()))))
    return *std::move(swept);
  return out;
}

}  // namespace flatline::study
