algorithm: mutex/token-ring-regenerating
title: The token is lost. After longer than any round can take, P1 makes a new one.
processes: [P1, P2, P3]
steps:
  - P3 asks
  - P3 loses token
expect: {order of entry: [P3]}
stress: P1 makes a new one
