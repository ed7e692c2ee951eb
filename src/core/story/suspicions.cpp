#include "story/suspicions.hpp"

#include <algorithm>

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

// Each kind gives its first, then its second, and so on. So a noisy hour hides no later crash.
std::vector<StorySuspicion> sample_of(const Retelling& retelling) {
  std::vector<std::pair<std::size_t, StorySuspicion>> ranked;
  for (auto [kind, own] : retelling.listed) {
    std::ranges::sort(own, is_listed_before);
    for (std::size_t i = 0; i < own.size(); ++i) ranked.emplace_back(i, own[i]);
  }
  std::ranges::sort(ranked, [](const auto& a, const auto& b) {
    return a.first != b.first ? a.first < b.first : is_listed_before(a.second, b.second);
  });
  std::vector<StorySuspicion> out(std::min(ranked.size(), kMostListed));
  for (std::size_t i = 0; i < out.size(); ++i) out[i] = ranked[i].second;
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
