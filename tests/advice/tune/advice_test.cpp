// Tests how `tune` words its recommendation, from made-up results. No setting is searched.

#include "tune/advice.hpp"

#include <algorithm>
#include <sstream>
#include <string>

#include "support/catch.hpp"
#include "tune/output/advice_words.hpp"
#include "tune/settings/setting_rules.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

// etcd with this election timeout, and so many false alarms a month on usual machines.
Candidate etcd_at(int milliseconds, double monthly) {
  const systems::System usual = systems::System::find("etcd").value();
  const systems::System system =
      usual.with("election-timeout", std::to_string(milliseconds)).value();
  Candidate out = trial_setting(system, nullptr, {"election-timeout"}, usual).candidate;
  const double wait = milliseconds / 1000.0;
  out.detection_mean = {1.3 * wait, {}, {}};
  out.detection_p99 = {1.8 * wait, {}, {}};
  out.survives_s = 0.8 * wait;
  out.monthly = {monthly, 0.9 * monthly, 1.1 * monthly};
  out.on_machines = {monthly / 5, monthly, monthly * 400};
  return out;
}

// The default and two longer timeouts, of which the last is longer than makers ship.
Advice etcd_advice(const std::string& at_most, std::size_t chosen,
                   Verdict standing = Verdict::met) {
  Advice out;
  out.title = "etcd";
  out.dial = "election-timeout";
  out.targets = {scenario::parse_at_most(at_most).value()};
  out.candidates = {etcd_at(1000, 0.537), etcd_at(2500, 0.312), etcd_at(17000, 0.0184)};
  for (Candidate& one : out.candidates) one.targets = {{one.monthly, standing}};
  out.base = 0;
  out.chosen = chosen;
  out.standing = standing;
  return out;
}

std::vector<std::string> screen_of(const Advice& advice) {
  std::istringstream text(report::plain_text(answer_of(advice).page));
  std::vector<std::string> out;
  for (std::string line; std::getline(text, line);) out.push_back(line);
  return out;
}

bool has_text(const std::vector<std::string>& texts, const std::string& part) {
  return std::ranges::any_of(
      texts, [&](const std::string& text) { return text.find(part) != std::string::npos; });
}

bool pastes(const report::Answer& answer) {
  return !answer.page.paste.empty() || answer.json.find(R"("snippet": null)") == std::string::npos;
}

}  // namespace

TEST_CASE("an assumed rate has one digit, and is never called an interval") {
  const Advice advice = etcd_advice("1/month", 0);
  const RateWords rates(advice);
  CHECK(rates.number(0.537) == "0.5");
  CHECK(rates.number(214.8) == "200");
  CHECK(rates.number(1e-7) == "<0.001");
  CHECK(rates.phrase(advice.choice().monthly) == "about 0.5 a month");
  const std::vector<std::string> row = table_of(advice, 0).rows.front();
  CHECK(row == std::vector<std::string>{"1000, default", "1.8 s", "0.8 s", "0.1", "0.5", "200"});
  CHECK_FALSE(has_text(screen_of(advice), "95 %"));
}

TEST_CASE("a counted rate has two digits and its interval") {
  Advice advice = etcd_advice("1/month", 0);
  advice.basis = Basis::recording;
  CHECK(RateWords(advice).phrase({0.537, 0.31, 0.731}) == "0.54 a month (0.31 to 0.74)");
  CHECK(RateWords(advice).phrase({0, 0, 0.731}) == "at most 0.74 a month");
}

TEST_CASE("no rate is rounded across the limit") {
  for (const Basis basis : {Basis::assumed, Basis::recording}) {
    for (const double limit : {0.25, 1.0, 1.5, 12.0, 95.0}) {
      Advice advice = etcd_advice(std::to_string(limit) + "/month", 0);
      advice.basis = basis;
      const RateWords rates(advice);
      for (const double times : {0.6, 0.85, 0.96, 0.999, 1.0, 1.004, 1.04, 1.2, 1.45}) {
        INFO(times * limit << " against " << limit << " is " << rates.number(times * limit));
        CHECK((std::stod(rates.number(times * limit)) <= limit) == (times <= 1));
        CHECK((std::stod(rates.bound(times * limit)) <= limit) == (times <= 1));
      }
    }
  }
}

TEST_CASE("no time is rounded across the limit") {
  Advice advice = etcd_advice("1/month", 0);
  CHECK(time_text(advice, 5.04) == "5.1 s");
  CHECK(time_text(advice, 9.6176) == "9.7 s");
  for (const double limit : {5.0, 30.0, 120.0}) {
    advice.targets = {scenario::parse_within(std::to_string(limit) + "s").value()};
    INFO(limit);
    CHECK(time_text(advice, limit + 0.04) != time_text(advice, limit));
  }
}

TEST_CASE("the first sentence names the value, and the table marks it") {
  const report::Answer kept = answer_of(etcd_advice("1/month", 0));
  CHECK(kept.page.summary.front() == "Keep election-timeout at 1000 (1 s), the default.");
  CHECK(kept.page.paste.empty());
  const report::Answer raised = answer_of(etcd_advice("0.4/month", 1));
  CHECK(raised.page.summary.front().starts_with("Set election-timeout to 2500 (2.5 s)"));
  CHECK(raised.page.tables.front().marked == std::vector<std::size_t>{1});
  REQUIRE(raised.page.paste.size() == 1);
  CHECK(has_text(screen_of(etcd_advice("0.4/month", 1)), "election-timeout: 2500"));
  CHECK(raised.targets_met);
}

TEST_CASE("a setting that misses the target is not offered to paste") {
  const report::Answer answer = answer_of(etcd_advice("0.1/month", 1, Verdict::missed));
  CHECK(answer.page.summary.front().starts_with("No setting meets your target."));
  CHECK_FALSE(pastes(answer));
  CHECK_FALSE(answer.targets_met);
}

TEST_CASE("only evidence leads to lines beyond what makers ship") {
  Advice advice = etcd_advice("0.02/month", 2);
  const report::Answer assumed = answer_of(advice);
  CHECK(has_text({assumed.page.summary.front()}, "more than makers ship"));
  CHECK_FALSE(pastes(assumed));
  advice.basis = Basis::scenario;
  const report::Answer measured = answer_of(advice);
  CHECK(has_text({measured.page.summary.front()}, "more than makers ship"));
  CHECK(pastes(measured));
}

TEST_CASE("an answer with many doubts fits the screen, and loses none of them") {
  Advice advice = etcd_advice("0.4/month", 1, Verdict::undecided);
  for (int file = 0; file < 12; ++file)
    advice.origin.doubts.push_back(
        {"The file node-" + std::to_string(file) +
             ".log has no line that flatline knows, so it may hide alarms of that node.",
         true, false});
  const std::vector<std::string> screen = screen_of(advice);
  // The hint at --why and the prompt take the last two lines.
  CHECK(screen.size() <= 22);
  for (const std::string& line : screen) CHECK(line.size() <= 80);
  CHECK(screen.front().starts_with("Set election-timeout to 2500"));
  CHECK(has_text(screen, "node-0.log"));
  CHECK(has_text(screen, "election-timeout: 2500"));
  const report::ChartPage page = answer_of(advice).page;
  for (const trace::Doubt& doubt : advice.origin.doubts)
    CHECK(has_text(page.closing, doubt.text) !=
          has_text(page.sections.front().paragraphs, doubt.text));
}

TEST_CASE("without a limit, a few false alarms are no reason for a change") {
  CHECK(are_few(2, 0.001, 3));
  CHECK_FALSE(are_few(3, 3, 3));
  // Eleven and thirteen in a year of a hundred nodes.
  CHECK(are_few(11, 1200, 100));
  CHECK_FALSE(are_few(13, 1200, 100));
}

}  // namespace flatline::study
