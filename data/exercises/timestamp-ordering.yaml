# Garcia-Molina, Ullman and Widom, Database Systems: The Complete Book, on concurrency control by timestamps.
# The book ignores w3(A) by Thomas's write rule. Here it is a tentative version, which is dropped at T3's commit since T1's
# is newer. With c1 before w3(A), this algorithm would abort T3.
algorithm: txn/timestamp
schedule: r1(B) r2(A) r3(C) w1(B) w1(A) w2(C) w3(A)
processes: {T1: {ts: 200}, T2: {ts: 150}, T3: {ts: 175}}
expect: {aborted: [T2], committed: [T1, T3], serial order: [T3, T1]}
stress: T2 aborts
