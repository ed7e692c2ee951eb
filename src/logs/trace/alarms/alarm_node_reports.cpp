// Turns the reports of Kubernetes on one node into signs.
//
// The controller sends NodeNotReady once for each alarm. So a node with two such events was back in
// between, even if the record does not say when.

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "trace/alarms/alarm_kubernetes.hpp"

namespace flatline::trace {
namespace {

// Every grace period is longer, so a node that reported within this time cannot have timed out.
constexpr std::int64_t kJustHeardNs = 10 * std::int64_t{1'000'000'000};

bool is_return(NodeEvent news) {
  return news == NodeEvent::ready || news == NodeEvent::alive || news == NodeEvent::not_ready ||
         news == NodeEvent::restarted;
}

// A report, and the number of its repetitions without a timestamp up to the next known one.
struct CountedReport : NodeReport {
  std::int64_t unseen = 0, unseen_until_ns = 0;
};

// Sorts by time and removes duplicates. A watch, or overlapping files, show an event again with
// each new count.
std::vector<CountedReport> counted_once(std::vector<NodeReport> reports) {
  const auto event = [](const NodeReport& one) {
    return std::tie(one.news, one.reason, one.first_ns);
  };
  std::stable_sort(reports.begin(), reports.end(), [&](const NodeReport& a, const NodeReport& b) {
    return std::pair(event(a), a.at_ns) < std::pair(event(b), b.at_ns);
  });
  std::vector<CountedReport> out;
  for (NodeReport& report : reports) {
    if (!out.empty() && event(out.back()) == event(report)) {
      CountedReport& before = out.back();
      if (before.at_ns == report.at_ns) continue;
      before.unseen = std::max<std::int64_t>(0, report.number - before.number - 1);
      before.unseen_until_ns = report.at_ns;
    }
    out.push_back({std::move(report)});
  }
  std::stable_sort(out.begin(), out.end(), [](const NodeReport& a, const NodeReport& b) {
    return std::pair(a.at_ns, a.news) < std::pair(b.at_ns, b.news);
  });
  return out;
}

class NodeSignBuilder {
 public:
  NodeSignBuilder(const std::string& node, std::vector<CountedReport> reports,
                  const std::vector<std::string>& files, SignCollector& out,
                  ReportFindings& findings)
      : node_(node), reports_(std::move(reports)), files_(files), out_(out), findings_(findings) {}

  void build() {
    const std::int64_t without_length = findings_.without_length;
    bool has_unseen_causes = false;
    for (std::size_t i = 0; i < reports_.size(); ++i) {
      const CountedReport& report = reports_[i];
      if (!report.is_old) out_.extend_span(report.at_ns);
      if (report.news == NodeEvent::given_up) {
        give_up(i);
        continue;
      }
      if (is_return(report.news) && report.unseen > 0)
        unseen_returns_until_ns_ = std::max(unseen_returns_until_ns_, report.unseen_until_ns);
      has_unseen_causes =
          has_unseen_causes || (report.unseen > 0 && (report.news <= NodeEvent::leaves ||
                                                      report.news == NodeEvent::restarted));
      take_other(report);
    }
    findings_.hides_restarts = findings_.hides_restarts ||
                               (has_unseen_causes && findings_.without_length > without_length);
  }

 private:
  void emit(const NodeReport& report, Sign sign, std::optional<std::int64_t> at_ns = {}) {
    if (!files_.empty()) {
      out_.in_file(files_[report.file]);
      out_.at_line(report.line);
    }
    out_.add_outside_span(at_ns.value_or(report.at_ns), sign, node_, report.boot_id);
    if (sign == Sign::flapped) ++findings_.without_length;
  }

  void take_other(const CountedReport& report) {
    switch (report.news) {
      case NodeEvent::cordoned:
      case NodeEvent::leaves:
        (report.news == NodeEvent::cordoned ? is_cordoned_ : is_leaving_) = true;
        return emit(report, Sign::leaves);
      case NodeEvent::stays:
        is_cordoned_ = is_leaving_ = false;
        return emit(report, Sign::stays);
      case NodeEvent::removed:
        emit(report, Sign::leaves);
        if (std::exchange(is_down_, false)) emit(report, Sign::gone);
        is_cordoned_ = false;
        return;
      case NodeEvent::restarted:
        is_leaving_ = false;
        return emit(report, Sign::restarted);
      case NodeEvent::alive:
        if (std::exchange(is_down_, false)) emit(report, Sign::up);
        return;
      case NodeEvent::not_ready:
      case NodeEvent::ready:
        if (report.news == NodeEvent::not_ready) findings_.own_words += 1 + report.unseen;
        if (report.news == NodeEvent::ready) is_leaving_ = false;
        heard_ = is_down_ ? nullptr : &report;
        is_down_ = false;
        return emit(report, Sign::up);
      case NodeEvent::given_up:
        return;
    }
  }

  void give_up(std::size_t i) {
    const CountedReport& report = reports_[i];
    const bool is_just_heard = heard_ != nullptr && report.at_ns - heard_->at_ns <= kJustHeardNs;
    const auto next = std::find_if(reports_.begin() + static_cast<std::ptrdiff_t>(i) + 1,
                                   reports_.end(), [](const NodeReport& one) {
                                     return one.news == NodeEvent::given_up || is_return(one.news);
                                   });
    const bool is_followed = next != reports_.end();
    const bool is_back = is_followed && is_return(next->news);
    // The next return with a timestamp may belong to a later alarm without one.
    const bool has_end =
        is_back && (report.unseen == 0 || unseen_returns_until_ns_ <= report.at_ns);
    // The controller only repeats that the node reported itself as not ready.
    const bool is_echo = is_just_heard && heard_->news == NodeEvent::not_ready;
    const bool is_early = is_just_heard && !is_echo && !is_back;
    heard_ = nullptr;
    if (is_early) ++findings_.early_returns;
    if (!is_echo) {
      if (is_cordoned_ || is_leaving_ || report.is_planned) emit(report, Sign::leaves);
      is_down_ = has_end || (!is_followed && !is_early);
      emit(report, is_down_ ? Sign::down : Sign::flapped);
    }
    // Repetitions without a timestamp are spread evenly over the time in which they happened.
    const std::int64_t from =
        has_end ? std::min(next->at_ns, report.unseen_until_ns) : report.at_ns;
    for (std::int64_t n = 1; n <= report.unseen && !out_.overflow(); ++n)
      emit(report, Sign::flapped, from + (report.unseen_until_ns - from) / (report.unseen + 1) * n);
  }

  const std::string& node_;
  std::vector<CountedReport> reports_;
  const std::vector<std::string>& files_;
  SignCollector& out_;
  ReportFindings& findings_;
  bool is_down_ = false, is_cordoned_ = false, is_leaving_ = false;
  const NodeReport* heard_ = nullptr;  // the last report of readiness, unless it ended an alarm
  std::int64_t unseen_returns_until_ns_ = INT64_MIN;
};

}  // namespace

void add_report_signs(const std::string& node, std::vector<NodeReport> reports,
                      const std::vector<std::string>& files, SignCollector& out,
                      ReportFindings& findings) {
  NodeSignBuilder(node, counted_once(std::move(reports)), files, out, findings).build();
}

}  // namespace flatline::trace
