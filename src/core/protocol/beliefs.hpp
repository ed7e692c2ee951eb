#pragma once
// What the members of a team hold of each other. Nearly always nearly all agree, so the common
// opinion is kept once and every member only where it differs: a hundred thousand members fit.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/huge_pages.hpp"
#include "base/prefetch.hpp"
#include "flatline/protocol/program.hpp"

namespace flatline::protocol {

/// A claim about a member. Only the member itself raises the revision (SWIM: the incarnation), to
/// contradict; of two claims the larger one holds, and of one revision the worse.
struct Claim {
  std::uint32_t word = 0;

  constexpr Claim() = default;
  static constexpr Claim of_word(std::uint32_t word) {
    Claim claim;
    claim.word = word;
    return claim;
  }
  constexpr Claim(std::uint32_t revision, Belief belief)
      : word(revision << 2 | static_cast<std::uint32_t>(belief)) {}
  [[nodiscard]] constexpr std::uint32_t revision() const { return word >> 2; }
  [[nodiscard]] constexpr Belief belief() const { return static_cast<Belief>(word & 3); }
  constexpr auto operator<=>(const Claim&) const = default;
};

/// Members are numbered from 0.
class Beliefs {
  struct Column;

 public:
  explicit Beliefs(std::uint32_t members);

  /// What `member` holds of `about`.
  [[nodiscard]] Claim of(std::uint32_t member, std::uint32_t about) const {
    const std::uint32_t word = subjects_[about];
    return word < kOpen ? Claim::of_word(word) : row(member).of(about);
  }

  /// What one member holds, for many questions in a row. Valid until the next change.
  class Row {
   public:
    [[nodiscard]] Claim of(std::uint32_t about) const {
      const Column column = columns_[about];
      const std::uint8_t cell = cells_[column.place];
      if (cell == kAmongFew) [[unlikely]]
        return beliefs_->among_few(member_, about);
      return Claim::of_word(column.base + cell);
    }
    /// Begins to fetch the same from memory.
    void expect(std::uint32_t about) const { prefetch(cells_ + columns_[about].place); }

   private:
    friend class Beliefs;
    Row(const Beliefs& beliefs, std::uint32_t member)
        : beliefs_(&beliefs),
          columns_(beliefs.column_of_.data()),
          cells_(beliefs.all_.data() + std::size_t{member} * beliefs.columns_),
          member_(member) {}
    const Beliefs* beliefs_;
    const Column* columns_;
    const std::uint8_t* cells_;
    std::uint32_t member_;
  };
  [[nodiscard]] Row row(std::uint32_t member) const { return {*this, member}; }

  void set(std::uint32_t member, std::uint32_t about, Claim claim);

  /// Those of whom not all hold the same, in an order that every run of a seed repeats.
  [[nodiscard]] const std::vector<std::uint32_t>& disputed() const { return disputed_; }

 private:
  // What is held of a subject is one word: the claim of all, or from here on its place in open_.
  static constexpr std::uint32_t kOpen = 1u << 31;
  // Subjects without a column of their own share these two, so that reading needs no branch.
  static constexpr std::uint32_t kAllAgree = 0, kFewDiffer = 1, kShared = 2;

  // Few members hold something else than the common claim, or each one's claim is kept.
  struct Open {
    Claim common;
    std::vector<std::pair<std::uint32_t, Claim>> few;  // ascending
    Claim newest;                                      // of all
    std::uint32_t holding = 0;                         // the newest
  };

  // Claims about one member lie close together, so a byte says how far above a base each is.
  struct Column {
    std::uint32_t place = kAllAgree;  // in a row of all_
    std::uint32_t base = 0;
  };
  static constexpr std::uint8_t kAmongFew = UINT8_MAX;  // too far for a byte

  [[nodiscard]] bool has_column(std::uint32_t about) const {
    return column_of_[about].place >= kShared;
  }
  [[nodiscard]] std::size_t cell_of(std::uint32_t about, std::uint32_t member) const {
    return std::size_t{member} * columns_ + column_of_[about].place;
  }
  [[nodiscard]] Claim among_few(std::uint32_t member, std::uint32_t about) const;
  [[nodiscard]] bool has_all_columns() const { return columns_ == kShared + subjects_.size(); }
  std::uint32_t take_column(std::uint32_t about);
  void widen();
  void write_cell(std::uint32_t about, std::uint32_t member, Claim claim);
  void set_among_few(std::uint32_t about, std::uint32_t member, Claim claim);
  void set_among_all(std::uint32_t about, std::uint32_t member, Claim claim);
  void close(std::uint32_t about);
  void spread(std::uint32_t about);
  void settle(std::uint32_t about);
  [[nodiscard]] Open& open_of(std::uint32_t about) { return open_[subjects_[about] - kOpen]; }

  std::vector<std::uint32_t> subjects_;
  std::vector<Open> open_;
  std::vector<std::uint32_t> disputed_;  // whom open_[i] is about
  // A row for each member, because a message has it look at many subjects at once.
  std::vector<std::uint8_t, HugePages<std::uint8_t>> all_;
  std::uint32_t columns_ = kShared;
  std::vector<Column> column_of_;  // by subject
  std::vector<std::uint32_t> free_columns_;
  std::size_t most_of_few_;
};

}  // namespace flatline::protocol
