// Puts the pages together, with the README's first scenario and the program's first answers.
//   node assemble.js FOLDER_OF_THE_PROGRAM SITE

import fs from "node:fs";
import path from "node:path";
import url from "node:url";
import vm from "node:vm";
import { FIRST_QUESTION, OUT, PAGE, argumentsOf, commandOf, contentOf } from "./question.js";
import { AS_RUN, SCENARIO, SWEEP, SWEEP_IN_PAGE, TABLE } from "./scenario.js";

const [built, site] = process.argv.slice(2);
const here = path.dirname(url.fileURLToPath(import.meta.url));
const AS_THEY_ARE = ["ask.js", "board.js", "curves.js", "draft.js", "editor.js", "elements.js", "icon.svg",
  "lecture.js", "lesson.js", "options.js", "playground.css", "program.js", "question.js", "scenario.js", "worker.js"];

const read = (/** @type {string[]} */ ...parts) => fs.readFileSync(path.join(...parts), "utf8");
const write = (/** @type {string} */ name, /** @type {string} */ text) => fs.writeFileSync(path.join(site, name), text);
const escaped = (/** @type {string} */ text) => text.replace(/[&<>"]/g, sign => `&#${sign.charCodeAt(0)};`);

const program = new WebAssembly.Module(fs.readFileSync(path.join(built, "flatline.wasm")));

/**
 * Runs the page's own worker.
 * @param {string[]} words
 * @param {string[]} wanted
 * @param {import("./messages").GivenFile[]} files
 * @returns {Promise<import("./messages").Done>}
 */
function flatline(words, wanted = [], files = []) {
  return new Promise((resolve, reject) => {
    const worker = vm.createContext({ WebAssembly, TextDecoder, console, performance, location: { href: "" } });
    worker.self = worker;
    worker.onmessage = null;
    worker.importScripts = (/** @type {string} */ file) => vm.runInContext(read(built, file), worker);
    worker.postMessage = (/** @type {{ done?: import("./messages").Done, failure?: string }} */ { done, failure }) => {
      if (done && done.code === 0) resolve(done);
      else if (done || failure) reject(new Error(`${commandOf(words)}: ${done ? done.error : failure}`));
    };
    vm.runInContext(read(here, "worker.js"), worker);
    worker.onmessage({ data: { module: program, arguments: words, files, wanted } });
  });
}

async function productOptions() {
  const products = [];
  for (const file of fs.readdirSync(path.join(here, "../../scenarios/systems"))) {
    const done = await flatline(["tune", path.basename(file, ".json"), "--preview", "--format", "json"]);
    products.push(JSON.parse(done.out)[0]);
  }
  // People look for Kafka under K.
  for (const one of products) one.title = one.title.replace(/^(Apache|Microsoft) /, "");
  products.sort((a, b) => a.title.toLowerCase() < b.title.toLowerCase() ? -1 : 1);
  return products.map(({ system, title, nodes }) => `<option value="${escaped(system)}" data-nodes="${nodes}"` +
    `${system === FIRST_QUESTION.product ? " selected" : ""}>${escaped(title)}</option>`).join("\n");
}

/**
 * The silences that have a length, from groups of any name and depth.
 * @param {Record<string, any>} group
 * @returns {{name: string, length: string, what: string}[]}
 */
function silencesIn(group) {
  return Object.entries(group).filter(([, one]) => typeof one === "object")
    .flatMap(([name, one]) => "length" in one ? [{ name, length: one.length, what: one.what }] : silencesIn(one));
}

function silenceOptions() {
  const text = read(here, "../../scenarios/troubles/silences.json").replace(/^\s*\/\/.*/gm, "");
  return silencesIn(JSON.parse(text)).map(({ name, length, what }) =>
    `<option value="${escaped(name)}">${escaped(`${length}: ${what}`)}</option>`).join("\n");
}

/**
 * @param {string} template
 * @param {Record<string, string>} values
 */
function filled(template, values) {
  return read(here, template).replace(/\{\{\w+\}\}/g, (/** @type {string} */ place) => values[place.slice(2, -2)]);
}

/**
 * @param {string} page
 * @param {string} name Of an element that stands once without attributes.
 */
function inside(page, name) {
  return page.slice(page.lastIndexOf(`<${name}>`) + name.length + 2, page.lastIndexOf(`</${name}>`));
}

/** The first scenario of the README, and the limits with which it is swept there. */
function firstExample() {
  const found = /```jsonc\n([^`]*)```[^]*?flatline sweep \S+ --within (\S+) --at-most (\S+)/
    .exec(read(here, "../../README.md"));
  if (!found) throw new Error("README.md: expected a scenario, and its sweep with --within and --at-most");
  return found.slice(1);
}

async function curvesView() {
  const [scenario, within, atMost] = firstExample();
  const limits = ["--within", within, "--at-most", atMost];
  const { files } = await flatline([...SWEEP_IN_PAGE, ...limits], [PAGE, TABLE, AS_RUN],
    [{ path: SCENARIO, content: new Blob([scenario]) }]);
  const [page, data] = ["first-report.html", "first-cells.csv"];
  write(page, files[PAGE]);
  write(data, files[TABLE]);
  return filled("curves.html", {
    scenario: escaped(scenario), command: escaped(commandOf([...SWEEP, ...limits])), within, atMost, page, data,
    targets: escaped(JSON.stringify(JSON.parse(files[AS_RUN]).targets)), answer: contentOf(files[PAGE]),
  });
}

async function assemble() {
  const words = argumentsOf(FIRST_QUESTION);
  const page = (await flatline([...words, "--out", OUT], [PAGE])).files[PAGE];
  const version = escaped((await flatline(["version"])).out.split("\n")[0]);
  const { nodes, within, atMost } = FIRST_QUESTION;
  const content = filled("ask.html", {
    products: await productOptions(), silences: silenceOptions(), nodes, within, atMost,
    command: escaped(commandOf(words)), answer: contentOf(page),
  });
  write("index.html", filled("frame.html", { title: "Your cluster's curves", version, content: await curvesView() }));
  write("ask.html", filled("frame.html", { title: "Find your heartbeat setting", version, content }));
  write("lecture.html", filled("frame.html", { title: "See it happen", version, content: read(here, "lecture.html") }));
  write("report.css", inside(page, "style"));
  write("report.js", `function enlivenReport() {\n${inside(page, "script")}\n}\n`);
  write("flatline.js", read(built, "flatline.js"));
  for (const name of AS_THEY_ARE) write(name, read(here, name));
}

assemble().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
