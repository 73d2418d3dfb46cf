algorithm: txn/replicated-timestamp-one-copy
title: T1's write is checked only at S1, which does not know of T2's read at S2. The update is lost.
schedule: r1(x) r2(x) w1(x) w2(x) c1 c2
processes: {T1: {ts: 10}, T2: {ts: 20}}
set: {sites: 2}
steps:
  - stop after T2 commits
expect: {committed: [T1, T2], violates: serialisable}
stress: T1 own copy alone
