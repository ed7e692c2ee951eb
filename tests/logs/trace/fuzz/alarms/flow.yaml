---
{
  apiVersion: "v1",
  items: [{
    apiVersion: "v1",
    involvedObject: {kind: "Node", name: "\x61"},
    lastTimestamp: "2026-03-01T10:00:00Z",
    reason: "NodeNotReady",
  }],
}
