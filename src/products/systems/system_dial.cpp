// Reads and changes a product's dial, which is the parameter that `tune` searches.

#include "systems/product.hpp"

namespace flatline::systems {
namespace {

double amount_of(const detect::Value& value) {
  if (const auto* time = std::get_if<Duration>(&value)) return static_cast<double>(time->ns);
  if (const auto* count = std::get_if<std::int64_t>(&value)) return static_cast<double>(*count);
  return std::holds_alternative<double>(value) ? std::get<double>(value) : 0;
}

// Settings that belong to the dial follow it, unless the user has set them.
void move_with_dial(const Product& product, std::size_t release,
                    std::vector<std::optional<double>>& values) {
  for (std::size_t i = 0; i < values.size(); ++i) {
    const std::optional<Quantity>& follows = product.facts[i].follows;
    if (!follows || values[i]) continue;
    const double moved = Settings(product, release, values).amount(*follows);
    values[i] = moved;
  }
  const std::size_t at = product.dial_place;
  const double granted = Settings(product, release, values).granted(at);
  if (product.facts[at].step) values[at] = granted;
}

}  // namespace

std::optional<System> System::dialled(const detect::Value& value) const {
  const std::size_t at = product_->dial_place;
  System out = *this;
  out.values_[at] = rounded(product_->facts[at].finest_unit(), amount_of(value));
  if (out.values_[at] != Settings(*product_, release_, values_).asked(at)) {
    if (!product_->fixed.empty()) return std::nullopt;
    move_with_dial(*product_, release_, out.values_);
  } else if (product_->stand_in && values_[*product_->stand_in]) {
    return *this;
  }
  if (product_->stand_in) out.values_[*product_->stand_in].reset();
  const Settings settings(*product_, release_, out.values_);
  const bool is_taken = settings.refusals().empty() && settings.granted(at) == settings.asked(at) &&
                        dial_value_of(*product_, settings.granted(at)).ok();
  if (!is_taken) return std::nullopt;
  // Left to the profile, as where nobody ever set it.
  if (settings.follows_profile(at) && settings.is_usual(at)) out.values_[at].reset();
  return out;
}

std::optional<System> System::over_network() const {
  if (!product_->gives_up) return std::nullopt;
  const Settings settings(*product_, release_, values_);
  const double most = settings.amount(*product_->gives_up);
  if (most >= settings.granted(product_->dial_place)) return std::nullopt;
  const Result<detect::Value> value = dial_value_of(*product_, most);
  return value.ok() ? dialled(value.value()) : std::nullopt;
}

detect::Value System::dial_value() const {
  const std::size_t at = product_->dial_place;
  return dial_value_of(*product_, Settings(*product_, release_, values_).granted(at)).value();
}

std::string System::written(const detect::Value& value) const {
  return format_amount(product_->facts[product_->dial_place], amount_of(value));
}

detect::Value System::usual_dial_value() const {
  const std::size_t at = product_->dial_place;
  return dial_value_of(*product_, Settings(*product_, release_, values_).usual(at)).value();
}

std::optional<Shipped> System::shipped() const {
  Shipped out = product_->shipped;
  for (const double amount : product_->shipped_amounts) {
    if (const auto value = dial_value_of(*product_, amount); value.ok())
      out.values.push_back(value.value());
  }
  if (out.values.empty()) return std::nullopt;
  return out;
}

}  // namespace flatline::systems
