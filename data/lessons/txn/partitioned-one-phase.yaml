algorithm: txn/partitioned-one-phase
title: A crash costs S1 its part of T1. Nobody asks for votes, so y is written and x is not.
schedule: w1(x) w1(y) c1
set: {sites: 2}
steps:
  - S1 crashes after S2 locks y
  - S1 restarts
expect: {committed: [T1], violates: all or nothing}
stress: T1 asks for no votes
