#include "trace/heartbeats/foreign_forms.hpp"

#include <algorithm>
#include <array>

#include "trace/heartbeats/source.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

bool says(std::string_view line, std::string_view text) {
  return line.find(text) != std::string_view::npos;
}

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
  return line.starts_with("HPING ") || (line.starts_with("len=") && says(line, " rtt="));
}

bool is_description(std::string_view line) {
  return says(line, "LastHeartbeatTime") && says(line, "LastTransitionTime");
}

bool is_webhook(std::string_view line) {
  return line.starts_with('{') && says(line, "\"alerts\"") && says(line, "\"receiver\"");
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

}  // namespace flatline::trace
