// The verdict on all products together, and its screen: a line for each product, then the
// conflicts, then the time until requests work again.

#include <algorithm>
#include <format>

#include "base/rates.hpp"
#include "base/words.hpp"
#include "check/gate.hpp"
#include "check/words.hpp"
#include "report/text/grid_words.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"

namespace flatline::study {
namespace {

// After a colon "An election" loses its capital, but "HAProxy" and "Patroni" keep theirs.
std::string after_colon(std::string text) {
  for (const char* word : {"A ", "An ", "The ", "Half ", "That ", "With "}) {
    if (text.starts_with(word)) text[0] = small_letter(text[0]);
  }
  return text;
}

std::string stack_reason(const JudgedStack& stack) {
  const systems::Recovery& recovery = stack.recovery;
  if (!recovery.unknown.empty())
    return std::format(
        "the time until writes work with {0} depends on {1}, which is not known; "
        "give its value with --set {1}=VALUE.",
        recovery.title, recovery.unknown);
  const std::string share = share_of_crashes(*stack.target);
  return std::format("with {}, all writes work {}{} after a crash of {}{}; the limit is {}.{}",
                     recovery.title, share.empty() ? "" : "within ",
                     report::format_detection_time(stack.seconds, stack.target->most),
                     recovery.crash, share.empty() ? " on average" : " in " + share + " of cases",
                     limit_text(*stack.target),
                     stack.promise == Promise::cannot_tell ? " That is too close to tell." : "");
}

// The weakest stack, if a time was asked for.
const JudgedStack* timed_stack(const Gate& gate) {
  return !gate.stacks.empty() && gate.stacks.front().target != nullptr ? &gate.stacks.front()
                                                                       : nullptr;
}

std::vector<std::string> names_in(const Gate& gate) {
  std::vector<std::string> names;
  names.reserve(gate.products.size() + gate.scenarios.size());
  for (const JudgedProduct& one : gate.products) names.push_back(one.now.product.name());
  for (const JudgedScenario& one : gate.scenarios) names.push_back(one.complaint.file);
  return names;
}

std::string held_reason(const Gate& gate) {
  const std::vector<std::string> names = names_in(gate);
  constexpr std::size_t kMostNamed = 3;
  const bool is_one_target =
      gate.scenarios.empty() && gate.products.front().weakest().now.each.size() == 1;
  const JudgedStack* const stack = timed_stack(gate);
  return std::format("{} meet your target{}.{}",
                     names.size() <= kMostNamed ? joined(names, " and ")
                     : gate.scenarios.empty()   ? std::format("all {} products", names.size())
                                                : std::format("all {} settings", names.size()),
                     is_one_target ? "" : "s",
                     stack != nullptr ? " " + report::capital(stack_reason(*stack)) : "");
}

// Shortens a long name: "kubernetes-leader-election" becomes "leader-election".
std::string last_words(std::string name, std::size_t longest) {
  if (name.size() <= longest) return name;
  while (std::ranges::count(name, '-') > 1) name.erase(0, name.find('-') + 1);
  return name;
}

// "cluster.fault_detection.follower_check.timeout" is too long for its column.
std::string name_for_column(std::string name) {
  constexpr std::size_t kLongest = 26;
  while (name.size() > kLongest && name.find('.') != std::string::npos)
    name.erase(0, name.find('.') + 1);
  return last_words(name, kLongest);
}

report::PageTable table_of_products(const Gate& gate, const Ruling& ruling) {
  constexpr std::size_t kLongestProduct = 24;
  report::PageTable table;
  table.is_early = true;
  table.columns = {"product", "setting", "detects within", "survives pauses of", "alone"};
  for (const JudgedProduct& product : gate.products) {
    const Finding& finding = product.weakest();
    const Standings& now = finding.now;
    const std::string& dial = now.setup->system.dial().name;
    const config::Given* const given = now.setup->block.find(dial);
    const bool is_known = given == nullptr || !given->is_variable;
    if (table.rows.size() == ruling.product && finding.promise != Promise::held)
      table.marked = {table.rows.size()};
    table.rows.push_back(
        {last_words(product.now.product.name(), kLongestProduct),
         name_for_column(dial) +
             (is_known && now.advice ? " " + asked_value(*now.setup, dial).brief : ""),
         now.advice ? time_text(*now.advice, now.figures().detection_p99.mean) : "not known",
         now.advice ? survives_text(now.figures().survives_s) : "not known",
         verdict_word(finding.promise, finding.is_excused)});
  }
  for (const JudgedScenario& one : gate.scenarios) {
    const conclusion::Conclusion& c = one.now.conclusion;
    if (table.rows.size() == ruling.product && one.complaint.promise != Promise::held)
      table.marked = {table.rows.size()};
    table.rows.push_back({one.complaint.file, one.name,
                          c.choice.best ? report::time_cell(c, *c.choice.best) : "not known"});
    if (!gate.products.empty()) table.rows.back().emplace_back();
    table.rows.back().emplace_back(verdict_word(one.complaint.promise, one.is_excused));
  }
  if (gate.products.empty()) table.columns = {"scenario", "setting", "detects within", ""};
  if (gate.conflicts.empty() && gate.stacks.empty()) table.columns.back() = "verdict";
  return table;
}

std::string crash_heading(const systems::Recovery& recovery) {
  return std::format("after a crash of {}{}", recovery.crash,
                     recovery.failure.empty() ? "" : ", if " + recovery.failure);
}

report::PageTable table_of_steps(const systems::Recovery& recovery, bool has_all) {
  report::PageTable table;
  table.is_early = true;
  table.columns = {crash_heading(recovery), "mean", "99 %"};
  const auto add = [&](const std::string& title, const systems::Spread& ends) {
    table.rows.push_back(
        {title, readable_time(ends.mean()), time_rounded_up(ends.quantile(kShownQuantile))});
  };
  for (const systems::RecoveryStep& step : recovery.steps) {
    if (has_all || &step == &recovery.steps.back()) add(step.title, step.ends);
  }
  table.marked = {table.rows.size() - 1};
  for (std::size_t v = 0; has_all && v < recovery.variants.size(); ++v)
    add("The same " + recovery.variants[v].title, recovery.variants[v].ends);
  return table;
}

report::Waterfall picture_of(const systems::Recovery& recovery) {
  report::Waterfall out{
      "layers.svg",
      report::capital(crash_heading(recovery)),
      std::format("{}. Each bar ends at the mean time of its step, and its line at the time for 99 "
                  "% of crashes. The old server is given up side by side with the failover. The "
                  "upright line marks when all writes work.",
                  recovery.title),
      {},
      recovery.steps.back().ends.mean()};
  for (const systems::RecoveryStep& step : recovery.steps)
    out.steps.push_back({step.label, readable_time(step.ends.mean()), step.begins_s,
                         step.ends.mean(), step.ends.quantile(kShownQuantile)});
  return out;
}

class Overview {
 public:
  Overview(const Gate& gate, const std::vector<Ruling>& rulings, report::ChartPage& page)
      : gate_(gate), rulings_(rulings), page_(page) {}

  std::vector<std::string> write(const std::vector<std::vector<std::string>>& sentences) {
    page_.summary = {rulings_.front().complaint.sentence};
    if (sentences.empty()) {
      page_.closing = gate_.notes;
      return sentences_in(page_);
    }
    collect(sentences);
    std::vector<std::string> all = page_.summary;
    all.insert(all.end(), conflicts_.begin(), conflicts_.end());
    all.insert(all.end(), page_.closing.begin(), page_.closing.end());
    // The steps leave the screen first, then the mildest conflicts.
    const report::ChartPage bare = page_;
    for (std::size_t cut = 0; cut <= conflicts_.size() + 1; ++cut) {
      page_ = bare;
      lay_out(cut == 0, conflicts_.size() - std::min(conflicts_.size(), cut == 0 ? 0 : cut - 1));
      if (fit_screen(page_, spare_)) break;
    }
    add_details(sentences);
    return all;
  }

 private:
  [[nodiscard]] const systems::Recovery* recovery() const {
    const bool is_known = !gate_.stacks.empty() && gate_.stacks.front().recovery.unknown.empty();
    return is_known ? &gate_.stacks.front().recovery : nullptr;
  }

  void close(const std::string& sentence, bool is_spare) {
    if (std::ranges::contains(page_.closing, sentence)) return;
    page_.closing.push_back(sentence);
    if (is_spare) spare_.insert(spare_.begin(), sentence);
  }

  void collect(const std::vector<std::vector<std::string>>& sentences) {
    // The first line names its conflict, also where several folders have the same one.
    const JudgedConflict* const in_headline = rulings_.front().conflict;
    for (const JudgedConflict& one : gate_.conflicts) {
      if (in_headline == nullptr || one.conflict.text != in_headline->conflict.text)
        conflicts_.push_back(conflict_sentence(one));
    }
    for (std::size_t r = 1; r < rulings_.size(); ++r) {
      // Without a target, each product would say the same.
      if (rulings_[r].conflict == nullptr && has_target())
        close(rulings_[r].complaint.sentence, true);
    }
    for (const std::string& note : gate_.notes) close(note, false);
    if (!gate_.stacks.empty() && recovery() == nullptr && gate_.stacks.front().target == nullptr)
      close(report::capital(stack_reason(gate_.stacks.front())), false);
    for (const JudgedProduct& product : gate_.products) {
      if (product.record)
        for (const std::string& doubt : sentences_on(product.record->doubts())) close(doubt, false);
      if (product.weakest().now.advice && !product.record &&
          std::ranges::any_of(product.request.targets, &scenario::Target::is_rate))
        close("Without evidence, the rates are assumed, not measured.", false);
    }
    for (const JudgedProduct& product : gate_.products) {
      std::vector<std::string> notes = remarks_on(*product.weakest().now.setup);
      notes.insert(notes.end(), product.now.notes.begin(), product.now.notes.end());
      for (const std::string& gaps : gaps_of(product.weakest())) notes.push_back(gaps);
      for (const std::string& note : notes)
        close(product.now.product.name() + ": " + note, !note.starts_with("Not simulated:"));
    }
    for (const JudgedScenario& one : gate_.scenarios) {
      for (const std::string& note : one.now.notes) close(one.complaint.file + ": " + note, true);
    }
    const std::size_t deciding = rulings_.front().product, products = gate_.products.size();
    if (deciding < products
            ? gate_.products[deciding].weakest().promise == Promise::broken
            : gate_.scenarios[deciding - products].complaint.promise != Promise::held)
      close(sentences[deciding].back(), false);
  }

  [[nodiscard]] bool has_target() const {
    if (!gate_.scenarios.empty()) return true;
    const CheckRequest& request = gate_.products.front().request;
    return !request.targets.empty() || !request.survives.empty();
  }

  void lay_out(bool has_steps, std::size_t conflicts) {
    page_.tables = {table_of_products(gate_, rulings_.front())};
    std::vector<std::string> shown(conflicts_.begin(),
                                   conflicts_.begin() + static_cast<std::ptrdiff_t>(conflicts));
    if (conflicts < conflicts_.size())
      shown.push_back(
          std::format("Conflicts and remarks not shown here: {}.", conflicts_.size() - conflicts));
    if (recovery() == nullptr) {
      page_.closing.insert(page_.closing.begin(), shown.begin(), shown.end());
      return;
    }
    page_.tables.emplace_back(table_of_steps(*recovery(), has_steps)).lead = shown;
    has_all_steps_ = has_steps;
  }

  void add_details(const std::vector<std::vector<std::string>>& sentences) {
    if (!gate_.conflicts.empty()) page_.sections.push_back({"Conflicts and their sources", {}});
    for (const JudgedConflict& one : gate_.conflicts)
      page_.sections.back().paragraphs.push_back(
          std::format("{} Source: {}.", conflict_sentence(one), one.conflict.source));
    if (recovery() != nullptr) {
      page_.waterfall = picture_of(*recovery());
      page_.sections.push_back(
          {recovery()->title + ": what the times rest on", {recovery()->source}});
    }
    for (std::size_t p = 0; p < gate_.products.size(); ++p)
      page_.sections.push_back({gate_.products[p].now.product.title(), sentences[p]});
    for (const JudgedScenario& one : gate_.scenarios)
      page_.sections.push_back({one.complaint.file, sentences_in(one.page)});
    if (gate_.products.empty()) return;
    std::vector<const Setup*> fronts;
    for (const JudgedStack& stack : gate_.stacks) {
      const bool is_shown = has_all_steps_ && &stack == &gate_.stacks.front();
      if (!is_shown && stack.recovery.unknown.empty() &&
          !std::ranges::contains(fronts, stack.front)) {
        report::PageTable& table = page_.tables.emplace_back(table_of_steps(stack.recovery, true));
        const config::Block& block = stack.front->block;
        table.heading =
            std::format("{}: {} ({}:{})", stack.recovery.title, block.name, block.file, block.line);
        table.is_aside = true;
        table.is_early = false;
      }
      fronts.push_back(stack.front);
    }
    report::PageTable& blocks = page_.tables.emplace_back();
    blocks.heading = "All blocks";
    blocks.is_aside = true;
    blocks.columns = {"product", "block", "line", "verdict"};
    for (const JudgedProduct& product : gate_.products) {
      for (const Finding& finding : product.findings) {
        const config::Given at = line_of(finding);
        blocks.rows.push_back({product.now.product.name(), finding.now.setup->block.name,
                               std::format("{}:{}", at.file, at.line),
                               verdict_word(finding.promise, finding.is_excused)});
      }
    }
  }

  const Gate& gate_;
  const std::vector<Ruling>& rulings_;
  report::ChartPage& page_;
  std::vector<std::string> conflicts_, spare_;
  bool has_all_steps_ = false;
};

}  // namespace

std::string conflict_sentence(const JudgedConflict& one) {
  const char* const kind = one.conflict.harm == systems::Harm::remark ? "Remark: "
                           : one.is_excused                           ? "Conflict, as before: "
                                                                      : "Conflict: ";
  return kind + after_colon(one.conflict.text);
}

bool is_alone(const Gate& gate) {
  const auto is_remark = [](const JudgedConflict& one) {
    return one.conflict.harm == systems::Harm::remark;
  };
  return names_in(gate).size() == 1 && gate.files.unread.empty() && gate.doubts.empty() &&
         std::ranges::all_of(gate.conflicts, is_remark);
}

std::vector<Ruling> rulings_of(const Gate& gate) {
  std::vector<Ruling> open, excused;
  const auto add = [&](Promise promise, bool is_excused, Ruling ruling) {
    ruling.complaint.promise = promise;
    if (promise != Promise::held || is_excused)
      (is_excused ? excused : open).push_back(std::move(ruling));
  };
  for (Ruling doubt : gate.doubts) {
    std::string& sentence = doubt.complaint.sentence;
    sentence = verdict_sentence(Promise::cannot_tell, false, sentence);
    open.push_back(std::move(doubt));
  }
  std::vector<Ruling> of_products;
  for (std::size_t p = 0; p < gate.products.size(); ++p) {
    const JudgedProduct& product = gate.products[p];
    const Finding& finding = product.weakest();
    const config::Given at = line_of(finding);
    const std::string name = names_in(gate).size() > 1 ? product.now.product.name() : "";
    of_products.push_back(
        {{finding.promise, sentence_of(product.request, finding, name), at.file, at.line}, p});
    add(finding.promise, finding.is_excused, of_products.back());
  }
  for (const JudgedScenario& one : gate.scenarios) {
    of_products.push_back({one.complaint, of_products.size()});
    add(one.complaint.promise, one.is_excused, of_products.back());
  }
  for (const JudgedConflict& one : gate.conflicts) {
    const systems::Conflict& conflict = one.conflict;
    add(one.promise, one.is_excused,
        {{{},
          verdict_sentence(one.promise, one.is_excused, after_colon(conflict.text)),
          conflict.file,
          conflict.line},
         one.product,
         &one});
  }
  if (const JudgedStack* const stack = timed_stack(gate)) {
    const JudgedStack& one = *stack;
    const config::Block& block = one.front->block;
    add(one.promise, one.is_excused,
        {{{},
          verdict_sentence(one.promise, one.is_excused, stack_reason(one)),
          block.file,
          block.line},
         one.product});
  }
  for (const UnreadFile& file : gate.files.unread)
    add(file.is_excused ? Promise::held : Promise::cannot_tell, file.is_excused,
        {{{},
          verdict_sentence(file.is_excused ? Promise::held : Promise::cannot_tell, file.is_excused,
                           "a file may have settings, and was not read. " + file.message + "."),
          file.path,
          1},
         0});
  std::ranges::stable_sort(open, [](const Ruling& a, const Ruling& b) {
    return b.complaint.promise < a.complaint.promise;
  });
  if (!open.empty()) return open;
  if (!excused.empty()) return {excused.front()};
  if (of_products.empty())
    return {{{Promise::held, verdict_sentence(Promise::held, true, "no setting is left to judge."),
              "", 1}}};
  if (of_products.size() > 1)
    of_products.front().complaint.sentence =
        verdict_sentence(Promise::held, false, held_reason(gate));
  return {of_products.front()};
}

std::vector<std::string> write_overview(const Gate& gate, const std::vector<Ruling>& rulings,
                                        const std::vector<std::vector<std::string>>& sentences,
                                        report::ChartPage& page) {
  page = page_of_check(some_of(names_in(gate)));
  for (const JudgedProduct& one : gate.products) {
    // The size of the cluster differs from product to product, and the targets do not.
    if (const auto& advice = one.weakest().now.advice; advice && page.facts.empty()) {
      for (const scenario::Target& target : advice->targets) page.facts.push_back(target.text);
      for (const systems::Silence& silence : advice->survives)
        page.facts.push_back(target_text(silence));
    }
  }
  return Overview(gate, rulings, page).write(sentences);
}

}  // namespace flatline::study
