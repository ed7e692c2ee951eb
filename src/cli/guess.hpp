#pragma once
// What somebody meant who names a product, a file or a topic where a command is expected.

#include "cli/core/command.hpp"

namespace flatline::cli {

/// The command line as it was meant: "list systems" for "products". As it is if its first word is a
/// command. Throws Failure(kUsage) if several could be meant, with each of them ready to be copied.
Arguments with_command(const Arguments& arguments);

/// The arguments of `explain` with the kind of thing that was left out: "system kubernetes" for
/// "kubernetes". As they are if they begin with a kind. Throws Failure(kUsage) for a word that is
/// the name of nothing.
Arguments with_topic(const Arguments& arguments);

}  // namespace flatline::cli
