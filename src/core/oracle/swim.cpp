#include "oracle/swim.hpp"

#include <cmath>

namespace flatline::oracle {

double swim_false_alarms(double arrives, int helpers) {
  const double there_and_back = arrives * arrives;
  return (1 - there_and_back) * std::pow(1 - there_and_back * there_and_back, helpers);
}

}  // namespace flatline::oracle
