algorithm: txn/replicated-timestamp
title: A write is checked at every copy. S2 knows of T2's later read, so T1 aborts.
schedule: r1(x) r2(x) w1(x) w2(x) c1 c2
processes: {T1: {ts: 10}, T2: {ts: 20}}
set: {sites: 2}
expect: {aborted: [T1], committed: [T2]}
stress: S2 aborts
