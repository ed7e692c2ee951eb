// The warnings and hints that `tune` adds to its answer for a scenario.

#include "tune/output/scenario_remarks.hpp"

#include <algorithm>
#include <format>

#include "base/units.hpp"
#include "rare/estimate.hpp"
#include "report/text/conclusion_notes.hpp"
#include "report/text/traffic_words.hpp"
#include "scenario/connected.hpp"
#include "sweep/axes.hpp"
#include "tune/output/advice_words.hpp"
#include "tune/output/views.hpp"
#include "world/link_rules.hpp"

namespace flatline::study {
namespace {

std::string remark_on_states(const TuneRequest& request, const Figures& figures) {
  const auto names_state = [](const scenario::Target& target) { return !target.state.empty(); };
  if (std::ranges::none_of(request.targets, names_state)) return "";
  if (figures.time_state == figures.rate_state)
    return std::format("Times and false alarms are those of the state \"{}\".", figures.rate_state);
  return std::format(
      "The times are those of the state \"{}\", and the false alarms those of \"{}\".",
      figures.time_state, figures.rate_state);
}

}  // namespace

std::string sentence_on_one_offs(const Advice& advice) {
  const Candidate& chosen = advice.choice();
  if (!chosen.tripped_by.empty())
    return "This setting has false alarms during " + chosen.tripped_by + ", which the rates omit.";
  // Otherwise the table would not show what is wrong with the faster settings.
  for (std::size_t i = *advice.chosen; i-- > 0;) {
    const Candidate& one = advice.candidates[i];
    if (one.rank < Candidate::kAside && !one.tripped_by.empty())
      return std::format("This setting outlasts {}, but {} does not.", one.tripped_by,
                         name_of(one, &chosen));
  }
  return "";
}

void show_states_of_targets(const TuneRequest& request, TrialOptions& options) {
  const std::vector<scenario::Target>& all = request.targets;
  if (request.system || request.record || all.empty()) return;
  const auto state_of_first = [&](bool is_rate) {
    const auto first = std::ranges::find(all, is_rate, &scenario::Target::is_rate);
    return (first == all.end() ? all.front() : *first).state;
  };
  // --survives judges the usual state, and the pause shares a sentence with the time.
  options.state = request.survives.empty() ? state_of_first(false) : "";
  // The user's count is one of the usual state.
  options.rate_state = request.seen ? "" : state_of_first(true);
}

void add_condition_remarks(const TuneRequest& request, const Selection& searched, Advice& advice) {
  const std::string& conditions = *advice.conditions;
  if (conditions.empty()) return;
  advice.reasons.push_back("All figures are the worst case for " + conditions + ".");
  if (!request.costs || searched.all.empty()) return;
  const Question question = question_of(request);
  std::vector<std::map<std::string, Figures>> under_each;
  under_each.reserve(searched.all.size());
  for (const Shown& one : searched.all) under_each.push_back(one.by_condition);
  // The condition under which another setting gains most.
  std::string sentence;
  double most_gain = 0;
  for (const auto& [condition, chosen] : under_each[searched.chosen]) {
    for (std::size_t i = 0; i < searched.all.size(); ++i) {
      const Shown& other = searched.all[i];
      const auto own = under_each[i].find(condition);
      if (own == under_each[i].end() || question.standing(own->second) != Verdict::met) continue;
      const double gain = question.rank(chosen) - question.rank(own->second);
      if (!(gain > most_gain)) continue;
      most_gain = gain;
      sentence = std::format(
          "With {} alone, {} would lose {} a month, not {}. If that guess is wrong, it loses {}.",
          condition, name_of(other.setting.candidate, &advice.choice()),
          round_time(question.rank(own->second)), round_time(question.rank(chosen)),
          round_time(question.rank(other.figures)));
    }
  }
  if (!sentence.empty()) advice.cautions.push_back(sentence);
}

void add_scenario_remarks(const TuneRequest& request, const Figures& figures,
                          const Selection& searched, Advice& advice) {
  std::vector<std::string> all{remark_on_states(request, figures)};
  if (!figures.counted_because.empty())
    all.push_back("These false alarms were counted, not estimated, because " +
                  figures.counted_because + ".");
  const auto& summary = summary_of(request.plans.front());
  if (summary.misses_gray_failures && !summary.detects_gray_failures)
    all.emplace_back(report::kGrayCaution);
  const world::Model& model = request.base().world;
  if (has_tcp(model) && !model.faults.random_partitions.empty() && !request.base().headroom)
    all.emplace_back(
        "The timeout may lie in a lucky gap between two retries of TCP. --headroom, with a target, "
        "also tries half and twice the round trip.");
  const results::WatchEntries& entries = summary.entries;
  if (!entries.is_system && std::ranges::any_of(entries.all, [&](const auto& one) {
        return one.nodes != entries.all.front().nodes;
      }))
    all.emplace_back(
        "Some entries of watch share nodes, so all are compared as alternatives. The answer leaves "
        "out the nodes that only other entries watch.");
  if (!scenario::connects_anew(request.base()))
    all.push_back(report::idle_sentence(figures.interval.seconds(), !has_tcp(model)));
  all.push_back(searched.step);
  std::erase(all, "");
  advice.cautions.insert(advice.cautions.end(), all.begin(), all.end());
  const std::string why = rare::obstacle_in(request.base());
  if (why.empty() || figures.is_swept || request.base().evidence) return;
  if (figures.method == Method::count)
    advice.asides.push_back("False alarms were counted. The estimate cannot serve here: " + why +
                            ".");
  if (figures.method == Method::estimate_and_count)
    advice.asides.push_back(
        "The false alarms of faults were estimated, and those of the links were counted. The "
        "estimate alone cannot serve here: " +
        why + ".");
}

}  // namespace flatline::study
