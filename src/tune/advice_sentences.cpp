// The answer of `tune` in words: what to do, the two facts, and what the rates rest on.

#include <fmt/format.h>

#include <algorithm>

#include "flatline/base/words.hpp"
#include "flatline/study/months.hpp"
#include "flatline/study/product.hpp"
#include "flatline/study/verdict_words.hpp"
#include "tune/choosing.hpp"
#include "tune/views.hpp"

namespace flatline::study {
namespace {

class Speaker {
 public:
  explicit Speaker(const Advice& advice)
      : advice_(advice),
        rates_(advice),
        system_(advice.system()),
        base_(advice.base ? &advice.candidates[*advice.base] : nullptr) {}

  Sentences speak() {
    if (advice_.chosen) {
      lead_with_choice(advice_.choice());
    } else {
      lead_with_range();
    }
    for (const std::string& doubt : sentences_on(advice_.origin.doubts))
      say(out_.closing, doubt, out_.closing.empty() ? Need::always : Need::much);
    close_on_causes();
    close_on_basis();
    close_on_question();
    for (const std::string& aside : advice_.origin.left_aside) say(out_.closing, aside, Need::some);
    for (const std::string& aside : advice_.asides) say(out_.closing, aside, Need::little);
    std::ranges::reverse(spare_);
    std::ranges::stable_sort(spare_, {}, &std::pair<Need, std::string>::first);
    for (auto& [need, sentence] : spare_) out_.spare.push_back(std::move(sentence));
    return std::move(out_);
  }

 private:
  // How much the screen needs a sentence.
  enum class Need : std::uint8_t { little, some, much, always };

  void say(std::vector<std::string>& where, const std::string& sentence, Need need = Need::always) {
    if (sentence.empty()) return;
    where.push_back(sentence);
    if (need != Need::always) spare_.emplace_back(need, sentence);
  }
  [[nodiscard]] std::size_t wishes() const {
    return advice_.targets.size() + advice_.survives.size();
  }
  [[nodiscard]] const char* your_targets() const {
    return wishes() == 1 ? "your target" : "your targets";
  }

  [[nodiscard]] bool blames_a_node() const {
    return advice_.causes && advice_.causes->blames_a_node;
  }

  void lead_with_range() {
    const auto [quick, slow] = std::ranges::minmax(
        advice_.candidates, {},
        [](const Candidate& one) { return one.detection_p99.mean.value_or(1e300); });
    const std::string first = time_text(advice_, quick.detection_p99.mean),
                      last = time_text(advice_, slow.detection_p99.mean);
    if (advice_.candidates.size() == 1)
      return say(out_.lead,
                 fmt::format("As it is, {} {}.", name_of(quick), facts_of(advice_, quick)));
    say(out_.lead,
        fmt::format("{} notice 99 % of crashes within {}.",
                    advice_.axis.empty() ? "These settings" : "These values of " + advice_.axis,
                    first == last ? first : first + " to " + last));
  }

  void lead_with_choice(const Candidate& one) {
    if (blames_a_node()) say(out_.lead, advice_.causes->sentences.front());
    say(out_.lead, answer(one));
    std::string facts = fmt::format("It {}.", facts_of(advice_, one));
    if (one.survives_s) facts += " " + survival_sentence(advice_.survival);
    say(out_.lead, facts);
    say_other_times(one);
    say(out_.lead, rate_sentence(one),
        advice_.basis == Basis::assumed && advice_.standing == Standing::met ? Need::little
                                                                             : Need::always);
    if (advice_.other_end) say(out_.lead, other_end(advice_.candidates[*advice_.other_end]));
    if (advice_.standing != Standing::met && base_ != nullptr && base_->is_now &&
        base_->monthly.mean < one.monthly.mean &&
        base_->detection_p99.mean > one.detection_p99.mean)
      say(out_.lead, fmt::format("Today's {} makes fewer false alarms, but it is too slow.",
                                 name_of(*base_, &one)));
    if (advice_.given_up_silence)
      say(out_.lead, fmt::format("What you give up: {} ({}) will make false alarms.",
                                 advice_.given_up_silence->what,
                                 rounded_time(advice_.given_up_silence->length)));
    constexpr double kDear = 2;
    if (base_ != nullptr && base_->detection_p99.mean > 0 &&
        one.detection_p99.mean > kDear * *base_->detection_p99.mean)
      say(out_.lead,
          fmt::format("The price: a crash goes unnoticed {} times as long as {}.",
                      rounded(*one.detection_p99.mean / *base_->detection_p99.mean),
                      base_->is_now               ? "today"
                      : base_->default_of.empty() ? "with your setting"
                                                  : "with the default"),
          Need::some);
  }

  [[nodiscard]] std::string among_values(const Candidate& one, const std::string& name) const {
    const auto is_low = [&](const Candidate& any) {
      return is_unshipped(advice_, any) && shipping_of(*any.system) == Shipping::below;
    };
    const bool is_quiet = *one.monthly.mean * static_cast<double>(advice_.nodes) < 1;
    const std::string why =
        !is_quiet || is_low(one)
            ? "errs least often"
            : fmt::format(
                  "is the quickest that {}errs less than once a month{}",
                  std::ranges::any_of(advice_.candidates, is_low) ? "makers ship and that " : "",
                  one.machines() ? fmt::format(" on {} machines", name_of(*one.machines())) : "");
    return fmt::format(
        "Of these values, {} {}.{}", name, why,
        is_unshipped(advice_, one) ? " It is " + beyond_text(*one.system) + "." : "");
  }

  [[nodiscard]] std::string answer(const Candidate& one) const {
    const std::string name = name_of(one, base_);
    if (system_ != nullptr && !system_->fixed().empty()) {
      const char* does = advice_.standing == Standing::met      ? "meets"
                         : advice_.standing == Standing::missed ? "misses"
                                                                : "may meet";
      return wishes() == 0 ? system_->fixed()
                           : fmt::format("As it is, {} {} {}. {}", name, does, your_targets(),
                                         system_->fixed());
    }
    const std::string beyond =
        is_unshipped(advice_, one) ? ", which is " + beyond_text(*one.system) : "";
    if (advice_.standing == Standing::missed) {
      if (advice_.candidates.size() == 1)
        return fmt::format("As it is, {} misses {}.", name, your_targets());
      const std::string none =
          advice_.asked.empty() && !advice_.ends_list ? "No setting" : "None of these settings";
      return fmt::format("{} meets {}. The nearest is {}{}.", none,
                         wishes() == 1 ? "your target" : "all your targets", name, beyond);
    }
    if (advice_.form == Advice::Form::choices && advice_.asked.size() == 1)
      return fmt::format("You asked about {}.", name);
    if (advice_.form == Advice::Form::choices) return among_values(one, name);
    if (!beyond.empty() && !advice_.keeps())
      return fmt::format("{} would need {}{}. Measure before you go there.",
                         capital(your_targets()), name, beyond);
    return order_of(advice_) + beyond + "." + unusual(one) + reservation(one);
  }

  // Evidence may lead out of the range that makers ship. The reader should know when it does.
  [[nodiscard]] std::string unusual(const Candidate& one) const {
    if (advice_.basis == Basis::assumed || advice_.keeps() || !one.system) return "";
    const Shipping shipping = shipping_of(*one.system);
    const bool rises = base_ != nullptr && base_->dial <= one.dial;
    if ((shipping != Shipping::above && (shipping != Shipping::below || rises)) ||
        one.system->shipped()->values.size() < 2)
      return "";
    return fmt::format(" This is {}.", beyond_text(*one.system));
  }

  // Why the choice is no promise, or why it changes nothing.
  [[nodiscard]] std::string reservation(const Candidate& one) const {
    if (wishes() == 0 && advice_.keeps() && one.count && one.count->expected >= 1) {
      const bool is_few = are_few(one.count->expected, *advice_.node_months, advice_.nodes);
      return is_few ? " So few alarms are no reason to change it."
                    : " A somewhat longer wait would spare few of these alarms, so look for their "
                      "cause.";
    }
    if (advice_.standing == Standing::met && !advice_.keeps() && base_ != nullptr &&
        is_unshipped(advice_, *base_))
      return fmt::format(" {} is {}.", capital(base_->is_now ? "today's value" : "your value"),
                         beyond_text(*base_->system));
    if (advice_.standing == Standing::met) return "";
    if (!advice_.origin.doubts.empty() && advice_.standing == Standing::undecided &&
        (one.count ? holds_as_read(one) : true))
      return " That holds only if the files were read rightly; see the doubt below.";
    switch (advice_.basis) {
      case Basis::assumed:
        return " That is too close to your limit to tell.";
      case Basis::count:
        if (advice_.keeps()) return " Your count is too small to prove your limit.";
        if (is_above_limit(one.monthly.mean)) return " That is probably not enough.";
        return " That is an estimate: a count at today's setting cannot prove it.";
      case Basis::scenario:
        if (advice_.standing == Standing::undecided)
          return " That may be enough, but the simulation cannot prove it.";
        break;
      case Basis::recording:
      case Basis::alarms:
        if (one.count->may_be_more)
          return " The record cannot tell how often so quick a setting errs.";
        if (one.count->most > 0 && one.count->least > 0)
          return " That may not be enough, and the record cannot tell.";
        if (is_above_limit(one.estimate))
          return " That is an estimate, and may not be enough: the record is too short to prove "
                 "your limit.";
        break;
    }
    return " That is an estimate: the record is too short to prove your limit.";
  }

  [[nodiscard]] bool is_above_limit(const std::optional<double>& monthly) const {
    return std::ranges::any_of(advice_.targets, [&](const scenario::Target& target) {
      return target.is_rate() && monthly > target.most * monthly_per(target, advice_.nodes);
    });
  }

  [[nodiscard]] bool holds_as_read(const Candidate& one) const {
    return std::ranges::all_of(advice_.targets, [&](const scenario::Target& target) {
      return !target.is_rate() || !advice_.record ||
             advice_.record->as_read(*one.count, target, Bar::proof) == Standing::met;
    });
  }

  // The facts have the 99 % quantile. Targets on other times, and on cuts, need their own figures.
  void say_other_times(const Candidate& one) {
    for (std::size_t t = 0; t < advice_.targets.size(); ++t) {
      const scenario::Target& target = advice_.targets[t];
      const bool is_usual =
          target.measure == "detection_time_p99_s" &&
          (target.state.empty() || (system_ != nullptr && target.state == system_->dial().state));
      if (!target.is_rate() && !is_usual)
        say(out_.lead, fmt::format("For \"{}\", it takes {}.", target.text,
                                   time_text(advice_, one.targets[t].found.mean)));
    }
    for (std::size_t s = 0; s < advice_.survives.size(); ++s) {
      if (advice_.survives[s].is_cut)
        say(out_.lead,
            fmt::format("It survives a cut of the network of {}; {} takes {}.",
                        survives_text(one.targets[advice_.targets.size() + s].found.mean),
                        advice_.survives[s].what, rounded_time(advice_.survives[s].length)));
    }
  }

  [[nodiscard]] std::string watched_text() const {
    const AlarmExtent& extent = advice_.record->extent();
    if (advice_.basis == Basis::recording && !advice_.origin.known.empty())
      return advice_.origin.known;
    return long_time(extent.seconds) + (extent.nodes > 1 && extent.knows_nodes
                                            ? fmt::format(" on {} nodes", extent.nodes)
                                            : "");
  }

  // "The log has 20 changes of the leader in 19 hours"
  [[nodiscard]] std::string logged_text() const {
    const bool is_of_leader = advice_.record->observed().alarms().leader_changes.has_value();
    return fmt::format("The log has {}{} in {}",
                       so_many(std::llround(base_->count->most), is_of_leader ? "change" : "alarm"),
                       is_of_leader ? " of the leader" : "", watched_text());
  }

  [[nodiscard]] std::string rate_sentence(const Candidate& one) const {
    const std::string limit = rates_.limit().empty() ? "" : "; your limit is " + rates_.limit();
    const std::string rate = rates_.phrase(one.monthly);
    switch (advice_.basis) {
      case Basis::assumed: {
        const auto machines = one.machines();
        return limit.empty() ? ""
                             : fmt::format("{}, on {}: {}{}.", capital(rates_.alarms()),
                                           machines ? std::string(name_of(*machines)) + " machines"
                                                    : "the assumed pauses",
                                           rate, limit);
      }
      case Basis::scenario:
        return fmt::format("{}: {}{}.", capital(rates_.alarms()), rate, limit);
      case Basis::count:
        return fmt::format("{} {} {}{}{}.", advice_.record ? logged_text() + ", or" : "You count",
                           rates_.bound(*base_->monthly.mean), rates_.unit(),
                           advice_.keeps() ? ""
                                           : "; this would make " +
                                                 rate.substr(0, rate.rfind(" " + rates_.unit())),
                           limit);
      case Basis::recording:
        return fmt::format("False alarms in {}: {}. That is {}{}.", watched_text(),
                           count_text(one.count->expected), rate, limit);
      case Basis::alarms:
        break;
    }
    const std::string had =
        fmt::format("{} had {} in {}", advice_.is_today_told ? "You" : "With the default you",
                    false_alarms_text(std::llround(base_->count->expected)), watched_text());
    const std::string left =
        advice_.keeps() || one.count->may_be_more
            ? ""
            : fmt::format("; {} would remain", count_text(one.count->expected));
    return fmt::format("{}{}.{}", had, left,
                       limit.empty() ? "" : fmt::format(" That is {}{}.", rate, limit));
  }

  [[nodiscard]] std::string other_end(const Candidate& other) const {
    const char* suffices = !advice_.survives.empty() ? "waits long enough"
                           : advice_.seen ? "is quiet enough if your count was a lucky one"
                                          : "is quiet enough";
    return fmt::format("Only {} {}, but it needs {} for a crash{}.",
                       name_of(other, &advice_.choice()), suffices,
                       time_text(advice_, other.detection_p99.mean),
                       is_unshipped(advice_, other) && !is_unshipped(advice_, advice_.choice())
                           ? " and is " + beyond_text(*other.system)
                           : "");
  }

  void close_on_causes() {
    for (std::size_t c = blames_a_node() ? 1 : 0;
         advice_.causes && c < advice_.causes->sentences.size(); ++c)
      say(out_.closing, advice_.causes->sentences[c], c == 0 ? Need::much : Need::little);
    // The first line has named the worst node already.
    for (const std::string& caution : advice_.cautions)
      say(out_.closing, caution, blames_a_node() ? Need::some : Need::much);
  }

  void close_on_basis() {
    const bool has_cure = system_ != nullptr && !system_->cure().first_look.empty();
    const std::string look = has_cure ? system_->cure().first_look : "";
    switch (advice_.basis) {
      case Basis::assumed:
        say(out_.closing, advice_.candidates.front().machines()
                              ? "The rates are assumed, not measured." +
                                    (has_cure ? " If you see more, " + look : "")
                              : advice_.assumed);
        say(out_.closing, own_figures(*system_), Need::much);
        return;
      case Basis::scenario:
        say(out_.closing, advice_.assumed, Need::much);
        if (advice_.evidence)
          close_on_length(advice_.evidence->record.seconds() / kMonth,
                          static_cast<double>(advice_.origin.files.size()));
        return;
      case Basis::count:
        say(out_.closing,
            fmt::format(
                "{}, so the estimates {}.",
                advice_.record ? "The log has no lengths of alarms" : "Only today's row is counted",
                advice_.seen && !advice_.seen->lengths.empty()
                    ? "rest on the lengths that you gave"
                    : "assume how long your troubles last"),
            Need::much);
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
      say(out_.closing, "To find the cause, " + look, Need::some);
  }

  void close_on_recording() {
    const bool is_refuted = advice_.standing == Standing::missed &&
                            advice_.choice().count->least > 0 &&
                            is_above_limit(advice_.choice().monthly.lo);
    if (const auto longest = advice_.record->longest_silence())
      say(out_.closing,
          fmt::format("{} longest {} was {}.{}",
                      advice_.chosen ? "The" : fmt::format("In {}, the", watched_text()),
                      advice_.record->kind() == trace::Kind::pauses ? "pause" : "silence",
                      rounded_time(*longest),
                      is_refuted ? " Allow more time, or mend its cause." : ""),
          is_refuted || !advice_.chosen ? Need::much : Need::some);
    if (advice_.kept_silence) {
      say(out_.closing,
          fmt::format(
              "The record alone would allow a shorter wait, but it cannot rule out {} ({}).",
              advice_.kept_silence->what, rounded_time(advice_.kept_silence->length)));
    } else if (advice_.record->kind() == trace::Kind::pauses) {
      say(out_.closing,
          "A log of pauses shows nothing of the network." +
              (system_ != nullptr ? "" : " " + advice_.assumed),
          Need::much);
    }
  }

  void close_on_alarms() {
    const AlarmExtent& extent = advice_.record->extent();
    if (const auto unsure = std::llround(base_->count->most - base_->count->expected); unsure > 0)
      say(out_.closing, so_many(unsure, "more alarm") + " without a known end may be false too.",
          Need::much);
    if (std::ranges::any_of(advice_.candidates,
                            [](const Candidate& one) { return one.count->may_be_more; }))
      say(out_.closing,
          "A log of alarms does not show silences that were shorter than today's wait.",
          Need::some);
    const auto is_per_node = [](const auto& target) {
      return target.is_rate() && !target.of_cluster();
    };
    if (!extent.is_said && !extent.is_of_leader &&
        std::ranges::any_of(advice_.targets, is_per_node))
      say(out_.closing,
          extent.knows_nodes ? fmt::format("The log names {}. If you have more, add  --on N",
                                           so_many(extent.nodes, "node"))
                             : "The log names only sessions, so one node is assumed. Add  --on N",
          advice_.standing == Standing::met ? Need::some : Need::always);
    if (!advice_.is_today_told)
      say(out_.closing,
          fmt::format("If you do not run the default, add  --now {}=VALUE", advice_.dial),
          Need::much);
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

  void close_on_length(double node_months, double nodes) {
    constexpr double kFewWeeks = 3 * kWeek;
    nodes = std::max(1.0, nodes);
    const double seconds = node_months * kMonth / nodes;
    // No longer record would mend a miss.
    if (advice_.standing == Standing::missed) return;
    if (const auto wanted_s = wanted_record_s(advice_)) {
      say(out_.closing,
          fmt::format("To prove your limit, watch {} without a false alarm.",
                      watched_for(nodes, *wanted_s / nodes)),
          Need::much);
    } else if (seconds < kFewWeeks) {
      say(out_.closing,
          fmt::format("The record covers only {}, {}.", long_time(seconds),
                      seconds < 2 * kDay ? "which promises nothing for a month"
                                         : "and may have missed a bad week"),
          Need::much);
    }
  }

  void close_on_question() {
    constexpr std::size_t kMany = 10;
    // Most people count for the whole cluster.
    if (advice_.seen && !advice_.seen->count.says_whose && advice_.nodes > 1)
      say(out_.closing, fmt::format("Your count is read as that of each node. For all {} together: "
                                    " --seen \"{} per cluster\"",
                                    advice_.nodes, advice_.seen->text));
    const auto rate = std::ranges::find_if(advice_.targets, &scenario::Target::is_rate);
    if (rate != advice_.targets.end() && !rate->says_whose && advice_.nodes >= kMany &&
        !advice_.record)
      say(out_.closing,
          fmt::format("The limit is that of each node. For all {}, add \"per cluster\" to it.",
                      advice_.nodes),
          Need::some);
    if (advice_.ends_list && system_ == nullptr)
      say(out_.closing,
          fmt::format("No longer {0} is listed. To try others:  --axis {0}=A,B", advice_.dial),
          Need::some);
    if (advice_.dial.empty() && advice_.candidates.size() == 1)
      say(out_.closing,
          "To try other settings, add --axis KEY=A,B. The keys:  flatline explain protocol " +
              advice_.candidates.front().detector,
          Need::some);
    if (wishes() == 0 && !advice_.weighs_losses && (system_ == nullptr || system_->fixed().empty()))
      say(out_.closing, "Say what you need with --survives, --within or --at-most.", Need::some);
  }

  const Advice& advice_;
  RateWords rates_;
  const systems::System* system_;
  const Candidate* base_;
  Sentences out_;
  std::vector<std::pair<Need, std::string>> spare_;
};

}  // namespace

std::string beyond_text(const systems::System& system) {
  const char* side = shipping_of(system) == Shipping::above ? "more" : "less";
  const std::string basis = system.shipped()->basis;
  if (basis == "default only")
    return fmt::format("{} than makers ship (only the default, {})", side, shipped_text(system));
  return fmt::format("{} than makers {} ({})", side, basis == "shipped" ? "ship" : "ship or advise",
                     shipped_text(system));
}

Sentences sentences_of(const Advice& advice) {
  return Speaker(advice).speak();
}

}  // namespace flatline::study
