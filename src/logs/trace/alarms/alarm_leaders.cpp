// Turns each change of the leader in a log into an alarm on the former leader.

#include <algorithm>
#include <map>

#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {
namespace {

// An election this soon after a start is the first election, and no change of the leader.
constexpr std::int64_t kFirstElectionNs = minutes(2).ns;

class LeaderTracker {
 public:
  LeaderTracker(Signs& signs, const std::vector<bool>& is_named)
      : is_named_(is_named), unnamed_(signs.names.place_of("the leader")) {}

  void take(const NodeSign& sign) {
    View& view = views_[sign.observer];
    if (sign.sign == Sign::self) view.own_name = sign.node;
    if (sign.sign == Sign::starts) view.started_ns = sign.at_ns;
    if (sign.sign == Sign::handover) note_handover(sign);
    if (sign.node == leader_ && sign.sign == Sign::stops) has_stopped_ = true;
    if (sign.node == leader_ && sign.sign == Sign::starts) has_restarted_ = true;
    if (sign.sign == Sign::leader) {
      view.is_known = true;
      if (leader_ == 0) leader_ = sign.node;
    }
    if (sign.sign == Sign::leaderless) lost(sign, view);
    if (sign.sign == Sign::leads) elected(sign, view);
  }

  // Returns the events ("signs") that the changes imply, such as "the former leader is down".
  std::vector<NodeSign> finish(AlarmLog& log) {
    std::vector<NodeSign> out;
    for (const Change& change : changes_) {
      log.leader_changed_at_ns.push_back(change.down.at_ns);
      const auto add = [&](Sign sign) {
        out.push_back(change.down);
        out.back().sign = sign;
      };
      if (change.is_planned) add(Sign::leaves);
      // If only the former leader reports the change, it noticed late, so the length is unknown.
      add(change.is_by_former_alone ? Sign::flapped : Sign::down);
      if (change.has_restarted) add(Sign::gone);
      if (change.is_planned) add(Sign::stays);
    }
    out.insert(out.end(), lives_.begin(), lives_.end());
    return out;
  }

 private:
  struct View {
    std::uint32_t node = 0, term = 0, own_name = 0;
    bool is_known = false, has_lost = false;
    std::optional<std::int64_t> started_ns;
  };
  struct Change {
    NodeSign down;
    std::uint32_t to = 0;
    bool is_planned = false, has_restarted = false, is_by_former_alone = false;
  };

  void note_handover(const NodeSign& sign) {
    handover_ns_ = sign.at_ns;
    if (changes_.empty() || sign.at_ns - changes_.back().down.at_ns > kTogetherNs) return;
    changes_.back().is_planned = true;
    handover_ns_.reset();
  }

  void lost(const NodeSign& sign, View& view) {
    view.has_lost = true;
    if (sign.node != 0) {
      view = {sign.node, sign.id, view.own_name, true, false, view.started_ns};
      if (leader_ == 0) leader_ = sign.node;
    } else if (view.started_ns ? sign.at_ns - *view.started_ns > kFirstElectionNs : true) {
      view.is_known = true;
    }
  }

  // The same change of the leader, if an earlier line has reported it; else null.
  Change* reported_change(const NodeSign& sign) {
    const auto found =
        last_to_.find(sign.id != 0 ? std::pair(0U, sign.id) : std::pair(sign.node, 0U));
    if (found == last_to_.end()) return nullptr;
    Change& change = changes_[found->second];
    const bool is_other = change.down.observer != sign.observer;
    if (sign.id != 0) {
      const bool is_unnamed = change.to == 0 || sign.node == 0;
      return is_unnamed || (change.to == sign.node && is_other) ? &change : nullptr;
    }
    const bool still_leads = sign.node != 0 && &change == &changes_.back();
    return is_other && (still_leads || sign.at_ns - change.down.at_ns <= kOneEventNs) ? &change
                                                                                      : nullptr;
  }

  void elected(const NodeSign& sign, View& view) {
    const bool is_other_node = sign.node != 0 && view.node != sign.node &&
                               (view.node != 0 || view.term != sign.id || sign.id == 0);
    const bool is_new = (sign.node == 0 && sign.id == 0) ||
                        (view.is_known && (is_other_node || view.term != sign.id));
    const bool is_news = is_new || !view.is_known;
    if (Change* const change = is_news || view.node == 0 ? reported_change(sign) : nullptr) {
      if (change->to == 0) change->to = sign.node;
      if (change == &changes_.back() && sign.node != 0) leader_ = sign.node;
      if (change->down.observer != sign.observer && sign.at_ns - change->down.at_ns <= kTogetherNs)
        change->is_by_former_alone = false;
    } else if (is_new) {
      add_change(sign, view);
    } else if (leader_ == 0) {
      leader_ = sign.node;
    }
    if (is_news && sign.observer < is_named_.size() && is_named_[sign.observer]) {
      lives_.push_back(
          {sign.at_ns, view.own_name, 0, sign.observer, 0, 0, Sign::alive, true, true});
    }
    view = {sign.node, sign.id, view.own_name, true, false, view.started_ns};
  }

  void add_change(const NodeSign& sign, const View& view) {
    std::uint32_t former = sign.id == 0 && view.node != 0 ? view.node : leader_;
    // The observer lost the leader and finds the same node again, so an unknown node may have led
    // in between.
    if (former == sign.node && view.has_lost) former = 0;
    Change change;
    change.down = {sign.at_ns, former != 0 ? former : unnamed_, 0, sign.observer};
    change.down.is_change = true;
    change.to = sign.node;
    const bool is_known = former != 0 && former == leader_;
    change.is_planned =
        (is_known && has_stopped_) || (handover_ns_ && sign.at_ns - *handover_ns_ <= kRepeatedNs);
    change.has_restarted = is_known && has_restarted_;
    change.is_by_former_alone = former != 0 && former == view.own_name;
    last_to_[sign.id != 0 ? std::pair(0U, sign.id) : std::pair(sign.node, 0U)] = changes_.size();
    changes_.push_back(change);
    leader_ = sign.node;
    has_stopped_ = has_restarted_ = false;
    handover_ns_.reset();
  }

  const std::vector<bool>& is_named_;  // by observer: whether the observer's own name is known
  std::uint32_t unnamed_;
  std::map<std::uint32_t, View> views_;               // by observer
  std::uint32_t leader_ = 0;                          // the latest that any observer knows
  bool has_stopped_ = false, has_restarted_ = false;  // of the leader, since its election
  std::optional<std::int64_t> handover_ns_;
  std::vector<Change> changes_;
  // The index in changes_ of the latest change, by (0, term) or, without a term, (new leader, 0).
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> last_to_;
  std::vector<NodeSign> lives_;  // an observer that logs the new leader is alive
};

}  // namespace

void follow_leader(Signs& signs, const std::vector<bool>& is_named, AlarmLog& log) {
  std::vector<NodeSign>& all = signs.all;
  log.is_of_leader =
      std::ranges::any_of(all, [](const NodeSign& sign) { return is_of_leader(sign.sign); });
  if (!log.is_of_leader) return;
  LeaderTracker tracker(signs, is_named);
  for (const NodeSign& sign : all) tracker.take(sign);
  const std::vector<NodeSign> implied = tracker.finish(log);
  all.insert(all.end(), implied.begin(), implied.end());
  std::ranges::stable_sort(all, {}, &NodeSign::at_ns);
}

}  // namespace flatline::trace
