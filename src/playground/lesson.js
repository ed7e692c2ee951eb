// The lecture as a scenario, and what the program's tables say of it. Nothing is simulated here.

/** @typedef {"stop" | "start" | "cut" | "mend" | "pause" | "lose"} Deed */
/** @typedef {{ deed: Deed, at: number }} Action */
/** @typedef {{ timeout: string, threshold: string, actions: Action[] }} Lesson */
/** @typedef {{ at: number, label: string, event: string }} Happening */

/** timeline.csv holds 90 heartbeats. It begins at 0 if a detector suspects in the first quarter. */
export const LENGTH_S = 90;
/** This pause is longer than every timeout on offer, so one does. */
const FIRST_PAUSE = { stall: { node: "node/0", at: "5s", length: "6s" } };
/** A short window forgets a pause while the audience watches. */
const LEARNING = { window: 20, min_deviation: "200ms", first_beat_estimate: "1s" };

export const FIXED = "fixed timeout";
export const PHI = "phi";
export const COMMAND = ["run", "lecture.json", "--out", "lecture", "--levels", "levels.csv"];
export const TIMELINE = "lecture/timeline.csv";
export const LEVELS = "levels.csv";

/** @param {number} seconds */
const time = seconds => `${Math.round(seconds * 1000)}ms`;

/**
 * @param {Action} action
 * @param {Action[]} later
 * @returns {object[]}
 */
function faultsOf({ deed, at }, later) {
  const end = later.find(one => one.deed === (deed === "stop" ? "start" : "mend"));
  const node = { node: "node/0", at: time(at) };
  const link = { a: "node", b: "monitor", at: time(at) };
  switch (deed) {
    case "stop": return [{ crash: end ? { ...node, recover_after: time(end.at - at) } : node }];
    case "cut": return [{ partition: { ...link, length: time((end ? end.at : LENGTH_S + 1) - at) } }];
    case "pause": return [{ stall: { ...node, length: "3s" } }];
    case "lose": return [{ partition: { ...link, length: "2s", direction: "a_to_b" } }];
    default: return [];
  }
}

/** @param {Lesson} lesson */
export function scenarioOf({ timeout, threshold, actions }) {
  const parts = {
    name: "lecture",
    nodes: { node: 1, monitor: 1 },
    link: { delay: { lognormal: { median: "150ms", sigma: 0.3 } } },
    watch: { push: { from: "node", to: "monitor", interval: "1s" } },
    detectors: [
      { label: FIXED, fixed_timeout: { timeout: `${timeout}s` } },
      { label: PHI, phi_normal: { threshold: Number(threshold), ...LEARNING } },
    ],
    faults: [FIRST_PAUSE, ...actions.flatMap((action, i) => faultsOf(action, actions.slice(i + 1)))],
    warm_up: "30s",
    duration: `${LENGTH_S}s`,
  };
  const lines = Object.entries(parts).map(([key, value]) => `  "${key}": ` + (Array.isArray(value)
    ? `[\n${value.map(item => `    ${JSON.stringify(item)}`).join(",\n")}\n  ]` : JSON.stringify(value)));
  return `{\n${lines.join(",\n")}\n}\n`;
}

/**
 * Whether the node is stopped, or the link is cut, after these actions.
 * @param {Action[]} actions
 */
export function stateAfter(actions) {
  const count = (/** @type {Deed} */ deed) => actions.filter(action => action.deed === deed).length;
  return { isStopped: count("stop") > count("start"), isCut: count("cut") > count("mend") };
}

/**
 * Leaves out what cannot be done at its time, since anybody can edit an address.
 * @param {string} text Such as "stop@20,start@31.5".
 */
export function actionsIn(text) {
  /** @type {Action[]} */
  const actions = [];
  for (const [, word, number] of text.matchAll(/(stop|start|cut|mend|pause|lose)@(\d+(?:\.\d{1,3})?)/g)) {
    const deed = /** @type {Deed} */ (word);
    const at = Number(number);
    const { isStopped, isCut } = stateAfter(actions);
    const can = { stop: !isStopped, start: isStopped, cut: !isCut, mend: isCut, pause: !isStopped, lose: true };
    if (can[deed] && at < LENGTH_S && actions.every(action => action.at < at)) actions.push({ deed, at });
  }
  return actions;
}

/** @param {Action[]} actions */
export function textOf(actions) {
  return actions.map(({ deed, at }) => `${deed}@${at}`).join(",");
}

/**
 * No field of these tables has a comma.
 * @param {string} csv
 */
function rowsOf(csv) {
  const [header, ...lines] = csv.trim().split("\n").map(line => line.split(","));
  return lines.map(line => Object.fromEntries(header.map((name, i) => [name, line[i]])));
}

/**
 * @param {string} timeline
 * @returns {Happening[]}
 */
export function happeningsIn(timeline) {
  return rowsOf(timeline).map(row => ({ at: Number(row.time_s), label: row.label, event: row.event }));
}

/**
 * @param {string} levels
 * @returns {[number, number][]}
 */
export function levelsIn(levels) {
  return rowsOf(levels).map(row => [Number(row.time_s), Number(row.level.replace("inf", "Infinity"))]);
}

/**
 * The times from each event of one kind to its end. They do not overlap.
 * @param {Happening[]} happenings
 * @param {string} begins
 * @param {string} ends
 * @returns {[number, number][]}
 */
export function spansOf(happenings, begins, ends) {
  /** @type {[number, number][]} */
  const spans = [];
  let open = 0;
  for (const { at, event } of happenings) {
    if (event === begins && open++ === 0) spans.push([at, Infinity]);
    if (event === ends && open > 0 && --open === 0) spans[spans.length - 1][1] = at;
  }
  return spans;
}
