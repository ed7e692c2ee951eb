// The answer of `tune` as a page: what to set, what else could be set and at what price, what makes
// the false alarms that remain, what would break it, and how sure all of that is.

#include <algorithm>
#include <cmath>
#include <numeric>

#include "build_info.hpp"
#include "flatline/base/text.hpp"
#include "flatline/report/text.hpp"
#include "flatline/study/chain.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/months.hpp"
#include "flatline/study/product.hpp"
#include "flatline/study/verdict_words.hpp"
#include "flatline/sweep/rows.hpp"
#include "tune/counting.hpp"
#include "tune/turned.hpp"
#include "tune/usual_trouble.hpp"
#include "tune/verdict.hpp"

namespace flatline::study {
namespace {

using report::readable_time;

class PageWriter {
 public:
  PageWriter(const TuneRequest& request, const Question& question, const Verdict& verdict)
      : request_(request), question_(question), verdict_(verdict), counting_(request) {}

  void write(const std::vector<Strain>& strains, Answer& answer) const {
    report::ChartPage& page = answer.page;
    const std::size_t nodes = request_.nodes();
    page.kind = "flatline tune";
    page.title = request_.system ? request_.system->title() : request_.base().name;
    page.version = FLATLINE_VERSION;
    page.leads_with_answer = true;
    page.facts = {std::to_string(nodes) + (nodes == 1 ? " watched node" : " watched nodes")};
    for (const scenario::Target& target : request_.targets) page.facts.push_back(asked(target));
    page.slider = slider();
    page.tables.push_back(neighbours());
    if (auto bars = causes()) page.bars.push_back(std::move(*bars));
    if (!strains.empty()) page.sections.push_back(breaking(strains));
    if (const auto& majority = verdict_.option().figures.majority)
      page.sections.push_back(agreeing(*majority));
    page.sections.push_back(certainty());
    if (request_.system) {
      const systems::System system = chosen_product(request_, verdict_);
      add_chain(system, chain_of(system), page);
      add_lines_to_paste(system, comment_on(request_, verdict_), page);
    }
    add_own_record(request_, page);
    if (!request_.in_detail) return;
    page.beats = first_mistake();
    if (verdict_.all.size() > verdict_.options.size()) {
      page.tables.push_back(settings("All settings", false, [](const Option&) { return true; }));
    }
    answer.files = scenario_files(request_, verdict_);
    page.codes.push_back({"Run it yourself", of_the_files(),
                          (request_.command.empty() ? "" : request_.command + "\n") +
                              "flatline run " + answer.files.front().name + "\n",
                          false});
    page.codes.push_back({"The scenario", "", answer.files.front().text, true});
  }

 private:
  // How far the scenario is what the page tells.
  [[nodiscard]] std::string of_the_files() const {
    if (request_.plans.size() > 1) {
      return "This scenario is the first host; --out writes one for each. The figures above are of "
             "all hosts, each for as long as its record.";
    }
    if (request_.seen) {
      return "The scenario below has the troubles as assumed: the figures above are scaled to your "
             "own count.";
    }
    if (verdict_.site.worlds.size() > 1) {
      return "The scenario below has the first of the conditions; the figures above are the worst "
             "of all.";
    }
    std::string out = "The scenario below gives the same figures within their intervals";
    if (verdict_.line.size() > 1) out += ", for this setting and, with --set, for any other";
    return out + (request_.origin.silences.empty()
                      ? "."
                      : "; only silences that the record has more often than any model of it are "
                        "counted as they were recorded.");
  }

  // "asked for: 99 % of crashes within 65 s", "at most 20 false alarms a month on all nodes"
  [[nodiscard]] static std::string asked(const scenario::Target& target) {
    if (!target.state.empty()) return "asked for: " + target.text;
    if (!target.is_rate()) {
      const bool is_usual = target.measure == "detection_time_p99_s";
      return is_usual ? "asked for: 99 % of crashes noticed within " + readable_time(target.most)
                      : "asked for: " + target.text;
    }
    const double of_week = target.of_cluster() ? 1 : 1 / kWeeksOfMonth;
    const double most = target.most * of_week * (target.is_weekly ? 1 : kWeeksOfMonth);
    return "at most " + counted(most) + " false alarm" + (rounded(most) == "1" ? "" : "s") + " a " +
           (target.is_weekly ? "week" : "month") +
           (target.of_cluster() ? " on all nodes" : " per node");
  }

  [[nodiscard]] std::string name_of(const Option& option) const {
    if (!verdict_.dial) return option.setting.info->name;
    return dial_text(request_, *option.setting.setting[*verdict_.dial]);
  }

  [[nodiscard]] bool is_chosen(const Option& option) const {
    return option.setting.setting == verdict_.option().setting.setting;
  }

  [[nodiscard]] std::optional<report::Slider> slider() const {
    if (!verdict_.dial) return std::nullopt;
    report::Slider out;
    out.file = "trade_off.svg";
    out.setting = dial_name(request_, verdict_.option().setting.info->parameters[*verdict_.dial]);
    out.nodes = static_cast<double>(request_.nodes());
    for (const scenario::Target& target : request_.targets) {
      if (!target.state.empty()) continue;  // The curve is that of the usual one.
      if (target.is_rate()) {
        out.monthly = target.most * monthly_per(target, request_.nodes());
      } else if (target.measure == "detection_time_p99_s") {
        out.within_s = target.most;
      }
    }
    for (const Option& option : request_.in_detail ? verdict_.all : verdict_.options) {
      const Figures& f = option.figures;
      const bool chosen = is_chosen(option);
      if (!f.detection_p99.mean || (f.always_suspects && !chosen)) continue;
      if (chosen) out.chosen = out.stops.size();
      out.stops.push_back(
          stop_of(request_, *option.setting.setting[*verdict_.dial], f, is_beside(option)));
    }
    if (out.stops.size() < 2) return std::nullopt;
    return out;
  }

  [[nodiscard]] bool is_beside(const Option& option) const {
    return std::any_of(verdict_.options.begin(), verdict_.options.end(), [&](const Option& other) {
      return other.setting.setting == option.setting.setting;
    });
  }

  [[nodiscard]] report::PageTable neighbours() const {
    report::PageTable table = settings("The settings beside it", true,
                                       [&](const Option& option) { return is_beside(option); });
    table.is_early = true;
    if (const std::string prices = prices_of(request_, question_, verdict_); !prices.empty())
      table.lead = {prices};
    return table;
  }

  template <typename Wanted>
  [[nodiscard]] report::PageTable settings(const std::string& heading, bool is_brief,
                                           Wanted wanted) const {
    report::PageTable table;
    table.heading = heading;
    table.is_aside = true;
    table.columns = {
        verdict_.dial
            ? dial_name(request_, verdict_.option().setting.info->parameters[*verdict_.dial])
            : "setting",
        "crash noticed after", "99 % within", counting_.heading()};
    const double own = verdict_.option().figures.detection_mean.mean.value_or(report::kAbsent);
    if (verdict_.options.size() > 1) table.columns.emplace_back("difference");
    for (const Option& option : verdict_.all) {
      if (!wanted(option)) continue;
      if (is_chosen(option)) table.marked = {table.rows.size()};
      const Figures& f = option.figures;
      const double mean = f.detection_mean.mean.value_or(report::kAbsent);
      const double p99 = f.detection_p99.mean.value_or(report::kAbsent);
      table.rows.push_back(
          {verdict_.dial ? dial_label(request_, *option.setting.setting[*verdict_.dial])
                         : name_of(option),
           readable_time(f.detection_mean.mean.value_or(report::kAbsent)), readable_time(p99),
           is_brief && f.monthly.mean.value_or(0) > 0 ? counting_.often(*f.monthly.mean)
                                                      : counting_.often(f.monthly)});
      if (verdict_.options.size() == 1) continue;
      const double apart = mean - own;
      table.rows.back().push_back(is_chosen(option) || !std::isfinite(apart)
                                      ? ""
                                      : report::round_time(std::fabs(apart)) +
                                            (apart < 0 ? " faster" : " slower"));
    }
    return table;
  }

  // Of the chosen setting, and of some beside it that have more to tell.
  [[nodiscard]] std::optional<report::BarChart> causes() const {
    constexpr std::size_t kMostBars = 4;
    const auto seen = [](const Option& option) {
      const auto& by = option.figures.by_cause;
      return std::accumulate(by.begin(), by.end(), std::int64_t{0});
    };
    std::vector<const Option*> told;
    for (std::size_t i = verdict_.chosen + 1; i-- > 0 && told.size() < kMostBars;) {
      if (seen(verdict_.options[i]) > 0) told.push_back(&verdict_.options[i]);
    }
    if (told.empty()) return std::nullopt;
    report::BarChart chart;
    chart.file = "causes.svg";
    chart.heading = "What makes the false alarms";
    chart.axis = "share of the false alarms";
    chart.caption =
        told.front() == &verdict_.option()
            ? "The first bar is the chosen setting; faster ones follow, if there are any."
            : "The chosen setting had none; these are faster ones.";
    for (const Option* option : told)
      chart.bars.push_back({name_of(*option),
                            report::readable_count(static_cast<double>(seen(*option))) + " seen",
                            {},
                            {}});
    for (std::size_t c = 0; c < qos::kCauses; ++c) {
      const auto has = [&](const Option* option) { return option->figures.by_cause[c] > 0; };
      if (std::none_of(told.begin(), told.end(), has)) continue;
      chart.series.push_back(report::cause_in_words(qos::name_of(static_cast<qos::Cause>(c))));
      for (std::size_t b = 0; b < told.size(); ++b) {
        chart.bars[b].parts.push_back(static_cast<double>(told[b]->figures.by_cause[c]) /
                                      static_cast<double>(seen(*told[b])));
      }
    }
    return chart;
  }

  [[nodiscard]] report::TextSection breaking(const std::vector<Strain>& strains) const {
    report::TextSection out{"What would break it", {}, false};
    for (const Strain& strain : strains) {
      const Standing standing = question_.standing(strain.figures);
      std::string text = "If " + strain.what + ": " + counting_.often(strain.figures.monthly) +
                         (counting_.of_cluster() ? counting_.where() : " a node") +
                         ", and 99 % of crashes are noticed within " +
                         readable_time(strain.figures.detection_p99.mean.value_or(report::kAbsent));
      if (verdict_.standing == Standing::met && !request_.targets.empty())
        text += standing == Standing::met      ? ". That is still what you asked for"
                : standing == Standing::missed ? ". That is not what you asked for"
                                               : ". That may still be what you asked for";
      out.paragraphs.push_back(text + ".");
    }
    return out;
  }

  [[nodiscard]] report::TextSection agreeing(const Sight& majority) const {
    return {"If most of the monitors have to agree",
            {"All figures above are of the first monitor that suspects. If most of them have to, a "
             "crash is noticed after " +
             readable_time(majority.detection_mean.mean.value_or(report::kAbsent)) +
             " on average, in 99 % of cases within " +
             readable_time(majority.detection_p99.mean.value_or(report::kAbsent)) +
             ", and a healthy node is " +
             (request_.system ? request_.system->verdict() : "called dead") + " " +
             counting_.often(majority.monthly) + counting_.where() + "."},
            false};
  }

  [[nodiscard]] report::TextSection certainty() const {
    const scenario::Scenario& scenario = verdict_.site.scenario();
    report::TextSection out{"How sure is this?", {origin_sentence(request_, scenario)}, false};
    std::string simulated = "Simulated: as much as " +
                            long_time(worth_of(verdict_.option().figures.monthly)) +
                            " of one node, afresh and not in the runs that chose the setting.";
    if (scenario.evidence) {
      simulated += " The record is too short to show what occurs less than once in " +
                   long_time(kHour / scenario.evidence->rarest_per_hour) + ".";
    }
    out.paragraphs.push_back(simulated);
    if (request_.system) {
      std::string missing = "Not simulated:";
      for (const std::string& sentence : request_.system->not_simulated())
        missing += " " + sentence;
      out.paragraphs.push_back(missing);
    }
    if (!request_.seen && verdict_.dial) {
      out.paragraphs.push_back(
          "Do you count false alarms today? Ask again with your own count: --seen \"20/week per "
          "cluster\" --now " +
          dial_name(request_, verdict_.option().setting.info->parameters[*verdict_.dial]) +
          "=VALUE.");
    }
    return out;
  }

  // Of the chosen setting; if it errs too rarely, of the next faster one.
  [[nodiscard]] std::optional<report::BeatChart> first_mistake() const {
    for (std::size_t i = verdict_.chosen + 1; i-- > 0;) {
      const Option& option = verdict_.options[i];
      if (option.figures.monthly.mean.value_or(0) <= 0) continue;
      Line line = verdict_.line;
      line.judged = option.setting;
      line.values.clear();
      if (line.dial) line.values = {*line.judged.setting[*line.dial]};
      sweep::World world =
          worlds_of(verdict_.site, 0, {line}, verdict_.node_seconds, verdict_.number).front();
      world.scenario.push.interval = option.figures.interval;
      world.cells.front().detector = 0;
      world.scenario.detectors.front().label = name_of(option);
      const std::string csv = sweep::first_mistake_csv(world);
      if (csv.empty()) continue;
      const auto events = results::read_csv(csv);
      if (!events.ok()) return std::nullopt;
      return report::BeatChart{
          events.value(), {name_of(option)}, "A false alarm, heartbeat by heartbeat"};
    }
    return std::nullopt;
  }

  const TuneRequest& request_;
  const Question& question_;
  const Verdict& verdict_;
  Counting counting_;
};

}  // namespace

report::Estimate shown(const qos::Estimate& e) {
  // Where none was seen, the bound alone says something.
  if (!e.mean || *e.mean <= 0)
    return {report::kAbsent, report::kAbsent, e.hi.value_or(report::kAbsent)};
  return {*e.mean, low_end(e.lo.value_or(report::kAbsent), *e.mean),
          e.hi.value_or(report::kAbsent)};
}

report::Stop stop_of(const TuneRequest& request, const detect::Value& value, const Figures& figures,
                     bool is_named) {
  return {size_of(value),
          dial_text(request, value),
          figures.detection_mean.mean.value_or(report::kAbsent),
          figures.detection_p99.mean.value_or(report::kAbsent),
          shown(figures.monthly),
          is_named || !default_of(request, value).empty() ? dial_label(request, value) : ""};
}

systems::System chosen_product(const TuneRequest& request, const Verdict& verdict) {
  return verdict.dial ? product_with(request, *verdict.option().setting.setting[*verdict.dial])
                      : *request.system;
}

std::vector<std::string> comment_on(const TuneRequest& request, const Verdict& verdict) {
  const Figures& f = verdict.option().figures;
  const Counting counting(request);
  std::vector<std::string> comment{
      "flatline: a crash is noticed within " +
      readable_time(f.detection_p99.mean.value_or(report::kAbsent)) + " (99 %), after " +
      readable_time(f.detection_mean.mean.value_or(report::kAbsent)) + " on average;"};
  comment.push_back((counting.of_cluster()
                         ? "on " + std::to_string(request.nodes()) + " nodes a healthy one is "
                         : "a healthy " + request.system->watched() + " is ") +
                    request.system->verdict() + " " + counting.often(f.monthly) + ".");
  if (verdict.standing == Standing::missed)
    comment.emplace_back("It does not meet all targets.");
  else if (verdict.standing != Standing::met)
    comment.emplace_back("It is not proved that it meets all targets.");
  return comment;
}

void fill_page(const TuneRequest& request, const Question& question, const Verdict& verdict,
               const std::vector<Strain>& strains, Answer& answer) {
  PageWriter(request, question, verdict).write(strains, answer);
}

}  // namespace flatline::study
