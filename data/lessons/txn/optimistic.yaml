algorithm: txn/optimistic
title: Nobody waits. At its commit T2 finds that T1 has changed what it read, and aborts.
schedule: r1(x) r2(y) w1(y) w2(x) c1 c2
expect: {committed: [T1], aborted: [T2]}
stress: T2 aborts
