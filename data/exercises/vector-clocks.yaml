# Vector clocks: the example of the lectures of CS 425, University of Illinois (I. Gupta).
# This is a scenario: docs/reference/lessons-and-scenarios.md.
nodes: [P1, P2, P3]
processes:
  P1: [{local: A}, {send: B, to: P2}, {local: C}, {recv: D, message: G}, {send: E, to: P3}]
  P2: [{recv: E', message: H}, {recv: F, message: B}, {send: G, to: P1}]
  P3: [{send: H, to: P2}, {local: I}, {recv: J, message: E}]
expect: ["vector D = [4,3,1]", "vector F = [2,2,1]", "vector J = [5,3,3]", lamport J = 7, C || F]
