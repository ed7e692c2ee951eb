// Parses JSON into a tree with line numbers.

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>

#include "config/text.hpp"
#include "config/tree.hpp"

namespace flatline::config {
namespace {

// Receives the events of nlohmann::json::sax_parse.
class JsonBuilder {
 public:
  explicit JsonBuilder(std::string_view content) : content_(content), in_(std::string(content)) {}

  Tree run() && {
    tree_.is_json = true;
    if (nlohmann::json::sax_parse(in_, this)) tree_.documents.push_back(0);
    return std::move(tree_);
  }

  bool null() { return scalar("null", Node::Style::plain); }
  bool boolean(bool value) { return scalar(value ? "true" : "false", Node::Style::plain); }
  bool number_integer(std::int64_t value) {
    return scalar(std::to_string(value), Node::Style::plain);
  }
  bool number_unsigned(std::uint64_t value) {
    return scalar(std::to_string(value), Node::Style::plain);
  }
  bool number_float(double /*value*/, const std::string& text) {
    return scalar(text, Node::Style::plain);
  }
  bool string(const std::string& text) { return scalar(text, Node::Style::quoted); }
  bool key(const std::string& text) { return string(text); }
  static bool binary(const nlohmann::json::binary_t& /*bytes*/) { return false; }
  bool start_object(std::size_t /*size*/) { return open(Node::Kind::mapping); }
  bool start_array(std::size_t /*size*/) { return open(Node::Kind::list); }
  bool end_object() { return end_array(); }
  bool end_array() {
    open_.pop_back();
    return true;
  }
  static bool parse_error(std::size_t /*at*/, const std::string& /*token*/,
                          const nlohmann::json::exception& /*error*/) {
    return false;
  }

 private:
  // The current line. The last byte read is ignored: after a number, the parser has already read
  // the next character, which may be a line break.
  int line() {
    const std::streamoff read = in_.rdbuf()->pubseekoff(0, std::ios::cur, std::ios::in);
    for (; counted_ + 1 < static_cast<std::size_t>(read); ++counted_)
      line_ += content_[counted_] == '\n' ? 1 : 0;
    return line_;
  }

  Node& add() {
    if (!open_.empty()) tree_.nodes[open_.back()].children.push_back(tree_.nodes.size());
    Node& node = tree_.nodes.emplace_back();
    node.line = node.last_line = line();
    return node;
  }
  bool scalar(std::string text, Node::Style style) {
    Node& node = add();
    node.text = std::move(text);
    node.style = style;
    return true;
  }
  bool open(Node::Kind kind) {
    add().kind = kind;
    open_.push_back(tree_.nodes.size() - 1);
    if (open_.size() > Text::kMostDepth) tree_.too_deep_at = line_;
    return tree_.too_deep_at == 0;
  }

  std::string_view content_;
  std::istringstream in_;
  Tree tree_;
  std::vector<std::size_t> open_;
  std::size_t counted_ = 0;
  int line_ = 1;
};

}  // namespace

Tree parse_json(std::string_view content) {
  const std::size_t first = content.find_first_not_of(" \t\r\n");
  if (first == std::string_view::npos || (content[first] != '{' && content[first] != '['))
    return {};
  return JsonBuilder(content).run();
}

}  // namespace flatline::config
