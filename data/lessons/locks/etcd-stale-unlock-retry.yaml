algorithm: locks/etcd-stale-unlock-retry
title: The answer to A's first unlock is lost. Its retry deletes A's next lock, and B gets in.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, etcd]
set: {A.writes: 1, B.writes: 1, B.work: 1s}
expect: {violates: mutual exclusion}
stress: etcd old unlock
