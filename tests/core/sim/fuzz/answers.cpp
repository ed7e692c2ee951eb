// Fuzzes the parser of the lines with which an external detector (--program) answers heartbeats.
// The first byte sets the size of the chunks in which the parser gets the rest of the input.

#include <array>
#include <string>
#include <vector>

#include "base/printable.hpp"
#include "sim/external/dialogue.hpp"
#include "support/fuzz.hpp"

namespace {

using flatline::Duration;
using flatline::detect::GivenBeat;
using flatline::fuzz::expect;

// Two pairs. The second has a restart, and a heartbeat that was overtaken.
const std::array<std::vector<GivenBeat>, 2>& pairs() {
  static const std::array<std::vector<GivenBeat>, 2> kPairs{
      {{{{1'000'000'000}, {0}, true}, {{2'000'000'001}, {1}, false}},
       {{{-5'500'000'000}, {7}, true}, {{-5'500'000'000}, {6}, false}, {{9}, {0}, true}}}};
  return kPairs;
}

// Parses `text` in chunks of `piece` bytes. Returns the parsed waits, or the error with its line.
std::string outcome_of(std::string_view text, std::size_t piece) {
  flatline::sim::Transcript transcript({1, 2}, 1000);
  std::array<Duration, 2> waits{};
  for (std::size_t pair = 0; pair < pairs().size(); ++pair) {
    const auto notes = transcript.note(pair);
    for (const GivenBeat& beat : pairs()[pair]) notes->next(beat, waits);
  }
  flatline::sim::Dialogue dialogue(transcript);
  std::string out;
  dialogue.write(out);
  try {
    for (std::size_t at = 0; at < text.size(); at += piece) dialogue.read(text.substr(at, piece));
    dialogue.finish();
  } catch (const flatline::sim::BadAnswer& bad) {
    expect(flatline::printable(bad.what()) == bad.what(), "a refusal is safe to print", bad.what());
    return bad.what() + dialogue.open_line();
  }
  expect(dialogue.answered() == dialogue.beats(), "each heartbeat has an answer");
  for (std::size_t pair = 0; pair < pairs().size(); ++pair) {
    const auto answers = transcript.play(pair);
    for (const GivenBeat& beat : pairs()[pair]) {
      answers->ahead({pairs()[pair], {}, true}, waits);
      answers->next(beat, waits);
      for (const Duration wait : waits) {
        expect(wait == flatline::detect::kEndlessWait ||
                   std::abs(wait.ns) <= flatline::kLongestTime.ns,
               "a wait can be added to any time");
        out.append(" ").append(std::to_string(wait.ns));
      }
    }
  }
  return out;
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size == 0) return 0;
  const std::string_view text = flatline::fuzz::text_of(data + 1, size - 1);
  const std::string whole = outcome_of(text, size);
  expect(outcome_of(text, 1 + data[0] % 16) == whole, "it does not matter where bytes are cut",
         whole);
  return 0;
}
