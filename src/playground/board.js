// Draws the last half minute of one detector: the heartbeats above, and its level below.

import { spansOf } from "./lesson.js";

/** @typedef {import("./lesson.js").Happening} Happening */
/**
 * @typedef {object} Shown
 * @property {Happening[]} happenings
 * @property {string} label Of the detector.
 * @property {[number, number][]} levels
 * @property {number} limit At this level it suspects.
 * @property {string} unit
 */

const SHOWN_S = 30;
const [LEFT, RIGHT, SENDER, MONITOR, TOP, BOTTOM] = [58, 436, 24, 62, 80, 190];
const TROUBLES = [["stall", "wake", "paused"], ["crash", "recover", "stopped"], ["partition", "heal", "cut off"]];

/**
 * The seconds since the last heartbeat, which is all that a fixed timeout looks at.
 * @param {Happening[]} happenings
 * @param {number} end
 * @returns {[number, number][]}
 */
export function silencesOf(happenings, end) {
  const arrivals = happenings.filter(one => one.event === "arrive").map(one => one.at);
  return arrivals.flatMap((at, i) => {
    const next = i + 1 < arrivals.length ? arrivals[i + 1] : end;
    return /** @type {[number, number][]} */ ([[at, 0], [next, next - at]]);
  });
}

/**
 * The part of a line between two times, with a further point wherever it crosses `top`.
 * @param {[number, number][]} points
 * @param {number} from
 * @param {number} to
 * @param {number} top
 */
function clipped(points, from, to, top) {
  return points.slice(1).flatMap(([end, last], i) => {
    const [begin, first] = points[i];
    if (end < from || begin > to) return [];
    if (begin === end || !Number.isFinite(last)) return [[Math.min(end, to), Math.min(last, top)]];
    const slope = (last - first) / (end - begin);
    const times = [Math.max(begin, from), Math.min(end, to)];
    const crossing = begin + (top - first) / slope;
    if (crossing > times[0] && crossing < times[1]) times.splice(1, 0, crossing);
    return times.map(at => [at, Math.min(top, first + slope * (at - begin))]);
  });
}

/**
 * @param {SVGSVGElement} svg
 * @param {Shown} shown
 * @param {number} now
 */
export function draw(svg, { happenings, label, levels, limit, unit }, now) {
  const from = Math.max(0, now - SHOWN_S);
  const x = (/** @type {number} */ at) => LEFT + (RIGHT - LEFT) * (Math.min(now, Math.max(from, at)) - from) / SHOWN_S;
  const y = (/** @type {number} */ level) => BOTTOM - (BOTTOM - TOP) * level / (2 * limit);
  /** @type {(name: string, attributes: Record<string, string | number>, text?: string) => void} */
  const add = (name, attributes, text = "") => {
    const element = svg.appendChild(document.createElementNS("http://www.w3.org/2000/svg", name));
    for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
    element.textContent = text;
  };
  const isShown = (/** @type {number[]} */ [begin, end]) => begin <= now && end > from;
  svg.replaceChildren();

  for (const [begins, ends, word] of TROUBLES) {
    for (const [begin, end] of spansOf(happenings, begins, ends).filter(isShown)) {
      const width = x(end) - x(begin);
      add("rect", { class: "trouble", x: x(begin), y: SENDER, width, height: MONITOR - SENDER });
      if (width > 7 * word.length) add("text", { x: x(begin), y: SENDER - 6 }, word);
    }
  }
  const own = happenings.filter(one => one.label === label);
  for (const [begin, end] of spansOf(own, "suspect", "trust").filter(isShown))
    add("rect", { class: "suspect", x: x(begin), y: TOP, width: x(end) - x(begin), height: BOTTOM - TOP });

  /** @type {[number, string, string][]} */
  const lines = [[SENDER, "node", ""], [MONITOR, "monitor", ""], [y(limit), limit + unit, "limit"], [BOTTOM, "0", ""]];
  for (const [height, name, kind] of lines) {
    add("line", { class: kind, x1: LEFT, x2: RIGHT, y1: height, y2: height });
    add("text", { x: LEFT - 6, y: height + 4, "text-anchor": "end" }, name);
  }
  for (let tick = Math.ceil(from / 10) * 10; tick < from + SHOWN_S - 1; tick += 10)
    add("text", { x: LEFT + (RIGHT - LEFT) * (tick - from) / SHOWN_S, y: BOTTOM + 18 }, `${tick} s`);

  // A heartbeat arrives long before the next one is sent.
  let sent = -1;
  for (const { at, event } of happenings.filter(one => one.at >= from && one.at <= now)) {
    if (event === "send") sent = at;
    if (event === "arrive" && sent >= 0)
      add("line", { class: "beat", x1: x(sent), y1: SENDER, x2: x(at), y2: MONITOR });
    if (event === "lost") {
      const [left, middle] = [x(at), (SENDER + MONITOR) / 2];
      const cross = [[0, 0], [-4, -4], [4, 4], [0, 0], [4, -4], [-4, 4]].map(([dx, dy]) => [left + dx, middle + dy]);
      add("polyline", { class: "lost", points: [[left, SENDER], ...cross].join(" ") });
    }
  }
  const points = clipped(levels, from, now, 2 * limit).map(([at, level]) => `${x(at)},${y(level)}`);
  add("polyline", { class: "level", points: points.join(" ") });
}
