// Logs of HdrHistogram. The input is what lies inside base64 and zlib, where no mutation would get
// by itself: the header of a histogram and its counts.

#include "logs/trace/hdr_encoder.hpp"
#include "support/fuzz.hpp"
#include "trace/pauses/pauses.hpp"

using namespace flatline;
using namespace flatline::fuzz;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string histogram = test::HdrEncoder::base64_of(fuzz::text_of(data, size));
  for (const std::string mark : {"#[Logged with jHiccup version 2]\n", ""}) {
    const MemoryFile file(mark + "#[Histogram log format version 1.3]\n1,1.0,50," + histogram +
                          "\n2,1.0,50," + histogram + "\n");
    trace::PauseOptions options;
    options.unit = "ns";
    // Half a day of values at each millisecond takes the sanitizers too long.
    if (!mark.empty()) options.resolution = milliseconds(100);
    const auto log = trace::read_pauses({file.path()}, options);
    if (!log) {
      expect_words(log.problems());
      continue;
    }
    for (const trace::Pause& pause : log.value().pauses)
      expect(pause.length_ns > log.value().threshold.ns, "only what is longer is taken");
  }
  return 0;
}
