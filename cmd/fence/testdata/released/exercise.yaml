title: "Snapshot exercise 7"
nodes: [A, B, C, D]
initiator: A
saved: {A: 6, B: 8}
running: {C: 8, D: 5}
channels:
  A->B: [2]
  A->C: [7, T]
  A->D: [T, 3, 6]
  B->C: [8, T]
  B->D: [T, 1, 9]
  C->D: [1, 5]
  D->A: [6, T]
