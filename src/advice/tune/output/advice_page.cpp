// The answer of `tune` as a screen and a page: what to set, what else could be set and at what
// price, what makes the false alarms that remain, what would break it, and how sure all of that is.

#include <algorithm>
#include <format>
#include <numeric>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "build_info.hpp"
#include "product_study/chain.hpp"
#include "report/text/cost_words.hpp"
#include "report/text/text.hpp"
#include "report/text/verdict_words.hpp"
#include "results/consequence.hpp"
#include "scenario/target_words.hpp"
#include "sweep/dial.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/views.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

Estimate plotted_rate(const Advice& advice, const Candidate& one) {
  const qos::Estimate& e = one.monthly;
  if (one.on_machines) return {*e.mean, one.on_machines->front(), one.on_machines->back()};
  if (advice.basis == Basis::assumed || advice.basis == Basis::count)
    return {is_rate_unknown(advice, one) ? kAbsent : e.mean.value_or(0)};
  // Without an observed alarm, only the upper bound is drawn.
  if (!(e.mean > 0)) return {kAbsent, kAbsent, e.hi.value_or(kAbsent)};
  return {*e.mean, report::low_end(e.lo.value_or(kAbsent), *e.mean), e.hi.value_or(kAbsent)};
}

// A label in a chart has room for "timeout" of "cluster.fault_detection.follower_check.timeout".
std::string name_for_label(const std::string& name) {
  constexpr std::size_t kLongest = 30;
  return name.size() > kLongest ? name.substr(name.rfind('.') + 1) : name;
}

std::optional<report::Slider> slider_of(const Advice& advice) {
  using Spread = report::Slider::Spread;
  const Candidate& first = advice.candidates.front();
  const auto differs = [&](std::size_t v) {
    return std::ranges::any_of(
        advice.candidates, [&](const Candidate& one) { return one.values[v] != first.values[v]; });
  };
  const auto is_unlike = [&](const Candidate& one) {
    return one.values.size() != first.values.size();
  };
  if (std::ranges::any_of(advice.candidates, is_unlike)) return std::nullopt;
  std::vector<std::size_t> varied;
  for (std::size_t v = 0; v < first.values.size(); ++v) {
    if (differs(v)) varied.push_back(v);
  }
  // Only the steps of a product form one line through several settings.
  if (varied.empty() ||
      (!first.system && (varied != std::vector{first.values.size() - 1} || !first.dial)))
    return std::nullopt;
  const bool is_dial = varied.size() == 1 && first.values[varied.front()].name == advice.dial;
  report::Slider out{
      "trade_off.svg", varied.size() == 1 ? first.values[varied.front()].name : "setting", {}};
  out.nodes = static_cast<double>(advice.nodes);
  // One leader, or one node: there is nothing to multiply.
  if (advice.nodes == 1 && first.system) out.rate_name = first.system->alarms_name() + " a month";
  out.spread = first.on_machines                                                ? Spread::machines
               : advice.basis == Basis::assumed || advice.basis == Basis::count ? Spread::assumed
                                                                                : Spread::interval;
  for (const scenario::Target& target : advice.targets) {
    if (target.is_rate()) out.monthly = target.most * monthly_per(target, advice.nodes);
    if (target.measure == "detection_time_p99_s") out.within_s = target.most;
  }
  std::vector<const Candidate*> all;
  for (const Candidate& one : advice.candidates) {
    const bool is_chosen = advice.chosen && &one == &advice.choice();
    if (one.detection_p99.mean && (is_chosen || !one.always_suspects)) all.push_back(&one);
  }
  const auto place = [&](const Candidate* one) {
    return is_dial ? sweep::size_of(*one->dial) : one->detection_mean.mean.value_or(0);
  };
  std::ranges::stable_sort(all, {}, place);
  out.chosen = all.size() / 2;
  for (const Candidate* one : all) {
    if (!out.stops.empty() && place(one) <= out.stops.back().value) return std::nullopt;
    if (one == &advice.candidates[advice.chosen.value_or(
                   advice.base.value_or(advice.candidates.size() / 2))])
      out.chosen = out.stops.size();
    std::vector<std::string> parts;
    parts.reserve(varied.size());
    for (const std::size_t v : varied)
      parts.push_back(varied.size() == 1
                          ? one->values[v].full
                          : name_for_label(one->values[v].name) + " " + one->values[v].brief);
    const std::string name = joined_by(parts, ", ");
    const std::string whose = one->is_now               ? ", current"
                              : one->default_of.empty() ? ""
                                                        : ", " + one->default_of;
    out.stops.push_back({place(one), name, one->detection_mean.mean.value_or(kAbsent),
                         *one->detection_p99.mean, plotted_rate(advice, *one),
                         one->rank < Candidate::kAside ? name + whose : "",
                         one->survives_s ? survives_text(one->survives_s) : "",
                         time_text(advice, one->detection_p99.mean),
                         format_with_seconds(one->detection_mean.mean.value_or(kAbsent)),
                         one->estimate.value_or(kAbsent)});
  }
  return out.stops.size() < 2 ? std::nullopt : std::optional(out);
}

double simulated_alarms(const Candidate& one) {
  return static_cast<double>(std::reduce(one.by_cause.begin(), one.by_cause.end()));
}

// The causes for the chosen setting, and for faster ones, which have more false alarms to show.
std::optional<report::BarChart> causes_chart(const Advice& advice) {
  std::vector<const Candidate*> shown;
  for (std::size_t i = *advice.chosen + 1; i-- > 0;) {
    const Candidate& one = advice.candidates[i];
    if (simulated_alarms(one) > 0 && one.rank < Candidate::kAside) shown.push_back(&one);
  }
  if (shown.empty()) return std::nullopt;
  report::BarChart chart{
      "causes.svg",
      "What makes the false alarms",
      shown.front() == &advice.choice()
          ? "The first bar is the chosen setting; faster ones follow, if there are any."
          : "The chosen setting had none; these are faster ones.",
      "share of the false alarms",
      {},
      {}};
  // A bar is labelled with the rate, because the number of simulated alarms does not tell the rate.
  for (const Candidate* one : shown) {
    const bool has_one_value = one->values.size() == 1;
    chart.bars.push_back({has_one_value
                              ? one->values.front().full
                              : name_of(*one, one == shown.front() ? shown.back() : shown.front()),
                          RateWords(advice).phrase(one->monthly),
                          {},
                          {}});
  }
  for (std::size_t c = 0; c < qos::kCauses; ++c) {
    if (std::ranges::none_of(shown, [&](const Candidate* one) { return one->by_cause.at(c) > 0; }))
      continue;
    chart.series.push_back(report::cause_in_words(qos::name_of(static_cast<qos::Cause>(c))));
    for (std::size_t b = 0; b < shown.size(); ++b)
      chart.bars[b].parts.push_back(static_cast<double>(shown[b]->by_cause.at(c)) /
                                    simulated_alarms(*shown[b]));
  }
  return chart;
}

// Names the most frequent cause of the false alarms; empty if none was simulated.
std::string main_cause(const Candidate& one) {
  const double all = simulated_alarms(one);
  if (all == 0) return "";
  const auto most = static_cast<std::size_t>(
      std::distance(one.by_cause.begin(), std::ranges::max_element(one.by_cause)));
  return std::format("The main cause of the false alarms with {}: {} ({}).", name_of(one),
                     report::cause_in_words(qos::name_of(static_cast<qos::Cause>(most))),
                     readable_percent(static_cast<double>(one.by_cause.at(most)) / all));
}

std::string variant_sentence(const Advice& advice, const Variant& variant) {
  // An assumed rate has no interval, which would hide that lost messages were only counted.
  const RateWords rates(advice);
  const scenario::Target* limit = first_rate_limit(advice);
  const double most = limit != nullptr ? limit->most * monthly_per(*limit, advice.nodes) : 1;
  const bool is_open = advice.basis == Basis::assumed && variant.monthly.mean <= most &&
                       variant.monthly.hi > std::max(most, 2 * variant.monthly.mean.value_or(0));
  const results::Consequence& done = results::consequence_of(advice.protocol, advice.state);
  const std::string time = time_text(advice, variant.detection_p99.mean);
  return std::format(
      "If {}: {}, and {}s come {}.{}", variant.what, done.clause("99 % of crashes", time),
      done.alarm, rates.phrase(variant.monthly),
      is_open ? " The simulation proves only at most " + rates.bound(*variant.monthly.hi) + "."
              : "");
}

void add_paste(const Advice& advice, report::ChartPage& page) {
  const systems::System& system = *advice.choice().system;
  std::string heading = "Paste this", commented;
  for (const systems::Lines& lines : system.lines_to_paste({})) {
    page.paste.push_back({heading + (lines.file.empty() ? "" : " into " + lines.file), "",
                          advice.is_explained ? lines.text : lines.bare, false, true});
    heading = "And this";
  }
  for (const systems::Lines& lines : system.lines_to_paste(comment_on(advice)))
    commented += lines.text;
  page.codes.push_back({"The lines with their comments", "", commented, true});
}

// A record of a decision tells a later reader what was asked, what changes, and how to ask again.
void add_decision_record(const Advice& advice, report::ChartPage& page) {
  const RateWords rates(advice);
  const auto describe = [&](const char* role, const Candidate& one, const Candidate* other) {
    const std::string alarms =
        one.count ? count_text(one.count->expected) + " in the record" : rates.phrase(one.monthly);
    return std::format("{}: {}. It {}. False alarms: {}.", role, name_of(one, other),
                       facts_of(advice, one),
                       one.count && one.count->may_be_more ? "not known" : alarms);
  };
  const Candidate* const now = advice.now();
  const Candidate* const other = advice.chosen && !advice.keeps() ? &advice.choice() : nullptr;
  std::vector<std::string> change;
  if (now != nullptr) change.push_back(describe("Today", *now, other));
  if (other != nullptr)
    change.push_back(
        describe(advice.standing == Verdict::missed ? "The nearest" : "The proposal", *other, now));
  std::vector<std::string> targets(page.facts.begin() + 1, page.facts.end());
  if (advice.costs)
    targets.push_back("the least lost time, if " + report::costs_said(*advice.costs));
  const std::string asked =
      std::format("{}, with {}. {}", advice.title, page.facts.front(),
                  targets.empty() ? "No target was given."
                                  : std::format("Targets: {}.", joined_by(targets, "; ")));
  if (advice.is_on_page) {
    page.facts.clear();
    if (!change.empty())
      page.sections.insert(page.sections.begin(),
                           {other != nullptr ? "Today and the proposal" : "Today", change});
    page.sections.insert(page.sections.begin(), {"What was asked", {asked}});
  }
  for (report::TextSection& section : page.sections) section.is_on_record = true;
  if (!advice.command.empty())
    page.codes.push_back({"The command", "", advice.command + "\n", false, false, true});
}

void add_rerun_commands(const Advice& advice, report::ChartPage& page) {
  std::string commands = advice.command.empty() || page.is_record ? "" : advice.command + "\n",
              lead;
  if (!advice.scenario_files.empty()) {
    commands += "flatline run " + advice.scenario_files.front().name + "\n";
    lead = advice.basis == Basis::recording
               ? "The scenario below is a model of the first host; --out writes one for each. The "
                 "figures above are counted in the record itself."
           : advice.basis == Basis::count
               ? "The figures above are scaled to your own count."
               : "The scenario below gives the same figures, as exactly as its length allows.";
  }
  if (!commands.empty()) page.codes.push_back({"Run it yourself", lead, commands});
  if (!advice.scenario_files.empty())
    page.codes.push_back({"The scenario", "", advice.scenario_files.front().text, true});
}

}  // namespace

report::TextSection certainty(const Advice& advice) {
  report::TextSection out{"How sure is this?",
                          {"Both times are simulated, and need no assumption on how often nodes "
                           "pause. A setting survives a pause if that makes no false "
                           "alarm in 99 of 100 cases, on a quiet network. flatline list silences "
                           "tells how long real ones last."},
                          false};
  if (advice.basis == Basis::alarms) {
    out.paragraphs.emplace_back(
        "The alarms are counted: a setting that waits longer by some time spares each alarm that "
        "ended within that time.");
  } else if (advice.basis == Basis::recording) {
    out.paragraphs.emplace_back(
        "The false alarms are counted in the record. A pause that outlasts the setting only at "
        "some phases of the heartbeats counts with that chance.");
  } else {
    out.paragraphs.push_back(advice.assumed);
    if (advice.basis == Basis::scenario && advice.chosen)
      out.paragraphs.push_back(main_cause(advice.choice()));
  }
  if (advice.record)
    out.paragraphs.emplace_back(
        "\"At most\" is the upper end of a 95 % interval. Alarms that come together widen it.");
  if (advice.chosen && advice.choice().estimate)
    out.paragraphs.push_back(std::format(
        "Estimated from the longest silences, false alarms come no more often than {} {}.",
        RateWords(advice).number(*advice.choice().estimate), RateWords(advice).unit()));
  std::erase(out.paragraphs, "");
  return out;
}

std::vector<std::string> asked_for(const Advice& advice) {
  const RateWords rates(advice);
  std::vector<std::string> out{so_many(static_cast<std::int64_t>(advice.nodes), "watched node")};
  const systems::System* system = advice.system();
  if (system != nullptr && system->watched() == "leader" && system->has("nodes"))
    out.front() = "the leader of " + value_in(*system, "nodes") + " members";
  for (const scenario::Target& target : advice.targets) {
    if (!target.state.empty() || (!target.is_rate() && target.measure != "detection_time_p99_s")) {
      out.push_back(target.text);
    } else if (target.is_rate()) {
      out.push_back(
          std::format("{} limited to {} {}", rates.alarms(), rates.limit(), rates.unit()));
    } else {
      out.push_back("must detect 99 % of crashes within " + format_with_seconds(target.most));
    }
  }
  for (const systems::Silence& silence : advice.survives)
    out.push_back(
        std::format("must survive {} ({})", silence.what, round_time(silence.length.seconds())));
  return out;
}

namespace {

// On a full screen, optional rows go before the important sentences do.
void add_table_that_fits(const Advice& advice, const std::vector<std::string>& spare,
                         report::ChartPage& page) {
  constexpr int kFewestRows = 3, kMostRows = 6;
  // An answer that waits for the user's word on outages is kept short, with room for the hint at
  // --why.
  constexpr std::ptrdiff_t kWordsBesideOffer = 146;
  const std::ptrdiff_t words = advice.outage_offer ? kWordsBesideOffer : PTRDIFF_MAX;
  page.tables = {table_of(advice, kMostRows)};
  for (int rank = kMostRows; rank >= kFewestRows; --rank) {
    page.tables.front() = table_of(advice, rank);
    report::ChartPage trial = page;
    const auto half = spare.begin() + std::ssize(spare) / 2;
    if (fit_screen(trial, {spare.begin(), half}, advice.origin.remarks, words)) break;
  }
  fit_screen(page, spare, advice.origin.remarks, words);
}

}  // namespace

report::Answer answer_of(const Advice& advice) {
  const Sentences sentences = sentences_of(advice);
  report::Answer answer;
  report::ChartPage& page = answer.page;
  page.kind = "flatline tune";
  page.title = advice.title;
  page.version = FLATLINE_VERSION;
  page.leads_with_answer = true;
  page.is_record = advice.is_today_told;
  page.facts = asked_for(advice);
  page.summary = sentences.lead;
  page.closing = sentences.closing;
  if (offers_paste(advice) && !advice.keeps() && advice.system()->fixed().empty())
    add_paste(advice, page);
  add_table_that_fits(advice, sentences.spare, page);

  page.slider = slider_of(advice);
  if (advice.cost_chart) page.charts.push_back(*advice.cost_chart);
  if (auto chart = advice.chosen ? causes_chart(advice) : std::nullopt)
    page.bars.push_back(std::move(*chart));
  page.beats = advice.first_mistake;
  if (page.is_record) add_decision_record(advice, page);
  add_survival(advice, page);
  if (!advice.strains.empty()) page.sections.push_back({"What would break it", {}, false});
  for (const Variant& strain : advice.strains)
    page.sections.back().paragraphs.push_back(variant_sentence(advice, strain));
  if (advice.majority)
    page.sections.push_back({"If most of the monitors have to agree",
                             {"All figures above are of the first monitor that suspects. " +
                              variant_sentence(advice, *advice.majority)},
                             false});
  page.sections.push_back(certainty(advice));
  if (page.is_record) {
    page.sections.back().heading = "What it rests on";
    page.sections.back().is_on_record = true;
  }
  report::PageTable all =
      table_of(advice, advice.is_on_page ? Candidate::kOnPageOnly : Candidate::kAside);
  all.heading = "All settings";
  all.is_aside = true;
  all.is_early = false;
  if (all.rows.size() > page.tables.front().rows.size()) page.tables.push_back(std::move(all));
  if (advice.system() != nullptr) explain_product(advice, page);
  add_rerun_commands(advice, page);

  std::vector<std::string> all_sentences = sentences.lead;
  all_sentences.insert(all_sentences.end(), sentences.closing.begin(), sentences.closing.end());
  answer.json = json_of(advice, all_sentences);
  answer.rows = rows_of(advice, Candidate::kAside);
  answer.files = advice.scenario_files;
  if (advice.is_on_page && advice.form == Advice::Form::verdict)
    answer.files.push_back(
        {"settings.csv", results::write_csv(rows_of(advice, Candidate::kOnPageOnly))});
  answer.remarks = advice.origin.remarks;
  const bool has_limit = !advice.targets.empty() || !advice.survives.empty() || advice.costs;
  const bool cannot_work = advice.chosen && advice.choice().defect == Defect::no_trust;
  answer.targets_met = !(has_limit || cannot_work) || advice.standing == Verdict::met;
  return answer;
}

}  // namespace flatline::study
