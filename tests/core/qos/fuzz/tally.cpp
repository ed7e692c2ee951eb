// What a world that is not finished has come to, as a results folder keeps it.

#include "qos/tally_bytes.hpp"
#include "support/fuzz.hpp"

using namespace flatline;
using namespace flatline::fuzz;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto tally = qos::tally_of(fuzz::text_of(data, size));
  if (!tally) return 0;
  const std::string bytes = qos::to_bytes(*tally);
  const auto again = qos::tally_of(bytes);
  expect(again.has_value(), "a tally reads as written");
  expect(qos::to_bytes(*again) == bytes, "equal tallies give equal bytes");
  return 0;
}
