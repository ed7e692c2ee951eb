#include "conclusion/verdict/judge.hpp"

#include <cmath>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "conclusion/answer.hpp"
#include "report/text/conclusion_words.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::conclusion;

namespace {

constexpr const char* kHeader =
    "cell,kind,label,state,a.timeout_s,detection_time_mean_s,detection_time_p99_s,"
    "detection_time_p99_s_lo,detection_time_p99_s_hi,mistakes,mistake_rate_per_hour,"
    "mistake_rate_per_hour_lo,mistake_rate_per_hour_hi,false_alarms_per_node_month,"
    "false_alarms_per_node_month_lo,false_alarms_per_node_month_hi,false_alarms_per_cluster_week_"
    "hi,"
    "mistakes_per_heartbeat\n";

// A row that notices 99 % of crashes after so many seconds and makes so many false alarms a month.
std::string row(int cell, const std::string& state, double p99, double monthly,
                double per_heartbeat = 0) {
  const auto text = [](double value) { return format_number(value); };
  // Ten nodes; known to a factor of two. No false alarm leaves room for one.
  const std::string rates = monthly > 0 ? text(monthly) + "," + text(monthly / 2) + "," +
                                              text(monthly * 2) + "," + text(monthly * 2 * 70 / 30)
                                        : ",,1,2.333333333";
  return std::to_string(cell) + ",fixed_timeout,a," + state + "," + std::to_string(cell + 1) + "," +
         text(p99 / 2) + "," + text(p99) + "," + text(p99 * .99) + "," + text(p99 * 1.1) + "," +
         (monthly > 0 ? "9" : "0") + "," + text(monthly / 720) + ",,," + rates + "," +
         text(per_heartbeat) + "\n";
}

results::Table table(const std::string& rows) {
  return results::read_csv(kHeader + rows).value();
}

// So many rows at a time.
results::TableLots lots(const results::Table& whole, std::size_t most) {
  return [&whole, most](const results::UseLot& use) {
    for (std::size_t first = 0; first < whole.rows.size(); first += most) {
      results::Table lot{whole.columns, {}};
      for (std::size_t r = first; r < std::min(first + most, whole.rows.size()); ++r)
        lot.rows.push_back(whole.rows[r]);
      if (auto done = use(lot); !done.ok()) return done;
    }
    return Result<std::monostate>(std::monostate{});
  };
}

Question asking(const std::vector<std::string>& targets) {
  Question out;
  for (const std::string& text : targets)
    out.targets.push_back(scenario::parse_target(text).value());
  out.simulated = days(10);
  return out;
}

std::vector<std::string> verdicts(const std::string& rows, const Question& question,
                                   std::size_t most = 100) {
  const results::Table whole = table(rows);
  std::vector<std::string> out;
  const auto done = with_verdicts(lots(whole, most), question)([&](const results::Table& lot) {
    CHECK(lot.columns.back() == "targets");
    for (const auto& cells : lot.rows) out.push_back(results::cell_text(cells.back()));
    return Result<std::monostate>(std::monostate{});
  });
  REQUIRE(done.ok());
  return out;
}

struct Outcome {
  std::size_t settings = 0, meeting = 0;
  std::string sentence;
};

Outcome outcome(const std::string& rows, const Question& question) {
  const results::Table whole = table(rows);
  const Conclusion c = as_shown({.cells = lots(whole, 1)}, {.question = question});
  return {c.choice.settings, c.choice.meeting, report::verdict_sentences(c)};
}

using Texts = std::vector<std::string>;

constexpr const char* kWithin = "detection_time p99 <= 30s";
constexpr const char* kMonthly = "false_alarms <= 1 per node-month";

}  // namespace

TEST_CASE("a measure is met or missed for sure, or undecided where its interval holds the bound") {
  const auto target = scenario::parse_target(kMonthly).value();
  const auto verdict = [&](qos::Estimate measured, std::optional<double> rarest = {}) {
    return verdict_of(target, measured, rarest);
  };
  CHECK(verdict({.5, .2, .9}) == Verdict::met);
  CHECK(verdict({.5, .2, 1.1}) == Verdict::undecided);
  CHECK(verdict({3, 1.1, 5}) == Verdict::missed);
  CHECK(verdict({{}, {}, 1.0}) == Verdict::met);
  CHECK(verdict({{}, {}, 1.1}) == Verdict::undecided);
  CHECK(verdict({}) == Verdict::undecided);
  // The record says nothing of rates below two a month, but what errs more often is known.
  CHECK(verdict({.5, .2, .9}, 2) == Verdict::beyond_evidence);
  CHECK(verdict({3, 1.1, 5}, 2) == Verdict::missed);
  CHECK(verdict({.5, .2, .9}, .5) == Verdict::met);
}

TEST_CASE("a detection time is known as well as the histogram that it is read off") {
  const auto target = scenario::parse_target(kWithin).value();
  // A bin is 1/64 wide: no longer simulation makes that narrower.
  CHECK(verdict_of(target, {29.9, 29.7, 30.1}, {}) == Verdict::met);
  CHECK(verdict_of(target, {30.1, 29.7, 30.1}, {}) == Verdict::missed);
  CHECK(verdict_of(target, {29.9, 29.0, 30.1}, {}) == Verdict::undecided);
  CHECK(verdict_of(target, {30 * (1 + 1e-12), {}, {}}, {}) == Verdict::met);
  CHECK(verdict_of(target, {INFINITY, {}, {}}, {}) == Verdict::missed);
  CHECK(verdict_of(target, {20, 19.9, {}}, {}) == Verdict::undecided);
  const auto longest = scenario::parse_within("max:30s").value();
  CHECK(verdict_of(longest, {30, {}, {}}, {}) == Verdict::met);
  CHECK(verdict_of(longest, {30.001, {}, {}}, {}) == Verdict::missed);
}

TEST_CASE("each row is judged by the targets on its state, in whatever lots it comes") {
  const std::string rows = row(0, "suspected", 10, 8) + row(0, "dead", 20, .1) +
                           row(1, "suspected", 20, 0) + row(2, "suspected", 40, .1) +
                           row(3, "suspected", 5, .1) + row(3, "dead", 10, .1) +
                           row(3, "first", 8, 9) + row(3, "majority", 12, .1);
  for (const std::size_t most : {1u, 3u, 100u}) {
    CHECK(verdicts(rows, asking({kWithin, kMonthly}), most) ==
          Texts{"", "met", "met", "missed", "", "", "missed", ""});
    CHECK(verdicts(rows, asking({kWithin, std::string(kMonthly) + " of majority"}), most) ==
          Texts{"", "met", "met", "missed", "", "", "met", "met"});
  }
}

TEST_CASE("a record tells of a whole cluster only what it tells of each node") {
  // .1 an hour is 72 a month for a node, and 168 a week for ten.
  Question question = asking({"false_alarms <= 160 per cluster-week"});
  CHECK(verdicts(row(0, "suspected", 10, 8), question) == Texts{"met"});
  question.rarest_per_hour = .1;
  CHECK(verdicts(row(0, "suspected", 10, 8), question) == Texts{"beyond_evidence"});
  question.rarest_per_hour = .09;
  CHECK(verdicts(row(0, "suspected", 10, 8), question) == Texts{"met"});
}

TEST_CASE("of the settings that meet the targets the first to notice a crash is named") {
  const std::string rows = row(0, "suspected", 2, 50) + row(1, "suspected", 20, .1) +
                           row(2, "suspected", 10, .2) + row(3, "suspected", 25, .1);
  Question question = asking({kWithin, kMonthly});
  question.prefer = Preference::quiet;
  CHECK(outcome(rows, question).sentence.find("timeout of 2 s. It has the fewest") !=
        std::string::npos);
  question.prefer = Preference::fast;
  const Outcome found = outcome(rows, question);
  CHECK(found.settings == 4);
  CHECK(found.meeting == 3);
  CHECK(found.sentence ==
        "3 of 4 settings meet your limits. Recommended: a with a timeout of 3 s. It is the fastest "
        "of the 3 listed settings that meet your limits.");
}

TEST_CASE("where no setting meets the targets the nearest is named, and what to do") {
  const auto sentence = [](const std::string& rows, const Question& question) {
    const Outcome found = outcome(rows, question);
    CHECK(found.meeting == 0);
    return found.sentence;
  };
  const Question both = asking({kWithin, kMonthly});
  const std::string missed = row(0, "suspected", 2, 50) + row(1, "suspected", 33, .1);
  CHECK(sentence(missed, both) ==
        "No setting meets your limits. The nearest is timeout 1 s. Asked: 99 % of crashes within "
        "30 s, and a false alarm at most once a month. Try longer waits.");
  // None was seen, and less than one a month is known: half of that takes twice as long.
  const std::string undecided = row(0, "suspected", 2, 50) + row(1, "suspected", 3, 0);
  CHECK(sentence(undecided, asking({"false_alarms <= 0.5 per node-month"})) ==
        "No setting is proved to meet your limits: the run is too short to choose. The "
        "nearest is timeout 2 s. The run cannot tell its rate of false alarms. "
        "Asked: a false alarm at most 0.5 times a month. "
        "Simulate 2 times as long to know (--set duration=20d).");
  Question recorded = both;
  recorded.rarest_per_hour = 10 / 720.0;
  CHECK(sentence(row(0, "suspected", 3, .1), recorded)
            .find("The record is too short to promise your limits") != std::string::npos);
  CHECK(sentence(row(0, "suspected", 3, .1), asking({std::string(kWithin) + " of dead"}))
            .find("needs detectors with dead_after") != std::string::npos);
}

TEST_CASE("a figure knows its state") {
  const results::Table whole = table(row(0, "suspected", 10, 8) + row(0, "dead", 20, .1));
  const Question question = asking({std::string(kWithin) + " of suspected", kMonthly});
  const Conclusion c = answer(MeasuredTable{.cells = lots(whole, 1)}, question, {});
  const MeasuredSetting& best = c.choice.best.value();
  CHECK(best.time.mean == 10);
  CHECK(best.time.state() == "suspected");
  CHECK(best.rate.state() == "dead");
  CHECK(best.judged.verdict == Verdict::met);
}

TEST_CASE("a setting that suspects all the time is not the one to take") {
  const std::string useless = row(0, "suspected", 1, 1e5, .9);
  CHECK(outcome(useless + row(1, "suspected", 5, 3), asking({kWithin}))
            .sentence.find("timeout of 2 s") != std::string::npos);
  CHECK(outcome(useless, asking({kWithin})).meeting == 0);
}

TEST_CASE("targets of the command line take the place of those on the same measure") {
  const Question scenario = asking({kWithin, kMonthly, std::string(kMonthly) + " of majority"});
  const auto texts = [&](const Texts& within, const Texts& at_most) {
    Texts out;
    for (const auto& target : with_given(scenario.targets, given_targets(within, at_most)))
      out.push_back(target.text);
    return out;
  };
  CHECK(texts({}, {"3/month"}) == Texts{kWithin, "false_alarms <= 3 per node-month"});
  CHECK(texts({"p50:1s"}, {}).size() == 4);
  CHECK_THROWS_AS(given_targets({"30s", "20s"}, {}), Failure);
  CHECK_THROWS_AS(given_targets({"30"}, {}), Failure);
  CHECK_THROWS_AS(given_targets({}, {"0/month"}), Failure);
}
