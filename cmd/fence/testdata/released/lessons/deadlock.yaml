algorithm: deadlock/banker
title: Both will need x and y. T2 does not get the free y until T1 is done, and nobody aborts.
schedule: w1(x) w2(y) w1(y) w2(x) c1 c2
expect: {waited: [T2], committed: [T1, T2]}
stress: T2 unsafe
