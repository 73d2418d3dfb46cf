algorithm: deadlock/chandy-misra-haas
title: T1's probe follows the waits and comes back. A second lap confirms the cycle, and T3 is aborted.
schedule: w1(x) w2(y) w3(z) w1(y) w2(z) w3(x)
set: {patience: 2.5s, victim: highest}
expect: {aborted: [T3], committed: [T2, T1]}
stress: T1 deadlock
