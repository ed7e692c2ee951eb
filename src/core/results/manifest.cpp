#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "base/text.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::results {
namespace {

using nlohmann::json;

enum class Kind { text, texts, hash, hash_or_null, count, flag, edition, later_text, digests };

// The one list of keys: writing, reading and the check for unknown keys all go through it. `visit`
// is called as visit(key, kind, member).
template <typename AnyManifest, typename Visit>
void for_each_key(AnyManifest& m, Visit visit) {
  visit("name", Kind::text, m.name);
  visit("scenario_sha256", Kind::hash, m.scenario_sha256);
  visit("seed", Kind::count, m.seed);
  visit("replications", Kind::count, m.replications);
  visit("engine", Kind::text, m.engine);
  visit("version", Kind::text, m.version);
  visit("compiler", Kind::text, m.compiler);
  visit("build_type", Kind::text, m.build_type);
  visit("rows", Kind::count, m.rows);
  visit("digest", Kind::hash, m.digest);
  visit("detection_sha256", Kind::hash_or_null, m.detection_sha256);
  visit("mistakes_sha256", Kind::hash, m.mistakes_sha256);
  visit("plan_sha256", Kind::hash, m.plan_sha256);
  visit("worlds", Kind::count, m.worlds);
  visit("complete", Kind::flag, m.complete);
  visit("duration", Kind::text, m.duration);
  visit("command", Kind::text, m.command);
  visit("conditions", Kind::texts, m.conditions);
  visit("edition", Kind::edition, m.edition);
  visit("commit", Kind::later_text, m.commit);
  visit("inputs", Kind::digests, m.inputs);
  visit("plugins", Kind::digests, m.plugins);
  visit("swept", Kind::flag, m.swept);
  visit("product", Kind::text, m.product);
  visit("input", Kind::text, m.input);
  visit("set", Kind::texts, m.set);
  visit("axes", Kind::texts, m.axes);
  visit("chosen", Kind::texts, m.chosen);
  visit("down_to", Kind::text, m.down_to);
  visit("estimate_sha256", Kind::hash, m.estimate_sha256);
}

bool take(const json& value, Kind kind, std::string& member) {
  if (kind == Kind::hash_or_null && value.is_null()) return true;
  if (!value.is_string()) return false;
  member = value.get<std::string>();
  return kind == Kind::text || kind == Kind::later_text || is_sha256(member);
}
bool take(const json& value, Kind, std::vector<std::string>& member) {
  const auto is_text = [](const json& item) { return item.is_string(); };
  if (!value.is_array() || !std::all_of(value.begin(), value.end(), is_text)) return false;
  member = value.get<std::vector<std::string>>();
  return true;
}
bool take(const json& value, Kind, std::map<std::string, std::string>& member) {
  const auto is_hash = [](const json& item) {
    return item.is_string() && is_sha256(item.get<std::string>());
  };
  if (!value.is_object() || !std::all_of(value.begin(), value.end(), is_hash)) return false;
  member = value.get<std::map<std::string, std::string>>();
  return true;
}
bool take(const json& value, Kind, std::uint64_t& member) {
  // nlohmann turns -5 and 2.9 into unsigned numbers if asked; only what was written as one counts.
  if (!value.is_number_unsigned()) return false;
  member = value.get<std::uint64_t>();
  return true;
}
bool take(const json& value, Kind, bool& member) {
  if (!value.is_boolean()) return false;
  member = value.get<bool>();
  return true;
}

template <typename Value>
bool take(const json& value, Kind kind, std::optional<Value>& member) {
  return take(value, kind, member.emplace());
}

const char* wanted(Kind kind) {
  switch (kind) {
    case Kind::digests:
      return "names, each with 64 lower-case hex digits";
    case Kind::text:
    case Kind::later_text:
      return "a string";
    case Kind::texts:
      return "a list of strings";
    case Kind::hash:
      return "64 lower-case hex digits";
    case Kind::hash_or_null:
      return "64 lower-case hex digits, or null";
    case Kind::count:
    case Kind::edition:
      return "a whole number from 0 to 2^64 - 1";
    case Kind::flag:
      return "true or false";
  }
  return "";
}

Problem bad_key(const std::string& file, const std::string& key, std::string message,
                std::string expected = {}) {
  Problem p;
  p.file = file;
  if (!key.empty()) p.pointer = "/" + key;
  p.message = std::move(message);
  p.expected = std::move(expected);
  return p;
}

}  // namespace

std::string to_json(const Manifest& manifest) {
  std::string out = "{";
  for_each_key(manifest, [&out](const char* key, Kind kind, const auto& member) {
    json value;
    if constexpr (requires { member.has_value(); }) {
      if (!member) return;
      value = *member;
    } else {
      value = member;
    }
    if (kind == Kind::hash_or_null && value == "") value = nullptr;
    out += out.size() == 1 ? "\n  \"" : ",\n  \"";
    out += std::string(key) + "\": " + value.dump(-1, ' ', false, json::error_handler_t::replace);
  });
  return out + "\n}\n";
}

Result<Manifest> manifest_from_json(std::string_view text, const std::string& file) {
  Problems problems;
  std::set<std::string> seen;
  const auto note_repeated = [&](int depth, json::parse_event_t event, const json& parsed) {
    // A repeated key would silently win otherwise.
    if (event == json::parse_event_t::key && depth == 1 &&
        !seen.insert(parsed.get<std::string>()).second) {
      problems.push_back(bad_key(file, parsed.get<std::string>(), "the key is there twice"));
    }
    return true;
  };
  json document;
  try {
    document = json::parse(text, note_repeated);
  } catch (const json::exception& error) {
    return bad_key(file, "", "not valid JSON", "a manifest that flatline wrote");
  }
  if (!document.is_object())
    return bad_key(file, "", "not a JSON object", "a manifest that flatline wrote");
  Manifest manifest;
  std::vector<std::string> known;
  for_each_key(manifest, [&](const char* key, Kind kind, auto& member) {
    known.emplace_back(key);
    const auto at = document.find(key);
    constexpr bool kIsOptional = requires {
      member.has_value();
    };
    if (at == document.end() && (kIsOptional || kind == Kind::later_text || kind == Kind::digests))
      return;
    if (at == document.end() && kind == Kind::edition) {
      manifest.edition = 1;  // The first one did not say.
    } else if (at == document.end()) {
      problems.push_back(bad_key(
          file, key, "the key is missing",
          std::string(wanted(kind)) + "; if an earlier flatline made this folder, run it again"));
    } else if (!take(*at, kind, member)) {
      problems.push_back(bad_key(file, key, "the value is of the wrong kind", wanted(kind)));
    }
  });
  for (const auto& item : document.items()) {
    if (std::find(known.begin(), known.end(), item.key()) != known.end()) continue;
    Problem p = bad_key(file, item.key(), "unknown key \"" + item.key() + "\"");
    p.suggestion = nearest_name(item.key(), known);
    problems.push_back(std::move(p));
  }
  if (!problems.empty()) return problems;
  return manifest;
}

Result<Manifest> read_manifest(const std::string& folder) {
  const std::string path = folder + "/manifest.json";
  const Result<std::string> text = read_file(path);
  if (!text) return text.problems();
  return manifest_from_json(text.value(), path);
}

}  // namespace flatline::results
