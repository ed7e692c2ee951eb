// Shortens an answer of `tune` or `check` until it fits one screen.

#include <algorithm>

#include "base/words.hpp"
#include "tune/output/advice_words.hpp"

namespace flatline::study {

bool fit_screen(report::ChartPage& page, const std::vector<std::string>& spare,
                const std::vector<std::string>& remarks, std::ptrdiff_t most_words) {
  // One line is left for the hint at --why, and one for the prompt.
  constexpr std::ptrdiff_t kLines = 22, kMostRemarks = 3;
  std::ptrdiff_t remarked = 0;
  for (const std::string& remark : remarks)
    remarked += std::ranges::count(report::wrapped(remark, 0), '\n');
  std::vector<std::string> all = page.summary;
  all.insert(all.end(), page.closing.begin(), page.closing.end());
  const auto fits = [&] {
    const std::string text = report::plain_text(page);
    return std::ranges::count(text, '\n') + std::min(remarked, kMostRemarks) <= kLines &&
           word_count(text) <= most_words;
  };
  report::TextSection moved{"More on this answer", {}, false};
  for (const std::string& sentence : spare) {
    if (fits()) break;
    if (std::erase(page.summary, sentence) + std::erase(page.closing, sentence) > 0)
      moved.paragraphs.push_back(sentence);
  }
  std::ranges::stable_sort(moved.paragraphs, {}, [&](const std::string& one) {
    return std::ranges::find(all, one) - all.begin();
  });
  if (!moved.paragraphs.empty()) page.sections.insert(page.sections.begin(), std::move(moved));
  return fits();
}

}  // namespace flatline::study
