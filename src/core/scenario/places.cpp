// What a setting's name addresses.

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.hpp"
#include "scenario/cluster_size.hpp"
#include "scenario/key_suggestions.hpp"
#include "scenario/reader.hpp"
#include "scenario/short_forms.hpp"

namespace flatline::scenario {
namespace {

/// Where a pointer has led: to a key, a detector's parameter, or an object of a shape.
struct Stand {
  Takes takes = Takes::object;
  std::string shape = "scenario";
  bool is_setting = false;
};

std::optional<Stand> step_object(const Stand& at, const std::string& segment) {
  if (at.shape == "detector" && detect::find_detector(segment) != nullptr)
    return Stand{Takes::object, segment, true};
  const auto* info = detect::find_detector(at.shape);
  const std::vector<Key> parameters = info != nullptr ? keys_of(*info) : std::vector<Key>();
  const Key* key = find_key(info != nullptr ? parameters : keys_of(at.shape), segment);
  if (key == nullptr) return std::nullopt;
  return Stand{key->takes, std::string(key->shape), key->is_setting};
}

std::optional<Stand> step(const Stand& at, const std::string& segment) {
  switch (at.takes) {
    case Takes::object:
    case Takes::law:
    case Takes::loss:
      return step_object(at, segment);
    case Takes::list:
      if (!index_of(segment) && segment != "-") return std::nullopt;
      return Stand{Takes::object, at.shape, at.is_setting};
    case Takes::groups:
      return Stand{Takes::count, "node_group"};
    case Takes::count:
      // A group's size may be an object.
      if (at.shape == "node_group" && segment == "count") return Stand{Takes::count, ""};
      return std::nullopt;
    case Takes::places:
      return Stand{Takes::nodes, at.shape};
    case Takes::nodes:
      // Nodes of a place may be shared out by an object.
      if (at.shape == "place" && !index_of(segment)) return step_object(at, segment);
      return index_of(segment) ? std::optional(Stand{Takes::text, "", at.is_setting})
                               : std::nullopt;
    case Takes::laws:
    case Takes::texts:
      return index_of(segment) ? std::optional(Stand{Takes::text, ""}) : std::nullopt;
    case Takes::axes:
      return at;
    default:
      return std::nullopt;
  }
}

bool is_container(const Key& key) {
  return key.takes == Takes::object || key.takes == Takes::list || key.takes == Takes::groups ||
         key.takes == Takes::places || key.takes == Takes::axes;
}

Problem nothing_found(std::string_view name, std::string message,
                      const std::vector<std::string>& known) {
  return {{},
          0,
          {},
          std::move(message),
          "a short name, LABEL.PARAMETER or a JSON pointer",
          name.empty() ? "" : name_meant(name, known)};
}

/// The short names that people set most, as far as they are among `known`; the nearest first.
std::string short_names(const std::vector<std::string>& known, const std::string& nearest) {
  std::string out = nearest.empty() || nearest == "nodes" ? "nodes" : nearest + ", nodes";
  for (const char* name :
       {"interval", "timeout", "threshold", "jitter", "delay", "loss", "pause_every",
        "pause_length", "partition_every", "partition_length", "duration"}) {
    if (name != nearest && std::find(known.begin(), known.end(), name) != known.end())
      out += std::string(", ") + name;
  }
  return out + ", round_trip";  // --set and axes take it for twice the delay.
}

/// What a pointer leads to, whichever entry of a list it is in: places of one kind may share a
/// short name. The same parameter of several detectors is one kind, and so is the same key of all
/// links.
std::string kind_of_place(const std::string& pointer) {
  const auto segments = split_pointer(pointer);
  if (!segments || segments->front() == "detectors") return "detectors";
  std::string kind;
  for (std::size_t i = 0; i < segments->size(); ++i) {
    const std::string& segment = (*segments)[i];
    const bool is_place = i == 1 && segments->front() == "places";
    if (index_of(segment) || is_place) continue;
    kind += "/" + (segment == "links" ? "link" : segment);
  }
  return kind;
}

/// Faults whose times have short names, as products have them: pause_every, pause_length.
struct FaultName {
  std::string_view word, kind;
};
constexpr std::array kFaultNames{FaultName{"pause", "stall"}, FaultName{"partition", "partition"},
                                 FaultName{"crash", "crash"}};

/// The median or mean of a distribution that has one as a parameter; else all of it.
std::string usual_time(const Node& law, const std::string& pointer) {
  for (const Member& family : law.members) {
    for (const char* key : {"median", "mean"}) {
      if (family.value.find(key) != nullptr)
        return child(child(pointer, std::string_view(family.name)), key);
    }
  }
  return pointer;
}

/// A search through one document.
class PlaceFinder {
 public:
  PlaceFinder(const Node& root, std::string_view name) : root_(root), name_(name) {
    const Node* list = root.find("detectors");
    if (list != nullptr && list->kind == Kind::list) {
      detectors_ = list;
      labels_ = labels_of(*list);
    }
  }

  Result<std::vector<std::string>> find() {
    if (!name_.empty() && name_.front() == '/') return find_pointer();
    if (name_ == "nodes" && sweeps_cluster_size(root_)) {
      const auto groups = watched_groups(root_);
      if (groups.size() != 1) return unclear_size(root_);
      return std::vector{size_pointer(*groups.front())};
    }
    find_in_detectors();
    const std::vector<std::string> of_detectors = std::exchange(found_, {});
    find_in_world();
    found_.insert(found_.begin(), of_detectors.begin(), of_detectors.end());
    // Ways take turns, and an axis belongs only to those that have its key.
    if (found_.empty() && !sweeps_watch(root_)) find_absent();
    if (found_.empty()) {
      if (auto problem = missing_fault()) return *std::move(problem);
      Problem problem =
          nothing_found(name_, in_quotes(name_) + " names nothing in this scenario", {});
      problem.kind = Problem::Kind::unknown_name;
      problem.suggestion = suggestion();
      problem.expected = "one of " + short_names(known_, problem.suggestion) +
                         ", another key of the file, LABEL.PARAMETER or a JSON pointer";
      return problem;
    }
    // Ways take turns, so an axis means the detectors' parameter, and not the key of one way.
    if (!of_detectors.empty() && sweeps_watch(root_) && root_.find("sweep")->find(name_) != nullptr)
      std::erase_if(found_, [](const std::string& place) { return place.starts_with("/watch/"); });
    // A health_check takes the place of the counter of such checks.
    if (!of_detectors.empty() && has_own_connections() && (name_ == "fall" || name_ == "rise"))
      std::erase_if(found_, [](const std::string& place) { return place.starts_with("/watch/"); });
    for (const std::string& place : found_) {
      if (kind_of_place(place) != kind_of_place(found_.front())) return ambiguous();
    }
    return found_;
  }

  /// Every name that find() would know, in ascending order.
  std::vector<std::string> names() {
    find_in_detectors();
    find_in_world();
    std::sort(known_.begin(), known_.end());
    known_.erase(std::unique(known_.begin(), known_.end()), known_.end());
    return std::move(known_);
  }

 private:
  /// A name that begins with a detector's label means a parameter of that detector.
  [[nodiscard]] std::string suggestion() const {
    if (name_.empty()) return "";
    const std::size_t dot = name_.rfind('.');
    const bool has_dot = dot != std::string_view::npos;
    std::string label(name_.substr(0, dot));
    if (has_dot) label = nearest_name(label, labels_);
    std::vector<std::string> known = known_;
    for (std::size_t i = 0; i < labels_.size(); ++i) {
      const Node& entry = detectors_->members[i].value;
      if (const auto* info = kind_of(entry)) {
        if (labels_[i] == label)
          return parameter_meant(*info, label + ".", has_dot ? name_.substr(dot + 1) : "");
        continue;
      }
      // A misspelt detector still shows which parameters are meant.
      for (const Member& kind : entry.members) {
        for (const Member& parameter : kind.value.members) known.push_back(parameter.name);
      }
    }
    const std::string meant = name_meant(name_, known);
    return meant == name_ ? "" : meant;
  }

  /// The parameter that is like `word`, or else the detector's dial, with `prefix` before it.
  [[nodiscard]] std::string parameter_meant(const detect::DetectorInfo& info,
                                            const std::string& prefix,
                                            std::string_view word) const {
    std::vector<std::string> own;
    for (const std::string& name : known_) {
      if (name.starts_with(prefix)) own.push_back(name.substr(prefix.size()));
    }
    std::string meant = name_meant(word, own);
    for (const auto& parameter : info.parameters) {
      if (meant.empty() && (parameter.dial || info.parameters.size() == 1)) meant = parameter.name;
    }
    return meant.empty() ? "" : prefix + meant;
  }

  Result<std::vector<std::string>> find_pointer() {
    constexpr std::string_view kOfPush = "/watch/push/";
    if (name_.starts_with(kOfPush) && has_own_connections()) {
      const std::string key(name_.substr(kOfPush.size()));
      const std::string in_pull = "/watch/pull/" + (key == "reports_health" ? "deep" : key);
      return PlaceFinder(root_, in_pull).find_pointer();
    }
    const auto segments = split_pointer(name_);
    if (!segments) return nothing_found(name_, in_quotes(name_) + " is not a JSON pointer", {});
    std::optional<Stand> at = Stand{};
    const Node* node = &root_;
    for (const std::string& segment : *segments) {
      const auto next = step(*at, segment);
      if (!next) {
        const auto known = key_names(at->shape);
        Problem problem = nothing_found(
            segment, in_quotes(name_) + " leads nowhere: no " + in_quotes(segment), known);
        problem.expected = "a pointer to a key of the scenario";
        return problem;
      }
      if (segment == "-" && &segment == &segments->back()) break;
      if (node != nullptr && node->kind == Kind::list) {
        const auto index = index_of(segment);
        if (!index || *index >= node->members.size()) {
          Problem problem =
              nothing_found("", in_quotes(name_) + " leads nowhere: no entry " + segment, {});
          problem.expected = "an index below " + std::to_string(node->members.size());
          return problem;
        }
        node = &node->members[*index].value;
      } else if (node != nullptr) {
        node = node->find(segment);
      }
      at = next;
    }
    return std::vector<std::string>{std::string(name_)};
  }

  // A name that took one of these by a rule would mean something else once the file has more in it.
  [[nodiscard]] Problem ambiguous() const {
    constexpr std::size_t kMostShown = 8;
    std::string all;
    for (std::size_t i = 0; i < found_.size() && i < kMostShown; ++i) {
      all += (i > 0 ? ", " : "") + found_[i];
    }
    if (found_.size() > kMostShown) all += " ...";
    const auto path = split_pointer(found_.front());
    const std::string by_label =
        path->front() == "detectors"
            ? ", such as " + labels_[*index_of((*path)[1])] + "." + std::string(name_)
            : "";
    return {{},
            0,
            {},
            in_quotes(name_) + " means several things here: " + all,
            "the full name of one of them" + by_label,
            {}};
  }

  void offer(const std::string& name, std::string pointer) {
    if (name == name_) found_.push_back(std::move(pointer));
    known_.push_back(name);
  }

  void find_in_detectors() {
    if (detectors_ == nullptr) return;
    for (std::size_t i = 0; i < labels_.size(); ++i) {
      const Node& entry = detectors_->members[i].value;
      const auto* info = kind_of(entry);
      if (info == nullptr) continue;
      const std::string pointer = "/detectors/" + std::to_string(i);
      for (const auto& parameter : info->parameters) {
        const std::string place = child(child(pointer, info->name), parameter.name);
        offer(parameter.name, place);
        offer(labels_[i] + "." + parameter.name, place);
      }
      const auto offer_keys = [&](std::string_view shape, const std::string& at) {
        for (const Key& key : keys_of(shape)) {
          if (key.name == "label" || is_container(key)) continue;
          offer(std::string(key.name), child(at, key.name));
          offer(labels_[i] + "." + std::string(key.name), child(at, key.name));
        }
      };
      offer_keys("detector", pointer);
      offer_keys("guard", child(pointer, "guard"));
    }
  }

  void find_in_world() {
    walk(root_, "scenario", "");
    // These have no default in resolved scenarios, so that earlier ones stay the same.
    for (const std::string key :
         {"detection_times", "down_to", "headroom", "name", "prefer", "sample_nodes"}) {
      if (root_.find(key) == nullptr) offer(key, "/" + key);
    }
    const Member* watch = protocol_of(root_);
    const std::string protocol = watch != nullptr ? watch->name : "push";
    const Key* jitter = find_key(protocol, "jitter");
    if (jitter != nullptr && jitter->takes == Takes::object) {
      const Node* written = watch != nullptr ? watch->value.find("jitter") : nullptr;
      const bool is_ratio = written != nullptr && written->kind != Kind::object;
      const std::string place = "/watch/" + protocol + (is_ratio ? "/jitter" : "/jitter/ratio");
      offer("jitter", place);
      if (found_.empty()) offer("ratio", place);
    }
    if (found_.empty()) find_in_checks();
    if (found_.empty()) find_in_faults();
    for (const Key& key : keys_of("link")) {
      if (found_.empty() && !key.preset.empty())
        offer(std::string(key.name), child("/link", key.name));
    }
  }

  // Keys that the file lacks and that have no default. They are not suggested, as there are many.
  void find_absent() {
    const std::vector<std::string> suggested = known_;
    takes_absent_ = true;
    walk(root_, "scenario", "");
    const Node none{Kind::object, 0, {}, {}, nullptr};
    if (found_.empty()) walk(none, "tcp", "/link/tcp");
    known_ = suggested;
  }

  [[nodiscard]] bool has_own_connections() const {
    const Member* watch = protocol_of(root_);
    const Node* connection = watch != nullptr ? watch->value.find("connection") : nullptr;
    return connection != nullptr && connection->text == "each_check";
  }

  // Keys without a default. Products that once were pushes keep the names that they had then.
  void find_in_checks() {
    const Member* watch = protocol_of(root_);
    if (watch == nullptr || watch->name != "pull") return;
    offer("connection", "/watch/pull/connection");
    if (!has_own_connections()) return;
    for (const std::string key : {"exchange", "connect_timeout", "answer_timeout",
                                  "interval_after_failure", "on_monitor_wake"})
      offer(key, "/watch/pull/" + key);
    offer("reports_health", "/watch/pull/deep");
    for (const std::string key : {"first_timeout", "longest_timeout"})
      offer(key, "/link/tcp/" + key);
  }

  void find_in_faults() {
    const Node* faults = root_.find("faults");
    if (faults == nullptr) return;
    for (std::size_t i = 0; i < faults->members.size(); ++i) {
      for (const FaultName& known : kFaultNames) {
        const Node* fault = faults->members[i].value.find(known.kind);
        if (fault == nullptr) continue;
        const std::string at = child(child("/faults", i), known.kind);
        const std::string word(known.word);
        for (const char* key : {"mean_time_between", "every", "time_between"}) {
          if (const Node* law = fault->find(key))
            offer(word + "_every", usual_time(*law, child(at, key)));
        }
        for (const char* key : {"length", "down", "recover_after"}) {
          if (const Node* law = fault->find(key))
            offer(word + "_length", usual_time(*law, child(at, key)));
        }
      }
    }
  }

  /// The name is that of a fault which the scenario does not have, or which happens only once.
  [[nodiscard]] std::optional<Problem> missing_fault() const {
    for (const FaultName& known : kFaultNames) {
      const std::string word(known.word), kind(known.kind);
      if (name_ != word + "_every" && name_ != word + "_length") continue;
      Problem problem;
      problem.message =
          "no " + in_quotes(kind) + " in \"faults\" has what " + in_quotes(name_) + " sets";
      problem.expected = "one in the file first; see flatline explain scenario " + kind;
      return problem;
    }
    return std::nullopt;
  }

  /// Every key of the shape that is there or has a default, and what lies below.
  void walk(const Node& node, std::string_view shape, const std::string& pointer) {
    if (node.kind != Kind::object) return;
    for (const Key& key : keys_of(shape)) {
      if (key.name == "$schema" || key.name == "detectors" || key.name == "sweep") continue;
      const Node* value = node.find(key.name);
      const std::string place = child(pointer, key.name);
      const bool is_link = shape == "link";
      // "jitter" is that of sending.
      const bool has_name = key.name == "watch" || (!is_container(key) && key.name != "jitter");
      const bool names_nodes = key.takes == Takes::node || key.takes == Takes::nodes;
      const bool is_absent = takes_absent_ && (!names_nodes || pointer.starts_with("/watch/"));
      if (has_name && (value != nullptr || is_absent || (!key.preset.empty() && !is_link))) {
        offer(std::string(key.name), place);
      }
      if (value != nullptr) descend(*value, key, place);
    }
  }

  void descend(const Node& value, const Key& key, const std::string& place) {
    const bool is_list = key.takes == Takes::list;
    if (key.takes == Takes::object || key.takes == Takes::law || key.takes == Takes::loss) {
      walk(value, key.shape, place);
    } else if (is_list || key.takes == Takes::groups || key.takes == Takes::places) {
      for (std::size_t i = 0; i < value.members.size(); ++i) {
        const Member& member = value.members[i];
        const std::string at = is_list ? child(place, i) : child(place, member.name);
        if (key.takes == Takes::groups) {
          offer(member.name, member.value.kind == Kind::object ? child(at, "count") : at);
        } else {
          walk(member.value, key.shape, at);
        }
      }
    }
  }

  const Node& root_;
  std::string_view name_;
  const Node* detectors_ = nullptr;
  std::vector<std::string> labels_;
  std::vector<std::string> found_;
  std::vector<std::string> known_;
  bool takes_absent_ = false;
};

}  // namespace

Result<std::vector<std::string>> Document::places(std::string_view name) const {
  return PlaceFinder(*root_, with_stall(name)).find();
}

std::vector<std::string> Document::names() const {
  return PlaceFinder(*root_, "").names();
}

namespace {

std::optional<Stand> stand_at(std::string_view pointer) {
  const auto segments = split_pointer(pointer);
  if (!segments) return std::nullopt;
  std::optional<Stand> at = Stand{};
  for (const std::string& segment : *segments) {
    at = step(*at, segment);
    if (!at) return std::nullopt;
  }
  return at;
}

}  // namespace

bool takes_count(std::string_view pointer) {
  const auto at = stand_at(pointer);
  return at && at->takes == Takes::count;
}

bool is_setting(std::string_view pointer) {
  const auto at = stand_at(pointer);
  return at && at->is_setting;
}

bool is_detector_setting(std::string_view pointer) {
  const auto at = stand_at(pointer);
  return pointer.starts_with("/detectors/") && at && at->is_setting && at->takes != Takes::object &&
         at->takes != Takes::list;
}

}  // namespace flatline::scenario
