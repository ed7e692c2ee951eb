#!/usr/bin/env python3
"""The heartbeat between RabbitMQ and its clients: what they agree on, their files, and the server's log."""

import json
import statistics
from datetime import datetime, timedelta

import program
from products import ProductTest
from program import flowing, main
from proofs import ARCHIVES, Proof
from tiers import slow

NAME = "rabbitmq-client"
TOLD = ("--system", NAME)
SERVER = "listeners.tcp.default = 5672\nstream.heartbeat = 7\nheartbeat = {}\n"
SPRING = "spring:\n  rabbitmq:\n    host: mq\n    requested-heartbeat: {}\n"
PIKA = "import pika\nlink = pika.BlockingConnection(pika.ConnectionParameters(host='mq', heartbeat={}))\n"
HELD, BROKEN, CANNOT_TELL = 0, 10, 12

# The file, the timeout that holds, and whether the file is known without --system.
CONFIGURATIONS = [
    ("rabbitmq.conf", SERVER.format(20), 20, False),
    ("rabbitmq.conf", "default_user = shop\nheartbeat = 200\n", 200, True),
    ("rabbitmq.conf", "heartbeat = 20\n", 20, True),
    ("rabbitmq.conf.j2", "heartbeat = 20\n", 20, True),
    ("20-rabbitmq-tuning.conf", "heartbeat = 20\n", 20, True),
    ("10-defaults.conf", "default_user = shop\ndefault_pass = x\nheartbeat = 20\n", 20, True),
    ("rabbitmq.conf", "listeners.tcp.default = 5672\n# heartbeat = 20\n", 60, False),
    ("advanced.config", "[{rabbit, [{tcp_listeners, [5672]},\n  {heartbeat, 20}]}].\n", 20, False),
    ("values.yaml", "extraConfiguration: |-\n  consumer_timeout = 900000\n  heartbeat = 20\n", 20, True),
    ("cluster.yaml", "kind: RabbitmqCluster\nspec:\n  rabbitmq:\n    additionalConfig: |\n      heartbeat = 20\n",
     20, False),
    ("all.yml", "rabbitmq_heartbeat: 20\n", 20, False),
    ("application.yml", SPRING.format("20s"), 20, True),
    ("application.yml", SPRING.format("2m"), 60, True),
    ("application.yml", SPRING.format(0), 60, True),
    ("application.properties", "spring.rabbitmq.requested-heartbeat=20\n", 20, True),
    ("compose.yaml", "services:\n  a:\n    environment:\n      SPRING_RABBITMQ_REQUESTEDHEARTBEAT: 20\n", 20, True),
    ("Link.java", "class Link { void open() { factory.setRequestedHeartbeat(20); } }\n", 20, True),
    ("Link.cs", "var f = new ConnectionFactory { RequestedHeartbeat = TimeSpan.FromSeconds(20) };\n", 20, True),
    ("celeryconfig.py", "broker_url = 'pyamqp://mq//'\nbroker_heartbeat = 20\n", 20, True),
    ("settings.py", "CELERY_BROKER_HEARTBEAT = 120\n", 60, True),
    ("nova.conf", "[oslo_messaging_rabbit]\nheartbeat_timeout_threshold = 20\n", 20, True),
    ("app.env", "BROKER=amqp://shop:secret@mq:5672/%2F?heartbeat=20&frameMax=8192\n", 20, True),
    ("app.yaml", "broker: amqps://mq/shop?channel_max=9&heartbeat=20\nfeed: https://db/x?heartbeat=9\n", 20, True),
    ("worker.py", PIKA.format(600), 600, True),
    ("worker.py", PIKA.format(600) + "screen = Monitor(heartbeat=5)\n", 600, True),
    ("worker.py", "import pika\npika.ConnectionParameters(\n  'mq',  # :)\n  name=f(')'),\n  heartbeat=90)\n",
     90, True),
    ("worker.py", "import pika\npika.ConnectionParameters('a\\\\', name='it\\'s', heartbeat=90)\n", 90, True),
    ("worker.py", "import pika\nparams = pika.URLParameters(url)\nparams.heartbeat = 300\n", 300, True),
    ("worker.py", PIKA.format(600) + '"""\npika.ConnectionParameters("mq")\n"""\n', 600, True),
    ("worker.py", "import pika\nparams = pika.URLParameters('amqp://mq/?heartbeat=5')\nparams.heartbeat = 90\n",
     90, True),
    ("worker.py", "import pika\nparams = pika.ConnectionParameters(\n  'mq',\n  heartbeat=5)\nparams.heartbeat = 90\n",
     90, True),
    ("worker.py", "import pika\nparams = pika.ConnectionParameters('mq')\nparams.heartbeat = 90\n", 90, True),
    ("celeryconfig.py", "broker_heartbeat = 50\nbroker_heartbeat = 20\n", 20, True),
    ("worker.py", "import pika\nplace = pika.URLParameters('amqp://mq/?heartbeat=600')\n", 600, True),
]
URI = '"amqp://mq/?heartbeat=30"'
OPTIONAL_URIS = [
    ("a.mjs", "amqp.connect(process.env.URL || URI);"),
    ("a.js", "const url = process.env['URL'] ||\n  URI;"),
    ("a.js", "const url = process.env.URL\n  ?? URI;"),
    ("a.js", "const url = given\n  ? process.env['URL']\n  : URI;"),
    ("a.js", "const url = isLocal ? URI : given;"),
    ("a.js", "const DEFAULT_URL = URI;\namqp.connect(process.env.URL || DEFAULT_URL);"),
    ("a.js", "const { URL = URI } = process.env;"),
    ("a.js", "function open(url = URI) { return amqp.connect(url); }"),
    ("a.ts", "const url = config.get<string>('URL', URI);"),
    ("A.java", 'String url = Optional.ofNullable(System.getenv("URL")).orElse(URI);'),
    ("a.cs", 'var url = Read("URL") ?? $"amqp://{host}/?heartbeat=30";'),
    ("a.go", 'url := os.Getenv("URL")\nif url == "" {\n\turl = URI\n}\n'),
    ("a.go", 'var url = flag.String("uri", URI, "the broker")'),
    ("a.cs", "factory.Uri = url != null ? new Uri(url) : new Uri(URI);"),
    ("a.ts", "function open(url: string = URI): Promise<Connection> {}"),
    ("a.kt", "class Broker(private val uri: String = URI)"),
    ("a.js", "s.replace(/`/g, '');\nconst url = process.env.URL || URI;\nlog(`a`);"),
    ("a.js", "const config = { url: URI };\namqp.connect(process.env.URL || config.url);"),
    ("a.go", 'func open(url string) {\n\tif url == "" {\n\t\turl = URI\n\t}\n}\n'),
    ("a.go", 'const usual = URI\nurl := os.Getenv("URL")\nif url == "" {\n\turl = usual\n}\n'),
    ("a.go", 'var url = URI\nurl, ok := os.LookupEnv("URL")\n'),
    ("a.py", "url: Optional[str] = URI\nconnect(os.getenv('URL', url))"),
    ("a.rb", "def connect(url: URI)\nend"),
    ("a.rb", "ENV['URL'] ? Bunny.new(ENV['URL']) : Bunny.new(URI)"),
    ("a.rb", "url ||= URI"),
    ("a.rb", 'url = ENV.fetch("URL") { URI }'),
    ("a.py", "url = os.getenv('URL')\nif not url:\n    url = URI\n"),
    ("a.py", "url = URI if local else os.environ['URL']"),
    ("a.py", "url = URI\nurl = os.getenv('URL', url)"),
    ("a.py", "def connect(url=URI):\n    pass"),
    ("a.py", "pika.URLParameters(os.getenv('URL', base + '?heartbeat=30'))"),
    ("a.py", "pika.URLParameters(url + ('?heartbeat=30' if fast else ''))"),
    ("a.py", "pika.URLParameters(os.getenv('URL',\n    'amqp://mq/'\n    '?heartbeat=30'))"),
    ("a.py", "def connect(url=None):\n    if not url:\n        url = URI\n    pika.URLParameters(url)"),
    ("a.js", "function open(url) {\n  if (url === undefined) url = URI;\n  amqp.connect(url);\n}"),
    ("a.js", "if (!process.env.URL) {\n  process.env.URL = URI;\n}\namqp.connect(process.env.URL);"),
    ("a.js", "const urls = options.urls || [URI];\namqp.connect(urls);"),
    ("a.js", "const usual = { url: URI };\nconst all = { ...usual, ...given };\namqp.connect(all.url);"),
    ("a.js", "class A {\n  constructor(url) {\n    this.url = URI;\n    if (url) this.url = url;\n"
     "    amqp.connect(this.url);\n  }\n}"),
    ("a.js", "const LOCAL = URI;\nfunction url() {\n  if (given) return given;\n  return LOCAL;\n}"),
    ("a.js", "const LOCAL = URI;\namqp.connect(`${given || LOCAL}`);"),
    ("a.py", "class Settings(BaseSettings):\n    url: str = URI\nconnect_robust(Settings().url)"),
    ("a.py", "if url:\n    connect_robust(url)\nelse:\n    connect_robust(URI)"),
    ("a.py", "url = getattr(settings, 'URL', URI)\nconnect_robust(url)"),
    ("a.py", "url = URI\nif live:\n    url = '' + given\nconnect_robust(url)"),
    ("a.py", "if DEBUG:\n    BROKER = URI"),
    ("a.go", 'url := URI\nflag.StringVar(&url, "url", url, "the broker")\namqp.Dial(url)\n'),
    ("A.java", "String usual = URI;\nfactory.setUri(Objects.requireNonNullElse(given, usual));"),
    ("a.js", "const url = URI;\nfunction open(url) { return amqp.connect(url); }"),
    ("a.js", "let url = URI;\ngiven && (url = given);\namqp.connect(url);"),
    ("a.js", "let url = URI;\n({ url } = config);\namqp.connect(url);"),
    ("a.py", "url = URI\nfor url in urls:\n    pika.URLParameters(url)"),
    ("a.py", "URL = URI\ntry:\n    from local import URL\nexcept ImportError:\n    pass\nconnect_robust(URL)"),
    ("a.py", "def open(to=None):\n    if to is None:\n        to = pika.URLParameters(URI)\n    use(to)"),
    ("a.py", "LOCAL = URI\nBROKER = os.getenv('URL', f'{LOCAL}')"),
    ("a.go", "if safe {\n\tamqp.DialTLS(given, keys)\n} else {\n\tamqp.Dial(URI)\n}\n"),
    ("a.py", "app = Celery('shop', broker=URI)\napp.conf.update(given)"),
    ("settings.py", "OLD_BROKER = URI"),
    ("a.js", "const config = {};\nconfig.url = URI;\nObject.assign(config, given);\namqp.connect(config.url);"),
    ("a.py", "URL = URI\nfrom local import *\nconnect_robust(URL)"),
    ("a.js", "function connect(usual) { return open(given); }\nconnect(URI);"),
    ("a.js", "amqp.connect(URI + '0');"),
    ("a.cs", "class Options {\n  public string Uri = URI;\n}"),
]
SURE_URIS = [
    ("a.py", "place = pika.URLParameters(URI)\nlink = pika.BlockingConnection(place)"),
    ("a.py", "link = await aio_pika.connect_robust(\n    URI,\n)"),
    ("a.toml", "[broker]\n  urls = [URI]"),
    ("a.rb", "Bunny.new(URI).start"),
    ("a.js", "const port = given || 1;\namqp.connect(URI);"),
    ("a.js", "amqp.connect(`amqp://${host}/?heartbeat=30`);"),
    ("a.go", "if conn, err := amqp.Dial(URI); err != nil {\n}\n"),
]
UNKNOWN = [
    ("rabbitmq.conf", SERVER.format(0), "leaves it to each client"),
    ("rabbitmq.conf", SERVER.format("{{ beat }}"), "decided elsewhere"),
    ("worker.py", PIKA.format(0), "turns heartbeats off"),
    ("worker.py", PIKA.format(0) + PIKA.format(600), "turns heartbeats off"),
    ("worker.py", PIKA.format(600) + "more = {'heartbeat': 5}\npika.ConnectionParameters(**more)\n", "** gives"),
    ("worker.py", "import pika\npika.ConnectionParameters(heartbeat_interval=5)\n", "not simulated"),
    ("worker.py", PIKA.format(600) + "more['heartbeat'] = 5\npika.ConnectionParameters(**more)\n", "** gives"),
    ("worker.py", PIKA.format(600) + "pika.ConnectionParameters(**more)\n", "** gives"),
    ("worker.py", PIKA.format(600) + "pika.ConnectionParameters(a, b, c, d, e, f, 5)\n", "unnamed"),
    ("worker.py", PIKA.format(600) + "pika.URLParameters(os.environ['MQ'])\n", "may stand in the URI"),
    ("worker.py", "import pika\np = pika.ConnectionParameters(heartbeat=5)\np.heartbeat = 90\n", "replaced in line 3"),
    ("worker.py", "import pika\nurl = 'amqp://mq/?heartbeat=5'\nparams = pika.URLParameters(url)\n"
     "params.heartbeat = 90\n", "the one in use"),
    ("celeryconfig.py", "broker_heartbeat = 5\nif slow:\n    broker_heartbeat = 60\n", "replaced in line 3"),
    ("A.java", "f.setRequestedHeartbeat(5);\nuse(f);\nf.setRequestedHeartbeat(60);\n", "replaced in line 3"),
    ("worker.py", PIKA.format("BEAT"), "decided elsewhere"),
    ("worker.py", PIKA.format("int(os.getenv('BEAT', 30))"), "is int(...)"),
    ("worker.py", "import pika\npika.ConnectionParameters('mq')\nMonitor(heartbeat=5)\n", "does not stand in"),
    ("celeryconfig.py", "broker_heartbeat = 0\n", "turns heartbeats off"),
    ("nova.conf", "[oslo_messaging_rabbit]\nheartbeat_timeout_threshold = 0\n", "turns heartbeats off"),
    ("app.env", "BROKER=amqp://mq/?heartbeat=0\n", "in some libraries"),
    ("app.env", "BROKER=amqp://mq/?heartbeat=600\n", "holds with pika"),
    ("app.env", "BROKER=amqp://mq/?heartbeat=${BEAT}\n", "filled into a URI"),
    ("app.env", "A=amqp://mq/?heartbeat=5\nB=amqp://mq/?heartbeat=20\n", "differs between the URIs"),
]

MISSED = "missed heartbeats from client, timeout: 60s"
# How a message of one or two lines is written.
FORMS = {
    "3.8": lambda at, text: f"{at}.123 [error] <0.7.0> {text}\n",
    "3.9": lambda at, text: "".join(f"{at}.123456+00:00 [error] <0.7.0> {line}\n" for line in text.splitlines()),
    "single": lambda at, text: f"{at}.123456+00:00 [error] <0.7.0> {' '.join(text.splitlines())}\n",
    "json": lambda at, text: json.dumps({"time": f"{at}.123456+00:00", "level": "error", "msg": text}) + "\n",
}


def accepted(address, new=True):
    link = f"{address}:40001 -> 10.0.0.1:5672"
    return f"accepting AMQP connection {link if new else f'<0.7.0> ({link})'}"


def closed(address, reason=MISSED):
    return f"closing AMQP connection <0.7.0> ({address}:40001 -> 10.0.0.1:5672 - shop:1, duration: '5M, 0s')" + (
        f":\n{reason}" if reason else "")


def log(messages, form="3.9"):
    return "".join(FORMS[form](datetime(2026, 3, 2) + timedelta(seconds=second), text)
                   for second, text in sorted(messages, key=lambda message: message[0]))


def blocks(count, address="10.0.0.5", new=True):
    """Each hour a client is cut off, and is back after 40 s."""
    return [one for hour in range(1, count + 1)
            for one in ((3600 * hour, closed(address)), (3600 * hour + 40, accepted(address, new)))]


class Agreement(ProductTest):
    @slow
    def test_the_lower_value_holds(self):
        for server, client, agreed in ((60, 0, 60), (60, 10, 10), (60, 120, 60), (120, 60, 60), (120, 0, 120)):
            with self.subTest(server=server, client=client):
                about = self.explained(NAME, f"heartbeat={server}", f"requested_heartbeat={client}")
                self.assertAlmostEqual(about["detection_time_s"]["mean"] / agreed, 2.25, delta=0.04)
                self.assertAlmostEqual(about["survives_s"] / agreed, 1.6, delta=0.04)

    def test_no_heartbeat_is_not_taken_for_a_short_one(self):
        self.refuse(2, ["explain", "system", NAME, "--set", "heartbeat=0"], "heartbeat 0")

    @slow
    def test_a_longer_timeout_is_pasted_on_both_sides(self):
        told = self.flatline("tune", NAME, "--now", "heartbeat=10", "--set", "requested_heartbeat=10", "--survives",
                             "10s")
        self.assertRegex(told.out, "^Keep ")
        told = self.succeed("tune", NAME, "--now", "heartbeat=5", "--survives", "30s").out
        self.assertRegex(told, r"(?ms)^heartbeat = (\d+)$.*^spring.rabbitmq.requested-heartbeat=\1$")

    def test_timers_in_step_stay_within_what_the_product_says(self):
        archive = next(archive for archive in ARCHIVES if archive.name.startswith(NAME))
        real = Proof(program.FLATLINE, archive, self.folder).truth["not_simulated"]
        for case in real["detection"]:
            times = [second / case["settings"]["heartbeat"] for second in case["seconds"]]
            self.assertTrue(1.5 <= min(times) and max(times) <= 3 and 2 <= statistics.mean(times) <= 2.5, case["case"])
        for case in real["pauses"]:
            first = min(length for length, _, alarms in case["freezes"] if alarms)
            self.assertGreater(first / case["settings"]["heartbeat"], 1.5)


class Configurations(ProductTest):
    def checked(self, code, *arguments):
        done = self.flatline("check", *arguments, "--within", "mean:1d", "--format", "json")
        self.assertEqual(done.code, code, done)
        return json.loads(done.out)

    def assert_holds(self, timeout, *arguments):
        answer = self.checked(HELD, *arguments)
        self.assertEqual(answer["system"], NAME)
        self.assertAlmostEqual(answer["targets"][0]["value"] / timeout, 2.25, delta=0.05)

    @slow
    def test_each_form(self):
        for name, text, timeout, is_known in CONFIGURATIONS:
            for options in (TOLD, ())[:1 + is_known]:
                with self.subTest(text, options=options):
                    self.assert_holds(timeout, self.write(name, text), *options)

    @slow
    def test_server_and_client_are_read_together(self):
        for server, client in ((120, 300), (120, 90), (10, 30)):
            files = (self.write("rabbitmq.conf", SERVER.format(server)),
                     self.write("application.yml", SPRING.format(client)))
            with self.subTest(server=server, client=client):
                self.assert_holds(min(server, client), *files, *TOLD)
                settings = {one["system"]: one["settings"] for one in self.checked(HELD, *files)["systems"]}
                self.assertEqual(settings[NAME], {"heartbeat": str(server), "requested_heartbeat": str(client)})

    def test_the_template_of_a_server_is_read_with_a_client(self):
        self.assert_holds(5, self.write("rabbitmq.conf.j2", "heartbeat = 5\n"), self.write("a.yml", SPRING.format(60)))

    def test_the_file_of_another_program_beside_a_client_is_left_alone(self):
        self.assert_holds(20, self.write("application.yml", SPRING.format(20)),
                          self.write("a.yml", "log: {console: true}\nheartbeat: 5\n"))

    @slow
    def test_each_connection_is_judged_once(self):
        java = "class A {\n  A() {\n    a.setRequestedHeartbeat(5);\n    b.setRequestedHeartbeat(60);\n  }\n}\n"
        for files, blocks in (({"a.py": PIKA.format(5) + PIKA.format(600)}, [("a.py", 2), ("a.py", 4)]),
                              ({"A.java": java}, [("A.java", 3), ("A.java", 4)]),
                              ({"a.py": PIKA.format(5), "b.py": PIKA.format(600), "c.py": PIKA.format(90) + "".join(
                                  f"x{n} = 1\n" for n in range(20))}, [("a.py", 2), ("b.py", 2), ("c.py", 2)])):
            with self.subTest(blocks):
                done = self.flatline("check", *(self.write(*one) for one in files.items()), "--survives", "20s",
                                     "--format", "json")
                self.assertEqual(done.code, BROKEN, done)
                self.assertEqual(sorted((one["file"], one["line"]) for one in json.loads(done.out)["blocks"]), blocks)

    def test_two_clients_of_a_server_are_two_blocks(self):
        done = self.flatline("check", self.write("rabbitmq.conf", "heartbeat = 60\n"),
                             self.write("a.yml", SPRING.format(60)), self.write("b.yml", SPRING.format(5)),
                             "--survives", "20s", "--format", "json")
        self.assertEqual(sorted(one["verdict"] for one in json.loads(done.out)["blocks"]), ["broken", "held"])

    @slow
    def test_no_connection_hides_another(self):
        call = "pika.ConnectionParameters('mq', heartbeat={})"
        renewed = "F f = new F();\nf.setRequestedHeartbeat({});\n"
        for name, text, line in (("a.py", PIKA.format(600) + "pika.ConnectionParameters('mq')\n", 3),
                                 ("a.py", PIKA.format(600) + "pika.URLParameters('amqp://mq/')\n", 3),
                                 ("a.py", PIKA.format(600) + "pika.BlockingConnection()\n", 3),
                                 ("a.py", PIKA.format(600) + "pika.URLParameters(url + '?heartbeat=5')\n", 3),
                                 ("a.py", f"both = [{call.format(5)}, {call.format(600)}]\n", 1),
                                 ("a.py", f"params = {call.format(5)}\nuse(params)\nparams = {call.format(90)}\n"
                                  "params.heartbeat = 600\n", 1),
                                 ("A.java", renewed.format(5) + renewed.format(60), 2)):
            with self.subTest(text):
                done = self.flatline("check", self.write(name, text), "--survives", "200s", "--format", "json")
                self.assertEqual((done.code, json.loads(done.out)["line"]), (BROKEN, line))

    def test_a_connection_that_sets_nothing_takes_the_value_of_the_server(self):
        self.succeed("check", self.write("a.py", PIKA.format(600) + "pika.ConnectionParameters('mq')\n"),
                     self.write("rabbitmq.conf", "heartbeat = 300\n"), "--survives", "200s")

    def test_a_query_that_is_added_to_a_uri_beats_the_server(self):
        client = self.write("a.py", "import pika\npika.URLParameters(url + '?heartbeat=600')\n")
        done = self.flatline("check", client, self.write("rabbitmq.conf", "heartbeat = 30\n"), "--within", "10m")
        self.assertEqual(done.code, BROKEN, done)
        self.assertIn("a.py:2", done.out)

    def test_a_uri_that_may_not_be_the_one_in_use_is_unknown(self):
        uri = "'amqp://mq/%2F?heartbeat=30'"
        for value, reason in ((f"os.getenv('URL', {uri})", "the one in use"),
                              (f"os.environ.get(\n    'URL',\n    {uri},\n)", "the one in use"),
                              (f"os.getenv('URL', f{uri})", "the one in use"),
                              (f"config('URL', default={uri})", "the one in use"),
                              (f"os.getenv('URL') or {uri}", "the one in use"),
                              ("'{}?heartbeat=30'.format(base)", "may be added"),
                              ("f'{base}?heartbeat=30'", "may be added")):
            with self.subTest(value):
                client = self.write("a.py", f"import pika\nurl = {value}\npika.URLParameters(url)\n")
                self.assertIn(reason, self.checked(CANNOT_TELL, client, *TOLD)["sentence"])
        self.succeed("check", self.write("a.py", f"import pika\npika.URLParameters({uri})\n"), "--within", "10m")

    @slow
    def test_a_uri_that_the_code_may_pass_over_is_unknown(self):
        for name, code in OPTIONAL_URIS:
            with self.subTest(code):
                client = self.write(name, code.replace("URI", URI))
                self.assertRegex(self.checked(CANNOT_TELL, client, *TOLD)["sentence"],
                                 "the one in use|may be added|may stand in the URI")

    @slow
    def test_a_uri_is_sure_as_the_whole_argument_of_a_known_function(self):
        for name, code in SURE_URIS:
            with self.subTest(code):
                self.succeed("check", self.write(name, code.replace("URI", URI)), "--within", "10m")

    @slow
    def test_the_client_that_breaks_the_target_is_named(self):
        done = self.flatline("check", self.write("rabbitmq.conf", "heartbeat = 120\n"),
                             self.write("a.yml", SPRING.format(5)), self.write("b.py", "broker_heartbeat = 90\n"),
                             "--survives", "20s")
        self.assertIn("heartbeat 120 (rabbitmq.conf:1) and requested_heartbeat 5 (a.yml:4),", flowing(done.out))
        self.assertRegex(done.out, r"> a.yml +a.yml:4 +5 .*\n +b.py +b.py:1 +90 ")
        for files, place in ((["a.yml"], ("a.yml", 4)), (["a.yml", "rabbitmq.conf"], ("a.yml", 4)),
                             ([self.write("d.py", "broker_heartbeat = 60\n")], ("d.py", 1)),
                             ([self.write("c.yml", SPRING.format(600)), "rabbitmq.conf"], ("rabbitmq.conf", 1))):
            answer = self.checked(HELD, *files)
            self.assertEqual((answer["file"], answer["line"]), place)
            self.assertIn("({}:{})".format(*place), answer["sentence"])

    @slow
    def test_what_cannot_be_judged_is_unknown(self):
        for name, text, reason in UNKNOWN:
            with self.subTest(text):
                self.assertIn(reason, self.checked(CANNOT_TELL, self.write(name, text), *TOLD)["sentence"])

    def test_a_file_of_the_nodes_stays_theirs(self):
        answer = self.checked(HELD, self.write("rabbitmq.conf", SERVER.format(0)))
        self.assertEqual([one["system"] for one in answer["systems"]], ["erlang"])
        self.assertIn(f"--system {NAME}", json.dumps(answer))

    def test_heartbeats_of_other_programs_are_not_taken(self):
        for name, text in (("a.py", "HEARTBEAT_TIMEOUT_THRESHOLD = 2\n"), ("a.conf", "heartbeat = 5\n"),
                           ("b.conf", "default_user = shop\nheartbeat = 5\n"),
                           ("rabbitmq.yml", "rabbitmq: {host: mq}\nheartbeat: 5\n"),
                           ("celeryconfig.py", 'broker_url = "redis://db/0"\nbroker_heartbeat = 10\n'),
                           ("a.env", "BROKER=amqp://mq/\nheartbeat=5\nFEED=https://db/x?heartbeat=9\n")):
            with self.subTest(text):
                self.refuse(3, ["check", self.write(name, text), "--within", "1d"], "none was found")


class Logs(ProductTest):
    def read(self, text, options=TOLD):
        return json.loads(self.succeed("inspect", self.write("rabbit.log", text), *options, "--format", "json").out)

    def doubts(self, text):
        return " ".join(self.read(text)["doubts"])

    @slow
    def test_only_missed_heartbeats_are_alarms(self):
        others = [(100, closed("10.0.0.6", "client unexpectedly closed TCP connection")), (200, closed("10.0.0.7", "")),
                  (3599, closed("10.0.0.8", "{inet_error,econnreset}"))]
        for form in FORMS:
            for address in ("10.0.0.5", "[2001:db8::5]", "shop.example"):
                for new in (True, False):
                    with self.subTest(form, address=address, new=new):
                        read = self.read(log(others + blocks(3, address, new), form))
                        self.assertEqual((read["alarms"], read["lengths_s"]), (3, [40, 40, 40]))

    def test_the_two_lines_may_be_parted(self):
        lines = log(blocks(3)).splitlines(keepends=True)
        foreign = lines[0].split("[")[0] + "[info] <0.9.0> something else\n"
        self.assertEqual(self.read("".join([lines[0], foreign, *lines[1:]]))["lengths_s"], [40] * 3)
        older = self.write("rabbit.log.1", lines[0])
        self.assertEqual(self.read("".join(lines[1:]), (older, *TOLD))["lengths_s"], [40] * 3)

    def test_the_connections_of_one_client_are_one_alarm(self):
        closings = [(second, closed("10.0.0.5")) for second in (0, 1, 50)]
        self.assertEqual(self.read(log([*closings, (90, accepted("10.0.0.5"))]))["lengths_s"], [90])

    def test_the_reasons_alone_are_counted(self):
        reasons = "".join(line for line in log(blocks(30)).splitlines(keepends=True) if MISSED in line)
        read = self.read(reasons)
        self.assertEqual((read["alarms"], read["false_alarms"], read["nodes"]), (30, None, None))
        self.assertIn("grep -B1", " ".join(read["doubts"]))
        self.assertEqual(self.read(reasons, ())["kind"], "alarms")  # and not a heartbeat each hour

    def test_a_proxy_is_doubted(self):
        others = [(second, accepted("10.0.0.5")) for second in range(7, 4 * 3600, 20)]
        self.assertIn("proxy", self.doubts(log(blocks(3) + others)))
        self.assertNotIn("proxy", self.doubts(log(blocks(3) + others[::100])))

    def test_a_client_that_stays_away_is_no_sure_crash(self):
        self.assertIn("no need", self.doubts(log([(0, closed("10.0.0.9"))] + blocks(5))))

    @slow
    def test_tune_takes_the_timeout_that_the_lines_name(self):
        def now(text, *options):
            done = self.flatline("tune", self.write("rabbit.log", text), *TOLD, *options, "--format", "json")
            return json.loads(done.out).get("now", {}).get("setting", {}).get("heartbeat")

        text = log(blocks(5))
        self.assertEqual(now(text.replace("60s", "10s")), "10")
        self.assertEqual(now(text.replace("60s", "10s"), "--now", "heartbeat=20"), "20")
        for unclear in (text.replace("60s", "10s", 1), text.replace("60s", "0s")):
            self.assertIsNone(now(unclear))

    @slow
    def test_lines_that_name_another_timeout_are_doubted(self):
        text = log(blocks(5))
        mixed = self.flatline("tune", self.write("rabbit.log", text.replace("60s", "10s", 1)), *TOLD)
        self.assertIn("Doubt: The lines name timeouts of 10s and 60s", flowing(mixed.out))
        for client, is_doubted in ((30, True), (60, False), (120, False)):
            done = self.flatline("check", self.write("a.yml", SPRING.format(client)), "--evidence",
                                 self.write("rabbit.log", text), "--at-most", "100/day")
            self.assertEqual(done.code, CANNOT_TELL if is_doubted else HELD, done)

    @slow
    def test_alarms_are_not_charged_to_a_client_with_another_timeout(self):
        files = [self.write(f"{name}.yml", SPRING.format(value)) for name, value in (("a", 10), ("b", 60))]
        for logged, limit, verdicts in (("60s", "1/month", ["cannot_tell", "broken"]),
                                        ("10s", "100/day", ["held", "cannot_tell"])):
            evidence = self.write("rabbit.log", log(blocks(12)).replace("60s", logged))
            answer = json.loads(self.flatline("check", *files, "--evidence", evidence, "--at-most", limit, "--on", "1",
                                              "--format", "json").out)
            self.assertEqual([one["verdict"] for one in answer["blocks"]], verdicts)
            self.assertEqual(answer["file"], "b.yml")
            self.assertEqual("The lines name" in " ".join(answer["doubts"]), logged == "10s")

    def test_a_quiet_log(self):
        read = self.read(log([(0, accepted("10.0.0.5")), (9000, closed("10.0.0.5", ""))]))
        self.assertEqual((read["alarms"], read["doubts"]), (0, []))

    @slow
    def test_the_log_stays_that_of_the_nodes_and_points_to_the_clients(self):
        for form in FORMS:
            with self.subTest(form):
                read = self.read(log([(0, "Server startup complete; 0 plugins started.")] + blocks(2), form), ())
                self.assertEqual((read["form"], read["alarms"]), ("a log of rabbitmq", 0))
                done = self.succeed("inspect", "rabbit.log")
                self.assertIn(f"--system {NAME}", flowing(done.out))
        self.assertEqual(len(self.read(log(blocks(30)), ())["doubts"]), 1)
        self.assertEqual(self.read(log(blocks(30)), ("--system", "rabbitmq"))["doubts"], [])


if __name__ == "__main__":
    main()
