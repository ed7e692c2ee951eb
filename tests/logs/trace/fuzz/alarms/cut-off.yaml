$ kubectl get nodes -o yaml --watch
apiVersion: v1
kind: Node
metadata:
  name: >-
    a
  ? [b]
  : ~
status:
  conditions:
  - {type: Ready, status: Unknown, lastTransitionTime: 2026-03-01T10:00:00Z}
apiVersion: v1
note: |
  text
---
apiVersion: "v