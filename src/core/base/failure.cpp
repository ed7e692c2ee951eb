#include "base/failure.hpp"

namespace flatline {

void fail(int code, const Problems& problems) {
  std::string text = text_of(problems);
  if (!text.empty()) text.pop_back();
  throw Failure{code, text};
}

void fail(int code, const std::string& message) {
  throw Failure{code, message};
}

}  // namespace flatline
