// The sweep block: axes to values, every value tried in its place, the grid counted.

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "scenario/axis.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/shapes_scenario.hpp"
#include "scenario/time_range.hpp"
#include "scenario/way_documents.hpp"

namespace flatline::scenario {
namespace {

constexpr std::int64_t kMostCombinations = 10'000'000;
constexpr std::size_t kMostProblemsPerAxis = 5;

/// One axis while it is read.
struct Draft : AxisPlaces {
  Spot spot;
  std::vector<std::string> values;
  std::vector<Spot> spots;  // of each value of a list

  [[nodiscard]] bool of_detectors() const { return places.front().starts_with("/detectors/"); }
};

/// A value that does not go with the scenario's other keys. `where` may keep them apart.
struct Misfit {
  std::size_t axis = 0, value = 0, way = 0;
  Spot spot;
  Problem problem;
};

std::optional<std::string> scalar_at(Context& context, const Spot& spot) {
  if (!spot) return std::nullopt;
  if (spot.node->is_number()) return spot.node->text;
  if (is_percentage(*spot.node)) return format_number(parse_share(spot.node->text).value());
  if (spot.node->kind == Kind::text && parse_duration(spot.node->text)) return spot.node->text;
  context.refuse(spot, describe(*spot.node) + " is neither a number nor a duration",
                 "a number, or a duration such as \"3s\"");
  return std::nullopt;
}

void read_range(Context& context, Draft& draft) {
  Fields fields(context, draft.spot, kAxis);
  const auto from = scalar_at(context, fields.get("from"));
  const auto to = scalar_at(context, fields.get("to"));
  const Spot step = fields.get("step");
  const bool log = fields.value<bool>("scale").value_or(false);
  if (!fields.valid() ||
      fields.only_one(1, "the axis has both", "the axis has no \"step\"", "\"step\" or \"points\"")
          .empty())
    return;
  if (step && fields.has("scale")) {
    context.refuse(fields.get("scale"), "\"scale\" does not go with \"step\"", "\"points\"");
    return;
  }
  Range range;
  if (step) {
    const auto text = scalar_at(context, step);
    if (!text) return;
    range.step = *text;
  } else {
    const auto count = fields.value<std::int64_t>("points");
    if (!count) return;
    range.points = *count;
  }
  if (!from || !to) return;
  range.from = *from;
  range.to = *to;
  range.log = log;
  const bool whole =
      !draft.places.empty() && std::all_of(draft.places.begin(), draft.places.end(), takes_count);
  auto values = expand(range, whole);
  if (values) {
    draft.values = std::move(values).value();
  } else {
    context.refuse(draft.spot, values.problems().front());
  }
}

void read_list(Context& context, Draft& draft) {
  if (const Node& node = *draft.spot.node; node.kind == Kind::text) {
    const std::string ends = is_time_range(node.text) ? node.text : "1s..5s";
    const std::size_t dots = ends.find("..");
    std::string from = ends.substr(0, dots);
    const std::string to = ends.substr(dots + 2, ends.find("..", dots + 2) - dots - 2);
    // In "4..6s", both ends have the unit.
    if (parse_number(from)) from += to.substr(to.find_last_of("0123456789") + 1);
    const auto json = [](const std::string& end) {
      return parse_number(end) ? end : in_quotes(end);
    };
    context.refuse(draft.spot, describe(node) + " is not a list",
                   "values with commas in brackets, or a range such as {\"from\": " + json(from) +
                       ", \"to\": " + json(to) + ", \"points\": 5}");
    return;
  }
  if (!is_list(context, draft.spot, 1)) return;
  if (static_cast<std::int64_t>(draft.spot.node->members.size()) > kMostAxisValues) {
    context.refuse(draft.spot,
                   "the axis has " + std::to_string(draft.spot.node->members.size()) + " values",
                   "at most " + std::to_string(kMostAxisValues));
    return;
  }
  std::map<std::string, std::size_t> first;
  for (std::size_t i = 0; i < draft.spot.node->members.size(); ++i) {
    const Spot item = draft.spot.at(i);
    // Tables and conditions compare numbers: "1%" is 0.01 there.
    std::string value = is_percentage(*item.node)
                            ? format_number(parse_share(item.node->text).value())
                            : setting_of(*item.node);
    if (!first.emplace(value, i).second) {
      context.refuse(item, "the axis has " + describe(*item.node) + " twice", "each value once");
      continue;
    }
    draft.values.push_back(std::move(value));
    draft.spots.push_back(item);
  }
}

class SweepReader {
 public:
  SweepReader(Context& context, Sweep& sweep)
      : context_(context),
        sweep_(sweep),
        plain_(context.document().without("/sweep")),
        ways_(swept_ways(context.document().root())) {
    for (const Problem& problem : context.problems())
      known_.insert(problem.pointer + problem.message);
  }

  void read(const Spot& block) {
    const Spot where = block.find("where");
    has_where_ = static_cast<bool>(where);
    for (const Member& member : block.node->members) {
      if (member.name != "where")
        read_axis(member, {&member.value, child(block.pointer, member.name)});
    }
    const std::size_t before = context_.problems().size();
    for (std::size_t way = 0; way < count_of_ways() && context_.problems().size() == before; ++way)
      check_overlaps(way);
    check_size(block);
    const std::optional<Condition> condition = where ? read_where(where) : std::nullopt;
    for (Misfit& misfit : misfits_) {
      if (!condition || stays_wrong(misfit, *condition)) report(misfit);
    }
  }

 private:
  [[nodiscard]] std::size_t count_of_ways() const {
    return ways_ != nullptr ? ways_->members.size() : 1;
  }

  std::optional<Condition> read_where(const Spot& spot) {
    const auto text = value_at<std::string>(context_, spot);
    if (!text || text->empty()) return std::nullopt;
    sweep_.where = *text;
    if (!all_read_) return std::nullopt;
    const Result<Scenario> alone = read_alone(plain_);
    const auto condition = Condition::parse(
        alone ? where_with_values(sweep_, plain_, alone.value()) : *text, sweep_.axes);
    if (condition) return condition.value();
    context_.refuse(spot, condition.problems().front());
    return std::nullopt;
  }

  /// Whether the axis may name a key of something that was reported as unknown or wrong.
  [[nodiscard]] bool follows_from_other(const std::string& name, const Problem& problem) const {
    const bool is_lost = problem.suggestion.empty();
    return (is_lost && has_wrong_way_) ||
           std::ranges::any_of(context_.unknown_keys(), [&](const UnknownKey& key) {
             return key.member->name == name || key.member->value.find(name) != nullptr ||
                    (is_lost && (key.shape == "watch" || key.shape == "detector"));
           });
  }

  void read_axis(const Member& member, const Spot& spot) {
    Draft draft;
    draft.spot = spot;
    const auto places = axis_places(context_.document(), member.name);
    if (places) {
      static_cast<AxisPlaces&>(draft) = places.value();
    } else if (!follows_from_other(member.name, places.problems().front())) {
      const Problem& problem = places.problems().front();
      context_.refuse_name(member, spot.pointer, problem.message, problem.expected,
                           problem.suggestion);
    }
    if (spot.node->kind == Kind::object) {
      read_range(context_, draft);
    } else {
      read_list(context_, draft);
    }
    if (draft.values.empty() || draft.places.empty() || sets_whole_detector(draft)) {
      all_read_ = false;
      return;
    }
    sweep_.axes.push_back({member.name, draft.values});
    drafts_.push_back(std::move(draft));
    const std::size_t before = context_.problems().size();
    check_values(drafts_.size() - 1);
    if (is_axis_of_ways(member.name)) has_wrong_way_ = context_.problems().size() > before;
  }

  /// Reports an axis that exchanges detectors or their guards: rows are named by the detectors of
  /// the file, and all of these see the same run.
  bool sets_whole_detector(const Draft& draft) {
    for (const std::string& place : draft.places) {
      const bool in_detectors = place == "/detectors" || place.starts_with("/detectors/");
      if (!in_detectors || is_detector_setting(place)) continue;
      const bool is_guard = place.ends_with("/guard");
      context_.refuse(draft.spot, "an axis cannot set " + place + " as a whole",
                      is_guard ? "the axes \"pause\" and \"hold\""
                               : "all detectors side by side in \"detectors\", where each gets "
                                 "rows of its own, and axes over their parameters");
      return true;
    }
    return false;
  }

  /// An axis whose values all give the same scenario is a mistake, whatever it sets.
  void check_values(std::size_t axis) {
    const Draft& draft = drafts_[axis];
    const std::size_t before = context_.problems().size() + misfits_.size();
    const auto is_good = [&] { return context_.problems().size() + misfits_.size() == before; };
    bool changes = draft.by_way.empty() && changes_run(axis, 0, plain_);
    for (std::size_t way = 0; way < draft.by_way.size() && (has_where_ || is_good()); ++way) {
      if (draft.by_way[way].empty()) continue;
      const auto alone = plain_.with("/watch", json_of(ways_->members[way].value), "");
      // A protocol that is wrong by itself has been reported.
      const bool is_valid = alone && read_alone(alone.value());
      changes = !is_valid || changes_run(axis, way, alone.value()) || changes;
    }
    if (changes) return;
    context_.refuse(draft.spot, "the axis changes nothing: all its values give the same run",
                    "values that differ, of a key that decides results");
  }

  /// Writes values into the document and reads it again. A range needs only its ends: what is
  /// allowed of one parameter is an interval.
  bool changes_run(std::size_t axis, std::size_t way, const Document& document) {
    const Draft& draft = drafts_[axis];
    const std::size_t count = draft.values.size();
    const std::size_t step = draft.spots.empty() && count > 1 ? count - 1 : 1;
    std::size_t found = 0;
    std::optional<std::string> first;  // what the first value gives
    bool changes = count < 2;
    const bool is_of_ways = is_axis_of_ways(sweep_.axes[axis].name) && known_.empty();
    const auto parts = is_of_ways ? WayDocuments::of(context_.document()) : std::nullopt;
    for (std::size_t i = 0; i < count && found < kMostProblemsPerAxis; i += step) {
      if (changes && parts && step == 1 && is_valid_way(parts->for_way(i), draft.values[i])) continue;
      const Spot& spot = draft.spots.empty() ? draft.spot : draft.spots[i];
      const auto changed = with_value_at(document, draft.places_in(way), draft.values[i], "");
      if (!changed) {
        context_.refuse(spot, changed.problems().front());
        changes = true;
        ++found;
        continue;
      }
      const Result<Scenario> scenario = read_alone(changed.value());
      if (const Problem* const problem = scenario ? nullptr : first_new(scenario.problems())) {
        ++found;
        misfits_.push_back({axis, i, way, spot, *problem});
        if (!has_where_) report(std::exchange(misfits_, {}).front());
      }
      changes = changes || !scenario;  // a file with other problems: nobody can tell
      // Beside a team, the detectors are for the other ways.
      changes = changes || (scenario.value().team && is_detector_setting(draft.places.front()));
      if (!changes) {
        const std::string resolved = resolved_without_texts(scenario.value());
        changes = first && *first != resolved;
        if (!first) first = resolved;
      }
    }
    return changes;
  }

  bool is_valid_way(const Document& document, const std::string& way) {
    const auto alone = document.with("/watch", way, "");
    return alone && read_alone(alone.value());
  }

  Result<Scenario> read_alone(const Document& document) {
    Session& session = context_.session();
    const bool had_sweep = std::exchange(session.options.sweep, false);
    auto scenario = read_in_session(document, session);
    session.options.sweep = had_sweep;
    return scenario;
  }

  /// The first problem that is not there without the sweep, or null.
  [[nodiscard]] const Problem* first_new(const Problems& problems) const {
    const auto found = std::ranges::find_if(
        problems, [&](const Problem& one) { return !known_.contains(one.pointer + one.message); });
    return found == problems.end() ? nullptr : &*found;
  }

  void report(const Misfit& misfit) {
    const Problem& problem = misfit.problem;
    context_.refuse(misfit.spot,
                    "with the value " + drafts_[misfit.axis].values[misfit.value] + ", " +
                        problem.pointer + ": " + problem.message,
                    problem.expected, problem.suggestion);
  }

  /// Whether the value is still wrong in the first combination that `where` keeps of it. The plan
  /// of the sweep reads all the others.
  bool stays_wrong(Misfit& misfit, const Condition& where) {
    const Draft& own = drafts_[misfit.axis];
    const bool is_way = is_axis_of_ways(sweep_.axes[misfit.axis].name);
    const std::size_t way = is_way ? misfit.value : misfit.way;
    std::vector<std::optional<std::size_t>> values(drafts_.size());
    std::vector<std::size_t> free;
    for (std::size_t i = 0; i < drafts_.size(); ++i) {
      if (i == misfit.axis || drafts_[i].of_detectors() || drafts_[i].places_in(way).empty())
        continue;
      const bool is_fixed = is_axis_of_ways(sweep_.axes[i].name);
      values[i] = is_fixed ? way : 0;
      if (!is_fixed) free.push_back(i);
    }
    values[misfit.axis] = misfit.value;
    for (std::int64_t tried = 0; !where.holds(values); ++tried) {
      auto next = free.begin();
      for (; next != free.end() && ++*values[*next] == drafts_[*next].values.size(); ++next)
        values[*next] = 0;
      if (next == free.end() || tried == kMostCombinations) return false;
    }
    Result<Document> document = plain_;
    for (std::size_t i = 0; i < drafts_.size() && document; ++i) {
      if (values[i])
        document = with_value_at(document.value(), drafts_[i].places_in(way),
                                 drafts_[i].values[*values[i]], "");
    }
    if (!document) return true;
    const Result<Scenario> scenario = read_alone(document.value());
    // No plan reads a detector's values together with its other keys.
    if (scenario) return own.of_detectors();
    const auto same =
        std::ranges::find(scenario.problems(), misfit.problem.pointer, &Problem::pointer);
    if (same == scenario.problems().end()) return own.of_detectors();
    misfit.problem = *same;
    return true;
  }

  void check_overlaps(std::size_t way) {
    std::map<std::string, std::size_t> owner;
    for (std::size_t i = 0; i < drafts_.size(); ++i) {
      for (const std::string& written : drafts_[i].places_in(way)) {
        const std::string place = value_place(written);
        // Axes are written one after the other, so a later one may refine what an earlier one sets.
        const auto below = owner.lower_bound(place + "/");
        if (below != owner.end() && below->first.starts_with(place + "/")) {
          const std::string& other = sweep_.axes[below->second].name;
          context_.refuse(
              drafts_[i].spot,
              "the axis sets all of " + place + " and undoes the axis " + in_quotes(other),
              in_quotes(other) + " after this one, or without it");
          break;
        }
        const auto [found, is_new] = owner.emplace(place, i);
        if (is_new) continue;
        context_.refuse(drafts_[i].spot,
                        "the axis sets " + place + ", and so does the axis " +
                            in_quotes(sweep_.axes[found->second].name),
                        "one axis for each place");
        break;
      }
    }
  }

  /// How many settings the grid has: an axis multiplies only the rows that it can affect.
  void check_size(const Spot& block) {
    const Node* const list = context_.document().root().find("detectors");
    const std::size_t detectors =
        list != nullptr && list->kind == Kind::list ? list->members.size() : 1;
    // Saturated: the number itself is shown up to here.
    constexpr __int128 kTooMany = 1'000'000'000'000'000'000;
    const auto product = [&](auto counts) {
      __int128 out = 1;
      for (std::size_t i = 0; i < drafts_.size(); ++i) {
        if (counts(i))
          out = std::min(out * static_cast<__int128>(drafts_[i].values.size()), kTooMany);
      }
      return out;
    };
    // A plan numbers its worlds by all their axes, whichever protocol has them.
    const __int128 worlds = product([&](std::size_t i) { return !drafts_[i].of_detectors(); });
    __int128 total = worlds == kTooMany ? kTooMany : 0;
    for (std::size_t d = 0; d < detectors; ++d) {
      const std::string prefix = "/detectors/" + std::to_string(d) + "/";
      const auto affects = [&](const std::string& place) {
        return !place.starts_with("/detectors/") || place.starts_with(prefix);
      };
      for (std::size_t way = 0; way < count_of_ways(); ++way) {
        total = std::min(kTooMany, total + product([&](std::size_t i) {
                                     return !is_axis_of_ways(sweep_.axes[i].name) &&
                                            std::ranges::any_of(drafts_[i].places_in(way), affects);
                                   }));
      }
    }
    if (total <= kMostCombinations) return;
    context_.refuse(block,
                    "the grid has " + std::string(total == kTooMany ? "at least " : "") +
                        std::to_string(static_cast<std::int64_t>(total)) + " combinations",
                    "at most " + std::to_string(kMostCombinations));
  }

  Context& context_;
  Sweep& sweep_;
  const Document plain_;  // without the axes: a copy for each value of a long one would take long
  const Node* const ways_;
  std::set<std::string> known_;  // problems that are there without the sweep
  std::vector<Draft> drafts_;    // beside sweep_.axes
  std::vector<Misfit> misfits_;  // they wait for `where`
  bool has_where_ = false, has_wrong_way_ = false;
  bool all_read_ = true;
};

}  // namespace

void read_sweep(Fields& scenario, Sweep& sweep) {
  Context& context = scenario.context();
  const Spot block = scenario.get("sweep");
  if (!block) return;
  if (block.node->kind != Kind::object) {
    context.refuse(block, describe(*block.node) + " is not an object", "axes by name, in braces");
    return;
  }
  if (context.session().asked != nullptr) context.session().asked->emplace("sweep", "where");
  SweepReader(context, sweep).read(block);
}

Result<Axis> parse_axis(std::string_view text) {
  auto read = read_axis_text(text);
  if (!read) return read.problems();
  AxisText axis = std::move(read).value();
  if (!axis.values.empty()) return Axis{axis.name, axis.values};
  auto values = expand(axis.range, /*whole=*/false);
  if (!values) return values.problems();
  return Axis{axis.name, std::move(values).value()};
}

Result<Document> with_axis(const Document& document, std::string_view text,
                           const std::string& source) {
  auto read = read_axis_text(text);
  if (!read) {
    Problem problem = read.problems().front();
    problem.file = source;
    return problem;
  }
  const AxisText axis = std::move(read).value();
  const auto json = [](const std::string& value) {
    return parse_node(value, "") ? value : in_quotes(value);
  };
  std::string block;
  if (axis.values.empty()) {
    const Range& range = axis.range;
    block = "{\"from\":" + json(range.from) + ",\"to\":" + json(range.to);
    if (range.step.empty()) {
      block += ",\"points\":" + std::to_string(range.points);
      block += range.log ? ",\"scale\":\"log\"" : "";
    } else {
      block += ",\"step\":" + json(range.step);
    }
    block += "}";
  } else {
    for (const std::string& value : axis.values) block += (block.empty() ? "[" : ",") + json(value);
    block += "]";
  }
  return document.with(child("/sweep", axis.name), block, source);
}

}  // namespace flatline::scenario
