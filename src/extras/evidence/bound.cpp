#include "evidence/bound.hpp"

#include <cmath>

#include "base/months.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "build_info.hpp"
#include "conclusion/verdict/limit.hpp"
#include "evidence/numbers_json.hpp"
#include "qos/intervals.hpp"
#include "report/text/verdict_words.hpp"

namespace flatline::study {
namespace {

using Json = nlohmann::ordered_json;

std::string nodes_said(double nodes) {
  return readable_count(nodes) + (nodes == 1 ? " node" : " nodes");
}

std::string extent_said(const Extent& extent) {
  return long_time(extent.time.seconds()) + " on " + nodes_said(extent.nodes);
}

// What one would like to claim, and whether the count allows it.
struct Wish {
  std::string text;
  double per_second = 0;  ///< Of a node.
};

using conclusion::Verdict;

const char* verdict_name(Verdict standing) {
  if (standing == Verdict::met) return "held";
  return standing == Verdict::missed ? "broken" : "cannot_tell";
}

// What a count of events proves.
class Proof {
 public:
  explicit Proof(const BoundRequest& request)
      : request_(request), count_(conclusion::plain_count(request.seen)) {}

  /// Expected in so much time of a node.
  [[nodiscard]] qos::Estimate expected(double node_seconds) const {
    const double watched = request_.watched.node_seconds();
    return {count_.expected / watched * node_seconds, count_.bounds.lo / watched * node_seconds,
            count_.bounds.hi / watched * node_seconds};
  }

  [[nodiscard]] Wish wish() const {
    if (!request_.at_most) return {"one per node per month", 1 / kMonth};
    const scenario::Target& target = *request_.at_most;
    const std::string count = plain_number(target.most);
    if (!target.of_cluster()) return {count + " per node per month", target.most / kMonth};
    return {count + " a week on " + nodes_said(request_.watched.nodes),
            target.most / kWeek / request_.watched.nodes};
  }
  [[nodiscard]] Verdict verdict(const Wish& wish) const {
    return hold(count_, allowed(wish), conclusion::Bar::proof);
  }
  /// How many the wish allows in the time that was watched.
  [[nodiscard]] double allowed(const Wish& wish) const {
    return wish.per_second * request_.watched.node_seconds();
  }

  /// How long these nodes have to be watched without a false alarm to claim it; infinite for zero.
  [[nodiscard]] double wanted_s(const Wish& wish) const {
    return conclusion::plain_count(0).bounds.hi / wish.per_second / request_.watched.nodes;
  }
  /// How long they have to be watched in all to claim it if false alarms stay as rare as they were.
  /// Nothing if that takes more than a thousand times as long. REQUIRES: some were seen.
  [[nodiscard]] std::optional<double> enough_s(const Wish& wish) const {
    constexpr std::int64_t kLongest = 1000;
    const double of_each = allowed(wish) / static_cast<double>(request_.seen);
    const auto proves = [&](std::int64_t seen) {
      return hold(conclusion::plain_count(seen), of_each * static_cast<double>(seen), conclusion::Bar::proof) ==
             Verdict::met;
    };
    std::int64_t few = request_.seen, enough = request_.seen * kLongest;
    if (!proves(enough)) return std::nullopt;
    while (enough - few > 1) {
      const std::int64_t middle = few + (enough - few) / 2;
      (proves(middle) ? enough : few) = middle;
    }
    return request_.watched.time.seconds() * static_cast<double>(enough) /
           static_cast<double>(request_.seen);
  }

 private:
  const BoundRequest& request_;
  conclusion::Count count_;
};

// "at most 45", "7.3 (2 to 19)".
std::string amount(const qos::Estimate& e) {
  if (*e.mean == 0) return "at most " + report::rounded_up(*e.hi);
  return report::rounded(*e.mean) + " (" + report::rounded(*e.lo) + " to " + report::rounded_up(*e.hi) + ")";
}

std::string percent(double share) {
  return readable_percent(share);
}

// Of seeing none where `expected` are expected.
std::string chance_said(const qos::Estimate& expected) {
  constexpr double kSure = 0.99;
  const double least = std::exp(-*expected.hi), most = std::exp(-*expected.lo);
  if (least < 1 - kSure && most > kSure)
    return "This cannot tell whether there will be any at all.";
  if (percent(least) == percent(most)) return "The chance of none at all is " + percent(most) + ".";
  if (most >= 1) return "With a chance of at least " + percent(least) + " there is none at all.";
  return "The chance of none at all is " + percent(least) + " to " + percent(most) + ".";
}

// Why a count that is neither low nor high enough decides nothing, and what would.
std::string undecided_said(const Proof& proof, const BoundRequest& request, const Wish& wish) {
  // As many as are allowed are not more.
  constexpr double kRounding = 1 + 1e-9;
  const double allowed = proof.allowed(wish);
  const auto seen = static_cast<double>(request.seen);
  const std::string counted =
      readable_count(seen) + (request.seen == 1 ? " was" : " were") + " seen where " +
      report::rounded(allowed) + (report::rounded(allowed) == "1" ? " is" : " are") + " allowed";
  // Who has seen more than that needs other settings, not patience.
  if (seen > allowed * kRounding)
    return counted + "; only a longer time will tell whether that was chance.";
  const std::optional<double> enough = proof.enough_s(wish);
  if (!enough) return counted + ", and only a much longer time will tell.";
  return counted + ". If they stay as rare, " + report::watched_for(request.watched.nodes, *enough) +
         " in all will prove it.";
}

std::string wish_said(const Proof& proof, const BoundRequest& request) {
  const Wish wish = proof.wish();
  const std::string claim = "At most " + wish.text;
  const Verdict verdict = proof.verdict(wish);
  if (verdict == Verdict::met) return claim + ": held, that may be claimed.";
  if (verdict == Verdict::missed) return claim + ": broken, there are certainly more.";
  const double wanted = proof.wanted_s(wish);
  if (!std::isfinite(wanted)) {
    return claim +
           ": cannot tell. No count can prove that there is never one; expected a rate above 0.";
  }
  if (request.seen > 0) return claim + ": cannot tell. " + undecided_said(proof, request, wish);
  return (request.at_most ? claim + ": cannot tell. To claim it"
                          : "To claim at most " + wish.text) +
         ", watch " + report::watched_for(request.watched.nodes, wanted) + " in all without a false alarm.";
}

std::vector<std::string> sentences_of(const BoundRequest& request, const Proof& proof) {
  const std::string seen = request.seen == 0
                               ? "No false alarm"
                               : readable_count(static_cast<double>(request.seen)) +
                                     (request.seen == 1 ? " false alarm" : " false alarms");
  std::vector<std::string> out{seen + " in " + extent_said(request.watched) +
                               ": you can be 95 % sure that a node has " +
                               amount(proof.expected(kMonth)) + " a month."};
  if (request.watched.nodes > 1) {
    out.push_back("  On all " + nodes_said(request.watched.nodes) + " together that is " +
                  amount(proof.expected(kWeek * request.watched.nodes)) + " a week.");
  }
  if (request.claim) {
    const qos::Estimate expected = proof.expected(request.claim->node_seconds());
    out.push_back("  In " + extent_said(*request.claim) + " expect " + amount(expected) + ". " +
                  chance_said(expected));
  }
  out.push_back(wish_said(proof, request));
  out.push_back(
      "This assumes that nodes make false alarms independently of each other. Count false alarms "
      "with one common cause, such as a stalled monitor, as one.");
  return out;
}

// None seen is no zero.
Json told_json(qos::Estimate e) {
  if (e.mean == 0.0) e.mean.reset();
  return interval_json(e);
}

Json claim_json(const Extent& claim, const qos::Estimate& expected) {
  return {{"nodes", claim.nodes},
          {"time_s", claim.time.seconds()},
          {"expected", told_json(expected)},
          {"chance_of_none", {{"lo", std::exp(-*expected.hi)}, {"hi", std::exp(-*expected.lo)}}}};
}

std::string json_of(const BoundRequest& request, const Proof& proof,
                    const std::vector<std::string>& sentences) {
  Json out{
      {"seen", request.seen},
      {"nodes", request.watched.nodes},
      {"node_time_s", request.watched.node_seconds()},
      {"false_alarms_per_node_month", told_json(proof.expected(kMonth))},
      {"false_alarms_per_cluster_week", told_json(proof.expected(kWeek * request.watched.nodes))}};
  out["claim"] = request.claim
                     ? claim_json(*request.claim, proof.expected(request.claim->node_seconds()))
                     : Json(nullptr);
  const Wish wish = proof.wish();
  out["at_most"] = {{"target", request.at_most ? request.at_most->text : wish.text},
                    {"verdict", verdict_name(proof.verdict(wish))},
                    {"may_be_claimed", proof.verdict(wish) == Verdict::met},
                    {"watch_without_any_s", number_json(proof.wanted_s(wish))}};
  out["sentences"] = sentences;
  return out.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

results::Table rows_of(const BoundRequest& request, const Proof& proof) {
  results::Table table{{"what", "node_time_s", "expected", "expected_lo", "expected_hi"}, {}};
  const auto add = [&](const std::string& what, double node_seconds) {
    const qos::Estimate e = proof.expected(node_seconds);
    table.rows.push_back({what, node_seconds, *e.mean, *e.lo, *e.hi});
  };
  add("node_month", kMonth);
  add("cluster_week", kWeek * request.watched.nodes);
  if (request.claim) add("claim", request.claim->node_seconds());
  return table;
}

}  // namespace

Result<Extent> parse_extent(std::string_view text) {
  const Problem shape{{},
                      0,
                      {},
                      "\"" + std::string(text) + "\" is no number of nodes and a time",
                      "one such as \"1000 nodes, 30d\"",
                      {}};
  const std::string plain = plain_blanks(text);
  // "30 days on 1,000 nodes" is what the answer says.
  if (const std::size_t on = plain.find(" on "); on != std::string::npos)
    return parse_extent(plain.substr(on + 4) + "," + plain.substr(0, on));
  // "1000 nodes, 30d", "1,000 nodes for 30 days", "1000,30d"
  std::size_t end = plain.find("node"), next = end;
  if (end == std::string::npos) {
    end = plain.find(',');
    next = end;
  } else {
    next += plain.compare(end, 5, "nodes") == 0 ? 5U : 4U;
  }
  if (end == std::string::npos) return shape;
  std::string period = plain_blanks(std::string_view(plain).substr(next));
  for (const std::string_view between : {",", "for ", "over "}) {
    if (period.starts_with(between)) period.erase(0, between.size());
  }
  const auto count = parse_typed_count(std::string_view(plain).substr(0, end));
  if (!count.ok() || count.value() == 0 || period.empty()) return shape;
  const auto time = parse_duration(period);
  if (!time.ok()) return time.problems();
  if (time.value().ns == 0) return shape;
  return Extent{static_cast<double>(count.value()), time.value()};
}

report::Answer bound(const BoundRequest& request) {
  const Proof proof(request);
  report::Answer answer;
  answer.page.kind = "flatline bound";
  answer.page.title = "What " + extent_said(request.watched) + " prove";
  answer.page.summary = sentences_of(request, proof);
  answer.page.version = FLATLINE_VERSION;
  answer.rows = rows_of(request, proof);
  answer.json = json_of(request, proof, answer.page.summary);
  answer.targets_met = !request.at_most || proof.verdict(proof.wish()) == Verdict::met;
  return answer;
}

}  // namespace flatline::study
