#include "conclusion/verdict/question.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/failure.hpp"
#include "loading/add_ons.hpp"
#include "rare/estimate.hpp"
#include "results/store.hpp"
#include "sim/external/programs.hpp"

namespace flatline::conclusion {
namespace {

using scenario::Target;

void take(std::vector<Target>& targets, Result<Target> given, const std::string& source) {
  if (!given.ok()) fail(kUsage, source + ": " + given.problems().front().text());
  Target target = std::move(given).value();
  if (target.most <= 0) {
    fail(kUsage, source +
                     ": nothing can prove that there is never a false alarm; expected a rate above "
                     "0, such as 1/year");
  }
  const auto same = [&](const Target& other) { return other.measure == target.measure; };
  if (std::any_of(targets.begin(), targets.end(), same))
    fail(kUsage, source + ": this bounds the same as another target; expected one of them");
  targets.push_back(std::move(target));
}

}  // namespace

std::vector<Target> given_targets(const std::vector<std::string>& within,
                                  const std::vector<std::string>& at_most) {
  std::vector<Target> targets;
  for (const std::string& text : within)
    take(targets, scenario::parse_within(text), "--within " + text);
  for (const std::string& text : at_most)
    take(targets, scenario::parse_at_most(text), "--at-most " + text);
  return targets;
}

std::vector<Target> with_given(std::vector<Target> of_scenario, const std::vector<Target>& given) {
  std::vector<Target> targets = std::move(of_scenario);
  for (const Target& target : given)
    std::erase_if(targets, [&](const Target& other) { return other.measure == target.measure; });
  targets.insert(targets.end(), given.begin(), given.end());
  return targets;
}

Question question_for(const scenario::Scenario& scenario, bool simulated) {
  Question out;
  out.targets = scenario.targets;
  if (scenario.evidence) out.rarest_per_hour = scenario.evidence->rarest_per_hour;
  if (scenario.evidence) out.doubt = scenario.evidence->doubt;
  if (simulated) out.simulated = scenario.duration;
  if (simulated) out.scenario = std::make_shared<const scenario::Scenario>(scenario);
  if (simulated) out.headroom = scenario.headroom;
  if (simulated) out.costs = scenario.costs;
  out.prefer = scenario.prefer;
  out.replications = scenario.replications;
  out.can_estimate =
      simulated && !sim::has_program(scenario) && rare::obstacle_in(scenario).empty();
  return out;
}

Question question_for_replay(const scenario::Scenario& scenario, const std::string& folder) {
  Question out = question_for(scenario, false);
  if (const auto doubt = results::read_file(folder + "/" + kDoubtFile)) out.doubt = doubt.value();
  return out;
}

Question question_in(const std::string& folder, const std::vector<scenario::Target>& given) {
  const results::Source source = value_or_fail(results::read_source(folder), kInputOutput);
  Question out;
  try {
    out = source.replayed
              ? question_for_replay({}, folder)
              : question_for(loading::add_on::load(folder + "/scenario.json", {}).scenario, true);
  } catch (const Failure&) {
    // A scenario cannot be loaded without its plug-in, but its rows can still be judged.
    out = {};
  }
  out.targets.clear();
  for (const std::string& text : source.targets)
    out.targets.push_back(value_or_fail(scenario::parse_target(text), kInvalid));
  out.targets = with_given(out.targets, given);
  loading::set_default_state(out.targets, loading::add_on::verdict_state(source));
  return out;
}

Question with_usual_limit(Question question) {
  if (question.targets.empty()) question.targets = given_targets({}, {"1/month"});
  return question;
}

Question with_usual_aim(Question question) {
  if (question.limits_rate()) return question;
  scenario::Target aim = given_targets({}, {"1/month"}).front();
  if (!question.targets.empty()) aim.state = question.targets.back().state;
  question.targets.push_back(std::move(aim));
  return question;
}

Question for_each_node(Question question) {
  std::erase_if(question.targets, [](const scenario::Target& one) { return one.of_cluster(); });
  return question;
}

bool Question::limits_time() const {
  return !std::ranges::all_of(targets, &Target::is_rate);
}

bool Question::limits_rate() const {
  return std::ranges::any_of(targets, &Target::is_rate);
}

}  // namespace flatline::conclusion
