// Caches the further simulations of a conclusion in the results folder. The file begins with a
// digest of all inputs, and then has the values in the order of their fields.
#include "conclusion/trials/findings.hpp"

#include <bit>
#include <iomanip>
#include <sstream>
#include <tuple>
#include <type_traits>
#include <utility>

#include "build_info.hpp"
#include "results/caches.hpp"
#include "results/edition.hpp"
#include "results/sha256.hpp"
#include "results/store.hpp"

namespace flatline::conclusion {
namespace {

constexpr const char* kFindingsFile = ".flatline-findings";
// Raise it when the fields change, so that no build reads what another has written.
constexpr int kFindingsFormat = 4;

// Structured bindings name the fields, so that a new field cannot be forgotten.
auto fields_of(Estimate& all) {
  auto& [mean, lo, hi] = all;
  return std::tie(mean, lo, hi);
}
auto fields_of(Headroom& all) {
  auto& [asked, obstacle, factor, faults, groups, trips, one_offs, limit, unchanged] = all;
  return std::tie(asked, obstacle, factor, faults, groups, trips, one_offs, limit, unchanged);
}
auto fields_of(Stress& all) {
  auto& [condition, group, round_trip] = all;
  return std::tie(condition, group, round_trip);
}
auto fields_of(HeadroomChoice& all) {
  auto& [headroom, setting, hardest, rivals, picks, tried] = all;
  return std::tie(headroom, setting, hardest, rivals, picks, tried);
}
auto fields_of(GroupRate& all) {
  auto& [names, monthly, is_too_slow] = all;
  return std::tie(names, monthly, is_too_slow);
}
auto fields_of(Incident& all) {
  auto& [faults, per_second, nodes, has_all_nodes] = all;
  return std::tie(faults, per_second, nodes, has_all_nodes);
}
auto fields_of(Margin& all) {
  auto& [fault, aspect, factor, end] = all;
  return std::tie(fault, aspect, factor, end);
}
auto fields_of(Unlisted& all) {
  auto& [name, set, numbers, label, axes, headroom] = all;
  return std::tie(name, set, numbers, label, axes, headroom);
}
auto fields_of(FoundValue& all) {
  auto& [named, beside, time_s, messages, rate] = all;
  return std::tie(named, beside, time_s, messages, rate);
}
auto fields_of(UnlistedValues& all) {
  auto& [between, safer] = all;
  return std::tie(between, safer);
}
auto fields_of(scenario::Costs& all) {
  auto& [false_alarm, is_of_cluster, crashes] = all;
  return std::tie(false_alarm.ns, is_of_cluster, crashes);
}
auto fields_of(LostTime& all) {
  auto& [to_crashes, to_alarms, unseen, with_headroom] = all;
  return std::tie(to_crashes, to_alarms, unseen, with_headroom);
}
auto fields_of(Weighing& all) {
  auto& [false_alarm_s, is_of_cluster, crashes, headroom, counted_singly] = all;
  return std::tie(false_alarm_s, is_of_cluster, crashes, headroom, counted_singly);
}
auto fields_of(Findings& all) {
  auto& [headroom, worse_rates, groups, incident, margins, unlisted, current_rows, costs] = all;
  return std::tie(headroom, worse_rates, groups, incident, margins, unlisted, current_rows, costs);
}
template <typename First, typename Second>
auto fields_of(std::pair<First, Second>& all) {
  return std::tie(all.first, all.second);
}

// Passes values to a stream or takes them from it, so that one list of fields serves both ways.
class Archive {
 public:
  Archive(std::stringstream& text, bool reads) : text_(text), reads_(reads) {}

  void pass(std::string& text) {
    reads_ ? void(text_ >> std::quoted(text)) : void(text_ << std::quoted(text) << ' ');
  }
  void pass(double& number) { number = std::bit_cast<double>(word(std::bit_cast<Word>(number))); }
  template <typename Value>
  void pass(std::optional<Value>& value) {
    if (word(value.has_value() ? 1 : 0) != 0) pass(value ? *value : value.emplace());
  }
  template <typename Value>
  void pass(std::vector<Value>& values) {
    values.resize(word(values.size()));
    for (Value& value : values) pass(value);
  }
  template <typename Value>
  void pass(Value& value) {
    if constexpr (std::is_class_v<Value>) {
      std::apply([this](auto&... fields) { (this->pass(fields), ...); }, fields_of(value));
    } else {
      value = static_cast<Value>(word(static_cast<Word>(value)));
    }
  }

 private:
  using Word = std::uint64_t;
  Word word(Word value) {
    reads_ ? void(text_ >> value) : void(text_ << value << ' ');
    return text_ ? value : 0;
  }

  std::stringstream& text_;
  bool reads_;
};

}  // namespace

std::string input_digest(const MeasuredTable& table, Question question) {
  const std::string& folder = table.folder;
  const sweep::Plan& plan = *table.plan;
  std::stringstream text;
  // The findings name settings by their place among the rows, and somebody may have edited those.
  results::Sha256 tables;
  for (const char* name : {"/cells.csv", "/mistakes.csv"})
    std::ignore = results::read_pieces(folder + name, [&](auto piece) { tables.update(piece); });
  text << kFindingsFormat << ' ' << tables.hex() << ' ' << plan.sha256(FLATLINE_VERSION) << ' '
       << results::kEdition << ' ' << plan.base.down_to.value_or("") << ' ';
  Archive archive(text, false);
  archive.pass(question.headroom);
  archive.pass(question.prefer);
  archive.pass(question.costs);
  for (scenario::Target& target : question.targets) {
    archive.pass(target.measure);
    archive.pass(target.most);
    archive.pass(target.state);
  }
  return results::sha256_hex(text.str()) + "\n";
}

KeptFindings::KeptFindings(const MeasuredTable& table, const Question& question) {
  if (question.depth < Depth::shown_choice || table.folder.empty() || !table.plan) return;
  stored_ = results::read_cache(table.folder, kFindingsFile);
  if (stored_.empty()) return;
  input_digest_ = input_digest(table, question);
  if (!stored_.starts_with(input_digest_)) return;
  std::stringstream text(stored_.substr(input_digest_.size()));
  Findings& all = *this;
  Archive(text, true).pass(all);
  if (!text) all = {};
}

void KeptFindings::keep(const MeasuredTable& table, const Question& question) {
  const bool has_values = unlisted && (unlisted->between || unlisted->safer);
  if (table.folder.empty() || !(headroom || margins || has_values || current_rows || costs)) return;
  if (input_digest_.empty()) input_digest_ = input_digest(table, question);
  std::stringstream text;
  text << input_digest_;
  Archive(text, false).pass(static_cast<Findings&>(*this));
  if (text.str() != stored_) results::write_cache(table.folder, kFindingsFile, text.str());
}

}  // namespace flatline::conclusion
