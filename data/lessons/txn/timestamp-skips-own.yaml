algorithm: txn/timestamp-skips-own
title: T1 writes x, but then reads the old value of x. That cannot happen in a serial run.
schedule: w1(x) r1(x) c1
processes: {T1: {ts: 10}}
expect: {committed: [T1], violates: serialisable}
