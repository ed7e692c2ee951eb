// The screen and the page of `check`: the verdict, the two facts, a table, where the values are
// from, and what to do next.

#include <algorithm>
#include <format>

#include "base/rates.hpp"
#include "base/words.hpp"
#include "build_info.hpp"
#include "check/words.hpp"
#include "product_study/product.hpp"
#include "report/text/verdict_words.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/spare_sentences.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

// The rows before and after the change, named by the values that differ.
Advice comparison_of(const Finding& finding) {
  Advice out = *finding.now.advice;
  out.candidates.clear();
  const bool has_both = finding.before && finding.is_changed;
  const auto add = [&](const Standings& standings, const char* label) {
    Candidate& one = out.candidates.emplace_back(standings.figures());
    one.values.clear();
    for (const std::string& name : named_settings(finding))
      one.values.push_back(asked_value(*standings.setup, name));
    // A single row has one column for its values: "inter, fall".
    for (; !has_both && one.values.size() > 1; one.values.erase(one.values.begin() + 1)) {
      one.values[0].name += ", " + one.values[1].name;
      one.values[0].brief += ", " + one.values[1].brief;
    }
    one.is_now = false;
    one.default_of.clear();
    one.values.back().brief += label;
  };
  if (has_both) add(*finding.before, ", before");
  add(finding.now, has_both ? ", after" : "");
  out.chosen = out.candidates.size() - 1;
  out.base = has_both ? std::nullopt : out.chosen;
  return out;
}

// The weakest come first.
report::PageTable table_of_blocks(const std::vector<Finding>& findings) {
  std::vector<const Finding*> all;
  all.reserve(findings.size());
  for (const Finding& finding : findings) all.push_back(&finding);
  std::ranges::stable_sort(all, [](const Finding* a, const Finding* b) { return *b < *a; });
  const std::string& dial = all.front()->now.setup->system.dial().name;
  report::PageTable table;
  table.is_early = true;
  table.marked = {0};
  table.columns = {"block", "line", dial, "survives", "verdict"};
  // The common prefix of all paths is left out.
  std::string shared = line_of(findings.front()).file + ":";
  for (const Finding& finding : findings) {
    const std::string place = line_of(finding).file + ":";
    if (place != shared) shared.erase(std::ranges::mismatch(shared, place).in1, shared.end());
  }
  const std::size_t left_out =
      shared == line_of(findings.front()).file + ":" ? shared.size() : shared.rfind('/') + 1;
  for (const Finding* finding : all) {
    const Standings& now = finding->now;
    const config::Given at = line_of(*finding);
    // What a server proposes is the same for all its clients.
    const NamedValue value = now.setup->is_connection ? named_value(now.setup->system, dial)
                                                      : asked_value(*now.setup, dial);
    table.rows.push_back({now.setup->block.name,
                          (at.file + ":").substr(left_out) + std::to_string(at.line),
                          now.advice ? value.brief : "not known",
                          now.advice ? survives_text(now.figures().survives_s) : "not known",
                          verdict_word(finding->promise, finding->is_excused)});
  }
  return table;
}

class Screen {
 public:
  Screen(const CheckRequest& request, const Finding& finding, report::ChartPage& page)
      : request_(request),
        finding_(finding),
        setup_(*finding.now.setup),
        system_(setup_.system),
        page_(page) {}

  void lead() {
    page_.summary = {sentence_of(request_, finding_)};
    if (!finding_.now.advice) return;
    const Advice& advice = *finding_.now.advice;
    const Candidate& one = advice.choice();
    if (const std::string crashes = advice.origin.crashes.sentence(); !crashes.empty())
      say(crashes, Need::always, true);
    // The question is worth the first lines only if the outages make much of the count.
    if (const auto& offer = advice.outage_offer)
      say(offer->outages.sentence() + " " + outage_step(advice),
          one.count->expected > 2 * offer->false_alarms ? Need::always : Need::some, true);
    if (one.defect == Defect::no_trust && !one.targets.empty())
      return;  // The headline has said all.
    // The simulation has a check that works, so its figures say nothing about this one.
    if (finding_.is_blind()) return;
    const std::string compared = comparison_with_silences(advice);
    page_.summary.push_back(std::format(
        "{} setting {}.{}{}", finding_.key != nullptr ? "Without that key, the" : "This",
        facts_of(advice, one), compared.empty() ? "" : " ", compared));
    for (const std::string& reason : advice.reasons) say(reason, Need::always, true);
    if (one.lost) say(lost_heartbeats_sentence(one), Need::always, true);
    std::vector<std::string> cases;
    cases.reserve(finding_.now.by_case.size());
    for (const auto& [title, seconds] : finding_.now.by_case)
      cases.push_back(std::format("{} if {}", time_text(advice, seconds), title));
    if (!cases.empty() && one.defect != Defect::no_trust)
      say(std::format(
              "It takes {}. The slower case counts for crashes, and the quicker one for pauses.",
              joined(cases, ", and ")),
          Need::much, true);
    const bool is_in_headline = finding_.reason == Reason::margin ||
                                (finding_.reason == Reason::figure &&
                                 (finding_.promise != Promise::held || finding_.is_excused));
    for (std::size_t t = 0; t < one.targets.size(); ++t) {
      const bool is_met = one.targets[t].standing == Verdict::met;
      const bool is_among_facts = t < advice.targets.size()
                                      ? advice.targets[t].measure == "detection_time_p99_s"
                                      : !advice.survives[t - advice.targets.size()].is_cut;
      if (!(is_in_headline && t == finding_.target) && !(is_met && is_among_facts))
        say(report::capital(clause_of(advice, t)) + ".", is_met ? Need::some : Need::always, true);
    }
    if (advice.given_up_silence && advice.basis == Basis::recording &&
        finding_.reason != Reason::own_silence)
      say(given_up_sentence(*advice.given_up_silence), Need::much, true);
    const Shipping shipping = shipping_of(system_);
    if ((shipping == Shipping::above || shipping == Shipping::below) &&
        finding_.promise != Promise::broken && finding_.reason != Reason::unshipped)
      say(std::format("The value of {} is {}.", system_.dial().name, beyond_text(system_)),
          advice.record ? Need::little : Need::much, true);
  }

  void close_on_files(const Configuration& configuration) {
    std::vector<std::string> read;
    for (const ShownSetting& one : settings_of(request_, setup_)) {
      if (one.source == ShownSetting::Source::assumed) {
        say(
            std::format("The file does not say how many {0} there are, so {1} are assumed; "
                        "--set {0}=N gives the number.",
                        one.name, one.value));
      } else if (one.source == ShownSetting::Source::given && one.is_known &&
                 !std::ranges::contains(named_settings(finding_), one.name)) {
        read.push_back(std::format("{} {} ({})", one.name, one.value, one.from));
      }
    }
    if (!read.empty()) say(std::format("Also read: {}.", joined(read, " and ")), Need::some);
    if (const auto defaults = defaults_of(request_, setup_); !defaults.empty())
      say(std::format("Not in the file, so judged with the default{}: {}.",
                      system_.release().empty() ? "" : " of releases " + system_.release(),
                      joined(defaults, " and ")),
          std::ranges::contains(defaults, system_.dial().name) ? Need::always : Need::much);
    for (const std::string& note : configuration.notes) say(note);
    for (const std::string& remark : remarks_on(setup_)) {
      if (finding_.key == nullptr || remark != unread_text(*finding_.key)) say(remark);
    }
    for (const std::string& gaps : gaps_of(finding_)) say(gaps);
    const std::vector<std::string>& logs = request_.evidence.misplaced;
    if (!logs.empty())
      say(std::format("Taken as evidence, not as {}: {}.",
                      logs.size() == 1 ? "a configuration" : "configurations", some_of(logs)),
          Need::much);
  }

  void close_on_record(const Record& record) {
    for (const std::string& doubt : sentences_on(record.doubts())) say(doubt);
    if (const Advice* advice = finding_.now.advice.get()) {
      const AlarmExtent& extent = record.extent();
      const qos::Estimate& monthly = advice->choice().monthly;
      const bool is_unproved =
          finding_.promise == Promise::held && !finding_.is_excused &&
          std::ranges::any_of(advice->targets, [&](const scenario::Target& target) {
            return target.is_rate() && record.as_read(*advice->choice().count, target,
                                                      conclusion::Bar::proof) != Verdict::met;
          });
      say(std::format("Counted in {}, {}{}: {}.{}", record.form(), long_time(extent.seconds),
                      extent.is_of_leader || !extent.knows_nodes
                          ? ""
                          : " on " + so_many(extent.nodes, "node"),
                      monthly.hi || monthly.mean > 0 ? RateWords(*advice).phrase(monthly)
                                                     : "no rate for this setting",
                      is_unproved ? " The limit held in that time, but that is no proof for the "
                                    "future."
                                  : ""),
          Need::much);
      for (const std::string& caution : advice->cautions) say(caution, Need::much);
      for (std::size_t c = 0;
           advice->causes && misses_rate() && c < advice->causes->sentences.size(); ++c)
        say(advice->causes->sentences[c],
            c < advice->causes->leading && !advice->causes->blames_a_node ? Need::always
            : c == 0                                                      ? Need::some
                                                                          : Need::little);
    }
    const std::vector<std::string> aside = record.observed().left_aside(record.kind());
    for (const std::string& note : record.notes())
      say(note, std::ranges::contains(aside, note) ? Need::some : Need::always);
  }

  void close_on_next_step() {
    const Advice* advice = finding_.now.advice.get();
    if (advice == nullptr || finding_.key != nullptr) return;
    const std::string& look = system_.cure().first_look;
    if (!advice->record) {
      const std::string rough =
          finding_.reason != Reason::margin
              ? ""
              : std::format(" {} machines: {}.",
                            report::capital(std::string(name_of(*finding_.lost))),
                            meaning_of(*finding_.lost));
      say(advice->choice().machines() ? "The rates are assumed, not measured." + rough
                                      : advice->assumed);
      // Evidence cannot repair a missed time limit.
      if (finding_.promise != Promise::broken || misses_rate())
        say(own_evidence(), finding_.promise == Promise::cannot_tell ? Need::much : Need::some);
    } else if (misses_rate() && !look.empty()) {
      say("To find the cause, " + look, Need::little);
    }
    if (advice != nullptr && advice->choice().defect == Defect::no_trust)
      return;  // No search mends it.
    if (finding_.promise == Promise::broken) {
      say(system_.fixed().empty() ? "To find a better setting:  " + tune_command(*advice)
                                  : system_.fixed());
    } else if (finding_.reason == Reason::unshipped && !finding_.is_excused) {
      say("For a verdict without evidence, add  --set machines=rough");
    } else if (finding_.reason == Reason::own_silence && !finding_.is_excused) {
      say("A log of alarms shows it. To find a setting that outlasts it:  " +
          tune_command(*advice));
    }
  }

  [[nodiscard]] const SpareSentences& spare() const { return spare_; }

 private:
  void say(const std::string& sentence, Need need = Need::always, bool leads = false) {
    if (std::ranges::contains(page_.closing, sentence)) return;
    (leads ? page_.summary : page_.closing).push_back(sentence);
    spare_.add(sentence, need);
  }

  [[nodiscard]] bool misses_rate() const {
    return finding_.promise == Promise::broken && finding_.target < request_.targets.size() &&
           request_.targets[finding_.target].is_rate();
  }

  [[nodiscard]] std::string own_evidence() const {
    // A log of alarms does not show what a shorter wait would do.
    if (finding_.is_shortened())
      return "For your own figures, add --evidence with a record of pauses or heartbeats.";
    const OwnRecord own = own_record(system_);
    if (own.command.empty()) return "For your own figures, add  --evidence " + own.file;
    return std::format("For your own figures, add --evidence {} from:  {}", own.file, own.command);
  }

  // The same question to `tune`, from the same evidence.
  [[nodiscard]] std::string tune_command(const Advice& advice) const {
    const bool is_named = !request_.system_argument.empty() && request_.system &&
                          request_.system->name() == system_.name();
    std::string out = std::format("flatline tune {}{}",
                                  advice.record ? request_.evidence.arguments + " --system " : "",
                                  is_named ? request_.system_argument : system_.name());
    // A log of alarms was written with the setting before the change.
    const bool has_log = advice.basis == Basis::alarms;
    const systems::System& ran =
        has_log && finding_.before ? finding_.before->setup->system : system_;
    const bool is_rougher = finding_.lost > system_.machines();
    for (const std::string& text : request_.set) {
      const bool is_plain = text.find_first_of(" \"{}[]()$*?;&|<>") == std::string::npos;
      if (text.starts_with("version=") || (!advice.record && !set_besides(system_, {text}).empty()))
        out += is_plain ? " --set " + text : " --set '" + text + "'";
    }
    for (const systems::Parameter& one : ran.parameters()) {
      const bool is_dial = one.name == ran.dial().name;
      const bool is_assumption =
          one.name.starts_with("pause_") || one.name == "machines" || one.name == ran.hang();
      if (is_assumption && (advice.record || (is_rougher && one.name == "machines"))) continue;
      if (one.asked != one.usual || (is_dial && has_log) || is_set(request_, one.name))
        out += std::format(" --{} {}={}", one.is_setting || is_dial ? "now" : "set", one.name,
                           one.asked);
    }
    if (is_rougher) out += std::format(" --set machines={}", name_of(*finding_.lost));
    return out + request_.target_arguments;
  }

  const CheckRequest& request_;
  const Finding& finding_;
  const Setup& setup_;
  const systems::System& system_;
  report::ChartPage& page_;
  SpareSentences spare_;
};

}  // namespace

report::ChartPage page_of_check(const std::string& title) {
  report::ChartPage page;
  page.kind = "flatline check";
  page.title = title;
  page.version = FLATLINE_VERSION;
  page.leads_with_answer = true;
  return page;
}

std::vector<std::string> sentences_in(const report::ChartPage& page) {
  std::vector<std::string> out = page.summary;
  out.insert(out.end(), page.closing.begin(), page.closing.end());
  return out;
}

std::vector<std::string> write_screen(const CheckRequest& request,
                                      const Configuration& configuration, const Record* record,
                                      const std::vector<Finding>& findings,
                                      report::ChartPage& page) {
  const Finding& weakest = weakest_of(findings);
  page = page_of_check(weakest.now.setup->system.title());
  Screen screen(request, weakest, page);
  screen.lead();
  screen.close_on_files(configuration);
  if (record != nullptr) screen.close_on_record(*record);
  screen.close_on_next_step();
  std::vector<std::string> sentences = sentences_in(page);

  std::optional<Advice> shown;
  if (weakest.now.advice && !weakest.is_blind()) {
    shown = comparison_of(weakest);
    shown->is_explained = request.is_explained;
    page.facts = asked_for(*shown);
    page.tables = {table_of(*shown, 0)};
  }
  if (findings.size() > 1) {
    // The screen has room for the weakest blocks.
    constexpr std::size_t kMostRows = 6, kFewestRows = 2;
    report::PageTable all = table_of_blocks(findings);
    report::PageTable& few = page.tables.emplace_back(all);
    for (std::size_t rows = std::min(kMostRows, findings.size()); rows >= kFewestRows; --rows) {
      few.rows.resize(rows);
      if (rows < findings.size())
        few.note = std::format(
            "These are the weakest of {} blocks. Broken: {}. Cannot tell: {}.", findings.size(),
            std::ranges::count(findings, Promise::broken, &Finding::promise),
            std::ranges::count(findings, Promise::cannot_tell, &Finding::promise));
      report::ChartPage trial = page;
      if (fit_screen(trial, screen.spare().up_to(Need::some))) break;
    }
    all.heading = "All blocks";
    all.is_aside = true;
    all.is_early = false;
    if (few.rows.size() < all.rows.size()) page.tables.push_back(std::move(all));
  }
  // Doubts and unknown values matter more than the tables.
  for (std::size_t t = 0;
       !fit_screen(page, screen.spare().up_to(Need::much)) && t < page.tables.size(); ++t)
    page.tables[t].is_aside = true;

  report::PageTable& settings = page.tables.emplace_back();
  settings.heading = "Where the values are from";
  settings.is_aside = true;
  settings.columns = {"setting", "value", "from"};
  for (const ShownSetting& one : settings_of(request, *weakest.now.setup))
    settings.rows.push_back({one.name, one.value, one.from});
  if (shown) {
    add_survival(*weakest.now.advice, page);
    page.sections.push_back(certainty(*shown));
    explain_product(*shown, page);
  }
  return sentences;
}

}  // namespace flatline::study
