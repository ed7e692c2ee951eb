#include "flatline/protocol/beliefs.hpp"

#include <algorithm>

namespace flatline::protocol {
namespace {

// The place of a member among those who differ, or where it belongs.
template <typename Few>
auto place_of(Few& few, std::uint32_t member) {
  return std::lower_bound(few.begin(), few.end(), member,
                          [](const auto& each, std::uint32_t m) { return each.first < m; });
}

}  // namespace

Beliefs::Beliefs(std::uint32_t members)
    : subjects_(members, 0),
      column_of_(members),
      most_of_few_(std::max<std::size_t>(8, members / 64)) {}

Claim Beliefs::differing(const Open& open, std::uint32_t member) {
  const auto at = place_of(open.few, member);
  return at != open.few.end() && at->first == member ? at->second : open.common;
}

void Beliefs::set(std::uint32_t member, std::uint32_t about, Claim claim) {
  if (subjects_[about] < kOpen) {
    const Claim common = Claim::of_word(subjects_[about]);
    if (claim == common) return;
    subjects_[about] = kOpen + static_cast<std::uint32_t>(open_.size());
    open_.emplace_back().common = common;
    disputed_.push_back(about);
  }
  has_column(about) ? set_among_all(about, member, claim) : set_among_few(about, member, claim);
}

void Beliefs::set_among_few(std::uint32_t about, std::uint32_t member, Claim claim) {
  Open& open = open_of(about);
  const auto at = place_of(open.few, member);
  const bool is_there = at != open.few.end() && at->first == member;
  if (claim == open.common) {
    if (is_there) open.few.erase(at);
    if (open.few.empty()) return close(about);
  } else if (is_there) {
    at->second = claim;
  } else {
    open.few.insert(at, {member, claim});
    if (open.few.size() > most_of_few_) spread(about);
  }
  // In a small team all may have come to hold something else.
  const auto same = [&](const auto& each) { return each.second == claim; };
  if (open.few.size() == subjects_.size() && std::all_of(open.few.begin(), open.few.end(), same)) {
    open.common = claim;
    close(about);
  }
}

void Beliefs::set_among_all(std::uint32_t about, std::uint32_t member, Claim claim) {
  Open& open = open_of(about);
  const Claim held = of(member, about);
  if (held == claim) return;
  if (held == open.newest) --open.holding;
  write_cell(about, member, claim);
  if (claim > open.newest) {
    open.newest = claim;
    open.holding = 0;
  }
  if (claim == open.newest) ++open.holding;
  if (open.holding + most_of_few_ / 2 >= subjects_.size()) settle(about);
}

void Beliefs::write_cell(std::uint32_t about, std::uint32_t member, Claim claim) {
  std::uint8_t& cell = all_[cell_of(about, member)];
  const std::uint32_t above = claim.word - column_of_[about].base;  // large if it is below
  const bool was_there = cell == kAmongFew, is_far = above >= kAmongFew;
  cell = is_far ? kAmongFew : static_cast<std::uint8_t>(above);
  if (!was_there && !is_far) return;
  auto& few = open_of(about).few;
  const auto at = place_of(few, member);
  if (!was_there) {
    few.insert(at, {member, claim});
  } else if (is_far) {
    at->second = claim;
  } else {
    few.erase(at);
  }
}

void Beliefs::close(std::uint32_t about) {
  const std::uint32_t place = subjects_[about] - kOpen;
  subjects_[about] = open_[place].common.word;
  if (place + 1 < open_.size()) {
    open_[place] = std::move(open_.back());
    disputed_[place] = disputed_.back();
    subjects_[disputed_[place]] = kOpen + place;
  }
  open_.pop_back();
  disputed_.pop_back();
}

void Beliefs::widen() {
  const std::uint32_t columns =
      std::min(std::max(1u, 2 * columns_), static_cast<std::uint32_t>(subjects_.size()));
  decltype(all_) wider(subjects_.size() * columns);
  for (std::size_t member = 0; member < subjects_.size(); ++member)
    std::copy_n(all_.data() + member * columns_, columns_, wider.data() + member * columns);
  all_ = std::move(wider);
  for (; columns_ < columns; ++columns_) free_columns_.push_back(columns_);
}

// Too many differ to be looked for one by one.
void Beliefs::spread(std::uint32_t about) {
  Open& open = open_of(about);
  if (free_columns_.empty()) widen();
  column_of_[about] = {free_columns_.back(), Claim(open.common.revision(), Belief::alive).word};
  free_columns_.pop_back();
  for (std::uint32_t member = 0; member < subjects_.size(); ++member)
    all_[cell_of(about, member)] = static_cast<std::uint8_t>(open.common.belief());
  open.newest = open.common;
  open.holding = static_cast<std::uint32_t>(subjects_.size() - open.few.size());
  if (open.holding == 0) open.newest = Claim();
  for (const auto& [member, claim] : std::exchange(open.few, {})) {
    write_cell(about, member, claim);
    if (claim > open.newest) {
      open.newest = claim;
      open.holding = 0;
    }
    if (claim == open.newest) ++open.holding;
  }
}

// Nearly all hold the newest claim: it is the common one from now on.
void Beliefs::settle(std::uint32_t about) {
  Open& open = open_of(about);
  decltype(open.few) few;
  for (std::uint32_t member = 0; member < subjects_.size(); ++member) {
    const Claim claim = of(member, about);
    if (claim != open.newest) few.emplace_back(member, claim);
  }
  open.common = open.newest;
  open.few = std::move(few);
  free_columns_.push_back(std::exchange(column_of_[about].place, kNoColumn));
  if (open.few.empty()) close(about);
}

}  // namespace flatline::protocol
