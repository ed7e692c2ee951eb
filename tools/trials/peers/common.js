// What the server and the clients of one case share. Both take the arguments PLAN NUMBER, and print events as JSON.
"use strict";

const plan = JSON.parse(require("fs").readFileSync(process.argv[2], "utf8"));
const number = Number(process.argv[3]);
const now = () => Date.now() / 1000;
const note = (event, more) => console.log(JSON.stringify({event, at: now(), ...more}));

// A loop that runs late would cause false alarms that the case did not ask for.
const TICK_S = 0.1;
let last = now();
setInterval(() => {
  const late = now() - last - TICK_S;
  last = now();
  if (late > 0.02) note("late", {late});
}, TICK_S * 1000);

module.exports = {trial: plan.cases[number], clients: plan.clients[number], host: plan.server, now, note};
