#pragma once
// Shows the progress of conclusion::answer(). A terminal gets each part of the summary as soon as
// it is known, because curves and margins take time.

#include <string>

#include "cli/core/output.hpp"
#include "cli/core/view.hpp"
#include "conclusion/onlooker.hpp"
#include "sweep/control.hpp"

namespace flatline::cli {

class LiveScreen {
 public:
  /// The view learns what has been printed, the story and the earlier sweep. It must outlive this.
  explicit LiveScreen(View& view);

  // Both are for answer(), and refer to this object.
  sweep::Control control();
  /// `on_table` gets the rows once they are final, with the progress line out of the way.
  conclusion::Onlooker onlooker(std::function<void(const conclusion::MeasuredTable&)> on_table =
                                    [](const auto&) {});

  /// Clears the progress line.
  void finish() { meter().finish(); }

 private:
  using TextOf = std::string (*)(const conclusion::Conclusion&, std::size_t width,
                                 const std::optional<report::Earlier>&);

  ProgressMeter& meter() { return view_.meter != nullptr ? *view_.meter : own_meter_; }
  void show_choice(const conclusion::Conclusion& conclusion);
  void print_new_part(const conclusion::Conclusion& conclusion, TextOf text_of);

  View& view_;
  ProgressMeter own_meter_;
  bool is_in_step_ = false;  // Work outside of a step has no part of the bar.
};

}  // namespace flatline::cli
