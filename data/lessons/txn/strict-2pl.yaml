algorithm: txn/strict-2pl
title: T1 keeps its lock to its end. T2 waits, and so never sees the write that is undone.
schedule: w1(x) r2(x) a1 c2
expect: {waited: [T2], aborted: [T1], committed: [T2]}
stress: T2 waits
