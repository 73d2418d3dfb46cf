# The number in a name is the id, and the order of processes is the ring.
algorithm: election/ring
title: One round gathers the ids of all who are up. A second round announces the highest.
processes: [1, 2, 3, 4]
leader: P4
steps:
  - P4 crashes
  - P1 calls an election
expect: {leader: P3}
stress: P1 highest
