// What the members of one memberlist cluster share.
#pragma once

#include <algorithm>

#include "flatline/protocol/memberlist.hpp"
#include "protocol/dead_members.hpp"
#include "protocol/member.hpp"
#include "protocol/suspicion_times.hpp"

namespace flatline::protocol {

struct MemberlistTeam {
  MemberlistTeam(const MemberlistSettings& all, std::uint32_t nodes)
      : settings(all),
        roster(all.members, nodes),
        most_members(std::max(roster.size(), all.out_of)),
        suspicion_times(settings, most_members),
        dead_rows(roster.size()) {}

  MemberlistSettings settings;
  Roster roster;
  std::uint32_t most_members;  // while none is forgotten
  SuspicionTimes suspicion_times;
  DeadMembers::Rows dead_rows;
};

}  // namespace flatline::protocol
