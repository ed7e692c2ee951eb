// Detectors for drivers_test.py, which describes them. The samples in the other languages are the same.
"use strict";
const realClock = Date.now;
require("./flatline_driver.js");

const kind = process.argv[2];
const reading = (now) => kind.startsWith("Real") ? realClock() / 1000 : now;
let questions = 0;

class Sample {
  constructor(timeout) {
    Object.assign(this, {timeout, arrivals: [], number: 0, suspected: false});
  }

  heartbeat(now, number) {
    if (kind === "FailingHeartbeat" && number === 50) throw new Error("out of order");
    if (this.arrivals.push(reading(now)) > 101) this.arrivals.shift();
    this.number = number;
    if (number % 500 === 0) console.log("questions", questions);
  }

  silence(now) {
    questions++;
    return reading(now) - this.arrivals[this.arrivals.length - 1];
  }

  isAvailable(now) {
    const silence = this.silence(now);
    if (kind === "FailingQuestion" && this.number === 50 && silence > 1) throw new Error("out of order");
    this.suspected = silence > this.timeout || (kind === "Latching" && this.suspected);
    return !this.suspected;
  }

  level(now) {
    const silence = this.silence(now), gaps = this.arrivals.length - 1;
    const span = this.arrivals[gaps] - this.arrivals[0];
    if (kind.endsWith("Phi")) return gaps >= 2 ? silence * gaps / span / Math.LN10 : 0;
    if (kind === "NanAtFirst") return silence > 0.25 ? silence : NaN;
    if (kind === "Nan") return this.number >= 3 && silence <= 2.01 ? silence : NaN;
    if (this.number >= 3 && silence > 2.01) throw new RangeError("too far");
    return this.number >= 3 ? silence : 0;
  }
}

const question = /Phi|Nan|Raising/.test(kind) ? "level" : "isAvailable";
flatline.serve({
  make: (setting) => new Sample(setting),
  heartbeat: (sample, now, number) => sample.heartbeat(now, number),
  [question]: (sample, now) => sample[question](now),
  milliseconds: kind === "Whole",
});
