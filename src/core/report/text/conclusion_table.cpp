// The short table of settings that goes with a conclusion.

#include <algorithm>
#include <cmath>
#include <tuple>

#include "base/layout.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/contenders.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/column_units.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/cost_words.hpp"
#include "report/text/rough_rates.hpp"
#include "report/text/table_fitting.hpp"

namespace flatline::report {
namespace {

constexpr const char *kMessagesHeading = "messages\na second", *kBriefHeading = "msg/s",
                     *kBytesHeading = "kB\na second";

std::string shortened_name(const Conclusion& c, const MeasuredSetting& point, std::string name) {
  const auto shorten = [&](const std::string& from, const std::string& to) {
    if (const std::size_t at = name.find(from); at != std::string::npos)
      name.replace(at, from.size(), to);
  };
  const std::string& kind = c.grid.detectors[point.detector].kind;
  const bool has_other_phi = std::ranges::any_of(c.grid.detectors, [&](const GridDetector& one) {
    return one.kind.starts_with("phi_") && one.kind != kind;
  });
  shorten(" (fixed_timeout): timeout", ": timeout");
  if (kind.starts_with("phi_"))
    shorten(" (" + kind + "): threshold", ": " + (has_other_phi ? kind : "phi"));
  if (kind == "raft") shorten("election_timeout ", "timeout ");
  return name;
}

// Whether a detector and its protocol's own verdict have equal figures, and the other one is shown.
bool repeats_protocol(const Conclusion& c, const MeasuredSetting& point) {
  const auto is_own = [&](const MeasuredSetting& one) {
    return c.grid.detectors[one.detector].name == protocol_of(c.grid, one);
  };
  return point.index != c.choice.best->index &&
         std::ranges::any_of(c.grid.points, [&](const MeasuredSetting& other) {
           return other.detector != point.detector &&
                  protocol_of(c.grid, other) == protocol_of(c.grid, point) &&
                  (is_own(point) ? other.index == c.choice.best->index : is_own(other)) &&
                  time_cell(c, other) == time_cell(c, point) &&
                  rate_cell(c.grid, other) == rate_cell(c.grid, point) &&
                  messages_cell(other) == messages_cell(point);
         });
}

// The best setting of each contender. Of very many, the nearest are kept.
void add_contenders(const Conclusion& c, Shortlist& rows) {
  constexpr std::size_t kMostContenders = 12;
  std::vector<Contender> all = c.alternatives.contenders;
  std::ranges::stable_sort(all, {}, [&](const Contender& one) {
    return std::tuple(one.ground, std::fmin(one.best.time.mean, HUGE_VAL));
  });
  for (const Contender& one : all) {
    if (rows.size() < kMostContenders && !repeats_protocol(c, one.best))
      add_row(c.grid, one.best, {}, rows);
  }
}

// If no setting meets both limits, these two show what each of them costs.
std::string limit_role(const Conclusion& c, const ShortRow& row) {
  const auto is_it = [&](const auto& one) {
    return one && row.is_listed() && one->index == row.at.index;
  };
  if (c.grid.facts.is_run || is_proved(c)) return "";
  return is_it(c.choice.in_time)        ? "quietest in time"
         : is_it(c.choice.quiet_enough) ? "quiet enough"
                                        : "";
}

// With several protocols or conditions, or with more detectors than the shortlist holds, their best
// rows take the place of the roles.
Shortlist rows_to_show(const Conclusion& c, std::size_t few,
                       const std::optional<Earlier>& earlier) {
  Shortlist rows = c.alternatives.shortlist;
  if (rows.empty()) return rows;
  const auto has_row = [&](const Contender& one) {
    return std::ranges::any_of(
        rows, [&](const ShortRow& row) { return row.at.detector == one.best.detector; });
  };
  // A setting that is cheapest by a few per cent tells nothing.
  const ShortRow* const cheapest = row_with(rows, Role::cheapest);
  const bool saves = rule_of(c) == Preference::cheap || std::ranges::any_of(rows, [&](auto& row) {
                       return cheapest != nullptr && is_cheaper(cheapest->at, row.at);
                     });
  const bool compares = compares_protocols(c.grid) || !c.by_condition.empty() ||
                        !std::ranges::all_of(c.alternatives.contenders, has_row);
  const std::optional<MeasuredSetting> instead = instead_of_current(c);
  const auto is_instead = [&](const ShortRow& row) {
    return instead && row.is_listed() && row.at.index == instead->index;
  };
  const auto is_spare = [&](const ShortRow& row) {
    return compares ? !row.has(Role::now) && !row.has(Role::unlisted) &&
                          limit_role(c, row).empty() && !is_instead(row)
                    : !saves && row.roles == std::vector{Role::cheapest};
  };
  rows.erase(std::remove_if(rows.begin() + 1, rows.end(), is_spare), rows.end());
  // Rates far below the limit count as equal, so the quietest is often no quieter than the choice.
  const auto quietest =
      std::ranges::find_if(rows, [](const ShortRow& row) { return row.has(Role::quietest); });
  if (quietest != rows.begin() && quietest != rows.end() &&
      !is_quieter(quietest->at, rows.front().at)) {
    std::erase(quietest->roles, Role::quietest);
    const bool is_only_of_detector =
        std::ranges::count(rows, quietest->at.detector,
                           [](const ShortRow& row) { return row.at.detector; }) == 1;
    if (quietest->roles.empty() && !is_instead(*quietest) && !is_only_of_detector)
      rows.erase(quietest);
  }
  const std::optional<Headroom>& headroom = c.robustness.headroom;
  for (ShortRow& row : rows) {
    if (!saves) std::erase(row.roles, Role::cheapest);
    // Every preference takes the only setting, or the one that has the most of too little headroom.
    if (c.choice.meeting == 1 || (headroom && headroom->is_short()))
      std::erase_if(row.roles, [](Role role) { return role < Role::now; });
  }
  if (compares) add_contenders(c, rows);
  if (c.by_condition.empty() && c.grid.points.size() <= few) {
    for (const MeasuredSetting& point : c.grid.points) {
      if (!repeats_protocol(c, point)) add_row(c.grid, point, {}, rows);
    }
  }
  if (earlier && earlier->here) add_row(c.grid, *earlier->here, {Role::before}, rows);
  std::ranges::stable_sort(rows, conclusion::is_sooner, &ShortRow::at);
  return rows;
}

// The roles of a row, and its verdict unless a role implies that.
std::string tags_of(const Conclusion& c, const ShortRow& row, bool is_answer) {
  const bool is_recommended = is_answer && recommends(c);
  std::vector<std::string> tags(is_recommended ? 1 : 0, "recommended");
  bool is_implied = is_recommended;
  for (const Role role : row.roles) {
    if (role < Role::now && is_recommended) continue;  // The answer has said by which rule.
    if (role < Role::now && row.has(Role::now)) continue;
    tags.emplace_back(role == Role::unlisted ? "not listed"
                      : role == Role::now    ? "current"
                                             : name_of(role));
    is_implied = is_implied || role < Role::now ||
                 (role == Role::unlisted && row.at.judged.verdict == Verdict::met);
  }
  if (const std::string role = limit_role(c, row); !role.empty() && tags.empty()) return role;
  if (!is_implied && (!c.asked.limits.empty() || row.at.is_ruled_out))
    tags.push_back(verdict_word(c, row.at));
  return joined(tags, ", ");
}

// The time and the rate, or else one column for each limit.
std::vector<FigureColumn> figure_columns(const Conclusion& c) {
  const MeasuredSetting& setting = c.choice.best ? *c.choice.best : c.grid.points.front();
  if (counts_restarts(c) && !c.asked.has_further_limits())
    return {FigureColumn::of_time(c, setting)};
  if (!c.asked.has_further_limits() || !shows_all_limits(c))
    return {FigureColumn::of_time(c, setting), FigureColumn::of_rate(c, setting)};
  std::vector<FigureColumn> out;
  const auto on_rates = std::ranges::count_if(c.asked.limits, &Limit::is_rate);
  if (on_rates == std::ssize(c.asked.limits)) out.push_back(FigureColumn::of_time(c, setting));
  for (std::size_t l = 0; l < c.asked.limits.size(); ++l)
    out.push_back(FigureColumn::of_limit(c, setting, l));
  if (on_rates == 0) out.push_back(FigureColumn::of_rate(c, setting));
  return out;
}

// Whether another row that meets the limits reads as better than one with a role.
bool shows_tie(const Conclusion& c, const Shortlist& rows) {
  const FigureColumn times = FigureColumn::of_time(c, *c.choice.best),
                     rates = FigureColumn::of_rate(c, *c.choice.best);
  const ShortRow *const fastest = row_with(rows, Role::fastest), *const quietest =
                                                                     row_with(rows, Role::quietest);
  return std::ranges::any_of(rows, [&](const ShortRow& row) {
    const MeasuredSetting& at = row.at;
    if (!row.is_listed() || proved_among(c.asked, {&at}).empty() ||
        c.robustness.lacks_headroom(at.cell))
      return false;
    return (fastest != nullptr && is_sooner(at, fastest->at) &&
            times.cell(at) != times.cell(fastest->at)) ||
           (quietest != nullptr && measured_rate(at) < measured_rate(quietest->at) &&
            rates.cell(at) != rates.cell(quietest->at) &&
            !(measured_rate(quietest->at) <= negligible_rate(c.grid, c.asked)));
  });
}

class TableWriter {
 public:
  explicit TableWriter(const Conclusion& c) : c_(c), figures_(figure_columns(c)) {
    std::vector<std::string> limits{"your limits"};
    table_.columns = {""};
    for (const FigureColumn& column : figures_) {
      table_.columns.push_back(column.heading());
      limits.push_back(column.limit());
    }
    table_.needed_columns = std::max(table_.needed_columns, table_.columns.size());
    if (c.input.survives) table_.columns.emplace_back("survives\npauses of");
    if (counts_restarts(c)) table_.columns.emplace_back("needless\nrestarts\na month");
    if (c.weighing) table_.columns.emplace_back("time\nlost");
    if (shows_headroom()) table_.columns.emplace_back("with\nheadroom");
    if (shows_messages()) table_.columns.emplace_back(kMessagesHeading);
    if (compares_protocols(c.grid)) table_.columns.emplace_back(kBytesHeading);
    table_.columns.emplace_back();
    if (!c.asked.limits.empty()) add_cells(std::move(limits), "");
    table_.fixed_rows = table_.rows.size();
  }

  void add_cells(std::vector<std::string> cells, std::string tags) {
    cells.resize(table_.columns.size() - 1);
    cells.push_back(std::move(tags));
    table_.rows.push_back(std::move(cells));
  }

  void add(const std::string& name, const ShortRow& row, bool is_marked) {
    const MeasuredSetting& point = row.at;
    std::vector<std::string> cells{name};
    for (const FigureColumn& column : figures_)
      cells.push_back(column.cell(point) + column.open_end(point) + column.scope(point));
    if (is_rough(point) && !counts_restarts(c_)) table_.note = rough_rate_note(c_.grid);
    if (c_.input.survives) cells.push_back(c_.input.survives(point.cell));
    if (counts_restarts(c_)) cells.push_back(restarts_cell(c_, point));
    if (c_.weighing) cells.push_back(share_said(point.lost.all(), point.lost.is_bound()));
    if (shows_headroom())
      cells.push_back(share_said(point.lost.with_headroom, point.lost.is_bound()));
    if (shows_messages()) cells.push_back(messages_cell(point));
    if (compares_protocols(c_.grid))
      cells.push_back(std::isfinite(point.bytes) ? plain_number(in_digits(point.bytes / 1000, 2))
                                                 : "unknown");
    if (is_marked) table_.marked = {table_.rows.size()};
    add_cells(std::move(cells), tags_of(c_, row, is_marked));
  }

  // The best setting of a single condition has no headroom, so it is no rival of a choice with
  // headroom. The rows then follow the choice through the conditions.
  void add_conditions(bool is_one_setting, const Grid& in_units) {
    const Grid& grid = c_.grid;
    for (const ConditionChoice& one : c_.by_condition) {
      const std::string& name = grid.conditions[one.condition];
      const MeasuredSetting* best = best_under(c_, one);
      if (best == nullptr) {
        add_cells({name}, is_one_setting ? "cannot work" : "no choice");
      } else if (is_one_setting || c_.robustness.chosen) {
        add((is_one_setting ? "" : "the choice with ") + name, {*best}, false);
      } else {
        add(name + ": " + shortened_name(c_, *best, setting_name(in_units, *best)), {*best}, false);
      }
    }
    table_.columns.front() = is_one_setting ? "" : "worst of all " + condition_word(grid) + "s";
    if (!is_one_setting && !c_.robustness.chosen) table_.columns.front() += ",\nthen best for each";
    if (c_.by_condition.size() < grid.conditions.size())
      table_.columns.front() += "\n(" + std::to_string(c_.by_condition.size()) + " of " +
                                plural(grid.conditions.size(), condition_word(grid)) + " shown)";
  }

  PageTable take() {
    if (std::ranges::all_of(table_.rows, [](const auto& row) { return row.back().empty(); })) {
      table_.columns.pop_back();
      for (std::vector<std::string>& row : table_.rows) row.pop_back();
    }
    return std::move(table_);
  }

 private:
  [[nodiscard]] bool shows_headroom() const {
    return c_.choice.is_by_costs && c_.weighing->has_headroom();
  }
  [[nodiscard]] bool shows_messages() const {
    return !c_.input.source.replayed && (!c_.weighing || compares_protocols(c_.grid));
  }

  const Conclusion& c_;
  std::vector<FigureColumn> figures_;
  PageTable table_;
};

}  // namespace

std::string name_in_table(const Conclusion& c, const MeasuredSetting& point) {
  return shortened_name(c, point, setting_name(c.grid, point));
}

std::string name_in_table(const Conclusion& c, const MeasuredSetting& point, const Grid& in_units) {
  return shortened_name(c, point, name_in_units(in_units, c.grid, point));
}

std::string verdict_word(const Conclusion& c, const MeasuredSetting& point) {
  if (point.is_ruled_out) return "two holders";
  if (c.robustness.lacks_headroom(point.cell)) return "no headroom";
  const bool is_tripped = point.judged.verdict > point.judged.recurring;
  return std::string(verdict_name(point.judged.verdict)) + (is_tripped ? " (one-off)" : "");
}

PageTable on_single_lines(const PageTable& table, std::size_t width) {
  PageTable out = table;
  const auto fits = [&](std::size_t for_tags) {
    std::size_t total = 0;
    for (std::size_t i = 0; i < out.columns.size(); ++i) {
      std::size_t widest = i == 0 ? 0 : heading_width(out.columns[i]);
      for (const auto& row : out.rows) widest = std::max(widest, layout::width_of(row[i]));
      total += 2 + (i > 0 && out.columns[i].empty() ? std::min(widest, for_tags) : widest);
    }
    return total <= width;
  };
  const auto drop = [&](std::ptrdiff_t column) {
    out.columns.erase(out.columns.begin() + column);
    for (auto& row : out.rows) row.erase(row.begin() + column);
  };
  if (fits(width)) return out;
  // Messages that are the same for all settings help nobody to choose.
  if (const auto at = std::ranges::find(out.columns, kMessagesHeading) - out.columns.begin();
      at < std::ssize(out.columns) && std::ranges::all_of(
                                          out.rows,
                                          [&](const auto& row) {
                                            return row.begin()[at].empty() ||
                                                   row.begin()[at] == out.rows.back().begin()[at];
                                          })) {
    drop(at);
    if (fits(width)) return out;
  }
  const PageTable plain = out;
  const bool may_wrap_tags = fits(kLeastForTags);
  std::replace(out.columns.begin(), out.columns.end(), kMessagesHeading, kBriefHeading);
  if (may_wrap_tags) return fits(width) ? out : plain;
  // "needless elections" may take two lines.
  if (std::string& rate = out.columns[2]; !fits(kLeastForTags) && rate.find(' ') < rate.find('\n'))
    rate[rate.find(' ')] = '\n';
  if (const auto at = std::ranges::find(out.columns, kBytesHeading) - out.columns.begin();
      !fits(kLeastForTags) && at < std::ssize(out.columns))
    drop(at);
  return out;
}

bool shows_all_limits(const Conclusion& c) {
  constexpr std::size_t kMostColumns = 4;
  return has_table(c) && c.asked.limits.size() <= kMostColumns;
}

bool has_table(const Conclusion& c) {
  return !c.by_condition.empty() ||
         (c.choice.best && (c.choice.settings > 1 || (c.current && c.current->worst)));
}

PageTable short_table(const Conclusion& c, std::size_t few, const std::optional<Earlier>& earlier) {
  constexpr std::size_t kMostOfRun = 12;
  if (!has_table(c)) return {};
  const bool is_run = c.grid.facts.is_run;
  const bool is_one_setting = c.choice.settings == 1 && !c.current &&
                              std::ranges::all_of(c.by_condition, [](const ConditionChoice& one) {
                                return one.choice.settings == 1;
                              });
  TableWriter table(c);
  const Shortlist rows = rows_to_show(c, is_run ? std::max(few, kMostOfRun) : few, earlier);
  const Grid in_units = with_one_unit_each(c, rows);
  for (const ShortRow& row : rows) {
    if (is_one_setting) break;
    // The mark follows the answer, which may name a value that is not listed.
    const bool is_answer = c.keeps_unlisted ? row.has(Role::now)
                           : names_unlisted(c)
                               ? row.has(Role::unlisted)
                               : row.is_listed() && row.at.index == c.choice.best->index;
    table.add(name_in_table(c, row.at, in_units), row, !is_run && is_answer);
  }
  if (c.current && !c.current->worst) table.add_cells({c.current->name, "unknown"}, "current");
  if (!c.by_condition.empty()) table.add_conditions(is_one_setting, in_units);
  PageTable out = table.take();
  if (out.note.empty() && !rows.empty() && shows_tie(c, rows))
    out.note = "Figures this close count as equal.";
  return out;
}

}  // namespace flatline::report
