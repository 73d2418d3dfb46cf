algorithm: deadlock/timeout
title: T1 waits for nobody. T2 takes its own long wait for a deadlock, and aborts for nothing.
schedule: w1(x) w2(x)
set: {patience: 500ms}
steps:
  - stop after T2 aborts
expect: {aborted: [T2], violates: no phantom deadlock}
