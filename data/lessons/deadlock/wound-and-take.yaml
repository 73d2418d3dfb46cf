algorithm: deadlock/wound-and-take
title: T1 takes T2's lock at once. T2 learns too late that it must abort, and commits without the lock.
schedule: w2(x) w1(x) c2
processes: {T1: {ts: 10}, T2: {ts: 20}}
steps:
  - T2 receives wound after T2 commits
  - stop
expect: {committed: [T2], violates: no commit after a lost lock}
stress: T1 takes it at once
