# Tanenbaum and van Steen, Distributed Systems: two-phase commit blocks if all have voted yes and the coordinator crashes.
algorithm: commit/two-phase
processes: [P1, P2, P3]
steps:
  - crash coordinator after the votes
expect: {decision: none, in doubt: [P1, P2, P3], violates: nobody stays in doubt}
stress: coordinator crashes
