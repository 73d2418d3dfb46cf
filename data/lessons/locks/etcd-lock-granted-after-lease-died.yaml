algorithm: locks/etcd-lock-granted-after-lease-died
title: B's session expires while it waits. It is woken without a lease, and C gets the lock too.
# What the file does not set is as the preset has it.
processes: [A, B, C]
servers: [store, etcd]
set: {writes: 1, A.writes: 0}
expect: {violates: mutual exclusion}
stress: etcd yet
