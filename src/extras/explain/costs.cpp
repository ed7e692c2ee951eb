#include "explain/costs.hpp"

#include <array>
#include <cmath>
#include <optional>

#include "base/failure.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "flatline/base/check.hpp"
#include "oracle/load.hpp"
#include "product_study/load.hpp"
#include "sweep/execute.hpp"
#include "sweep/rows.hpp"
#include "sweep/tables.hpp"

namespace flatline::study {
namespace {

using oracle::Load;

constexpr double kHeaders = 66;             // Ethernet, IP and UDP, gaps included
constexpr double kHeartbeat = 34;           // payload; 100 bytes with headers
constexpr double kPing = 15, kCounter = 8;  // payload of SWIM, and of gossip for a member
constexpr int kFanout = 3;                  // as the table that is quoted has it
constexpr double kMostMessages = 1e6;       // in a second: more is not simulated
constexpr double kMostGossiping = 1000;     // each holds a table of all
constexpr std::array<int, 4> kSizes{10, 100, 1000, 10'000};

/// (2 n)^(1/3) members make the fewest messages.
int group_of(int members) {
  return static_cast<int>(std::lround(std::cbrt(2.0 * members)));
}

std::string text(double whole) {
  return std::to_string(static_cast<std::int64_t>(whole));
}

struct Way {
  const char* name;
  std::string (*watch)(int members);  // as a scenario has it
  Load (*load)(int members);
  // The figures that are often quoted.
  int quoted_members;
  double quoted_messages, quoted_kb;
  const char* why;
};

const std::array<Way, 4>& ways() {
  static const std::array<Way, 4> all{{
      {"all to all",
       [](int) {
         return R"({"all_to_all": {"members": "node", "interval": "1s", "bytes": )" +
                text(kHeartbeat) + "}}";
       },
       [](int n) { return oracle::load_of_all_to_all(n, 1, kHeartbeat); }, 10, 100, 10,
       "Nobody sends to itself: n (n - 1), not n squared."},
      {"gossip",
       [](int) {
         return R"({"gossip": {"members": "node", "fail_after": "60s", "fan_out": )" +
                text(kFanout) + "}}";
       },
       [](int n) { return oracle::load_of_gossip(n, kFanout, 1, kCounter); }, 100, 300, 30,
       "Each message carries a counter of every member, so it grows with the cluster."},
      {"SWIM", [](int) { return std::string(R"({"swim": {"members": "node"}})"); },
       [](int n) { return oracle::load_of_swim(n, 1, kPing); }, 1000, 1000, 100,
       "A probe is a ping and its answer."},
      {"groups with leaders",
       [](int n) {
         return R"({"tree": {"members": "node", "interval": "1s", "group": )" + text(group_of(n)) +
                R"(, "bytes": )" + text(kHeartbeat) + "}}";
       },
       [](int n) { return oracle::load_of_tree(n, group_of(n), 1, kHeartbeat); }, 10'000, 5000, 500,
       "Even if each node sends only one message a second to one other node, there are as many "
       "messages as nodes; in groups of the best size, each node sends to its whole group."},
  }};
  return all;
}

/// Messages and payload in a second.
Load simulated(const Way& way, int members) {
  const std::string detectors = std::string(way.name) == "gossip" || std::string(way.name) == "SWIM"
                                    ? ""
                                    : R"("detectors": [{"fixed_timeout": {"timeout": "5s"}}], )";
  const std::string scenario = R"({"name": "load", "duration": "20s", "warm_up": "5s", )" +
                               detectors + R"("nodes": {"node": )" + std::to_string(members) +
                               R"(}, "watch": )" + way.watch(members) + "}";
  const std::array plans{plan_of(load_text(scenario, "load", {}, {}), false)};
  Load load;
  const auto use = [&](std::size_t, const sweep::World& world, const qos::Tally& tally) {
    const results::Table rows = sweep::cells_with(plans[0], world, {{{}, tally}});
    const auto at = [&](const char* column) {
      return results::cell_number(rows.at(0, column)).value_or(0);
    };
    load.messages = at("messages_per_s");
    load.payload_bytes = at("bytes_per_s") - kHeaders * load.messages;
  };
  sweep::execute_in_memory(plans, use, {{}, sweep::suitable_engine(plans[0])});
  return load;
}

struct Cost {
  const Way* way = nullptr;
  int members = 0;
  Load formula;
  std::optional<Load> seen;  // in the simulation
  [[nodiscard]] bool is_quoted() const { return way->quoted_members == members; }
  [[nodiscard]] const Load& load() const { return seen ? *seen : formula; }
};

double kilobytes(const Load& load) {
  return (load.payload_bytes + kHeaders * load.messages) / 1000;
}

std::vector<Cost> costs() {
  std::vector<Cost> out;
  for (const Way& way : ways()) {
    for (const int members : kSizes) {
      Cost cost{&way, members, way.load(members), {}};
      const bool holds_tables = std::string(way.name) == "gossip";
      if (cost.formula.messages <= kMostMessages && (!holds_tables || members <= kMostGossiping))
        cost.seen = simulated(way, members);
      out.push_back(cost);
    }
  }
  return out;
}

results::Table rows_of(const std::vector<Cost>& all) {
  results::Table table{
      {"way", "members", "messages_per_s", "messages_per_s_formula", "kilobytes_per_s",
       "kilobytes_per_s_formula", "messages_per_s_quoted", "kilobytes_per_s_quoted"},
      {}};
  for (const Cost& cost : all) {
    std::vector<results::Cell> row{std::string(cost.way->name),
                                   static_cast<std::int64_t>(cost.members),
                                   {},
                                   cost.formula.messages,
                                   {},
                                   kilobytes(cost.formula),
                                   {},
                                   {}};
    if (cost.seen) {
      row[2] = cost.seen->messages;
      row[4] = kilobytes(*cost.seen);
    }
    if (cost.is_quoted()) {
      row[6] = cost.way->quoted_messages;
      row[7] = cost.way->quoted_kb;
    }
    table.rows.push_back(std::move(row));
  }
  return table;
}

report::PageTable quoted_table(const std::vector<Cost>& all) {
  report::PageTable table;
  table.heading = "Figures that are often quoted";
  table.columns = {"cluster",      "messages/s, quoted", "simulated",
                   "KB/s, quoted", "simulated",          "why"};
  table.is_early = true;
  for (const Cost& cost : all) {
    if (!cost.is_quoted()) continue;
    table.rows.push_back({readable_count(cost.members) + " nodes, " + cost.way->name,
                          readable_count(cost.way->quoted_messages),
                          plain_number(cost.load().messages),
                          readable_count(cost.way->quoted_kb),
                          plain_number(kilobytes(cost.load())), cost.way->why});
  }
  return table;
}

report::PageTable full_table(const std::vector<Cost>& all) {
  report::PageTable table;
  table.heading = "Every way at every size";
  table.columns = {"how they watch",          "nodes", "messages/s", "formula", "KB/s", "formula",
                   "a node sends, messages/s"};
  table.note =
      "-: not simulated, because there are more than a million messages a second or too many "
      "tables.";
  for (const Cost& cost : all) {
    const auto seen = [&](double value) { return cost.seen ? plain_number(value) : "-"; };
    table.rows.push_back({cost.way->name, readable_count(cost.members),
                          seen(cost.load().messages), plain_number(cost.formula.messages),
                          seen(kilobytes(cost.load())),
                          plain_number(kilobytes(cost.formula)),
                          plain_number(cost.formula.messages / cost.members)});
  }
  return table;
}

report::LineChart chart_of(const std::vector<Cost>& all, bool in_bytes) {
  report::LineChart chart;
  chart.file = in_bytes ? "load_bytes.svg" : "load_messages.svg";
  chart.heading = in_bytes ? "Kilobytes a second by size" : "Messages a second by size";
  chart.caption =
      "In the whole cluster, one heartbeat, probe or round a second. Lines: the formula; the dots "
      "of the same colour: simulated.";
  chart.x = {"nodes", true, false};
  chart.y = {in_bytes ? "kilobytes a second" : "messages a second", true, false};
  for (const Way& way : ways()) {
    report::ChartSeries line{way.name, report::LineStyle::line, {}, {}};
    report::ChartSeries dots{"", report::LineStyle::points, {}, {}};
    for (const Cost& cost : all) {
      if (cost.way != &way) continue;
      const auto value = [&](const Load& load) {
        return in_bytes ? kilobytes(load) : load.messages;
      };
      line.x.push_back(cost.members);
      line.y.push_back(value(cost.formula));
      if (!cost.seen) continue;
      dots.x.push_back(cost.members);
      dots.y.push_back(value(*cost.seen));
    }
    chart.series.push_back(std::move(line));
    chart.series.push_back(std::move(dots));
  }
  return chart;
}

}  // namespace

report::Answer explain_costs() {
  const std::vector<Cost> all = costs();
  report::Answer answer;
  answer.rows = rows_of(all);
  answer.page.kind = "flatline explain";
  answer.page.version = FLATLINE_VERSION;
  answer.page.title = "What it costs to watch a cluster";
  answer.page.summary = {
      "SWIM sends two messages per node and second at any size. With all to all, the messages grow "
      "with the square of the nodes. So do the bytes of gossip: it sends few messages, but each is "
      "as long as the list of members. Groups with leaders lie in between."};
  answer.page.tables = {quoted_table(all), full_table(all)};
  answer.page.charts = {chart_of(all, false), chart_of(all, true)};
  answer.page.notes = {
      "No node crashes and no message is lost. Bytes are the payload plus 66 bytes of headers per "
      "message: a heartbeat has 34 bytes of payload, a ping 15, a gossip message 8 for every "
      "member. To weigh the load against how soon a crash is known: flatline sweep "
      "scenarios/which-architecture.json"};
  return answer;
}

}  // namespace flatline::study
