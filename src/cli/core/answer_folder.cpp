// Writes an answer, its page and its data into the folder of --out, and protects the user's files.
#include "cli/core/answer_folder.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <utility>

#include "cli/core/command.hpp"
#include "cli/core/pictures.hpp"
#include "results/store.hpp"

namespace flatline::cli {

namespace fs = std::filesystem;

namespace {

std::string in_folder(const Delivery& delivery, const std::string& name) {
  return delivery.out + "/" + name;
}

results::OwnFiles files_of_answer(const Delivery& delivery) {
  return {delivery.out, fs::path(delivery.document).stem().string()};
}

std::string text_in(const Delivery& delivery, const std::string& name) {
  auto text = results::read_file(in_folder(delivery, name));
  return text.ok() ? std::move(text).value() : std::string();
}

// The page of the folder, with its escapes undone.
std::string plain_page(const Delivery& delivery) {
  std::string page = text_in(delivery, report::kPageFile);
  // The ampersand comes last, or "&amp;lt;" would become "<".
  constexpr std::array<std::pair<std::string_view, char>, 5> kEscapes{
      {{"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&#39;", '\''}, {"&amp;", '&'}}};
  for (const auto& [escape, plain] : kEscapes) {
    std::string out;
    std::size_t from = 0;
    for (std::size_t at = 0; (at = page.find(escape, from)) != std::string::npos;) {
      out.append(page, from, at - from) += plain;
      from = at + escape.size();
    }
    page = out.append(page, from);
  }
  return page;
}

std::string title_in(const std::string& page) {
  constexpr std::string_view kBegin = "<title>";
  const std::size_t begin = page.find(kBegin);
  const std::size_t end = page.find("</title>", begin);
  if (end == std::string::npos) return "another answer";
  return page.substr(begin + kBegin.size(), end - begin - kBegin.size());
}

// Whether the folder holds an answer but no list of its files. An earlier flatline wrote none, and
// a copy may have lost it.
bool holds_unlisted_answer(const Delivery& delivery) {
  std::error_code error;
  return !files_of_answer(delivery).exist() &&
         fs::exists(in_folder(delivery, delivery.document), error) &&
         text_in(delivery, report::kPageFile).find(R"("generator" content="flatline )") !=
             std::string::npos;
}

// Whether a file without a digest belongs to the answer in the folder.
bool is_of_unlisted_answer(const Delivery& delivery, const std::string& name) {
  if (!holds_unlisted_answer(delivery)) return false;
  // People edit the scenario. The page quotes it as it was written.
  return name != "scenario.json" ||
         plain_page(delivery).find(text_in(delivery, name)) != std::string::npos;
}

// Whether the folder holds only the files of shards that share the search for the answer.
bool holds_only_work(const fs::path& folder) {
  std::error_code error;
  return std::all_of(fs::directory_iterator(folder, error), {}, [](const auto& entry) {
    return entry.path().filename().string().starts_with(".flatline-");
  });
}

// The names of the files that are known before the work.
std::vector<std::string> known_names(const Delivery& delivery) {
  std::vector<std::string> names = delivery.side_files;
  names.insert(names.end(), {delivery.document, report::kPageFile});
  return names;
}

// Refuses to write or delete a file that the command line names for another purpose.
void require_not_named(const Delivery& delivery, const std::vector<std::string>& names) {
  std::vector<std::string> paths = files_of_answer(delivery).paths();
  for (const std::string& name : names) paths.push_back(in_folder(delivery, name));
  for (const std::string& path : paths) {
    std::vector<NamedPath> others = delivery.named;
    if (path == in_folder(delivery, report::kPageFile))  // --html writes the same page.
      std::erase_if(others, [](const NamedPath& other) { return other.option == "--html"; });
    require_distinct({"--out", path}, others);
  }
}

}  // namespace

bool takes_answer(const Delivery& delivery) {
  std::error_code error;
  if (!fs::is_directory(delivery.out, error)) return !fs::exists(delivery.out, error);
  return holds_only_work(delivery.out) || files_of_answer(delivery).exist() ||
         holds_unlisted_answer(delivery);
}

Problems protected_files(const Delivery& delivery) {
  Problems problems;
  for (const std::string& name : known_names(delivery)) {
    if (name != report::kPageFile && is_of_unlisted_answer(delivery, name)) continue;
    const auto checked = results::check_replaceable(in_folder(delivery, name));
    if (!checked) problems.push_back(checked.problems().front());
  }
  return problems;
}

void require_answer_folder(const Delivery& delivery) {
  const std::string& folder = delivery.out;
  if (folder.empty()) fail(kUsage, "--out is empty; expected the name of a folder");
  std::error_code error;
  if (fs::exists(folder, error) && !fs::is_directory(folder, error))
    fail(kInputOutput, folder + ": is a file; expected a folder");
  if (!takes_answer(delivery))
    fail(kInputOutput, folder + ": holds other files; expected a new folder");
  require_not_named(delivery, known_names(delivery));
  if (const Problems problems = protected_files(delivery); !problems.empty())
    fail(kInputOutput, problems);
}

std::string write_answer_folder(const std::vector<report::SideFile>& side_files,
                                std::vector<results::OwnFile> page, const std::string& json,
                                const Delivery& delivery) {
  std::vector<results::OwnFile> files;
  const auto add = [&](const std::string& name, const std::string& text) {
    files.push_back({name, text, false, is_of_unlisted_answer(delivery, name)});
  };
  for (const report::SideFile& file : side_files) add(file.name, file.text);
  for (results::OwnFile& file : page) files.push_back(std::move(file));
  add(delivery.document, json);  // Written last, so it marks the folder as complete.
  std::vector<std::string> names;
  names.reserve(files.size());
  for (const results::OwnFile& file : files) names.push_back(file.name);
  require_not_named(delivery, names);

  const std::string before = text_in(delivery, delivery.document);
  std::string replaced = before.empty() || before == json ? "" : title_in(plain_page(delivery));
  std::error_code error;
  fs::create_directories(delivery.out, error);
  if (error) fail(kInputOutput, delivery.out + ": " + error.message());
  const auto written = value_or_fail(files_of_answer(delivery).replace(files), kInputOutput);
  tell_of(written, delivery.quiet);
  write_pngs(delivery.out, written, delivery.quiet);
  return replaced;
}

}  // namespace flatline::cli
