// The sentences that close an answer of `tune`: what the rates rest on, and what to do next.

#include <algorithm>
#include <format>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/units.hpp"
#include "report/text/verdict_words.hpp"
#include "systems/gaps.hpp"
#include "tune/output/advice_writer.hpp"

namespace flatline::study {

void AdviceWriter::close_on_causes() {
  for (std::size_t c = leading_causes(); advice_.causes && c < advice_.causes->sentences.size();
       ++c)
    say(out_.closing, advice_.causes->sentences[c], c == 0 ? Need::much : Need::little);
  // The first line has named the worst node already.
  for (const std::string& caution : advice_.cautions)
    say(out_.closing, caution, blames_a_node() ? Need::some : Need::much);
}

void AdviceWriter::close_on_basis() {
  const bool has_cure = system_ != nullptr && !system_->cure().first_look.empty();
  const std::string look = has_cure ? system_->cure().first_look : "";
  switch (advice_.basis) {
    case Basis::assumed:
      say(out_.closing, advice_.candidates.front().machines()
                            ? "The rates are assumed, not measured." +
                                  (has_cure ? " If you see more, " + look : "")
                            : advice_.assumed);
      if (system_ != nullptr && advice_.candidates.front().machines())
        say(out_.closing, system_->assumed_gaps(),
            systems::has_gaps(*system_) ? Need::always : Need::much);
      if (system_ != nullptr) say(out_.closing, own_figures(*system_), Need::much);
      return;
    case Basis::scenario:
      say(out_.closing, advice_.assumed, Need::much);
      if (advice_.evidence)
        close_on_length(advice_.evidence->record.seconds() / kMonth,
                        static_cast<double>(advice_.origin.files.size()));
      return;
    case Basis::count:
      close_on_count();
      if (advice_.record) close_on_alarms();
      break;
    case Basis::recording:
      close_on_recording();
      break;
    case Basis::alarms:
      close_on_alarms();
      break;
  }
  if (advice_.record)
    close_on_length(*advice_.node_months, static_cast<double>(advice_.record->extent().nodes));
  if (has_cure && advice_.basis != Basis::recording && base_->count->expected >= 1)
    say(out_.closing, "To find the cause, " + look,
        base_->is_broken() && leading_causes() == 0 ? Need::always : Need::some);
}

void AdviceWriter::close_on_count() {
  if (advice_.unexplained) {
    if (advice_.survives.empty())
      say(out_.closing, "If your nodes really are silent, say for how long with --survives.",
          Need::much);
    if (system_ != nullptr) say(out_.closing, system_->assumed_gaps(), Need::much);
    return;
  }
  const bool has_lengths = advice_.seen && !advice_.seen->lengths.empty();
  say(out_.closing,
      std::format(
          "{}, so the estimates {}.",
          advice_.record ? "The log has no lengths of alarms" : "Only the current row is counted",
          has_lengths ? "rest on the lengths that you gave" : "assume how long your faults last"),
      Need::much);
  if (advice_.seen && base_->count->expected >= 1)
    say(out_.closing,
        "Other causes give such counts too: a timer that is not reset, a busy monitor, a slow "
        "link, or heartbeats behind data. See docs/guide/alarms.md.",
        advice_.keeps() ? Need::much : Need::always);
}

void AdviceWriter::close_on_recording() {
  const bool is_refuted = advice_.standing == Verdict::missed &&
                          advice_.choice().count->least > 0 &&
                          is_above_limit(advice_.choice().monthly.lo);
  // The lead has compared a chosen setting with the longest silence.
  if (const auto longest = advice_.record->longest_silence(); longest && !advice_.chosen)
    say(out_.closing,
        std::format("In {}, the {}.", watched_text(), longest_text(advice_, *longest)), Need::much);
  if (is_refuted && !advice_.outage_offer)
    say(out_.closing, "Allow more time, or fix the cause of the silences.", Need::much);
  if (advice_.kept_silence) {
    say(out_.closing,
        std::format("The record alone would allow a shorter wait, but it cannot rule out {} ({}).",
                    advice_.kept_silence->what,
                    round_time(advice_.kept_silence->length.seconds())));
  } else if (advice_.record->kind() == trace::Kind::pauses) {
    say(out_.closing,
        "A log of pauses shows nothing of the network." +
            (system_ != nullptr ? "" : " " + advice_.assumed),
        Need::much);
  }
}

void AdviceWriter::close_on_alarms() {
  const AlarmExtent& extent = advice_.record->extent();
  if (const auto unsure = std::llround(base_->count->most - base_->count->expected); unsure > 0)
    say(out_.closing, so_many(unsure, "more alarm") + " without a known end may be false too.",
        Need::much);
  if (std::ranges::any_of(advice_.candidates,
                          [](const Candidate& one) { return one.count->may_be_more; }))
    say(out_.closing,
        "A log of alarms does not show silences that were shorter than the current wait.",
        Need::some);
  const auto is_per_node = [](const auto& target) {
    return target.is_rate() && !target.of_cluster();
  };
  if (!extent.is_said && !extent.is_of_leader && std::ranges::any_of(advice_.targets, is_per_node))
    say(out_.closing,
        extent.knows_nodes ? std::format("The log names {}. If you have more, add  --on N",
                                         so_many(extent.nodes, "node"))
                           : "The log names only sessions, so one node is assumed. Add  --on N",
        advice_.standing == Verdict::met ? Need::some : Need::always);
  if (!advice_.is_today_told)
    say(out_.closing,
        std::format("If the logged nodes did not have the default, add  --now {}=VALUE",
                    advice_.dial));
  const trace::AlarmLog& log = advice_.record->observed().alarms();
  if (!log.alarms.empty() && log.alarms.front().at_ns == log.from_ns &&
      extent.seconds == Duration{log.span_ns}.seconds())
    say(out_.closing,
        "Time counts from the first alarm to the last. If you watched longer, add  --in 30d",
        Need::much);
  if (log.product == "kubernetes" && log.form.find("event") != std::string::npos &&
      extent.seconds < 2 * kDay)
    say(out_.closing,
        "Kubernetes keeps events for an hour. Prometheus has weeks: ask it for "
        "kube_node_status_condition{condition=\"Ready\",status=\"unknown\"}.",
        Need::some);
}

void AdviceWriter::close_on_length(double node_months, double nodes) {
  constexpr double kFewWeeks = 3 * kWeek;
  nodes = std::max(1.0, nodes);
  const double seconds = node_months * kMonth / nodes;
  // A longer record would not turn a miss into a pass.
  if (advice_.standing == Verdict::missed) return;
  if (const auto wanted_s = wanted_record_s(advice_)) {
    say(out_.closing,
        std::format("To prove your limit, watch {} without a false alarm.",
                    report::watched_for(nodes, *wanted_s / nodes)),
        Need::much);
  } else if (seconds < kFewWeeks) {
    say(out_.closing,
        std::format("The record covers only {}, {}.", long_time(seconds),
                    seconds < 2 * kDay ? "which promises nothing for a month"
                                       : "and may have missed a bad week"),
        Need::much);
  }
}

void AdviceWriter::close_on_question() {
  constexpr std::size_t kMany = 10;
  // Most people count for the whole cluster.
  if (advice_.seen && !advice_.seen->count.says_whose && advice_.nodes > 1)
    say(out_.closing, std::format("Your count is read as that of each node. For all {} together: "
                                  " --seen \"{} per cluster\"",
                                  advice_.nodes, advice_.seen->text));
  const scenario::Target* rate = first_rate_limit(advice_);
  if (rate != nullptr && !rate->says_whose && advice_.nodes >= kMany && !advice_.record)
    say(out_.closing,
        std::format("The limit is that of each node. For all {}, add \"per cluster\" to it.",
                    advice_.nodes),
        Need::some);
  if (advice_.ends_list && system_ == nullptr)
    say(out_.closing,
        std::format("No longer {0} is listed. To try others:  --axis {0}=A,B", advice_.dial),
        Need::some);
  if (advice_.dial.empty() && advice_.candidates.size() == 1)
    say(out_.closing,
        "To try other settings, add --axis KEY=A,B. The keys:  flatline explain protocol " +
            advice_.candidates.front().detector,
        Need::some);
  if (target_count() > 0 || advice_.costs || advice_.unexplained ||
      (system_ != nullptr && !system_->fixed().empty()))
    return;
  // The user's own code pauses in ways that no kind of machines has.
  if (advice_.traffic && advice_.basis == Basis::assumed)
    return say(out_.closing,
               "How long may a healthy node block? Say so with --survives, and what else you need "
               "with --within or --at-most.",
               Need::much);
  // A log of alarms takes no costs.
  say(out_.closing,
      has_alarm_log(advice_)
          ? "Say what you need with --survives, --within or --at-most."
          : "Say what you need with --survives, --within, --at-most or --false-alarm-costs.",
      is_offer_from_record() ? Need::much : Need::some);
}

}  // namespace flatline::study
