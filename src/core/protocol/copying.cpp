// The data of dead nodes is copied among the others, over the links that carry the heartbeats.

#include <algorithm>

#include "flatline/base/draws.hpp"
#include "protocol/reaction.hpp"

namespace flatline::protocol {
namespace {

constexpr std::uint32_t kNoMember = UINT32_MAX;

class Copier final : public Reaction {
 public:
  Copier(const Copying& settings, std::vector<Subject>& subjects, DrawsId draws,
         std::uint64_t first_draw)
      : settings_(settings),
        subjects_(subjects),
        jobs_(subjects.size()),
        draws_(draws),
        drawn_(first_draw) {}

  void look(Context& context, LocalInstant now) override {
    std::vector<std::uint32_t> alive;
    for (std::uint32_t i = 0; i < subjects_.size(); ++i) {
      if (!subjects_[i].dead) alive.push_back(i);
    }
    const std::size_t dead = subjects_.size() - alive.size();
    const bool too_many =
        static_cast<double>(dead) > settings_.most_dead * static_cast<double>(subjects_.size());
    if (alive.size() < 2) return;
    for (const std::uint32_t part : given_back_) hand_out(context, alive, part);
    given_back_.clear();
    if (too_many) return;
    for (std::uint32_t i = 0; i < subjects_.size(); ++i) {
      Subject& subject = subjects_[i];
      if (!subject.dead || subject.acted || now - subject.dead_since < settings_.wait) continue;
      if (jobs_[i].left == 0 && !begin(context, alive, i)) continue;
      subject.acted = true;
      context.announce({Fact::Kind::acted, subject.id});
    }
  }
  void on_timer(Context&, LocalInstant) override {}

  // Who is gone, or has started anew, copies nothing any more: others do it.
  void turned(Context&, std::uint32_t number) override {
    for (std::uint32_t i = 0; i < jobs_.size(); ++i) {
      if (jobs_[i].left == 0) continue;
      for (std::uint32_t part = 0; part < jobs_[i].parts.size(); ++part) {
        Part& one = jobs_[i].parts[part];
        if (one.done || one.lost || (one.from != number && one.to != number)) continue;
        one.lost = true;
        given_back_.push_back(number_of(i, part));
      }
    }
  }

  void on_order(Context& context, const Order& order) override {
    Job& job = jobs_[order.about];
    // What was given to others may have been done twice, and come when it is long over.
    if (order.part < job.first || job.parts[order.part - job.first].done) return;
    Part& part = job.parts[order.part - job.first];
    part.done = true;
    if (--job.left > 0) return;
    --running_;
    context.announce({Fact::Kind::copies, subjects_[order.about].id, Belief::dead, false});
  }

 private:
  struct Part {
    std::uint32_t from = kNoMember, to = kNoMember;
    bool done = false, lost = false;
  };
  struct Job {
    std::vector<Part> parts;
    std::size_t left = 0;
    std::uint32_t first = 0;  // what the first part is called: each time otherwise
  };

  [[nodiscard]] std::uint32_t number_of(std::uint32_t job, std::uint32_t part) const {
    return job * static_cast<std::uint32_t>(settings_.parts) + part;
  }

  bool begin(Context& context, const std::vector<std::uint32_t>& alive, std::uint32_t about) {
    if (settings_.at_once > 0 && running_ >= settings_.at_once) return false;
    ++running_;
    context.announce({Fact::Kind::copies, subjects_[about].id});
    const auto parts = static_cast<std::uint32_t>(settings_.parts);
    Job& job = jobs_[about];
    job.first += static_cast<std::uint32_t>(job.parts.size());
    job.parts.assign(parts, {});
    job.left = parts;
    for (std::uint32_t part = 0; part < parts; ++part)
      hand_out(context, alive, number_of(about, part));
    return true;
  }

  void hand_out(Context& context, const std::vector<std::uint32_t>& alive, std::uint32_t number) {
    const auto parts = static_cast<std::uint32_t>(settings_.parts);
    const std::uint32_t about = number / parts;
    Part& part = jobs_[about].parts[number % parts];
    if (part.done) return;
    Order order{Order::Kind::stop, about, jobs_[about].first + number % parts, 0, 0};
    const std::uint32_t before = part.from;
    const std::size_t from = uniform_below(context.draw(draws_, drawn_++), alive.size());
    const std::size_t other = uniform_below(context.draw(draws_, drawn_++), alive.size() - 1);
    part.from = alive[from];
    part.to = alive[other + (other >= from ? 1 : 0)];
    if (before != kNoMember && before != part.from)
      send_order(context, subjects_[before].id, order);
    part.lost = false;
    order.kind = Order::Kind::copy;
    order.peer = subjects_[part.to].id.value;
    order.left = std::max<std::int64_t>(1, settings_.bytes / settings_.parts);
    send_order(context, subjects_[part.from].id, order);
  }

  const Copying settings_;
  std::vector<Subject>& subjects_;
  std::vector<Job> jobs_;                  // by whose data it is
  std::vector<std::uint32_t> given_back_;  // parts
  std::int64_t running_ = 0;
  DrawsId draws_;
  std::uint64_t drawn_;
};

}  // namespace

std::unique_ptr<Reaction> make_copying(const Copying& settings, std::vector<Subject>& subjects,
                                       DrawsId draws, std::uint64_t first_draw) {
  return std::make_unique<Copier>(settings, subjects, draws, first_draw);
}

void Copies::go_on(Context& context, Part& part) const {
  Order data = part.order;
  data.kind = Order::Kind::data;
  part.sent = context.now();
  send_order(context, {data.peer}, data, std::min(settings_.window, data.left));
}

void Copies::on_order(Context& context, NodeId from, NodeId controller, const Order& order) {
  if (order.kind == Order::Kind::data) {
    Order answer = order;
    answer.kind = Order::Kind::received;
    return send_order(context, from, answer);
  }
  if (order.kind == Order::Kind::copy || order.kind == Order::Kind::stop) {
    std::erase_if(parts_, [&](const Part& each) {
      return each.order.about == order.about && each.order.part == order.part;
    });
    if (order.kind == Order::Kind::stop) return;
    parts_.push_back({order});
    return go_on(context, parts_.back());
  }
  const auto part = std::find_if(parts_.begin(), parts_.end(), [&](const Part& each) {
    return each.order.about == order.about && each.order.part == order.part &&
           each.order.peer == from.value && each.order.left == order.left;
  });
  // It was sent twice, and one answer has come.
  if (part == parts_.end()) return;
  part->order.left -= settings_.window;
  if (part->order.left > 0) return go_on(context, *part);
  Order done = part->order;
  done.kind = Order::Kind::done;
  parts_.erase(part);
  send_order(context, controller, done);
}

void Copies::try_again(Context& context) {
  for (Part& part : parts_) {
    if (context.now() - part.sent < part.patience) continue;
    // It may as well wait in a long queue.
    part.patience = part.patience * 2;
    go_on(context, part);
  }
}

}  // namespace flatline::protocol
