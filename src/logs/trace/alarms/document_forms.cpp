// Alarms from documents: answers of Prometheus, and events and nodes of Kubernetes.

#include <nlohmann/json.hpp>
#include <utility>

#include "trace/alarms/alarm_documents.hpp"
#include "trace/alarms/alarm_forms.hpp"
#include "trace/alarms/alarm_kubernetes.hpp"
#include "trace/alarms/alarm_replies.hpp"

namespace flatline::trace {
namespace {

// Logs of other programs have the key "errorType" too.
bool is_error_reply(std::string_view line) {
  return line.starts_with(R"({"status":"error")") ? line.contains("\"errorType\"")
                                                  : line.starts_with("\"errorType\": \"");
}

// What the readers of samples and of Kubernetes' objects share.
class DocumentForm : public AlarmForm {
 protected:
  std::optional<Problem> note(const std::string& path, const Result<DocumentsRead>& read) {
    if (!read) return read.problems().front();
    if (first_.empty()) first_ = path;
    read_.left_out += read.value().left_out;
    read_.is_cut = read_.is_cut || read.value().is_cut;
    return std::nullopt;
  }

  [[nodiscard]] Result<SignsRead> result_of(SignCollector signs, AlarmLog log) const {
    if (auto problem = signs.overflow()) return *std::move(problem);
    log.is_dated = true;
    log.left_out += read_.left_out;
    if (read_.is_cut)
      log.doubts.push_back(
          {"The end of the last answer is missing, and may have had alarms.", true, false});
    return SignsRead{std::move(signs), std::move(log)};
  }

  [[nodiscard]] const std::string& first() const { return first_; }

 private:
  std::string first_;
  DocumentsRead read_;
};

class SamplesForm : public DocumentForm {
 public:
  std::optional<Problem> read(LineReader lines, Format /*format*/) override {
    const std::string path = lines.path();
    return note(path, read_series(std::move(lines), samples_, replies_));
  }

  Result<SignsRead> finish() override {
    SignCollector signs = samples_.finish();
    if (samples_.is_full()) return too_large(first());
    if (!samples_.is_evidence()) return no_evidence();
    AlarmLog log = samples_.log();
    log.form = name_of(Format::samples);
    const std::vector<Doubt> doubts = replies_.doubts();
    log.doubts.insert(log.doubts.begin(), doubts.begin(), doubts.end());
    if (replies_.empty > 0 && samples_.is_continuous())
      log.repairs.push_back({"empty replies, whose time is left out", replies_.empty, 0});
    return result_of(std::move(signs), std::move(log));
  }

 private:
  [[nodiscard]] Problem no_evidence() const {
    if (replies_.failed > 0 && !samples_.has_samples())
      return file_problem(first(), replies_.failures(),
                          "replies with samples; the loop in docs/guide/alarms.md asks for one "
                          "day at a time");
    std::string message = replies_.good > 0 && replies_.empty == replies_.good
                              ? "no reply has a series, which is also so if the metric does not "
                                "exist or the days are no longer stored"
                              : "no metric in it says whether a node is up";
    const auto add = [&](std::string_view more) {
      if (more.ends_with('.') && !more.ends_with("...")) more.remove_suffix(1);
      if (!more.empty()) message.append(". ").append(more);
    };
    for (const Repair& remark : samples_.log().repairs) add(remark.what);
    add(replies_.failures());
    add(replies_.partial_ones());
    return file_problem(
        first(), std::move(message),
        "an answer to " + std::string(kUsualQuery) + ", up or ALERTS, as in docs/guide/alarms.md");
  }

  SampleReader samples_;
  Replies replies_;
};

class KubernetesForm : public DocumentForm {
 public:
  std::optional<Problem> read(LineReader lines, Format format) override {
    const std::string path = lines.path();
    const auto take = [&](const DocumentObject& object) {
      reader_.at(path, object.line);
      return reader_.take(object.fields);
    };
    const auto read = format == Format::kubernetes ? read_documents(std::move(lines), take)
                                                   : read_yaml(std::move(lines), take);
    return read && reader_.is_full() ? too_large(path) : note(path, read);
  }

  Result<SignsRead> finish() override {
    SignCollector signs = reader_.finish();
    if (signs.is_empty() && reader_.has_pods_not_ready())
      return file_problem(first(),
                          "events of pods say that a node was not ready, but not which one or for "
                          "how long",
                          "the events of all namespaces: kubectl get events -A -o json");
    if (signs.is_empty()) return no_node_in(first());
    return result_of(std::move(signs), reader_.log());
  }

 private:
  KubernetesReader reader_;
};

}  // namespace

std::unique_ptr<AlarmForm> samples_form() {
  return std::make_unique<SamplesForm>();
}

std::unique_ptr<AlarmForm> kubernetes_form() {
  return std::make_unique<KubernetesForm>();
}

Problem no_node_in(const std::string& path) {
  return file_problem(path,
                      "nothing in it is about a node: none was given up while it was recorded, and "
                      "Kubernetes keeps events for an hour",
                      "the weeks that Prometheus has: an answer to " + std::string(kUsualQuery));
}

bool is_kubernetes(std::string_view line) {
  return line.contains("\"involvedObject\"") || line.contains("\"apiVersion\"");
}

bool is_kubernetes_yaml(std::string_view line) {
  return line.starts_with("apiVersion: ") || line.starts_with("- apiVersion: ");
}

bool is_samples(std::string_view line) {
  return line.contains("\"resultType\"") || is_error_reply(line) || line.contains("\"metric\":{") ||
         line.contains("\"metric\": {") ||
         (line.contains("\"frames\"") && line.contains("\"schema\"")) ||
         is_series_of_promtool(line);
}

}  // namespace flatline::trace
