algorithm: txn/timestamp-last-commit-wins
title: T1 commits last, and its older x replaces T2's. T3 sees T2's y, but not its x.
schedule: w1(x) w2(x) w2(y) c2 c1 r3(y) r3(x) c3
processes: {T1: {ts: 10}, T2: {ts: 20}, T3: {ts: 30}}
expect: {committed: [T2, T1, T3], violates: serialisable}
stress: T1 replaces
