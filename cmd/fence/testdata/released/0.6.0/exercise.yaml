title: Messages with names
nodes: [P, Q]
initiator: P
saved: {P: 6}
running: {Q: 8}
channels:
  P->Q: [T]
  Q->P: [A, refund]
