algorithm: deadlock/one-lap
title: T2 aborts behind the probe, before T3 waits. The probe comes back from a cycle that never was.
schedule: w1(x) w2(y) w3(z) w1(y) w2(z) w3(x)
set: {patience: 1.5s}
steps:
  - T2 aborts after T2 passes it on
  - T3 receives probe after T3 waits for T1
  - T1 receives release from T2 after T1 deadlock
  - stop after T3 aborts
expect: {aborted: [T2, T3], violates: no phantom deadlock}
