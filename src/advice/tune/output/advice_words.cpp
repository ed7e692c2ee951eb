// The phrases and the table of settings that the answers of `tune` and `check` share.

#include "flatline/tune/advice_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "flatline/base/layout.hpp"
#include "flatline/base/shell.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "flatline/study/chain.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/months.hpp"
#include "flatline/study/product.hpp"
#include "flatline/study/verdict_words.hpp"
#include "recordings/regular_alarms.hpp"
#include "report/text/grid_words.hpp"
#include "results/consequence.hpp"
#include "scenario/target_period.hpp"
#include "tune/output/views.hpp"
#include "tune/settings/steps.hpp"

namespace flatline::study {
namespace {

using Candidates = std::vector<const Candidate*>;

std::string text_of_value(const NamedValue& value, const std::string& text) {
  return value.name.empty() ? text : value.name + " " + text;
}

bool is_always_suspecting(const Candidate& one) {
  return one.always_suspects && !one.detection_p99.mean && !one.detection_mean.mean;
}

// The tightest time limit that `seconds` meets, or NaN.
double limit_above(const Advice& advice, double seconds) {
  double limit = report::kAbsent;
  for (const scenario::Target& target : advice.targets) {
    if (!target.is_rate() && seconds <= target.most) limit = std::fmin(limit, target.most);
  }
  return limit;
}

report::Estimate for_report(const qos::Estimate& estimate, double factor = 1) {
  const auto scale = [&](std::optional<double> end) {
    return end ? *end * factor : report::kAbsent;
  };
  return {scale(estimate.mean), scale(estimate.lo), scale(estimate.hi)};
}

// Turns a monthly rate per node into a rate per second, of all nodes if the limit counts them all.
double sweep_factor(const Advice& advice) {
  const scenario::Target* limit = first_rate_limit(advice);
  const bool is_of_all = limit != nullptr && limit->of_cluster();
  return report::kOnceAMonth * (is_of_all ? static_cast<double>(advice.nodes) : 1);
}

// Marks today's setting and the defaults in a table. A product lists its newest default first.
std::string row_mark(const Advice& advice, const Candidate& one) {
  if (one.is_now && (advice.is_today_told || one.default_of.empty())) return ", now";
  if (one.default_of.empty()) return "";
  const std::vector<systems::System::Default> all = one.system->dial_defaults();
  const auto own = std::ranges::find(all, one.default_of, &systems::System::Default::whose);
  if (all.size() == 1 || own == all.end() || one.dial == one.system->usual_dial_value())
    return ", default";
  return own == all.begin() ? ", new default" : ", old default";
}

// A column for each value in which the rows differ. Long names share one column, and so do rows
// whose names differ.
void add_setting_columns(const Candidates& rows, report::PageTable& table) {
  constexpr std::size_t kWidestNames = 32;
  const std::vector<NamedValue>& first = rows.front()->values;
  const bool are_alike = std::ranges::all_of(rows, [&](const Candidate* one) {
    return std::ranges::equal(one->values, first, {}, &NamedValue::name, &NamedValue::name);
  });
  std::vector<std::size_t> shown;
  for (std::size_t v = 0; are_alike && v < first.size(); ++v) {
    if (std::ranges::any_of(rows, [&](const Candidate* one) { return one->values[v] != first[v]; }))
      shown.push_back(v);
  }
  if (are_alike && shown.empty()) shown = {first.size() - 1};
  for (const std::size_t v : shown)
    table.columns.push_back(first[v].name.empty() ? "detector" : first[v].name);
  // Names that stand side by side need no common prefix.
  for (std::string& name : table.columns) name.erase(0, shown.size() > 1 ? name.rfind('.') + 1 : 0);
  const std::string names =
      are_alike ? fmt::format("{}", fmt::join(table.columns, " / ")) : "setting";
  const bool is_one = !are_alike || names.size() > kWidestNames;
  if (is_one) table.columns = {names};
  for (const Candidate* one : rows) {
    std::vector<std::string> cells;
    cells.reserve(one->values.size());
    for (const std::size_t v : shown) cells.push_back(one->values[v].brief);
    for (const NamedValue& value : one->values) {
      if (!are_alike) cells.push_back(text_of_value(value, value.brief));
    }
    if (is_one) cells = {fmt::format("{}", fmt::join(cells, are_alike ? " / " : ", "))};
    table.rows.push_back(std::move(cells));
  }
}

template <typename Cell>
void add_column(const Candidates& rows, std::string heading, report::PageTable& table, Cell cell) {
  table.columns.push_back(std::move(heading));
  for (std::size_t r = 0; r < rows.size(); ++r) table.rows[r].push_back(cell(*rows[r]));
}

void add_counted_columns(const Advice& advice, const Candidates& rows, report::PageTable& table) {
  const RateWords rates(advice);
  table.group = rates.alarms();
  // The count is of all recorded nodes, and the rates may be of one.
  const AlarmExtent& extent = advice.record->extent();
  const bool has_many = extent.nodes > 1 && extent.knows_nodes && !extent.is_of_leader;
  const std::string counted =
      fmt::format("in the {}{}", advice.basis == Basis::alarms ? "log" : "record",
                  has_many ? " of " + so_many(extent.nodes, "node") : "");
  const bool may_remain = has_regular_alarms(advice.record.get());
  add_column(rows, counted, table, [&](const Candidate& one) {
    if (may_remain && !one.count->may_be_more && one.count->most > one.count->expected)
      return fmt::format("{:.0f} to {}", one.count->expected, count_text(one.count->most));
    if (one.count->may_be_more && one.count->expected <= 0) return std::string("not known");
    return count_text(one.count->expected) + (one.count->may_be_more ? " or more" : "");
  });
  if (rates.limit().empty() && advice.basis == Basis::alarms) return;
  add_column(rows, "at most, " + rates.unit(), table, [&](const Candidate& one) {
    return one.monthly.hi ? rates.bound(*one.monthly.hi) : "not known";
  });
  if (std::ranges::none_of(rows, [](const Candidate* one) { return one->estimate.has_value(); }))
    return;
  add_column(rows, "estimated, " + rates.unit(), table, [&](const Candidate& one) {
    return one.estimate ? rates.number(*one.estimate) : "not known";
  });
}

void add_simulated_columns(const Advice& advice, const Candidates& rows, report::PageTable& table) {
  const RateWords rates(advice);
  const bool as_sweep = has_rates_of_sweep(advice);
  const auto cell = [&](const qos::Estimate& monthly) {
    return report::count_said(for_report(monthly, sweep_factor(advice)));
  };
  if (as_sweep) table.group = rates.alarms() + rates.scope();
  add_column(rows, "simulated", table, [&](const Candidate& one) -> std::string {
    if (!(one.monthly.mean > 0)) return is_always_suspecting(one) ? "all the time" : "none seen";
    if (!as_sweep) return rates.number(*one.monthly.mean);
    return one.always_suspects ? "all the time" : cell(one.monthly);
  });
  add_column(rows, as_sweep ? "upper bound" : "95 % interval", table, [&](const Candidate& one) {
    if (!one.monthly.mean && is_always_suspecting(one)) return std::string("-");
    return as_sweep ? cell({{}, {}, one.monthly.hi}) : rates.interval(one.monthly);
  });
}

// The bound that decides against a rate which looks quiet enough; empty if there is none. For a
// count that is the upper end of today's count, scaled like the rate.
std::string deciding_bound(const Advice& advice, const Candidate& one) {
  const scenario::Target* limit = first_rate_limit(advice);
  if (limit == nullptr || !one.monthly.mean || !one.monthly.hi) return "";
  const double most = limit->most * monthly_per(*limit, advice.nodes);
  double bound = *one.monthly.hi;
  if (advice.basis == Basis::count && advice.base)
    bound *= *one.monthly.mean / advice.candidates[*advice.base].monthly.mean.value_or(0);
  return *one.monthly.mean <= most && bound > most ? RateWords(advice).bound(bound) : "";
}

void add_rate_columns(const Advice& advice, const Candidates& rows, report::PageTable& table) {
  const RateWords rates(advice);
  table.grouped_from = table.columns.size();
  if (advice.basis == Basis::alarms || advice.basis == Basis::recording)
    return add_counted_columns(advice, rows, table);
  table.group = rates.alarms() + " " + rates.unit();
  if (advice.axis != "machines" && std::ranges::all_of(rows, [](const Candidate* one) {
        return one->on_machines.has_value();
      })) {
    for (const systems::Machines kind : systems::kAllMachines) {
      add_column(
          rows,
          fmt::format("{}{}", name_of(kind), kind == systems::Machines::rough ? " machines" : ""),
          table, [&](const Candidate& one) {
            const std::string rate =
                rates.number(one.on_machines->at(static_cast<std::size_t>(kind)));
            const std::string bound = kind == one.machines() ? deciding_bound(advice, one) : "";
            return bound.empty() ? rate : fmt::format("{} to {}", rate, bound);
          });
    }
    return;
  }
  if (advice.basis == Basis::scenario) return add_simulated_columns(advice, rows, table);
  add_column(rows, std::exchange(table.group, ""), table, [&](const Candidate& one) {
    const std::string bound = deciding_bound(advice, one);
    if (advice.basis == Basis::count && one.is_now)
      return rates.counted(*one.monthly.mean) + ", counted" +
             (bound.empty() ? "" : "; up to " + bound);
    if (!bound.empty()) return rates.number(*one.monthly.mean) + " to " + bound;
    return is_rate_unknown(advice, one) ? "not known" : rates.rough(one.monthly.mean.value_or(0));
  });
}

}  // namespace

RateWords::RateWords(const Advice& advice)
    : is_assumed_(advice.basis == Basis::assumed || advice.basis == Basis::count) {
  const scenario::Target* rate = first_rate_limit(advice);
  const scenario::Target* unit = rate == nullptr && advice.seen ? &advice.seen->count : rate;
  const systems::System* system = advice.system();
  const std::string state = unit != nullptr ? unit->state : advice.state;
  alarms_ = system != nullptr
                ? system->alarms_name()
                : results::consequence_of(advice.protocol, state).alarm + std::string("s");
  if (system == nullptr && advice.basis == Basis::scenario && unit != nullptr &&
      !unit->state.empty())
    alarms_ += " (" + unit->state + ")";
  const auto nodes = static_cast<double>(advice.nodes);
  const bool is_of_all =
      unit != nullptr ? unit->of_cluster() : system != nullptr && advice.axis != "nodes";
  if (advice.nodes > 1)
    whose_ = is_of_all ? fmt::format(" on all {} nodes", report::readable_count(nodes))
                       : " per " + (system != nullptr ? system->watched() : "node");
  times_ = is_of_all ? nodes : 1;
  if (unit != nullptr) {
    const scenario::TargetPeriod period = scenario::period_of(*unit);
    period_ = period.text;
    times_ = period.factor / monthly_per(*unit, advice.nodes);
  }
  if (rate != nullptr) limit_ = rate->most * monthly_per(*rate, advice.nodes) * times_;
  if (has_rates_of_sweep(advice)) sweep_factor_ = sweep_factor(advice);
  // The length of the record does not limit a rate that rests on the user's count.
  if (advice.evidence && !advice.seen) rarest_ = advice.evidence->rarest_per_hour * kHoursOfMonth;
}

// Neither an assumption nor a simulation supports a smaller number.
double RateWords::least() const {
  constexpr double kLeast = 0.001;
  return limit_ > 0 ? std::min(kLeast, report::in_digits(limit_, 1)) : kLeast;
}

std::string RateWords::rough(double monthly) const {
  if (monthly * times_ < least()) return "fewer than " + report::plain_number(least());
  return (is_assumed_ ? "about " : "at least ") + number(monthly);
}

std::string RateWords::number(double monthly) const {
  constexpr double kRounding = 1.001;
  const double rate = monthly * times_;
  if (rate < least()) return "<" + report::plain_number(least());
  const int digits = is_assumed_ ? 1 : 2;
  double shown = report::in_digits(rate, digits);
  const double step = std::pow(10, std::floor(std::log10(rate)) + 1 - digits);
  if (limit_ > 0 && rate > limit_ * kRounding && shown <= limit_ * kRounding) shown += step;
  if (limit_ > 0 && rate <= limit_ && shown > limit_ * kRounding) shown -= step;
  return report::plain_number(report::in_digits(shown, digits));
}

std::string RateWords::counted(double monthly) const {
  return rounded(monthly * times_);
}

std::string RateWords::bound(double monthly) const {
  const double rate = std::max(monthly, rarest_) * times_;
  return limit_ > 0 && rate <= limit_ && rate > 0.9 * limit_ ? report::plain_number(limit_)
                                                             : rounded_up(rate);
}

std::string RateWords::interval(const qos::Estimate& monthly) const {
  if (!monthly.hi) return "not known";
  const double lo = low_end(monthly.lo.value_or(0), monthly.mean.value_or(0));
  return fmt::format("{} to {}", rounded(lo * times_), bound(*monthly.hi));
}

std::string RateWords::period() const {
  return period_;
}

std::string RateWords::unit() const {
  return period() + whose_;
}

std::string RateWords::phrase(const qos::Estimate& monthly) const {
  if (!monthly.mean && !monthly.hi) return "not known";
  if (sweep_factor_ > 0) return report::times_said(for_report(monthly, sweep_factor_)) + whose_;
  if (is_assumed_ || !monthly.hi) return rough(monthly.mean.value_or(0)) + " " + unit();
  if (!(monthly.mean > 0) || *monthly.hi < rarest_)
    return fmt::format("at most {} {}", bound(*monthly.hi), unit());
  return fmt::format("{} {} ({})", number(*monthly.mean), unit(), interval(monthly));
}

std::string RateWords::limit() const {
  return limit_ > 0 ? report::plain_number(limit_) : "";
}

std::string limit_clause(const Advice& advice) {
  const std::string typed = RateWords(advice).limit();
  if (typed.empty()) return "";
  const scenario::Target* limit = first_rate_limit(advice);
  const double per_second = limit->most * monthly_per(*limit, advice.nodes) * sweep_factor(advice);
  return "; your limit is " + (has_rates_of_sweep(advice) ? report::limit_said(per_second) : typed);
}

std::string count_text(double alarms) {
  constexpr double kMany = 10;
  if (is_hardly_any(alarms)) return "none";
  return alarms >= kMany ? report::readable_count(std::round(alarms)) : rounded(alarms);
}

std::string name_of(const Candidate& candidate, const Candidate* other) {
  std::vector<std::string> parts;
  std::string detector;
  for (const NamedValue& value : values_apart(candidate, other)) {
    if (value.name.empty()) {
      detector = value.full;
    } else {
      parts.push_back(text_of_value(value, value.full));
    }
  }
  return detector + (detector.empty() || parts.empty() ? "" : " with ") + joined(parts, " and ");
}

std::vector<NamedValue> values_apart(const Candidate& candidate, const Candidate* other) {
  std::vector<NamedValue> out = candidate.values;
  if (other != nullptr)
    std::erase_if(
        out, [&](const NamedValue& one) { return std::ranges::count(other->values, one) > 0; });
  return out.empty() ? candidate.values : out;
}

std::string order_of(const Advice& advice) {
  const Candidate& one = advice.choice();
  const Candidate* base = advice.base ? &advice.candidates[*advice.base] : nullptr;
  const bool keeps = advice.keeps();
  std::vector<NamedValue> values = keeps ? one.values : values_apart(one, base);
  if (!keeps) values.insert(values.end(), one.following.begin(), one.following.end());
  std::string detector;
  std::vector<std::string> parts;
  for (const NamedValue& value : values) {
    if (value.name.empty()) {
      detector = value.full;
    } else {
      parts.push_back(fmt::format("{} {} {}", value.name, keeps ? "at" : "to", value.full));
    }
  }
  if (parts.empty()) return fmt::format("Keep {} as it is", detector);
  const std::string all = joined(parts, " and ");
  if (!detector.empty())
    return keeps ? fmt::format("Keep {}, with {}", detector, all)
                 : fmt::format("Use {}, and set {}", detector, all);
  std::string label = one.default_of;
  if (!label.empty() && values.size() > 1)
    label.insert(std::min(label.find(' '), label.size()), "s");
  return fmt::format("{} {}{}", keeps ? "Keep" : "Set", all, label.empty() ? "" : ", the " + label);
}

std::string time_text(const Advice& advice, const std::optional<double>& seconds) {
  return seconds ? report::format_detection_time(*seconds, limit_above(advice, *seconds)) : "never";
}

std::string lost_time_text(double seconds) {
  const report::TimeUnit unit = report::time_unit(seconds);
  return fmt::format("{} {}", rounded(seconds / unit.seconds), unit.name);
}

std::string facts_of(const Advice& advice, const Candidate& candidate) {
  const report::Estimate p99 = for_report(candidate.detection_p99);
  const std::string time = advice.sweep_headline.empty()
                               ? time_text(advice, p99.mean)
                               : report::format_detection_time(p99, limit_above(advice, p99.mean));
  const results::Consequence& done = results::consequence_of(advice.protocol, advice.state);
  std::string detects = p99.has_mean()           ? done.within("99 % of crashes", time)
                        : done.result != nullptr ? "never fails over"
                                                 : "detects no simulated crash";
  if (is_always_suspecting(candidate))
    return "suspects healthy nodes all the time, so no detection time can be given";
  if (!candidate.survives_s) return detects;
  if (*candidate.survives_s <= 0) return detects + " and survives no pause";
  const std::optional<double> outage = candidate.survives_outage_s;
  return fmt::format("{} and survives a pause of {}{}", detects,
                     survives_text(candidate.survives_s),
                     outage ? ", or an outage of its store of " + survives_text(outage) : "");
}

std::string shipped_text(const systems::System& system) {
  const std::vector<detect::Value> values = system.shipped()->values;
  // A product that writes a time as a bare number of milliseconds has its range written so too.
  const NamedValue own = named_value(system, system.dial().name);
  const bool is_bare =
      own.full != own.brief && parse_number(own.brief).value() > 2 * size_of(system.dial_value());
  const auto text = [&](const detect::Value& value) {
    const auto* time = std::get_if<Duration>(&value);
    return is_bare ? system.written(value) : time != nullptr ? set_time(*time) : said(value);
  };
  return values.size() == 1 ? text(values.front())
                            : text(values.front()) + " to " + text(values.back());
}

report::PageTable table_of(const Advice& advice, int rank) {
  report::PageTable table;
  table.is_early = true;
  Candidates rows;
  for (const Candidate& one : advice.candidates) {
    if (one.rank <= rank) rows.push_back(&one);
  }
  // Scripts get the values of --axis as they were typed, and people get them in order.
  if (!advice.axis.empty() && advice.axis == advice.dial)
    std::ranges::stable_sort(rows, {}, &Candidate::dial);
  for (std::size_t r = 0; advice.chosen && r < rows.size(); ++r) {
    if (rows[r] == &advice.choice()) table.marked = {r};
  }
  add_setting_columns(rows, table);
  for (std::size_t r = 0; r < rows.size(); ++r) table.rows[r].back() += row_mark(advice, *rows[r]);
  const char* const heading = results::consequence_of(advice.protocol, advice.state).heading;
  add_column(rows, std::string(heading != nullptr ? heading : "detects") + " within", table,
             [&](const Candidate& one) {
               return is_always_suspecting(one) ? "-" : time_text(advice, one.detection_p99.mean);
             });
  add_column(rows, "survives pauses of", table, [](const Candidate& one) {
    return one.survives_s ? survives_text(one.survives_s) : "-";
  });
  if (std::ranges::any_of(rows, [](const Candidate* one) { return one->time_lost_s.has_value(); }))
    add_column(rows, advice.nodes > 1 ? "time lost a month per node" : "time lost a month", table,
               [](const Candidate& one) {
                 return one.time_lost_s ? lost_time_text(*one.time_lost_s) : "not known";
               });
  add_rate_columns(advice, rows, table);
  return table;
}

std::string own_figures(const systems::System& system) {
  constexpr std::size_t kLongestCommand = layout::kUsualWidth - 2;
  const OwnRecord own = own_record(system);
  std::string command =
      fmt::format("{} | flatline tune - --system {}",
                  own.command.substr(0, own.command.rfind(" > ")), for_shell(system.argument()));
  if (own.command.empty() || command.size() > kLongestCommand)
    command = fmt::format("flatline tune {} --system {}", own.file, for_shell(system.argument()));
  if (command.size() > kLongestCommand)
    command = "flatline tune LOG --system " + for_shell(system.argument());
  if (own.file.ends_with(".csv"))
    return "For your own figures, log time and sender of each heartbeat:  " + command;
  return "For your own figures:  " + command;
}

void explain_product(const Advice& advice, report::ChartPage& page) {
  const systems::System& system = *advice.system();
  const auto add = [&](const char* heading, std::vector<std::string> paragraphs) {
    std::erase(paragraphs, "");
    if (!paragraphs.empty()) page.sections.push_back({heading, std::move(paragraphs), false});
  };
  std::vector<std::string> cure = cure_of(system);
  for (std::string& sentence : cure) sentence.erase(0, sentence.find_first_not_of(' '));
  add("Causes and costs of false alarms", cure);
  if (const auto shipped = system.shipped())
    add("What makers ship",
        {fmt::format("{}: {}. {}", system.dial().name, shipped_text(system), shipped->note),
         fmt::format("Sources: {}.", fmt::join(shipped->sources, ". "))});
  if (!advice.keeps()) add("Rollout", {system.rollout()});
  const OwnRecord own = own_record(system);
  if (!advice.record && !own.command.empty())
    add("Your own figures", {fmt::format("Run {}, and then flatline tune {} --system {}.",
                                         own.command, own.file, for_shell(system.argument()))});
  add("Not simulated", {fmt::format("{}", fmt::join(system.not_simulated(), " "))});
  add("Sources", {fmt::format("{}.", fmt::join(system.sources(), ". "))});
  if (!advice.is_explained && !advice.is_on_page) return;
  const std::size_t tables = page.tables.size();
  add_chain(system, chain_of(system), page);
  if (page.tables.size() > tables) page.tables.back().is_aside = true;
}

bool fit_screen(report::ChartPage& page, const std::vector<std::string>& spare,
                const std::vector<std::string>& remarks) {
  // One line is left for the hint at --why, and one for the prompt.
  constexpr std::ptrdiff_t kLines = 22, kMostRemarks = 3;
  std::ptrdiff_t remarked = 0;
  for (const std::string& remark : remarks)
    remarked += std::ranges::count(report::wrapped(remark, 0), '\n');
  std::vector<std::string> all = page.summary;
  all.insert(all.end(), page.closing.begin(), page.closing.end());
  const auto fits = [&] {
    return std::ranges::count(report::plain_text(page), '\n') + std::min(remarked, kMostRemarks) <=
           kLines;
  };
  report::TextSection moved{"More on this answer", {}, false};
  for (const std::string& sentence : spare) {
    if (fits()) break;
    if (std::erase(page.summary, sentence) + std::erase(page.closing, sentence) > 0)
      moved.paragraphs.push_back(sentence);
  }
  std::ranges::stable_sort(moved.paragraphs, {}, [&](const std::string& one) {
    return std::ranges::find(all, one) - all.begin();
  });
  if (!moved.paragraphs.empty()) page.sections.insert(page.sections.begin(), std::move(moved));
  return fits();
}

}  // namespace flatline::study
