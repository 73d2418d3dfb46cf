algorithm: txn/timestamp-unchecked-write
title: T1's late write is accepted, although T2 has read x. T2 overwrites it, and the update is lost.
schedule: r1(x) r2(x) w1(x) w2(x) c1 c2
processes: {T1: {ts: 10}, T2: {ts: 20}}
expect: {committed: [T1, T2], violates: serialisable}
stress: T1 unchecked
