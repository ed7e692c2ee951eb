#pragma once
// A detector that runs outside of flatline. Only its answers are known: after each heartbeat, how
// long each setting waits for the next one.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <vector>

#include "flatline/detect/detector.hpp"

namespace flatline::detect {

/// The wait of a setting that never suspects.
inline constexpr Duration kEndlessWait{std::int64_t{1} << 62};

struct GivenBeat {
  LocalInstant at{};
  SeqNo seq{};
  bool is_first = false;  ///< The detector starts anew: the node or the monitor is a new process.
  bool operator==(const GivenBeat&) const = default;
};

/// What a crash experiment asks: the monitor takes in only these of the heartbeats on their way.
struct Trial {
  std::span<const GivenBeat> beats;  ///< The last one is new.
  Duration gap{};                    ///< Before the last one.
  bool is_overtaken = false;         ///< The last one is not the newest that the monitor then has.
};

/// The answers for one pair of nodes. `waits` has an entry for each of settings().
class Answers {
 public:
  virtual ~Answers() = default;

  [[nodiscard]] virtual std::span<const double> settings() const = 0;
  /// The monitor takes in its next heartbeat.
  virtual void next(const GivenBeat& beat, std::span<Duration> waits) = 0;
  /// Sets the waits that the trial's last heartbeat would give, without changing the detector.
  virtual void ahead(const Trial& trial, std::span<Duration> waits) = 0;
};

using OpenAnswers = std::function<std::shared_ptr<Answers>()>;

/// An outside detector cannot be copied. So a copy that is made after the first heartbeat only
/// looks ahead, which is all that a crash experiment asks of it.
class GivenFamily final : public Family {
 public:
  /// The family is warm once it has a deadline and has seen more than `window` heartbeats. `open`
  /// is called at the first heartbeat, unless listen_to() has already supplied the answers.
  GivenFamily(std::vector<double> settings, std::int64_t window, OpenAnswers open);

  /// REQUIRES: the answers have all settings of the family.
  void listen_to(std::shared_ptr<Answers> answers);

  void observe(LocalInstant now, const Observation& observation) override;
  [[nodiscard]] std::size_t size() const override { return made_->settings.size(); }
  void deadlines(std::span<LocalInstant> out) const override;
  [[nodiscard]] LocalInstant deadline(std::size_t i) const override;
  void read_lines(std::span<Line> out) const override;
  [[nodiscard]] double suspicion(std::size_t i, LocalInstant now) const override;
  [[nodiscard]] bool warmed_up(std::size_t i) const override;
  [[nodiscard]] std::unique_ptr<Family> clone() const override;

 private:
  struct Made {
    std::vector<double> settings;
    std::int64_t window = 0;
    OpenAnswers open;
  };

  std::shared_ptr<const Made> made_;
  std::shared_ptr<Answers> answers_;
  std::vector<std::size_t> columns_;  // of each setting, its place in waits_
  std::vector<Duration> waits_;
  std::vector<GivenBeat> tried_;  // what a copy has observed
  LocalInstant last_{};
  SeqNo newest_{};
  Incarnation incarnation_{};
  std::int64_t beats_ = 0;  // of this incarnation
  bool had_deadline_ = false;
  bool looks_ahead_ = false;
};

}  // namespace flatline::detect
