// The answer of `check`: what it rests on, the verdict, the settings, and what to do next.

#include "flatline/check/check.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <nlohmann/json.hpp>

#include "build_info.hpp"
#include "check/finding.hpp"
#include "check/words.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/recordings/alarm_causes.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/input_file.hpp"
#include "flatline/study/product.hpp"
#include "flatline/study/verdict_words.hpp"

namespace flatline::study {
namespace {

using CheckJson = nlohmann::ordered_json;

const char* name_of(Promise promise) {
  constexpr std::array kNames{"held", "cannot_tell", "broken"};
  return kNames.at(static_cast<std::size_t>(promise));
}

// A setting with where its value is from.
struct Shown {
  std::string name, value, from;
  bool is_known = true;
};

std::vector<Shown> settings_of(const CheckRequest& request, const Setup& setup) {
  std::vector<Shown> out;
  for (const systems::Parameter& one : setup.system.parameters()) {
    if (const config::Given* given = setup.block.find(one.name)) {
      out.push_back(
          {one.name, setup.unknown.empty() ? one.asked : given->value,
           given->is_assumed ? "assumed" : given->file + ":" + std::to_string(given->line),
           !given->is_variable});
    } else if (is_set(request, one.name)) {
      out.push_back({one.name, one.asked, "--set"});
    } else if (one.is_setting || one.name == setup.system.dial().name) {
      out.push_back({one.name, one.value, "default"});
    }
  }
  return out;
}

CheckJson settings_json(const CheckRequest& request, const Setup& setup) {
  CheckJson out = CheckJson::object();
  for (const Shown& one : settings_of(request, setup))
    out[one.name] = one.is_known ? CheckJson(one.value) : CheckJson(nullptr);
  return out;
}

CheckJson finite(const std::optional<double>& value) {
  return value && std::isfinite(*value) ? CheckJson(*value) : CheckJson(nullptr);
}

CheckJson evidence_json(const Record& record, const Count& counted) {
  const AlarmExtent& extent = record.extent();
  const bool is_told = record.kind() != trace::Kind::alarms || counts_leaders(record) ||
                       tells_fates(record.observed().alarms());
  return {
      {"form", record.form()},
      {"record_s", extent.seconds},
      {"nodes", extent.knows_nodes ? CheckJson(extent.nodes) : CheckJson(nullptr)},
      {"false_alarms", is_told ? CheckJson(std::llround(counted.expected)) : CheckJson(nullptr)},
      {"at_most", std::llround(counted.most)},
      {"kind", trace::name_of(record.observed().kind())},
      {"files", record.observed().files().size()}};
}

class CheckAnswer {
 public:
  CheckAnswer(const CheckRequest& request, const Configuration& configuration,
              const std::optional<Record>& record, const std::vector<Finding>& findings)
      : request_(request),
        configuration_(configuration),
        record_(record),
        findings_(findings),
        weakest_(weakest_of(findings)),
        setup_(*weakest_.now.setup) {}

  Checked write() {
    const config::Given at = line_of(weakest_);
    Checked out{weakest_.promise, {}, sentence_of(request_, weakest_, record_), at.file, at.line};
    report::ChartPage& page = out.answer.page;
    page.kind = "flatline check";
    page.title = setup_.system.title();
    page.version = FLATLINE_VERSION;
    page.leads_with_answer = true;
    page.headline = 1;
    page.summary = {basis(), out.sentence};
    for (const std::string& figure : figures_of(request_, weakest_, record_))
      page.summary.push_back("  " + figure);
    if (record_) {
      for (std::string& doubt : sentences_on(record_->doubts()))
        page.summary.push_back(std::move(doubt));
    }
    for (std::string& note : notes()) page.summary.push_back(std::move(note));
    for (std::string& step : next_steps()) page.summary.push_back(std::move(step));
    report::PageTable& table = page.tables.emplace_back();
    table.columns = {"setting", "value", "from"};
    for (const Shown& one : settings_of(request_, setup_))
      table.rows.push_back({one.name, one.value, one.from});
    if (findings_.size() > 1) page.tables.push_back(blocks());
    out.answer.rows.columns = {"system", "block", "file", "line", "verdict"};
    for (const Finding& finding : findings_) {
      const config::Given own = line_of(finding);
      out.answer.rows.rows.push_back({configuration_.product.name(), finding.now.setup->block.name,
                                      own.file, std::int64_t{own.line},
                                      std::string(name_of(finding.promise))});
    }
    const CheckJson all = json(out);
    out.answer.json = all.dump(1, ' ', false, CheckJson::error_handler_t::replace) + "\n";
    out.answer.ndjson = all.dump(-1, ' ', false, CheckJson::error_handler_t::replace) + "\n";
    out.answer.targets_met = out.promise == Promise::held;
    return out;
  }

 private:
  [[nodiscard]] std::string basis() const {
    if (record_)
      return "False alarms are counted in " + record_->form() + ": " +
             (record_->extent().is_of_leader || !record_->extent().knows_nodes
                  ? long_time(record_->extent().seconds)
                  : watched_for(static_cast<double>(record_->extent().nodes),
                                record_->extent().seconds)) +
             ".";
    const bool knows_trouble = !configuration_.besides.empty() || has_own_pauses(setup_.system);
    return knows_trouble ? assumptions(setup_.system, configuration_.besides)
                         : std::string(kUsualTrouble);
  }

  [[nodiscard]] std::string misplaced_note() const {
    constexpr std::size_t kMostNamed = 4;
    std::vector<std::string> names = request_.evidence.misplaced;
    const bool is_one = names.size() == 1;
    if (names.size() > kMostNamed) {
      const std::size_t more = names.size() - (kMostNamed - 1);
      names.resize(kMostNamed);
      names.back() = std::to_string(more) + " more";
    }
    return "Taken as evidence, not as " +
           std::string(is_one ? "a configuration: " : "configurations: ") + joined(names, " and ") +
           ".";
  }

  [[nodiscard]] std::optional<AlarmCauses> causes() const {
    if (!record_ || record_->kind() != trace::Kind::alarms) return std::nullopt;
    return alarm_causes(record_->observed().alarms(), record_->observed().found().pauses);
  }

  // The command that finds a better setting, from the same evidence.
  [[nodiscard]] std::string tune_command() const {
    const systems::System& system = setup_.system;
    const bool takes_evidence =
        record_ && !request_.evidence.arguments.empty() &&
        (record_->kind() == trace::Kind::alarms || !system.dial().judge->of_team());
    if (!takes_evidence) return "flatline tune " + system.name();
    std::string out = "flatline tune " + request_.evidence.arguments + " --system " + system.name();
    // A log of alarms was written with the setting before the change.
    const Setup& ran = weakest_.before ? *weakest_.before->setup : setup_;
    for (const systems::Parameter& one : ran.system.parameters()) {
      if (one.name == system.dial().name) {
        if (record_->kind() == trace::Kind::alarms) out += " --now " + one.name + "=" + one.value;
      } else if (one.is_setting ? one.value != one.usual : is_set(request_, one.name)) {
        out += " --set " + one.name + "=" + one.value;
      }
    }
    return out;
  }

  [[nodiscard]] std::vector<std::string> notes() const {
    std::vector<std::string> out;
    std::vector<std::string> defaults;
    for (const Shown& one : settings_of(request_, setup_)) {
      if (one.from == "default") defaults.push_back(one.name);
    }
    const std::string release = setup_.system.release();
    if (!defaults.empty())
      out.push_back("Not in the file, so judged with the default" +
                    (release.empty() ? "" : " " + release) + ": " + joined(defaults, " and ") +
                    ".");
    for (const config::Given& given : setup_.block.settings) {
      if (given.is_assumed)
        out.push_back("The file does not say how many " + given.name + " there are, so " +
                      given.value + " are assumed; --set " + given.name + "=N gives the number.");
    }
    if (findings_.size() > 1)
      out.push_back("Of " + std::to_string(findings_.size()) + " blocks, this is the weakest.");
    const auto add = [&](const std::vector<std::string>& more) {
      for (const std::string& note : more) {
        if (std::count(out.begin(), out.end(), note) == 0) out.push_back(note);
      }
    };
    if (!request_.evidence.misplaced.empty()) out.push_back(misplaced_note());
    add(configuration_.notes);
    add(setup_.system.remarks());
    if (record_) add(record_->notes());
    return out;
  }

  [[nodiscard]] std::vector<std::string> next_steps() const {
    std::vector<std::string> out;
    if (weakest_.promise == Promise::broken) {
      if (request_.targets[weakest_.target].is_rate()) {
        out = causes().value_or(AlarmCauses{}).sentences;
        for (std::string& sentence : cure_of(setup_.system)) out.push_back(std::move(sentence));
      }
      out.push_back(record_ ? "To find a better setting, add the same targets to: " + tune_command()
                            : tune_command() +
                                  " with the same targets names a setting that meets them.");
    }
    if (record_) return out;
    const OwnRecord own = own_record(setup_.system);
    out.push_back("To judge by your own cluster, add --evidence " + own.file +
                  (own.command.empty() ? "." : ", made by: " + own.command));
    return out;
  }

  [[nodiscard]] report::PageTable blocks() const {
    report::PageTable table;
    const std::string& dial = setup_.system.dial().name;
    table.columns = {"block", "line", dial, "verdict"};
    for (const Finding& finding : findings_) {
      const config::Given at = line_of(finding);
      const CheckJson value = settings_json(request_, *finding.now.setup)[dial];
      if (&finding == &weakest_) table.marked.push_back(table.rows.size());
      table.rows.push_back({finding.now.setup->block.name, at.file + ":" + std::to_string(at.line),
                            value.is_string() ? value.get<std::string>() : "not known",
                            finding.is_excused ? "no worse" : name_of(finding.promise)});
    }
    return table;
  }

  [[nodiscard]] CheckJson targets_json(const Standings& standings) const {
    CheckJson out = CheckJson::array();
    for (std::size_t t = 0; t < standings.each.size(); ++t) {
      const scenario::Target& target = request_.targets[t];
      qos::Estimate figure = standings.simulated.asked[t];
      const bool is_counted = target.is_rate() && record_ && standings.counted;
      if (is_counted) {
        const double unit = target.most / record_->allowed(target);
        const Count& alarms = *standings.counted;
        figure = {alarms.most * unit, alarms.bounds.lo * unit, alarms.bounds.hi * unit};
      }
      out.push_back({{"target", target.text},
                     {"value", finite(figure.mean)},
                     {"lo", finite(figure.lo)},
                     {"hi", finite(figure.hi)},
                     {"standing", study::name_of(standings.each[t])},
                     {"rests_on", is_counted ? "counted" : "simulated"}});
      if (is_counted) out.back()["allowed"] = record_->allowed(target);
    }
    return out;
  }

  [[nodiscard]] CheckJson json(const Checked& checked) const {
    CheckJson out{{"system", configuration_.product.name()},
                  {"settings", settings_json(request_, setup_)},
                  {"verdict", name_of(checked.promise)},
                  {"sentence", checked.sentence},
                  {"file", checked.file},
                  {"line", checked.line},
                  {"block", setup_.block.name},
                  {"defaults", CheckJson::array()},
                  {"targets", targets_json(weakest_.now)}};
    for (const Shown& one : settings_of(request_, setup_)) {
      if (one.from == "default") out["defaults"].push_back(one.name);
    }
    if (setup_.system.name() != configuration_.product.name())
      out["judged_as"] = setup_.system.name();
    if (weakest_.before)
      out["before"] = {{"settings", settings_json(request_, *weakest_.before->setup)},
                       {"targets", targets_json(*weakest_.before)}};
    if (record_ && weakest_.now.counted)
      out["evidence"] = evidence_json(*record_, *weakest_.now.counted);
    out["doubts"] = record_ ? texts_of(record_->doubts()) : std::vector<std::string>{};
    if (const auto found = causes()) out["causes"] = CheckJson::parse(found->json);
    for (const Finding& finding : findings_) {
      const config::Given at = line_of(finding);
      out["blocks"].push_back({{"block", finding.now.setup->block.name},
                               {"file", at.file},
                               {"line", at.line},
                               {"settings", settings_json(request_, *finding.now.setup)},
                               {"verdict", name_of(finding.promise)}});
    }
    out["sentences"] = checked.answer.page.summary;
    return out;
  }

  const CheckRequest& request_;
  const Configuration& configuration_;
  const std::optional<Record>& record_;
  const std::vector<Finding>& findings_;
  const Finding& weakest_;
  const Setup& setup_;
};

// What cannot be read was no promise: the change may be the one that mends it.
std::optional<Configuration> former_configuration(const CheckRequest& request,
                                                  const std::optional<systems::System>& product,
                                                  std::vector<std::string>& notes) {
  if (request.against.empty()) return std::nullopt;
  if (are_blank(request.against)) {
    notes.emplace_back("The earlier file is empty, so the new one is judged by itself.");
    return std::nullopt;
  }
  try {
    Configuration out =
        configuration_of(request.against, product, request.set, product.has_value());
    if (std::all_of(out.setups.begin(), out.setups.end(),
                    [](const Setup& one) { return one.block.settings.empty(); }))
      notes.push_back("The earlier file has no setting of " + out.product.name() +
                      ", so it counts with the defaults.");
    return out;
  } catch (const Failure& failure) {
    if (failure.code != kInvalid) throw;
    notes.push_back("The new file is judged by itself, because the earlier one is refused: " +
                    failure.message + ".");
    return std::nullopt;
  }
}

// A change may take the last setting out of a file, and with it all that shows whose it is.
Configuration present_configuration(const CheckRequest& request) {
  try {
    return configuration_of(request.files, request.system, request.set);
  } catch (const Failure& failure) {
    if (failure.code != kInvalid || request.against.empty()) throw;
    std::optional<systems::System> product;
    try {
      product = configuration_of(request.against, request.system, request.set).product;
    } catch (const Failure&) {
      throw failure;
    }
    return configuration_of(request.files, product, request.set, true);
  }
}

std::optional<std::int64_t> nodes_as_set(const std::vector<std::string>& set) {
  constexpr std::string_view kNodes = "nodes=";
  std::optional<std::int64_t> out;
  for (const std::string& text : set) {
    const auto count =
        parse_typed_count(text.starts_with(kNodes) ? text.substr(kNodes.size()) : "");
    if (count.ok()) out = count.value();
  }
  return out;
}

std::shared_ptr<const Observed> observed_evidence(const EvidenceInput& input,
                                                  const systems::System& product) {
  const auto is_empty = [](const TraceInput& file) { return is_empty_file(file.path); };
  if (!input.time && std::all_of(input.files.begin(), input.files.end(), is_empty))
    fail(kInvalid,
         input.files.front().path +
             ": is empty; expected a log, or --in with the time in which there was no alarm");
  AlarmInput alarms = input.alarms;
  alarms.system = product;
  alarms.may_be_quiet = true;
  auto out = std::make_shared<const Observed>(input.files, alarms);
  // Another product's log would pass for a quiet month.
  if (out->kind() == trace::Kind::alarms && is_foreign(out->alarms(), product))
    fail(kInvalid, input.files.front().path + ": this is " + out->alarms().form +
                       "; expected one of " + product.name());
  return out;
}

}  // namespace

Checked check(const CheckRequest& request) {
  Configuration now = present_configuration(request);
  const std::optional<Configuration> before = former_configuration(request, now.product, now.notes);
  std::optional<Record> record;
  if (!request.evidence.files.empty())
    record.emplace(
        observed_evidence(request.evidence, now.product), now.product,
        SaidExtent{request.evidence.time, request.evidence.nodes, nodes_as_set(request.set)});
  const std::vector<Finding> findings = findings_of(request, now, before, record);
  return CheckAnswer(request, now, record, findings).write();
}

}  // namespace flatline::study
