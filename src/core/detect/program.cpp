// Registers a placeholder detector for each outside program that --program names.
#include "detect/program.hpp"

#include <list>
#include <mutex>
#include <stdexcept>
#include <utility>

#include "detect/entry.hpp"

namespace flatline::detect {
namespace {

constexpr double kLargestSetting = 1e15;

struct Program {
  std::string label;
  Entry entry = {};
  OpenAnswers open = {};
};

// Threads read scenarios, and so name programs, at the same time.
struct Programs {
  std::mutex mutex;
  std::list<Program> all;
};

Programs& programs() {
  static Programs known;
  return known;
}

Program* find_program(const DetectorInfo& info) {
  if (info.name != kProgram) return nullptr;
  const std::lock_guard lock(programs().mutex);
  for (Program& program : programs().all) {
    if (&program.entry.info == &info) return &program;
  }
  return nullptr;
}

void describe(Program& program) {
  Entry& entry = program.entry;
  entry.info.name = kProgram;
  entry.info.summary = "A detector of your own. --program names the command that runs it.";
  entry.info.source = "docs/guide/own-detector.md";
  entry.info.has_level = false;
  entry.parameters = {
      Parameter::number("setting", "The number that the program gets as its setting.")
          .dial()
          .rule()
          .from(-kLargestSetting)
          .to(kLargestSetting)
          .by_default(0.0),
      Parameter::window("How many heartbeats it gets to learn before anything counts.").from(0)};
  for (const Parameter& parameter : entry.parameters)
    entry.info.parameters.push_back(parameter.info);
  entry.make = [&program](const Order& order) {
    std::vector<double> settings;
    settings.reserve(order.settings.size());
    for (const Setting& setting : order.settings)
      settings.push_back(number_of(order.entry.info, setting));
    const auto open = [&program] {
      if (!program.open) throw std::runtime_error(missing_program(program.entry.info));
      return program.open();
    };
    return std::make_unique<GivenFamily>(std::move(settings), order.reader(0).count("window"),
                                         open);
  };
}

}  // namespace

const DetectorInfo& program_named(const std::string& label) {
  const std::lock_guard lock(programs().mutex);
  for (const Program& program : programs().all) {
    if (program.label == label) return program.entry.info;
  }
  Program& program = programs().all.emplace_back(Program{label});
  describe(program);
  return program.entry.info;
}

const Entry* program_entry(const DetectorInfo& info) {
  const Program* const program = find_program(info);
  return program == nullptr ? nullptr : &program->entry;
}

const std::string& label_of(const DetectorInfo& info) {
  return find_program(info)->label;
}

double number_of(const DetectorInfo& info, const Setting& setting) {
  return SettingReader(info, setting).number("setting");
}

std::string missing_program(const DetectorInfo& info) {
  const std::string& label = label_of(info);
  return "the detector \"" + label +
         "\" is a program, and no file can start one; expected --program '" + label +
         "=COMMAND', which run, sweep, replay, figure and verify take";
}

void keep_answers(const DetectorInfo& info, OpenAnswers open) {
  find_program(info)->open = std::move(open);
}

bool has_to_be_asked(const DetectorInfo& info) {
  const Program* const program = find_program(info);
  return program != nullptr && !program->open;
}

}  // namespace flatline::detect
