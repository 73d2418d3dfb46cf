# Tanenbaum and van Steen, Distributed Systems: the bully algorithm with eight processes.
algorithm: election/bully
processes: [0, 1, 2, 3, 4, 5, 6, 7]
leader: P7
steps:
  - 7 crashes
  - 4 calls an election
expect: {leader: 6}
