// `check` from the files to the answer.

#include "flatline/check/check.hpp"

#include "check/gate.hpp"
#include "check/words.hpp"

namespace flatline::study {

Checked check(const CheckRequest& request) {
  Gate gate;
  judge_products(request, gate);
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

  const bool is_alone = is_one_product(gate);
  if (is_alone) {
    std::vector<std::string>& notes = gate.products.front().now.notes;
    notes.insert(notes.end(), gate.notes.begin(), gate.notes.end());
    for (const JudgedConflict& one : gate.conflicts) notes.push_back(conflict_sentence(one));
  }
  std::vector<std::vector<std::string>> of_products;
  for (const JudgedProduct& one : gate.products) {
    report::ChartPage aside;
    of_products.push_back(write_screen(one.request, one.now, one.record.get(), one.findings,
                                       is_alone ? out.answer.page : aside));
  }
  const std::vector<std::string> sentences =
      is_alone ? of_products.front() : write_overview(gate, rulings, of_products, out.answer.page);
  add_data(gate, rulings.front().product, of_products, sentences, out);
  return out;
}

}  // namespace flatline::study
