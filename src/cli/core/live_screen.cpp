#include "cli/core/live_screen.hpp"

#include <iostream>
#include <utility>

#include "cli/core/command.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "conclusion/two_sweeps.hpp"
#include "report/text/text.hpp"
#include "report/text/two_sweeps.hpp"
#include "story/story.hpp"

namespace flatline::cli {
namespace {

const char* words_for(conclusion::Step step) {
  switch (step) {
    case conclusion::Step::crashes:
      return "deciding an open verdict";
    case conclusion::Step::headroom:
      return "looking for headroom";
    case conclusion::Step::curves:
      return "measuring the curves";
    case conclusion::Step::margins:
      return "trying worse faults";
  }
  std::unreachable();
}

}  // namespace

LiveScreen::LiveScreen(View& view) : view_(view), own_meter_(view.quiet) {}

sweep::Control LiveScreen::control() {
  return {.jobs = view_.jobs,
          .stop = &interrupted(),
          .on_progress = [this](const sweep::Progress& progress) {
            if (is_in_step_) meter().advance(progress.done);
          }};
}

conclusion::Onlooker LiveScreen::onlooker(
    std::function<void(const conclusion::MeasuredTable&)> on_table) {
  conclusion::Onlooker out{
      .on_table =
          [this, use = std::move(on_table)](const conclusion::MeasuredTable& table) {
            is_in_step_ = false;
            finish();
            use(table);
          },
      .on_choice = [this](const conclusion::Conclusion& conclusion) { show_choice(conclusion); },
      .on_screen =
          [this](const conclusion::Conclusion& conclusion) {
            print_new_part(conclusion, report::screen_text);
          }};
  if (view_.quiet) return out;
  out.on_step = [this](conclusion::Step step, double share) {
    is_in_step_ = true;
    meter().enter(share, words_for(step));
  };
  return out;
}

// The story of a run stands before its choice.
void LiveScreen::show_choice(const conclusion::Conclusion& conclusion) {
  finish();
  if (!view_.last_sweep.empty()) {
    if (const auto before = conclusion::earlier_sweep(view_.last_sweep, control().silent()))
      view_.earlier = report::earlier_words(*before, conclusion);
  }
  view_.story = story::story_for_page(conclusion.input.folder, *conclusion.input.plan, conclusion,
                                      view_.jobs, &interrupted());
  if (!view_.prints_rows() && view_.story.is_of_run)
    print_as("table", report::story_text(view_.story, terminal_width(Stream::out)) + "\n");
  print_new_part(conclusion, report::screen_lead);
}

void LiveScreen::print_new_part(const conclusion::Conclusion& conclusion, TextOf text_of) {
  if (view_.prints_rows() || !is_terminal(Stream::out) || interrupted()) return;
  finish();
  if (!view_.width_of_choice) view_.width_of_choice = terminal_width(Stream::out);
  const std::string text = text_of(conclusion, *view_.width_of_choice, view_.earlier);
  print_as("table", text.substr(std::exchange(view_.printed, text.size())));
  std::cout.flush();
}

}  // namespace flatline::cli
