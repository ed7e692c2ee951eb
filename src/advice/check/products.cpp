// Gives each product its files, its earlier files, its part of --set and its evidence.

#include <fmt/format.h>

#include <algorithm>

#include "check/gate.hpp"
#include "check/words.hpp"
#include "flatline/base/holds.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/study/failure.hpp"
#include "flatline/study/input_file.hpp"
#include "flatline/study/load.hpp"
#include "tune/set_values.hpp"

namespace flatline::study {
namespace {

const DetectedProduct* find_product(const Survey& survey, const systems::System& product) {
  const auto found = std::ranges::find_if(survey.products, [&](const DetectedProduct& one) {
    return one.product.name() == product.name();
  });
  return found == survey.products.end() ? nullptr : &*found;
}

// A setting goes to the products that have it. "etcd.nodes=5" goes to one of them.
std::vector<std::string> set_for(const systems::System& product, const Survey& survey,
                                 const std::vector<std::string>& set) {
  std::vector<std::string> out;
  for (const std::string& text : set) {
    const std::string key = key_value(text, "--set").first;
    const auto has_it = [](const DetectedProduct& detected, const std::string& name) {
      return detected.product.has(name) || detected.readings.front().system.has(name);
    };
    const auto is_named = [&](const DetectedProduct& detected) {
      const std::string& name = detected.product.name();
      return key.starts_with(name + ".") && !has_it(detected, key) &&
             has_it(detected, key.substr(name.size() + 1));
    };
    const auto is_others = [&](const DetectedProduct& detected) {
      return has_it(detected, key) || is_named(detected);
    };
    const DetectedProduct& own = *find_product(survey, product);
    // "nodes" means the size of the cluster. It does not apply to a lease that is configured in the
    // cluster's files.
    if (key == "nodes" && stands_beside(own.product) && &own != &survey.products.front()) continue;
    if (is_named(own)) {
      out.push_back(text.substr(product.name().size() + 1));
    } else if (has_it(own, key) || std::ranges::none_of(survey.products, is_others)) {
      out.push_back(text);
    }
  }
  return out;
}

// An invalid earlier file is no error, because the change may be the one that repairs it.
std::string note_on_refused(const Failure& failure) {
  if (failure.code != kInvalid) fail(failure.code, failure.message);
  return "The new file is judged by itself, because the earlier one is refused: " +
         failure.message + ".";
}

std::optional<Survey> former_survey(const CheckRequest& request,
                                    const std::optional<systems::System>& product,
                                    std::vector<std::string>& notes) {
  if (request.against.empty()) return std::nullopt;
  try {
    Survey survey = survey_of(request.against, product, request.set);
    if (survey.walked.has_words) return survey;
    notes.emplace_back("The earlier file is empty, so the new one is judged by itself.");
  } catch (const Failure& failure) {
    notes.push_back(note_on_refused(failure));
  }
  return std::nullopt;
}

// A change may remove the last setting from a file, and with it every sign of the product. The file
// then counts with the product's defaults.
void add_what_vanished(const CheckRequest& request, const Survey& from, Survey& to,
                       const std::vector<ConfigFile>& files) {
  // Files that are compared directly may have different names.
  const bool is_pair = to.products.empty() && std::ranges::none_of(request.files, is_folder) &&
                       std::ranges::none_of(request.against, is_folder);
  for (const DetectedProduct& detected : from.products) {
    for (const Reading& reading : detected.readings) {
      // A block that is gone watches nothing any more.
      const bool has_defaults = !reading.way.each && reading.way.syntax == config::Syntax::any;
      const config::Block& block = reading.found.blocks.front();
      const std::string place =
          reading.place_of(block.settings.empty() ? block.file : block.settings[0].file);
      const auto file = std::ranges::find(to.walked.places, place);
      const DetectedProduct* const known = find_product(to, detected.product);
      const auto reads_it = [&](const Reading& one) {
        return !one.texts || std::ranges::any_of(*one.texts, [&](const config::Text& text) {
          return one.place_of(text.file()) == place;
        });
      };
      if (known != nullptr && (is_pair || std::ranges::any_of(known->readings, reads_it))) continue;
      if (!is_pair && (!has_defaults || file == to.walked.places.end())) continue;
      if (known == nullptr) to.products.push_back({detected.product, {}});
      const auto at =
          static_cast<std::size_t>(find_product(to, detected.product) - to.products.data());
      to.products[at].readings.push_back(defaults_in(
          detected.product,
          is_pair ? files.front().name
                  : to.walked.names[static_cast<std::size_t>(file - to.walked.places.begin())],
          place));
    }
  }
}

void add_former(const Survey& survey, JudgedProduct& one) {
  const DetectedProduct* const detected = find_product(survey, one.now.product);
  if (detected == nullptr) return;
  try {
    one.before = configuration_of(*detected, one.request.set);
    if (std::ranges::all_of(one.before->setups,
                            [](const Setup& setup) { return setup.block.settings.empty(); }))
      one.now.notes.push_back("The earlier file has no setting of " + one.now.product.name() +
                              ", so it counts with the defaults.");
  } catch (const Failure& failure) {
    one.now.notes.push_back(note_on_refused(failure));
  }
}

std::optional<std::int64_t> nodes_as_set(const std::vector<std::string>& set) {
  std::optional<std::int64_t> out;
  for (const std::string& value : values_set_for("nodes", set)) {
    if (const auto count = parse_typed_count(value); count.ok()) out = count.value();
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

// Lines that name a setting may be those of another block, so each block has its own doubts.
void judge_with_evidence(JudgedProduct& one) {
  const EvidenceInput& evidence = one.request.evidence;
  const systems::System& product = one.now.product;
  const std::shared_ptr<const Observed> observed = observed_evidence(evidence, product);
  const SaidExtent said{evidence.time, evidence.nodes, nodes_as_set(one.request.set)};
  one.record = std::make_shared<const Record>(observed, product, said);
  const bool has_alarms = observed->kind() == trace::Kind::alarms;
  const bool names_dial = has_alarms && !observed->alarms().dials.empty();
  const auto written_by = [&](const systems::System& ran) {
    return names_dial ? std::make_shared<const Record>(observed, product, said, std::vector{ran})
                      : one.record;
  };
  one.findings = findings_of(one.request, one.now, one.before, {written_by, has_alarms});
  if (const auto& advice = one.weakest().now.advice) one.record = advice->record;
}

// The index of the product that wrote the log; nothing if the file does not show that.
std::optional<std::size_t> writer_of(const TraceInput& file, const AlarmInput& input,
                                     const Gate& gate) {
  try {
    const Observed observed({file}, input);
    if (observed.kind() != trace::Kind::alarms || observed.alarms().product.empty())
      return std::nullopt;
    for (std::size_t p = 0; p < gate.products.size(); ++p) {
      if (observed.alarms().product == gate.products[p].now.product.name()) return p;
    }
    for (std::size_t p = 0; p < gate.products.size(); ++p) {
      if (!is_foreign(observed.alarms(), gate.products[p].now.product)) return p;
    }
  } catch (const Failure&) {
    // A quiet log can only be read for a given product.
  }
  return std::nullopt;
}

void share_evidence(const EvidenceInput& all, Gate& gate) {
  std::vector<std::optional<std::size_t>> writers;
  for (const TraceInput& file : all.files) writers.push_back(writer_of(file, all.alarms, gate));
  const auto is_host = [&](const std::optional<std::size_t>& one) {
    return one && !stands_beside(gate.products[*one].now.product);
  };
  const auto host = std::ranges::find_if(writers, is_host);
  const auto known =
      host != writers.end()
          ? host
          : std::ranges::find_if(writers, [](const auto& one) { return one.has_value(); });
  const std::size_t otherwise = known == writers.end() ? 0 : **known;
  for (std::size_t p = 0; p < gate.products.size(); ++p) {
    const Configuration& own = gate.products[p].now;
    AlarmInput told = all.alarms;
    told.system = own.product;
    // A controller manager logs both nodes and its lease. A standby logs no nodes.
    const bool reads_hosts = stands_beside(own.product) && own.product.like().empty();
    std::vector<TraceInput>& files = gate.products[p].request.evidence.files;
    files.clear();
    for (std::size_t f = 0; f < writers.size(); ++f) {
      const bool is_shared = is_host(writers[f])
                                 ? reads_hosts && writer_of(all.files[f], told, gate) == p
                                 : host != writers.end() && **host == p;
      if (writers[f].value_or(otherwise) == p || is_shared) files.push_back(all.files[f]);
    }
  }
  std::vector<std::string> with;
  for (JudgedProduct& one : gate.products) {
    if (one.request.evidence.files.empty()) {
      one.request.evidence = {};
    } else {
      with.push_back(one.now.product.name());
    }
  }
  gate.notes.push_back(
      fmt::format("The evidence counts for {} alone.{}", joined(with, " and "),
                  known == writers.end() ? " --system names another product." : ""));
}

// Rules are written for one product.
void choose_for_rules(Gate& gate) {
  auto chosen = std::ranges::find_if(gate.products, [](const JudgedProduct& one) {
    return !one.now.product.metrics().series.empty();
  });
  if (chosen == gate.products.end()) chosen = gate.products.begin();
  for (JudgedProduct& one : gate.products) {
    if (&one != &*chosen) one.request.on_product = nullptr;
  }
}

}  // namespace

void judge_products(const CheckRequest& request, Gate& gate) {
  Survey now = survey_of(request.files, request.system, request.set);
  // If the new files have one product, the earlier files are read as that product's.
  const bool is_sole = now.products.size() == 1 && std::ranges::none_of(request.against, is_folder);
  std::optional<Survey> before =
      former_survey(request, is_sole ? now.products.front().product : request.system, gate.notes);
  if (before) {
    add_what_vanished(request, *before, now, request.files);
    add_what_vanished(request, now, *before, request.against);
  }
  if (now.products.empty()) refuse_as_foreign(request.files, now, request.system);
  gate.unread = now.walked.unread;
  for (const DetectedProduct& detected : now.products) {
    CheckRequest own = request;
    own.set = set_for(detected.product, now, request.set);
    own.is_explained = request.is_explained && now.products.size() == 1;
    Configuration configuration = configuration_of(detected, own.set);
    gate.products.push_back({std::move(own), std::move(configuration)});
    if (before) add_former(*before, gate.products.back());
  }
  if (!now.unclaimed.empty() && now.walked.names.size() > now.unclaimed.size())
    gate.notes.push_back(fmt::format("No setting of {} was found in {}.",
                                     request.system ? request.system->name() : "a product",
                                     some_of(now.unclaimed)));
  if (gate.products.size() > 1 && !request.evidence.files.empty())
    share_evidence(request.evidence, gate);
  choose_for_rules(gate);
  for (JudgedProduct& one : gate.products) {
    if (one.request.evidence.files.empty()) {
      one.findings = findings_of(one.request, one.now, one.before, {});
    } else {
      judge_with_evidence(one);
    }
  }
}

}  // namespace flatline::study
