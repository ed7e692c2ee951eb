// The sentences that hold a setting against the silences of a record.

#include <algorithm>
#include <cmath>
#include <format>

#include "base/months.hpp"
#include "base/portable.hpp"
#include "base/rates.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "product_study/chain.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"
#include "tune/output/advice_writer.hpp"
#include "tune/output/reasons.hpp"

namespace flatline::study {
namespace {

bool has_only_pauses(const Advice& advice) {
  return advice.record && advice.record->kind() == trace::Kind::pauses;
}

// Two digits below two minutes, and whole seconds from there on.
std::string silence_text(double seconds) {
  constexpr double kInMinutes = 120;
  return seconds < kInMinutes ? round_time(seconds) : format_with_seconds(seconds);
}

// The longest time between two heartbeats that makes no false alarm.
double outlasted_s(const Candidate& one) {
  return *one.survives_s + one.interval.seconds();
}

// The silence that is exceeded `allowed` times in a record of this length, if the longest silences
// have an exponential tail. Bursts of loss with a constant chance to end have such a tail. Nothing
// if there are too few silences. `silences`: the longest first.
std::optional<double> extrapolated_s(const std::vector<Duration>& silences, Duration interval,
                                     double allowed) {
  constexpr std::size_t kFewest = 3, kMost = 50;
  if (silences.size() <= kFewest) return std::nullopt;
  // Lost heartbeats make silences of whole intervals, so the tail begins between two of those.
  const Duration threshold = silences[std::min(kMost, silences.size() - 1)] + interval / 2;
  double count = 0, excess_s = 0;
  for (const Duration silence : silences) {
    if (silence <= threshold) break;
    ++count;
    excess_s += (silence - threshold).seconds();
  }
  if (count < kFewest || allowed >= count) return std::nullopt;
  if (allowed >= 1) return silences[static_cast<std::size_t>(allowed)].seconds();
  return std::max(silences.front().seconds(),
                  threshold.seconds() + excess_s / count * portable::log(count / allowed));
}

// Speaks of the pauses that --survives names, unless the usual sentence does so already.
std::string comparison_with_named(const Advice& advice) {
  const Candidate& one = advice.choice();
  if (advice.survives.empty() && !advice.is_explained) return "";
  std::string usual = survival_sentence(advice.survival);
  std::vector<std::string> met, missed;
  bool is_mentioned = true;
  for (std::size_t s = 0; s < advice.survives.size(); ++s) {
    const systems::Silence& silence = advice.survives[s];
    if (silence.name.empty() || silence.is_cut) continue;
    const JudgedFigure& judged = one.targets[advice.targets.size() + s];
    const std::string named =
        std::format("{} ({})", silence.what, survives_text(silence.length.seconds()));
    is_mentioned = is_mentioned && usual.find(named) != std::string::npos;
    if (silence.is_of_timers && !judged.found.mean) continue;  // A caution says why it is no pause.
    (judged.standing == Verdict::met ? met : missed).push_back(named);
  }
  if (is_mentioned) return usual;
  if (met.empty() && missed.empty()) return "";
  std::string out = met.empty() ? "That is not enough for "
                                : "That is enough for " + flatline::joined(met, " and ");
  if (!met.empty() && !missed.empty()) out += ", but not for ";
  return out + flatline::joined(missed, " or ") + ".";
}

}  // namespace

std::string longest_text(const Advice& advice, Duration longest) {
  return std::format("longest {} was {}", has_only_pauses(advice) ? "pause" : "silence",
                     silence_text(longest.seconds()));
}

std::string comparison_with_silences(const Advice& advice) {
  const Candidate& one = advice.choice();
  if (!one.survives_s || (one.always_suspects && !one.detection_mean.mean)) return "";
  const bool is_counted = advice.record && advice.basis == Basis::recording;
  const Duration longest = advice.record ? advice.record->longest_silence().value_or(Duration{})
                           : advice.origin.silences.empty() ? Duration{}
                                                            : advice.origin.silences.front();
  if (longest.ns <= 0) return comparison_with_named(advice);
  if (advice.outage_offer) return "";  // The offer has named the longest silence.
  const std::string opening = "The " + longest_text(advice, longest);
  if (is_counted && one.count->may_be_more) return opening + ".";
  const bool is_outlasted = has_only_pauses(advice) ? longest.seconds() <= *one.survives_s
                            : is_counted            ? is_hardly_any(one.count->least)
                                                    : longest.seconds() <= outlasted_s(one);
  const bool is_close = is_counted && one.count->least < 1;
  return std::format("{}, and this setting {}.", opening,
                     is_outlasted ? "outlasts it"
                     : is_close   ? "does not always outlast it"
                                  : "does not outlast it");
}

std::string outage_step(const Advice& advice) {
  const OutageOffer& offer = *advice.outage_offer;
  const PossibleOutages& outages = offer.outages;
  const std::string next = outages.next ? round_time(outages.next->length().seconds()) : "";
  std::string out = outages.step();
  if (outages.are_like_others)
    return out + std::format(" But the next is {}, so this may be ordinary lateness.", next);
  if (offer.candidate) {
    const Candidate* base = advice.base ? &advice.candidates[*advice.base] : nullptr;
    out += std::format(" Then {} makes {}.", name_of(advice.candidates[*offer.candidate], base),
                       is_hardly_any(offer.false_alarms)
                           ? "no false alarm here"
                           : false_alarms_text(std::max(1LL, std::llround(offer.false_alarms))));
  } else if (outages.next && !outages.are_alarms && advice.system() == nullptr &&
             advice.choice().detector == "fixed_timeout") {
    const double enough_s = std::floor(outages.next->length().seconds()) + 1;
    out +=
        std::format(" Then timeout {} makes no false alarm here.", format_with_seconds(enough_s));
  } else if (outages.next) {
    out += std::format(" The longest is then {} ({}).", next, outages.next->name());
  }
  return out;
}

// Only the user knows which long silences were crashes, and the whole answer depends on that.
void AdviceWriter::lead_with_silences() {
  say(out_.lead, advice_.origin.crashes.sentence());
  const std::optional<OutageOffer>& offer = advice_.outage_offer;
  const bool is_told_by_causes = offer && leading_causes() > 0 && offer->outages.are_all_shared();
  if (offer && !is_told_by_causes)
    say(out_.lead, offer->outages.sentence() + " " + outage_step(advice_));
  if (advice_.unexplained) out_.lead.append_range(why_no_wait_helps(advice_));
  for (std::size_t c = 0; c < leading_causes(); ++c) say(out_.lead, advice_.causes->sentences[c]);
  if (is_told_by_causes) say(out_.lead, outage_step(advice_));
}

// Rows without a false alarm look alike, so the reader has to know what tells them apart.
std::string AdviceWriter::margin_sentence(const Candidate& one) const {
  if (!one.estimate || advice_.keeps()) return "";
  const auto is_calm = [](const Candidate& any) {
    return any.estimate && !any.count->may_be_more && is_hardly_any(any.count->most);
  };
  const auto first = std::ranges::find_if(advice_.candidates, is_calm);
  if (first == advice_.candidates.end() || !(first->detection_mean.mean < one.detection_mean.mean))
    return "";
  return std::format(
      "With {} there is none either. The rest is a margin for longer silences: it lowers a "
      "cautious estimate from {} to {} {}.",
      name_of(*first, &one), rates_.number(*first->estimate), rates_.number(*one.estimate),
      rates_.period());
}

// A record cannot prove what a rare limit needs, but its reader has to plan with some figure.
std::string AdviceWriter::assumed_need(const Candidate& one) const {
  if (advice_.standing == Verdict::met || !one.survives_s || advice_.seen || advice_.outage_offer ||
      (!is_above_limit(one.monthly.mean) && !is_above_limit(one.estimate)))
    return "";
  const double node_months = recorded_node_months(advice_);
  // A record that can prove the limit has the other end of the table for that.
  if (node_months <= 0 || advice_.other_end) return "";
  double allowed = HUGE_VAL;
  for (const scenario::Target& target : advice_.targets) {
    if (target.is_rate())
      allowed = std::min(allowed, target.most * monthly_per(target, advice_.nodes) * node_months);
  }
  constexpr double kRarest = 1e-12;
  const auto needed_s =
      extrapolated_s(advice_.origin.silences, one.interval, std::max(allowed, kRarest));
  if (!needed_s) return "";
  const bool is_timeout = one.detector == "fixed_timeout" && system_ == nullptr;
  const double shorter = *needed_s / outlasted_s(one);
  // The setting would do by this assumption, but the cautious estimate beside it says otherwise.
  if (shorter <= 1) return "";
  return std::format(
      "Assumed, not measured: if longer silences get rarer at the pace of this record, your limit "
      "needs {} about {}, or silences that are {} times shorter.",
      is_timeout ? "a timeout of" : "a setting that outlasts silences of", silence_text(*needed_s),
      report::rounded_up(shorter));
}

}  // namespace flatline::study
