algorithm: deadlock/central-bystander
title: The victim T3 only waits for the cycle. Its abort frees nothing, and T2 must be aborted too.
schedule: w1(x) w2(y) w1(y) w2(x) w3(x)
set: {patience: 2.5s}
steps:
  - stop after T2 aborts
expect: {aborted: [T3, T2], violates: victims are on the cycle}
stress: coordinator only waits for the cycle
