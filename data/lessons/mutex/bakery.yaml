algorithm: mutex/bakery
title: Both take number 1, and P1 is slow to write it. P2 waits while P1 is choosing; then the lower id wins.
processes: [P1, P2]
servers: [memory]
steps:
  - P1 asks
  - P2 asks
  - memory receives number from P1 after P2 waits
  - stop after P1 enters
expect: {order of entry: [P1], still waiting: [P2]}
stress: P2 waits
