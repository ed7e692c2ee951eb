#include "flatline/report/asked.hpp"

namespace flatline::report {

std::string_view name_of(Standing standing) {
  switch (standing) {
    case Standing::met:
      return "met";
    case Standing::undecided:
      return "undecided";
    case Standing::beyond_evidence:
      return "beyond_evidence";
    case Standing::missed:
      break;
  }
  return "missed";
}

}  // namespace flatline::report
