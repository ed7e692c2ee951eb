// Sentences of a conclusion whose states a quick sweep does not reach.
#include <cmath>
#include <memory>

#include "conclusion/answer.hpp"
#include "report/html/page_parts.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/run_words.hpp"
#include "sample.hpp"
#include "support/catch.hpp"

namespace flatline::report {
namespace {

void check_says(const Conclusion& conclusion, const std::string& wanted) {
  const ConclusionWords words = words_of(conclusion);
  std::string all = words.headline;
  for (const Sentences* place :
       {&words.answer, &words.room, &words.cautions, &words.figures, &words.details}) {
    all += " " + place->text();
  }
  CAPTURE(all, wanted);
  CHECK(all.find(wanted) != std::string::npos);
}

Conclusion with_time_limit() {
  return as_shown(sample::conclusion().input,
                  {.question = {.targets = conclusion::given_targets({"mean:60s"}, {})}});
}

TEST_CASE("a conclusion says why it has no choice") {
  Conclusion c = with_time_limit();
  c.choice = {};
  Conclusion varied = c;
  varied.grid.conditions = {"loss 0 %", "loss 1 %"};
  check_says(varied, "No setting was tried under every condition");
  c.grid.time_state = "replaced";
  for (GridDetector& detector : c.grid.detectors) detector.kind = "raft";
  for (MeasuredSetting& point : c.grid.points) {
    point.time = {};
    point.misses_crashes = true;
  }
  check_says(c, "No crashed node was replaced while it was down.");
  c.grid.points.clear();
  check_says(c, "The results hold no setting");
}

TEST_CASE("a conclusion names the figures that it does not know") {
  Conclusion c = with_time_limit();
  c.choice.best->is_assumed = true;
  check_says(c, "Its rate rests on the fitted model alone");
  c.choice.best->time = {};
  check_says(c, "The run cannot tell its detection time.");
  c = sample::conclusion();
  c.grid.points.front().time = {};
  CHECK(run_headline(c) == "Detection times and false alarms of 10 settings");
}

TEST_CASE("a conclusion warns of the one-off faults of an older folder") {
  Conclusion c = with_time_limit();
  c.grid.mixed = 2;
  check_says(c, "The rates of 2 settings may still include a one-off fault.");
  c.input.source.earlier = true;
  c.input.source.one_offs.emplace_back();
  CHECK(verdict_sentences(c).find("older folder still count one-off faults") != std::string::npos);
}

TEST_CASE("a caption is folded after three sentences, and not within a command") {
  const std::string html = caption_html("One. Two. Run flatline explain alarm . 1 there. Four.");
  CHECK(html.find("alarm . 1 there. <details>") != std::string::npos);
}

TEST_CASE("a choice can lack any headroom") {
  const Headroom found;
  CHECK(headroom_sentence(found, true).starts_with("It has no headroom: no setting is shown to"));
  CHECK(headroom_sentence(found, false).starts_with("It has no headroom: it is not shown to"));
}

}  // namespace
}  // namespace flatline::report
