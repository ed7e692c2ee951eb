#include "results/begun.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "begun_digests.hpp"
#include "files.hpp"
#include "parts.hpp"

namespace flatline::results {
namespace {

std::string note_in(const std::string& folder) {
  return folder + "/" + std::string(kWorking) + "begun";
}

constexpr const char* kWritten = "written";

// No object if there is no note.
nlohmann::ordered_json read_note(const std::string& folder) {
  const auto text = read_file(note_in(folder));
  return nlohmann::ordered_json::parse(text ? text.value() : "", nullptr, false);
}

Result<std::monostate> keep_note(const std::string& folder, const nlohmann::ordered_json& note) {
  return keep_text(note_in(folder),
                   note.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n");
}

// What a file of parts says of who writes it.
Progress progress_of(const std::string& path, const std::string& plan, bool of_shard_done) {
  const std::unique_ptr<PartLog> log = PartLog::look(path, plan);
  if (!log || (log->is_foreign() && !of_shard_done)) return {};
  Progress progress{State::stopped, log->count(Kept::whole), PartLog::owner(path)};
  if (PartLog::is_at_work(path)) progress.state = State::at_work;
  if (of_shard_done) progress.state = log->is_whole() ? State::done : State::damaged;
  return progress;
}

std::vector<Progress> progress_of_shards(const std::string& folder, const std::string& plan,
                                         std::size_t shards) {
  std::vector<Progress> all(shards);
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error);
       !error && at != std::filesystem::directory_iterator(); at.increment(error)) {
    const std::string name = at->path().filename().string();
    const auto shard = shard_of(name);
    if (!shard || shard->of != shards) continue;
    const Progress found = progress_of(at->path().string(), plan, !name.starts_with(kWorking));
    Progress& known = all[shard->number - 1];
    // Of several that worked on it the furthest counts.
    if (std::pair(found.state, found.worlds_done) > std::pair(known.state, known.worlds_done))
      known = found;
  }
  return all;
}

}  // namespace

const char* name_of(State state) {
  constexpr std::array kNames{"missing", "stopped", "at work", "damaged", "done"};
  return kNames[static_cast<std::size_t>(state)];
}

Result<std::monostate> note_begun(const std::string& folder, const Begun& begun) {
  const nlohmann::ordered_json note{{"worlds", begun.worlds},
                                    {"command", begun.command},
                                    {"version", begun.version},
                                    {"engine", begun.engine},
                                    {"edition", begun.edition},
                                    {"with_detection", begun.with_detection},
                                    {"product", begun.product},
                                    {"input", begun.input},
                                    {"set", begun.set},
                                    {"axes", begun.axes},
                                    {"chosen", begun.chosen},
                                    {kWritten, digests_noted(folder)}};
  return keep_note(folder, note);
}

std::set<std::string> digests_noted(const std::string& folder) {
  const auto note = read_note(folder);
  std::set<std::string> digests;
  if (!note.contains(kWritten)) return digests;
  for (const auto& digest : note[kWritten]) {
    if (digest.is_string()) digests.insert(digest.get<std::string>());
  }
  return digests;
}

Result<std::monostate> note_digest(const std::string& folder, const std::string& sha256) {
  auto note = read_note(folder);
  std::set<std::string> digests = digests_noted(folder);
  if (!note.is_object() || !digests.insert(sha256).second) return std::monostate{};
  note[kWritten] = digests;
  return keep_note(folder, note);
}

std::optional<Begun> read_begun(const std::string& folder) {
  const auto note = read_note(folder);
  Begun begun;
  if (!note.is_object() || !note.contains("worlds") || !note["worlds"].is_number_unsigned())
    return std::nullopt;
  begun.worlds = note["worlds"];
  for (const auto& [name, value] :
       {std::pair("command", &begun.command), std::pair("version", &begun.version),
        std::pair("engine", &begun.engine)}) {
    if (!note.contains(name) || !note[name].is_string()) return std::nullopt;
    *value = note[name];
  }
  // The first edition did not say.
  const auto edition = note.find("edition");
  begun.edition = edition != note.end() && edition->is_number_unsigned()
                      ? edition->get<std::uint64_t>()
                      : std::uint64_t{1};
  const auto detection = note.find("with_detection");
  begun.with_detection = detection == note.end() || *detection != false;
  if (note.contains("product") && note["product"].is_string()) begun.product = note["product"];
  if (note.contains("input") && note["input"].is_string()) begun.input = note["input"];
  for (const auto& [name, list] :
       {std::pair("set", &begun.set), {"axes", &begun.axes}, {"chosen", &begun.chosen}}) {
    if (!note.contains(name)) continue;
    for (const auto& text : note[name]) {
      if (text.is_string()) list->push_back(text);
    }
  }
  return begun;
}

bool is_finished(const std::string& folder) {
  const auto manifest = read_manifest(folder);
  if (!manifest || !manifest.value().complete) return false;
  const auto opened = ResultsFolder::open(folder, manifest.value().plan_sha256);
  return opened && opened.value().complete();
}

std::uint64_t Unfinished::worlds_done() const {
  std::uint64_t done = alone.worlds_done;
  for (const Progress& shard : shards) done += shard.worlds_done;
  return std::min(done, begun.worlds);  // some may be done twice
}

std::optional<Unfinished> unfinished(const std::string& folder) {
  const auto begun = read_begun(folder);
  if (!begun || is_finished(folder)) return std::nullopt;
  Unfinished out;
  out.begun = *begun;
  const std::string plan = plan_begun_in(folder);
  out.alone = progress_of(folder + "/" + std::string(kParts), plan, false);
  if (const std::size_t shards = shards_of(folder); shards > 0)
    out.shards = progress_of_shards(folder, plan, shards);
  return out;
}

}  // namespace flatline::results
