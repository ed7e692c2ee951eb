#pragma once
// Puts an advice into words. advice_sentences.cpp has the sentences above the table, and
// advice_closing.cpp has those below it. advice_on_record.cpp has those on a record's silences.

#include <optional>
#include <string>
#include <vector>

#include "tune/output/spare_sentences.hpp"
#include "tune/output/views.hpp"

namespace flatline::study {

class AdviceWriter {
 public:
  explicit AdviceWriter(const Advice& advice)
      : advice_(advice),
        rates_(advice),
        system_(advice.system()),
        base_(advice.base ? &advice.candidates[*advice.base] : nullptr) {}

  Sentences write();

 private:
  void say(std::vector<std::string>& where, const std::string& sentence, Need need = Need::always) {
    if (sentence.empty()) return;
    where.push_back(sentence);
    spare_.add(sentence, need);
  }
  [[nodiscard]] std::size_t target_count() const {
    return advice_.targets.size() + advice_.survives.size();
  }
  [[nodiscard]] const char* your_targets() const {
    return target_count() == 1 ? "your target" : "your targets";
  }

  // Such an answer marks a row of its table, but gives no order.
  [[nodiscard]] bool is_offer_from_record() const {
    return advice_.form == Advice::Form::offer && system_ == nullptr && advice_.chosen;
  }
  [[nodiscard]] std::size_t leading_causes() const {
    return advice_.causes ? advice_.causes->leading : 0;
  }
  [[nodiscard]] bool blames_a_node() const {
    return advice_.causes && advice_.causes->blames_a_node;
  }

  [[nodiscard]] bool has_other_cause() const { return leading_causes() > 0 && !blames_a_node(); }

  void lead_with_silences();
  void lead_with_range();
  void lead_with_choice(const Candidate& one);
  [[nodiscard]] std::string headline_for_axis(const Candidate& one, const std::string& name) const;
  [[nodiscard]] std::string headline_for_offer(const Candidate& one) const;
  [[nodiscard]] std::string headline_for_broken(const Candidate& one,
                                                const std::string& name) const;
  [[nodiscard]] std::string headline(const Candidate& one) const;
  [[nodiscard]] std::string range_warning(const Candidate& one) const;
  [[nodiscard]] std::string caveat(const Candidate& one) const;
  [[nodiscard]] bool is_above_limit(const std::optional<double>& monthly) const;
  [[nodiscard]] bool holds_as_read(const Candidate& one) const;
  void say_other_times(const Candidate& one);
  [[nodiscard]] std::string watched_text() const;
  [[nodiscard]] std::string logged_text() const;
  [[nodiscard]] std::string rate_sentence(const Candidate& one) const;
  [[nodiscard]] std::string other_end(const Candidate& other) const;
  [[nodiscard]] std::string margin_sentence(const Candidate& one) const;
  [[nodiscard]] std::string assumed_need(const Candidate& one) const;
  void close_on_causes();
  void close_on_basis();
  void close_on_count();
  void close_on_recording();
  void close_on_alarms();
  void close_on_length(double node_months, double nodes);
  void close_on_question();

  const Advice& advice_;
  RateWords rates_;
  const systems::System* system_;
  const Candidate* base_;
  Sentences out_;
  SpareSentences spare_;
};

}  // namespace flatline::study
