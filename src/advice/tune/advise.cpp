// Answers a request of `tune` or `check`. For a product, a recording or --survives, the Adviser
// orders round settings by their wait (a ladder), and picks one of them. For a scenario with
// targets it runs the search of tuner.cpp, and without targets it only offers some settings.

#include <algorithm>
#include <ranges>

#include "base/failure.hpp"
#include "conclusion/verdict/question.hpp"
#include "loading/costs.hpp"
#include "product_study/store_outage.hpp"
#include "random/kept_laws.hpp"
#include "report/text/robustness_words.hpp"
#include "scenario/lost_majority.hpp"
#include "tune/output/answer_standing.hpp"
#include "tune/output/details.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/scenario_remarks.hpp"
#include "tune/products/ladders.hpp"
#include "tune/products/lost_heartbeats.hpp"
#include "tune/products/outage_offer.hpp"
#include "tune/products/pace.hpp"
#include "tune/request/prepared.hpp"
#include "tune/search/chen.hpp"
#include "tune/search/offer.hpp"
#include "tune/search/robustness.hpp"
#include "tune/search/tuner.hpp"
#include "tune/settings/space.hpp"
#include "tune/trials/frequency.hpp"

namespace flatline::study {
namespace {

class Adviser {
 public:
  Adviser(const TuneRequest& request, conclusion::Bar bar)
      : given_(request.plans.front()),
        request_(prepared(request)),
        question_(question_of(request_)),
        options_(scaled_options()),
        evaluator_(request_, question_, options_, bar) {}

  Advice advise() {
    const bool has_wish = request_.has_wish();
    const bool is_decision = has_wish || (!request_.now.empty() && !request_.seen);
    advice_.form = is_decision || has_alarms() ? Advice::Form::verdict : Advice::Form::offer;
    if (request_.system) {
      advise_on_product(has_wish);
    } else {
      advise_on_scenario(has_wish);
    }
    if (is_off()) advice_.reasons.push_back(request_.system->dial().off);
    std::vector<const TrialSetting*> settings = finish(true);
    if (advice_.chosen && advice_.choice().system) {
      const systems::System& system = *advice_.choice().system;
      advice_.traffic = traffic_of(system, advice_.nodes);
      advice_.conflicts = systems::conflicts_with_usual_neighbours(system);
    }
    if (!request_.in_detail || advice_.form != Advice::Form::verdict || !advice_.chosen ||
        has_alarms())
      return std::move(advice_);
    add_details(request_, question_, options_, evaluator_, settings, advice_);
    return std::move(advice_);
  }

  Advice appraise() {
    const std::vector<std::string> turned = request_.system->turned();
    chosen_ = evaluator_.add(
        trial_setting(*request_.system, setup_of_product(request_), turned, *request_.system));
    rows_ = {{*chosen_, 0}};
    for (const Choice& choice : request_.choices)
      rows_.emplace_back(add_choice(choice, turned, *request_.system), 0);
    finish(false);
    return std::move(advice_);
  }

 private:
  [[nodiscard]] bool has_alarms() const {
    return request_.record && request_.record->kind() == trace::Kind::alarms;
  }

  // Whether the product watches nothing today, so that there is no setting to keep.
  [[nodiscard]] bool is_off() const {
    return request_.system && !request_.system->dial().off.empty() && now_of(request_).empty() &&
           !has_alarms() && !request_.system->is_given(request_.system->dial().name);
  }

  // Scales the faults of a scenario or a fitted model to the count that the user gave.
  TrialOptions scaled_options() {
    TrialOptions out = options_for(request_, question_);
    show_states_of_targets(request_, out);
    if (!request_.seen || (request_.system && !request_.evidence())) return out;
    out.troubles = frequency_of(request_, out);
    request_.times = out.troubles.times;
    request_.more_often = out.troubles.more_often;
    return out;
  }

  SettingEvaluator::Id add_today(TrialSetting setting) {
    setting.candidate.is_now = true;
    base_ = evaluator_.add(std::move(setting));
    return *base_;
  }

  SettingEvaluator::Id add_choice(const Choice& choice, const std::vector<std::string>& turned,
                                  const systems::System& today) {
    TuneRequest own;
    own.plans = {choice.plan};
    own.system = choice.system;
    TrialSetting setting = trial_setting(choice.system, setup_of_product(own), turned, today);
    setting.candidate.as_typed = choice.value;
    // A version is no parameter, and several versions may share their values.
    if (choice.name == "version")
      setting.candidate.values = {{choice.name, choice.value, choice.value}};
    const bool has_default = today.dial().off.empty() || choice.name != today.dial().name;
    if (choice.whose == "default" && has_default && setting.candidate.default_of.empty())
      setting.candidate.default_of = choice.whose;
    return choice.whose == "now" ? add_today(std::move(setting))
                                 : evaluator_.add(std::move(setting));
  }

  void take(const Ladder& ladder, const Pick& pick) {
    chosen_ = ladder.steps[pick.chosen];
    other_end_ = pick.other_end ? std::optional(ladder.steps[*pick.other_end]) : std::nullopt;
    if (pick.is_held_up) advice_.kept_silence = request_.system->own_silence();
    is_at_bottom_ = pick.is_at_bottom && !ladder.is_given;
    advice_.ends_list =
        ladder.is_given && ladder.steps.size() > 1 && pick.chosen + 1 == ladder.steps.size();
    if (pick.outlasting) outlasting_ = ladder.steps[*pick.outlasting];
    rows_ = rows_around(request_, ladder, pick, evaluator_);
  }

  void advise_on_product(bool has_wish) {
    const systems::System today = with_now(*request_.system, now_of(request_));
    const bool knows_today = !now_of(request_).empty() || has_alarms();
    // A refusal comes before any sign of progress.
    const auto setup = request_.choices.empty() ? setup_of_product(request_) : nullptr;
    if (request_.on_look) request_.on_look("trying settings");
    if (!request_.choices.empty()) return compare_axis_values(today, knows_today, has_wish);
    auto paced = with_chosen_interval(request_, question_, setup, today, evaluator_);
    Ladder ladder;
    const auto climb = [&] {
      if (knows_today)
        add_today(trial_setting(today, setup, paced ? paced->turned : today.turned(), today));
      ladder = ladder_of_product(request_, setup, paced ? *paced : start_of_product(request_),
                                 today, evaluator_);
      take(ladder, pick(request_, question_, evaluator_, ladder));
    };
    climb();
    if (const auto spare = with_spare_heartbeat(request_, today, *chosen_, evaluator_)) {
      if (spare->may_be_taken) {
        paced = spare->start;
        climb();
      } else {
        advice_.reasons.push_back(spare->sentence);
      }
    }
    const Candidate& start = evaluator_.setting(ladder.steps[ladder.start]).candidate;
    if (knows_today || is_off()) return;
    if (paced) {
      base_ = evaluator_.add(trial_setting(today, setup, paced->turned, today));
    } else if (start.dial == today.dial_value()) {
      base_ = ladder.steps[ladder.start];
    }
  }

  void compare_axis_values(const systems::System& today, bool knows_today, bool has_wish) {
    advice_.axis = request_.choices.front().name;
    const std::vector<std::string> turned{advice_.axis};
    if (knows_today) add_today(trial_setting(today, setup_of_product(request_), turned, today));
    // If a log has no lengths, only today's row is counted, and that row comes first.
    if (has_alarms() && evaluator_.basis() == Basis::count) rows_.emplace_back(*base_, 0);
    Ladder ladder{{}, 0, true};
    for (const Choice& choice : request_.choices) {
      const SettingEvaluator::Id id = add_choice(choice, turned, today);
      if (!std::ranges::contains(rows_, Row{id, 0})) rows_.emplace_back(id, 0);
      if (!knows_today && !is_off() && choice.whose == "default") base_ = id;
      if (!choice.is_asked) continue;
      asked_.push_back(id);
      if (!std::ranges::contains(ladder.steps, id)) ladder.steps.push_back(id);
    }
    if (base_ && (has_alarms() || request_.seen) && !std::ranges::contains(ladder.steps, *base_))
      ladder.steps.push_back(*base_);
    if (!has_wish && !has_alarms()) advice_.form = Advice::Form::choices;
    // Nobody chooses the size of a cluster, its release or its machines by these figures.
    if (advice_.form == Advice::Form::choices && !is_setting(today, advice_.axis)) return;
    evaluator_.simulate(ladder.steps);
    std::ranges::stable_sort(ladder.steps, {},
                             [&](SettingEvaluator::Id id) { return evaluator_.detection_s(id); });
    if (base_ && std::ranges::contains(ladder.steps, *base_))
      ladder.start =
          static_cast<std::size_t>(std::ranges::find(ladder.steps, *base_) - ladder.steps.begin());
    if (advice_.form == Advice::Form::choices) return choose_without_limit(ladder);
    const Pick picked = pick(request_, question_, evaluator_, ladder);
    chosen_ = ladder.steps[picked.chosen];
    if (picked.other_end) other_end_ = ladder.steps[*picked.other_end];
    if (picked.outlasting) outlasting_ = ladder.steps[*picked.outlasting];
  }

  // Takes the quickest step with less than one false alarm a month on all nodes, else the one with
  // the fewest.
  void choose_without_limit(const Ladder& ladder) {
    if (evaluator_.unexplained()) {
      chosen_ = base_;
      return;
    }
    for (const SettingEvaluator::Id id : ladder.steps) {
      if (!evaluator_.figures(id).detection_mean.mean) continue;
      const double monthly = evaluator_.monthly(id).mean.value_or(0);
      if (!chosen_ || monthly < evaluator_.monthly(*chosen_).mean) chosen_ = id;
      // An assumption must not undercut what vendors ship.
      const bool is_low = evaluator_.basis() == Basis::assumed &&
                          shipping_of(*evaluator_.setting(id).candidate.system) == Shipping::below;
      if (monthly * static_cast<double>(request_.nodes()) < 1 && !is_low) return;
    }
  }

  void advise_on_scenario(bool has_wish) {
    std::optional<TrialSetting> today;
    if (!now_of(request_).empty()) add_today(*(today = todays_setting(request_)));
    if (evaluator_.unexplained() && request_.survives.empty()) {
      advice_.form = Advice::Form::verdict;
      chosen_ = base_;
    } else if (!has_wish) {
      // There is no limit to compare with, so each setting's own rate must be measured.
      TrialOptions options = options_;
      options.monthly = 0;
      const bool is_counted = evaluator_.basis() == Basis::recording;
      for (auto& [setting, figures] :
           offer(request_, options, longest_time(request_, question_), !is_counted)) {
        rows_.emplace_back(
            evaluator_.add(std::move(setting), is_counted ? std::nullopt : std::optional(figures)),
            0);
      }
      if (rows_.empty() && !base_) fail_as_useless(request_);
      advice_.form = Advice::Form::offer;
      if (request_.base().headroom)
        advice_.cautions.push_back(
            report::unknown_headroom_sentence(why_no_headroom(request_, Verdict::met)));
      if (evaluator_.basis() == Basis::recording) choose_in_offer();
    } else if (can_be_swept(request_)) {
      take(swept_setting(request_, given_, question_, options_));
    } else {
      pick_across_ranges(today ? &*today : nullptr);
    }
  }

  // Marks the quickest row with the fewest false alarms in the record. On a full screen, every
  // second row may give way to the sentences about it.
  void choose_in_offer() {
    constexpr double kSame = 0.05;
    constexpr std::size_t kAlwaysFit = 8;
    constexpr int kOptional = 4;
    const auto alarms = [&](SettingEvaluator::Id id) {
      return evaluator_.count(id).expected - request_.record->shared_alarms(evaluator_.tried(id));
    };
    for (const auto& [id, rank] : rows_) {
      if (!chosen_ || alarms(id) < alarms(*chosen_) - kSame) chosen_ = id;
    }
    for (std::size_t i = 1; rows_.size() > kAlwaysFit && i + 1 < rows_.size(); i += 2) {
      if (rows_[i].first != chosen_ && rows_[i + 1].first != chosen_) rows_[i].second = kOptional;
    }
  }

  void pick_across_ranges(const TrialSetting* today) {
    if (request_.on_look) request_.on_look("trying settings");
    auto [ladder, picked] = best_pick(request_, today);
    if (const SettingEvaluator::Id found = ladder.steps[picked.chosen];
        misses_at_other_interval(found)) {
      // Then the other interval has to spare some false alarms for sure.
      TuneRequest as_it_is = request_;
      as_it_is.search_interval = false;
      auto plain = best_pick(as_it_is, today);
      const SettingEvaluator::Id own = plain.first.steps[plain.second.chosen];
      evaluator_.simulate({own});
      const Figures figures = evaluator_.figures(own);
      if (!figures.always_suspects && question_.standing(figures, false) == Verdict::met &&
          !(figures.monthly.lo > evaluator_.figures(found).monthly.hi)) {
        advice_.reasons.push_back(why_not_more_often(request_));
        std::tie(ladder, picked) = std::move(plain);
      }
    }
    take(ladder, picked);
  }

  // Whether a setting changes the interval, and still misses the limit on false alarms.
  bool misses_at_other_interval(SettingEvaluator::Id id) {
    if (!request_.search_interval || question_.prefer == Preference::cheap) return false;
    evaluator_.simulate({id});
    const Figures figures = evaluator_.figures(id);
    const auto is_missed = [&](std::size_t t) {
      return question_.standing_of_wish(figures, t) == Verdict::missed;
    };
    return figures.interval != request_.base().push.interval && figures.monthly.mean > 0 &&
           question_.standing(figures, false) == Verdict::met &&
           std::ranges::any_of(std::views::iota(0UZ, request_.targets.size()), is_missed);
  }

  // Picks a step on the ladder of each range, and gives the best of those.
  std::pair<Ladder, Pick> best_pick(const TuneRequest& request, const TrialSetting* today) {
    const Duration longest =
        std::max(longest_time(request_, {}), longest_time(request_, question_));
    const Space space = space_of(request, longest, longest_time(request_, question_));
    std::vector<std::shared_ptr<const ClusterSetup>> setups;
    setups.reserve(space.sites.size());
    for (const ClusterSetup& setup : space.sites)
      setups.push_back(std::make_shared<const ClusterSetup>(setup));
    std::vector<std::pair<Ladder, Pick>> picks;
    std::vector<Candidate> found;
    for (const SettingRange& range : space.lines) {
      Ladder ladder = ladder_of_range(request_, setups[range.setup], range, today, evaluator_);
      const Pick picked = pick(request_, question_, evaluator_, ladder);
      found.push_back(evaluator_.candidate(ladder.steps[picked.chosen], 0));
      picks.emplace_back(std::move(ladder), picked);
    }
    return std::move(picks[best_among(found, question_)]);
  }

  // The table has the nearest settings that detect crashes notably sooner or later.
  void take(const Selection& selection) {
    constexpr double kNotable = 1.15;
    const Shown& taken = selection.all[selection.chosen];
    // Ways to watch may differ in how many nodes they watch.
    if (taken.figures.is_swept && !request_.evidence())
      request_.cluster = taken.setting.setup->nodes();
    for (const Shown& one : selection.all) {
      const SettingEvaluator::Id id = evaluator_.add(one.setting, one.figures);
      if (&one == &taken) chosen_ = id;
      if (!other_end_ && chosen_ && id != chosen_ && !question_.is_beyond() &&
          question_.standing(taken.figures, true) != Verdict::met &&
          question_.standing(one.figures, true) == Verdict::met)
        other_end_ = id;
      rows_.emplace_back(id, id == chosen_ || id == other_end_ ? 0
                             : one.is_beside                   ? Candidate::kAside
                                                               : Candidate::kOnPageOnly);
    }
    const auto at = std::ranges::find(rows_, *chosen_, &Row::first) - rows_.begin();
    for (const std::ptrdiff_t direction : {-1, 1}) {
      double last = evaluator_.detection_s(*chosen_);
      int rank = direction < 0 ? 1 : 2;
      for (auto i = at + direction; i >= 0 && i < std::ssize(rows_) && rank <= 4; i += direction) {
        auto& [id, own] = rows_[static_cast<std::size_t>(i)];
        const double ratio = evaluator_.detection_s(id) / last;
        if (own > Candidate::kAside || evaluator_.figures(id).always_suspects ||
            std::max(ratio, 1 / ratio) < kNotable)
          continue;
        own = std::min(own, rank);
        rank += 2;
        last = evaluator_.detection_s(id);
      }
    }
    advice_.ends_list =
        selection.is_listed && selection.all.size() > 1 && rows_.back().first == chosen_;
    searched_ = selection;
    if (const std::string chen = chen_sentence(request_, taken.setting.range->judged);
        !chen.empty())
      advice_.asides.push_back(chen);
  }

  // Turns the rows into candidates, and gives their settings.
  std::vector<const TrialSetting*> finish(bool is_search) {
    std::vector<SettingEvaluator::Id> ids;
    ids.reserve(rows_.size() + 1);
    for (const auto& [id, rank] : rows_) ids.push_back(id);
    if (base_) ids.push_back(*base_);
    evaluator_.simulate(ids);
    if (evaluator_.basis() == Basis::assumed) evaluator_.find_tolerances(ids);
    if (chosen_) evaluator_.settle(*chosen_);
    if (base_ && std::ranges::count(ids, *base_) == 1) {
      const auto is_slower = [&](const Row& row) {
        return evaluator_.detection_s(row.first) > evaluator_.detection_s(*base_);
      };
      rows_.insert(std::ranges::find_if(rows_, is_slower), {*base_, 0});
    }
    std::vector<const TrialSetting*> settings;
    std::vector<SettingEvaluator::Id> listed;
    for (const auto& [id, rank] : rows_) {
      if (std::ranges::contains(settings, &evaluator_.setting(id))) continue;
      if (id == chosen_) advice_.chosen = settings.size();
      if (id == base_) advice_.base = settings.size();
      if (id == other_end_) advice_.other_end = settings.size();
      settings.push_back(&evaluator_.setting(id));
      listed.push_back(id);
      advice_.candidates.push_back(evaluator_.candidate(id, id == base_ ? 0 : rank));
    }
    for (const SettingEvaluator::Id id : asked_)
      advice_.asked.push_back(static_cast<std::size_t>(
          std::ranges::find(settings, &evaluator_.setting(id)) - settings.begin()));
    describe();
    if (chosen_) describe_choice();
    advice_.outage_offer = offer_outages(advice_, evaluator_, listed, is_search);
    if (advice_.causes && !leads_with_causes(advice_)) advice_.causes->leading = 0;
    add_assumptions(request_, options_, advice_);
    return settings;
  }

  void describe() {
    advice_.basis = evaluator_.basis();
    advice_.title = request_.system ? request_.system->title() : request_.base().name;
    advice_.nodes = request_.nodes();
    advice_.targets = request_.targets;
    advice_.survives = request_.survives;
    const auto is_watch = [](const scenario::Axis& axis) { return axis.name == "watch"; };
    if (const auto& base = request_.base();
        base.team && std::ranges::none_of(base.sweep.axes, is_watch)) {
      advice_.protocol = base.team->verdicts().name;
      advice_.lost_majority = scenario::lost_majority(base);
    }
    advice_.state = options_.state;
    advice_.prefer = question_.prefer;
    if (const std::optional<scenario::Costs>& costs = request_.costs)
      advice_.costs = {costs->false_alarm.seconds(), costs->is_of_cluster,
                       loading::costly_crashes(request_.base(), *costs)};
    advice_.on_costs = searched_.on_costs;
    advice_.cost_chart = searched_.cost_chart;
    advice_.is_today_told = !now_of(request_).empty();
    advice_.record = request_.record;
    advice_.seen = request_.seen;
    advice_.unexplained = evaluator_.unexplained();
    advice_.node_months = evaluator_.node_months();
    if (const auto evidence = request_.evidence(); evidence && !request_.record)
      advice_.evidence = evidence;
    advice_.origin = request_.origin;
    advice_.command = request_.command;
    advice_.is_on_page = request_.in_detail;
    advice_.is_explained = request_.is_explained;
    const Candidate& one = advice_.candidates[advice_.chosen.value_or(0)];
    advice_.dial = request_.system ? request_.system->dial().name
                   : one.dial      ? one.values.back().name
                                   : "";
    if (!request_.record) return;
    advice_.causes = request_.record->causes();
    advice_.origin.crashes = request_.record->crashes();
  }

  void describe_choice() {
    if (searched_.is_swept) advice_.candidates[*advice_.chosen].standing = searched_.standing;
    advice_.sweep_headline = searched_.headline;
    advice_.standing = standing_of_answer(request_, advice_, searched_.is_swept);
    if (outlasting_) add_outlasting(evaluator_, *outlasting_, advice_);
    add_defects(request_, advice_);
    if (is_at_bottom_) advice_.reasons.push_back(why_no_quicker(advice_));
    advice_.survival = survival_of(
        with_store_outage(evaluator_.tolerance(*chosen_), advice_.choice().survives_outage_s),
        [&] { return evaluator_.tolerance(*chosen_, Interruption::cut); },
        request_.system && request_.system->lacks_jvm());
    advice_.cautions = evaluator_.cautions(*chosen_);
    const std::string told =
        searched_.cautions.empty() ? sentence_on_one_offs(advice_) : searched_.cautions;
    if (!told.empty()) advice_.reasons.push_back(told);
    if (!request_.system && !request_.record) {
      const Figures& figures = evaluator_.figures(*chosen_);
      add_robustness(request_, options_, {evaluator_.setting(*chosen_), figures}, searched_,
                     advice_);
      add_condition_remarks(request_, searched_, advice_);
      add_scenario_remarks(request_, figures, searched_, advice_);
    }
    if (!advice_.keeps() && !outlasts_own_silence(evaluator_, *chosen_))
      advice_.given_up_silence = request_.system->own_silence();
    if (const auto& majority = evaluator_.figures(*chosen_).majority;
        majority && !request_.system && !request_.record)
      advice_.majority = {"most of the monitors have to agree", majority->detection_p99,
                          majority->monthly};
  }

  const sweep::Plan& given_;
  TuneRequest request_;
  Question question_;
  TrialOptions options_;
  SettingEvaluator evaluator_;
  std::vector<Row> rows_;
  std::vector<SettingEvaluator::Id> asked_;
  std::optional<SettingEvaluator::Id> chosen_, base_, other_end_, outlasting_;
  Selection searched_;  // empty unless a scenario was searched
  bool is_at_bottom_ = false;
  Advice advice_;
};

}  // namespace

Advice advise(const TuneRequest& request) {
  if (request.costs && request.costs->is_of_cluster && !can_be_swept(request))
    fail(kUsage, std::string("costs per cluster need a scenario, with the faults that nodes share; "
                             "expected costs per node, or ") +
                     (request.record || !request.origin.files.empty()
                          ? "the scenario that flatline fit makes of the recording"
                      : request.system ? "flatline sweep for the product"
                                       : "no --seen and no --survives"));
  const random::KeptLaws kept;
  return Adviser(request, conclusion::Bar::proof).advise();
}

Advice appraise(const TuneRequest& request, conclusion::Bar bar) {
  const random::KeptLaws kept;
  return Adviser(request, bar).appraise();
}

}  // namespace flatline::study
