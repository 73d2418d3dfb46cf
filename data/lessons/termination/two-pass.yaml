algorithm: termination/two-pass
title: P2 sends job 2 after the sent jobs were counted. The counts still match, so P1 announces the end too early.
processes: [P1, P2]
steps:
  - P1 sends a job to P2
  - P1 finishes
  - P2 receives token
  - P2 receives job
  - P2 sends a job to P1
  - P2 finishes
  - P1 receives token
  - P1 receives job after P1 announces
  - stop
expect: {announcement: too early, violates: no false announcement}
