#pragma once
// Patterns for the lines in which a product declares a node dead or alive. They come from the
// product's file (docs/reference/ADD-PRODUCT.md) or from the user.
//
// A pattern is text that stands somewhere in the line, with names in braces for what varies:
//
//   InetAddress /{node} is now DOWN
//
//   {node}   who is meant: no blanks. Several of them are joined by colons: "192.0.2.7:5701".
//   {name}   as {node}, but it may have blanks if text stands on both sides
//   {member} as {node}, but a UUID at its end changes with each start, and is left out
//   {nodes}  several names, set apart by blanks or commas
//   {session}  as {node}, but the name is used once: it is no node and does not come back
//   {address}  as {node}, but it is the address of a client, and others may have it too
//   {self}   at the front: the line is about the node that wrote it
//   {above}  at the front: the line is about the node that the writer has just `named`
//   {id}     an id that changes with each start of the node; for a leader, its term
//   {zone}   the zone of the node
//   {*}      anything, also nothing
//   {each}   what follows may be repeated, once for each further node
//   {10s ago}  at the end: the line comes so many seconds after what it tells
//   {for 20s}  at the end of a pattern to ignore: the writer's alarms do not count for so long
//   ^        at the very front: the line begins here, blanks and its time stamp aside
//
// Every other brace stands for itself. Matching takes time linear in the line's length.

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
  down,        ///< It is declared dead.
  up,          ///< It is back, or still there.
  restarted,   ///< It has started again, and is back.
  leaves,      ///< It leaves on purpose, now or soon.
  stays,       ///< It does not leave any more.
  leads,       ///< It leads from now on. Without a name, each such line is a new leader.
  leaderless,  ///< Nobody leads. The line may name the former leader.
  nothing,     ///< The line is no alarm, whatever other pattern matches.
  still_down,  ///< As `down`, but the line is repeated for as long as the node is down.
  /// It is removed. Without a `down` before, that counts as planned, unless it returns with the
  /// same id.
  left,
  flapped,  ///< It was given up and came back. The line does not say when it came back.
  alive,    ///< It shows life. This ends its alarm for every observer.
  // A line may have any of the following signs beside one of those above.
  named,           ///< The node has this {id}. Other lines may name it by the id alone.
  acts,            ///< The product acts on the alarm: a failover, an expiry.
  gone,            ///< Its process has ended: "Connection refused".
  beyond_timeout,  ///< No longer timeout would have prevented the alarm.
  leader,          ///< It is the leader. This is not counted as a change.
  handover,        ///< Somebody asks for another leader.
  self,            ///< The writer of the log has this name.
  starts,          ///< The writer of the log starts.
  stops,           ///< The writer of the log stops in good order.
  cut_off,         ///< The writer of the log has lost the others.
  symptom,         ///< The line points to a cause of alarms.
  mark,            ///< Only this product writes such a line. It identifies a quiet log.
  dial,            ///< The setting that tune turns had the value {id}.
  release,         ///< The writer of the log is the release {id}.
  // Candidates for a lease report only on themselves. {id} is the name of the lease.
  stands_by,  ///< The writer begins to wait for the lease.
  acquires,   ///< The writer holds the lease from now on.
  gives_up,   ///< The writer lives, and has lost the lease.
  // Further additions.
  joins,    ///< The writer sees the node for the first time, so an alarm just before was none.
  rejoins,  ///< The node is back already, although the line on its alarm follows.
  holder,   ///< {node} is a role, and the node {id} had it before the last alarm.
  address,  ///< The writer has this name, if `self` gives only an id that no line explains.
  witness,  ///< From now on, the writer's log would show an alarm.
  blind     ///< From now on, it would not.
};
inline constexpr std::size_t kSigns = 35;
/// The key of a sign in a product's file: "down", "ignore".
std::string_view name_of(Sign sign);
/// Whether a line may have this sign beside another one.
constexpr bool is_addition(Sign sign) {
  return sign >= Sign::named;
}
/// Whether the sign is only about the leader.
constexpr bool is_of_leader(Sign sign) {
  return sign == Sign::leads || sign == Sign::leaderless;
}
/// Whether the sign is one that a candidate for a lease reports about itself.
constexpr bool is_of_lease(Sign sign) {
  return sign >= Sign::stands_by && sign <= Sign::gives_up;
}
/// Whether the sign tells if the writer's log would show an alarm.
constexpr bool is_of_sight(Sign sign) {
  return sign == Sign::witness || sign == Sign::blind;
}
/// Whether a pattern must say which node is meant.
constexpr bool is_of_node(Sign sign) {
  return !is_of_leader(sign) && sign != Sign::nothing && sign != Sign::acts &&
         sign != Sign::handover &&
         (sign < Sign::starts || (sign >= Sign::joins && sign <= Sign::address));
}

inline constexpr std::string_view kSelfMark = "{self}";

/// Who wrote a pattern. Unless it is a product's, a name at its front may have several words and an
/// address, and a pattern without a name matches only whole words. In the user's, a name with text
/// on both sides may have several words too.
enum class Author : std::uint8_t { product, user, guess };

struct SignPattern {
  Sign sign = Sign::down;
  std::string text;
  Author author = Author::product;
};

/// One set of patterns for the state of nodes. If a log reports each change in several lines that
/// name the nodes differently, each kind of line needs its own telling.
using Telling = std::vector<SignPattern>;

/// What the lines of a telling cannot show. Each is whole sentences, or empty.
struct TellingLimits {
  std::string without_witness;  ///< Which log would show alarms, if this one may not.
  std::string other_setting;    ///< Another setting than the product's decides on these alarms.
  std::string unspared;         ///< Why a longer timeout may spare fewer alarms than it seems.
  std::string with_symptom{};   ///< Why the lines of `symptom` may stand for further alarms.
};

/// The lines of one product.
struct LogWords {
  std::string name;                     ///< "cassandra"
  std::vector<Telling> tellings;        ///< The first one that matches an alarm is used.
  std::vector<TellingLimits> limits{};  ///< One for each telling, or none.
};

/// Why the text is no valid pattern, or nothing. The problem has no file or line.
std::optional<Problem> problem_of_pattern(const SignPattern& pattern);

/// Whether a pattern has a placeholder for a node, or {self}.
bool names_a_node(std::string_view pattern);

/// What a line says of one node. Valid as long as the line.
struct SignSeen {
  Sign sign = Sign::down;
  std::string node;  ///< Empty: a pattern on leaders that names nobody.
  std::string_view id, zone;
  bool is_self = false;
  std::int64_t ago_ns = 0;   ///< From {10s ago}. A negative value is the time of {for 20s}.
  std::string_view words{};  ///< The longest text of the pattern. Valid as long as the finder.
};

/// Searches a line for the patterns of all products at once.
class SignFinder {
 public:
  /// REQUIRES: problem_of_pattern() accepts every pattern.
  explicit SignFinder(const std::vector<LogWords>& products);
  SignFinder(SignFinder&&) noexcept;
  SignFinder& operator=(SignFinder&&) noexcept;
  ~SignFinder();

  /// What a telling found in a line.
  struct Found {
    std::size_t product = 0, telling = 0;  ///< Indices into the constructor's lists.
    std::size_t begin = 0;                 ///< Where the match begins.
    std::vector<SignSeen> seen;
  };
  /// The matches in a line; usually none. For each telling: the first pattern that matches, and the
  /// first for each addition. Valid until the next call, and as long as the line.
  const std::vector<Found>& find(std::string_view line);

 private:
  struct State;
  std::unique_ptr<State> x_;
};

}  // namespace flatline::trace
