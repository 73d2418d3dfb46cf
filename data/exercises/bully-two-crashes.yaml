# Coulouris and others, Distributed Systems: the bully algorithm after the failure of p4 and then p3. Then p4 recovers.
algorithm: election/bully
processes: [p1, p2, p3, p4]
leader: p4
steps:
  - p4 crashes
  - p1 calls an election
  - p3 crashes after p2 yields
  - p4 restarts after p1 follows p2
# When p4 is back, it leads before p2 has heard of it.
expect: {winners: [p2, p4], leader: p4, violates: one leader at a time}
