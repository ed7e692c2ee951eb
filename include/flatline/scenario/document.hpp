#pragma once
// A scenario file as text made tree: JSON with comments, every value knowing its line, duplicate
// keys and deep nesting refused. Settings (--set, sweep axes) are written into the tree before it
// is read as a Scenario.

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::scenario {

struct Node;  // one JSON value; defined in src/scenario

/// An immutable parsed document; copies share the tree.
class Document {
 public:
  /// Parses `text`; `file` names it in problems. Nesting is limited to 64 levels, size to 64 MiB.
  static Result<Document> parse(std::string_view text, std::string file);

  /// A copy with the value at JSON pointer `pointer` replaced (or, in an object that exists,
  /// added). `value` is JSON if it parses as JSON ("8", "0.05", "{...}"), else a string ("3s").
  /// Problems name `source` ("--set").
  [[nodiscard]] Result<Document> with(std::string_view pointer, std::string_view value,
                                      const std::string& source) const;

  /// A copy in which so many nodes are watched. Several watched groups keep their proportions.
  [[nodiscard]] Result<Document> with_cluster_size(std::int64_t nodes,
                                                   const std::string& source) const;

  /// The member `name` of the whole as a document of its own; its problems still name the lines of
  /// the file. REQUIRES: it is there.
  [[nodiscard]] Document part(std::string_view name) const;

  /// A copy without the member at `pointer`; the same if there is none.
  [[nodiscard]] Document without(std::string_view pointer) const;

  /// Every place that `name` addresses: a JSON pointer ("/watch/push/interval"), a label and
  /// parameter ("3x.timeout"), or a short name: that parameter of every detector ("threshold"), or
  /// that key of the world ("loss" of every link). Parameters left at their default count as
  /// places. A short name that means several things is a problem that names them all, and nothing
  /// found is one that names the nearest known name.
  [[nodiscard]] Result<std::vector<std::string>> places(std::string_view name) const;

  /// The names that places() knows, but for pointers, in ascending order.
  [[nodiscard]] std::vector<std::string> names() const;

  [[nodiscard]] const std::string& file() const { return file_; }
  [[nodiscard]] const Node& root() const { return *root_; }
  /// Whether "watch" is a list: then its protocols have become an axis of that name, which counts
  /// in every run.
  [[nodiscard]] bool watches_in_several_ways() const { return several_ways_; }

 private:
  std::string file_;
  std::shared_ptr<const Node> root_;
  bool several_ways_ = false;
};

/// Whether an operator chooses what stands at this pointer (an interval, a timeout). Everything
/// else is how the world is: delay, loss, faults, the number of nodes.
bool is_setting(std::string_view pointer);

}  // namespace flatline::scenario
