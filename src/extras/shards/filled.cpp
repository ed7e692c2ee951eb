#include "shards/filled.hpp"

namespace flatline::study {
namespace {

// Appends a line; leaves it out if it has nothing to say.
void add_line(std::string& out, std::string_view line,
              const std::map<std::string, std::string>& values) {
  std::string whole;
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t begin = line.find('@', at);
    const std::size_t end = begin == line.npos ? line.npos : line.find('@', begin + 1);
    const auto value = end == line.npos
                           ? values.end()
                           : values.find(std::string(line.substr(begin + 1, end - begin - 1)));
    if (value == values.end()) {  // no place, an @ of its own
      const std::size_t next = begin == line.npos ? line.size() : begin + 1;
      whole += line.substr(at, next - at);
      at = next;
      continue;
    }
    if (value->second.empty()) return;
    whole += line.substr(at, begin - at);
    whole += value->second;
    at = end + 1;
  }
  out += whole;
}

}  // namespace

std::string filled(std::string_view text, const std::map<std::string, std::string>& values) {
  std::string out;
  while (!text.empty()) {
    const std::size_t length = text.find('\n') == text.npos ? text.size() : text.find('\n') + 1;
    add_line(out, text.substr(0, length), values);
    text.remove_prefix(length);
  }
  return out;
}

}  // namespace flatline::study
