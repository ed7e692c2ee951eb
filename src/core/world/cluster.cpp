#include <algorithm>
#include <charconv>
#include <numeric>

#include "flatline/base/check.hpp"
#include "flatline/world/model.hpp"

namespace flatline::world {
namespace {

template <typename Named>
std::vector<std::size_t> in_order_of_names(const std::vector<Named>& all) {
  std::vector<std::size_t> order(all.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::stable_sort(order.begin(), order.end(),
                   [&](std::size_t a, std::size_t b) { return all[a].name < all[b].name; });
  return order;
}

// Where in that order the names from `name` on begin.
template <typename Named>
auto from_name(const std::vector<Named>& all, const std::vector<std::size_t>& order,
               std::string_view name) {
  return std::partition_point(order.begin(), order.end(),
                              [&](std::size_t i) { return all[i].name < name; });
}

}  // namespace

Cluster::Cluster(std::vector<NodeGroup> groups, std::vector<Place> places)
    : groups_(std::move(groups)),
      places_(std::move(places)),
      groups_by_name_(in_order_of_names(groups_)),
      places_by_name_(in_order_of_names(places_)) {
  for (const NodeGroup& group : groups_) {
    first_.push_back(size_);
    size_ += group.count;
  }
  first_rank_.resize(groups_.size());
  std::uint32_t rank = 0;
  for (const std::size_t group : groups_by_name_) {
    first_rank_[group] = rank;
    rank += groups_[group].count;
  }
}

std::size_t Cluster::group_of(NodeId node) const {
  FLATLINE_CHECK(node.value < size_, "the node is in the cluster");
  const auto next = std::upper_bound(first_.begin(), first_.end(), node.value);
  return static_cast<std::size_t>(next - first_.begin()) - 1;
}

std::optional<std::size_t> Cluster::group_named(std::string_view name) const {
  const auto at = from_name(groups_, groups_by_name_, name);
  if (at == groups_by_name_.end() || groups_[*at].name != name) return std::nullopt;
  return *at;
}

bool Cluster::has_group(std::string_view name) const {
  return group_named(name).has_value();
}

std::vector<const Place*> Cluster::places_named(std::string_view name) const {
  std::vector<const Place*> found;
  const auto take_while = [&](std::string_view from, const auto& fits) {
    for (auto at = from_name(places_, places_by_name_, from);
         at != places_by_name_.end() && fits(places_[*at].name); ++at)
      found.push_back(&places_[*at]);
  };
  const std::string kind = std::string(name) + "/";
  take_while(name, [&](const std::string& own) { return own == name; });
  take_while(kind, [&](const std::string& own) { return own.starts_with(kind); });
  std::sort(found.begin(), found.end());
  return found;
}

std::string Cluster::name(NodeId node) const {
  const std::size_t group = group_of(node);
  return groups_[group].name + "/" + std::to_string(node.value - first_[group]);
}

std::vector<NodeId> Cluster::find(std::string_view name) const {
  std::vector<NodeId> found;
  const std::size_t slash = name.find('/');
  if (const auto group = group_named(name.substr(0, slash))) {
    const std::uint32_t first = first_[*group], count = groups_[*group].count;
    if (slash == std::string_view::npos) {
      for (std::uint32_t i = 0; i < count; ++i) found.push_back({first + i});
      return found;
    }
    const std::string_view digits = name.substr(slash + 1);
    std::uint32_t index = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), index);
    const bool whole = error == std::errc() && end == digits.data() + digits.size();
    if (whole && index < count && digits == std::to_string(index)) return {NodeId{first + index}};
  }
  std::vector<bool> named(size_, false);
  for (const Place* place : places_named(name)) {
    for (const NodeId node : place->nodes) {
      if (!named[node.value]) found.push_back(node);
      named[node.value] = true;
    }
  }
  return found;
}

std::uint32_t Cluster::rank(NodeId node) const {
  const std::size_t group = group_of(node);
  return first_rank_[group] + (node.value - first_[group]);
}

}  // namespace flatline::world
