#include "flatline/oracle/swim.hpp"

#include <cmath>

namespace flatline::oracle {

double swim_false_alarms(double arrives, int helpers) {
  const double there_and_back = arrives * arrives;
  return (1 - there_and_back) * std::pow(1 - there_and_back * there_and_back, helpers);
}

double swim_messages(double arrives, int helpers) {
  const double q = arrives;
  return 1 + q + (1 - q * q) * helpers * (1 + q + q * q + q * q * q);
}

double swim_periods_to_probe(std::uint32_t members) {
  const double others = members - 1.0;
  return 1 / (1 - std::pow(1 - 1 / others, others));
}

}  // namespace flatline::oracle
