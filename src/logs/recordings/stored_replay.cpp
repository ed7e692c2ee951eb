// The scenario.json of a replay: it names the trace and the options, so that it can be repeated.

#include <algorithm>
#include <array>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "base/failure.hpp"
#include "base/open_input.hpp"
#include "loading/input_file.hpp"
#include "recordings/column_options.hpp"
#include "recordings/replay.hpp"
#include "results/store.hpp"

namespace flatline::study {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::ordered_json;

std::vector<std::string> replay_options(const ReplayRequest& request, const TraceInput& input) {
  std::vector<std::string> out;
  const auto add = [&](const std::string& option, const std::vector<std::string>& texts) {
    for (const std::string& text : texts) out.insert(out.end(), {option, text});
  };
  add("--detector", request.detectors);
  add("--set", request.settings);
  add("--axis", request.axes);
  if (!request.interval.empty()) add("--interval", {request.interval});
  for (const auto& [name, value] : given_options(input)) add("--" + name, {value});
  if (!input.clocks.empty()) add("--clocks", {input.clocks});
  return out;
}

// A stored replay may come from anybody, so it must not load a plug-in or name a file to write.
bool is_stored_option(const std::string& option) {
  constexpr std::array kOthers{"detector", "set", "axis", "interval", "clocks", kCrashAfter};
  const auto matches = [&](const char* name) { return option == std::string("--") + name; };
  return std::ranges::any_of(kOthers, matches) ||
         std::ranges::any_of(kColumnOptions, matches, &ColumnOption::name);
}

bool has_digest(const fs::path& path, const std::string& sha256) {
  return is_plain_file(path.string()) && loading::file_sha256(path.string()) == sha256;
}

std::vector<StoredFile> files_in(const Json& replay) {
  std::vector<StoredFile> out{{replay.at("trace"), replay.at("sha256")}};
  for (const Json& more : replay.value("more_traces", Json::array()))
    out.push_back({more.at("trace"), more.at("sha256")});
  for (const Json& file : replay.value("deadlines", Json::array()))
    out.push_back({file.at("file"), file.at("sha256"), file.at("label").get<std::string>()});
  return out;
}

[[noreturn]] void refuse_stored(const std::string& path) {
  fail(kInvalid, path +
                     ": /replay: expected \"trace\", \"sha256\" and \"options\", as flatline "
                     "replay writes them");
}

// flatline 0.1.0 stored a replay as its detectors and a faultless link. Simulating that would
// mislead.
void refuse_earlier_replay(const std::string& path, const Json& scenario) {
  const auto text = [&](const char* key) {
    return scenario.contains(key) && scenario[key].is_string() ? scenario[key].get<std::string>()
                                                               : std::string();
  };
  const std::string name = text("name"), begin = "replay of ";
  if (!name.starts_with(begin) ||
      text("why") != "What these detectors would have done on the recorded heartbeats.")
    return;
  const auto manifest = results::read_manifest(fs::path(path).parent_path().string());
  const bool is_known = manifest.ok() && manifest.value().name == name;
  fail(kInvalid, path + ": this is what an earlier flatline kept of the " + name +
                     ". It does not say what was recorded, so that a simulation would show a "
                     "network without faults or loss; expected " +
                     (is_known ? "the command that made it: " + manifest.value().command
                               : "flatline replay " + name.substr(begin.size())));
}

}  // namespace

std::string replay_json(const std::string& name, const std::string& why,
                        const ReplayRequest& request, const std::vector<TraceInput>& inputs) {
  const auto named = [](const TraceInput& input) {
    return Json{{"trace", input.path}, {"sha256", input.sha256()}};
  };
  Json replay = named(inputs.front());
  for (std::size_t i = 1; i < inputs.size(); ++i) replay["more_traces"].push_back(named(inputs[i]));
  for (const LabelledFile& file : request.deadlines) {
    replay["deadlines"].push_back(Json{
        {"file", file.path}, {"sha256", loading::file_sha256(file.path)}, {"label", file.label}});
  }
  replay["options"] = replay_options(request, inputs.front());
  return Json{{"name", name}, {"why", why}, {"replay", replay}}.dump(
             2, ' ', false, Json::error_handler_t::replace) +
         "\n";
}

std::vector<StoredFile> files_of_replay(const std::string& scenario) {
  const std::string text = value_or_fail(results::read_text(scenario), kInputOutput);
  const Json root = Json::parse(text, nullptr, false, true);
  try {
    if (!root.contains("replay")) refuse_earlier_replay(scenario, root);
    return files_in(root.at("replay"));
  } catch (const Json::exception&) {
    refuse_stored(scenario);
  }
}

std::string where_is(const StoredFile& file, const std::string& scenario) {
  const fs::path path(file.path), folder = fs::path(scenario).parent_path();
  std::vector<fs::path> places{file.path.starts_with('-') ? "." / path : path,
                               folder / path.filename(),
                               folder / path.parent_path().filename() / path.filename()};
  std::error_code error;
  for (fs::path above = fs::absolute(scenario, error); above.has_relative_path();) {
    above = above.parent_path();
    places.push_back(above / path);
  }
  auto found = std::find_if(places.begin(), places.end(),
                            [&](const fs::path& one) { return has_digest(one, file.sha256); });
  if (found == places.end())
    found = std::find_if(places.begin(), places.end(),
                         [&](const fs::path& one) { return fs::is_regular_file(one, error); });
  return (found == places.end() ? places.front() : *found).string();
}

std::optional<std::vector<std::string>> stored_replay(const std::string& path) {
  std::error_code error;
  if (!fs::is_regular_file(path, error)) return std::nullopt;
  const auto text = results::read_text(path);
  if (!text.ok() || text.value().find("\"replay") == std::string::npos) return std::nullopt;
  const Json root = Json::parse(text.value(), nullptr, false, true);
  if (!root.is_object()) return std::nullopt;
  if (!root.contains("replay")) {
    refuse_earlier_replay(path, root);
    return std::nullopt;
  }
  try {
    const Json& replay = root.at("replay");
    std::vector<std::string> arguments;
    for (const StoredFile& file : files_in(replay)) {
      const std::string found = where_is(file, path);
      if (!has_digest(found, file.sha256))
        fail(kInputOutput, path + ": this replays " + file.path +
                               ", which is gone or was changed; expected it there, or beside this "
                               "file, with the SHA-256 " +
                               file.sha256);
      arguments.push_back(file.label ? "--deadlines=" + *file.label + "=" + found : found);
    }
    const std::vector<std::string> options = replay.at("options");
    for (std::size_t i = 0; i < options.size(); i += 2) {
      if (i + 1 == options.size() || !is_stored_option(options[i])) refuse_stored(path);
      arguments.push_back(options[i] + "=" + options[i + 1]);
    }
    return arguments;
  } catch (const Json::exception&) {
    refuse_stored(path);
  }
}

}  // namespace flatline::study
