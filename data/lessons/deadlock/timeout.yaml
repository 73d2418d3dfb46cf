algorithm: deadlock/timeout
title: T1 is only slow. T2 takes its long wait for a deadlock, and aborts for nothing.
schedule: w1(x) w2(x) c1
set: {patience: 500ms}
expect: {aborted: [T2], committed: [T1], violates: no phantom deadlock}
