// Picks a step from a ladder, which is a list of settings in the order of their wait. A longer wait
// makes fewer false alarms but detects crashes later. So the Picker searches for the first step
// that waits long enough, and falls back to the last quick step if that step is too slow.

#include "tune/products/choosing.hpp"

#include <algorithm>

#include "recordings/regular_alarms.hpp"
#include "sweep/dial.hpp"
#include "tune/settings/setting_rules.hpp"

namespace flatline::study {
namespace {

// The number of round values over which a setting grows tenfold, and about fourfold.
constexpr std::size_t kTenfold = 14, kFourfold = 8;

class Picker {
 public:
  Picker(const TuneRequest& request, const Question& question, SettingEvaluator& evaluator,
         Ladder& ladder)
      : request_(request), question_(question), evaluator_(evaluator), ladder_(ladder) {}

  Pick pick() {
    Pick out = choose();
    out.outlasting = outlasting();
    return out;
  }

  // Long waits are the slowest to estimate, and cannot be chosen if they are too slow anyway.
  std::size_t pick_only() {
    if (asks(false) && asks(true) && evaluator_.basis() == Basis::assumed) {
      const std::size_t slow =
          first_where(0, size(), ladder_.start, [&](std::size_t i) { return !is_quick(i); });
      wants_other_end_ = false;
      if (slow > 0 && slow < size() && !waits_long_enough(slow - 1)) return last_quick(slow).chosen;
    }
    return choose().chosen;
  }

 private:
  Pick choose() {
    const bool has_wish = request_.has_wish();
    // A longer wait does not help if no answer ever comes in time.
    const std::size_t far = std::min(size() - 1, ladder_.start + 2 * kTenfold);
    if (evaluator_.never_trusts(id(ladder_.start)) && evaluator_.never_trusts(id(far)))
      return {ladder_.start};
    // No step is known to spare an alarm, so only a silence or a time limit moves the setting.
    // Nor is it advice to wait out the silences that all senders of a recording share.
    const bool is_shared = !has_wish && evaluator_.basis() == Basis::recording &&
                           request_.record->shared_alarms(evaluator_.tried(id(ladder_.start))) > 0;
    const bool is_timer = has_regular_alarms_ && evaluator_.basis() == Basis::count &&
                          remaining(highest()) >= remaining(ladder_.start);
    if (evaluator_.unexplained() || is_shared || is_timer) {
      const std::size_t wanted = first_surviving(ladder_.start);
      return is_quick(wanted) ? Pick{wanted} : last_quick(wanted);
    }
    if (!has_wish && evaluator_.node_months())
      return {past_broken(std::max({lowest(), worth_it(), past_broken(ladder_.start)}))};
    const std::size_t least = lowest();
    const std::size_t from = stays() ? std::max(least, past_broken(ladder_.start)) : least;
    std::size_t wanted = past_broken(first_long_enough(from));
    if (!is_quick(wanted)) return last_quick(wanted);
    if (request_.costs) wanted = least_loss(wanted);
    if (wants_margin(wanted)) wanted = with_margin(wanted);
    const bool is_held_up = wanted == least && least > 0 &&
                            evaluator_.basis() == Basis::recording && !ladder_.is_given &&
                            waits_long_enough(least - 1);
    return {wanted, {}, is_held_up};
  }

  // The alarms that a step is chosen by. Regular ones may remain at any step, so Count::most cannot
  // tell the steps apart.
  double remaining(std::size_t i) {
    const conclusion::Count count = evaluator_.count(id(i));
    return has_regular_alarms_ ? count.expected : count.most;
  }

  std::optional<std::size_t> outlasting() {
    if (!evaluator_.has_lengths() || !(has_regular_alarms_ || evaluator_.unexplained()))
      return std::nullopt;
    const auto left = [&](std::size_t i) { return evaluator_.not_outlasted(id(i)); };
    const std::size_t top = farthest(highest());
    if (left(top) >= left(ladder_.start)) return std::nullopt;
    return first_where(ladder_.start, top, ladder_.start,
                       [&](std::size_t i) { return left(i) <= left(top); });
  }

  [[nodiscard]] SettingEvaluator::Id id(std::size_t i) const { return ladder_.steps[i]; }
  [[nodiscard]] std::size_t size() const { return ladder_.steps.size(); }
  [[nodiscard]] const std::optional<systems::System>& system(std::size_t i) const {
    return evaluator_.setting(id(i)).candidate.system;
  }
  [[nodiscard]] bool asks(bool for_rate) const {
    return std::ranges::any_of(request_.targets,
                               [&](const auto& target) { return target.is_rate() == for_rate; });
  }
  bool is_quick(std::size_t i) { return evaluator_.is_quick(id(i)); }
  bool is_broken(std::size_t i) { return evaluator_.is_broken(id(i)); }
  bool waits_long_enough(std::size_t i) {
    return evaluator_.survives_enough(id(i)) && evaluator_.is_quiet(id(i));
  }

  // The first step in [from, to) for which `holds` is true, or `to`. This is a galloping search
  // from `near`, because distant steps are slow to simulate. REQUIRES: `holds` is monotonic.
  template <typename Holds>
  std::size_t first_where(std::size_t from, std::size_t to, std::size_t near, Holds holds) {
    std::size_t at = std::clamp(near, from, std::max(from, to - 1));
    const std::size_t begin = from, end = to;
    for (std::size_t stride = 3; from < to; stride *= 2) {
      if (holds(at)) {
        to = at;
      } else {
        from = at + 1;
      }
      const bool is_bracketed = from > begin && to < end;
      at = is_bracketed ? (from + to) / 2
           : to == end  ? std::min(to - 1, at + stride)
                        : at - std::min(stride, at - from);
    }
    return to;
  }

  // Whether a current setting that meets the targets is kept. Assumed faults and a short record are
  // no reason to shorten it.
  [[nodiscard]] bool stays() const {
    if (request_.prefer || request_.costs) return false;
    const bool is_known = evaluator_.setting(id(ladder_.start)).candidate.is_now;
    if (ladder_.is_given) return is_known;
    return is_known || (request_.system && (evaluator_.basis() != Basis::recording || !asks(true) ||
                                            !evaluator_.can_prove()));
  }

  // The lowest step to choose, unless --within demands a lower one. A count says nothing about
  // quicker settings. An assumption must not undercut what vendors ship, and no step may undercut
  // the product's own silence, or the round trips that its vendors ask for.
  std::size_t lowest() {
    if (evaluator_.is_counted_today()) return ladder_.start;
    if (!request_.system) return 0;
    std::size_t out = 0;
    while (evaluator_.basis() == Basis::assumed && out < size() &&
           shipping_of(*system(out)) == Shipping::below)
      ++out;
    // The user has listed nothing that vendors ship.
    if (out == size()) return 0;
    const std::optional<double> least_s = wait_for_round_trips_s(request_);
    while (out + 1 < size() && is_shorter(*system(out), least_s)) ++out;
    // The conflict may be one of another setting, which no step mends.
    const auto passes = [&](std::size_t i) { return !fails_check(*system(i)); };
    if (!passes(out) && passes(size() - 1)) out = first_where(out + 1, size(), out + 1, passes);
    if (!request_.system->own_silence()) return out;
    return first_where(out, size() - 1, ladder_.start,
                       [&](std::size_t i) { return outlasts_own_silence(evaluator_, id(i)); });
  }

  // The highest step to try. An alarm that outlasts ten times today's wait needs another cure than
  // a timeout, unless --within allows so long a wait.
  std::size_t highest() {
    const std::size_t far = ladder_.start + kTenfold;
    // A scenario's faults may be of any length.
    if (!evaluator_.is_counted_today() || !request_.system || ladder_.is_given || far + 1 >= size())
      return size() - 1;
    if (!asks(false) || !is_quick(far)) return far;
    return first_where(far, size(), far, [&](std::size_t i) { return !is_quick(i); }) - 1;
  }

  // Where a search may still go if `top` misses the limit, and no time limit holds it back: to the
  // last row that the table would show, or to any length that the user has measured.
  [[nodiscard]] std::size_t farthest(std::size_t top) const {
    if (asks(false)) return top;
    return request_.seen && evaluator_.has_lengths() ? size() - 1
                                                     : std::min(size() - 1, top + kFourfold);
  }

  std::size_t first_surviving(std::size_t from) {
    return first_where(from, size() - 1, ladder_.start,
                       [&](std::size_t i) { return evaluator_.survives_enough(id(i)); });
  }

  std::size_t first_long_enough(std::size_t from) {
    from = first_surviving(from);
    if (!asks(true) || evaluator_.is_quiet(id(std::max(from, ladder_.start))))
      return first_where(from, std::max(from, ladder_.start), asks(true) ? ladder_.start : from,
                         [&](std::size_t i) { return evaluator_.is_quiet(id(i)); });
    std::size_t top = std::max(from, highest());
    const bool is_counted = evaluator_.is_counted_in_record();
    const auto may_do = [&](std::size_t i) {
      return is_counted ? !evaluator_.is_too_noisy(id(i)) : evaluator_.is_quiet(id(i));
    };
    if (!is_counted || evaluator_.can_prove()) {
      // A count is quick, so its search may go as far as the table does.
      const std::size_t last = is_counted ? farthest(top) : top;
      const std::size_t quiet = first_where(
          from, last + 1, ladder_.start, [&](std::size_t i) { return evaluator_.is_quiet(id(i)); });
      if (quiet <= last) return quiet;
    }
    if (const std::size_t far = farthest(top); far > top && !may_do(top)) {
      const std::size_t first = first_where(top + 1, far + 1, top + 1, may_do);
      if (first <= far && !is_counted) return first;
      if (first <= far) top = far;
    }
    if (!is_counted) return top;
    // Nothing can be proved. Take the first step that spares every alarm that a step can spare, and
    // that the tail estimate accepts.
    const double least = evaluator_.basis() == Basis::alarms ? remaining(top) : 0;
    const std::size_t first = first_where(from, top, ladder_.start, [&](std::size_t i) {
      constexpr double kNone = 1e-6;
      return remaining(i) <= least + kNone &&
             (least > 0 || evaluator_.seems_quiet(id(i)) || is_far_beyond_record(i));
    });
    if (least > 0 || evaluator_.seems_quiet(id(first))) return first;
    // A step that the estimate accepts is the better advice, as long as people would run it.
    const std::size_t end = std::min(top, first + kTenfold) + 1;
    const std::size_t quiet = first_where(
        first, end, first, [&](std::size_t i) { return evaluator_.seems_quiet(id(i)); });
    const bool is_usual =
        quiet < end && !(system(quiet) && shipping_of(*system(quiet)) == Shipping::above);
    return is_usual ? quiet : first;
  }

  // Leads away from a broken step if the user has no limit of their own on false alarms. The step
  // stays if a hundredfold wait is still broken.
  std::size_t past_broken(std::size_t from) {
    if (evaluator_.judges_alarms() || !is_broken(from)) return from;
    if (evaluator_.is_counted_today()) return std::max(from, worth_it());
    const std::size_t usual = first_default(from);
    // Steady loss that even a tenfold wait leaves at a tenth of its false alarms needs another
    // cure.
    if (const double lost = evaluator_.rate_of_steady_loss(id(usual));
        from == usual && lost > 0 && usual + kTenfold < size() && is_broken(usual + kTenfold) &&
        10 * evaluator_.rate_of_steady_loss(id(usual + kTenfold)) > lost)
      return from;
    const std::size_t end = std::min(size(), usual + 2 * kTenfold + 1);
    const std::size_t usable =
        first_where(from + 1, end, usual, [&](std::size_t i) { return !is_broken(i); });
    if (usable == end) return from;
    if (!is_quick(usable)) return usable;
    // A step that is barely usable is poor advice. Go on to the default, and to one false alarm a
    // month on each node, as far as the time limit and the vendors allow.
    const std::size_t least = std::max(usable, usual);
    std::size_t sound = first_where(least, end, least, [&](std::size_t i) {
      return evaluator_.monthly(id(i)).mean.value_or(0) <= 1;
    });
    if (sound == end) sound = least;
    const auto is_too_far = [&](std::size_t i) { return is_unshipped(i) || !is_quick(i); };
    return first_where(usable + 1, sound + 1, sound, is_too_far) - 1;
  }

  // The first step after `from` at which a setting is back at its default; `from` if there is none.
  [[nodiscard]] std::size_t first_default(std::size_t from) const {
    if (!system(from)) return from;
    const std::vector<std::string> turned = system(from)->turned();
    const std::vector<systems::Parameter> before = system(from)->parameters();
    for (std::size_t i = from + 1; i < size(); ++i) {
      const std::vector<systems::Parameter> now = system(i)->parameters();
      for (std::size_t p = 0; p < now.size(); ++p) {
        if (std::ranges::contains(turned, now[p].name) && now[p].value == now[p].usual &&
            before[p].value != before[p].usual)
          return i;
      }
    }
    return from;
  }

  // Whether only an assumption would lead above what vendors ship.
  [[nodiscard]] bool is_unshipped(std::size_t i) const {
    return evaluator_.basis() == Basis::assumed && !ladder_.is_given &&
           shipping_of(*system(i)) == Shipping::above;
  }

  // A tail that is extrapolated from minutes to a month gives timeouts that nobody would run. So an
  // estimate stops at ten times the longest silence, or at three times once the setting has reached
  // the highest value that vendors ship.
  bool is_far_beyond_record(std::size_t i) {
    constexpr double kFar = 10, kFarEnough = 3;
    const auto shipped = system(i) ? system(i)->shipped() : std::nullopt;
    const bool is_at_end =
        shipped && shipped->values.size() > 1 &&
        sweep::size_of(system(i)->dial_value()) >= sweep::size_of(shipped->values.back());
    const std::optional<Duration> longest = request_.record->longest_silence();
    if (!longest) return is_at_end;
    const std::optional<double> survives = evaluator_.tolerance(id(i)).survives_s();
    return !survives || *survives >= (is_at_end ? kFarEnough : kFar) * longest->seconds();
  }

  // Inserts those steps before `slow` that are quick enough, and gives the new place of `slow`.
  // REQUIRES: ladder_.between, and `slow` is the first step that is too slow.
  std::size_t add_finer_steps(std::size_t slow) {
    const auto at = [&](std::size_t i) {
      return ladder_.steps.begin() + static_cast<std::ptrdiff_t>(i);
    };
    is_refined_ = true;
    std::size_t added = 0;
    for (TrialSetting& setting :
         ladder_.between(evaluator_.setting(id(slow - 1)), evaluator_.setting(id(slow)))) {
      const SettingEvaluator::Id fine = evaluator_.add(std::move(setting));
      if (!std::ranges::contains(ladder_.steps, fine))
        ladder_.steps.insert(at(slow + added++), fine);
    }
    const std::size_t end = first_where(slow, slow + added, slow + added / 2,
                                        [&](std::size_t i) { return !is_quick(i); });
    // The table has no use for finer steps that are too slow.
    ladder_.steps.erase(at(end), at(slow + added));
    ladder_.start += ladder_.start >= slow ? end - slow : 0;
    return end;
  }

  // The first step after `chosen` that waits long enough. `wanted` may lie beyond it, as a default
  // that stays does.
  std::optional<std::size_t> other_end(std::size_t chosen, std::size_t wanted) {
    if (!wants_other_end_ || !waits_long_enough(wanted)) return std::nullopt;
    // A count says nothing about the false alarms of quicker settings.
    const bool is_blind = evaluator_.judges_alarms() && evaluator_.is_counted_today();
    const std::size_t from = std::min(wanted, std::max(chosen + 1, is_blind ? ladder_.start : 0));
    return first_where(from, wanted, from, [&](std::size_t i) { return waits_long_enough(i); });
  }

  // `wanted` is too slow, so this picks the longest wait that is quick enough.
  Pick last_quick(std::size_t wanted) {
    const auto is_slow = [&](std::size_t i) { return !is_quick(i); };
    std::size_t slow = first_where(0, wanted, std::min(wanted, ladder_.start), is_slow);
    if (slow == 0) {
      const std::size_t usable = first_where(
          0, wanted, 0, [&](std::size_t i) { return !evaluator_.figures(id(i)).always_suspects; });
      return {usable, waits_long_enough(usable) ? std::nullopt : other_end(usable, wanted), false,
              true};
    }
    if (!waits_long_enough(slow - 1) && ladder_.between) {
      const std::size_t from = slow;
      slow = add_finer_steps(from);
      wanted += slow - from;
      const std::size_t enough =
          first_where(from, slow, slow, [&](std::size_t i) { return waits_long_enough(i); });
      if (enough < slow) return {wants_margin(enough) ? with_margin(enough) : enough};
    }
    if (waits_long_enough(slow - 1)) return {slow - 1};
    Pick out{slow - 1, other_end(slow - 1, wanted)};
    // A longer wait that spares no alarm of the log is no gain.
    if (evaluator_.basis() == Basis::alarms && request_.survives.empty() &&
        out.chosen > ladder_.start && remaining(out.chosen) > 0)
      out.chosen = first_where(ladder_.start, out.chosen, out.chosen,
                               [&](std::size_t i) { return remaining(i) <= remaining(slow - 1); });
    return out;
  }

  // Whether to go on from a step that waits long enough, and use the time that the user allows.
  // That is the best margin against faults that no limit and no record covers.
  [[nodiscard]] bool wants_margin(std::size_t enough) const {
    if (request_.costs) return false;
    const bool has_end =
        ladder_.is_given || (evaluator_.basis() == Basis::assumed && request_.system->shipped());
    if (request_.prefer == Preference::quiet) return asks(false) || has_end;
    if (!asks(false)) return false;
    if (!request_.system && !evaluator_.can_prove()) return true;
    return !request_.prefer && !(stays() && enough == ladder_.start);
  }

  std::size_t with_margin(std::size_t from) {
    const auto is_too_much = [&](std::size_t i) {
      // Evidence may lead above what vendors ship, but a margin that nobody asked for does not.
      const bool is_unasked = !request_.prefer && !ladder_.is_given && system(i) &&
                              shipping_of(*system(i)) == Shipping::above;
      return is_unasked || is_unshipped(i) || !is_quick(i);
    };
    const std::size_t end = first_where(from + 1, size(), from + 1, is_too_much);
    // A longer wait that spares no alarm of the log is no gain.
    if (evaluator_.basis() == Basis::alarms)
      return first_where(from, end - 1, from,
                         [&](std::size_t i) { return remaining(i) <= remaining(end - 1); });
    if (!request_.prefer && question_.negligible && evaluator_.basis() != Basis::recording)
      return first_where(from, end - 1, from, [&](std::size_t i) {
        return question_.is_negligible(evaluator_.monthly(id(i)));
      });
    // A record shows what each further millisecond spares, so a round value is no reason to stop.
    const bool is_finer = evaluator_.basis() == Basis::recording && ladder_.between &&
                          end < size() && !is_refined_ && !is_quick(end);
    return (is_finer ? add_finer_steps(end) : end) - 1;
  }

  std::size_t least_loss(std::size_t from) {
    const auto loss = [&](std::size_t i) { return evaluator_.time_lost(id(i)); };
    std::size_t best = from;
    for (std::size_t i = from + 1; i < size() && is_quick(i); ++i) {
      if (loss(i) < loss(best)) best = i;
      // From here on, late detection alone costs more than the best step costs in total.
      Figures flawless = evaluator_.figures(id(i));
      flawless.monthly = {0, 0, 0};
      if (question_.rank(flawless) >= loss(best)) break;
    }
    return best;
  }

  // Picks a step when there are no targets. A wait four times as long, or the longest that vendors
  // ship, spares some alarms; the first step that spares nearly as many is taken. The setting stays
  // if there are few alarms, or if no step spares half of them.
  std::size_t worth_it() {
    constexpr double kNearlyAll = 0.9;
    std::size_t top =
        ladder_.is_given ? size() - 1 : std::min(size() - 1, ladder_.start + kFourfold);
    while (top + 1 < size() && system(top + 1) &&
           shipping_of(*system(top + 1)) != Shipping::above && system(top + 1)->shipped())
      ++top;
    // For a count without lengths the gain is only assumed, so stay within what vendors ship.
    while (evaluator_.basis() == Basis::count && !ladder_.is_given && top > ladder_.start &&
           system(top) && shipping_of(*system(top)) == Shipping::above &&
           system(top)->shipped()->values.size() > 1)
      --top;
    const auto left = [&](std::size_t i) { return evaluator_.count(id(i)).expected; };
    const double today = left(ladder_.start);
    const bool is_harmless =
        are_few(today, *evaluator_.node_months(), request_.nodes()) && !is_broken(ladder_.start);
    if (is_harmless || 2 * left(top) > today) return ladder_.start;
    const double enough = std::min(today / 2, today - kNearlyAll * (today - left(top)));
    return first_where(ladder_.start, top, ladder_.start + kFourfold / 2,
                       [&](std::size_t i) { return left(i) <= enough; });
  }

  const TuneRequest& request_;
  const Question& question_;
  SettingEvaluator& evaluator_;
  Ladder& ladder_;
  bool has_regular_alarms_ = has_regular_alarms(request_.record.get());
  bool is_refined_ = false;  // the ladder has its finer steps
  bool wants_other_end_ = true;
};

}  // namespace

std::size_t best_among(const std::vector<Candidate>& steps, const Question& question) {
  const auto shortfall = [](const Candidate& one) {
    return std::pair(one.standing, one.standing == Verdict::met ? 0 : one.monthly.mean.value_or(0));
  };
  const auto least = shortfall(*std::ranges::min_element(steps, {}, shortfall));
  std::vector<Figures> figures(steps.size());
  std::vector<std::size_t> places;
  std::vector<Question::Rival> rivals;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const Candidate& one = steps[i];
    if (shortfall(one) != least) continue;
    static_cast<MainFigures&>(figures[i]) = {one.detection_mean, one.detection_p99, one.monthly};
    figures[i].interval = one.interval;
    places.push_back(i);
    rivals.push_back({&figures[i], one.detector});
  }
  return places[question.best_of(rivals)];
}

bool outlasts_own_silence(SettingEvaluator& evaluator, SettingEvaluator::Id id) {
  const std::optional<systems::System>& system = evaluator.setting(id).candidate.system;
  const auto silence = system ? system->own_silence() : std::nullopt;
  // Makers measure such a silence from the last heartbeat, so the setting need only survive it at
  // most phases.
  return !silence || evaluator.tolerance(id).chance(silence->length.seconds()) < 0.5;
}

Pick pick(const TuneRequest& request, const Question& question, SettingEvaluator& evaluator,
          Ladder& ladder) {
  return Picker(request, question, evaluator, ladder).pick();
}

std::size_t pick_only(const TuneRequest& request, const Question& question,
                      SettingEvaluator& evaluator, Ladder& ladder) {
  return Picker(request, question, evaluator, ladder).pick_only();
}

}  // namespace flatline::study
