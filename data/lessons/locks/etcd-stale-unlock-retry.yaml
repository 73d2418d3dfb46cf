algorithm: locks/etcd-stale-unlock-retry
title: The reply to A's unlock is lost. A's retry deletes the lock that A has taken since, so B gets the lock too.
# What the file does not set is as the preset has it.
processes: [A, B]
servers: [store, etcd]
set: {A.writes: 1, B.writes: 1, B.work: 1s}
expect: {violates: mutual exclusion}
stress: etcd old unlock
