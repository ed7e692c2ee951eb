// The lecture view. A button adds a fault to the scenario, and the program runs it again from the beginning.
// The same seed gives the same past, so only the future changes.

import { draw, silencesOf } from "./board.js";
import { byId, offer, setText } from "./elements.js";
import * as lessons from "./lesson.js";
import { run } from "./program.js";
import { commandOf } from "./question.js";

/** @type {Record<string, string>} */
const CAPTIONS = {
  stall: "The node pauses.",
  wake: "The pause is over.",
  crash: "The node stops.",
  recover: "The node starts again.",
  partition: "The link begins to lose packets.",
  heal: "The link works again.",
  suspect: "suspects the node.",
  trust: "trusts the node again.",
};

const timeout = byId("lecture-timeout", HTMLSelectElement);
const threshold = byId("lecture-threshold", HTMLSelectElement);
const speed = byId("lecture-speed", HTMLSelectElement);
const slider = byId("lecture-slider", HTMLInputElement);
const play = byId("lecture-play", HTMLButtonElement);
const log = byId("lecture-log", HTMLElement);
const view = byId("lecture", HTMLElement);
const [stop, pause, cut, lose] = ["stop", "pause", "cut", "lose"].map(id => byId(`lecture-${id}`, HTMLButtonElement));

/** @type {lessons.Action[]} */
let actions = [];
/** @type {lessons.Happening[]} */
let happenings = [];
/** @type {[string, import("./board.js").Shown][]} */
let boards = [];
let now = 0;
let isPlaying = !matchMedia("(prefers-reduced-motion: reduce)").matches;
let running = new AbortController();

const past = () => actions.filter(action => action.at <= now);

function showLog() {
  const stops = lessons.spansOf(happenings, "crash", "recover");
  const isMoot = (/** @type {lessons.Happening} */ { at, event }) =>
    event === "wake" && stops.some(([begin, end]) => begin <= at && at < end);
  const captioned = happenings.filter(one => one.at <= now && CAPTIONS[one.event] && !isMoot(one));
  const lines = captioned.map(({ at, label, event }) =>
    `${at.toFixed(3)} s: ${label === lessons.FIXED ? "The fixed timeout " : label && "Phi "}${CAPTIONS[event]}`);
  // A screen reader reads only the lines that are added.
  while (log.lastElementChild && log.lastElementChild.textContent !== lines[log.children.length - 1])
    log.lastElementChild.remove();
  for (const line of lines.slice(log.children.length)) log.appendChild(document.createElement("li")).textContent = line;
}

function show() {
  const { isStopped, isCut } = lessons.stateAfter(past());
  const isOver = now >= lessons.LENGTH_S;
  setText(stop, isStopped ? "Start the node" : "Stop the node");
  setText(cut, isCut ? "Restore the link" : "Cut the link");
  setText(play, isOver ? "Begin again" : isPlaying ? "Hold" : "Play");
  for (const button of [stop, pause, cut, lose])
    button.setAttribute("aria-disabled", String(isOver || (isStopped && button === pause)));
  slider.value = String(now);
  setText(byId("lecture-time", HTMLElement), `${now.toFixed(1)} s`);
  for (const [id, shown] of boards) {
    draw(byId(`${id}-board`, SVGSVGElement), shown, now);
    const last = happenings.filter(one => one.label === shown.label && one.at <= now).pop();
    const verdict = byId(`${id}-verdict`, HTMLElement);
    verdict.dataset.verdict = last ? last.event : "trust";
    setText(verdict, `${verdict.dataset.verdict}s the node`);
  }
  showLog();
}

async function simulate() {
  running.abort();
  running = new AbortController();
  view.dataset.state = "working";
  const scenario = lessons.scenarioOf({ timeout: timeout.value, threshold: threshold.value, actions });
  const address = `#timeout=${timeout.value}&threshold=${threshold.value}&do=${lessons.textOf(actions)}`;
  history.replaceState(null, "", address);
  setText(byId("lecture-scenario", HTMLElement), scenario);
  offer(byId("lecture-save", HTMLAnchorElement), scenario);
  const files = [{ path: "lecture.json", content: new Blob([scenario]) }];
  const problem = byId("lecture-problem", HTMLElement);
  try {
    const wanted = [lessons.TIMELINE, lessons.LEVELS];
    const done = await run({ arguments: lessons.COMMAND, files, wanted }, running.signal);
    if (done.code !== 0) throw new Error(done.error);
    happenings = lessons.happeningsIn(done.files[lessons.TIMELINE]);
    const silences = silencesOf(happenings, lessons.LENGTH_S);
    const levels = lessons.levelsIn(done.files[lessons.LEVELS]);
    boards = [
      ["fixed", { happenings, label: lessons.FIXED, levels: silences, limit: Number(timeout.value), unit: " s" }],
      ["phi", { happenings, label: lessons.PHI, levels, limit: Number(threshold.value), unit: "" }],
    ];
    setText(problem, "");
    view.dataset.state = "ready";
  } catch (error) {
    setText(problem, /** @type {Error} */ (error).message);
    view.dataset.state = "failed";
  }
  show();
}

/**
 * What was done later than now is undone.
 * @param {HTMLButtonElement} button
 * @param {(state: ReturnType<typeof lessons.stateAfter>) => lessons.Deed} deed
 */
function actOn(button, deed) {
  button.addEventListener("click", () => {
    if (button.getAttribute("aria-disabled") === "true") return;
    const before = past();
    now = Math.ceil(now * 10) / 10;
    if (before.some(action => action.at >= now)) now = Math.round(now * 10 + 1) / 10;
    if (now < lessons.LENGTH_S) actions = [...before, { deed: deed(lessons.stateAfter(before)), at: now }];
    simulate();
    show();
  });
}

function followAddress() {
  const parts = new URLSearchParams(location.hash.slice(1));
  for (const [key, choice] of Object.entries({ timeout, threshold })) {
    const option = Array.from(choice.options).find(one => one.value === parts.get(key));
    if (option) option.selected = true;
  }
  actions = lessons.actionsIn(parts.get("do") || "");
  now = 0;
  simulate();
}

let lastFrame = 0;

/** @param {number} at */
function advance(at) {
  // A hidden tab gets no frames, and the lecture waits for it.
  const passed = Math.min(0.25, (at - lastFrame) / 1000);
  lastFrame = at;
  if (isPlaying && view.dataset.state === "ready" && now < lessons.LENGTH_S) {
    now = Math.min(lessons.LENGTH_S, now + passed * Number(speed.value));
    show();
  }
  requestAnimationFrame(advance);
}

actOn(stop, ({ isStopped }) => isStopped ? "start" : "stop");
actOn(cut, ({ isCut }) => isCut ? "mend" : "cut");
actOn(pause, () => "pause");
actOn(lose, () => "lose");
play.addEventListener("click", () => {
  isPlaying = now >= lessons.LENGTH_S || !isPlaying;
  if (now >= lessons.LENGTH_S) {
    [now, actions] = [0, []];
    simulate();
  }
  show();
});
slider.addEventListener("input", () => {
  now = Number(slider.value);
  show();
});
for (const choice of [timeout, threshold]) choice.addEventListener("change", simulate);
addEventListener("hashchange", followAddress);
slider.max = String(lessons.LENGTH_S);
setText(byId("lecture-command", HTMLElement), commandOf(lessons.COMMAND));
followAddress();
requestAnimationFrame(advance);
