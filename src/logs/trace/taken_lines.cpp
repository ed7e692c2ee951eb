// Lists the lines that were used, so that a person can check how they were read.

#include <algorithm>
#include <array>
#include <map>

#include "trace/reading.hpp"

namespace flatline::trace {
namespace {

// By Sign.
constexpr std::array<std::string_view, kSigns> kMeanings{"is given up",
                                                         "is back",
                                                         "has restarted",
                                                         "leaves as planned",
                                                         "stays",
                                                         "leads",
                                                         "leads no more",
                                                         "raises no alarm for a while",
                                                         "is down",
                                                         "is removed",
                                                         "was given up and came back",
                                                         "is alive",
                                                         "is named",
                                                         "is acted on",
                                                         "has no process",
                                                         "is lost beyond any timeout",
                                                         "is the leader",
                                                         "hands the lead over",
                                                         "writes this log",
                                                         "starts",
                                                         "stops cleanly",
                                                         "is cut off",
                                                         "",
                                                         "",
                                                         "",
                                                         "",
                                                         "waits for the lease",
                                                         "takes the lease",
                                                         "gives up the lease",
                                                         "is new",
                                                         "is back already",
                                                         "had another holder",
                                                         "writes this log",
                                                         "would log an alarm",
                                                         "would log no alarm"};

std::string meaning_of(const NodeSign& sign, const Names& names) {
  if (sign.sign == Sign::symptom) return "a symptom";
  const std::string_view who = sign.node != 0 ? std::string_view(names[sign.node])
                               : sign.is_self ? "the writer"
                                              : "a node";
  return std::string(who) + " " + std::string(kMeanings.at(static_cast<std::size_t>(sign.sign)));
}

// A line that cannot be read again stays without its text.
void read_texts(std::vector<TakenLine>& lines) {
  constexpr std::size_t kLongestShown = 2000;
  std::optional<LineReader> reader;
  std::string_view text;
  for (TakenLine& taken : lines) {
    if (taken.line == 0) continue;
    if (!reader || reader->path() != taken.path) {
      Result<Opened> opened = open_trace(taken.path);
      if (!opened || opened.value().format == Format::pcap ||
          opened.value().format == Format::pcapng)
        continue;
      reader = std::move(opened.value().lines);
    }
    while (reader->line() < taken.line && !reader->failed()) {
      const Result<std::optional<std::string_view>> next = reader->next();
      if (!next || !next.value()) break;
      text = *next.value();
    }
    if (reader->line() == taken.line && !reader->failed())
      taken.text = text.substr(0, kLongestShown);
  }
}

}  // namespace

void list_lines(const Signs& signs, std::vector<TakenLine>& lines) {
  for (const NodeSign& sign : signs.all) {
    const std::string& path = signs.names[sign.file];
    const std::string meaning = meaning_of(sign, signs.names);
    if (sign.line != 0 && !lines.empty() && lines.back().line == sign.line &&
        lines.back().path == path && is_addition(sign.sign)) {
      lines.back().taken_for += "; " + meaning;
    } else {
      lines.push_back({path, sign.line, Kind::alarms, meaning, ""});
    }
  }
}

void complete_lines(const std::vector<FileRead>& files, Observations& out) {
  std::map<std::string, std::size_t> places;
  for (const FileRead& file : files) {
    places.emplace(file.path, places.size());
    if (!file.pauses || !file.pauses->ok()) continue;
    for (const std::int64_t line : file.pause_lines)
      out.lines.push_back({file.path, line, Kind::pauses, "a pause", ""});
  }
  for (const HeardFile& file : out.heartbeats) {
    for (const auto& sender : file.senders) {
      const std::string meaning =
          sender->name.empty() ? "a heartbeat" : "a heartbeat of " + sender->name;
      PackedArrivals::Cursor cursor(sender->arrivals);
      while (const auto arrival = cursor.next())
        out.lines.push_back({file.path, arrival->line, Kind::heartbeats, meaning, ""});
    }
  }
  std::stable_sort(out.lines.begin(), out.lines.end(), [&](const TakenLine& a, const TakenLine& b) {
    return a.path == b.path ? a.line < b.line : places[a.path] < places[b.path];
  });
  read_texts(out.lines);
}

}  // namespace flatline::trace
