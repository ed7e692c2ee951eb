#include "conclusion/choice/alternatives.hpp"

#include "conclusion/choice/set_arguments.hpp"

namespace flatline::conclusion {

Alternatives alternatives_of(const Conclusion& c) {
  Alternatives out{.shortlist = shortlist_of(c),
                   .contenders = contenders_of(c),
                   .comparison = compare_detectors(c),
                   .gap = c.choice.is_by_costs ? std::nullopt : gap_beside_choice(c)};
  for (ShortRow& row : out.shortlist) row.set = set_arguments_of(c, row.at);
  for (Contender& one : out.contenders) one.set = set_arguments_of(c, one.best);
  return out;
}

}  // namespace flatline::conclusion
