# Chang and Roberts's election, as in Coulouris and others, Distributed Systems, on the ring 3, 32, 5, 80, 6, 12.
algorithm: election/chang-roberts
processes: [3, 32, 5, 80, 6, 12]
steps:
  - 3 calls an election
expect: {leader: 80}
