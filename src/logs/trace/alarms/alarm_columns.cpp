// Finds the columns of a table of outages, or of a table of state changes.

#include "trace/alarms/alarm_rows.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/time/local_decimal.hpp"

namespace flatline::trace {
namespace {

const WordList kDownStates("state down"), kUpStates("state up");
const WordList kRestartedStates("state restarted"), kLeavingStates("state leaves");

class AlarmColumnFinder {
 public:
  AlarmColumnFinder(const Columns& all, bool are_objects) : all_(all), are_objects_(are_objects) {}
  std::optional<AlarmColumns> run();

 private:
  [[nodiscard]] std::size_t rows() const { return all_.sample().size(); }
  [[nodiscard]] std::size_t rows_with(std::size_t column, Sign sign) const {
    return all_.count(column, [&](std::string_view cell) { return sign_of_state(cell) == sign; });
  }
  // A few rows of a table of state changes may hold something other than a state.
  [[nodiscard]] bool holds_states(std::size_t column) const {
    const std::size_t known = all_.count(
        column, [](std::string_view cell) { return sign_of_state(cell) || is_bad_result(cell); });
    return known > 0 && known * 4 >= (are_objects_ ? 3 * rows() : 2 * all_[column].given());
  }
  [[nodiscard]] bool holds_state_words(std::size_t column) const {
    const auto is_state = [](std::string_view cell) { return sign_of_state(cell).has_value(); };
    return all_[column].numbers == 0 && all_[column].half(all_.count(column, is_state));
  }
  [[nodiscard]] bool may_be_time(std::size_t column) const {
    const Contents& found = all_[column];
    if (are_objects_) return all_.has_instants(column) && found.given() * 2 >= rows();
    return found.given() == 0 || all_.has_instants(column);
  }
  [[nodiscard]] bool holds_lengths(std::size_t column, Duration least, bool with_unit) const;
  void find_node();
  void find_end(std::size_t begin, bool is_named);
  bool find_outages(std::optional<std::size_t> time);
  bool find_changes(std::size_t time);

  const Columns& all_;
  bool are_objects_;
  AlarmColumns out_;
};

bool AlarmColumnFinder::holds_lengths(std::size_t column, Duration least, bool with_unit) const {
  LengthField field = all_.lengths(column);
  if (!with_unit) field.unit = field.unit.value_or(seconds(1));
  field.clock_unit = seconds(1);
  return all_[column].stamps == 0 &&
         all_[column].half(all_.count(column, [&](std::string_view cell) {
           return length_in(cell, field).value_or(-1) >= least.ns;
         }));
}

void AlarmColumnFinder::find_node() {
  const auto may_name = [&](std::size_t i) {
    return !all_[i].is_stamp() && !holds_state_words(i) &&
           (!are_objects_ || all_[i].given() * 2 >= rows());
  };
  out_.node = all_.named(Meaning::node, may_name);
  if (out_.node || are_objects_) return;
  out_.node = all_.named(Meaning::sender,
                         [&](std::size_t i) { return may_name(i) && all_[i].given() > 0; });
  if (out_.node) return;
  // A column of node names has a value in each row, and its values repeat.
  out_.node = all_.only([&](std::size_t i) {
    const Contents& found = all_[i];
    return may_name(i) && found.given() == rows() && found.numbers + found.days == 0 &&
           found.distinct < rows() && !rank_of(all_.name(i), Meaning::reason) &&
           all_.count(
               i, [](std::string_view cell) { return cell.find(' ') != std::string_view::npos; }) ==
               0 &&
           !holds_lengths(i, {}, true);
  });
}

void AlarmColumnFinder::find_end(std::size_t begin, bool is_named) {
  out_.at = all_.instants(begin);
  const auto end = all_.named(Meaning::end, [&](std::size_t i) {
    // If all alerts are still firing, the column of ends is empty.
    const bool has_none = !are_objects_ && (is_named || all_[i].given() == 0) &&
                          all_[i].numbers == 0 && !holds_states(i) && all_[i].days == 0;
    return i != begin && (all_[i].stamps + all_[i].clocks > 0 || all_.has_instants(i) || has_none);
  });
  if (end) out_.end = all_.instants(*end);
}

bool AlarmColumnFinder::find_outages(std::optional<std::size_t> time) {
  auto begin = all_.named(Meaning::begin, [&](std::size_t i) {
    // A column "down time" with values such as 00:05:00 may hold durations.
    return may_be_time(i) && !(all_[i].clocks > 0 && time && i != time &&
                               surely_holds(all_.name(i), Meaning::length));
  });
  // Accept a column of unreadable times, so that the reader can say what is wrong with them.
  const auto any = [](std::size_t) { return true; };
  if (!begin && !are_objects_ && out_.node && !all_.named(Meaning::arrival, any)) {
    begin = all_.named(Meaning::begin,
                       [&](std::size_t i) { return all_[i].numbers == 0 && !holds_states(i); });
  }
  if (!begin && !time) return false;
  const std::size_t at = begin ? *begin : *time;
  find_end(at, begin.has_value());
  if (out_.end) {
    const auto state =
        all_.named(Meaning::state, [&](std::size_t i) { return holds_state_words(i); });
    const auto has = [&](std::string_view word) {
      return all_.count(*state, [&](std::string_view cell) { return lower_case(cell) == word; }) >
             0;
    };
    out_.state = state;
    out_.has_ups = state && has("up") && has("down");
    return begin || !surely_holds(all_.name(out_.end->column.index), Meaning::state);
  }
  if (are_objects_) return false;
  // A health check also has a duration, but one of less than a second.
  auto length = all_.named(Meaning::length, [&](std::size_t i) {
    if (i == at || all_[i].stamps > 0) return false;
    return begin || (surely_holds(all_.name(i), Meaning::length) &&
                     (all_[i].given() == 0 || holds_lengths(i, seconds(1), false)));
  });
  const auto state = all_.only([&](std::size_t i) { return holds_state_words(i); });
  const bool only_downs = state && rows_with(*state, Sign::down) == rows();
  if (!length && only_downs)
    length =
        all_.only([&](std::size_t i) { return i != at && holds_lengths(i, seconds(1), true); });
  if (!length) return false;
  const auto named_state = all_.named(Meaning::state, any);
  if (!begin && !only_downs && (state || named_state) &&
      (!named_state || !rank_of(all_.name(*named_state), Meaning::reason)))
    return false;
  out_.length = all_.lengths(*length);
  // A table "time,duration" without a node need not be about outages.
  return begin || only_downs || out_.node || column_words(all_.name(*length)).find("duration") != 0;
}

bool AlarmColumnFinder::find_changes(std::size_t time) {
  out_.at = all_.instants(time);
  const auto is_other = [&](std::size_t i) { return i != time && i != out_.node; };
  out_.state = all_.named(Meaning::state, [&](std::size_t i) {
    // In a mesh, "to" holds the numbers of nodes.
    const bool has_nodes =
        column_words(all_.name(i)) == "to" &&
        (all_[i].numbers > rows_with(i, Sign::up) + rows_with(i, Sign::down) ||
         (all_[i].numbers > 0 && out_.node && rank_of(all_.name(*out_.node), Meaning::sender) &&
          !rank_of(all_.name(*out_.node), Meaning::node)));
    return is_other(i) && !has_nodes && (holds_states(i) || (!are_objects_ && rows() == 0));
  });
  if (!out_.state && !are_objects_) {
    const auto flag = all_.named(Meaning::success, [&](std::size_t i) {
      return is_other(i) && holds_states(i) && rows_with(i, Sign::down) > 0;
    });
    // If no header names the state, any numeric column makes this a table of measurements.
    const auto has_numbers = [&](std::size_t i) { return is_other(i) && all_[i].numbers > 0; };
    for (std::size_t i = 0; i < all_.size(); ++i) {
      if (has_numbers(i) && i != flag) return false;
    }
    out_.state = all_.only([&](std::size_t i) {
      return is_other(i) && holds_state_words(i) && all_[i].given() * 2 >= rows();
    });
    if (!out_.state) out_.state = flag;
  }
  if (!out_.state) return false;
  // Beside the values of a metric, a state that never changes is one of its labels.
  const auto value = all_.only([&](std::size_t i) {
    return is_other(i) && i != out_.state && column_words(all_.name(i)) == "value" &&
           holds_states(i);
  });
  if (value && all_[*out_.state].distinct == 1) out_.state = value;
  out_.leaves_values = value && value != out_.state;
  out_.is_sampled = column_words(all_.name(*out_.state)) == "value";
  if (rows_with(*out_.state, Sign::down) > 0) return true;
  // A table that mostly says "ok" has a row for each heartbeat, and holds no alarms.
  return !are_objects_ && all_.count(*out_.state, says_success) * 3 <= rows() * 2;
}

std::optional<AlarmColumns> AlarmColumnFinder::run() {
  find_node();
  auto time = all_.named(Meaning::arrival, [&](std::size_t i) {
    return may_be_time(i) && !rank_of(all_.name(i), Meaning::end) &&
           !(all_[i].stamps == 0 && rank_of(all_.name(i), Meaning::length));
  });
  if (!time) time = all_.only([&](std::size_t i) { return all_[i].half(all_[i].stamps); });
  if (find_outages(time)) {
    // A message such as "web-7 is down" can serve as the name of the node.
    if (!out_.node)
      out_.node = all_.named(
          Meaning::text, [&](std::size_t i) { return column_words(all_.name(i)) == "message"; });
    if (!out_.node && are_objects_) return std::nullopt;
  } else {
    out_.end.reset();
    out_.length.reset();
    if (!time || !out_.node || !find_changes(*time)) return std::nullopt;
  }
  const auto is_free = [&](std::size_t i) { return i != out_.node; };
  out_.zone = all_.named(Meaning::zone, is_free);
  out_.reason = all_.named(Meaning::reason, is_free);
  out_.alert =
      all_.only([&](std::size_t i) { return lower_case(all_.name(i)).ends_with("alertname"); });
  return out_;
}

}  // namespace

std::optional<Sign> sign_of_state(std::string_view cell) {
  if (cell.size() == 1 && (cell[0] == '0' || cell[0] == '1'))
    return cell[0] == '0' ? Sign::down : Sign::up;
  if (cell.empty()) return std::nullopt;
  if (is_digit(cell.front())) {  // "1.0", "0,00", "0e0"
    const Decimal number = read_local_decimal(cell, kSeconds);
    if (number.status != DecimalStatus::good || (number.ns != 0 && number.ns != seconds(1).ns))
      return std::nullopt;
    return number.ns == 0 ? Sign::down : Sign::up;
  }
  // "Alarm updated from OK to ALARM"
  constexpr std::size_t kLongestState = 48;
  const std::size_t to = cell.rfind(" to ");
  if (to != std::string_view::npos && cell.size() <= kLongestState && cell.find("rom ") < to)
    cell.remove_prefix(to + 4);
  cell = cell.substr(0, cell.find_first_of("(["));
  if (kUpStates.has(cell)) return Sign::up;
  if (kDownStates.has(cell)) return Sign::down;
  if (kRestartedStates.has(cell)) return Sign::restarted;
  return kLeavingStates.has(cell) ? std::optional(Sign::leaves) : std::nullopt;
}

std::optional<AlarmColumns> alarm_columns(const Columns& all, bool are_objects) {
  // A wider table has one column for each node.
  constexpr std::size_t kMostColumns = 500;
  if (all.size() > kMostColumns) return std::nullopt;
  return AlarmColumnFinder(all, are_objects).run();
}

}  // namespace flatline::trace
