#include "flatline/detect/given.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "detect/entry.hpp"

namespace flatline::detect {
namespace {

class GivenFamily final : public Family {
 public:
  GivenFamily(std::shared_ptr<const GivenWait> wait, std::size_t setting, std::size_t size)
      : wait_(std::move(wait)), setting_(setting), size_(size) {}

  void observe(LocalInstant now, const Observation& observation) override {
    if (observation.kind != ObservationKind::heartbeat) return;
    first_ = std::min(first_, now);
    const std::optional<Duration> wait = (*wait_)(setting_, observation.seq, now - first_);
    deadline_ = wait ? now + *wait : LocalInstant::never();
    is_warm_ = is_warm_ || wait.has_value();
  }
  [[nodiscard]] std::size_t size() const override { return size_; }
  void deadlines(std::span<LocalInstant> out) const override {
    std::fill(out.begin(), out.end(), deadline_);
  }
  [[nodiscard]] LocalInstant deadline(std::size_t) const override { return deadline_; }
  [[nodiscard]] double suspicion(std::size_t, LocalInstant now) const override {
    return now > deadline_ ? (now - deadline_).seconds() : 0;
  }
  [[nodiscard]] bool warmed_up(std::size_t) const override { return is_warm_; }
  [[nodiscard]] std::unique_ptr<Family> clone() const override {
    return std::make_unique<GivenFamily>(*this);
  }

 private:
  std::shared_ptr<const GivenWait> wait_;
  std::size_t setting_, size_;
  LocalInstant first_ = LocalInstant::never(), deadline_ = LocalInstant::never();
  bool is_warm_ = false;
};

}  // namespace

Result<const DetectorInfo*> add_given(const std::vector<double>& settings, const GivenWait& wait) {
  Entry entry;
  entry.info.name = "given";
  for (int number = 2; find_detector(entry.info.name) != nullptr; ++number)
    entry.info.name = "given_" + std::to_string(number);
  entry.info.summary = "Suspects at the deadlines in a file.";
  entry.info.has_level = false;
  if (settings.size() > 1)
    entry.parameters = {Parameter::number("setting", "Which column of the file.").kind()};
  entry.make = [settings, shared = std::make_shared<const GivenWait>(wait)](const Order& order) {
    const auto column = settings.size() > 1 ? std::find(settings.begin(), settings.end(),
                                                        order.reader(0).number("setting"))
                                            : settings.begin();
    return std::make_unique<GivenFamily>(
        shared, static_cast<std::size_t>(column - settings.begin()), order.settings.size());
  };
  entry.check = [settings](const DetectorInfo&, const Setting& setting,
                           const Surroundings&) -> std::optional<Problem> {
    if (setting.empty() ||
        std::count(settings.begin(), settings.end(), std::get<double>(*setting.front())) > 0)
      return std::nullopt;
    Problem problem;
    problem.message = "the file of deadlines has no such setting";
    return problem;
  };
  return add_entry(std::move(entry));
}

}  // namespace flatline::detect
