#include "protocol/beliefs.hpp"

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
      all_(std::size_t{members} * kShared),
      column_of_(members),
      most_of_few_(std::max<std::size_t>(8, members / 64)) {
  for (std::size_t member = 0; member < members; ++member)
    all_[member * kShared + kFewDiffer] = kAmongFew;
}

[[gnu::noinline]] Claim Beliefs::among_few(std::uint32_t member, std::uint32_t about) const {
  const Open& open = open_[subjects_[about] - kOpen];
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
    column_of_[about].place = kFewDiffer;
  }
  has_column(about) ? set_among_all(about, member, claim) : set_among_few(about, member, claim);
}

[[gnu::noinline]] void Beliefs::set_among_few(std::uint32_t about, std::uint32_t member,
                                              Claim claim) {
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
  column_of_[about] = {kAllAgree, subjects_[about]};
  if (place + 1 < open_.size()) {
    open_[place] = std::move(open_.back());
    disputed_[place] = disputed_.back();
    subjects_[disputed_[place]] = kOpen + place;
  }
  open_.pop_back();
  disputed_.pop_back();
}

// Once every subject has a column they lie in the order of the subjects, so that the news of one
// side of a partition reads only its part of a row.
void Beliefs::widen() {
  const auto members = static_cast<std::uint32_t>(subjects_.size());
  const std::uint32_t doubled = 2 * columns_;
  const bool for_all = doubled > members / 2;
  const std::uint32_t columns = for_all ? kShared + members : doubled;
  decltype(all_) wider(std::size_t{members} * columns);
  for (std::uint32_t member = 0; member < members; ++member) {
    std::uint8_t* const row = wider.data() + std::size_t{member} * columns;
    std::copy_n(all_.data() + std::size_t{member} * columns_, for_all ? kShared : columns_, row);
    if (!for_all) continue;
    for (const std::uint32_t about : disputed_) {
      if (has_column(about)) row[kShared + about] = all_[cell_of(about, member)];
    }
  }
  all_ = std::move(wider);
  if (for_all) {
    for (const std::uint32_t about : disputed_) {
      if (has_column(about)) column_of_[about].place = kShared + about;
    }
  } else {
    for (std::uint32_t place = columns_; place < columns; ++place) free_columns_.push_back(place);
  }
  columns_ = columns;
}

std::uint32_t Beliefs::take_column(std::uint32_t about) {
  if (free_columns_.empty() && !has_all_columns()) widen();
  if (has_all_columns()) return kShared + about;
  const std::uint32_t place = free_columns_.back();
  free_columns_.pop_back();
  return place;
}

// Too many differ to be looked for one by one.
void Beliefs::spread(std::uint32_t about) {
  Open& open = open_of(about);
  column_of_[about] = {take_column(about), Claim(open.common.revision(), Belief::alive).word};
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
[[gnu::noinline]] void Beliefs::settle(std::uint32_t about) {
  Open& open = open_of(about);
  decltype(open.few) few;
  for (std::uint32_t member = 0; member < subjects_.size(); ++member) {
    const Claim claim = of(member, about);
    if (claim != open.newest) few.emplace_back(member, claim);
  }
  open.common = open.newest;
  open.few = std::move(few);
  if (!has_all_columns()) free_columns_.push_back(column_of_[about].place);
  column_of_[about].place = kFewDiffer;
  if (open.few.empty()) close(about);
}

}  // namespace flatline::protocol
