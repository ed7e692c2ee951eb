// A scenario in its forms: the address, and the program's arguments.

import { OUT } from "./question.js";

export const SCENARIO = "scenario.json";
export const TABLE = `${OUT}/cells.csv`;

export const CONCLUSION = `${OUT}/conclusion.json`;
export const AS_RUN = `${OUT}/scenario.json`;

/** What a user types into a terminal. */
export const SWEEP = ["sweep", SCENARIO];
/** The same for a page, which is no terminal and has to find the results. */
export const SWEEP_IN_PAGE = [...SWEEP, "--summary", "--out", OUT];

/** @param {Record<string, string>} values Options of init by name. Empty ones keep their default. */
export function initArguments(values = {}) {
  return ["init", "-", ...Object.entries(values).flatMap(([name, value]) => value ? [`--${name}=${value}`] : [])];
}

/**
 * The scenario stands behind the #, which a browser does not send to the server.
 * @param {string} text
 * @param {import("./options.js").Options} options
 */
export function hashOf(text, { within, atMost, more }) {
  const given = [["within", within], ["at-most", atMost], ["options", more]].filter(([, value]) => value);
  return `#${new URLSearchParams([["scenario", text], ...given])}`;
}

/**
 * @param {string} hash
 * @returns {{text: string | null, options: import("./options.js").Options}} The text is null if the address holds none.
 */
export function scenarioIn(hash) {
  const parts = new URLSearchParams(hash.slice(1));
  const [within, atMost, more] = ["within", "at-most", "options"].map(key => parts.get(key) || "");
  return { text: parts.get("scenario"), options: { within, atMost, more } };
}

/**
 * The lines of the scenario that an error message names.
 * @param {string} message
 */
export function linesIn(message) {
  return Array.from(message.matchAll(/^(?:flatline: )?scenario\.json:(\d+)/gm), found => Number(found[1]));
}
