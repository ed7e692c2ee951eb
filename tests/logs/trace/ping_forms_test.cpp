// Tests reading the output of ping in various languages and operating systems, on made-up samples.

#include <vector>

#include "logs/trace/files.hpp"
#include "trace/heartbeats/arrivals.hpp"

using flatline::Result;
using flatline::test::TemporaryFolder;
using flatline::test::write_plain;
namespace trace = flatline::trace;

namespace {

struct EchoesRead {
  std::vector<trace::Arrival> rows;
  trace::TraceFacts facts;
  std::string problem;

  [[nodiscard]] std::vector<double> seconds() const {
    std::vector<double> out;
    for (const trace::Arrival& row : rows) out.push_back((row.at - rows.front().at).seconds());
    return out;
  }
};

EchoesRead read_echoes(const std::string& text, const std::string& target = "") {
  const TemporaryFolder folder;
  write_plain(folder / "p", text);
  trace::ArrivalOptions options;
  options.target = target;
  EchoesRead out;
  Result<trace::ArrivalReader> reader = trace::ArrivalReader::open(folder / "p", options);
  if (!reader) {
    out.problem = reader.problems().front().text().substr((folder / "").size());
    return out;
  }
  while (true) {
    const auto next = reader.value().next();
    REQUIRE(next.ok());
    if (!next.value()) break;
    out.rows.push_back(*next.value());
  }
  out.facts = reader.value().facts();
  return out;
}

using Seconds = std::vector<double>;

}  // namespace

TEST_CASE("ping speaks any language, with a comma or a point before the fraction") {
  const auto answers = [](const std::string& before, const std::string& behind) {
    return before + "1" + behind + "\n" + before + "2" + behind + "\n" + before + "4" + behind +
           "\n";
  };
  for (const auto& [head, before, behind] : std::vector<std::array<std::string, 3>>{
           {"PING db (10.1.2.3) 56(84) octets de données.\n",
            "64 octets de 10.1.2.3 : icmp_seq=", " ttl=57 temps=4,35 ms"},
           {"PING db (10.1.2.3) 56(84) Bytes an Daten.\n",
            "64 Bytes von 10.1.2.3: icmp_seq=", " ttl=57 Zeit=4.35 ms"},
           {"PING db (10.1.2.3) 56(84) 字节的数据。\n",
            "64 字节，来自 10.1.2.3: icmp_seq=", " ttl=57 时间=4.35 毫秒"},
           {"PING db (10.1.2.3) 56(84) バイトのデータ\n",
            "64 バイト応答 送信元 10.1.2.3: icmp_seq=", " ttl=57 時間=4.35ミリ秒"},
           {"", "64 bayt veri 10.1.2.3'den: icmp_seq=", " ttl=57 zaman=4.35 ms"}}) {
    CAPTURE(behind);
    const EchoesRead r =
        read_echoes(head + answers(before, behind) +
                    "\n--- db ping 統計 ---\n送信 5, 受信 3, 40% 損失, 時間 4002ミリ秒\n");
    REQUIRE(r.problem.empty());
    CHECK(r.facts.format == trace::Format::ping);
    CHECK(r.seconds() == Seconds{0, 1, 3});
    CHECK((r.rows[0].at - *r.rows[0].sent).ns == 4'350'000);
    CHECK(r.facts.sent_total == 5);
    CHECK(r.facts.left_out == 0);
  }
}

TEST_CASE("ping: lines of other programs may stand anywhere") {
  const EchoesRead r = read_echoes(
      "ops@bastion:~$ ping -i 0.5 db\n"
      "PING db (10.1.2.3) 56(84) bytes of data.\n"
      "64 bytes from 10.1.2.3: icmp_seq=1 ttl=57 time=4 ms\n"
      "Broadcast message from root@bastion\n"
      "64 bytes from 10.1.2.3: icmp_seq=3 ttl=57 time=4 ms\n"
      "^C\n--- db ping statistics ---\n"
      "3 packets transmitted, 2 received, 33% packet loss\n"
      "rtt min/avg/max/mdev = 4.0/4.0/4.0/0.0 ms\n"
      "ops@bastion:~$ ");
  REQUIRE(r.problem.empty());
  CHECK(r.seconds() == Seconds{0, 1});
  CHECK(r.facts.left_out == 3);
  CHECK(r.facts.repairs.size() == 1);
}

TEST_CASE("ping: of several in one file each target is a sender, or the one that is named") {
  const std::string two =
      "PING web (10.1.2.4) 56(84) bytes of data.\n"
      "64 bytes from 10.1.2.4: icmp_seq=1 ttl=57 time=9 ms\n"
      "\n--- web ping statistics ---\n1 packets transmitted, 1 received, 0% packet loss, time 0ms\n"
      "PING db (10.1.2.3) 56(84) bytes of data.\n"
      "64 bytes from 10.1.2.3: icmp_seq=1 ttl=57 time=4 ms\n"
      "64 bytes from 10.1.2.3: icmp_seq=2 ttl=57 time=4 ms\n";
  const EchoesRead all = read_echoes(two);
  REQUIRE(all.rows.size() == 3);
  CHECK(all.rows[0].sender == 0);
  CHECK(all.rows[2].sender == 1);
  CHECK(all.facts.doubts.empty());
  CHECK((read_echoes(two, "web").rows.at(0).at - *read_echoes(two, "web").rows.at(0).sent).ns ==
        9'000'000);
  CHECK(read_echoes(two, "x").problem.find("expected one of web, db") != std::string::npos);
}

TEST_CASE("ping with stamps of whole seconds: numbers and times tell the rest") {
  std::string text;
  const auto at = [](int second) {
    return "Dec 01 23:59:" + std::string(second < 10 ? "0" : "") + std::to_string(second) + " ";
  };
  for (const int n : {1, 2, 3, 5, 6, 7, 8, 9})
    text += at(n + 40) + "64 bytes from 10.1.2.3: icmp_seq=" + std::to_string(n) +
            " ttl=57 time=" + (n == 5 ? "900" : "4.00") + " ms\n";
  const EchoesRead r = read_echoes(text);
  REQUIRE(r.problem.empty());
  CHECK(r.seconds() == Seconds{0, 1, 2, 4.896, 5, 6, 7, 8});
  // The machine slept for 20 s, and ping with it.
  const EchoesRead slept = read_echoes(
      text + "Dec 02 00:00:10 64 bytes from 10.1.2.3: icmp_seq=10 ttl=57 time=4.00 ms\n");
  CHECK(slept.seconds().back() > 27.9);
  CHECK(slept.seconds().back() < 30);
}

TEST_CASE("ping of macOS and the BSDs over IPv6") {
  const EchoesRead r = read_echoes(
      "PING6(56=40+8+8 bytes) 2001:db8::1 --> 2001:db8::2\n"
      "16 bytes from 2001:db8::2, icmp_seq=0 hlim=64 time=12.300 ms\n"
      "Request timeout for icmp_seq=1\n"
      "16 bytes from 2001:db8::2, icmp_seq=2 hlim=64 time=12.300 ms\n");
  REQUIRE(r.problem.empty());
  CHECK(r.seconds() == Seconds{0, 2});
  CHECK(r.facts.numbers_from == 0);
}

TEST_CASE("ping of Windows: losses are counted in any language, silences are not told") {
  const std::string english =
      "\r\nPinging db.example [10.1.2.3] with 32 bytes of data:\r\n"
      "Request timed out.\r\n"
      "Reply from 10.1.2.3: bytes=32 time=12ms TTL=57\r\n"
      "Reply from 10.0.0.1: Destination host unreachable.\r\n"
      "Reply from 10.1.2.3: bytes=32 time<1ms TTL=57\r\n"
      "\r\nPing statistics for 10.1.2.3:\r\n"
      "    Packets: Sent = 4, Received = 3, Lost = 1 (25% loss),\r\n"
      "Approximate round trip times in milli-seconds:\r\n"
      "    Minimum = 0ms, Maximum = 12ms, Average = 6ms\r\nControl-C\r\n";
  const std::string japanese =
      "db.example [10.1.2.3]に ping を送信しています 32 バイトのデータ:\r\n"
      "要求がタイムアウトしました。\r\n"
      "10.1.2.3 からの応答: バイト数 =32 時間 =12ms TTL=57\r\n"
      "要求がタイムアウトしました。\r\n"
      "10.1.2.3 からの応答: バイト数 =32 時間 <1ms TTL=57\r\n";
  const std::string six =
      "Ping wird ausgeführt für ::1 mit 32 Bytes Daten:\r\nZeitüberschreitung der Anforderung.\r\n"
      "Antwort von 2001:db8::1: Zeit=12ms\r\nZeitüberschreitung der Anforderung.\r\n"
      "Antwort von 2001:db8::1: Zeit<1ms\r\n";
  for (const std::string& text : {english, japanese, six}) {
    CAPTURE(text);
    const EchoesRead r = read_echoes(text);
    REQUIRE(r.problem.empty());
    CHECK(r.facts.format == trace::Format::ping_windows);
    CHECK(r.rows.size() == 2);
    CHECK(r.rows.at(0).seq == 1);
    CHECK(r.facts.sent_total == 4);
    CHECK(r.facts.waits);
  }
}

TEST_CASE("mtr --raw: the last host is the target, also where mtr looked behind it") {
  const std::string text =
      "x 0 33000\nh 0 10.0.0.1\np 0 1000 33000\n"
      "x 1 33001\nh 1 10.1.2.3\nd 1 db\np 1 4000 33001\n"
      "x 2 33002\nh 2 10.1.2.3\np 2 4000 33002\n"
      "x 0 33003\np 0 1000 33003\nx 1 33004\n"
      "x 0 33005\np 0 1000 33005\nx 1 33006\np 1 4500 33006\n";
  const EchoesRead r = read_echoes(text);
  REQUIRE(r.problem.empty());
  CHECK(r.seconds() == Seconds{0, 2.0005});
  CHECK(r.facts.sent_total == 3);
  CHECK(r.facts.notes.at(0) == "read were the answers of 10.1.2.3, the last host on the way");
  CHECK(read_echoes(text, "10.0.0.1").rows.size() == 3);
  CHECK(read_echoes(text, "db").rows.size() == 2);
}
