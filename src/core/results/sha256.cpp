#include "results/sha256.hpp"

#include <algorithm>
#include <cstring>

#include "sha256_blocks.hpp"

namespace flatline::results {

void Sha256::compress(const unsigned char* blocks, std::size_t count) {
  static const auto best = has_sha_instructions() ? compress_here : compress_anywhere;
  best(state_, blocks, count);
}

void Sha256::update(std::string_view bytes) {
  length_ += bytes.size();
  while (!bytes.empty()) {
    if (const std::size_t whole = bytes.size() / buffer_.size(); buffered_ == 0 && whole > 0) {
      compress(reinterpret_cast<const unsigned char*>(bytes.data()), whole);
      bytes.remove_prefix(whole * buffer_.size());
      continue;
    }
    const std::size_t take = std::min(bytes.size(), buffer_.size() - buffered_);
    std::memcpy(buffer_.data() + buffered_, bytes.data(), take);
    buffered_ += take;
    bytes.remove_prefix(take);
    if (buffered_ == buffer_.size()) {
      compress(buffer_.data(), 1);
      buffered_ = 0;
    }
  }
}

std::string Sha256::hex() const {
  // Padding (section 5.1.1): a one bit, zeros, and the length in bits in the last eight bytes of a
  // block.
  Sha256 last = *this;
  const std::uint64_t bits = length_ * 8;
  last.update(std::string_view("\x80", 1));
  while (last.buffered_ != 56) last.update(std::string_view("\0", 1));
  std::string tail;
  for (int shift = 56; shift >= 0; shift -= 8)
    tail.push_back(static_cast<char>(bits >> shift & 0xff));
  last.update(tail);
  static constexpr std::string_view kDigits = "0123456789abcdef";
  std::string out;
  for (const std::uint32_t word : last.state_) {
    for (int shift = 28; shift >= 0; shift -= 4) out.push_back(kDigits[word >> shift & 0xf]);
  }
  return out;
}

std::string sha256_hex(std::string_view bytes) {
  Sha256 sha;
  sha.update(bytes);
  return sha.hex();
}

bool is_sha256(std::string_view text) {
  return text.size() == 64 && text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

}  // namespace flatline::results
