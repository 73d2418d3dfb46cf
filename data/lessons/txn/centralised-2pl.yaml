algorithm: txn/centralised-2pl
title: One manager grants all locks. T2 gets its lock only when both copies of x have T1's write.
schedule: w1(x) r2(x) c1 c2
set: {sites: 2}
expect: {waited: [T2], committed: [T1, T2]}
stress: locks waits
