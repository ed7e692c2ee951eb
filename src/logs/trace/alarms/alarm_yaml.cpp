#include "trace/alarms/alarm_yaml.hpp"

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "trace/heartbeats/source.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

// No object of Kubernetes is larger, or nested as deeply.
constexpr std::size_t kMostYamlLines = 100'000;
constexpr int kDeepestYaml = 50;

struct YamlLine {
  std::size_t indent = 0;
  std::string text;
};

nlohmann::json scalar_of(std::string_view text) {
  if (text.size() >= 2 && (text.front() == '"' || text.front() == '\'') &&
      text.back() == text.front())
    return std::string(text.substr(1, text.size() - 2));
  if (text == "true") return true;
  if (text == "false") return false;
  if (text == "null" || text == "{}" || text == "[]") return nullptr;
  if (!text.empty() && text.size() < 10 &&
      text.find_first_not_of("0123456789") == std::string_view::npos)
    return std::stoll(std::string(text));
  return std::string(text);
}

class YamlBlock {
 public:
  explicit YamlBlock(std::vector<YamlLine> lines) : lines_(std::move(lines)) {}

  nlohmann::json read() { return lines_.empty() ? nullptr : node(lines_.front().indent, 0); }

 private:
  [[nodiscard]] bool is_at(std::size_t indent) const {
    return at_ < lines_.size() && lines_[at_].indent == indent;
  }
  [[nodiscard]] bool is_entry() const { return lines_[at_].text.starts_with("- "); }
  void skip_below(std::size_t indent) {
    while (at_ < lines_.size() && lines_[at_].indent > indent) ++at_;
  }

  nlohmann::json node(std::size_t indent, int depth) {
    if (depth > kDeepestYaml) {
      at_ = lines_.size();
      return nullptr;
    }
    if (is_at(indent) && is_entry()) {
      nlohmann::json out = nlohmann::json::array();
      while (is_at(indent) && is_entry()) {
        lines_[at_].text.erase(0, 2);
        lines_[at_].indent += 2;
        out.push_back(node(indent + 2, depth + 1));
        skip_below(indent);
      }
      return out;
    }
    nlohmann::json out = nlohmann::json::object();
    while (is_at(indent) && !is_entry()) {
      const std::string_view text = lines_[at_].text;
      const std::size_t colon = text.find(':');
      if (colon == std::string_view::npos) {  // an entry that is a word
        ++at_;
        if (out.empty()) return scalar_of(text);
        continue;
      }
      const std::string key = scalar_of(text.substr(0, colon)).is_string()
                                  ? scalar_of(text.substr(0, colon)).get<std::string>()
                                  : std::string(text.substr(0, colon));
      const std::string_view value = trimmed(text.substr(colon + 1));
      const bool is_plain = !value.empty() && value.front() != '|' && value.front() != '>';
      if (is_plain) out[key] = scalar_of(value);
      ++at_;
      if (is_plain || !value.empty() || at_ == lines_.size()) {
        skip_below(indent);  // the rest of a long text
      } else if (lines_[at_].indent > indent || (is_at(indent) && is_entry())) {
        out[key] = node(lines_[at_].indent, depth + 1);
        skip_below(indent);
      }
    }
    return out;
  }

  std::vector<YamlLine> lines_;
  std::size_t at_ = 0;
};

}  // namespace

Result<DocumentsRead> read_yaml(LineReader lines, const TakeObject& take) {
  std::int64_t place = 0;
  std::size_t bytes = 0;
  std::vector<YamlLine> block;
  const auto finish = [&] {
    if (!block.empty()) take({YamlBlock(std::move(block)).read(), place});
    block.clear();
  };
  bool in_list = false;
  while (true) {
    const Result<std::optional<std::string_view>> next = lines.next();
    if (!next) return next.problems();
    if (!next.value()) break;
    std::string_view line = *next.value();
    const std::size_t indent = line.find_first_not_of(' ');
    if (indent == std::string_view::npos || line[indent] == '#') continue;
    line.remove_prefix(indent);
    if (line.find('\t') != std::string_view::npos && line.front() == '\t')
      return lines.problem("", "a tab stands before the words", "blanks, as kubectl writes them");
    const bool is_entry = indent == 0 && line.starts_with("- ");
    if (line == "---" || (indent == 0 && in_list && !is_entry) || is_entry) {
      finish();
      in_list = is_entry;
      if (!is_entry) continue;
    }
    if (line == "items:") {
      block.clear();  // of the list itself
      continue;
    }
    if (block.empty()) bytes = 0;
    if (block.empty() || (indent <= 2 && line.starts_with("message:"))) place = lines.line();
    bytes += 2 * line.size();  // as a line, and in the object
    if (bytes > kMostDocumentBytes) return too_large(lines.path(), lines.line());
    if (block.size() >= kMostYamlLines)
      return lines.problem("", "an object has more than 100,000 lines", "the output of kubectl");
    block.push_back({is_entry ? 2 : indent, std::string(is_entry ? line.substr(2) : line)});
  }
  finish();
  return DocumentsRead{};
}

}  // namespace flatline::trace
