// What a new protocol takes: a struct, its shape, and its name in a list.

#include "helpers.hpp"
#include "scenario/shapes_scenario.hpp"
#include "scenario/watch.hpp"

namespace flatline::scenario::test {

struct Ring {
  std::vector<NodeId> nodes;
  Duration interval{};
  std::int64_t successors = 2;
  std::optional<Duration> patience;
};

}  // namespace flatline::scenario::test

namespace flatline {

template <>
inline constexpr auto kShape<scenario::test::Ring> = shape<scenario::test::Ring>(
    {"ring", "A ring", "Every node watches those behind it."},
    field("nodes", &scenario::test::Ring::nodes, "Who is in it.", key::required),
    field("interval", &scenario::test::Ring::interval, "Time between two heartbeats.",
          key::required, key::above(0), key::setting),
    field("successors", &scenario::test::Ring::successors, "So many watch each node.",
          key::from(1, 9), key::setting),
    field("patience", &scenario::test::Ring::patience, "Before it is said."));

}  // namespace flatline

using namespace flatline;
using namespace flatline::scenario;
using namespace flatline::scenario::test;

namespace {

using Some = std::variant<protocol::PushSettings, Ring>;
constexpr auto kSome = watch_of(std::type_identity<Some>());

struct Outcome {
  Some protocol;
  Problems problems;
};

Outcome watch(const std::string& text) {
  const Document document = document_of(R"({"nodes": {"worker": 3, "monitor": 1}})");
  const Document inner = document_of(text);
  Session session;
  Context context(document, session);
  Fields scenario(context, {&document.root(), ""}, kScenario);
  context.set_nodes(read_nodes(context, scenario));
  context.problems().clear();
  Outcome out;
  Fields fields(context, {&inner.root(), "/watch"}, kSome);
  read_protocol(fields, out.protocol);
  out.problems = context.problems();
  return out;
}

}  // namespace

TEST_CASE("a protocol is read and written by its rows") {
  const Outcome out = watch(R"({"ring": {"nodes": "worker", "interval": "2s", "successors": 3}})");
  INFO(text_of(out.problems));
  CHECK(out.problems.empty());
  const Ring* ring = std::get_if<Ring>(&out.protocol);
  REQUIRE(ring != nullptr);
  CHECK(ring->nodes.size() == 3);
  CHECK(ring->interval == seconds(2));
  CHECK(ring->successors == 3);
  const world::Cluster cluster({{"worker", 3}, {"monitor", 1}});
  CHECK(json_of(protocol_node({&cluster}, out.protocol)) ==
        R"({"ring":{"nodes":"worker","interval":"2s","successors":3}})");
}

TEST_CASE("what is wrong with a protocol is said where it stands") {
  const auto one = [](const std::string& text) {
    const Problems problems = watch(text).problems;
    INFO(text << "\n" << text_of(problems));
    REQUIRE(problems.size() == 1);
    return problems[0].pointer + ": " + problems[0].message;
  };
  CHECK(one(R"({"ring": {"nodes": "worker", "interval": "2s", "successors": 10}})") ==
        "/watch/ring/successors: the number 10 is too large");
  CHECK(one(R"({"ring": {"nodes": "worker"}})") == "/watch/ring: missing key \"interval\"");
  CHECK(one(R"({"rng": {}})") == "/watch/rng: unknown key \"rng\"");
  CHECK(one("{}") == "/watch: no protocol is named");
  CHECK(one(R"({"ring": {"nodes": "worker", "interval": "2s"},
                "push": {"from": "worker", "to": "monitor", "interval": "1s"}})") ==
        "/watch: the nodes watch by \"push\" and \"ring\"");
}
