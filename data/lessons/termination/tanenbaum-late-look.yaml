algorithm: termination/tanenbaum-late-look
title: P2 sends a job behind its marker and is idle when it answers. P1 announces the end too early.
processes: [P1, P2, P3]
set: {graph: [P1>P2, P2>P3]}
steps:
  - P1 sends a job to P2
  - P1 finishes
  - P2 receives marker
  - P2 sends a job to P3
  - P2 finishes
  - P3 receives job after P1 announces
  - stop
expect: {announcement: too early, violates: no false announcement}
stress: P2 idle now
