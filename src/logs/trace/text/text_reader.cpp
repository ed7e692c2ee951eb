// Decodes a file, and turns lone carriage returns and replies of Loki into ordinary lines.

#include "trace/text/text_reader.hpp"

#include <algorithm>
#include <cstring>

namespace flatline::trace {

// Half of the room is left for UTF-16, which may grow.
std::size_t TextReader::decode(char* to, std::size_t room) {
  const std::size_t wanted = room / 2 - 2;
  const std::size_t count = bytes_.read(to, wanted);
  ended_ = count < wanted;
  const std::string_view text = decoder_.text_of({to, count});
  if (text.data() != to) std::memmove(to, text.data(), text.size());
  return text.size();
}

std::size_t TextReader::read(char* to, std::size_t room) {
  std::size_t count = lines_.empty() ? decode(to, room) : 0;
  if (!std::exchange(looked_, true)) {
    const std::string_view first(to, count);
    lone_returns_ = first.find('\n') == std::string_view::npos && first.find('\r') < count;
    if (is_answer_of_loki(first)) read_streams(to, count, room);
  }
  if (!lines_.empty()) given_ += count = lines_.copy(to, room, given_);
  if (lone_returns_) std::replace(to, to + count, '\r', '\n');
  return count;
}

// Reads a whole reply of Loki, and replaces it with the log lines in it. A reply without lines
// stays as it is.
void TextReader::read_streams(char* buffer, std::size_t count, std::size_t room) {
  std::string document(buffer, count);
  while (!ended_) document.append(buffer, decode(buffer, room));
  auto lines = lines_of_loki(masked(document));
  lines_ = lines && !lines->empty() ? unmasked(*std::move(lines)) : std::move(document);
  lone_returns_ = false;
}

}  // namespace flatline::trace
