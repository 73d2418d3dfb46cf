algorithm: termination/dijkstra-scholten
title: "Dijkstra-Scholten: each process answers its parent last. Once the root P1 has its answers, all work is done."
processes: [P1, P2, P3]
steps:
  - P1 sends a job to P2
  - P1 finishes
  - P2 receives job
  - P2 sends a job to P3
  - P2 finishes
  - P3 receives job
  - P3 sends a job to P2
  - P2 receives job from P3
  - P2 finishes
  - P3 receives answer
  - P3 finishes
expect: {announcement: after the end}
stress: P1 announces
hide: [finishes]
caption: |
  The deficit counts the jobs that a process has sent and that are not answered yet.
  A process leaves the tree when it is idle and its deficit is 0.
