// Lays out the words of a conclusion for a terminal. An empty place takes no line.

#include "base/layout.hpp"
#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "report/text/conclusion_words.hpp"
#include "report/text/table_fitting.hpp"

namespace flatline::report {
namespace {

std::string summary_lines(const std::string& text, std::size_t width) {
  std::string out;
  if (text.empty()) return out;
  for (const std::string& line : layout::lines_of(text, width)) out += line + "\n";
  return out;
}

// Each remark begins a line.
std::string remark_lines(const Sentences& remarks, std::size_t width) {
  std::string out;
  for (const std::string& one : remarks.all) out += summary_lines(one, width);
  return out;
}

std::string answer_lines(const Conclusion& c, const ConclusionWords& words, std::size_t width,
                         const std::optional<Earlier>& earlier) {
  return summary_lines(earlier ? earlier_sentences(c, *earlier) : "", width) +
         summary_lines(words.headline + ".", width) + remark_lines(words.answer, width);
}

}  // namespace

void fit_screen(const Conclusion& c, ConclusionWords& words) {
  constexpr std::ptrdiff_t kMostWords = 150, kOfLastLines = 8;
  if (words.minor.empty()) return;
  const PageTable rows = short_table(c, 0);
  std::ptrdiff_t count =
      kOfLastLines + word_count(words.headline) + word_count(words.step) + word_count(rows.note);
  if (!rows.rows.empty())
    count += word_count(fitted_table(on_single_lines(rows, layout::kUsualWidth), TableKind::summary,
                                     layout::kUsualWidth));
  for (const Sentences* place : {&words.answer, &words.room, &words.cautions})
    count += word_count(place->text());
  for (; count > kMostWords && !words.minor.empty(); words.minor.pop_back()) {
    count -= word_count(words.minor.back());
    std::erase(words.cautions.all, words.minor.back());
    words.details.all.insert(words.details.all.begin(), words.minor.back());
  }
}

std::string screen_lead(const Conclusion& c, std::size_t width,
                        const std::optional<Earlier>& earlier) {
  // If no listed setting is proved, a value on the curves may still change the answer.
  const bool is_final = is_proved(c) || c.grid.facts.is_run;
  return is_final ? answer_lines(c, words_of(c), width, earlier) : "";
}

std::string screen_text(const Conclusion& c, std::size_t width,
                        const std::optional<Earlier>& earlier) {
  const ConclusionWords words = words_of(c);
  const PageTable rows = short_table(c, 0, earlier);
  std::string out = answer_lines(c, words, width, earlier) + remark_lines(words.room, width);
  if (!rows.rows.empty())
    out += "\n" + fitted_table(on_single_lines(rows, width), TableKind::summary, width) +
           summary_lines(rows.note, width) + "\n";
  return out + remark_lines(words.cautions, width) + summary_lines(words.step, width);
}

std::string details_text(const Conclusion& c, std::size_t width) {
  const ConclusionWords words = words_of(c);
  const Source& source = c.input.source;
  std::string out = summary_lines(words.figures.text(), width);
  for (const std::string& sentence : words.details.all) out += summary_lines(sentence, width);
  // A replay and a product bring texts that no user wrote.
  for (const auto& [lead, text] :
       {std::pair("The question: ", source.why), std::pair("Expected: ", source.expect)}) {
    if (!text.empty() && !source.replayed && !c.input.survives)
      out += summary_lines(lead + text, width);
  }
  return out + summary_lines((source.name.empty() ? "" : source.name + ": ") +
                                 joined(words.facts, ", ") + ".",
                             width);
}

}  // namespace flatline::report
