algorithm: deadlock/walk-away
title: T2 gives up waiting for x and does not release y. T1 then waits for a lock that nobody will free.
schedule: w1(x) w2(y) w2(x) w1(y)
set: {patience: 500ms}
expect: {aborted: [T2, T1], violates: no orphan lock}
stress: T2 gives up
