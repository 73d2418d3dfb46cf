algorithm: txn/timestamp-literal
title: By the letter of the rules, T1's own read aborts it, and T2 waits for its own write for ever.
schedule: r1(x) w1(x) w2(y) r2(y) c2
processes: {T1: {ts: 10}, T2: {ts: 20}}
expect: {aborted: [T1], unfinished: [T2], violates: no endless wait}
stress: T2 waits
