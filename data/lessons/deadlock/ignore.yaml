algorithm: deadlock/ignore
title: Each holds what the other needs. Nobody does anything about it, so both wait for ever.
schedule: w1(x) w2(y) w1(y) w2(x)
expect: {unfinished: [T1, T2], violates: nobody waits for ever}
