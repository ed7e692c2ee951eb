#pragma once
// A list in "watch" may have an entry for each of a thousand groups. Reading the whole cluster for
// each of them would take quadratic time.

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "flatline/scenario/document.hpp"

namespace flatline::scenario {

/// Gives each entry ("way") of the list a scenario without the groups that do not concern it. Those
/// are named only by other ways, and by random faults that strike each node by itself.
class WayDocuments {
 public:
  /// Empty if that saves little. `whole` has its sweep.
  static std::optional<WayDocuments> of(const Document& whole);

  /// It has no sweep, and still the first way in "watch".
  [[nodiscard]] Document for_way(std::size_t way) const;

 private:
  // "nodes", or the victims of a fault.
  struct NameList {
    std::string pointer;
    const Node* node = nullptr;
    std::set<std::size_t> kept = {};  // the members that every way has
  };
  struct Mention {
    std::size_t list = 0, member = 0;
  };

  explicit WayDocuments(Document whole);
  void index_groups(const std::set<std::string>& needed);

  Document whole_, common_;
  std::vector<NameList> lists_;
  std::map<std::string, std::vector<Mention>> mentions_;  // of the groups that are left out
};

}  // namespace flatline::scenario
