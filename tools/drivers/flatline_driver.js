// Runs a failure detector for `flatline --program`. Copy this file; it needs Node.js and nothing else. Write mine.js:
//
//     require("./flatline_driver.js");  // Or: import "./flatline_driver.js";
//     flatline.serve({
//       make: (setting) => new Mine(setting),
//       heartbeat: (mine, now, number) => mine.heartbeat(now),
//       isAvailable: (mine, now) => mine.isAvailable(now),
//     });
//
//     flatline sweep s.json --program 'mine=node mine.js' --axis mine.setting=1,2,4
//
// With `level: (mine, now) => mine.phi(now)` in place of isAvailable, one detector serves all settings. They are
// thresholds, and it suspects from that level on. `now` is in seconds, or with `milliseconds: true` in whole
// milliseconds. The detector may also read Date, performance.now(), process.hrtime() or process.uptime(). The driver
// sets these clocks when it is loaded, so load it first.
// It finds each deadline to a microsecond by asking at trial times, so a question must not change the detector.
"use strict";

const HORIZON = 86400e9; // Trust after a day of silence counts as `never`. Times are in nanoseconds.
const write = process.stdout.write.bind(process.stdout);
process.stdout.write = process.stderr.write.bind(process.stderr); // What the detector prints goes to stderr.
let hasWarned = false;

let seconds = 0, clock = 0, tick = 1; // A number is too short for all of a time in nanoseconds.
const wholeMilliseconds = Date.now = () => seconds * 1000 + Math.floor(clock / 1e6);
globalThis.Date = new Proxy(Date, {construct: (real, given, target) =>
  Reflect.construct(real, given.length ? given : [Date.now()], target)});
const uptime = process.uptime = () => seconds + clock / 1e9;
globalThis.performance.now = () => tick > 1 ? wholeMilliseconds() : uptime() * 1000;
process.hrtime = ([sinceSeconds, since] = [0, 0]) => {
  const carry = Math.floor((clock - since) / 1e9);
  return [seconds - sinceSeconds + carry, clock - since - carry * 1e9];
};
process.hrtime.bigint = () => BigInt(seconds) * BigInt(1e9) + BigInt(clock);

// The first of the steps 0 to `last` whose excess is not below 0, else last + 1. It gallops from the guess, then
// bisects. The first few trials aim along the line through the last two, which finds a smooth level at once.
function firstStep(excess, guess, last) {
  let low = -1, high = last + 1, at = Math.min(guess, last), stride = 1, aims = 6, before = 0, was = NaN;
  while (high - low > 1) {
    const over = excess(at), aim = at - over * (at - before) / (over - was);
    [low, high, before, was] = over < 0 ? [at, high, at, over] : [low, at, at, over];
    if (low < aim && aim <= Math.min(high, 2 * at) && aims-- > 0) {
      at = Math.min(Math.ceil(aim), high - 1);
    } else {
      if (high > last) at = Math.min(low + stride, last);
      else at = low < 0 ? Math.max(high - stride, 0) : Math.floor((low + high) / 2);
      stride = Math.min(8 * stride, at + 1);
    }
  }
  return high;
}

// The steps until the level exceeds its threshold by 0 or more. `search` keeps the last wait.
function findWait(search, excess, last) {
  let unclear = null;
  const tryExcess = (step) => { // A level may throw or be NaN far beyond its threshold. Then the search looks earlier.
    try {
      const over = excess(step);
      if (Number.isNaN(over)) unclear = {step};
      return over;
    } catch (error) {
      if (!hasWarned) console.error(`at a trial time the detector threw ${error}`);
      hasWarned = true;
      unclear = {step, error};
      return NaN;
    }
  };
  const guess = search.wait, wait = search.wait = firstStep(tryExcess, guess, last);
  if (unclear && unclear.step === wait) {
    if ("error" in unclear) throw unclear.error;
    return firstStep((step) => excess(step) >= 0 ? Infinity : -Infinity, last, last); // NaN is no suspicion.
  }
  if (guess === 0 && wait > 0 && excess(wait - 1) >= 0) {
    throw new Error("the detector took back an answer: a question must not change it");
  }
  return wait;
}

// Whether silence raises suspicion. The later time is asked first, so that a real clock shows no rise.
function followsTime(levelAfter, setting) {
  try {
    return [[2e9, 0], [HORIZON, 0], [365 * HORIZON, -1e9]].some((silences) => {
      const [late, early] = silences.map(levelAfter);
      return Number.isNaN(late) ? Number.isFinite(early) : late > Math.min(0, setting) && !(late <= early);
    });
  } catch (error) { // It answered at other times.
    return true;
  }
}

function serve({make, heartbeat, isAvailable, level, milliseconds}) {
  tick = milliseconds ? 1e6 : 1;
  const step = Math.max(tick, 1000), last = HORIZON / step, now = milliseconds ? wholeMilliseconds : uptime;
  let settings, detectors, searches, arrival, number;

  function levelAt(detector, time) {
    clock = time;
    const said = (level || isAvailable)(detector, now());
    if (said === undefined || said instanceof Promise) throw new TypeError(`the detector's answer is ${said}`);
    return level ? Number(said) : said ? -Infinity : Infinity;
  }

  // Refuses a detector that ignores the driver's time. One that is still learning gets more heartbeats.
  function checkClock() {
    const follows = ({detector, setting}) => followsTime((silence) => levelAt(detector, arrival + silence), setting);
    for (let beat = 0; beat < 20000; beat++) {
      if (beat % 100 === 0 && searches.some(follows)) return;
      clock = arrival += 1e9 + beat % 7 * 1e6;
      for (const detector of detectors) heartbeat(detector, now(), number + beat + 1);
    }
    throw new Error("no silence changes the detector's answer: it must use `now`, not a real clock or a timer. " +
                    "Load the driver before any code that stores a clock");
  }

  function answer(word, ...values) {
    if (word === "start") {
      [settings, detectors] = [values.map(Number), null];
      if (level && values.join() === "0") {
        throw new Error("a level needs a threshold: give NAME.setting with --axis or --set");
      }
      return "";
    }
    [seconds, clock] = values[0].split(".").map(Number);
    if (!detectors) { // Only now is there a time for a constructor that reads the clock.
      detectors = level ? [make()] : settings.map((setting) => make(setting));
      searches = settings.map((setting, i) => ({detector: detectors[level ? 0 : i], setting, wait: 0}));
    }
    [arrival, number] = [clock, Number(values[1])];
    for (const detector of detectors) heartbeat(detector, now(), number);
    const start = clock - clock % tick, middle = start + step / 2; // There no rounding decides the answer.
    return searches.map((search) => {
      const wait = findWait(search, (steps) => levelAt(search.detector, middle + steps * step) - search.setting, last);
      const deadline = Math.max(arrival, start + wait * step), fraction = String(deadline % 1e9).padStart(9, "0");
      return wait > last ? "never" : `${seconds + Math.floor(deadline / 1e9)}.${fraction}`;
    }).join(" ") + "\n";
  }

  let rest = "", answers = "";
  const flush = () => new Promise((done) => write(answers, done)).then(() => answers = "");
  (async () => {
    for await (const chunk of process.stdin) {
      const lines = (rest + chunk).split("\n");
      rest = lines.pop();
      for (const line of lines) if ((answers += answer(...line.split(" "))).length > 4096) await flush();
      await flush();
    }
    if (detectors) checkClock();
  })().catch((error) => {
    console.error(error);
    console.error(String(error)); // flatline shows the last lines.
    process.exitCode = 1;
  }).then(flush).then(() => process.exit()); // A timer of the detector must not keep the process alive.
}

globalThis.flatline = {serve}; // A global, so that this one file is both CommonJS and an ES module.
if (typeof module === "object") module.exports = {serve};
