// The sweep block: axes to values, every value tried in its place, the grid counted.

#include <algorithm>
#include <map>

#include "flatline/base/text.hpp"
#include "scenario/axis.hpp"
#include "scenario/shapes_scenario.hpp"

namespace flatline::scenario {
namespace {

constexpr std::int64_t kMostCombinations = 10'000'000;
constexpr std::size_t kMostProblemsPerAxis = 5;

/// One axis while it is read.
struct Draft {
  Spot spot;
  std::vector<std::string> places;
  std::vector<std::string> values;
  std::vector<Spot> spots;  // of each value of a list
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
      : context_(context), sweep_(sweep), plain_(context.document().without("/sweep")) {
    for (const Problem& problem : context.problems())
      known_.insert(problem.pointer + problem.message);
  }

  void read(const Spot& block) {
    const Node* where = block.node->find("where");
    for (const Member& member : block.node->members) {
      if (member.name != "where")
        read_axis(member, {&member.value, child(block.pointer, member.name)});
    }
    check_overlaps();
    check_size(block);
    if (where == nullptr) return;
    const Spot spot{where, child(block.pointer, "where")};
    const auto text = value_at<std::string>(context_, spot);
    if (!text || text->empty()) return;
    sweep_.where = *text;
    if (!all_read_) return;
    const auto condition = Condition::parse(*text, sweep_.axes);
    if (!condition) context_.refuse(spot, condition.problems().front());
  }

 private:
  void read_axis(const Member& member, const Spot& spot) {
    Draft draft;
    draft.spot = spot;
    const auto places = context_.document().places(member.name);
    if (places) {
      draft.places = places.value();
    } else {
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
    check_values(draft);
    sweep_.axes.push_back({member.name, draft.values});
    drafts_.push_back(std::move(draft));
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

  /// Writes values into the document and reads it again. A range needs only its ends: what is
  /// allowed of one parameter is an interval. An axis whose values all give the same scenario is a
  /// mistake, whatever it sets.
  void check_values(const Draft& draft) {
    std::vector<std::size_t> chosen;
    if (draft.spots.empty()) {
      chosen.push_back(0);
      if (draft.values.size() > 1) chosen.push_back(draft.values.size() - 1);
    } else {
      for (std::size_t i = 0; i < draft.values.size(); ++i) chosen.push_back(i);
    }
    std::size_t found = 0;
    std::optional<std::string> first;  // what the first value gives
    bool changes = chosen.size() < 2;
    for (const std::size_t i : chosen) {
      if (found >= kMostProblemsPerAxis) return;
      const Spot& spot = draft.spots.empty() ? draft.spot : draft.spots[i];
      const std::size_t before = context_.problems().size();
      const auto scenario = check_value(draft, draft.values[i], spot);
      if (context_.problems().size() > before) ++found;
      changes = changes || !scenario;  // a file with other problems: nobody can tell
      // Beside a team, the detectors are for the other ways.
      changes = changes || (scenario->team && is_detector_setting(draft.places.front()));
      if (!changes) {
        const std::string resolved = resolved_without_texts(*scenario);
        changes = first && *first != resolved;
        if (!first) first = resolved;
      }
    }
    if (changes || found > 0) return;
    context_.refuse(draft.spot, "the axis changes nothing: all its values give the same run",
                    "values that differ, of a key that decides results");
  }

  /// The scenario with that value, if it is one. Reports the problems that the value makes.
  std::optional<Scenario> check_value(const Draft& draft, const std::string& value,
                                      const Spot& spot) {
    Document changed = plain_;
    for (const std::string& place : draft.places) {
      auto next = changed.with(place, value, "");
      if (!next) {
        context_.refuse(spot, next.problems().front());
        return std::nullopt;
      }
      changed = std::move(next).value();
    }
    Session& session = context_.session();
    const bool had_sweep = session.options.sweep;
    session.options.sweep = false;
    auto read = read_in_session(changed, session);
    session.options.sweep = had_sweep;
    if (read) return std::move(read).value();
    for (const Problem& problem : read.problems()) {
      if (known_.count(problem.pointer + problem.message) > 0) continue;
      context_.refuse(spot,
                      "with the value " + value + ", " + problem.pointer + ": " + problem.message,
                      problem.expected, problem.suggestion);
      break;
    }
    return std::nullopt;
  }

  void check_overlaps() {
    std::map<std::string, std::size_t> owner;
    for (std::size_t i = 0; i < drafts_.size(); ++i) {
      for (const std::string& place : drafts_[i].places) {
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

  /// How many detectors' settings the grid has: an axis multiplies only the rows that it can
  /// affect.
  void check_size(const Spot& block) {
    const auto& list = context_.document().root().find("detectors");
    if (list == nullptr || list->kind != Kind::list || drafts_.empty()) return;
    // Saturated: the number itself is shown up to here.
    constexpr __int128 kTooMany = 1'000'000'000'000'000'000;
    __int128 total = 0;
    for (std::size_t i = 0; i < list->members.size(); ++i) {
      const std::string prefix = "/detectors/" + std::to_string(i) + "/";
      __int128 rows = 1;
      for (const Draft& draft : drafts_) {
        const bool affects =
            std::any_of(draft.places.begin(), draft.places.end(), [&](const std::string& place) {
              return place.rfind("/detectors/", 0) != 0 || place.rfind(prefix, 0) == 0;
            });
        if (affects) rows = std::min(rows * static_cast<__int128>(draft.values.size()), kTooMany);
      }
      total = std::min(total + rows, kTooMany);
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
  std::set<std::string> known_;  // problems that are there without the sweep
  std::vector<Draft> drafts_;    // beside sweep_.axes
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
