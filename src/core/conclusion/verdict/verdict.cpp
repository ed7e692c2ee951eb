#include "conclusion/verdict/verdict.hpp"

#include <algorithm>

namespace flatline::conclusion {

std::string_view name_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::met:
      return "met";
    case Verdict::undecided:
      return "undecided";
    case Verdict::beyond_evidence:
      return "beyond_evidence";
    case Verdict::missed:
      break;
  }
  return "missed";
}

Judgement worse_of(const Judgement& a, const Judgement& b) {
  Judgement out = b.rank() > a.rank() ? b : a;
  out.recurring = std::max(a.recurring, b.recurring);
  return out;
}

}  // namespace flatline::conclusion
