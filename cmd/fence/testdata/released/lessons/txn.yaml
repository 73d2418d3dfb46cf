algorithm: txn/2pl
title: T1 releases x early, and T2 reads it. When T1 aborts, T2 must abort too.
schedule: w1(x) r2(x) a1 c2
expect: {aborted: [T1, T2], violates: no cascading aborts}
stress: T1 releases x early
