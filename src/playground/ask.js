// The page of tune: a question in a few fields, and the program's own page as its answer.

import { keepDraft, startingHash } from "./draft.js";
import { byId, copyOnClick, offer, onDrop, setList, setText, showReport } from "./elements.js";
import { load, run } from "./program.js";
import {
  FIRST_QUESTION, OUT, OWN_SERVICE, PAGE, addressOf, argumentsOf, commandOf, contentOf, pathOf, questionIn,
} from "./question.js";

/** @typedef {import("./question.js").Question} Question */
/** @typedef {import("./messages").Done} Done */

const TYPING_MS = 300;
const MOST_MB = 500;
const KINDS = "The page reads logs of alarms, GC logs, ping, heartbeats and scenarios. For a configuration there is " +
  "flatline check.";
const DATA = `${OUT}/answer.json`;

const product = byId("ask-product", HTMLSelectElement);
const fields = {
  nodes: byId("ask-nodes", HTMLInputElement),
  interval: byId("ask-interval", HTMLInputElement),
  misses: byId("ask-misses", HTMLInputElement),
  machines: byId("ask-machines", HTMLSelectElement),
  within: byId("ask-within", HTMLInputElement),
  survives: byId("ask-survives", HTMLInputElement),
  atMost: byId("ask-at-most", HTMLInputElement),
  options: byId("ask-options", HTMLInputElement),
};
const NAMES = /** @type {(keyof typeof fields)[]} */ (Object.keys(fields));
const chooser = byId("ask-file", HTMLInputElement);
const forget = byId("ask-forget", HTMLButtonElement);
const stop = byId("ask-stop", HTMLButtonElement);
const command = byId("ask-command", HTMLElement);
const status = byId("ask-status", HTMLElement);
const progress = byId("ask-progress", HTMLProgressElement);
const problem = byId("ask-problem", HTMLElement);
const result = byId("result", HTMLElement);
const remarks = byId("remarks", HTMLElement);
const saving = byId("saving", HTMLElement);

/**
 * By name; null for a file that the address names and that has not been dropped again.
 * @type {Map<string, File | null>}
 */
let files = new Map();
/** The fields that hold the user's own values or those of a link, and not those of the first question. */
const typed = new Set();
let running = new AbortController();
let timer = 0;

/** @returns {Question} */
function question() {
  const asked = { ...FIRST_QUESTION, product: product.value, files: [...files.keys()] };
  for (const name of NAMES) asked[name] = fields[name].value.trim();
  return asked;
}

/**
 * @param {"working" | "estimated" | "answered" | "waiting" | "stopped" | "failed"} state
 * @param {string} text
 */
function tell(state, text) {
  const isBusy = state === "working" || state === "estimated";
  result.dataset.state = state;
  result.setAttribute("aria-busy", String(isBusy));
  progress.hidden = !isBusy;
  progress.removeAttribute("value");
  stop.hidden = !isBusy && state !== "stopped";
  setText(stop, state === "stopped" ? "Run again" : "Stop");
  setText(status, state !== "failed" ? text : files.size > 0 ? KINDS : "");
  status.classList.toggle("unseen", state === "answered");
  setText(problem, state === "failed" ? text : "");
  saving.hidden = true;
  remarks.replaceChildren();
  if (!isBusy && state !== "answered") result.replaceChildren();
}

const show = (/** @type {string} */ page) => showReport(result, contentOf(page));

/** The answer in a sentence, for a screen reader. */
function inShort() {
  const heading = (result.querySelector("h1") || result).textContent || "";
  return heading.endsWith(".") ? heading : "The answer is below.";
}

/** @param {Done} done */
function showAnswer(done) {
  if (!done.files[DATA]) throw new Error(done.error);
  show(done.files[PAGE]);
  tell("answered", inShort());
  setList(remarks, done.remarks.filter(line => !line.startsWith("page in ")));
  offer(byId("save-page", HTMLAnchorElement), done.files[PAGE]);
  offer(byId("save-data", HTMLAnchorElement), done.files[DATA]);
  saving.hidden = false;
}

/** @param {import("./messages").Progress} news */
function showProgress({ step, share }) {
  if (share !== undefined) progress.value = share;
  if (step && !step.startsWith("flatline: ")) setText(status, `Simulating: ${step}`);
}

/**
 * @param {string[]} words
 * @param {AbortSignal} signal
 */
async function answer(words, signal) {
  const given = [...files].flatMap(([name, file]) =>
    file ? [{ path: pathOf(name), content: file, changed: file.lastModified }] : []);
  if (given.reduce((sum, file) => sum + file.content.size, 0) > MOST_MB * 1e6)
    throw new Error(`A page takes files of up to ${MOST_MB} MB in all. The command for the terminal takes more.`);
  const request = { arguments: [...words, "--out", OUT], files: given, wanted: [PAGE, DATA] };
  // Where the formulas refuse a question, the simulation says what is wrong with it, or answers it.
  const rough = given.length > 0 ? null
    : await run({ ...request, arguments: [...request.arguments, "--preview"] }, signal);
  if (rough && rough.files[PAGE]) {
    show(rough.files[PAGE]);
    tell("estimated", "Simulating");
  } else {
    result.replaceChildren();
  }
  showAnswer(await run(request, signal, showProgress));
}

/** Shows what follows from the fields without the program, and returns its arguments. */
function describe() {
  const asked = question();
  const option = product.selectedOptions[0];
  fields.nodes.placeholder = (option && option.dataset.nodes) || "";
  document.querySelectorAll(".own").forEach(label => label.toggleAttribute("hidden", asked.product !== OWN_SERVICE));
  setText(byId("ask-files", HTMLElement), asked.files.join(", "));
  forget.hidden = files.size === 0;
  byId("ask-assumed", HTMLElement).hidden = files.size > 0;
  setText(command, "");
  const words = argumentsOf(asked);
  setText(command, commandOf(words));
  return words;
}

async function ask() {
  clearTimeout(timer);
  running.abort();
  running = new AbortController();
  // The address has the example's values too. After a reload, only the state tells which ones the user has chosen.
  const chosen = { product: typed.has(product), nodes: typed.has(fields.nodes) };
  history.replaceState(chosen, "", addressOf(question()));
  keepDraft("ask", location.hash);
  try {
    const words = describe();
    const missing = [...files.keys()].filter(name => !files.get(name));
    if (missing.length > 0) {
      tell("waiting", `This question rests on ${missing.join(", ")}. A link holds no files: drop or choose ` +
        `${missing.length > 1 ? "them" : "it"} again.`);
      return;
    }
    tell("working", files.size > 0 ? "Reading" : "Estimating");
    await answer(words, running.signal);
  } catch (error) {
    tell("failed", /** @type {Error} */ (error).message);
  }
}

function askSoon() {
  running.abort();
  keepDraft("ask", addressOf(question()));
  tell("working", "");
  clearTimeout(timer);
  timer = setTimeout(ask, TYPING_MS);
}

/** @param {File[]} dropped */
function take(dropped) {
  if (dropped.length === 0) return;
  // A visitor who has kept the product and size of the example has not said that they are the file's.
  if (!typed.has(product)) {
    product.value = "";
    if (!typed.has(fields.nodes)) fields.nodes.value = "";
  }
  // The files of a link may come one by one. Any other file begins a new question.
  if (!dropped.every(file => files.get(file.name) === null)) files = new Map();
  for (const file of dropped) {
    let name = file.name;
    for (let copy = 2; files.get(name) || name === OUT; copy++) name = `${copy}/${file.name}`;
    files.set(name, file);
  }
  ask();
}

/** @param {Question} asked */
function fill(asked) {
  product.value = asked.product;
  for (const name of NAMES) fields[name].value = asked[name];
  if (asked.options) byId("ask-more", HTMLDetailsElement).open = true;
  files = new Map(asked.files.map(name => [name, files.get(name) || null]));
}

/**
 * @param {string} hash
 * @param {boolean} isAddress It is the page's address, and no draft.
 */
function follow(hash, isAddress) {
  const asked = questionIn(hash) || FIRST_QUESTION;
  // All values of someone's link were chosen, also those that the example has too.
  const chosen = isAddress ? history.state || { product: true, nodes: true } : {};
  fill(asked);
  typed.clear();
  if (chosen.product || (asked.product && asked.product !== FIRST_QUESTION.product)) typed.add(product);
  if (chosen.nodes || (asked.nodes && asked.nodes !== FIRST_QUESTION.nodes)) typed.add(fields.nodes);
  const unknown = product.value !== asked.product ? `product "${asked.product}"`
    : fields.machines.value !== asked.machines ? `machines "${asked.machines}"` : "";
  if (!unknown) {
    ask();
    return;
  }
  running.abort();
  setText(command, "");
  tell("failed", `The link names the ${unknown}, which flatline does not know. Choose one.`);
}

function listen() {
  for (const field of Object.values(fields)) {
    field.addEventListener("input", () => {
      typed.add(field);
      askSoon();
    });
  }
  product.addEventListener("change", () => {
    typed.add(product);
    // The size of one product's example would mislead with another.
    if (!typed.has(fields.nodes)) fields.nodes.value = "";
    ask();
  });
  chooser.addEventListener("change", () => {
    take(Array.from(chooser.files || []));
    chooser.value = "";
  });
  forget.addEventListener("click", () => {
    files = new Map();
    chooser.focus();
    ask();
  });
  stop.addEventListener("click", () => {
    if (result.dataset.state === "stopped") {
      ask();
    } else {
      clearTimeout(timer);
      running.abort();
      tell("stopped", "Stopped.");
    }
  });
  byId("ask", HTMLFormElement).addEventListener("submit", event => event.preventDefault());
  addEventListener("hashchange", () => follow(location.hash, true));
  onDrop(take);
  copyOnClick("copy-command", () => command.textContent || "");
  copyOnClick("copy-link", () => new URL(addressOf(question()), location.href).href);
}

listen();
// On a slow line, a user may have typed before this script came.
const typedEarly = addressOf(question());
const start = typedEarly === addressOf(FIRST_QUESTION) ? startingHash("ask") : typedEarly;
const linked = questionIn(start);
if (linked && addressOf(linked) !== addressOf(FIRST_QUESTION)) {
  result.replaceChildren();
  follow(start, start === location.hash);
} else {
  fill(FIRST_QUESTION);
  describe();
  enlivenReport();
  tell("answered", inShort());
  load().catch(() => {}); // The first question that needs the program says what went wrong.
}
