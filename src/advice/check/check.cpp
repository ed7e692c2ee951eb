// `check` from the files to the answer.

#include "check/check.hpp"

#include "check/gate.hpp"
#include "check/words.hpp"

namespace flatline::study {

Checked check(const CheckRequest& request) {
  Gate gate;
  judge_products(request, gate);
  judge_scenarios(request, gate);
  judge_layers(request, gate);
  judge_changes(gate);
  sum_up_folders(request, gate);
  const std::vector<Ruling> rulings = rulings_of(gate);
  const Complaint& first = rulings.front().complaint;
  Checked out{first.promise, {}, first.sentence, first.file, first.line};
  for (const Ruling& ruling : rulings) {
    if (ruling.complaint.promise != Promise::held) out.complaints.push_back(ruling.complaint);
  }
  out.answer.targets_met = out.promise == Promise::held;

  const bool has_one_screen = is_alone(gate);
  if (has_one_screen && gate.products.empty()) {
    out.answer.page = gate.scenarios.front().page;
    std::vector<std::string>& closing = out.answer.page.closing;
    closing.insert(closing.begin(), gate.notes.begin(), gate.notes.end());
    gate.scenarios.front().page = out.answer.page;
  } else if (has_one_screen) {
    std::vector<std::string>& notes = gate.products.front().now.notes;
    notes.insert(notes.end(), gate.notes.begin(), gate.notes.end());
    for (const JudgedConflict& one : gate.conflicts) notes.push_back(conflict_sentence(one));
  }
  std::vector<std::vector<std::string>> of_products;
  for (const JudgedProduct& one : gate.products) {
    report::ChartPage aside;
    of_products.push_back(write_screen(one.request, one.now, one.record.get(), one.findings,
                                       has_one_screen ? out.answer.page : aside));
  }
  for (const JudgedScenario& one : gate.scenarios) of_products.push_back(sentences_in(one.page));
  const std::vector<std::string> sentences =
      has_one_screen ? of_products.front()
                     : write_overview(gate, rulings, of_products, out.answer.page);
  add_data(gate, rulings.front().product, of_products, sentences, out);
  return out;
}

}  // namespace flatline::study
