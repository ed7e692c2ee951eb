#include "support/catch.hpp"
#include "systems/relation.hpp"
#include "systems/system.hpp"

namespace flatline::systems {

// relations_with() throws if a file has a problem.
TEST_CASE("the built-in relations are valid and name only known products") {
  const std::vector<Relation> all = relations_with(System::names());
  REQUIRE_FALSE(all.empty());
  for (const Relation& relation : all) {
    for (const Role& role : relation.roles) {
      for (const std::string& product : role.products) {
        CAPTURE(product);
        CHECK(System::find(product).ok());
      }
    }
  }
}

}  // namespace flatline::systems
