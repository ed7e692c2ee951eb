// A scenario in its forms: the address, and the program's arguments.

import { OUT } from "./question.js";

export const SCENARIO = "scenario.json";
export const TABLE = `${OUT}/cells.csv`;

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
 * @param {string} options Of sweep, as typed.
 */
export function hashOf(text, options) {
  return `#${new URLSearchParams({ scenario: text, ...(options ? { options } : {}) })}`;
}

/**
 * @param {string} hash
 * @returns {{text: string | null, options: string}} The text is null if the address holds none.
 */
export function scenarioIn(hash) {
  const parts = new URLSearchParams(hash.slice(1));
  return { text: parts.get("scenario"), options: parts.get("options") || "" };
}

/**
 * The lines of the scenario that an error message names.
 * @param {string} message
 */
export function linesIn(message) {
  return Array.from(message.matchAll(/^(?:flatline: )?scenario\.json:(\d+)/gm), found => Number(found[1]));
}
