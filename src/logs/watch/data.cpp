// The scoreboard for scripts and for Prometheus. The text is built directly, because a JSON tree
// for ten thousand senders takes longer to build than their heartbeats take to judge.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "base/utf8.hpp"
#include "scenario/node.hpp"
#include "watch/reports.hpp"

namespace flatline::study {
namespace {

using scenario::in_quotes;

std::string number_or_null(const std::optional<double>& value) {
  return value ? format_number(*value) : "null";
}

std::string seconds_text(Duration time) {
  constexpr int kDigits = 15;
  return format_number(time.seconds(), kDigits);
}

// The start of a JSON object, up to the value of "false_alarms".
std::string json_head(const WatchedCandidate& candidate) {
  std::string out = "{\"detector\":" + in_quotes(candidate.detector);
  for (const auto& [name, value] : candidate.settings)
    out.append(",").append(in_quotes(name)).append(":").append(in_quotes(value));
  return out + ",\"false_alarms\":";
}

void add_senders(std::string& out, const Scoreboard& board, const std::vector<std::string>& heads) {
  for (std::size_t place = 0; place < board.senders().size(); ++place) {
    const Scoreboard::Sender& sender = board.senders()[place];
    out.append(place == 0 ? "{\"name\":" : ",{\"name\":").append(in_quotes(sender.name));
    out.append(",\"arrived\":").append(std::to_string(sender.arrived));
    out.append(",\"longest_silence_s\":").append(seconds_text(sender.longest_silence));
    out.append(",\"silent_s\":").append(seconds_text(board.silent_for(sender)));
    out.append(",\"judged_s\":").append(seconds_text(sender.judged)).append(",\"candidates\":[");
    const std::vector<std::int64_t> alarms = board.alarms_of(place);
    for (std::size_t row = 0; row < alarms.size(); ++row)
      out.append(row == 0 ? "" : ",").append(heads[row]).append(std::to_string(alarms[row])) += '}';
    out += "]}";
  }
}

std::string label_of(std::string name, const std::string& value) {
  std::ranges::replace_if(
      name, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); }, '_');
  name += "=\"";
  for (const char c : valid_utf8(value)) {
    if (c == '\\' || c == '"' || c == '\n') name += '\\';
    name += c == '\n' ? 'n' : c;
  }
  return name + "\"";
}

class MetricsText {
 public:
  void begin(const std::string& name, const char* help) {
    name_ = "flatline_" + name;
    out_ += "# HELP " + name_ + " " + help + "\n# TYPE " + name_ +
            (name.ends_with("_total") ? " counter\n" : " gauge\n");
  }
  void add(const std::string& labels, const std::string& value) {
    out_ += name_;
    if (!labels.empty()) out_.append("{").append(labels).append("}");
    out_.append(" ").append(value).append("\n");
  }
  std::string take() && { return std::move(out_); }

 private:
  std::string out_, name_;
};

void add_of_senders(MetricsText& out, const Scoreboard& board,
                    const std::vector<std::string>& candidates) {
  std::vector<std::string> names;
  names.reserve(board.senders().size());
  for (const Scoreboard::Sender& sender : board.senders())
    names.push_back(label_of("sender", sender.name));
  const auto each = [&](const char* name, const char* help, auto value_of) {
    out.begin(name, help);
    for (std::size_t i = 0; i < names.size(); ++i) out.add(names[i], value_of(board.senders()[i]));
  };
  using SenderRef = const Scoreboard::Sender&;
  each("heartbeats_total", "Heartbeats that have arrived.",
       [](SenderRef one) { return std::to_string(one.arrived); });
  each("judged_seconds_total", "Time in which false alarms were counted.",
       [](SenderRef one) { return seconds_text(one.judged); });
  each("longest_silence_seconds", "The longest time between two heartbeats.",
       [](SenderRef one) { return seconds_text(one.longest_silence); });
  out.begin("false_alarms_total", "How often a setting would have suspected a sender that lived.");
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::vector<std::int64_t> alarms = board.alarms_of(i);
    for (std::size_t row = 0; row < alarms.size(); ++row)
      out.add(names[i] + "," + candidates[row], std::to_string(alarms[row]));
  }
}

}  // namespace

std::string watch_json(const Scoreboard& board, const WatchContext& context) {
  const WatchSummary summary = summary_of(board);
  std::vector<std::string> heads;
  heads.reserve(summary.rows.size());
  for (const WatchedCandidate& one : board.candidates().rows) heads.push_back(json_head(one));
  std::string out = "{\"at\":" + in_quotes(time_in_log(board, context, board.now())) +
                    ",\"elapsed_s\":" + seconds_text(board.now() - board.first()) +
                    ",\"log_off_s\":" + seconds_text(board.time_off()) + ",\"candidates\":[";
  for (std::size_t i = 0; i < heads.size(); ++i) {
    const WatchSummary::Row& row = summary.rows[i];
    out.append(i == 0 ? "" : ",").append(heads[i]).append(std::to_string(row.alarms));
    out.append(",\"wait_s\":").append(number_or_null(row.wait_s));
    out.append(",\"false_alarms_per_node_month_hi\":").append(number_or_null(row.most_monthly));
    if (summary.has_limit)
      out.append(",\"can_promise\":").append(row.can_promise ? "true" : "false");
    out += '}';
  }
  out += "],\"promise\":" +
         (summary.best ? in_quotes(name_of(board.candidates(), *summary.best)) : "null") +
         ",\"notes\":[";
  std::vector<std::string> notes = context.notes;
  if (board.times_off() > 0) notes.push_back(off_text(board));
  for (std::size_t i = 0; i < notes.size(); ++i)
    out.append(i == 0 ? "" : ",").append(in_quotes(notes[i]));
  out += "],\"senders\":[";
  add_senders(out, board, heads);
  return out + "]}\n";
}

std::string watch_metrics(const Scoreboard* board) {
  MetricsText out;
  out.begin("senders", "Senders that were heard.");
  out.add("", std::to_string(board != nullptr ? board->senders().size() : 0));
  if (board == nullptr) return std::move(out).take();
  out.begin("log_off_seconds_total", "Time that is left out because the log was off.");
  out.add("", seconds_text(board->time_off()));
  std::vector<std::string> candidates;
  for (const WatchedCandidate& one : board->candidates().rows) {
    std::string& labels = candidates.emplace_back(label_of("detector", one.detector));
    for (const auto& [name, value] : one.settings) labels.append(",").append(label_of(name, value));
  }
  add_of_senders(out, *board, candidates);
  if (const WatchSummary summary = summary_of(*board); summary.has_limit) {
    out.begin("can_promise",
              "1 if a setting has been quiet for long enough to promise the targets.");
    for (std::size_t row = 0; row < candidates.size(); ++row)
      out.add(candidates[row], summary.rows[row].can_promise ? "1" : "0");
  }
  return std::move(out).take();
}

}  // namespace flatline::study
