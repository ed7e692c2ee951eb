// Tells whether flatline wrote a file, and whether it was changed since. The evidence is a "seal"
// (a comment with the file's own digest), or else the folder's list of digests.
#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "file_list.hpp"
#include "files.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::results {
namespace {

constexpr std::string_view kSealWords = "flatline replaces this file only while it is unchanged: ";
constexpr std::size_t kSealDigits = 32;
constexpr std::size_t kHeadBytes = 2048;  // Seals and marks lie within this many bytes.

// The signature of a kind of file that flatline 0.1.0 wrote without a digest.
struct EarlierForm {
  std::string_view begin, mark, end;
};

constexpr std::array kEarlierForms{
    EarlierForm{"<!DOCTYPE html>\n", R"(<meta name="generator" content="flatline )", "</html>\n"},
    EarlierForm{"<?xml ", "class=\"chart", "</svg>\n"},
    EarlierForm{"<", "<!-- Made by flatline figure. -->", "</svg>\n"},
    EarlierForm{"% Made by flatline figure", "", "\n"},
    EarlierForm{"folder,cell,condition,", "", "\n"},
    EarlierForm{"# Written by flatline. ", "", "\n"},
    EarlierForm{"time_s,label,level\n", "", "\n"}};

std::string head_of_file(const std::string& path) {
  std::string head(kHeadBytes, '\0');
  std::ifstream file(path, std::ios::binary);
  file.read(head.data(), static_cast<std::streamsize>(head.size()));
  head.resize(static_cast<std::size_t>(file.gcount()));
  return head;
}

bool has_earlier_form(const std::string& path, const std::string& head) {
  return std::ranges::any_of(kEarlierForms, [&](const EarlierForm& form) {
    if (!head.starts_with(form.begin) || head.find(form.mark) == std::string::npos) return false;
    const Result<std::string> text = read_file(path);
    return text.ok() && text.value().ends_with(form.end);
  });
}

bool has_intact_seal(const std::string& path) {
  const Result<std::string> text = read_file(path);
  if (!text) return false;
  const std::string plain = without_seal(text.value());
  return text.value() == sealed(plain, Comments::html) ||
         text.value() == sealed(plain, Comments::yaml);
}

}  // namespace

std::string sealed(std::string_view text, Comments comments) {
  const std::size_t second_line = text.find('\n') + 1;
  const std::string words = std::string(kSealWords) + sha256_hex(text).substr(0, kSealDigits);
  return std::string(text.substr(0, second_line)) +
         (comments == Comments::html ? "<!-- " + words + " -->\n" : "# " + words + "\n") +
         std::string(text.substr(second_line));
}

bool has_seal(std::string_view text) {
  return text.substr(0, kHeadBytes).find(kSealWords) != std::string_view::npos;
}

std::string without_seal(std::string_view text) {
  if (!has_seal(text)) return std::string(text);
  const std::size_t at = text.find(kSealWords);
  const std::size_t end = std::min(text.find('\n', at), text.size() - 1);
  return std::string(text.substr(0, text.rfind('\n', at) + 1)) + std::string(text.substr(end + 1));
}

Origin origin_in(const std::string& folder, const std::string& name, const FileList& list) {
  namespace fs = std::filesystem;
  const std::string path = (fs::path(folder) / name).string();
  std::error_code error;
  if (descriptor_named(path) || !fs::is_regular_file(path, error) || fs::is_empty(path, error))
    return Origin::nothing;
  const std::string head = head_of_file(path);
  if (has_seal(head)) return has_intact_seal(path) ? Origin::own : Origin::changed;
  std::string sha256;
  bool is_listed = false;
  for (const ListedFile& file : list) {
    if (file.name != name) continue;
    if (!is_listed) sha256 = sha256_of_file(path);
    is_listed = true;
    if (file.sha256 == sha256) return Origin::own;
  }
  if (is_listed) return Origin::changed;
  return has_earlier_form(path, head) ? Origin::earlier : Origin::foreign;
}

Origin origin_of(const std::string& path) {
  const std::string folder = folder_of(path);
  if (descriptor_named(path)) return Origin::nothing;
  return origin_in(folder, std::filesystem::path(path).filename().string(), read_list(folder));
}

}  // namespace flatline::results
