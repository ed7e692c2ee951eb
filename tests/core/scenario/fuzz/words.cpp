// What people write on a command line or within a scenario: durations, numbers, targets, axes,
// conditions, settings.

#include "base/text.hpp"
#include "flatline/scenario/scenario.hpp"
#include "support/fuzz.hpp"

using namespace flatline;
using namespace flatline::fuzz;

namespace {

template <typename T>
bool taken(const Result<T>& read) {
  if (!read.ok()) expect_words(read.problems());
  return read.ok();
}

void check_amounts(std::string_view text) {
  const auto duration = parse_duration(text);
  if (taken(duration)) {
    const std::string written = format_duration(duration.value());
    const auto again = parse_duration(written);
    expect(again.ok() && again.value() == duration.value(), "a duration reads as written", written);
  }
  if (taken(parse_number(text)))
    expect(parse_share(text).value() == parse_number(text).value(), "a number is a share", text);
  taken(parse_share(text));
  taken(parse_typed_number(text));
  const auto typed = parse_typed_count(text);
  if (taken(typed)) {
    const auto again = parse_count(std::to_string(typed.value()));
    expect(again.ok() && again.value() == typed.value(), "a count reads as written", text);
  }
  const auto count = parse_count(text);
  if (taken(count)) expect(count.value() >= 0 && parse_number(text).ok(), "a count is a number");
}

void check_targets(std::string_view text) {
  using namespace scenario;
  for (const auto parse : {parse_target, parse_within, parse_at_most}) {
    const auto target = parse(text);
    if (!taken(target)) continue;
    const Target& first = target.value();
    if (first.most == 0) continue;  // No target, but a question that "bound" answers.
    const auto again = parse_target(first.text);
    expect(again.ok(), "a target reads as written", first.text);
    const Target& second = again.value();
    expect(second.text == first.text && second.measure == first.measure &&
               second.most == first.most && second.state == first.state,
           "a target reads as written", first.text + "\n" + second.text);
  }
}

void check_axis(std::string_view text) {
  const auto axis = scenario::parse_axis(text);
  if (!taken(axis)) return;
  expect(!axis.value().values.empty(), "an axis has values");
  const std::string_view values = text.substr(text.find('=') + 1);
  if (values.starts_with("log:") || values.starts_with("linear:")) {
    for (const std::string& value : axis.value().values)
      expect(parse_number(value).ok() || parse_duration(value).ok(), "points are amounts", value);
  }
}

void check_condition(std::string_view text) {
  static const std::vector<scenario::Axis> kAxes{{"a", {"1", "2.5"}},
                                                 {"3x.timeout", {"1s", "5s", "1m"}},
                                                 {"type", {"fast", "slow"}},
                                                 {"mixed", {"1", "1s"}}};
  const auto condition = scenario::Condition::parse(text, kAxes);
  if (!taken(condition)) return;
  const auto same = scenario::Condition::parse("(" + std::string(text) + ")", kAxes);
  // Parentheses take a level, and there are only so many.
  if (!same) return;
  for (std::size_t i = 0; i < 6; ++i) {
    const std::vector<std::optional<std::size_t>> values{i % 2, i % 3, i / 3, std::nullopt};
    expect(condition.value().holds(values) == same.value().holds(values),
           "parentheses change nothing", text);
  }
}

// KEY=VALUE, as --set takes it.
void check_setting(std::string_view text) {
  static const scenario::Document kDocument =
      scenario::Document::parse(R"({"nodes": {"worker": 3, "monitor": 1},
"watch": {"push": {"from": "worker", "to": "monitor", "interval": "1s"}},
"detectors": [{"fixed_timeout": {"timeout": "3s"}, "label": "3x"}, {"phi_exponential": {}}],
"duration": "1h"})",
                                "small.json")
          .value();
  const std::size_t equals = text.find('=');
  if (equals == text.npos) return;
  const auto places = kDocument.places(text.substr(0, equals));
  if (!taken(places)) return;
  for (const std::string& place : places.value()) {
    const auto changed = kDocument.with(place, text.substr(equals + 1), "--set");
    if (taken(changed)) taken(scenario::read_scenario(changed.value(), ""));
  }
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = fuzz::text_of(data, size);
  check_amounts(text);
  check_targets(text);
  check_axis(text);
  check_condition(text);
  check_setting(text);
  return 0;
}
