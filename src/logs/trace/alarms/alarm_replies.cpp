// Reads samples and errors from the replies of Prometheus, VictoriaMetrics, Grafana and promtool.

#include "trace/alarms/alarm_replies.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <utility>

#include "trace/heartbeats/source.hpp"
#include "trace/text/labels.hpp"

namespace flatline::trace {
namespace {

using nlohmann::json;

constexpr std::string_view kSeriesArrow = " =>";

void add_sample(SampleReader& samples, SampleRuns* series, double at_ms, double value) {
  constexpr double kLatestMs = 4e12;
  if (at_ms >= 0 && at_ms <= kLatestMs) samples.add(series, std::llround(at_ms), value);
}

SeriesLabels labels_of_object(const json& object) {
  SeriesLabels out;
  if (!object.is_object()) return out;
  for (auto at = object.begin(); at != object.end(); ++at) {
    if (at->is_string()) out[at.key()] = at->get<std::string>();
  }
  return out;
}

class ReplyReader {
 public:
  ReplyReader(std::string path, SampleReader& samples, Replies& replies)
      : path_(std::move(path)), samples_(samples), replies_(replies) {}

  bool take(const DocumentObject& object) {
    const json& fields = object.fields;
    if (fields.contains("metric") && (fields.contains("values") || fields.contains("value")))
      return take_series(object);
    if (fields.contains("schema") && fields.contains("data")) return take_frame(object);
    // A label may have any name, so one field alone does not identify a reply.
    const auto status = fields.find("status"), data = fields.find("data");
    const bool has_status = status != fields.end();
    const bool is_of_grafana = fields.contains("frames") || (has_status && status->is_number());
    if (fields.contains("error") && !fields.contains("__name__") &&
        (is_of_grafana || (has_status && *status == "error"))) {
      ++replies_.failed;
      remember(replies_.errors, text_in(fields, "error"));
    } else if (fields.contains("frames") ||
               (has_status && data != fields.end() && data->is_object())) {
      take_success(fields);
    } else {
      return false;
    }
    has_series_ = false;
    return true;
  }

 private:
  void take_success(const json& reply) {
    ++replies_.good;
    if (!has_series_) ++replies_.empty;
    const auto flag = reply.find("isPartial");  // VictoriaMetrics
    bool is_partial = flag != reply.end() && flag->is_boolean() && flag->get<bool>();
    if (is_partial) remember(replies_.warnings, "isPartial");
    if (const auto warnings = reply.find("warnings"); warnings != reply.end()) {
      for (const json& warning : *warnings) {
        // A hint on the style of the query does not mean that data is missing.
        if (!warning.is_string() || warning.get<std::string>().starts_with("PromQL info")) continue;
        is_partial = true;
        remember(replies_.warnings, warning.get<std::string>());
      }
    }
    if (is_partial) ++replies_.partial;
  }

  SampleRuns* series_at(const DocumentObject& object, const SeriesLabels& labels) {
    has_series_ = true;
    samples_.at(path_, object.line);
    return samples_.series(labels);
  }

  bool take_series(const DocumentObject& object) {
    const json& fields = object.fields;
    if (!fields["metric"].is_object()) return false;
    SampleRuns* const series = series_at(object, labels_of_object(fields["metric"]));
    const NumberRows& values = *object.values;
    if (!fields[fields.contains("values") ? "values" : "value"].is_null() || !values.is_even)
      return true;
    if (fields.contains("timestamps")) {  // an export of VictoriaMetrics
      const std::vector<double>& times = object.timestamps->all;
      for (std::size_t i = 0; i < std::min(times.size(), values.all.size()); ++i)
        add_sample(samples_, series, times[i], values.all[i]);
    } else if (values.all.size() == 2 * std::max<std::size_t>(1, values.rows)) {
      for (std::size_t i = 0; i < values.all.size(); i += 2)
        add_sample(samples_, series, values.all[i] * 1000, values.all[i + 1]);
    }
    return true;
  }

  // A frame of Grafana has columns. The first is the time.
  bool take_frame(const DocumentObject& frame) {
    const json& schema = frame.fields["schema"];
    const auto fields = schema.find("fields");
    const NumberRows& columns = *frame.values;
    if (fields == schema.end() || !fields->is_array() || !frame.fields["data"].contains("values") ||
        columns.rows == 0 || !columns.is_even)
      return false;
    const std::size_t length = columns.all.size() / columns.rows;
    for (std::size_t c = 1; c < std::min(fields->size(), columns.rows); ++c) {
      const json& field = (*fields)[c];
      SeriesLabels labels = labels_of_object(field.contains("labels") ? field["labels"] : json());
      const std::string_view name = text_in(field, "name");
      // The name of a column is that of its metric, "Value", or a legend.
      if (labels.empty()) {
        labels["node"] = name;
      } else if (name == "up" || name.find('_') != std::string_view::npos) {
        labels.emplace("__name__", name);
      }
      SampleRuns* const series = series_at(frame, labels);
      for (std::size_t i = 0; i < length; ++i)
        add_sample(samples_, series, columns.all[i], columns.all[c * length + i]);
    }
    return true;
  }

  std::string path_;
  SampleReader& samples_;
  Replies& replies_;
  bool has_series_ = false;  // in the current reply
};

Result<DocumentsRead> read_promtool(LineReader lines, SampleReader& samples, Replies& replies) {
  constexpr std::string_view kError = "query error: ";
  DocumentsRead read;
  SampleRuns* series = nullptr;
  while (true) {
    const Result<std::optional<std::string_view>> line = lines.next();
    if (!line) return line.problems();
    if (!line.value()) return read;
    std::string_view text = trimmed(*line.value());
    if (is_series_of_promtool(text)) {
      const std::size_t arrow = text.rfind(kSeriesArrow);
      SeriesLabels labels;
      for (const Label& label : labels_in(text.substr(0, arrow)))
        labels.emplace(label.name, label.value);
      if (!text.starts_with('{')) labels["__name__"] = trimmed(text.substr(0, text.find('{')));
      samples.at(lines.path(), lines.line());
      series = samples.series(labels);
      text = trimmed(text.substr(arrow + kSeriesArrow.size()));
    }
    // "0 @[1793812125]"
    if (const std::size_t at = text.find(" @[");
        at != std::string_view::npos && text.ends_with(']')) {
      add_sample(samples, series, sample_value(text.substr(at + 3, text.size() - at - 4)) * 1000,
                 sample_value(text.substr(0, at)));
    } else if (text.starts_with(kError)) {
      ++replies.failed;
      remember(replies.errors, text.substr(kError.size()));
    } else if (!text.empty()) {
      ++read.left_out;
    }
  }
}

// "10 of 15 replies"
std::string share_of(std::int64_t some, const Replies& replies) {
  const std::int64_t all = replies.good + replies.failed;
  if (some == all) return all == 1 ? "1 reply" : std::to_string(all) + " replies";
  return std::to_string(some) + " of " + std::to_string(all) + " replies";
}

}  // namespace

std::string Replies::failures() const {
  if (failed == 0) return "";
  return "Prometheus gave an error in " + share_of(failed, *this) + ": " + some_of(errors);
}

std::string Replies::partial_ones() const {
  if (partial == 0) return "";
  return "Prometheus gave a warning in " + share_of(partial, *this) + ": " + some_of(warnings);
}

std::vector<Doubt> Replies::doubts() const {
  std::vector<Doubt> out;
  if (failed > 0)
    out.push_back({failures() + ". That time is not known to be quiet: ask for it again.", true});
  if (partial > 0) out.push_back({partial_ones() + ". Samples may be missing.", true});
  return out;
}

bool is_series_of_promtool(std::string_view line) {
  const std::size_t arrow = line.rfind(kSeriesArrow);
  if (arrow == std::string_view::npos || arrow == 0 || line[arrow - 1] != '}') return false;
  const std::string_view behind = line.substr(arrow + kSeriesArrow.size());
  return behind.empty() || (behind.find(" @[") != std::string_view::npos && behind.ends_with(']'));
}

Result<DocumentsRead> read_series(LineReader lines, SampleReader& samples, Replies& replies) {
  const std::string path = lines.path();
  const std::vector<std::string_view> ahead = lines.ahead();
  const bool is_printed = std::ranges::any_of(
      ahead, [](std::string_view line) { return is_series_of_promtool(trimmed(line)); });
  ReplyReader reader(path, samples, replies);
  Result<DocumentsRead> read =
      is_printed ? read_promtool(std::move(lines), samples, replies)
                 : read_documents(std::move(lines),
                                  [&](const DocumentObject& one) { return reader.take(one); });
  if (read && samples.is_full()) return too_large(path);
  return read;
}

}  // namespace flatline::trace
