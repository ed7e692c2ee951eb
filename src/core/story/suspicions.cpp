#include "story/suspicions.hpp"

#include <algorithm>
#include <set>

#include "base/words.hpp"
#include "report/text/text.hpp"
#include "story/words.hpp"

namespace flatline::story {
namespace {

std::string node_name(const Retelling& retelling, NodeId node) {
  return retelling.scenario().world.cluster.name(node);
}

std::string length_of(const sim::Suspicion& one) {
  if (one.end == one.start) return "an instant";
  return one.end == SimInstant::never() ? "until the end"
                                        : readable_time((one.end - one.start).seconds());
}

std::string tip_line(const Retelling& retelling, const StorySuspicion& one) {
  const sim::Suspicion& own = one.suspicion;
  const std::string node = node_name(retelling, own.node);
  return format_clock(retelling, own.start) + ": " + node_name(retelling, own.by) +
         (one.state == State::dead ? " calls " + node + " dead" : " suspects " + node) +
         (own.end == SimInstant::never() ? " " : " for ") + length_of(own);
}

std::string cause_of(const sim::Suspicion& one) {
  if (one.merit == sim::Merit::right) return "right: it has failed";
  return "false alarm: " + report::cause_in_words(name_of(one.cause));
}

using Ranked = std::vector<std::pair<std::size_t, StorySuspicion>>;

// Each kind gives its first, then its second, and so on. So a noisy hour hides no later crash.
void take_in_turns(Ranked ranked, std::size_t most, std::vector<StorySuspicion>& out) {
  std::ranges::sort(ranked, [](const auto& a, const auto& b) {
    return a.first != b.first ? a.first < b.first : is_listed_before(a.second, b.second);
  });
  for (std::size_t i = 0; i < std::min(most, ranked.size()); ++i) out.push_back(ranked[i].second);
}

// Those of scripted faults come first, because the user has written them to see what happens.
std::vector<StorySuspicion> sample_of(const Retelling& retelling) {
  constexpr std::size_t kKeptForOthers = kMostListed / 10;
  std::set<SimInstant> scripted;
  for (const auto& [incident, is_scripted] : retelling.incidents()) {
    if (is_scripted) scripted.insert(incident.start);
  }
  Ranked asked_for, others;
  for (auto [kind, own] : retelling.listed) {
    std::ranges::sort(own, is_listed_before);
    const std::size_t earlier_asked = asked_for.size(), earlier_others = others.size();
    for (const StorySuspicion& one : own) {
      if (scripted.contains(one.fault)) {
        asked_for.emplace_back(asked_for.size() - earlier_asked, one);
      } else {
        others.emplace_back(others.size() - earlier_others, one);
      }
    }
  }
  std::vector<StorySuspicion> out;
  take_in_turns(std::move(asked_for), kMostListed - std::min(others.size(), kKeptForOthers), out);
  take_in_turns(std::move(others), kMostListed - out.size(), out);
  std::ranges::sort(out, is_listed_before);
  return out;
}

}  // namespace

std::vector<report::LaneTip> tips_of(const Retelling& retelling, const Profile& profile,
                                     SimInstant begin, SimInstant end) {
  const double width = (end - begin).seconds() / kParts;
  std::vector<report::LaneTip> tips;
  for (const auto& [number, part] : profile.parts) {
    std::string text;
    for (const StorySuspicion& one : part.first)
      text += (text.empty() ? "" : "\n") + tip_line(retelling, one);
    if (part.count > part.first.size())
      text += "\nand " + std::to_string(part.count - part.first.size()) + " more";
    const double from = seconds_at(begin) + width * static_cast<double>(number);
    if (tips.empty() || tips.back().text != text) tips.push_back({from, 0, text});
    tips.back().to = from + width;
  }
  return tips;
}

report::PageTable suspicion_table(const Retelling& retelling,
                                  const std::vector<std::string>& names) {
  const std::vector<StorySuspicion> listed = sample_of(retelling);
  report::PageTable table;
  table.heading = "Who suspected whom";
  table.is_aside = true;
  table.columns = {"time", "monitor", "node", "state", "lasted", "verdict"};
  if (names.size() > 1) table.columns.emplace_back("setting");
  for (const StorySuspicion& one : listed) {
    const sim::Suspicion& own = one.suspicion;
    table.rows.push_back({format_clock(retelling, own.start), node_name(retelling, own.by),
                          node_name(retelling, own.node), std::string(name_of(one.state)),
                          length_of(own), cause_of(own)});
    if (names.size() > 1) table.rows.back().push_back(names[one.setting]);
  }
  const std::string all = report::plural(retelling.suspicion_count, "suspicion");
  table.lead = {(listed.size() < retelling.suspicion_count
                     ? "These are " + std::to_string(listed.size()) + " of " + all +
                           ", from all parts of the run. --from, --to and --node choose others. "
                     : "") +
                "flatline timeline --out also writes the events as events.csv."};
  return table;
}

}  // namespace flatline::story
