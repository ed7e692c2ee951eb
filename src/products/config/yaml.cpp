// YAML as a tree, read with libyaml.

#include <yaml.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/utf8.hpp"
#include "config/text.hpp"
#include "config/tree.hpp"

namespace flatline::config {
namespace {

std::string text_from(const yaml_char_t* text) {
  return text == nullptr ? "" : reinterpret_cast<const char*>(text);
}

class YamlEvents {
 public:
  explicit YamlEvents(std::string_view content) {
    yaml_parser_initialize(&parser_);
    yaml_parser_set_input_string(&parser_, reinterpret_cast<const unsigned char*>(content.data()),
                                 content.size());
  }
  YamlEvents(const YamlEvents&) = delete;
  YamlEvents& operator=(const YamlEvents&) = delete;
  ~YamlEvents() {
    yaml_event_delete(&event_);
    yaml_parser_delete(&parser_);
  }

  // The next event, valid until the following call. Null after an error.
  const yaml_event_t* next() {
    yaml_event_delete(&event_);
    return yaml_parser_parse(&parser_, &event_) != 0 ? &event_ : nullptr;
  }
  [[nodiscard]] const yaml_parser_t& parser() const { return parser_; }

 private:
  yaml_parser_t parser_{};
  yaml_event_t event_{};
};

class YamlBuilder {
 public:
  explicit YamlBuilder(std::string_view content)
      : events_(content),
        lines_(1 + static_cast<std::size_t>(std::count(content.begin(), content.end(), '\n'))) {}

  Tree run() && {
    while (!is_other_syntax_ && tree_.too_deep_at == 0 && tree_.too_large_at == 0) {
      const yaml_event_t* const event = events_.next();
      if (event == nullptr) {
        const yaml_parser_t& parser = events_.parser();
        tree_.error = parser.problem != nullptr ? parser.problem : "it is too large";
        tree_.error_line = line_at(parser.problem_mark);
        break;
      }
      if (event->type == YAML_STREAM_END_EVENT) return std::move(tree_);
      take(*event);
    }
    tree_.documents.clear();
    return std::move(tree_);
  }

 private:
  // The size of a node with all its aliases expanded.
  struct Extent {
    std::size_t bytes = 0, depth = 0;
  };
  struct Open {
    std::size_t node = 0;
    std::string anchor;
    bool is_flow = false;
  };

  [[nodiscard]] int line_at(const yaml_mark_t& mark) const {
    return static_cast<int>(std::min(mark.line + 1, lines_));
  }

  void take(const yaml_event_t& event) {
    line_ = line_at(event.start_mark);
    if (event.type == YAML_SCALAR_EVENT) {
      scalar(event);
    } else if (event.type == YAML_ALIAS_EVENT) {
      alias(text_from(event.data.alias.anchor));
    } else if (event.type == YAML_SEQUENCE_START_EVENT) {
      const auto& start = event.data.sequence_start;
      open_.push_back({add(Node::Kind::list, start.tag), text_from(start.anchor),
                       start.style == YAML_FLOW_SEQUENCE_STYLE});
    } else if (event.type == YAML_MAPPING_START_EVENT) {
      const auto& start = event.data.mapping_start;
      open_.push_back({add(Node::Kind::mapping, start.tag), text_from(start.anchor),
                       start.style == YAML_FLOW_MAPPING_STYLE});
    } else if (event.type == YAML_SEQUENCE_END_EVENT || event.type == YAML_MAPPING_END_EVENT) {
      const Open last = std::move(open_.back());
      open_.pop_back();
      attach(last.node, last.anchor);
    } else if (event.type == YAML_DOCUMENT_START_EVENT) {
      anchors_.clear();
    }
    if (open_.size() > Text::kMostDepth) tree_.too_deep_at = line_;
  }

  std::size_t add(Node::Kind kind, const yaml_char_t* tag) {
    constexpr std::size_t kBytesOfNode = 4;
    Node& node = tree_.nodes.emplace_back();
    node.kind = kind;
    node.line = node.last_line = line_;
    // Standard tags, "!override" and "!unsafe" leave the value as it is written.
    const std::string name = text_from(tag);
    if (name.size() > 1 && name[0] == '!' && name != "!override" && name != "!unsafe")
      node.tag = name;
    extents_.push_back({kBytesOfNode, 0});
    return tree_.nodes.size() - 1;
  }

  void scalar(const yaml_event_t& event) {
    const auto& data = event.data.scalar;
    const std::size_t at = add(Node::Kind::scalar, data.tag);
    Node& node = tree_.nodes[at];
    node.text.assign(reinterpret_cast<const char*>(data.value), data.length);
    node.last_line = line_at(event.end_mark);
    node.style = data.style == YAML_PLAIN_SCALAR_STYLE     ? Node::Style::plain
                 : data.style == YAML_LITERAL_SCALAR_STYLE ? Node::Style::literal
                 : data.style == YAML_FOLDED_SCALAR_STYLE  ? Node::Style::folded
                                                           : Node::Style::quoted;
    extents_[at].bytes += data.length;
    attach(at, text_from(data.anchor));
  }

  // An anchor is defined only at the end of its node, so no node can contain itself.
  void alias(const std::string& anchor) {
    const auto known = anchors_.find(anchor);
    if (known == anchors_.end()) {
      const std::size_t at = add(Node::Kind::scalar, nullptr);
      tree_.nodes[at].tag = "*" + anchor;
      return attach(at, "");
    }
    tree_.nodes[known->second].is_aliased = true;
    repeated_ += extents_[known->second].bytes;
    if (repeated_ > Text::kMostBytes) tree_.too_large_at = line_;
    if (open_.size() + extents_[known->second].depth > Text::kMostDepth) tree_.too_deep_at = line_;
    attach(known->second, "");
  }

  void attach(std::size_t at, const std::string& anchor) {
    if (!anchor.empty()) anchors_[anchor] = at;
    const Node& node = tree_.nodes[at];
    if (open_.empty()) {
      if (node.kind != Node::Kind::scalar) tree_.documents.push_back(at);
      is_other_syntax_ = is_other_syntax_ || !node.text.empty();
      return;
    }
    const std::size_t parent = open_.back().node;
    if (tree_.nodes[parent].kind == Node::Kind::mapping && !fits_mapping(node))
      is_other_syntax_ = true;
    tree_.nodes[parent].children.push_back(at);
    extents_[parent].bytes += extents_[at].bytes;
    extents_[parent].depth = std::max(extents_[parent].depth, extents_[at].depth + 1);
  }

  // False if the node shows that the text is in another syntax. YAML would read "{{ x }}" as a
  // mapping that is a key, Erlang's "{a, 1}" as two keys without values, and HOCON's "{ a = 1 }" as
  // one such key.
  [[nodiscard]] bool fits_mapping(const Node& node) const {
    const bool is_flow = open_.back().is_flow;
    const bool is_plain = node.kind == Node::Kind::scalar && node.style == Node::Style::plain;
    if (tree_.nodes[open_.back().node].children.size() % 2 == 1)
      return !(is_flow && is_plain && node.text.empty() && node.tag.empty());
    if (node.kind != Node::Kind::scalar) return false;
    if (!is_plain) return true;
    if (node.text.starts_with("//") || node.text.find("<%") != std::string::npos) return false;
    return (!is_flow && open_.size() > 1) || node.text.find_first_of("=;{") == std::string::npos;
  }

  YamlEvents events_;
  std::size_t lines_;
  Tree tree_;
  std::vector<Extent> extents_;  // one for each node
  std::vector<Open> open_;
  std::map<std::string, std::size_t> anchors_;
  std::size_t repeated_ = 0;
  int line_ = 1;
  bool is_other_syntax_ = false;
};

}  // namespace

Tree parse_yaml(std::string_view content) {
  // libyaml would count a lone carriage return and Unicode's separators as ends of lines.
  std::string text(content);
  for (const std::string_view end : {"\xc2\x85", "\xe2\x80\xa8", "\xe2\x80\xa9", "\r"}) {
    for (std::size_t at = 0; (at = text.find(end, at)) != std::string::npos; at += end.size()) {
      if (end != "\r" || text[at + 1] != '\n') text.replace(at, end.size(), end.size(), ' ');
    }
  }
  std::erase(text, '\r');
  return YamlBuilder(valid_utf8(text, is_unfit_for_yaml)).run();
}

}  // namespace flatline::config
