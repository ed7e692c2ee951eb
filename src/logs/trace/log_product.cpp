// Decides which product wrote the logs among the user's files.

#include <algorithm>

#include "base/words.hpp"
#include "trace/reading.hpp"

namespace flatline::trace {
namespace {

// Whether the patterns are those of a library for leases, which writes into the logs of other
// products.
bool is_of_library(const LogWords& product) {
  return std::ranges::any_of(product.tellings, [](const Telling& telling) {
    return std::ranges::any_of(telling, is_of_lease, &SignPattern::sign);
  });
}

// The product that the user named comes first, then any other product, then guessed patterns.
// Verdicts weigh more than marks. A library that the user did not name is chosen only if no product
// matches.
std::optional<ProductMatch> likeliest(const std::vector<ProductMatch>& matches,
                                      const FilesRead& read, const AlarmWords& words) {
  const std::size_t asked = words.products.size(), known = asked + words.others.size();
  const auto first = [&](std::size_t from, std::size_t to, std::int64_t ProductMatch::* evidence,
                         bool of_libraries = false) {
    return std::ranges::find_if(matches, [&](const ProductMatch& one) {
      if (one.product < from || one.product >= to || one.*evidence == 0) return false;
      const bool is_wanted = names_product(words) && one.product < asked;
      return (!is_wanted && is_of_library(read.products[one.product])) == of_libraries;
    });
  };
  for (const auto found :
       {first(0, asked, &ProductMatch::verdicts), first(0, asked, &ProductMatch::marks),
        first(asked, known, &ProductMatch::verdicts), first(asked, known, &ProductMatch::marks),
        first(0, asked, &ProductMatch::verdicts, true),
        first(known, known + 1, &ProductMatch::verdicts),
        first(0, asked, &ProductMatch::marks, true)}) {
    if (found != matches.end()) return *found;
  }
  return std::nullopt;
}

std::optional<Problem> verdict_without_time(const std::vector<ScannedLog>& logs) {
  for (const ScannedLog& log : logs) {
    for (const auto& [which, matches] : log.matches) {
      if (matches.without_time == 0) continue;
      Problem problem = file_problem(log.path, "a line tells of a node, but not when",
                                     "a log with time stamps: kubectl logs --timestamps, "
                                     "docker logs -t, journalctl -o short-iso-precise");
      problem.line = static_cast<int>(matches.first_without_time);
      return problem;
    }
  }
  return std::nullopt;
}

// Whether the files may be an alarm-free log of the product that the user named, although no line
// identifies the product.
bool may_be_quiet_log(const FilesRead& read, const std::vector<ProductMatch>& matches,
                      const ObserveOptions& options) {
  const AlarmWords& words = options.words;
  if (!names_product(words) || words.products.empty()) return false;
  const bool has_line = std::ranges::any_of(
      matches, [&](const ProductMatch& one) { return one.product < words.products.size(); });
  if (!words.may_be_quiet) return has_line && !words.are_given;
  return has_line || options.kind == Kind::alarms ||
         std::ranges::all_of(read.files, [](const FileRead& file) {
           const bool is_log = file.format == Format::log || file.format == Format::product_log ||
                               (file.format == Format::json_lines && !file.has_heartbeats());
           return file.is_empty || (is_log && !file.speaks_of_heartbeats);
         });
}

// Raises a doubt if many lines report a failure and match no pattern: a pattern may be out of date.
// `of_guests`: lines that are known to be alarms of another product.
std::optional<Doubt> doubt_on_unread(const std::vector<ScannedLog>& logs, std::int64_t verdicts,
                                     std::int64_t of_guests) {
  constexpr std::int64_t kFewest = 5, kForEachVerdict = 3;
  std::int64_t unread = -of_guests;
  const ScannedLog* first = nullptr;
  for (const ScannedLog& log : logs) {
    std::int64_t read = 0;
    for (const auto& [which, matches] : log.matches) read = std::max(read, matches.failures);
    unread += log.failures - read;
    if (first == nullptr && log.failures > read) first = &log;
  }
  if (first == nullptr || unread < kFewest || unread <= kForEachVerdict * verdicts)
    return std::nullopt;
  return Doubt{std::to_string(unread) + " lines speak of a failure and fit no pattern. Look near " +
                   first->path + ":" + std::to_string(first->first_failure) +
                   ". If they are alarms, name them with --down and --up.",
               true, false};
}

std::optional<Doubt> doubt_on_near_lines(const std::vector<ScannedLog>& logs) {
  const auto first = std::ranges::find_if(logs, &ScannedLog::near_lines);
  if (first == logs.end()) return std::nullopt;
  std::int64_t lines = 0;
  for (const ScannedLog& log : logs) lines += log.near_lines;
  return Doubt{"Lines that nearly fit an alarm are left out (" + std::to_string(lines) +
                   ", first " + first->path + ":" + first->first_near_line +
                   "). If they are alarms, name each wording with a --down of its own.",
               true, false};
}

struct Guest {
  std::string name;
  std::int64_t lines = 0;  // that report its alarms
};

// The guests of `host` that have alarms in its logs. "rabbitmq-client" is a guest of "rabbitmq".
std::vector<Guest> guests_of(const std::string& host, const std::vector<ScannedLog>& logs,
                             const std::vector<LogWords>& guests) {
  std::vector<Guest> out;
  for (std::size_t place = 0; place < guests.size(); ++place) {
    Guest guest{guests[place].name};
    for (const ScannedLog& log : logs) {
      if (const auto found = log.of_guests.find(place); found != log.of_guests.end())
        guest.lines += found->second;
    }
    if (guest.lines > 0 && guest.name.starts_with(host + "-")) out.push_back(std::move(guest));
  }
  return out;
}

// Tells the user how to read the guest's alarms. `may_be_meant`: the user named no product, and the
// host has no alarm.
void point_to(const Guest& guest, bool may_be_meant, AlarmLog& log) {
  if (!may_be_meant) {
    log.repairs.push_back(
        {"--system " + guest.name + " reads the lines on its alarms, which are left out",
         guest.lines, 0});
    return;
  }
  log.doubts.insert(log.doubts.begin(),
                    {"The log has alarms of " + guest.name + " (" + std::to_string(guest.lines) +
                         (guest.lines == 1 ? " line" : " lines") + "), and none of " + log.product +
                         ". To count them, add --system " + guest.name + ".",
                     true, false});
}

// The guessed patterns come after all products.
bool is_guessed(const FilesRead& read, const ProductMatch& match) {
  return read.has_guess && match.product + 1 == read.products.size();
}

// Shows one line that the guess took.
Doubt doubt_on_guess(const std::vector<ScannedLog>& logs, const ProductMatch& match) {
  const std::pair which(match.product, match.telling);
  const auto log = std::ranges::find_if(logs, [&](const ScannedLog& one) {
    return one.matches.contains(which) && one.matches.at(which).verdicts > 0;
  });
  return {"The alarms are guessed from lines such as " + log->path + ":" +
          log->matches.at(which).first_verdict +
          ". If that is no alarm, name the right lines with --down and --up."};
}

void describe(const FilesRead& read, const std::vector<ProductMatch>& matches,
              const ProductMatch& match, const ObserveOptions& options, AlarmLog& log) {
  const LogWords& product = read.products[match.product];
  log.product = product.name;
  log.form = options.words.are_given ? "a log, by your patterns" : "a log of " + product.name;
  if (is_guessed(read, match)) {
    const auto quoted = [&](Sign sign) {
      std::vector<std::string> texts;
      for (const SignPattern& pattern : product.tellings.front()) {
        const std::size_t from = pattern.text.starts_with(kSelfMark) ? kSelfMark.size() : 0;
        if (pattern.sign == sign) texts.push_back('"' + pattern.text.substr(from) + '"');
      }
      return joined(texts, " or ");
    };
    const std::string up = quoted(Sign::up);
    log.form = "a log of an unknown program";
    log.repairs.push_back(
        {"taken for alarms: lines with " + quoted(Sign::down) + (up.empty() ? "" : " until " + up),
         0, 0});
  }
  if (std::ranges::all_of(read.files, &FileRead::is_empty)) log.form = "an empty log";
  for (const ProductMatch& other : matches) {
    if (other.product == match.product || other.marks == 0 || other.verdicts == 0 ||
        other.product >= options.words.products.size())
      continue;
    if (is_of_library(product) && is_of_library(read.products[other.product]))
      continue;  // both match the same lines
    const std::string& name = read.products[other.product].name;
    log.repairs.push_back(
        {"lines of another product are left out; to read them, say --system " + name, 0, 0});
  }
}

}  // namespace

Result<std::optional<SignsRead>> signs_of_logs(FilesRead& read, const ObserveOptions& options) {
  const std::vector<ProductMatch> matches = product_matches(read.logs);
  std::optional<ProductMatch> match = likeliest(matches, read, options.words);
  if (!match || match->verdicts == 0) {
    const bool has_heartbeats =
        std::ranges::any_of(read.files, [](const FileRead& file) { return file.has_heartbeats(); });
    if (auto problem = verdict_without_time(read.logs); problem && !has_heartbeats)
      return *std::move(problem);
  }
  if (!match && may_be_quiet_log(read, matches, options)) match = ProductMatch{};
  const std::vector<Guest> guests =
      match ? guests_of(read.products[match->product].name, read.logs, options.words.guests)
            : std::vector<Guest>();
  std::int64_t of_guests = 0;
  for (const Guest& guest : guests) of_guests += guest.lines;
  read.unread = doubt_on_unread(read.logs, match ? match->verdicts : 0, of_guests);
  if (!match) return std::optional<SignsRead>();
  if (!read.unread && (is_guessed(read, *match) || options.words.are_given))
    read.unread = doubt_on_near_lines(read.logs);
  const LogWords& product = read.products[match->product];
  const Telling none;
  std::vector<Doubt> first;
  if (is_guessed(read, *match) && match->verdicts > 0)
    first.push_back(doubt_on_guess(read.logs, *match));
  // An empty file is the user's word that there was no alarm.
  const bool has_lines = std::ranges::any_of(read.logs, &ScannedLog::lines);
  SignsRead out = signs_of(std::move(read.logs), *match,
                           product.tellings.empty() ? none : product.tellings[match->telling],
                           std::move(read.names));
  if (is_guessed(read, *match) || options.words.are_given)
    out.signs.capabilities().may_repeat = true;
  for (const auto& [node, zone] : read.zones) out.signs.in_zone(node, zone);
  describe(read, matches, *match, options, out.log);
  if (match->telling < product.limits.size()) out.log.limits = product.limits[match->telling];
  // A start or a symptom proves nothing: clients and other parts of a product log them too.
  const bool is_unknown = !options.words.are_given && match->marks + match->verdicts == 0 &&
                          std::ranges::all_of(out.signs.signs().all, is_addition, &NodeSign::sign);
  if (const std::string& advice = out.log.limits.without_witness; has_lines && !advice.empty()) {
    doubt_sight(out.signs.signs(), advice, out.log);
  } else if (has_lines && is_unknown) {
    first.push_back({"No line shows that this log would tell of an alarm of " + product.name + ".",
                     true, false});
  }
  out.log.doubts.insert(out.log.doubts.begin(), first.begin(), first.end());
  for (const Guest& guest : guests)
    point_to(guest, match->verdicts == 0 && !names_product(options.words), out.log);
  return std::optional(std::move(out));
}

void blame_sleep(const std::vector<HostPauses>& hosts, AlarmLog& log) {
  // If an alarm begins only as so long a pause ends, its observer has slept too.
  constexpr Duration kSleep = minutes(2), kAtOnce = seconds(5);
  for (const HostPauses& host : hosts) {
    if (!log.is_dated || !host.log.since_1970 || !host.log.exact_times) continue;
    for (const Pause& pause : host.log.pauses) {
      if (pause.length_ns < kSleep.ns) continue;
      const std::int64_t woken = *host.log.since_1970 + pause.at_ns + pause.length_ns;
      auto alarm = std::ranges::lower_bound(log.alarms, woken - kAtOnce.ns, {}, &Alarm::at_ns);
      for (; alarm != log.alarms.end() && alarm->at_ns <= woken + kAtOnce.ns; ++alarm)
        alarm->beyond_timeout = true;
    }
  }
}

}  // namespace flatline::trace
