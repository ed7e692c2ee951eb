// The clients of one case of connections.py: socket.io-client or MQTT.js. Each has an address and times of its own.
// A patient client never gives up, so that only the server judges.
"use strict";

const net = require("net");
const {trial, clients, host, now, note} = require("./common");

const library = require(trial.product === "socket.io" ? "socket.io-client" : "mqtt");

function openSocketIo({name, address}) {
  const socket = library.io(`ws://${host}:${trial.port}`, {
    transports: ["websocket"], forceNew: true, reconnection: false, localAddress: address, auth: {name}});
  socket.on("connect", () => {
    note("open", {client: name});
    if (!trial.patient) return;
    clearTimeout(socket.io.engine._pingTimeoutTimer);
    socket.io.engine._resetPingTimeout = () => {};
    socket.io.engine._hasPingExpired = () => false;
  });
  socket.on("disconnect", reason => note(reason === "ping timeout" ? "verdict" : "closed", {client: name}));
  return () => socket.disconnect();
}

// It connects again, as by default, so that the broker's log is like that of a real service.
function openMqtt({name, address}) {
  const connect = () => net.connect({host, port: trial.port, localAddress: address});
  const client = new library.MqttClient(connect, {clientId: name, keepalive: trial.interval});
  let pings;
  client.on("connect", () => {
    note("open", {client: name});
    if (!trial.patient) return;
    client.keepaliveManager.destroy();
    pings = setInterval(() => client.sendPing(), trial.interval * 1000);
  });
  client.on("error", error => {
    if (error.message === "Keepalive timeout") note("verdict", {client: name});
  });
  client.on("close", () => {
    clearInterval(pings);
    note("closed", {client: name});
  });
  return () => client.end(!client.connected);
}

const at = (time, work) => setTimeout(work, (time - now()) * 1000);
for (const client of clients) {
  at(client.opens, () => at(client.closes, trial.product === "socket.io" ? openSocketIo(client) : openMqtt(client)));
}
