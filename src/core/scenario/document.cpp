#include "flatline/scenario/document.hpp"

#include <algorithm>

#include "scenario/node.hpp"
#include "scenario/places.hpp"
#include "scenario/short_forms.hpp"
#include "scenario/time_range.hpp"

namespace flatline::scenario {
namespace {

void mark(Node& node, const std::shared_ptr<const std::string>& origin) {
  node.origin = origin;
  node.line = 0;
  for (Member& member : node.members) {
    member.line = 0;
    mark(member.value, origin);
  }
}

std::size_t depth_of(const Node& node) {
  std::size_t deepest = 0;
  for (const Member& member : node.members) deepest = std::max(deepest, depth_of(member.value));
  return deepest + 1;
}

Problem refusal(const std::string& source, std::string_view pointer, std::string message,
                std::string expected) {
  Problem problem;
  problem.file = source;
  problem.pointer = std::string(pointer);
  problem.message = std::move(message);
  problem.expected = std::move(expected);
  return problem;
}

/// The member that `segment` names; an object that lacks it gets it, as an object for what follows.
Result<Node*> step_into(Node& at, const std::string& segment) {
  // As in JSON Patch, "-" is a new entry at the end of a list, which may be new itself.
  const bool is_new = at.kind == Kind::object && at.members.empty() && at.line == 0;
  if (segment == "-" && (at.kind == Kind::list || is_new)) {
    at.kind = Kind::list;
    return &at.members.emplace_back().value;
  }
  if (at.kind == Kind::object) {
    if (Node* found = at.find(segment)) return found;
    at.members.push_back({segment, 0, {}});
    at.members.back().value.kind = Kind::object;
    return &at.members.back().value;
  }
  Problem problem;
  if (at.kind == Kind::list) {
    const auto index = index_of(segment);
    if (index && *index < at.members.size()) return &at.members[*index].value;
    problem.message = "there is no entry " + in_quotes(segment);
    problem.expected = "an index below " + std::to_string(at.members.size());
    return problem;
  }
  problem.message = describe(at) + " has no member " + in_quotes(segment);
  problem.expected = "an object or a list";
  return problem;
}

}  // namespace

namespace {

/// Makes an axis of a list of protocols, and leaves the first in its place.
bool spread_watch(Node& root) {
  Node* const watch = root.kind == Kind::object ? root.find("watch") : nullptr;
  if (watch == nullptr || watch->kind != Kind::list || watch->members.empty()) return false;
  Member axis{"watch", watch->line, *watch};
  Node* sweep = root.find("sweep");
  if (sweep != nullptr && (sweep->kind != Kind::object || sweep->find("watch") != nullptr))
    return false;
  *watch = Node(axis.value.members.front().value);
  if (sweep == nullptr) {
    root.members.push_back({"sweep", axis.line, {}});
    sweep = &root.members.back().value;
    sweep->kind = Kind::object;
    sweep->line = axis.line;
  }
  sweep->members.insert(sweep->members.begin(), std::move(axis));
  return true;
}

/// Keeps the listed ways and their axis in step, after `pointer` was replaced in `root`.
void respread_watch(Node& root, const Node& before, std::string_view pointer) {
  Node* const sweep = root.find("sweep");
  const Node* const old_sweep = before.find("sweep");
  const Node* const ways = old_sweep != nullptr ? old_sweep->find("watch") : nullptr;
  if (ways == nullptr || sweep->kind != Kind::object) return;
  if (sweep->find("watch") == nullptr)
    sweep->members.insert(sweep->members.begin(), {"watch", ways->line, *ways});
  if (pointer != "/watch") return;
  Node &watch = *root.find("watch"), &axis = *sweep->find("watch");
  axis.members = watch.members;
  if (watch.kind != Kind::list) axis.members = {{"", 0, watch}};
  if (!axis.members.empty()) watch = axis.members.front().value;
}

}  // namespace

Result<Document> Document::parse(std::string_view text, std::string file) {
  auto parsed = parse_node(text, file);
  if (!parsed) return parsed.problems();
  Document document;
  document.file_ = std::move(file);
  Node root = std::move(parsed).value();
  document.several_ways_ = spread_watch(root);
  expand_short_forms(root);
  document.root_ = std::make_shared<const Node>(std::move(root));
  return document;
}

Result<Document> Document::with(std::string_view pointer, std::string_view value,
                                const std::string& source) const {
  if (is_time_range(value) && !length_around(pointer).empty()) pointer = length_around(pointer);
  const auto segments = split_pointer(pointer);
  if (!segments) {
    return refusal(source, pointer, in_quotes(pointer) + " is not a JSON pointer",
                   "a pointer such as \"/watch/push/interval\"");
  }
  auto parsed = parse_node(value, source);
  Node written;
  if (parsed) {
    written = std::move(parsed).value();
  } else {
    written.kind = Kind::text;
    written.text = std::string(value);
  }
  const auto origin = std::make_shared<const std::string>(source);
  mark(written, origin);
  if (segments->size() + depth_of(written) > kDeepest) {
    return refusal(source, pointer, "objects and lists are nested more than 64 deep",
                   "at most 64 levels");
  }

  Node root = *root_;
  Node* at = &root;
  for (const std::string& segment : *segments) {
    auto next = step_into(*at, segment);
    if (!next) {
      Problem problem = next.problems().front();
      problem.file = source;
      problem.pointer = std::string(pointer);
      return problem;
    }
    at = next.value();
    if (at->line == 0 && at->origin == nullptr) at->origin = origin;
  }
  *at = std::move(written);
  if (several_ways_) respread_watch(root, *root_, pointer);
  expand_short_forms(root, pointer);
  Document changed = *this;
  changed.root_ = std::make_shared<const Node>(std::move(root));
  return changed;
}

Document Document::part(std::string_view name) const {
  const Node* found = root_->find(name);
  FLATLINE_CHECK(found != nullptr, "the part is there");
  Document out;
  out.file_ = file_;
  out.root_ = std::shared_ptr<const Node>(root_, found);
  return out;
}

Document Document::without(std::string_view pointer) const {
  const auto segments = split_pointer(pointer);
  if (!segments) return *this;
  Node root = *root_;
  Node* const parent = node_at(root, pointer.substr(0, pointer.rfind('/')));
  if (parent == nullptr || parent->kind != Kind::object) return *this;
  std::erase_if(parent->members, [&](const Member& m) { return m.name == segments->back(); });
  Document changed = *this;
  changed.root_ = std::make_shared<const Node>(std::move(root));
  return changed;
}

}  // namespace flatline::scenario
