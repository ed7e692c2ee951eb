#pragma once
// What a controller does about the nodes that it holds dead.

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "flatline/protocol/controller.hpp"

namespace flatline::protocol {

/// What the controller knows of a node. Nodes are numbered as the scenario lists them.
struct Subject {
  NodeId id{};
  LocalInstant heard{}, dead_since{};
  std::uint32_t incarnation = 0;
  bool is_new = false;  ///< Something came since the controller last looked.
  bool dead = false, acted = false;
};

/// All that controller and nodes say to each other.
struct Order {
  enum class Kind : std::uint32_t { beat, copy, stop, data, received, done };
  Kind kind = Kind::beat;
  std::uint32_t about = 0;  ///< beat: the sender's incarnation; else whose data it is.
  std::uint32_t part = 0;
  std::uint32_t peer = 0;  ///< NodeId of who gets the part.
  std::int64_t left = 0;   ///< Bytes of the part.
};
static_assert(sizeof(Order) == 24);
constexpr std::int64_t kOrderBytes = 100;

void send_order(Context& context, NodeId to, const Order& order, std::int64_t bytes = kOrderBytes);

class Reaction {
 public:
  virtual ~Reaction() = default;
  /// After each look of the controller at its nodes.
  virtual void look(Context& context, LocalInstant now) = 0;
  /// What is due between two looks.
  virtual void on_timer(Context& context, LocalInstant now) = 0;
  /// Somebody is heard again, or has just been given up.
  virtual void turned(Context& context, std::uint32_t number) = 0;
  virtual void on_order(Context& context, const Order& order) = 0;
};
constexpr TimerId kReaction{1};

std::unique_ptr<Reaction> make_eviction(const Eviction& settings, std::vector<Subject>& subjects);
std::unique_ptr<Reaction> make_copying(const Copying& settings, std::vector<Subject>& subjects,
                                       DrawsId draws, std::uint64_t first_draw);

/// What a node copies to others.
class Copies {
 public:
  explicit Copies(const Copying& settings) : settings_(settings) {}
  /// `from` is the controller, or who takes part in the copying.
  void on_order(Context& context, NodeId from, NodeId controller, const Order& order);
  /// Sends again what nobody has received for long.
  void try_again(Context& context);

 private:
  struct Part {
    Order order;
    LocalInstant sent{};
    Duration patience = minutes(1);
  };
  void go_on(Context& context, Part& part) const;

  Copying settings_;
  std::vector<Part> parts_;
};

}  // namespace flatline::protocol
