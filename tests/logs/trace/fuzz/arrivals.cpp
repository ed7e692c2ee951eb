// Traces of heartbeats in every format: tables, recordings, the output of ping and fping.

#include "trace/heartbeats/arrivals.hpp"

#include <zlib.h>

#include <map>
#include <vector>

#include "support/fuzz.hpp"

using namespace flatline;
using namespace flatline::fuzz;

namespace {

struct Read {
  std::vector<trace::Arrival> arrivals;
  std::string problem;  // Without the file's name.
};

Read refused(const Problems& problems, const std::string& path, Read read) {
  expect(problems.size() == 1, "reading ends at the first problem");
  // Options may be wrong without a line.
  expect_words(problems);
  expect(problems[0].file == path, "a problem names its file", problems[0].text());
  read.problem = problems[0].text().substr(path.size());
  return read;
}

Read read_all(std::string_view bytes, const trace::ArrivalOptions& options) {
  const MemoryFile file(bytes);
  Read out;
  auto reader = trace::ArrivalReader::open(file.path(), options);
  if (!reader) return refused(reader.problems(), file.path(), std::move(out));
  std::map<std::size_t, LocalInstant> lasts;
  while (true) {
    const auto next = reader.value().next();
    if (!next) return refused(next.problems(), file.path(), std::move(out));
    if (!next.value()) break;
    const trace::Arrival& arrival = *next.value();
    // Each sender's lines are in order; those of several may stand a little apart.
    const auto [last, is_first] = lasts.emplace(arrival.sender, arrival.at);
    expect(is_first || last->second <= arrival.at, "times go forwards");
    last->second = arrival.at;
    expect(arrival.seq.value_or(0) >= 0 && arrival.skipped >= 0, "numbers count from 0");
    expect(reader.value().line() >= 1, "an arrival has a line");
    out.arrivals.push_back(arrival);
  }
  expect(!out.arrivals.empty(), "a trace that is taken has arrivals");
  for (const trace::Repair& repair : reader.value().facts().repairs)
    expect(repair.count == 0 || (repair.count >= 1 && repair.first_line >= 1),
           "a repair has a place", repair.what);
  return out;
}

std::string gzip(std::string_view bytes) {
  z_stream stream{};
  constexpr int kGzip = 15 + 16;
  expect(deflateInit2(&stream, 1, Z_DEFLATED, kGzip, 8, Z_DEFAULT_STRATEGY) == Z_OK, "zlib begins");
  std::string out(deflateBound(&stream, bytes.size()), '\0');
  std::string in(bytes);
  stream.next_in = reinterpret_cast<Bytef*>(in.data());
  stream.avail_in = static_cast<uInt>(in.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  expect(deflate(&stream, Z_FINISH) == Z_STREAM_END, "zlib ends");
  out.resize(stream.total_out);
  deflateEnd(&stream);
  return out;
}

bool same(const trace::Arrival& a, const trace::Arrival& b) {
  return a.at == b.at && a.seq == b.seq && a.sent == b.sent && a.skipped == b.skipped &&
         a.waited == b.waited;
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes = fuzz::text_of(data, size);
  const Read plain = read_all(bytes, {});
  if (plain.problem.empty() && !bytes.starts_with("\x1f\x8b")) {
    const Read packed = read_all(gzip(bytes), {});
    expect(
        packed.problem.empty() && std::equal(plain.arrivals.begin(), plain.arrivals.end(),
                                             packed.arrivals.begin(), packed.arrivals.end(), same),
        "gzip changes nothing", packed.problem);
  }
  trace::ArrivalOptions options;
  options.column = "1";
  options.unit = "ms";
  // One of the two: opening a file takes longer than reading a small one.
  if (size % 2 == 0) {
    options.send_column = "2";
    options.seq_column = "3";
  }
  read_all(bytes, options);
  return 0;
}
