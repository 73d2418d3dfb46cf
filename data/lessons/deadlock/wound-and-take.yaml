algorithm: deadlock/wound-and-take
title: T1 takes x at once. The wound is slow, so T2 commits although it has lost its lock.
schedule: w2(x) w1(x) c2 c1
processes: {T1: {ts: 10}, T2: {ts: 20}}
steps:
  - T2 receives wound after T2 commits
expect: {committed: [T2, T1], violates: no commit after a lost lock}
