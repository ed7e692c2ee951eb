#include "report/text/text.hpp"

#include <algorithm>

#include "report/text/fitted_rows.hpp"
#include "sample.hpp"
#include "support/catch.hpp"

using namespace flatline;
using namespace flatline::report;

namespace {

flatline::Result<std::string> text_of(const results::TableLots& lots) {
  std::string text;
  const auto done = print_rows_of(
      {lots, {}, {}}, [&](std::string_view piece) { text += piece; }, TableStyle::plain);
  if (!done) return done.problems();
  return text;
}

flatline::Result<std::string> text_table(const flatline::results::Table& table) {
  return text_of([&](const results::UseLot& use) { return use(table); });
}

}  // namespace

TEST_CASE("the text table shows what varies, units and intervals") {
  const auto text = text_table(sample::table(sample::cells_csv()));
  REQUIRE(text.ok());
  const std::string& t = text.value();
  CHECK(t.substr(0, t.find('\n')).find("detector") == 0);
  CHECK(t.find("interval 500 ms, timeout 2 s") != std::string::npos);
  CHECK(t.find("restart_on") == std::string::npos);
  CHECK(t.find("1.500 s [1.470, 1.530]") != std::string::npos);
  // Per node and month: 720 times what the file says of an hour.
  CHECK(t.find("none seen, < 0.266") != std::string::npos);
  CHECK(t.find("28.8 [14.4, 57.6]") != std::string::npos);
}

TEST_CASE("ways to watch that one detector judges go by their own names") {
  flatline::results::Table table{
      {"cell", "kind", "label", "state", "watch", "detection_time_mean_s"},
      {{std::int64_t{0}, "fixed_timeout", "fixed_timeout", "suspected", "push interval=1s", 4.5},
       {std::int64_t{1}, "fixed_timeout", "fixed_timeout", "suspected", "ring interval=1s", 4.6},
       {std::int64_t{2}, "memberlist", "memberlist", "suspected", "memberlist", 9.0}}};
  const std::string text = text_table(table).value();
  for (const char* row :
       {"\npush, fixed_timeout  interval=1s ", "\nring, fixed_timeout  interval=1s ",
        "\nmemberlist           defaults "})
    CHECK(text.find(row) != std::string::npos);
}

TEST_CASE("the lines of the text table end at the same place") {
  const std::string t = text_table(sample::table(sample::cells_csv())).value();
  const std::size_t width = t.find('\n');
  std::size_t lines = 0;
  for (std::size_t at = 0; at < t.size(); at = t.find('\n', at) + 1, ++lines) {
    CHECK(t.find('\n', at) - at == width);
  }
  CHECK(lines == 12);  // ten rows below a heading of two lines
}

TEST_CASE("what concerns several nodes, or a target, has a column only where there is one") {
  flatline::results::Table table = sample::table(sample::cells_csv());
  const std::string plain = text_table(table).value();
  CHECK(plain.find("cluster") == std::string::npos);
  CHECK(plain.find("targets") == std::string::npos);
  table.columns.insert(table.columns.end(), {"false_alarms_per_cluster_week",
                                             "false_alarms_per_cluster_week_hi", "targets"});
  for (auto& row : table.rows) row.insert(row.end(), {12345.0, 20000.0, std::string("met")});
  table.rows[1].back() = std::string("beyond_evidence");
  table.rows[2].back() = {};
  const std::string more = text_table(table).value();
  CHECK(more.find("cluster") != std::string::npos);
  CHECK(more.find("12,345") != std::string::npos);
  CHECK(more.find("\nmet ") != std::string::npos);
  CHECK(more.find("\nbeyond the evidence ") != std::string::npos);
  CHECK(more.find("\n- ") != std::string::npos);
}

TEST_CASE("the setting column is absent if nothing varies") {
  std::string csv = sample::cells_csv();
  std::size_t end = csv.find('\n', csv.find('\n') + 1);
  csv.resize(end + 1);
  const std::string t = text_table(sample::table(csv)).value();
  CHECK(t.find("setting") == std::string::npos);
  CHECK(t.find("1.500 s") != std::string::npos);
}

TEST_CASE("a label cannot send escape sequences to the terminal") {
  flatline::results::Table table = sample::table(sample::cells_csv());
  table.rows[0][2] = std::string("\x1b[2Jx\ny");
  const std::string t = text_table(table).value();
  CHECK(t.find('\x1b') == std::string::npos);
  CHECK(t.find("?[2Jx?y") != std::string::npos);
}

TEST_CASE("a table that is not cells.csv is refused with the column's name") {
  const auto text = text_table(sample::table("a,b\n1,2\n"));
  REQUIRE_FALSE(text.ok());
  CHECK(text.problems()[0].pointer == "cell");
  std::string csv = sample::cells_csv();
  csv.replace(csv.find("1.500000"), 8, "soon");
  const auto word = text_table(sample::table(csv));
  REQUIRE_FALSE(word.ok());
  CHECK(word.problems()[0].line == 2);
  CHECK(word.problems()[0].pointer == "detection_time_mean_s");
}

TEST_CASE("a text table printed in lots is that of the whole table") {
  const flatline::results::Table whole = sample::table(sample::cells_csv(true));
  REQUIRE(whole.rows.size() > 3);
  for (const std::size_t most : {1u, 3u}) {
    const results::TableLots lots = [&](const results::UseLot& use) {
      for (std::size_t first = 0; first < whole.rows.size(); first += most) {
        flatline::results::Table lot{whole.columns, {}};
        for (std::size_t r = first; r < std::min(first + most, whole.rows.size()); ++r)
          lot.rows.push_back(whole.rows[r]);
        if (auto done = use(lot); !done.ok()) return done;
      }
      return flatline::Result<std::monostate>(std::monostate{});
    };
    const std::string text = text_of(lots).value();
    CHECK(text == text_table(whole).value());
  }
}

TEST_CASE("a text table is the same whether it waits in memory or is read once more") {
  const flatline::results::Table lot = sample::table(sample::cells_csv(true));
  const std::string once = text_table(lot).value();
  const auto printed = [&](std::size_t times, int expected_passes) {
    int passes = 0;
    const results::TableLots lots = [&](const results::UseLot& use) {
      ++passes;
      for (std::size_t i = 1; i < times; ++i) REQUIRE(use(lot).ok());
      return use(lot);
    };
    const std::string text = text_of(lots).value();
    CHECK(passes == expected_passes);
    return text;
  };
  // The rows come once more where the second lot begins.
  const std::string twice = printed(2, 2);
  const auto end = static_cast<std::size_t>(
      std::mismatch(once.begin(), once.end(), twice.begin(), twice.end()).first - once.begin());
  const std::string rows = twice.substr(end, twice.size() - once.size());
  const std::size_t times = 12'000 / lot.rows.size() + 2;
  std::string expected = once.substr(0, end);
  for (std::size_t i = 1; i < times; ++i) expected += rows;
  CHECK(printed(times, 3) == expected + once.substr(end));
}
