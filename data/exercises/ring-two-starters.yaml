# Tanenbaum and van Steen, Distributed Systems: two processes of a ring notice at once that the coordinator has crashed.
algorithm: election/ring
processes: [0, 1, 2, 3, 4, 5, 6, 7]
leader: P7
steps:
  - 7 crashes
  - 3 calls an election
  - 6 calls an election
expect: {leader: 6}
