// Registers the detector "given", whose deadlines come from a user's table.
#include "detect/given.hpp"

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "detect/entry.hpp"
#include "detect/given_family.hpp"

namespace flatline::detect {
namespace {

// One column of a table of deadlines.
class TableColumn final : public Answers {
 public:
  TableColumn(std::shared_ptr<const GivenWait> wait, std::size_t column)
      : wait_(std::move(wait)), column_(column) {}

  [[nodiscard]] std::span<const double> settings() const override { return {&kSetting, 1}; }
  void next(const GivenBeat& beat, std::span<Duration> waits) override {
    first_ = std::min(first_, beat.at);
    ahead({{&beat, 1}}, waits);
  }
  void ahead(const Trial& trial, std::span<Duration> waits) override {
    const GivenBeat& beat = trial.beats.back();
    waits[0] = (*wait_)(column_, beat.seq, beat.at - first_).value_or(kEndlessWait);
  }

  static constexpr double kSetting = 0;

 private:
  std::shared_ptr<const GivenWait> wait_;
  std::size_t column_;
  LocalInstant first_ = LocalInstant::never();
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
    const auto open = [shared, place = static_cast<std::size_t>(column - settings.begin())] {
      return std::make_shared<TableColumn>(shared, place);
    };
    return std::make_unique<GivenFamily>(std::vector(order.settings.size(), TableColumn::kSetting),
                                         0, open);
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
