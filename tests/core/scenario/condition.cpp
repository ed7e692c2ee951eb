#include "helpers.hpp"

using namespace flatline;
using namespace flatline::scenario;

namespace {

using Choice = std::vector<std::optional<std::size_t>>;

const std::vector<Axis> kAxes = {{"timeout", {"3s", "1ns"}}, {"3x.timeout", {"2s", "1ns"}},
                                 {"interval", {"1s"}},       {"a-b", {"5"}},
                                 {"/link/loss", {"0.1"}},    {"order", {"any", "fifo"}},
                                 {"delay", {"1s", "{}"}}};
const Choice kFirst(kAxes.size(), 0);

bool holds(const std::string& text, const Choice& values) {
  const auto condition = Condition::parse(text, kAxes);
  INFO(text);
  INFO((condition.ok() ? std::string() : text_of(condition.problems())));
  REQUIRE(condition.ok());
  return condition.value().holds(values);
}

Problem refusal(const std::string& text) {
  INFO(text);
  const auto condition = Condition::parse(text, kAxes);
  REQUIRE_FALSE(condition.ok());
  return condition.problems()[0];
}

}  // namespace

TEST_CASE("comparisons compare numbers, durations and axes") {
  const Choice& values = kFirst;
  CHECK(holds("timeout == 3s", values));
  CHECK(holds("3x.timeout >= 2 * interval", values));
  CHECK_FALSE(holds("3x.timeout > 2 * interval", values));
  CHECK(holds("timeout - 3x.timeout <= 1000ms", values));
  CHECK(holds("a-b != 4", values));
  CHECK(holds("a-b - 1 == 4", values));
  CHECK(holds("a-b-1 == 4", values));
  CHECK(holds("/link/loss < 1e-1 + 0.01", values));
  CHECK(holds("-a-b < 0", values));
  CHECK(holds("timeout / interval == 3", values));
  CHECK(holds("(timeout + 3x.timeout) / (2 * interval) == 2.5", values));
  CHECK(holds("1 + 2 * 3 == 7", values));
  CHECK(holds("8 - 2 - 1 == 5", values));
}

TEST_CASE("and binds closer than or, not closer than both") {
  const Choice& values = kFirst;
  CHECK(holds("1 == 1 or 1 == 2 and 1 == 2", values));
  CHECK_FALSE(holds("(1 == 1 or 1 == 2) and 1 == 2", values));
  CHECK_FALSE(holds("not 1 == 1 and 1 == 2", values));
  CHECK(holds("not (1 == 1 and 1 == 2)", values));
  CHECK(holds("not (1 == 2 or 1 != 1)", values));
  CHECK(holds("not not 1 <= 1", values));
}

TEST_CASE("a comparison with an axis that the row lacks is true, also under not") {
  Choice values = kFirst;
  values[1] = std::nullopt;
  CHECK(holds("3x.timeout > 5s", values));
  CHECK(holds("3x.timeout < 5s", values));
  CHECK(holds("not 3x.timeout < 5s", values));
  CHECK(holds("not (3x.timeout < 5s or timeout < 1s)", values));
  CHECK_FALSE(holds("3x.timeout > 5s and timeout < 1s", values));
  CHECK(holds("timeout > 3x.timeout + interval", values));
}

TEST_CASE("a duration is compared with durations alone, and the message names the unit") {
  CHECK(refusal("timeout > 3").message.find("a duration and a number") != std::string::npos);
  CHECK(refusal("timeout > 3").expected.find("3s") != std::string::npos);
  CHECK(refusal("0.5 <= interval").expected.find("0.5s") != std::string::npos);
  refusal("timeout + 1 > 3s");
  refusal("timeout * interval > 3s");
  refusal("timeout / interval > 3s");
  refusal("a-b > 3s");
  refusal("-timeout < 1");
  CHECK(holds("timeout * interval > 2s * interval", kFirst));
}

TEST_CASE("a word is compared with the words of its axis alone, and the message names them") {
  Choice fifo = kFirst;
  fifo[5] = 1;
  CHECK(holds("order == any", kFirst));
  CHECK_FALSE(holds("order == any", fifo));
  CHECK(holds("fifo == order", fifo));
  CHECK(holds("not order != fifo and timeout > 1s", fifo));
  for (const char* text : {"order == 7", "order == 7s", "order != interval", "order == a-b"})
    CHECK(refusal(text).expected == "\"any\" or \"fifo\"");
  CHECK(refusal("order == fivo").suggestion == "fifo");
  refusal("order < fifo");
  refusal("order + 1 == fifo");
  refusal("timeout == fifo");
  refusal("any == fifo");
  CHECK(refusal("delay > 1s").message.find("not of one kind") != std::string::npos);
}

TEST_CASE("an empty condition is always true") {
  CHECK(Condition().holds({}));
}

TEST_CASE("a condition that says nothing is refused") {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"", "ends too soon"},
      {"timeout", "compares nothing"},
      {"timeout >", "ends too soon"},
      {"timout > 1s", "is no axis"},
      {"timeout = 1s", "no comparison"},
      {"(timeout > 1s", "parenthesis is open"},
      {"timeout > 1s)", "unexpected"},
      {"1s < timeout < 3s", "unexpected"},
      {"timeout > 1s and 3", "joins"},
      {"(timeout > 1s) + 1 > 2", "applied to a comparison"},
      {"not timeout", "joins"},
      {"timeout > 1", "a duration and a number"},
      {"timeout > 1 x", "a duration and a number"},
      {std::string(200, '('), "nested too deep"},
      {std::string(200, '-') + "1 > 0", "nested too deep"},
      {std::string(20000, ' '), "20000 characters"}};
  for (const auto& [text, words] : cases) {
    const Problem problem = refusal(text);
    INFO(problem.text());
    CHECK(problem.message.find(words) != std::string::npos);
  }
  CHECK(refusal("timout > 1s").suggestion == "timeout");
}
