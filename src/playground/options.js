// The limits and further options of a sweep: how they stand to the scenario, and how a next step changes them.
import { commandOf, limitArguments, optionsIn, typedWords } from "./question.js";

/**
 * @typedef {object} Options As typed into the page.
 * @property {string} within
 * @property {string} atMost
 * @property {string} more
 */

const FIELDS = /** @type {const} */ ([["--within", "within"], ["--at-most", "atMost"]]);

/**
 * The scenario with blanks in place of its comments, so that places in both are the same.
 * @param {string} scenario
 */
const withoutComments = scenario => scenario.replace(/"(?:[^"\\\n]|\\.)*"|\/\/.*|\/\*[^]*?\*\//g,
  found => found.startsWith('"') ? found : found.replace(/[^\n]/g, " "));

/** @param {string} scenario */
const targetsIn = scenario => /"targets"\s*:\s*(\[[^\]]*\]|"[^"]*")/.exec(withoutComments(scenario));

/**
 * Throws an Error for the user if a page cannot take them.
 * @param {Options} options
 */
export function argumentsIn({ within, atMost, more }) {
  return [...limitArguments([["--within", within], ["--at-most", atMost]]), ...optionsIn(more)];
}

/**
 * Each option with its values.
 * @param {string[]} words
 */
function grouped(words) {
  /** @type {string[][]} */
  const groups = [];
  for (const word of words) {
    const joined = /^(--[^=]+)=(.*)$/s.exec(word);
    if (word.startsWith("--") || groups.length === 0) groups.push(joined ? joined.slice(1) : [word]);
    else groups[groups.length - 1].push(word);
  }
  return groups;
}

/** @param {string[]} group */
const changesScenario = ([option]) => option === "--axis" || option === "--set";

/**
 * Two options with the same subject cannot stand side by side.
 * @param {string[]} group
 */
function subjectOf(group) {
  const [option, value = ""] = group;
  if (changesScenario(group)) return `${option} ${value.split("=")[0]}`;
  // A limit is on one state and measure: "p50 5s of dead", "1/day per cluster".
  const measure = value.match(/\bof \w+|per cluster|\b(p\d+|mean|max)\b/g) || [];
  return FIELDS.some(([name]) => name === option) ? [option, ...measure].join(" ") : option;
}

/**
 * What stands in the options, if they can be read.
 * @param {Options} options
 */
function groupsIn({ more }) {
  try {
    return grouped(optionsIn(more));
  } catch (error) {
    return null; // The sweep says what is wrong.
  }
}

/**
 * The options that win over something in the scenario.
 * @param {Options} options
 * @param {string} scenario
 */
export function overriding(options, scenario) {
  const limits = targetsIn(scenario) ? argumentsIn({ ...options, more: "" }) : [];
  return typedWords([...limits, ...(groupsIn(options) || []).filter(changesScenario).flat()]);
}

/**
 * @param {Options} options
 * @param {string} scenario
 * @returns {Options}
 */
export function withoutOverriding(options, scenario) {
  const groups = groupsIn(options);
  const more = groups ? typedWords(groups.filter(group => !changesScenario(group)).flat()) : options.more;
  return targetsIn(scenario) ? { within: "", atMost: "", more } : { ...options, more };
}

/**
 * Adds the options of a next step, which replace those on the same subject. Limits go into their fields.
 * @param {Options} options
 * @param {string[]} step
 * @returns {Options}
 */
export function withStep(options, step) {
  const added = grouped(step).filter(([option]) => option !== "--out"); // Each run here has an empty folder.
  const out = { ...options };
  const kept = (groupsIn(options) || []).filter(group => !added.some(one => subjectOf(one) === subjectOf(group)));
  for (const [option, field] of FIELDS) {
    const own = options[field] && subjectOf([option, options[field]]);
    const at = added.findIndex(group => group[0] === option && (!own || own === subjectOf(group)));
    if (at >= 0) out[field] = added.splice(at, 1)[0][1];
  }
  return { ...out, more: typedWords([...kept, ...added].flat()) };
}

/**
 * Its lines keep their numbers.
 * @param {string} scenario
 * @param {string[]} targets
 */
function withTargets(scenario, targets) {
  const entry = `"targets": ${JSON.stringify(targets)}`;
  const own = targetsIn(scenario);
  const at = own ? own.index : withoutComments(scenario).indexOf("{") + 1;
  return scenario.slice(0, at) + (own ? entry + own[0].replace(/[^\n]/g, "") : ` ${entry},`) +
    scenario.slice(at + (own ? own[0].length : 0));
}

/**
 * The scenario as a file that asks the same question.
 * @param {string} scenario
 * @param {Options} options
 * @param {string[] | null} targets As the program has understood the limits. Null until it has answered.
 * @param {string[]} sweep The command without options.
 */
export function standingAlone(scenario, options, targets, sweep) {
  const takesLimits = targets && (options.within || options.atMost);
  const text = takesLimits ? withTargets(scenario, targets) : scenario;
  const rest = groupsIn(options) ? argumentsIn(takesLimits ? { ...options, within: "", atMost: "" } : options) : [];
  if (rest.length === 0) return text;
  return `${text.trimEnd()}\n// To repeat the answer: ${commandOf([...sweep, ...rest]).replace(/\s/g, " ")}\n`;
}
