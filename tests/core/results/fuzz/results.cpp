// The files of a results folder: parts of a run that goes on, tables, the manifest.

#include <map>

#include "results/part_log.hpp"
#include "results/store.hpp"
#include "results/table.hpp"
#include "support/fuzz.hpp"

using namespace flatline;
using namespace flatline::fuzz;
using namespace flatline::results;

namespace {

void check_parts(std::string_view bytes) {
  const MemoryFile file(bytes);
  const std::string plan = "plan";
  std::map<PartLog::Name, std::string> found;
  {
    const auto before = PartLog::look(file.path(), plan);
    expect(before != nullptr && !PartLog::is_at_work(file.path()), "who looks can count");
    PartLog::owner(file.path());
    const auto log = PartLog::open(file.path(), plan);
    expect(log.ok() && log.value() != nullptr, "damage is left out, not refused");
    log.value()->for_each([&](Kept kept, std::uint64_t number) {
      const auto part = log.value()->read(kept, number);
      expect(part.ok(), "a part is whole");
      expect(before->has(kept, number), "who looks sees the same");
      found[{number, kept}] = part.value();
    });
    expect(log.value()->add(Kept::whole, 5, "new").ok(), "a part can be added");
    found[{5, Kept::whole}] = "new";
  }
  const auto after = PartLog::open(file.path(), plan);
  expect(after.ok() && after.value() != nullptr, "the file can be opened again");
  expect(after.value()->count(Kept::whole) + after.value()->count(Kept::begun) == found.size(),
         "nothing is lost or made up");
  for (const auto& [name, part] : found) {
    const auto again = after.value()->read(name.second, name.first);
    expect(again.ok() && again.value() == part, "what was kept is found again", part);
  }
}

void check_table(std::string_view text) {
  const auto table = read_csv(text);
  if (!table) {
    expect_words(table.problems());
    for (const Problem& problem : table.problems())
      expect(problem.line >= 1, "a problem names its line", problem.text());
    return;
  }
  const std::string written = write_csv(table.value());
  const auto again = read_csv(written);
  expect(again.ok() && again.value().columns == table.value().columns &&
             write_csv(again.value()) == written,
         "a table reads as written", written);
  to_json(table.value());
  // In lots of two rows there are as many, and the same.
  const MemoryFile file(text);
  Table rows;
  const auto done = read_csv_lots(file.path(), 2, [&](const Table& lot) -> Result<std::monostate> {
    rows.columns = lot.columns;
    rows.rows.insert(rows.rows.end(), lot.rows.begin(), lot.rows.end());
    return std::monostate{};
  });
  expect(done.ok() && write_csv(rows) == written, "lots make the same table", written);
}

void check_manifest(std::string_view text) {
  const auto manifest = manifest_from_json(text);
  if (!manifest) return expect_words(manifest.problems());
  const auto again = manifest_from_json(to_json(manifest.value()));
  expect(again.ok() && again.value() == manifest.value(), "a manifest reads as written", text);
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes = fuzz::text_of(data, size);
  check_parts(bytes);
  check_table(bytes);
  check_manifest(bytes);
  return 0;
}
