algorithm: txn/short-read-locks
title: Each releases its read lock at once, so both read the same x. T1's update is lost.
schedule: r1(x) r2(x) w1(x) c1 w2(x) c2
expect: {committed: [T1, T2], violates: serialisable}
stress: T1 releases x early
