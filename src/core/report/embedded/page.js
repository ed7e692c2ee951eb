/** The script of every page: tips under the pointer, series that hide, tables that sort, and the slider. */
/** A page shows the same content without the script. */
/** Pages leave out the lines that begin like this one. Keep each JSDoc comment on one line of its own. */
(function () {
"use strict";
/** @type {Unit[]} */
var units = [["d", 86400, 2], ["h", 3600, 2], ["min", 60, 2], ["s", 1, 1], ["ms", 1e-3, 1], ["us", 1e-6, 1]];
/** @template {string} Q @param {Q} query @param {ParentNode | null} [root] @returns {Found<Q>[]} */
function all(query, root) { return Array.prototype.slice.call((root || document).querySelectorAll(query)); }
/** @param {string} id @returns {any} */
function byId(id) { return document.getElementById(id); }

// Three digits, as the rest of the page writes numbers.
/** @param {number} value */
function number(value) {
  var size = Math.abs(value);
  if (size >= 1000) return Math.round(value).toLocaleString("en");
  if (size && size < 1e-4) return value.toPrecision(2).replace(/\.0(?=e)/, "");
  return String(+value.toPrecision(3));
}
/** @param {number | null} seconds */
function time(seconds) {
  if (seconds === null) return "never";
  var unit = units.filter(function (u) { return Math.abs(seconds) >= u[1] * u[2] * (1 - 1e-6); })[0] || units[5];
  return seconds ? number(seconds / unit[1]) + " " + unit[0] : "0 s";
}

// A tip beside the pointer: what a mark says of itself, or the values at this place.
var tip = document.createElement("div");
tip.id = "tip";
tip.hidden = true;
document.body.appendChild(tip);
/** @param {string} axis @param {number} pixel */
function under(axis, pixel) {
  /** @type {any[]} */
  var a = axis.split(" "), lo = +a[1], hi = +a[2], part = (pixel - a[3]) / (a[4] - a[3]);
  var value = a[0] === "log" ? lo * Math.pow(hi / lo, part) : lo + (hi - lo) * part;
  return a[5] === "seconds" ? time(value) : a[5] === "percent" ? number(100 * value) + " %" : number(value);
}
/** @param {string} axis @param {number} value */
function pixel(axis, value) {
  /** @type {any[]} */
  var a = axis.split(" "), lo = +a[1], hi = +a[2];
  var part = a[0] === "log" ? Math.log(value / lo) / Math.log(hi / lo) : (value - lo) / (hi - lo);
  return +a[3] + Math.min(1, Math.max(0, part)) * (a[4] - a[3]);
}
// The tip of the point that is nearest to the pointer, if one is within reach.
/** @param {Chart} svg @param {PointerEvent} event */
function nearestTip(svg, event) {
  var least = 40, text = '';
  all('.dot > title, .hollow > title, .speck > title', svg).forEach(function(title) {
    var box = (title.parentElement || title).getBoundingClientRect();
    var distance =
        Math.hypot(box.x + box.width / 2 - event.clientX, box.y + box.height / 2 - event.clientY);
    if (!box.width || distance > least) return;
    least = distance;
    text = title.textContent || '';
  });
  return text;
}
all("svg.chart").forEach(function (svg) {
  /** @param {PointerEvent} event */
  function show(event) {
    /** @type {any} */
    var mark = event.target, title = mark.querySelector && mark.querySelector("title"), text = "";
    if (title && mark !== svg) text = title.textContent;
    if (mark.dataset && mark.dataset.x) {
      var at = new DOMPoint(event.clientX, event.clientY).matrixTransform(svg.getScreenCTM().inverse());
      text = under(mark.dataset.x, at.x) + "  \u00b7  " + under(mark.dataset.y, at.y);
    }
    // Curves have their figures beneath them too, where no finger hides them.
    if (svg.dataset.tip === undefined) text = text || nearestTip(svg, event);
    else text = event.pointerType === "touch" ? "" : svg.dataset.tip;
    tip.textContent = text;
    tip.hidden = !text;
    tip.style.left = Math.max(4, Math.min(event.clientX + 14, innerWidth - tip.offsetWidth - 6)) + "px";
    tip.style.top = Math.max(4, event.clientY - tip.offsetHeight - 12) + "px";
  }
  svg.addEventListener("pointermove", show);
  svg.addEventListener("pointerdown", show);
  // A finger leaves when it is lifted, and only then can its tip be read.
  svg.addEventListener("pointerleave", function (event) { if (event.pointerType !== "touch") tip.hidden = true; });
});
addEventListener("scroll", function () { tip.hidden = true; }, true);
addEventListener("pointerdown", function () { tip.hidden = true; }, true);

// Paper has no clicks, so all that is folded is printed, apart from the captions of the first sheet.
addEventListener("beforeprint", function () {
  all("details:not([open])").forEach(function (one) {
    if (one.closest(".sheet figcaption, .verdict, .off-record")) return;
    one.setAttribute("open", "");
    one.classList.add("unfolded");
  });
});
addEventListener("afterprint", function () {
  all(".unfolded").forEach(function (one) {
    one.removeAttribute("open");
    one.classList.remove("unfolded");
  });
});

// A table that is larger than its frame says so.
var sizes = new ResizeObserver(function (entries) {
  entries.forEach(function (entry) {
    entry.target.classList.toggle("clipped", entry.target.scrollWidth > entry.target.clientWidth + 1);
    entry.target.classList.toggle("long", entry.target.scrollHeight > entry.target.clientHeight + 1);
  });
});
all(".wide").forEach(function (box) { sizes.observe(box); });

// A click on a name in a legend hides its series, or shows it again.
all(".key").forEach(function (key) {
  function toggle() {
    var hide = !key.classList.contains("off");
    key.classList.toggle("off", hide);
    key.setAttribute("aria-pressed", !hide);
    all("." + key.dataset.series, key.closest("svg")).forEach(function (mark) {
      if (!mark.closest(".key")) mark.style.display = hide ? "none" : "";
    });
    key.dispatchEvent(new Event("toggled", { bubbles: true }));
  }
  (key.closest("svg") || key).setAttribute("role", "group");
  key.setAttribute("role", "button");
  key.setAttribute("tabindex", "0");
  key.setAttribute("aria-pressed", "true");
  key.addEventListener("click", toggle);
  key.addEventListener("keydown", function (event) {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    toggle();
  });
});

// A cell by its size: "1.2 s" before "3 min", "none seen" before any number.
/** @param {string} text @returns {any} A number, a text, or null for an empty cell. */
function size(text) {
  if (/^(none|never a)/.test(text)) return 0;
  if (/^(never|until)/.test(text)) return Infinity;
  if (/^-?(\d+d )?\d+:\d\d/.test(text)) return text;
  /** @type {any} */
  var found = /^[<>~]? ?(-?[\d,.]+(?:e-?\d+)?)\s?([a-z]*)/.exec(text);
  if (!found) return text === "-" || text === "" ? null : text;
  var unit = units.filter(function (u) { return u[0] === found[2]; })[0];
  return parseFloat(found[1].replace(/,/g, "")) * (unit ? unit[1] : 1);
}
all(".wide table").forEach(function (table) {
  var heads = all("thead tr:last-child th", table), body = table.tBodies[table.tBodies.length - 1];
  // A row without a name belongs to the one above it, and would lose its meaning elsewhere.
  var hasGroups = all("tr", body).some(function (row) { return !row.cells[0].textContent; });
  if (body.rows.length < 3 || hasGroups || table.closest(".verdict, .story")) return;
  heads.forEach(function (head, column) {
    if (!head.textContent) return;
    var button = document.createElement("button");
    button.type = "button";
    button.title = "Sort by this column";
    button.textContent = head.textContent;
    head.textContent = "";
    head.appendChild(button);
    button.addEventListener("click", function () {
      var down = head.getAttribute("aria-sort") === "ascending";
      heads.forEach(function (other) { other.removeAttribute("aria-sort"); });
      head.setAttribute("aria-sort", down ? "descending" : "ascending");
      all("tr", body).map(function (row, i) { return [size(row.cells[column].textContent), i, row]; })
        .sort(function (a, b) {
          /** @ts-expect-error JavaScript subtracts booleans as 0 and 1. */
          if (a[0] === null || b[0] === null) return (a[0] === null) - (b[0] === null) || a[1] - b[1];
          /** @ts-expect-error JavaScript subtracts booleans as 0 and 1. */
          var order = typeof a[0] === "number" && typeof b[0] === "number" ? (a[0] > b[0]) - (a[0] < b[0])
            : String(a[0]).localeCompare(String(b[0]), "en", { numeric: true });
          return (down ? -order : order) || a[1] - b[1];
        }).forEach(function (entry) { body.appendChild(entry[2]); });
    });
  });
});

// The slider: one setting at a time, with what it does.
/** @type {Dial} */
var dial = byId("dial");
if (!dial) return;
/** @type {Stop[]} */
var stops = JSON.parse(byId("stops").textContent), nodes = byId("nodes");
var spread = byId("stops").dataset.spread;
// A rate that rests on assumptions has one digit.
/** @param {number} rate */
function assumed(rate) { return rate < 0.001 ? "< 0.001" : number(+rate.toPrecision(1)); }
// Two digits, rounded up as in the answer's sentences.
/** @param {number} most */
function bound(most) {
  var near = most;
  while (+near.toPrecision(2) < most) near *= 1.004;
  return number(+near.toPrecision(2));
}
/** @param {number} mean @param {number} lo @param {number} hi */
function figures(mean, lo, hi) {
  if (spread === "assumed") return [assumed(mean), "assumed"];
  if (spread === "machines")
    return [assumed(mean), "assumed; on calm machines " + assumed(lo) + ", on rough ones " + assumed(hi)];
  if (!mean) return ["none seen", hi ? "at most " + bound(hi) : ""];
  return [number(mean), hi ? number(lo) + " to " + number(hi) : ""];
}
/** @param {string} id @param {Stop} stop @param {number} factor */
function alarms(id, stop, factor) {
  var texts = figures(stop[4] * factor, stop[5] * factor, stop[6] * factor);
  byId(id).textContent = texts[0];
  byId(id + "-more").textContent = texts[1];
}
function nearest() {
  /** @param {Stop} stop */
  function off(stop) { return Math.abs(stop[0] - dial.value); }
  return stops.reduce(function (a, b) { return off(b) < off(a) ? b : a; });
}
function move() {
  var stop = nearest();
  byId("setting").textContent = stop[1];
  dial.setAttribute("aria-valuetext", stop[1]);
  byId("within").textContent = stop[8] || time(stop[3]);
  byId("within-more").textContent = "in 99 % of cases; " + (stop[9] || time(stop[2])) + " on average";
  alarms("alarms", stop, 1);
  if (byId("survives")) byId("survives").textContent = stop[7] || "unknown";
  if (nodes && nodes.value && nodes.validity.valid) {
    alarms("cluster", stop, +nodes.value);
  } else if (nodes) {
    byId("cluster").textContent = "unknown";
    byId("cluster-more").textContent = "Enter a whole number of nodes, from 1 on.";
  }
  all(".slider svg.chart").forEach(function (svg) {
    var plane = svg.querySelector(".plane"), here = svg.querySelector(".here"),
      rate = spread ? Math.max(stop[4], 0.001) : stop[4] || stop[6];
    if (!here) {
      here = document.createElementNS("http://www.w3.org/2000/svg", "circle");
      here.setAttribute("class", "here");
      here.setAttribute("r", 9);
      svg.appendChild(here);
    }
    here.style.display = stop[3] && rate ? "" : "none";
    here.setAttribute("cx", pixel(plane.dataset.x, stop[3] || 1));
    here.setAttribute("cy", pixel(plane.dataset.y, rate || 1));
  });
}
all(".controls").forEach(function (controls) { controls.hidden = false; });
if (nodes) {
  nodes.readOnly = false;
  nodes.addEventListener("input", move);
}
// The settings lie unevenly, so an arrow key goes to the next one.
dial.addEventListener("keydown", function (event) {
  var by = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 }[event.key];
  var next = by && stops[stops.indexOf(nearest()) + by];
  if (!next) return;
  event.preventDefault();
  dial.value = next[0];
  move();
});
dial.addEventListener("input", move);
move();
})();
