// Selects the rows of a log or a table that report heartbeats.

#include "trace/heartbeats/heartbeat_rows.hpp"

#include <algorithm>

#include "trace/alarms/alarm_guess.hpp"
#include "trace/heartbeats/phrase.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/table/cells.hpp"
#include "trace/table/columns.hpp"
#include "trace/text/vocabulary.hpp"

namespace flatline::trace {
namespace {

const WordList kFillers("remark filler");

bool is_prose(std::string_view remark) {
  std::vector<Word> words;
  split_words(remark, words);
  const auto counts = [](const Word& word) { return !kFillers.has(word.text); };
  return std::ranges::count_if(words, counts) > 2;
}

// Without a phrase the text is a remark, and only one that denies the heartbeat leaves its row out.
class HeartbeatRows : public FieldRows {
 public:
  HeartbeatRows(std::unique_ptr<FieldRows> rows, std::size_t text, std::optional<Phrase> phrase)
      : rows_(std::move(rows)), text_(text), phrase_(std::move(phrase)) {
    columns_ = rows_->columns();
    columns_.resize(rows_->width());
    if (phrase_) columns_.insert(columns_.end(), phrase_->names().begin(), phrase_->names().end());
    width_ = columns_.size();
    first_line_ = rows_->first_line();
    const auto reports = [&](const auto& row) {
      return !phrase_ && tells_of_heartbeat(row[text_]);
    };
    do_remarks_report_ =
        std::ranges::count_if(rows_->sample(), reports) * 2 > std::ssize(rows_->sample());
    for (const std::vector<std::string>& row : rows_->sample()) {
      fields_.clear();
      if (!is_heartbeat(row[text_])) continue;
      sample_.push_back(row);
      sample_.back().insert(sample_.back().end(), fields_.begin(), fields_.end());
    }
  }

  Result<std::span<const std::string_view>> next_row() override {
    while (true) {
      Result<std::span<const std::string_view>> row = rows_->next_row();
      header_above_ = rows_->header_above();
      if (!row || row.value().empty()) return row;
      fields_.assign(row.value().begin(), row.value().end());
      failure_text_.reset();
      if (is_heartbeat(fields_[text_])) return std::span<const std::string_view>(fields_);
      const std::string_view text = fields_[text_];
      const bool is_failure = tells_of_failure(text);
      if (keeps_failures_ && (is_bad_result(text) || (is_failure && speaks_of_heartbeats(text)))) {
        failure_text_ = text_;
        fields_.resize(width_);
        return std::span<const std::string_view>(fields_);
      }
      ++left_out_;
      OtherWords& same = is_failure ? failures_ : other_words_;
      if ((is_failure ||
           (!phrase_ || phrase_->speaks() ? tells_of_heartbeat(text) : tells_of_life(text))) &&
          same.count++ == 0)
        same.first_line = line();
    }
  }
  void keep_failures(std::optional<std::size_t> sender) override {
    keeps_failures_ = sender.value_or(0) < rows_->width();
  }
  [[nodiscard]] std::string syntax_doubt() const override { return rows_->syntax_doubt(); }
  [[nodiscard]] bool by_commas() const override { return rows_->by_commas(); }
  [[nodiscard]] std::string_view container() const override { return rows_->container(); }
  [[nodiscard]] const LineReader& lines() const override { return rows_->lines(); }
  [[nodiscard]] std::int64_t left_out() const override { return rows_->left_out() + left_out_; }

 private:
  // Appends the variable parts of the phrase to the fields.
  bool is_heartbeat(std::string_view text) {
    if (phrase_) return phrase_->match(text, fields_);
    if (is_bad_result(text)) return false;
    if (!speaks_of_heartbeats(text)) return true;
    // Longer prose is about something else, unless most remarks report their heartbeat.
    if (tells_of_failure(text)) return !do_remarks_report_ && is_prose(text);
    return !tells_of_other_heartbeat(text) || is_prose(text);
  }

  std::unique_ptr<FieldRows> rows_;
  std::size_t text_;
  std::optional<Phrase> phrase_;
  bool keeps_failures_ = false, do_remarks_report_ = false;
  std::vector<std::string_view> fields_;
};

// So few cells do not decide what a table is.
constexpr std::size_t kFewCells = 2;

std::size_t cells_with(const FieldRows& rows, std::size_t column, bool (*holds)(std::string_view)) {
  return static_cast<std::size_t>(
      std::ranges::count_if(rows.sample(), [&](const auto& row) { return holds(row[column]); }));
}

bool is_mostly_blank(const FieldRows& rows, std::size_t column) {
  return cells_with(rows, column, is_blank_cell) * 2 > rows.sample().size();
}

// Whether the column is free text that people add to rows. Its name shows that, or that it seldom
// mentions heartbeats and does not mark rows as such. In a log, other texts are other messages.
bool holds_remarks(const FieldRows& rows, std::size_t column, bool is_log) {
  const std::string name = rows.name_of(column);
  if (rank_of(name, Meaning::remark)) return true;
  const auto marks = [](std::string_view text) {
    return tells_of_heartbeat(text) || tells_of_other_heartbeat(text);
  };
  if (rank_of(name, Meaning::text)) return false;
  const bool is_sparse = is_mostly_blank(rows, column);
  if (is_sparse && rank_of(name, Meaning::reason)) return true;
  return (!is_log || is_sparse) &&
         cells_with(rows, column, speaks_of_heartbeats) * 2 < rows.sample().size() &&
         cells_with(rows, column, marks) <= kFewCells;
}

// The text column that shows which rows are heartbeats: the one that mentions heartbeats most
// often, else the one with a name such as "message", else remarks that mention them.
std::optional<std::size_t> column_of_texts(const FieldRows& rows, bool is_log) {
  std::optional<std::size_t> best, remark;
  std::size_t most = 0, most_remarks = 0;
  for (std::size_t i = 0; i < rows.width(); ++i) {
    // Skip senders and times: "hb-3" may be the name of a host.
    const std::string name = i < rows.columns().size() ? rows.columns()[i] : "";
    if (rank_of(name, Meaning::sender) || rank_of(name, Meaning::arrival)) continue;
    const std::size_t count = cells_with(rows, i, speaks_of_heartbeats);
    if (count > 0 && holds_remarks(rows, i, is_log)) {
      if (count > most_remarks) remark = i;
      most_remarks = std::max(most_remarks, count);
      continue;
    }
    if (count > most) best = i;
    most = std::max(most, count);
  }
  if (most <= kFewCells && most * 10 < rows.sample().size()) best.reset();
  if (!best && is_log) best = Columns(rows).named(Meaning::text, [](std::size_t) { return true; });
  return best ? best : remark;
}

// The reasons to doubt that these lines of a log are heartbeats.
RowGuess guess_of(const Phrase& phrase, std::span<const std::string_view> texts) {
  RowGuess out;
  const std::string text = phrase.text(), usual = "; the most usual have \"" + text + "\"";
  out.form = text;
  if (phrase.passes_over_others()) {
    out.why = "few lines speak of heartbeats" + usual;
    out.doubt = "Other lines speak of heartbeats, but they are fewer, and they are left out.";
  } else if (phrase.is_failure()) {
    out.doubt = "The lines that are taken for heartbeats seem to tell of a failure.";
  } else if (!phrase.speaks()) {
    out.why = "no line speaks of heartbeats" + usual;
    const auto alive = static_cast<std::size_t>(std::ranges::count_if(texts, tells_of_life));
    if (alive * 2 < phrase.count() && text.find_first_not_of("* -:|") != std::string::npos)
      out.doubt = "Nothing but their regular times says that these lines are heartbeats.";
  } else if (phrase.count() * 10 < texts.size()) {
    out.why = "few lines speak of heartbeats" + usual;
  }
  return out;
}

// Tells a log of alarms from the log of a shell loop. A loop repeats its failure line during an
// outage, and a log of alarms has one such line for each alarm.
bool has_many_alarms(std::span<const std::string_view> texts, const std::optional<Phrase>& phrase) {
  std::size_t downs = 0, runs = 0;
  bool was_down = false;
  for (const std::string_view text : texts) {
    const bool is_down = says_down(text) && !tells_of_heartbeat(text);
    downs += is_down ? 1 : 0;
    runs += is_down && !was_down ? 1 : 0;
    was_down = is_down;
  }
  const bool is_loop = phrase && !says_down(phrase->text()) && !tells_of_failure(phrase->text()) &&
                       runs * 3 <= std::min(downs, phrase->count());
  return downs * 4 >= texts.size() && !is_loop;
}

}  // namespace

Result<std::unique_ptr<FieldRows>> heartbeats_among(std::unique_ptr<FieldRows> rows, bool is_log) {
  const std::optional<std::size_t> column = column_of_texts(*rows, is_log);
  if (!column) return rows;
  std::vector<std::string_view> texts;
  for (const std::vector<std::string>& row : rows->sample()) texts.emplace_back(row[*column]);
  if (texts.empty()) return rows;
  std::optional<Phrase> phrase = Phrase::learn(texts);
  // Remarks choose the rows only if nothing else names the sender.
  if (holds_remarks(*rows, *column, is_log) &&
      (!phrase || phrase->names().empty() || phrase->count() * 2 < texts.size() ||
       Columns(*rows).named(Meaning::sender, [](std::size_t) { return true; })))
    return std::unique_ptr<FieldRows>(
        std::make_unique<HeartbeatRows>(std::move(rows), *column, std::nullopt));
  if (is_log && has_many_alarms(texts, phrase)) {
    return rows->header_problem(
        *column, "many lines say that something is down, which is no heartbeat",
        "--down PATTERN and --up PATTERN to read them as alarms: --down \"{node} is DOWN\"");
  }
  if (!phrase) {
    return rows->no_heartbeats(
        "which lines tell of heartbeats is not clear, since next to none speaks of one and they "
        "differ");
  }
  RowGuess guess;
  if (is_log || phrase->count() < texts.size()) guess = guess_of(*phrase, texts);
  if (guess.doubt.empty()) guess.doubt = rows->guess().doubt;
  // The rows of a table need not be as regular as the lines of a log.
  if (!is_log) guess.why.clear();
  if (const std::string name = rows->name_of(*column);
      !is_log && !rank_of(name, Meaning::text) && is_mostly_blank(*rows, *column)) {
    guess.doubt = "Most rows are left out because " + name +
                  " is blank there. If they are heartbeats too, name that column \"note\".";
  }
  std::unique_ptr<FieldRows> chosen =
      std::make_unique<HeartbeatRows>(std::move(rows), *column, std::move(phrase));
  chosen->set_guess(std::move(guess));
  return chosen;
}

}  // namespace flatline::trace
