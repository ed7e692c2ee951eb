#include "flatline/world/recorded.hpp"

#include <utility>

#include "flatline/base/draws.hpp"

namespace flatline::world {

RecordReader::RecordReader(OrderedRecord record, const random::StreamFactory& streams,
                           const std::string& name)
    : record_(std::move(record)),
      places_(streams.stream(name)),
      length_(record_.length.ns),
      spacing_(record_.spacing.ns),
      size_(static_cast<std::int64_t>(record_.places->size())),
      phase_{
          static_cast<std::int64_t>(uniform_below(streams.stream(name + "/phase").bits(0),
                                                  static_cast<std::uint64_t>(record_.length.ns)))} {
}

inline void RecordReader::find_stretch(SimInstant t) {
  const std::int64_t length = record_.length.ns;
  const std::int64_t since = t.ns + phase_.ns;
  const std::int64_t number = since >= 0 ? length_.into(since) : ~length_.into(~since);
  begin_ = {number * length - phase_.ns};
  end_ = begin_ + record_.length;
  first_ = uniform_below(places_.bits(static_cast<std::uint64_t>(number)), record_.places->size());
}

void RecordReader::places_at(std::span<const SimInstant> instants, std::span<std::size_t> places) {
  const auto size = static_cast<std::int64_t>(record_.places->size());
  const Divisor spacing = spacing_;
  for (std::size_t i = 0; i < instants.size(); ++i) {
    const SimInstant t = instants[i];
    if (t < begin_ || t >= end_) find_stretch(t);
    std::int64_t place = static_cast<std::int64_t>(first_) + spacing.into((t - begin_).ns);
    if (place >= size) place -= size * size_.into(place);
    places[i] = static_cast<std::size_t>(place);
  }
}

std::size_t RecordReader::place_at(SimInstant t) {
  std::size_t place = 0;
  places_at({&t, 1}, {&place, 1});
  return place;
}

}  // namespace flatline::world
