// Gives each product its files, its earlier files, its part of --set and its evidence.

#include <algorithm>
#include <format>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "check/gate.hpp"
#include "check/words.hpp"
#include "config/condition.hpp"
#include "config/reach.hpp"
#include "loading/input_file.hpp"
#include "tune/request/logged_cluster.hpp"
#include "tune/request/set_values.hpp"

namespace flatline::study {
namespace {

// Says what was looked for.
[[noreturn]] void refuse_as_foreign(const std::vector<ConfigFile>& files, const Survey& survey,
                                    const std::optional<systems::System>& product) {
  if (!survey.walked.unread.empty()) fail(kInvalid, survey.walked.unread.front().message);
  std::vector<std::string> names;
  names.reserve(files.size());
  for (const ConfigFile& file : files) names.push_back(file.name);
  const std::string where =
      joined(names, " and ") +
      (survey.walked.excluded.empty() ? "" : ", without what --exclude leaves out");
  if (!product)
    fail(kInvalid,
         where +
             ": the settings of all products were looked for, such as election-timeout and "
             "down-after-milliseconds, and none was found; expected the file that configures "
             "failure detection. With --system NAME flatline names what it looks for. For a "
             "product that flatline does not know, write interval= and timeout= into a file, and "
             "add --system heartbeat");
  const std::vector<config::Way> ways = product->ways();
  names = {product->dial().name};
  for (const config::Wanted& setting : product->wanted()) {
    if (setting.name != names.front()) names.push_back(setting.name);
  }
  const bool has_place = !ways.front().under.empty() && ways.front().under.front().size() > 1 &&
                         !ways.front().under.front().starts_with('*');
  const std::string place = has_place ? " in " + ways.front().under.front() : "";
  const std::string file = product->lines_to_paste({}).front().file;
  fail(kInvalid, where + ": no setting of " + product->name() + " was found; looked for " +
                     joined(names, " and ") + place + (file.empty() ? "" : "; expected " + file) +
                     ". To judge the defaults: flatline run " + product->name());
}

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
    const std::string key = loading::key_value(text, "--set").first;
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

// A file in any folder may show that the product has no use for a setting.
void doubt_disused(Survey& survey) {
  for (DetectedProduct& detected : survey.products) {
    for (Reading& reading : detected.readings) {
      if (!reading.texts) continue;
      const config::Disuse& disuse = reading.way.disuse;
      for (const config::Text& text : *reading.texts) {
        if (!config::holds_any(text, disuse.in) || config::holds_any(text, disuse.unless)) continue;
        const auto cause = config::cause_of_disuse(texts_with(survey.walked, disuse.keys), disuse);
        for (config::Block& block : reading.found.blocks) {
          if (cause && std::ranges::count(block.settings, text.file(), &config::Given::file) > 0)
            block.set(*cause);
        }
      }
    }
  }
}

std::optional<Survey> former_survey(const CheckRequest& request,
                                    const std::optional<systems::System>& product,
                                    std::vector<std::string>& notes) {
  if (request.against.empty()) return std::nullopt;
  try {
    Survey survey =
        survey_of(request.against, product, request.set, {request.exclude, request.files});
    doubt_disused(survey);
    if (survey.walked.has_words || !survey.walked.scenarios.empty()) return survey;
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
  const bool is_pair = to.products.empty() && to.walked.scenarios.empty() &&
                       std::ranges::none_of(request.files, is_folder) &&
                       std::ranges::none_of(request.against, is_folder);
  for (const DetectedProduct& detected : from.products) {
    for (const Reading& reading : detected.readings) {
      // A block that is gone watches nothing any more.
      const bool has_defaults = !reading.way.each && reading.way.syntax == config::Syntax::any;
      const config::Block& block = reading.found.blocks.front();
      const std::string place =
          reading.place_of(block.settings.empty() ? block.file : block.settings[0].file);
      const auto file = std::ranges::find(to.walked.files, place, &ReadFile::place);
      const DetectedProduct* const known = find_product(to, detected.product);
      const auto reads_it = [&](const Reading& one) {
        return !one.texts || std::ranges::any_of(*one.texts, [&](const config::Text& text) {
          return one.place_of(text.file()) == place;
        });
      };
      if (known != nullptr && (is_pair || std::ranges::any_of(known->readings, reads_it))) continue;
      if (!is_pair && (!has_defaults || file == to.walked.files.end())) continue;
      // What is switched off has no defaults either.
      if (is_pair ? !to.with_off.empty() : std::ranges::contains(to.with_off, place)) continue;
      if (known == nullptr) to.products.push_back({detected.product, {}});
      const auto at =
          static_cast<std::size_t>(find_product(to, detected.product) - to.products.data());
      to.products[at].readings.push_back(
          defaults_in(detected.product, is_pair ? files.front().name : file->name, place));
    }
  }
}

void add_former(const Survey& survey, bool goes_on, JudgedProduct& one) {
  const DetectedProduct* const detected = find_product(survey, one.now.product);
  if (detected == nullptr) return;
  try {
    one.before = configuration_of(*detected, one.request.set, goes_on);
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
  const auto is_empty = [](const TraceInput& file) { return loading::is_empty_file(file.path); };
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
  const SaidExtent extent{evidence.time, evidence.nodes, nodes_as_set(one.request.set)};
  one.record = std::make_shared<const Record>(observed, product, extent);
  const bool has_alarms = observed->kind() == trace::Kind::alarms;
  const bool names_dial = has_alarms && !observed->alarms().dials.empty();
  const auto written_by = [&](const systems::System& ran) {
    return names_dial ? std::make_shared<const Record>(observed, product, extent, std::vector{ran})
                      : one.record;
  };
  one.findings = findings_of(one.request, one.now, one.before, {written_by, has_alarms});
  const auto& advice = one.weakest().now.advice;
  if (!advice) return;
  one.record = advice->record;
  if (std::string note = note_on_size(*advice->system(), *one.record); !note.empty())
    one.now.notes.push_back(std::move(note));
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
  writers.reserve(all.files.size());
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
    AlarmInput alarm_input = all.alarms;
    alarm_input.system = own.product;
    // A controller manager logs both nodes and its lease. A standby logs no nodes.
    const bool reads_hosts = stands_beside(own.product) && own.product.like().empty();
    std::vector<TraceInput>& files = gate.products[p].request.evidence.files;
    files.clear();
    for (std::size_t f = 0; f < writers.size(); ++f) {
      const bool is_shared = is_host(writers[f])
                                 ? reads_hosts && writer_of(all.files[f], alarm_input, gate) == p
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
      std::format("The evidence counts for {} alone.{}", joined(with, " and "),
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

// Keeps the files of both versions, and says what was left out.
void take_files(const CheckRequest& request, Survey& now, std::optional<Survey>& before,
                Gate& gate) {
  gate.files = std::move(now.walked);
  if (before) gate.former_files = std::move(before->walked);
  for (UnreadFile& file : gate.files.unread)
    file.is_excused =
        before && !file.content.empty() &&
        std::ranges::count(gate.former_files->unread, file.content, &UnreadFile::content) > 0;
  if (!request.exclude.empty())
    gate.notes.push_back(gate.files.excluded.empty()
                             ? "--exclude matches no file."
                             : "Left out by --exclude: " + some_of(gate.files.excluded) + ".");
  constexpr std::size_t kMostOff = 3;
  for (std::size_t i = 0; i < now.off.size() && i < kMostOff; ++i) gate.notes.push_back(now.off[i]);
  if (now.off.size() > kMostOff)
    gate.notes.push_back(
        std::format("Further blocks that are switched off: {}.", now.off.size() - kMostOff));
  if (!now.unclaimed.empty() &&
      gate.files.files.size() + gate.files.scenarios.size() > now.unclaimed.size())
    gate.notes.push_back(std::format("No setting of {} was found in {}.",
                                     request.system ? request.system->name() : "a product",
                                     some_of(now.unclaimed)));
}

// Whether a value that its product refuses leaves something else to judge or to compare.
bool has_more_to_judge(const CheckRequest& request, const Survey& survey) {
  std::size_t blocks = 0;
  for (const DetectedProduct& detected : survey.products) {
    for (const Reading& reading : detected.readings) blocks += reading.found.blocks.size();
  }
  return std::ranges::any_of(request.files, is_folder) && (blocks > 1 || !request.against.empty());
}

// Whether a block has only defaults, in a file that does no more than mention the product.
bool is_only_mentioned(const JudgedProduct& product, const Setup& setup) {
  const config::Way& way = product.now.readings[setup.reading].way;
  const std::string& name = product.now.product.name();
  return setup.block.settings.empty() && setup.block.name.empty() && !way.each &&
         way.syntax == config::Syntax::any &&
         lower_case(setup.block.file).find(name.substr(0, name.find('-'))) == std::string::npos;
}

}  // namespace

std::string note_on_refused(const Failure& failure) {
  if (failure.code != kInvalid) fail(failure.code, failure.message);
  return "The new file is judged by itself, because the earlier one is refused: " +
         failure.message + ".";
}

void sum_up_folders(const CheckRequest& request, Gate& gate) {
  if (std::ranges::none_of(request.files, is_folder) || gate.products.empty()) return;
  std::size_t blocks = 0, unknown = 0;
  bool shows_use = request.system.has_value();
  for (const JudgedProduct& product : gate.products) {
    blocks += product.findings.size();
    for (const Finding& finding : product.findings) {
      if (!finding.now.advice && finding.promise != Promise::broken) ++unknown;
      shows_use = shows_use || product.before || !is_only_mentioned(product, *finding.now.setup);
    }
  }
  const std::size_t unread = gate.files.unread.size();
  if (unknown + unread > 0)
    gate.notes.insert(
        gate.notes.begin(),
        std::format(
            "Unknown: {} of {} of settings{}.", unknown,
            so_many(static_cast<std::int64_t>(blocks), "block"),
            unread > 0 ? ", and " + so_many(static_cast<std::int64_t>(unread), "file") : ""));
  if (shows_use) return;
  const Configuration& first = gate.products.front().now;
  const std::string& file = first.setups.front().block.file;
  gate.doubts.push_back({{Promise::cannot_tell,
                          std::format("no setting was found, and {0} only mentions {1}. To judge "
                                      "its defaults, add --system {1}.",
                                      file, first.product.name()),
                          file, 1}});
}

void judge_products(const CheckRequest& request, Gate& gate) {
  Survey now =
      survey_of(request.files, request.system, request.set, {request.exclude, request.files});
  doubt_disused(now);
  if (request.down_to && now.walked.scenarios.empty())
    fail(kUsage, "--down-to is for a scenario, and none is named; expected no --down-to");
  // If the new files have one product, the earlier files are read as that product's.
  const bool is_sole = now.products.size() == 1 && std::ranges::none_of(request.against, is_folder);
  std::optional<Survey> before =
      former_survey(request, is_sole ? now.products.front().product : request.system, gate.notes);
  gate.is_unchanged = before && are_equal(before->walked, now.walked);
  if (gate.is_unchanged) {
    before->products = now.products;
  } else if (before) {
    add_what_vanished(request, *before, now, request.files);
    add_what_vanished(request, now, *before, request.against);
  }
  if (now.products.empty() && now.off.empty() && now.walked.scenarios.empty() &&
      (!before || now.walked.unread.empty()))
    refuse_as_foreign(request.files, now, request.system);
  if (now.products.empty() && !(before ? before->products.empty() : now.off.empty()))
    gate.doubts.push_back(
        {{Promise::cannot_tell, "no setting is left to judge.", request.files.front().name, 1}});
  const bool goes_on = gate.is_unchanged || has_more_to_judge(request, now);
  for (const DetectedProduct& detected : now.products) {
    CheckRequest own = request;
    own.set = set_for(detected.product, now, request.set);
    own.is_explained = request.is_explained && now.products.size() == 1;
    Configuration configuration = configuration_of(detected, own.set, goes_on);
    gate.products.push_back({std::move(own), std::move(configuration)});
    if (before) add_former(*before, goes_on, gate.products.back());
  }
  take_files(request, now, before, gate);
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
