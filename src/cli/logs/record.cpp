// flatline record: heartbeats over UDP between two hosts, recorded as a trace.

#include "live/record.hpp"

#include <array>
#include <chrono>
#include <ctime>

#include "base/shell_path.hpp"
#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/deliver.hpp"
#include "cli/core/output.hpp"
#include "cli/core/terminal.hpp"
#include "live/options.hpp"
#include "live/summary.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

live::Place place_of(const po::variables_map& values, const char* option, bool to_listen) {
  const auto text = values[option].as<std::string>();
  const auto place = live::parse_place(text, to_listen);
  if (!place.ok())
    fail(kUsage, "--" + std::string(option) + " " + text + ": " + place.problems().front().text());
  return place.value();
}

Duration interval_of(const po::variables_map& values) {
  const auto interval = live::parse_interval(option_or(values, "interval", "100ms"));
  if (!interval.ok()) fail(kUsage, "--interval " + interval.problems().front().text());
  return interval.value();
}

std::string default_name() {
  const std::time_t now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  std::tm parts{};
  gmtime_r(&now, &parts);
  std::array<char, 64> name{};
  const std::size_t length =
      std::strftime(name.data(), name.size(), "trace-%Y%m%d-%H%M%S.csv.gz", &parts);
  return {name.data(), length};
}

void print_summary(const live::Summary& summary, const std::string& format) {
  report::Answer answer;
  answer.rows.rows.emplace_back();
  report::PageTable table;
  table.columns = {"measured", "value"};
  for (const live::SummaryLine& line : summary) {
    answer.rows.columns.push_back(line.column);
    answer.rows.rows.front().push_back(line.value);
    if (!line.label.empty()) table.rows.push_back({line.label, line.text});
  }
  answer.page.tables = {std::move(table)};
  Delivery delivery;
  delivery.format = format;
  deliver(answer, delivery);
}

int listen(const po::variables_map& values, const std::string& format, bool quiet) {
  const live::Place place = place_of(values, "listen", true);
  live::ReceiveOptions options;
  options.address = place.host;
  options.port = place.port;
  options.out = option_or(values, "out", default_name());
  if (options.out.empty()) fail(kUsage, "--out is empty; expected the name of a file");
  options.notes = texts_of(values, "note");
  for (const std::string& note : options.notes) {
    if (note.find_first_of("\r\n") != std::string::npos) {
      fail(kUsage, "--note holds a line break; give one --note for each line");
    }
  }
  options.on_ready = [&](std::uint16_t port) {
    if (quiet) return;
    print_remark(
        "listening on " + (place.host.empty() ? "" : place.host + " ") + "UDP port " +
        std::to_string(port) + "; writing " + options.out +
        " from the first heartbeat on\non the other host: flatline record --to THIS_HOST:" +
        std::to_string(port) + " --interval 100ms");
  };
  const live::StampError stamps = live::measure_stamps();
  catch_signals();
  StatusLine line(quiet);
  auto recorded = live::record_heartbeats(
      options, &interrupted(),
      [&](const live::ReceiveProgress& now) { line.show(live::status_of(now)); });
  line.finish();
  const live::ReceiveProgress done = value_or_fail(std::move(recorded), kInputOutput);
  const bool complete = done.sent.has_value();
  if (done.received == 0 && !complete) {
    fail(kInterrupted,
         "interrupted before any heartbeat came; no file was written" +
             (done.foreign > 0 ? " (" + std::to_string(done.foreign) + " other datagrams came)"
                               : std::string()));
  }
  print_summary(live::summary_of(done, stamps, options.out), format);
  const std::string kept = options.out + " holds " + std::to_string(done.received) +
                           " heartbeats; next: flatline fit " + path_for_shell(options.out);
  if (!complete) fail(kInterrupted, "interrupted; " + kept);
  if (!quiet) print_remark(kept);
  return kOk;
}

// Of many heartbeats that nobody hears, a host may answer few.
std::string silence_of(const live::SendProgress& done) {
  return "nobody listened at " + done.peer +
         (done.unheard >= done.sent
              ? " to any heartbeat"
              : " for " + std::to_string(done.unheard) + " of the heartbeats or more") +
         "; there: flatline record --listen PORT";
}

void warn_of_silence(const live::SendProgress& done) {
  if (done.unheard > 0) print_remark(silence_of(done));
  if (!done.acknowledged) {
    print_remark(
        "the receiver did not confirm the end; its recording may run on until it is "
        "interrupted");
  }
}

int send(const po::variables_map& values, const std::string& format, bool quiet) {
  const live::Place place = place_of(values, "to", false);
  live::SendOptions options;
  options.host = place.host;
  options.port = place.port;
  options.interval = interval_of(values);
  if (values.contains("count")) {
    const auto text = values["count"].as<std::string>();
    const auto count = parse_typed_count(text);
    if (!count.ok() || count.value() < 1) {
      fail(kUsage, "--count " + text + " is not a whole number from 1 on");
    }
    if (count.value() > kLongestTime.ns / options.interval.ns) {
      fail(kUsage, "--count " + text + " heartbeats would take more than 36 years");
    }
    options.count = count.value();
  }
  const live::StampError stamps = live::measure_stamps();
  catch_signals();
  StatusLine line(quiet);
  auto sent = live::send_heartbeats(options, &interrupted(), [&](const live::SendProgress& now) {
    line.show(live::status_of(now));
  });
  line.finish();
  const live::SendProgress done = value_or_fail(std::move(sent), kInputOutput);
  print_summary(live::summary_of(done, stamps, options.interval), format);
  const bool complete =
      options.count != 0 && done.sent + done.skipped + done.refused == options.count;
  // Nor was anybody there at the end.
  if (complete && done.unheard > 0 && !done.acknowledged) fail(kFailed, silence_of(done));
  if (!quiet) warn_of_silence(done);
  if (!complete) {
    fail(kInterrupted, "interrupted after " + std::to_string(done.sent) + " heartbeats" +
                           (done.acknowledged ? "; the receiver knows" : ""));
  }
  return kOk;
}

void require_side(const po::variables_map& values, const Command& command) {
  const bool listens = values.contains("listen");
  if (listens == values.contains("to")) {
    fail(kUsage,
         std::string(listens ? "--listen and --to exclude each other" : "give --listen or --to") +
             "; one host records (--listen 7000), the other sends (--to HOST:7000 --interval "
             "100ms)\ntry: flatline help " +
             command.name);
  }
  for (const char* other : {"interval", "count"}) {
    if (listens && values.contains(other)) {
      fail(kUsage, "--" + std::string(other) + " belongs to the sending side (--to)");
    }
  }
  for (const char* other : {"out", "note"}) {
    if (!listens && values.contains(other)) {
      fail(kUsage, "--" + std::string(other) + " belongs to the recording side (--listen)");
    }
  }
}

int record_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  options.add_options()("listen", takes("[ADDRESS:]PORT"),
                        "record the heartbeats that come to this UDP port (0: any free one)")(
      "out", takes("FILE"),
      "file for the recording, gzip if it ends in .gz (default: trace-DATE-TIME.csv.gz)")(
      "note", takes_many("TEXT"),
      "a line for the file's header, such as a description of the hosts; repeatable")(
      "to", takes("HOST:PORT"), "send heartbeats to this address")(
      "interval", takes("TIME"), "time between heartbeats, 100us to 1h (default: 100ms)")(
      "count", takes("N"), "number of heartbeats on the grid (default: until interrupted)");
  add_format(options);
  options.add_options()("quiet,q", "no progress, no messages");
  po::variables_map values;
  if (!parse(command, arguments, options, {}, values)) return kOk;
  const std::string format = format_of(values);
  require_side(values, command);
  const bool quiet = values.contains("quiet");
  return values.contains("listen") ? listen(values, format, quiet) : send(values, format, quiet);
}

}  // namespace

const Command commands::record{"record",
                               "send heartbeats to another host, or record arriving heartbeats",
                               "record --listen [ADDRESS:]PORT | --to HOST:PORT [options]",
                               "  flatline record --listen 7000 --note \"db1 to db2, one rack\"\n"
                               "  flatline record --to db2:7000 --interval 100ms --count 36000\n",
                               record_command};

}  // namespace flatline::cli
