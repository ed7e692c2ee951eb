// Decides what the user's files hold, once all of them are read.

#include "trace/observe.hpp"

#include <algorithm>
#include <array>

#include "flatline/base/check.hpp"
#include "trace/alarms/alarms.hpp"
#include "trace/alarms/near_lines.hpp"
#include "trace/heartbeats/source.hpp"
#include "trace/reading.hpp"
#include "trace/text/rotated.hpp"

namespace flatline::trace {
namespace {

bool has_verdict(const SignsRead& read) {
  const std::vector<NodeSign>& signs = read.signs.signs().all;
  return std::ranges::any_of(signs, [](const NodeSign& sign) { return is_verdict(sign.sign); });
}

std::optional<Problem> take_alarms(FilesRead& read, const ObserveOptions& options,
                                   Observations& out) {
  Result<std::optional<SignsRead>> of_logs = signs_of_logs(read, options);
  if (!of_logs) return of_logs.problems().front();
  std::optional<SignsRead>& signs = read.of_form ? read.of_form : of_logs.value();
  if (read.of_form && of_logs.value() && has_verdict(*of_logs.value())) {
    const auto first = [&](bool FileRead::* is) {
      return std::ranges::find_if(read.files, [&](const FileRead& file) { return file.*is; })->path;
    };
    return file_problem(first(&FileRead::has_product),
                        "this is " + of_logs.value()->log.form + ", but " +
                            first(&FileRead::is_of_alarms) + " is " + read.of_form->log.form,
                        "files of one form, because they name the nodes differently");
  }
  if (!signs) return std::nullopt;
  if (options.lists_lines) list_lines(signs->signs.signs(), out.lines);
  const bool is_nameless = signs->signs.capabilities().is_nameless;
  signs->log.crash_after = options.crash_after;
  signs->signs.write_to(signs->log);
  if (read.has_guess && !read.of_form && signs->log.product.empty() && signs->log.nodes == 1)
    signs->log.doubts.push_back(
        {"The sentences of this log were guessed, and they name only one thing. It may be no node. "
         "Check them with --lines.",
         false, true});
  if (is_nameless && options.words.are_given)
    signs->log.repairs.push_back(
        {"taken for one node: all lines, because the patterns have no {node}", 0, 0});
  out.alarms = std::move(signs->log);
  return std::nullopt;
}

void take_pauses(std::vector<FileRead>& files, Observations& out) {
  std::vector<std::string> paths;
  paths.reserve(files.size());
  for (const FileRead& file : files) paths.push_back(file.path);
  for (const std::vector<std::size_t>& places : rotated_together(paths)) {
    HostPauses host;
    std::vector<ToldPauses> parts;
    for (const std::size_t place : places) {
      FileRead& file = files[place];
      if (file.histograms) out.pauses.push_back({{file.path}, file.format, *file.histograms});
      if (!file.pauses || !file.pauses->ok()) continue;
      host.paths.push_back(file.path);
      host.format = is_pause_log(file.format) ? file.format : Format::pause_lines;
      parts.push_back(std::move(file.pauses->value()));
    }
    if (parts.empty()) continue;
    host.log = log_of_host(std::move(parts), {});
    out.pauses.push_back(std::move(host));
  }
}

// Almost any log can be read as heartbeats. So a better reading of the files rules that reading
// out.
void take_heartbeats(std::vector<FileRead>& files, const ObserveOptions& options,
                     Observations& out) {
  const bool is_asked = options.kind == Kind::heartbeats || names_columns(options.columns);
  const bool has_sure_ones = std::ranges::any_of(files, [](const FileRead& file) {
    return file.has_heartbeats() && (file.speaks_of_heartbeats || !is_any_text(file.format));
  });
  for (FileRead& file : files) {
    if (held_by(file.format) == Kind::round_trips) out.matrices.push_back(file.path);
    if (!file.has_heartbeats() || file.is_empty) continue;
    const bool is_log = file.format == Format::log || file.format == Format::json_lines;
    const bool is_better_read = out.alarms || !out.pauses.empty() || has_sure_ones ||
                                (names_product(options.words) && file.format == Format::log);
    const auto& senders = file.senders->value();
    const bool is_doubted = file.has_product && std::ranges::any_of(senders, [](const auto& one) {
                              return !one->facts.doubts.empty();
                            });
    if (!is_asked && is_log &&
        (file.is_marked || is_doubted || (!file.speaks_of_heartbeats && is_better_read))) {
      file.senders.reset();
      continue;
    }
    out.heartbeats.push_back({file.path, file.format, file.senders->value()});
  }
}

// Ranks the kinds. A single alarm or pause does not outrank the heartbeats of the same files.
std::vector<Kind> kinds_of(const Observations& seen, const std::vector<FileRead>& files) {
  const bool all_are_heard = std::ranges::all_of(
      files, [](const FileRead& file) { return file.is_empty || file.has_heartbeats(); });
  const std::size_t fewest = all_are_heard ? 2 : 1;
  std::size_t pauses = all_are_heard ? 0 : seen.pauses.size();
  for (const HostPauses& host : seen.pauses) pauses += host.log.pauses.size();
  std::vector<Kind> first, last;
  if (seen.alarms) (seen.alarms->alarms.size() >= fewest ? first : last).push_back(Kind::alarms);
  if (!seen.pauses.empty()) (pauses >= fewest ? first : last).push_back(Kind::pauses);
  if (!seen.heartbeats.empty()) first.push_back(Kind::heartbeats);
  if (!seen.matrices.empty()) first.push_back(Kind::round_trips);
  first.insert(first.end(), last.begin(), last.end());
  return first;
}

// Why a file gave nothing, if a reader has tried it.
std::optional<Problem> problem_of(const FileRead& file) {
  if (file.pauses && !file.pauses->ok()) return file.pauses->problems().front();
  if (file.senders && !file.senders->ok() && !file.pauses) return file.senders->problems().front();
  return std::nullopt;
}

// Handles the files that gave nothing. Each is either a quiet log beside others, or an error.
std::optional<Problem> judge_the_rest(const std::vector<FileRead>& files, Observations& out) {
  const bool has_alarms = out.kind() == Kind::alarms && !out.alarms->alarms.empty();
  for (const FileRead& file : files) {
    std::optional<Problem> problem = problem_of(file);
    if (!problem || file.is_empty) continue;
    if (file.pauses) {
      if (!has_alarms) return problem;
      out.alarms->repairs.push_back({"pauses are left out: " + problem->text(), 0, 0});
    } else if (file.has_product && out.alarms) {
      continue;
    } else if (out.kind() == Kind::heartbeats
                   ? file.speaks_of_heartbeats || file.format == Format::table
                   : !is_any_text(file.format)) {
      return problem;
    } else if (!file.has_stamps) {
      out.doubts.push_back({file.path + " is not understood, and is left out.", true, false});
      out.not_understood.push_back(file.path);
    }
  }
  return std::nullopt;
}

Problem no_alarms_in(const std::string& path, const AlarmWords& words) {
  if (names_product(words))
    return file_problem(path,
                        "no line tells of a node that " + words.products.front().name + " gave up",
                        "a log with false alarms; what a time without any proves tells flatline "
                        "bound --seen 0 --in 30d --on NODES --at-most 1/month");
  return file_problem(path, "no line tells of a node that was given up",
                      "--system NAME for the quiet log of a product, or --down PATTERN --up "
                      "PATTERN for another one");
}

// The files hold nothing, or not the kind that the user asks for.
Problem refusal_of(const std::vector<FileRead>& files, const ObserveOptions& options,
                   const Observations& seen) {
  const auto full =
      std::ranges::find_if(files, [](const FileRead& file) { return !file.is_empty; });
  const FileRead& first = full == files.end() ? files.front() : *full;
  if (full == files.end() && !options.words.others.empty())
    return file_problem(first.path, "the file is empty", "a log");
  for (const FileRead& file : files) {
    const bool is_own =
        !options.kind || options.kind == (file.pauses ? Kind::pauses : Kind::heartbeats);
    const auto problem = problem_of(file);
    const bool is_of_named = names_product(options.words) && !options.kind && !file.pauses &&
                             file.format == Format::log && !file.speaks_of_heartbeats;
    if (problem && is_own && !is_of_named && (seen.kinds.empty() || !file.has_product) &&
        !options.words.are_given && (!file.is_empty || full == files.end()))
      return *problem;
  }
  if (seen.kinds.empty() && (!options.kind || options.kind == Kind::alarms)) {
    if (!options.words.are_given) return no_alarms_in(first.path, options.words);
    std::vector<std::string> paths;
    paths.reserve(files.size());
    for (const FileRead& file : files) paths.push_back(file.path);
    return no_line_fits(paths, options.words);
  }
  const std::string held(seen.kinds.empty() ? "" : name_of(seen.kind()));
  return file_problem(first.path,
                      "the files hold no " + std::string(name_of(*options.kind)) +
                          (held.empty() ? "" : ", but " + held),
                      held.empty() ? "a form of docs/reference/TRACES.md" : "--kind " + held);
}

}  // namespace

std::string_view name_of(Kind kind) {
  constexpr std::array<std::string_view, 4> kNames{"heartbeats", "pauses", "round trips", "alarms"};
  return kNames.at(static_cast<std::size_t>(kind));
}

std::vector<Doubt> Observations::doubts_on(Kind of) const {
  std::vector<Doubt> out = doubts;
  const auto add = [&](const std::vector<Doubt>& more) {
    for (const Doubt& doubt : more) {
      if (std::ranges::none_of(out, [&](const Doubt& one) { return one.text == doubt.text; }))
        out.push_back(doubt);
    }
  };
  if (of == Kind::alarms && alarms) add(alarms->doubts);
  for (const HostPauses& host : pauses) {
    if (of == Kind::pauses) add(host.log.doubts);
  }
  for (const HeardFile& file : heartbeats) {
    for (const auto& sender : file.senders) {
      if (of == Kind::heartbeats) add(sender->facts.doubts);
    }
  }
  return out;
}

Result<Observations> observe(const std::vector<std::string>& paths, const ObserveOptions& options) {
  FLATLINE_CHECK(!paths.empty(), "there is a file");
  Result<FilesRead> read = read_files(paths, options);
  if (!read) return read.problems();
  std::vector<FileRead>& files = read.value().files;
  Observations out;
  if (auto problem = take_alarms(read.value(), options, out)) return *std::move(problem);
  take_pauses(files, out);
  if (out.alarms) blame_sleep(out.pauses, *out.alarms);
  take_heartbeats(files, options, out);
  out.kinds = kinds_of(out, files);
  const auto asked = std::find(out.kinds.begin(), out.kinds.end(), options.kind);
  if (out.kinds.empty() || (options.kind && asked == out.kinds.end()))
    return refusal_of(files, options, out);
  if (options.kind) std::rotate(out.kinds.begin(), asked, asked + 1);
  if (auto problem = judge_the_rest(files, out)) return *std::move(problem);
  for (const FileRead& file : files) {
    if (!file.encoding_doubt.empty()) out.doubts.push_back({file.encoding_doubt, true, true});
  }
  // Heartbeats show their own gaps, so unmatched lines on failures do not matter there.
  if (const auto& unread = read.value().unread; unread && out.kind() != Kind::heartbeats)
    out.doubts.push_back(*unread);
  if (options.lists_lines) complete_lines(files, out);
  return out;
}

}  // namespace flatline::trace
