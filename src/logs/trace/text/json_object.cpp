// Flattens a JSON object with RapidJSON, which reads the NaN that Python writes.

#include "trace/text/json_object.hpp"

#include <rapidjson/error/en.h>
#include <rapidjson/memorystream.h>
#include <rapidjson/reader.h>

#include <algorithm>
#include <array>

#include "base/utf8.hpp"

namespace flatline::trace {
namespace {

// RapidJSON calls the public functions by these names.
// NOLINTBEGIN(readability-identifier-naming)
class Flattener : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, Flattener> {
 public:
  Flattener(const rapidjson::MemoryStream& stream, std::string& store,
            const std::function<void(const JsonValue&)>& take, JsonEnd& end)
      : stream_(stream), store_(store), take_(take), end_(end) {}

  bool Null() { return give({}, Kind::number_or_word); }
  bool Bool(bool value) { return give(value ? "true" : "false", Kind::number_or_word); }
  bool RawNumber(const char* text, rapidjson::SizeType size, bool /*copy*/) {
    return give(stored({text, size}), Kind::number_or_word);
  }
  bool String(const char* text, rapidjson::SizeType size, bool /*copy*/) {
    return give(stored({text, size}), Kind::string);
  }
  bool Key(const char* text, rapidjson::SizeType size, bool /*copy*/) {
    key_ = stored({text, size});
    path_.resize(path_sizes_[depth_ - 1]);
    if (!path_.empty()) path_ += '.';
    path_ += key_;
    return true;
  }
  bool StartObject() {
    if (is_list_empty_ && !end_.first_listed) end_.first_listed = stream_.Tell() - 1;
    return open();
  }
  bool StartArray() {
    if (!open()) return false;
    ++lists_;
    is_list_empty_ = true;
    return true;
  }
  bool EndObject(rapidjson::SizeType /*members*/) {
    path_.resize(path_sizes_[--depth_]);
    return true;
  }
  bool EndArray(rapidjson::SizeType elements) {
    --lists_;
    is_list_empty_ = false;
    return EndObject(elements);
  }
  // NOLINTEND(readability-identifier-naming)

 private:
  using Kind = JsonValue::Kind;

  // A line break within a text must not make a second line.
  std::string_view stored(std::string_view text) {
    const auto is_break = [](char c) { return c == '\n' || c == '\r'; };
    while (!text.empty() && is_break(text.back())) text.remove_suffix(1);
    const std::size_t begin = store_.size();
    store_ += text;
    store_.resize(begin + make_blanks_plain({store_.data() + begin, text.size()}));
    std::replace_if(store_.data() + begin, store_.data() + store_.size(), is_break, ' ');
    return std::string_view(store_).substr(begin);
  }

  bool give(std::string_view text, Kind kind) {
    is_list_empty_ = false;
    if (depth_ > 0) take_({path_, key_, text, kind, depth_ == 1, lists_ > 0});
    return true;
  }

  bool open() {
    if (depth_ == path_sizes_.size()) return false;
    give({}, Kind::nested);
    path_sizes_[depth_++] = path_.size();
    return true;
  }

  const rapidjson::MemoryStream& stream_;
  std::string& store_;
  const std::function<void(const JsonValue&)>& take_;
  JsonEnd& end_;
  std::string path_;
  std::string_view key_;
  std::array<std::size_t, 64> path_sizes_{};  // for each open object or list
  std::size_t depth_ = 0, lists_ = 0;
  bool is_list_empty_ = false;
};

}  // namespace

JsonEnd read_json_object(std::string_view text, std::string& store,
                         const std::function<void(const JsonValue&)>& take) {
  constexpr unsigned kFlags = rapidjson::kParseStopWhenDoneFlag | rapidjson::kParseNanAndInfFlag |
                              rapidjson::kParseNumbersAsStringsFlag |
                              rapidjson::kParseTrailingCommasFlag;
  store.clear();
  // Decoded text is never longer than its JSON, so the views stay valid.
  if (store.capacity() < text.size()) store.reserve(text.size());
  JsonEnd end;
  rapidjson::MemoryStream stream(text.data(), text.size());
  Flattener flattener(stream, store, take, end);
  const rapidjson::ParseResult result = rapidjson::Reader().Parse<kFlags>(stream, flattener);
  end.at = stream.Tell();
  constexpr std::array kOfEscapes{rapidjson::kParseErrorStringEscapeInvalid,
                                  rapidjson::kParseErrorStringUnicodeEscapeInvalidHex,
                                  rapidjson::kParseErrorStringUnicodeSurrogateInvalid};
  if (std::ranges::contains(kOfEscapes, result.Code()) &&
      text.substr(std::min(result.Offset(), text.size())).starts_with('\\'))
    end.bad_escape = result.Offset();
  if (result.IsError()) {
    end.error = result.Code() == rapidjson::kParseErrorTermination
                    ? "It is nested more than 64 deep."
                    : rapidjson::GetParseError_En(result.Code());
  }
  return end;
}

}  // namespace flatline::trace
