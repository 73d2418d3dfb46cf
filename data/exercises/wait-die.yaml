# Garcia-Molina, Ullman and Widom, Database Systems: The Complete Book: four transactions that would deadlock.
algorithm: deadlock/wait-die
schedule: r1(A) r2(C) r3(B) r4(D) w2(A) w3(C) w4(A) w1(B)
processes: {T1: {ts: 1}, T2: {ts: 2}, T3: {ts: 3}, T4: {ts: 4}}
expect: {aborted: [T2, T4], committed: [T3, T1]}
stress: T2 dies
