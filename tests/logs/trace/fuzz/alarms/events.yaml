apiVersion: v1
items:
- apiVersion: v1
  count: 1
  involvedObject:
    kind: Node
    name: a
  lastTimestamp: "2026-03-01T10:00:00Z"
  message: 'Node a status is now: NodeNotReady'
  reason: NodeNotReady
  source:
    component: node-controller
kind: List
