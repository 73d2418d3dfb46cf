# Coulouris, Dollimore, Kindberg and Blair, Distributed Systems: two requests at once, and P3 does not want to enter.
algorithm: mutex/ricart-agrawala
processes: [P1, P2, P3]
steps:
  - P1 asks at 41
  - P2 asks at 34
expect: {order of entry: [P2, P1]}
stress: P2 defers
