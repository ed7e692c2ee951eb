// Recognises formats that flatline cannot read, so that the error can say what to export instead.

#include <algorithm>
#include <array>

#include "base/words.hpp"
#include "trace/forms.hpp"
#include "trace/heartbeats/source.hpp"

namespace flatline::trace {
namespace {

// "heartbeat,host=worker-17 seq=8123i 1796169280004352000"
bool is_line_protocol(std::string_view line) {
  const std::size_t last = line.rfind(' ');
  if (last == std::string_view::npos || line.size() - last != 20) return false;
  const std::string_view stamp = line.substr(last + 1);
  const std::size_t equals = line.rfind('=', last);
  return std::all_of(stamp.begin(), stamp.end(), is_digit) && equals != std::string_view::npos &&
         line.substr(0, line.find(' ')).find(',') != std::string_view::npos;
}

bool is_insert(std::string_view line) {
  return line.starts_with("INSERT INTO ") || line.starts_with("insert into ");
}

bool is_hping(std::string_view line) {
  return line.starts_with("HPING ") || (line.starts_with("len=") && line.contains(" rtt="));
}

bool is_ping_object(std::string_view line) {
  return line.contains("\"seq\":") && line.contains("\"ttl\":") && line.contains("\"bytes\":");
}

bool is_description(std::string_view line) {
  return line.contains("LastHeartbeatTime") && line.contains("LastTransitionTime");
}

bool is_webhook(std::string_view line) {
  return line.starts_with('{') && line.contains("\"alerts\"") && line.contains("\"receiver\"");
}

struct KnownForm {
  bool (*claims)(std::string_view line) = nullptr;
  ForeignForm form;
};
constexpr std::array kKnown{
    KnownForm{
        is_insert,
        {"an SQL dump", "the rows as a table: mysql --batch -e QUERY, or psql --csv -c QUERY"}},
    KnownForm{is_line_protocol,
              {"InfluxDB's line protocol",
               "a table: influx query --raw QUERY, or one with the "
               "header time,node,seq"}},
    KnownForm{is_hping, {"the output of hping", "ping -D HOST, or fping -D -l HOST"}},
    KnownForm{is_ping_object, {"the JSON of ping", "ping -D HOST, without -j"}},
    KnownForm{is_description,
              {"what kubectl describe says of one moment",
               "kubectl get events -A -o json, or kubectl get nodes -o json --watch", true}},
    KnownForm{is_webhook,
              {"what Alertmanager sends to a webhook",
               "the alerts themselves, as from jq -c .alerts[], or an answer to ALERTS from "
               "Prometheus"}},
};

}  // namespace

std::optional<ForeignForm> foreign_form(std::span<const std::string_view> lines) {
  constexpr std::size_t kLooked = 200;
  for (const std::string_view line : lines.first(std::min(lines.size(), kLooked))) {
    for (const KnownForm& known : kKnown) {
      if (known.claims(trimmed(line))) return known.form;
    }
  }
  return std::nullopt;
}

// Programs like ping also print summaries, which hold no single arrivals.
bool is_ping_summary(std::string_view line) {
  const auto has = [&](std::string_view text) { return line.find(text) != std::string_view::npos; };
  // In fping's output only the host precedes the verdict. A log has a time and more words there.
  const std::string_view verdict = trimmed(line.substr(std::min(line.find(' '), line.size())));
  // fping -q and without -l or -c; mtr --report, --csv, --json and --xml.
  return has(" : xmt/rcv/%loss = ") || verdict == "is alive" || verdict == "is unreachable" ||
         (has("Loss%") && has("Avg")) || has(".|-- ") || line.starts_with("MTR.") ||
         line.starts_with("\"Loss%\":") || line.starts_with("<MTR ");
}

Result<std::unique_ptr<Source>> refuse_ping_summary(LineReader lines) {
  return lines.problem("", "this tells of many pings together, not when each answer came",
                       "ping -D HOST, fping -D -l HOST... or mtr --raw -c 3600 HOST");
}

}  // namespace flatline::trace
