// The events of a run, one row each and in the order of time. docs/reference/RESULTS.md has the
// columns.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "base/text.hpp"
#include "story/story.hpp"
#include "story/words.hpp"

namespace flatline::story {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 11> kEventColumns{
    "time_s", "event", "node", "by", "label", "state", "cause", "cell", "after_s", "a", "b"};

std::string json_text(const Json& value) {
  return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

// With the digits of mistakes.csv.
std::string listed_time(Duration time) {
  return format_number(time.seconds(), 12);
}

// The start or the end of a fault, of a leadership or of a suspicion.
struct Event {
  // At one instant, faults come first, and then leaders.
  enum class Of : std::uint8_t { fault, leader, suspicion };
  SimInstant at{};
  Of of = Of::fault;
  std::uint32_t index = 0;  // of the track, of the setting, or in the sorted suspicions
  std::uint32_t part = 0;   // of the leadership in its setting, or the history of the track
  bool is_end = false;
  auto operator<=>(const Event&) const = default;
};

class EventWriter {
 public:
  EventWriter(const Retelling& retelling, bool is_json)
      : retelling_(retelling), is_json_(is_json), order_(retelling.events.size()) {
    const world::Cluster& cluster = retelling.scenario().world.cluster;
    for (std::uint32_t node = 0; node < cluster.size(); ++node)
      nodes_.push_back(field(cluster.name({node})));
    for (const Setting& setting : retelling.settings) {
      const sweep::World& world = retelling.worlds[setting.world];
      labels_.push_back(field(label_of(retelling, setting)));
      cells_.push_back(std::to_string(world.first_cell + setting.cell));
    }
    for (std::size_t i = 0; i < order_.size(); ++i) order_[i] = &retelling.events[i];
    std::sort(order_.begin(), order_.end(), [](const StorySuspicion* a, const StorySuspicion* b) {
      return is_listed_before(*a, *b);
    });
  }

  [[nodiscard]] std::vector<Event> events() const {
    std::vector<Event> all;
    const auto add = [&](Event event, SimInstant end) {
      if (event.at >= retelling_.from && event.at < retelling_.to) all.push_back(event);
      if (end >= retelling_.from && end < retelling_.to)
        all.push_back({end, event.of, event.index, event.part, true});
    };
    for (std::uint32_t h = 0; h < retelling_.histories(); ++h) {
      const std::vector<world::FaultTrack>& tracks = retelling_.faults(h).tracks();
      for (std::uint32_t t = 0; t < tracks.size(); ++t) {
        if (!retelling_.shows(tracks[t])) continue;
        for (const world::Occurrence& one : tracks[t].occurrences)
          add({one.start, Event::Of::fault, t, h}, one.end);
      }
    }
    for (std::uint32_t s = 0; s < retelling_.settings.size(); ++s) {
      const std::vector<sim::Leadership>& leaders = retelling_.settings[s].leaders;
      for (std::uint32_t l = 0; l < leaders.size(); ++l) {
        // Who was elected in the warm-up leads from the start.
        if (leaders[l].end.ns >= 0 && retelling_.shows(leaders[l].node))
          add({std::max(leaders[l].start, SimInstant{}), Event::Of::leader, s, l}, leaders[l].end);
      }
    }
    for (std::uint32_t i = 0; i < order_.size(); ++i) {
      const sim::Suspicion& one = order_[i]->suspicion;
      add({one.start, Event::Of::suspicion, i}, one.is_taken_back ? one.end : SimInstant::never());
    }
    std::sort(all.begin(), all.end());
    return all;
  }

  void append_row(const Event& event, std::string& out) const {
    Fields fields{listed_time({event.at.ns})};
    if (event.of == Event::Of::fault) {
      fill_fault(event, fields);
    } else if (event.of == Event::Of::leader) {
      fields[1] = word(event.is_end ? "leader_end" : "leader");
      fields[2] = nodes_[retelling_.settings[event.index].leaders[event.part].node.value];
      fields[4] = labels_[event.index];
      fields[7] = cells_[event.index];
    } else {
      fill_suspicion(event, fields);
    }
    for (std::size_t c = 0; c < fields.size(); ++c) {
      if (c > 0) out += ',';
      if (is_json_) out.append(c == 0 ? "{\"" : "\"").append(kEventColumns[c]).append("\":");
      out += is_json_ && fields[c].empty() ? "null" : fields[c];
    }
    if (is_json_) out += '}';
  }

 private:
  using Fields = std::array<std::string, kEventColumns.size()>;

  [[nodiscard]] std::string field(const std::string& text) const {
    return is_json_ ? json_text(text) : results::csv_field(text);
  }
  [[nodiscard]] std::string word(std::string_view text) const {
    return is_json_ ? "\"" + std::string(text) + "\"" : std::string(text);
  }

  void fill_fault(const Event& event, Fields& fields) const {
    const world::FaultTrack& track = retelling_.faults(event.part).tracks()[event.index];
    // Worlds with faults of their own are teams, which have one setting each.
    if (retelling_.histories() > 1)
      std::tie(fields[4], fields[7]) = std::tie(labels_[event.part], cells_[event.part]);
    const bool is_crash = track.kind == world::FaultKind::crash;
    fields[1] = word(is_crash       ? (event.is_end ? "recover" : "crash")
                     : event.is_end ? "fault_end"
                                    : "fault_begin");
    fields[6] = word(facts_of_kind(track.kind).key);
    if (track.node) fields[2] = nodes_[track.node->value];
    if (track.sides == nullptr) return;
    const std::vector<NodeId>&b = track.sides->b, a = track.struck();
    if (a.size() == 1 || b.size() == 1) fields[2] = nodes_[(a.size() == 1 ? a : b).front().value];
    fields[9] = field(format_nodes(retelling_.scenario(), a));
    fields[10] = field(format_nodes(retelling_.scenario(), b));
  }

  void fill_suspicion(const Event& event, Fields& fields) const {
    const StorySuspicion& one = *order_[event.index];
    const sim::Suspicion& suspicion = one.suspicion;
    fields[1] = word(event.is_end                    ? "trust"
                     : one.state == State::suspected ? "suspect"
                     : one.state < State::replaced   ? "dead"
                                                     : "acted");
    fields[2] = nodes_[suspicion.node.value];
    fields[3] = nodes_[suspicion.by.value];
    fields[4] = labels_[one.setting];
    fields[5] = word(name_of(one.state));
    if (!event.is_end)
      fields[6] = word(suspicion.merit == sim::Merit::right ? "crash" : name_of(suspicion.cause));
    fields[7] = cells_[one.setting];
    if (one.fault != SimInstant::never()) fields[8] = listed_time(event.at - one.fault);
  }

  const Retelling& retelling_;
  bool is_json_;
  std::vector<const StorySuspicion*> order_;
  std::vector<std::string> nodes_, labels_, cells_;  // as fields
};

// The document up to its list of events.
std::string json_opening(const Retelling& retelling, const report::Story& story) {
  Json settings = Json::array(), chapters = Json::array();
  for (std::size_t s = 0; s < story.settings.size(); ++s) {
    const Setting& one = retelling.settings[s];
    settings.push_back({{"cell", retelling.worlds[one.world].first_cell + one.cell},
                        {"label", label_of(retelling, one)},
                        {"setting", story.settings[s]}});
  }
  for (const report::Chapter& chapter : story.chapters) {
    Json rows = Json::array();
    for (const report::Chapter::Row& row : chapter.rows)
      rows.push_back({{"name", row.name}, {"cells", row.cells}});
    chapters.push_back({{"time", chapter.time.empty() ? Json() : Json(chapter.time)},
                        {"what", chapter.heading},
                        {"rows", rows}});
  }
  const Duration to = retelling.scenario().duration;
  return "{\"simulated\":" + json_text(story.simulated) +
         ",\n\"from_s\":" + listed_time(retelling.request.from) +
         ",\"to_s\":" + listed_time(std::min(to, retelling.request.to.value_or(to))) +
         ",\n\"settings\":" + json_text(settings) + ",\n\"story\":" + json_text(chapters) +
         ",\n\"notes\":" + json_text(story.notes) + ",\n\"events\":";
}

}  // namespace

void write_events(const Retelling& retelling, const report::Story& story, EventFormat format,
                  const std::function<void(std::string_view)>& write) {
  constexpr std::size_t kPiece = 1 << 16;
  const bool is_document = format == EventFormat::json;
  std::string out = is_document ? json_opening(retelling, story) : "";
  if (!retelling.has_all_events) return write(out + "null}\n");
  if (is_document) out += "[";
  for (std::size_t c = 0; format == EventFormat::csv && c < kEventColumns.size(); ++c)
    out.append(kEventColumns[c]) += c + 1 < kEventColumns.size() ? ',' : '\n';
  const EventWriter writer(retelling, format != EventFormat::csv);
  const char* separator = "\n";
  for (const Event& event : writer.events()) {
    if (is_document) out += std::exchange(separator, ",\n");
    writer.append_row(event, out);
    if (!is_document) out += '\n';
    if (out.size() < kPiece) continue;
    write(out);
    out.clear();
  }
  write(is_document ? out + "\n]}\n" : out);
}

}  // namespace flatline::story
