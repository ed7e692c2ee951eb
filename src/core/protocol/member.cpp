#include "protocol/member.hpp"

namespace flatline::protocol {

Roster::Roster(const std::vector<NodeId>& members, std::uint32_t nodes)
    : beliefs(static_cast<std::uint32_t>(members.size())),
      order(static_cast<std::uint32_t>(members.size())),
      suspicion_rows(members.size()),
      news_store(members.size()),
      size_(static_cast<std::uint32_t>(members.size())),
      first_(members.front().value) {
  for (std::uint32_t i = 0; i < size_; ++i)
    consecutive_ = consecutive_ && members[i].value == first_ + i;
  if (consecutive_) return;
  members_ = members;
  number_of_ = places_in(members, nodes);
}

detect::DetectorInfo verdicts_of(std::string name, std::vector<State> states) {
  detect::DetectorInfo info;
  info.name = std::move(name);
  info.states = std::move(states);
  return info;
}

void Member::begin(Context& context) {
  seldom_->draws.open(context, "member");
  key_ = static_cast<std::uint32_t>(draw(context) >> 32);
  // Some are at the beginning of a pass, some in the middle: nobody knows when they started.
  begin_pass(static_cast<std::uint32_t>(uniform_below(draw(context), roster_->size())));
}

// A partition calls this millions of times, so all but the rare steps are inlined.
[[gnu::flatten]] void Member::hold(Context& context, std::uint32_t about, Claim claim) {
  const Belief before = held(about).belief();
  roster_->beliefs.set(self_, about, claim);
  if (claim.belief() != before && about != self_)
    context.announce({Fact::Kind::believes, roster_->member(about), claim.belief()});
}

}  // namespace flatline::protocol
