// The first page: a scenario to edit, and the program's own page with its conclusion and curves.

import { keepDraft, startingHash } from "./draft.js";
import { Editor } from "./editor.js";
import { byId, copyOnClick, offer, onDrop, setList, setText, showReport } from "./elements.js";
import { argumentsIn, overriding, standingAlone, withStep, withoutOverriding } from "./options.js";
import { load, run } from "./program.js";
import { PAGE, commandOf, contentOf, questionIn, typedWords } from "./question.js";
import {
  AS_RUN, CONCLUSION, SCENARIO, SWEEP, SWEEP_IN_PAGE, TABLE, hashOf, initArguments, linesIn, scenarioIn,
} from "./scenario.js";

/** @typedef {import("./options.js").Options} Options */

const TYPING_MS = 600;
const MOST_KB = 200;

const area = byId("curves-scenario", HTMLTextAreaElement);
const editor = new Editor(area, byId("curves-lines", HTMLElement));
const form = byId("curves-form", HTMLFormElement);
const within = byId("curves-within", HTMLInputElement);
const atMost = byId("curves-at-most", HTMLInputElement);
const more = byId("curves-options", HTMLInputElement);
const next = byId("curves-next", HTMLElement);
const stop = byId("curves-stop", HTMLButtonElement);
const steps = byId("curves-steps", HTMLElement);
const status = byId("curves-status", HTMLElement);
const progress = byId("curves-progress", HTMLProgressElement);
const problem = byId("curves-problem", HTMLElement);
const find = byId("curves-find", HTMLButtonElement);
const chooser = byId("curves-file", HTMLInputElement);
const result = byId("result", HTMLElement);
const remarks = byId("remarks", HTMLElement);
const saving = byId("saving", HTMLElement);
const savePage = byId("save-page", HTMLAnchorElement);
const saveData = byId("save-data", HTMLAnchorElement);

/** The page comes with the curves of the README's example. */
const first = {
  text: area.defaultValue, content: result.innerHTML, page: savePage.href, data: saveData.href,
  options: { within: within.defaultValue, atMost: atMost.defaultValue, more: "" },
  targets: JSON.parse(form.dataset.targets || "null"),
};
let running = new AbortController();
let timer = 0;

/** @returns {Options} */
const options = () => ({ within: within.value.trim(), atMost: atMost.value.trim(), more: more.value.trim() });

/** @param {Options} values */
function setOptions(values) {
  [within.value, atMost.value, more.value] = [values.within, values.atMost, values.more];
}

/**
 * Shows what follows from the scenario and the options without a simulation.
 * @param {string[] | null} targets
 */
function describe(targets = null) {
  offer(byId("save-scenario", HTMLAnchorElement), standingAlone(editor.text, options(), targets, SWEEP));
  const winning = overriding(options(), editor.text);
  setText(byId("curves-overriding", HTMLElement), winning);
  byId("curves-override", HTMLElement).hidden = !winning;
}

/** @param {string[]} step The options that the answer proposes. */
function offerStep(step) {
  const button = byId("curves-step", HTMLButtonElement);
  const alone = withStep({ within: "", atMost: "", more: "" }, step);
  setText(button, `Sweep with ${typedWords(argumentsIn(alone))}`);
  button.onclick = () => replace(editor.text, withStep(options(), step));
  next.hidden = false;
}

/**
 * Until there is a new answer, the old curves stay, but pale.
 * @param {"working" | "answered" | "failed" | "stopped"} state
 * @param {string} text
 */
function tell(state, text) {
  result.dataset.state = state;
  result.setAttribute("aria-busy", String(state === "working"));
  progress.hidden = state !== "working";
  progress.removeAttribute("value");
  stop.hidden = state !== "working" && state !== "stopped";
  setText(stop, state === "stopped" ? "Run again" : "Stop");
  setText(steps, "");
  const stale = result.hasChildNodes() ? "The pale curves belong to an earlier scenario." : "";
  setText(status, state === "failed" ? stale : state === "stopped" ? `${text} ${stale}` : text);
  showProblem(state === "failed" ? text : "");
  saving.hidden = state !== "answered";
  next.hidden = true;
  setList(remarks, []);
}

/** @param {string} message */
function showProblem(message) {
  const lines = linesIn(message);
  setText(problem, message);
  editor.mark(lines);
  find.hidden = lines.length === 0;
  setText(find, `Go to line ${lines[0]}`);
  find.onclick = () => editor.goTo(lines[0]);
}

/** @param {string} content */
function showCurves(content) {
  showReport(result, content);
  tell("answered", result.querySelector("h1")?.textContent || "");
}

/** Gives up what is being simulated, and returns the signal for the next work. */
function supersede() {
  clearTimeout(timer);
  running.abort();
  running = new AbortController();
  return running.signal;
}

async function sweep() {
  const signal = supersede();
  describe(isExample() ? first.targets : null);
  setText(byId("curves-command", HTMLElement), commandOf([...SWEEP, ...argumentsIn({ ...options(), more: "" })]));
  if (isExample()) {
    [savePage.href, saveData.href] = [first.page, first.data];
    showCurves(first.content);
    return;
  }
  tell("working", "Simulating");
  /** @type {string[]} */
  const stepTexts = [];
  const files = [{ path: SCENARIO, content: new Blob([editor.text]) }];
  try {
    const words = argumentsIn(options());
    setText(byId("curves-command", HTMLElement), commandOf([...SWEEP, ...words]));
    const request = { arguments: [...SWEEP_IN_PAGE, ...words], files, wanted: [PAGE, TABLE, CONCLUSION, AS_RUN] };
    const done = await run(request, signal, ({ step, share }) => {
      if (step) stepTexts.push(step);
      setText(steps, stepTexts.join(" "));
      if (share === undefined) return;
      progress.value = share;
      if (share === 1) setText(status, "Drawing");
    });
    // A grid that is too large for a page still has a conclusion, which says so.
    if (!done.files[PAGE]) throw new Error(done.out || done.error);
    offer(savePage, done.files[PAGE]);
    offer(saveData, done.files[TABLE]);
    showCurves(contentOf(done.files[PAGE]));
    setList(remarks, [...stepTexts, ...done.remarks]);
    describe(JSON.parse(done.files[AS_RUN]).targets);
    const step = JSON.parse(done.files[CONCLUSION]).next;
    if (step) offerStep(step.add);
  } catch (error) {
    tell("failed", /** @type {Error} */ (error).message);
  }
}

const isExample = () => hashOf(editor.text, options()) === hashOf(first.text, first.options);
const hash = () => isExample() ? "" : hashOf(editor.text, options());

function address() {
  const url = new URL(location.href);
  url.hash = hash();
  return url.href;
}

function remember() {
  history.replaceState(null, "", address());
  keepDraft("curves", hash());
}

function sweepSoon() {
  supersede();
  keepDraft("curves", hash());
  tell("working", "Simulating");
  describe();
  timer = setTimeout(() => {
    remember();
    sweep();
  }, TYPING_MS);
}

/**
 * Replaces the scenario and the options. The browser's Back button brings the old ones back.
 * @param {string} text
 * @param {Options} values
 */
function replace(text, values) {
  history.replaceState(null, "", address());
  editor.text = text;
  setOptions(values);
  history.pushState(null, "", address());
  remember();
  sweep();
}

/** @param {() => Promise<string>} source Gives a scenario, or throws an Error for the user. */
async function startFrom(source) {
  try {
    const text = await source();
    replace(text, withoutOverriding(options(), text));
  } catch (error) {
    showProblem(/** @type {Error} */ (error).message);
  }
}

async function newScenario() {
  const values = Object.fromEntries(["interval", "timeout", "nodes"].map(name =>
    [name, byId(`curves-${name}`, HTMLInputElement).value.trim()]));
  const done = await run({ arguments: initArguments(values), files: [], wanted: [] }, new AbortController().signal);
  if (done.code !== 0) throw new Error(done.error);
  return done.out;
}

/** @param {File[]} files */
async function scenarioOf(files) {
  const text = files.length === 1 && files[0].size <= MOST_KB * 1000 ? await files[0].text() : "";
  if (/^\s*(\{|\/[/*])/.test(text)) return text;
  throw new Error(`${files.map(file => file.name).join(", ")}: expected one scenario, in JSON, of up to ` +
    `${MOST_KB} kB. Logs and recordings go to the page "Your setting".`);
}

/** @param {string} followed What stands behind the #. */
function follow(followed) {
  // Links with a question for tune name this folder, and no page in it.
  if (questionIn(followed)) {
    location.replace(`ask.html${followed}`);
    return;
  }
  const asked = scenarioIn(followed);
  editor.text = asked.text ?? first.text;
  setOptions(asked.text === null && !Object.values(asked.options).some(Boolean) ? first.options : asked.options);
  remember();
  if (!isExample()) result.replaceChildren();
  else load().catch(() => {}); // The first edit says what went wrong.
  sweep();
}

for (const field of [within, atMost, more]) {
  field.addEventListener("input", sweepSoon);
  // Enter would submit the form, and so write a new scenario.
  field.addEventListener("keydown", event => event.key === "Enter" && event.preventDefault());
}
byId("curves-yield", HTMLButtonElement).addEventListener("click", () =>
  replace(editor.text, withoutOverriding(options(), editor.text)));
stop.addEventListener("click", () => {
  if (result.dataset.state === "stopped") {
    sweep();
  } else {
    supersede();
    remember();
    tell("stopped", "Stopped.");
  }
});
area.addEventListener("input", sweepSoon);
form.addEventListener("submit", event => {
  event.preventDefault();
  startFrom(newScenario);
});
chooser.addEventListener("change", () => {
  const files = Array.from(chooser.files || []);
  chooser.value = "";
  if (files.length > 0) startFrom(() => scenarioOf(files));
});
onDrop(files => startFrom(() => scenarioOf(files)));
copyOnClick("copy-link", address);
addEventListener("hashchange", () => follow(location.hash));
// On a slow line, a user may have typed before this script came.
follow(isExample() ? startingHash("curves") : hash());
