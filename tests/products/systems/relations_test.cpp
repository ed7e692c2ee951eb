#include "flatline/systems/layers.hpp"
#include "support/catch.hpp"

TEST_CASE("the built-in relations are valid and name only known products") {
  for (const flatline::Problem& problem : flatline::systems::problems_of_relations())
    FAIL_CHECK(problem.file << ":" << problem.line << ": " << problem.message);
  SUCCEED();
}
