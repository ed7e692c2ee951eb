#pragma once
// Laws that the scenario reader has checked: here they cannot fail.

#include <utility>

#include "flatline/base/check.hpp"
#include "flatline/random/distribution.hpp"

namespace flatline::world {

inline random::Sampler compiled(const random::Distribution& law) {
  auto sampler = random::compile(law);
  FLATLINE_CHECK(sampler.ok(), "the scenario reader has checked this law");
  return std::move(sampler).value();
}

}  // namespace flatline::world
