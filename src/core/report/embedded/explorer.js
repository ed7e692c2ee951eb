/** Lets a reader step through the measured points of the curves, by key, pointer or finger. It computes no figure. */
(function () {
"use strict";
var HINT = "Point at a line to read its figures. Arrow keys step along it, and from line to line. " +
  "A name in the legend hides its line.";
/** @type {Record<string, [number, number]>} The step along a line, and to another line. */
var KEYS = {
  ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1], Home: [-1e6, 0], End: [1e6, 0]
};

/** @template {keyof HTMLElementTagNameMap} T @param {Element} parent @param {T} name @param {string} text */
function add(parent, name, text) {
  var element = parent.appendChild(document.createElement(name));
  element.textContent = text;
  return element;
}

// The tile has the chart for a desk and for a phone, which have the same stops. For each line, `readings` has its
// name and then the figures of each stop.
/** @param {HTMLElement} tile @param {string[][]} readings */
function explore(tile, readings) {
  /** @type {SVGSVGElement[]} */
  var charts = Array.prototype.slice.call(tile.querySelectorAll("svg.chart"));
  var box = add(tile, "div", ""), text = add(box, "p", HINT), buttons = add(box, "div", "");
  /** @type {Place | null} */
  var here = null;
  box.className = "reading";
  text.setAttribute("aria-live", "polite");

  function shown() { return charts.filter(function (svg) { return svg.getClientRects().length; })[0] || charts[0]; }
  /** @param {SVGSVGElement} svg @returns {SVGPolylineElement[]} */
  function linesOf(svg) { return Array.prototype.slice.call(svg.querySelectorAll(".stops")); }
  /** @param {number} line */
  function isHidden(line) { return linesOf(shown())[line].style.display === "none"; }

  /** @param {(point: DOMPoint) => number} distance @param {number} [only] A line. @returns {Place | null} */
  function nearest(distance, only) {
    var least = Infinity, found = null;
    linesOf(shown()).forEach(function (stops, line) {
      if (isHidden(line) || (only !== undefined && line !== only)) return;
      for (var stop = 0; stop < stops.points.numberOfItems; stop++) {
        var own = distance(stops.points.getItem(stop));
        if (own >= least) continue;
        least = own;
        found = { line: line, stop: stop };
      }
    });
    return found;
  }
  /** @param {{x: number, y: number}} at */
  function nearestTo(at) { return nearest(function (point) { return Math.hypot(point.x - at.x, point.y - at.y); }); }

  /** @param {Place | null} place */
  function show(place) {
    var words = HINT;
    here = place;
    if (place) {
      var name = readings[place.line][0];
      words = readings[place.line][place.stop + 1];
      if (words.split("\n")[0].indexOf(name) < 0) words = name + ": " + words;
    }
    if (text.textContent !== words) text.textContent = words;
    box.classList.toggle("chosen", !!place);
    charts.forEach(function (svg) {
      var cursor = svg.querySelector(".here");
      if (cursor) cursor.remove();
      svg.dataset.tip = place ? words : "";
      if (!place) return;
      var at = linesOf(svg)[place.line].points.getItem(place.stop);
      cursor = svg.appendChild(document.createElementNS("http://www.w3.org/2000/svg", "circle"));
      cursor.setAttribute("class", "here");
      cursor.setAttribute("r", 7);
      cursor.setAttribute("cx", at.x);
      cursor.setAttribute("cy", at.y);
    });
  }

  // The first step goes to the ring, or else to the upper left.
  function begin() {
    var ring = shown().querySelector(".ring");
    show(nearestTo({ x: Number(ring && ring.getAttribute("cx")), y: Number(ring && ring.getAttribute("cy")) }));
  }
  // Another line is read at the nearest detection time.
  /** @param {number} along @param {number} across */
  function step(along, across) {
    if (!here) return begin();
    var line = here.line, count = readings.length;
    if (along) return show({ line: line, stop: Math.max(0, Math.min(readings[line].length - 2, here.stop + along)) });
    var x = linesOf(shown())[line].points.getItem(here.stop).x;
    do line = (line + across + count) % count; while (isHidden(line) && line !== here.line);
    show(nearest(function (point) { return Math.abs(point.x - x); }, line));
  }

  /** @param {string} label @param {number} along @param {number} across */
  function addButton(label, along, across) {
    add(buttons, "button", label).addEventListener("click", function () { step(along, across); });
  }
  addButton("\u2190 Faster", -1, 0);
  addButton("Slower \u2192", 1, 0);
  if (readings.length > 1) addButton("Next line", 0, 1);

  charts.forEach(function (svg) {
    /** @param {PointerEvent} event */
    function follow(event) {
      var matrix = svg.getScreenCTM();
      if (!matrix || /** @type {Element} */ (event.target).closest(".key")) return;
      show(nearestTo(new DOMPoint(event.clientX, event.clientY).matrixTransform(matrix.inverse())));
    }
    svg.dataset.tip = "";
    svg.setAttribute("tabindex", "0");
    svg.setAttribute("role", "group");
    svg.addEventListener("pointerdown", follow);
    svg.addEventListener("pointermove", follow);
    svg.addEventListener("focus", function () { if (!here) begin(); });
    svg.addEventListener("toggled", function () { if (here && isHidden(here.line)) show(null); });
    svg.addEventListener("keydown", function (event) {
      var by = KEYS[event.key];
      if (!by || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      step(by[0], by[1]);
    });
  });
}

document.querySelectorAll(".readings").forEach(function (data) {
  var readings = JSON.parse(data.textContent || "[]");
  if (data.parentElement && readings.length) explore(data.parentElement, readings);
});
})();
