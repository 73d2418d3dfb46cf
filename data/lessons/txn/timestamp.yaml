algorithm: txn/timestamp
title: "Timestamp ordering: T1 writes too late, since the younger T2 has read x. T3 waits for T2's tentative version."
schedule: r1(x) r2(x) w1(x) w2(x) r3(x) c2 c3
processes: {T1: {ts: 10}, T2: {ts: 20}, T3: {ts: 30}}
expect: {aborted: [T1], waited: [T3], serial order: [T2, T3]}
stress: T1 aborts
caption: |
  r, w and c are read, write and commit. The read ts and write ts of x are the highest timestamps that have read it and committed a write to it.
  The result equals the serial order T2, T3.
