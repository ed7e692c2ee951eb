#pragma once
// The vector instructions that blocks of draws and samples are computed with.

#include "base/instruction_set.hpp"

namespace flatline::random {

using lanes::available_instruction_sets;
using lanes::instruction_set;
using lanes::instruction_set_named;
using lanes::InstructionSet;
using lanes::name_of;
using lanes::use_instruction_set;

}  // namespace flatline::random
