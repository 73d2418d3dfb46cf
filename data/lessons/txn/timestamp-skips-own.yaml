algorithm: txn/timestamp-skips-own
title: T1 writes x and then reads the old value. No serial run does that.
schedule: w1(x) r1(x) c1
processes: {T1: {ts: 10}}
expect: {committed: [T1], violates: serialisable}
