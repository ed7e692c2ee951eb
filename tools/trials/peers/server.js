// The Socket.IO server of one case of connections.py.
"use strict";

const http = require("http");
const {Server} = require("socket.io");
const {trial, host, note} = require("./common");

const options = {pingInterval: trial.interval * 1000, pingTimeout: trial.wait * 1000, transports: ["websocket"]};
new Server(http.createServer().listen(trial.port, host), options).on("connection", socket => {
  socket.on("disconnect", reason => {
    if (reason === "ping timeout") note("verdict", {client: socket.handshake.auth.name});
  });
});
