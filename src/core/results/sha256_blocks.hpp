#pragma once
// Blocks of SHA-256 (FIPS 180-4, section 6.2.2), in two ways that give the same.

#include <array>
#include <cstddef>
#include <cstdint>

namespace flatline::results {

using Sha256State = std::array<std::uint32_t, 8>;

/// Takes blocks of 64 bytes into the state.
void compress_anywhere(Sha256State& state, const unsigned char* blocks, std::size_t count);
/// The same by instructions of the processor, if it has them.
void compress_here(Sha256State& state, const unsigned char* blocks, std::size_t count);
bool has_sha_instructions();

}  // namespace flatline::results
