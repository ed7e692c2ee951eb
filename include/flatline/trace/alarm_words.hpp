#pragma once
// What the log of a product says when a node is given up, and when it is back: patterns, which come
// from the product's file (docs/reference/ADD-PRODUCT.md) or from the user.
//
// A pattern is text that stands somewhere in the line, with names in braces for what varies:
//
//   InetAddress /{node} is now DOWN
//
//   {node}   who is meant: no blanks. Several of them are joined by colons: "192.0.2.7:5701".
//   {nodes}  several names, set apart by blanks or commas
//   {session}  as {node}, but the name is used once: it is no node and does not come back
//   {address}  as {node}, but it is the address of a client, and others may have it too
//   {self}   at the front: the line is about the node that wrote it
//   {above}  at the front: the line is about the node that the writer has just `named`
//   {id}     what is new whenever the node starts again; of a leader, its term
//   {zone}   where it stands
//   {*}      anything, also nothing
//   {each}   what follows may stand there again and again, for one more node each
//   {10s ago}  at the end: the line comes so many seconds after what it tells
//   {for 20s}  at the end of a pattern to ignore: the writer's alarms do not count for so long
//   ^        at the very front: the line begins here, blanks and its time stamp aside
//
// Every other brace stands for itself. A line is read in time that grows with its length alone.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::trace {

/// What a line says of a node.
enum class Sign : std::uint8_t {
  down,        ///< It is given up.
  up,          ///< It is back, or still there.
  restarted,   ///< It has started again, and is back.
  leaves,      ///< It goes, or will soon, because somebody wants it to.
  stays,       ///< It does not leave any more.
  leads,       ///< It leads from now on. Nobody may be named: then it is another one each time.
  leaderless,  ///< Nobody leads; who did so far may be named.
  nothing,     ///< Whatever else fits, the line tells of no alarm.
  still_down,  ///< As `down`, but the line is repeated for as long as the node is down.
  left,        ///< It is removed. Without a `down`, that was planned, unless it returns unchanged.
  flapped,     ///< It was given up and came back. The line does not say when it came back.
  alive,       ///< It shows life. This ends its alarm for every observer.
  // A line may have any of the following signs beside one of those above.
  named,           ///< The node has this {id}. Other lines may name it by the id alone.
  acts,            ///< The product acts on the alarm: a failover, an expiry.
  gone,            ///< Its process has ended: "Connection refused".
  beyond_timeout,  ///< The reason of the alarm is one that no timeout spares.
  leader,          ///< It is the leader. This names the leader, and counts no change.
  handover,        ///< Somebody asks for another leader.
  self,            ///< The writer of the log has this name.
  starts,          ///< The writer of the log starts.
  stops,           ///< The writer of the log stops in good order.
  cut_off,         ///< The writer of the log has lost the others.
  symptom,         ///< The line points to a cause of alarms.
  mark,            ///< Only this product writes such a line. It identifies a quiet log.
  dial,            ///< The setting that tune turns had the value {id}.
  release,         ///< The writer of the log is the release {id}.
  // Candidates for a lease tell only of themselves. {id} is the name of the lease.
  stands_by,  ///< The writer begins to wait for the lease.
  acquires,   ///< The writer holds the lease from now on.
  gives_up    ///< The writer lives, and has lost the lease.
};
inline constexpr std::size_t kSigns = 29;
/// The key of a sign in a product's file: "down", "ignore".
std::string_view name_of(Sign sign);
/// Whether a line may have this sign beside another one.
constexpr bool is_addition(Sign sign) {
  return sign >= Sign::named;
}
/// Whether it is about the leader alone.
constexpr bool is_of_leader(Sign sign) {
  return sign == Sign::leads || sign == Sign::leaderless;
}
/// Whether a candidate for a lease says it of itself.
constexpr bool is_of_lease(Sign sign) {
  return sign >= Sign::stands_by;
}
/// Whether a pattern must say which node is meant.
constexpr bool is_of_node(Sign sign) {
  return !is_of_leader(sign) && sign != Sign::nothing && sign != Sign::acts &&
         sign != Sign::handover && sign < Sign::starts;
}

struct SignPattern {
  Sign sign = Sign::down;
  std::string text;
};

/// One way in which a log tells of its nodes. Where several lines tell of one change, each by other
/// names, they are ways of their own.
using Telling = std::vector<SignPattern>;

/// The lines of one product.
struct LogWords {
  std::string name;               ///< "cassandra"
  std::vector<Telling> tellings;  ///< The first that tells of an alarm is taken.
};

/// Why a text is no pattern, or nothing. The problem has no place.
std::optional<Problem> problem_of_pattern(const SignPattern& pattern);

/// What a line says of one node. Valid as long as the line.
struct SignSeen {
  Sign sign = Sign::down;
  std::string node;  ///< Empty: a pattern on leaders that names nobody.
  std::string_view id, zone;
  bool is_self = false;
  std::int64_t ago_ns = 0;   ///< Negative: the time of {for 20s}.
  std::string_view words{};  ///< The longest text of the pattern. Valid as long as the finder.
};

/// All patterns of all products, looked for at once.
class SignFinder {
 public:
  /// REQUIRES: problem_of_pattern() has nothing against any of them.
  explicit SignFinder(const std::vector<LogWords>& products);
  SignFinder(SignFinder&&) noexcept;
  SignFinder& operator=(SignFinder&&) noexcept;
  ~SignFinder();

  /// What a telling found in a line.
  struct Found {
    std::size_t product = 0, telling = 0;  ///< As they were given.
    std::size_t begin = 0;                 ///< Where the words begin.
    std::vector<SignSeen> seen;
  };
  /// Mostly empty. Of each telling the first pattern that fits speaks, and the first of each
  /// addition. Holds until the next call, and as long as the line.
  const std::vector<Found>& find(std::string_view line);

 private:
  struct State;
  std::unique_ptr<State> x_;
};

}  // namespace flatline::trace
