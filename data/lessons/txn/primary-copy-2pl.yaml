algorithm: txn/primary-copy-2pl
title: S1 has the primary copy of x. T2 must lock x there, although it reads the copy at S2.
schedule: w1(x) r2(x) c1 c2
set: {sites: 2}
expect: {waited: [T2], committed: [T1, T2]}
stress: S1 waits
