#include "sweep/tables.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <numeric>
#include <optional>

#include "base/digits.hpp"
#include "base/text.hpp"
#include "qos/measures.hpp"
#include "results/counted_mark.hpp"
#include "results/one_off_columns.hpp"
#include "results/row_cells.hpp"
#include "results/sha256.hpp"
#include "sweep/axes.hpp"
#include "sweep/long_times.hpp"
#include "sweep/rows.hpp"
#include "sweep/slice.hpp"
#include "sweep/world_rows.hpp"

namespace flatline::sweep {
namespace {

// Parts without detection.csv have numbers of their own, so that a run that needs it does them
// again.
constexpr std::uint64_t kWithoutDetection = std::uint64_t{1} << 48;

constexpr const char* kDetectionHeader =
    "cell,label,state,detection_time_ns,cumulative_ns,total_ns";
constexpr const char* kMistakesHeader =
    "cell,label,state,monitored,monitor,start,end,cause,replication";

// The texts of a part in one file: their lengths, a line break, the texts. That of detection.csv is
// by far the longest, so the others join it in its own memory.
std::string pack(results::TablePiece part) {
  auto& [cells, detection, mistakes] = part;
  detection.insert(0, std::to_string(cells.size()) + " " + std::to_string(detection.size()) + " " +
                          std::to_string(mistakes.size()) + "\n" + cells);
  detection += mistakes;
  return std::move(detection);
}

std::optional<results::TablePiece> unpack(std::string bytes) {
  std::array<std::string_view, results::kTables.size()> texts;
  std::size_t text = bytes.find('\n') + 1, at = 0;
  if (text == 0) return std::nullopt;
  for (std::string_view& out : texts) {
    const std::size_t end = bytes.find_first_of(" \n", at);
    const auto length = parse_count(std::string_view(bytes).substr(at, end - at));
    if (!length.ok() || static_cast<std::size_t>(length.value()) > bytes.size() - text)
      return std::nullopt;
    out = std::string_view(bytes).substr(text, static_cast<std::size_t>(length.value()));
    text += out.size();
    at = end + 1;
  }
  const auto [cells, detection, mistakes] = texts;
  results::TablePiece part{std::string(cells), {}, std::string(mistakes)};
  bytes.erase(0, static_cast<std::size_t>(detection.data() - bytes.data()));
  bytes.resize(detection.size());
  part[1] = std::move(bytes);
  return part;
}

// Whether the first of these rows has a field for each column.
bool fits(const std::string& header, const std::string& rows) {
  return results::read_csv(header + rows.substr(0, rows.find('\n') + 1)).ok();
}

// The measures that were added after edition 10 stand last, so that earlier columns keep their
// places.
bool is_added(const std::string& column, std::uint64_t after_edition = 10) {
  static_assert(results::kEdition == 20, "name the measures that the new edition adds");
  if (column.starts_with(results::kCountedRate) || column.starts_with(results::kWorstGroup))
    return after_edition < results::kFirstWithOneTable;
  if (column == "never_trusted_nodes") return after_edition < 13;
  if (column.starts_with("no_leader_share")) return after_edition < 12;
  return after_edition < 11 && (column.find("lasting_mistake_share") != std::string::npos ||
                                column == "unforeseen_crashes");
}

// Gives a row all its cells, and moves the added ones to its end. `added` has their places.
template <typename Cell>
void put_in_order(std::vector<Cell>& row, std::size_t columns,
                  const std::vector<std::size_t>& added) {
  row.resize(columns);
  for (std::size_t i = 0; i < added.size(); ++i) {
    const auto from = row.begin() + static_cast<std::ptrdiff_t>(added[i] - i);
    std::rotate(from, from + 1, row.end());
  }
}

std::vector<std::size_t> added_in(const std::vector<std::string>& columns) {
  std::vector<std::size_t> places;
  for (std::size_t c = 0; c < columns.size(); ++c) {
    if (is_added(columns[c])) places.push_back(c);
  }
  return places;
}

results::RowLayout layout_of(const Plan& plan, std::uint64_t edition = results::kEdition) {
  return {.has_groups = plan.has_groups,
          .has_estimate = plan.base.down_to &&
                          (edition >= results::kFirstWithOneTable || !plan.estimates_by_itself),
          .has_one_offs = edition >= results::kFirstWithOneOffs && summary_of(plan).has_one_offs};
}

// In the order in which the cells of a row are made.
std::vector<std::string> columns_of_cells(const Plan& plan,
                                          std::uint64_t edition = results::kEdition) {
  std::vector<std::string> columns = parameter_columns(plan);
  add_columns(layout_of(plan, edition), columns);
  return columns;
}

// The first lines of the tables.
results::TablePiece headers(const std::vector<std::string>& columns) {
  return {results::write_csv({columns, {}}), std::string(kDetectionHeader) + "\n",
          std::string(kMistakesHeader) + "\n"};
}

// What names a row in the tables beside cells.csv.
std::string row_key(const std::vector<results::Cell>& row) {
  return results::cell_text(row[0]) + "," + results::csv_field(std::get<std::string>(row[2])) +
         "," + std::get<std::string>(row[3]) + ",";
}

// Adds the lines of a row to detection.csv. All its points have the same total. A tally's sums of
// nanoseconds over many pairs may pass 63 bits; as text they stay exact.
void append_detection(std::string& csv, const std::string& key,
                      const std::vector<qos::DetectionPoint>& points) {
  if (points.empty()) return;
  std::array<char, kRoomForWhole> total{};
  const auto total_length =
      static_cast<std::size_t>(write_whole(total.data(), points.front().total_ns) - total.data());
  // Copies of a fixed length are quicker. The rest of the line overwrites what is too much.
  constexpr std::size_t kAtOnce = 32;
  const std::string padded_key = key + std::string(kAtOnce, ' ');
  const std::size_t begin = csv.size();
  csv.resize(begin + points.size() * (key.size() + 3 * (kRoomForWhole + 1)));
  char* out = csv.data() + begin;
  for (const qos::DetectionPoint& point : points) {
    for (std::size_t at = 0; at < key.size(); at += kAtOnce)
      std::memcpy(out + at, padded_key.data() + at, kAtOnce);
    out = write_whole(out + key.size(), point.detection_time_ns);
    *out++ = ',';
    out = write_whole(out, point.cumulative_ns);
    *out++ = ',';
    std::memcpy(out, total.data(), total.size());
    out += total_length;
    *out++ = '\n';
  }
  csv.resize(static_cast<std::size_t>(out - csv.data()));
}

// How many mistakes of each row are listed, so that there are `room` in all if there are so many:
// the rows that have few list all, the others as many each, and the first of them one more.
std::vector<std::size_t> listed(const std::vector<std::vector<qos::Mistake>>& mistakes,
                                std::size_t room) {
  std::vector<std::size_t> order(mistakes.size()), counts(mistakes.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    return mistakes[a].size() < mistakes[b].size();
  });
  for (std::size_t i = 0; i < order.size(); ++i) {
    const std::size_t rows = order.size() - i;
    counts[order[i]] = std::min(mistakes[order[i]].size(), (room + rows - 1) / rows);
    room -= counts[order[i]];
  }
  return counts;
}

// mistakes.csv of these rows, without its header; times in seconds.
std::string mistakes_of(const Plan& plan, const world::Cluster& cluster,
                        const std::vector<sim::JudgedRow>& judged,
                        const std::vector<std::string>& keys, const qos::Tally& tally) {
  std::vector<std::vector<qos::Mistake>> mistakes;
  for (const sim::JudgedRow& row : judged) mistakes.push_back(tally.first_mistakes.of(row.tallied));
  const std::size_t room = std::max<std::size_t>(1, sim::kMistakesListed / plan.worlds.size());
  const std::vector<std::size_t> counts = listed(mistakes, room);
  const auto seconds = [](SimInstant t) {
    return format_number(static_cast<double>(t.ns) * 1e-9, 12);
  };
  std::string csv;
  for (std::size_t r = 0; r < mistakes.size(); ++r) {
    for (std::size_t i = 0; i < counts[r]; ++i) {
      const qos::Mistake& m = mistakes[r][i];
      csv += keys[r] + cluster.name(m.monitored) + "," + cluster.name(m.monitor) + "," +
             seconds(m.start) + "," + seconds(m.end) + "," + std::string(qos::name_of(m.cause)) +
             "," + std::to_string(m.replication) + "\n";
    }
  }
  return csv;
}

// Calls use(cells, distribution of so many `points`) for each row of a world.
template <typename Use>
void for_each_line(const Plan& plan, const World& world, const Measured& measured,
                   std::size_t points, const Use& use) {
  const results::RowLayout layout = layout_of(plan);
  const std::vector<std::string> columns = columns_of_cells(plan);
  const std::vector<std::size_t> added = added_in(columns);
  for_each_row(plan, world, measured, points, [&](auto& row, auto& name, const auto& distribution) {
    std::vector<results::Cell> cells = std::move(name);
    cells.reserve(columns.size());
    add_cells(layout, row, cells);
    put_in_order(cells, columns.size(), added);
    use(cells, distribution);
  });
}

}  // namespace

results::TablePiece piece_of(const Plan& plan, const World& world, const Measured& measured) {
  const std::vector<sim::JudgedRow> judged = judged_rows(world);
  const std::size_t points = plan.with_detection ? kDetectionPoints : 0;
  std::vector<std::string> keys;
  std::string cells, detection;
  // Growing would copy it several times, and leave holes in memory. Room that stays empty is free.
  constexpr std::size_t kUsualLine = 72;
  detection.reserve((judged.size() + 2) * 2 * points * kUsualLine);
  for_each_line(plan, world, measured, points, [&](const auto& row, const auto& distribution) {
    results::append_csv_row(cells, row);
    append_detection(detection, keys.emplace_back(row_key(row)), distribution);
  });
  return {std::move(cells), std::move(detection),
          mistakes_of(plan, world.scenario.world.cluster, judged, keys, measured.count.tally)};
}

std::vector<std::string> cell_columns(const Plan& plan) {
  std::vector<std::string> columns = columns_of_cells(plan);
  put_in_order(columns, columns.size(), added_in(columns));
  return columns;
}

results::Table cells_with(const Plan& plan, const World& world, const Measured& measured) {
  results::Table table{cell_columns(plan), {}};
  for_each_line(plan, world, measured, 0,
                [&](auto& row, const auto&) { table.rows.push_back(std::move(row)); });
  return table;
}

results::FinishedFiles files_of(const Plan& plan, const World& world, const qos::Tally& tally,
                                const std::vector<sim::TimelineEntry>& timeline) {
  results::FinishedFiles files;
  files.tables = [&plan, &world, &tally,
                  next = 0]() mutable -> Result<std::optional<results::TablePiece>> {
    ++next;
    if (next == 1) return std::optional(headers(cell_columns(plan)));
    if (next == 2) return std::optional(piece_of(plan, world, {{{}, tally}}));
    return std::optional<results::TablePiece>();
  };
  files.timeline = timeline_csv(world, timeline);
  files.with_detection = plan.with_detection;
  files.scenario = plan.resolved;
  return files;
}

namespace {

results::FinishedFiles files_of_parts(const Plan& plan, const results::ResultsFolder& folder,
                                      const std::vector<std::size_t>& missing,
                                      const std::vector<std::string>& columns) {
  results::FinishedFiles files;
  files.tables = [&plan, &folder, missing, begun = false, header = headers(columns),
                  next = std::size_t{0}]() mutable -> Result<std::optional<results::TablePiece>> {
    if (!begun) {
      begun = true;
      return std::optional(header);
    }
    while (std::binary_search(missing.begin(), missing.end(), next)) ++next;
    if (next == plan.worlds.size()) return std::optional<results::TablePiece>();
    auto bytes = folder.read_part(stored_part(folder, plan, next).value_or(next));
    ++next;
    if (!bytes.ok()) return bytes.problems();
    auto part = unpack(std::move(bytes).value());
    if (!part || !fits(header.front(), part->front()))
      return Problem{folder.path(), 0, {}, "a part has other columns than today's", {}, {}};
    return std::optional(std::move(part));
  };
  files.timeline = std::string(kTimelineHeader) + "\n";
  files.with_detection = plan.with_detection;
  files.scenario = plan.resolved;
  return files;
}

}  // namespace

results::FinishedFiles files_of_edition(std::uint64_t edition, const Plan& plan,
                                        const results::ResultsFolder& folder,
                                        const std::vector<std::size_t>& missing) {
  std::vector<std::string> columns = columns_of_cells(plan, edition);
  std::erase_if(columns, [&](const std::string& column) { return is_added(column, edition); });
  put_in_order(columns, columns.size(), added_in(columns));
  return files_of_parts(plan, folder, missing, columns);
}

std::optional<std::uint64_t> stored_part(const results::ResultsFolder& folder, const Plan& plan,
                                         std::size_t w) {
  if (folder.has_part(w)) return w;
  if (!plan.with_detection && folder.has_part(kWithoutDetection + w)) return kWithoutDetection + w;
  return std::nullopt;
}

bool lacks_detection(const Plan& plan, const results::ResultsFolder& folder) {
  for (std::size_t w = 0; w < plan.worlds.size(); ++w) {
    if (!folder.has_part(w) && folder.has_part(kWithoutDetection + w)) return true;
  }
  return false;
}

Result<std::monostate> store_part(const results::ResultsFolder& folder, const Plan& plan,
                                  std::size_t w, results::TablePiece rows) {
  return folder.write_part(plan.with_detection ? w : kWithoutDetection + w, pack(std::move(rows)));
}

void tabulate(const Plan& plan, const Slice& slice) {
  // Hashing is what a part costs, when it is kept and when it goes into the tables.
  results::Sha256 hash;
  const std::string part = pack(piece_of(plan, slice.world, {{{}, slice.tally}}));
  for (int times = 0; times < 2; ++times) hash.update(part);
}

results::Table cells_table(const Plan& plan, const World& world, const qos::Tally& tally) {
  Measured measured{{{}, tally}};
  Budget unlimited;
  const Want times{.one_offs = false, .rates = false, .groups = false, .worlds = plan.worlds.size()};
  measure(world, times, measured, unlimited, {}).value();
  return cells_with(plan, world, measured);
}

std::string cells_csv(const Plan& plan, const std::vector<results::TablePiece>& worlds) {
  std::string csv = headers(cell_columns(plan)).front();
  for (const results::TablePiece& world : worlds) csv += world.front();
  return csv;
}

}  // namespace flatline::sweep
