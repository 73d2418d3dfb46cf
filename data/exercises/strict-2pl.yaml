# Garcia-Molina, Ullman and Widom, Database Systems: The Complete Book: the schedule of their example of timestamps, under locks.
algorithm: txn/strict-2pl
schedule: r1(B) r2(A) r3(C) w1(B) w1(A) w2(C) w3(A)
expect: {waited: [T1, T2, T3], aborted: [T3], committed: [T2, T1]}
stress: T3 deadlock
