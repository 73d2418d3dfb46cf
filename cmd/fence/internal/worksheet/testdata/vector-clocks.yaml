# Vector clocks, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - Each process performs its events in the order shown. All clocks start at 0.
# - Every event (local, send or receive) adds 1 to the Lamport clock of its process, and to the
#   process's own entry in its vector. A message carries the timestamps of its send event.
# - A receive event first takes the maximum with the message's timestamps, and then adds 1.

variant: 1
nodes: [P1, P2, P3]
processes:
  P1:
    - {send: a, message: m1, to: P3}
    - {send: b, message: m3, to: P2}
    - {recv: c, message: m4}
  P2:
    - {local: d}
    - {recv: e, message: m2}
    - {recv: f, message: m3}
  P3:
    - {local: g}
    - {recv: h, message: m1}
    - {send: i, message: m2, to: P2}
    - {send: j, message: m4, to: P1}

answers:
  # three numbers, for P1, P2 and P3
  vector of c: [3,0,4]
  vector of e: [1,2,3]
  vector of f: [2,3,3]
  vector of h: [1,0,2]
  # a number
  Lamport timestamp of c: 5
  Lamport timestamp of e: 4
  Lamport timestamp of f: 5
  Lamport timestamp of h: 2
  # X -> Y if X happened before Y, or concurrent
  order of b and g: concurrent
  order of f and j: concurrent
  order of a and j: a -> j
