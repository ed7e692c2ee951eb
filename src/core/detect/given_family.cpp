// Presents the waits that an outside program or table has given as a family of detectors.
#include "detect/given_family.hpp"

#include <algorithm>
#include <utility>

#include "flatline/base/check.hpp"

namespace flatline::detect {

GivenFamily::GivenFamily(std::vector<double> settings, std::int64_t window, OpenAnswers open)
    : made_(std::make_shared<const Made>(Made{std::move(settings), window, std::move(open)})) {}

void GivenFamily::listen_to(std::shared_ptr<Answers> answers) {
  answers_ = std::move(answers);
  const std::span<const double> all = answers_->settings();
  for (const double setting : made_->settings) {
    const auto column = std::find(all.begin(), all.end(), setting);
    FLATLINE_CHECK(column != all.end(), "each setting has answers");
    columns_.push_back(static_cast<std::size_t>(column - all.begin()));
  }
  waits_.assign(all.size(), kEndlessWait);
}

void GivenFamily::observe(LocalInstant now, const Observation& observation) {
  if (observation.kind == ObservationKind::restarted) {
    incarnation_ = observation.incarnation;
    beats_ = 0;
    had_deadline_ = false;
  }
  if (observation.kind != ObservationKind::heartbeat || observation.incarnation < incarnation_)
    return;
  if (!answers_) listen_to(made_->open());
  const SeqNo seq = observation.seq;
  const bool is_first = beats_++ == 0;
  if (looks_ahead_) {
    tried_.push_back({now, seq});
    answers_->ahead({tried_, now - last_, seq <= newest_}, waits_);
  } else {
    answers_->next({now, seq, is_first}, waits_);
  }
  newest_ = is_first ? seq : std::max(newest_, seq);
  last_ = now;
  const auto is_deadline = [](Duration wait) { return wait != kEndlessWait; };
  had_deadline_ = had_deadline_ || std::any_of(waits_.begin(), waits_.end(), is_deadline);
}

void GivenFamily::deadlines(std::span<LocalInstant> out) const {
  for (std::size_t i = 0; i < out.size(); ++i) out[i] = deadline(i);
}

LocalInstant GivenFamily::deadline(std::size_t i) const {
  if (beats_ == 0 || waits_[columns_[i]] == kEndlessWait) return LocalInstant::never();
  return last_ + waits_[columns_[i]];
}

void GivenFamily::read_lines(std::span<Line> out) const {
  for (std::size_t i = 0; i < out.size(); ++i) out[i] = {deadline(i), {}};
}

double GivenFamily::suspicion(std::size_t i, LocalInstant now) const {
  return now > deadline(i) ? (now - deadline(i)).seconds() : 0;
}

bool GivenFamily::warmed_up(std::size_t /*i*/) const {
  return had_deadline_ && beats_ > made_->window;
}

std::unique_ptr<Family> GivenFamily::clone() const {
  auto copy = std::make_unique<GivenFamily>(*this);
  copy->looks_ahead_ = answers_ != nullptr;
  return copy;
}

}  // namespace flatline::detect
