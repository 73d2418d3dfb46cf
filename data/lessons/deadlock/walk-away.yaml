algorithm: deadlock/walk-away
title: T2 gives up waiting for x and does not release y. Nobody will ever free that lock.
schedule: w1(x) w2(y) w2(x)
set: {patience: 500ms}
steps:
  - stop after T2 gives up
expect: {aborted: [T2], violates: no orphan lock}
stress: T2 gives up
