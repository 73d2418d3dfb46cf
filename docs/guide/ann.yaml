# Ricart-Agrawala, variant 17
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The steps happen in the order shown, before any other message arrives. Every request arrives
#   before anyone leaves the critical section. Each process that asks enters once.
# - To ask, a process adds 1 to its clock and sends that timestamp to all others. On receiving a
#   request, it sets its clock to the maximum of the clock and the timestamp, without adding 1.
# - The lower timestamp has priority. If two are equal, the process with the lower number goes
#   first.

variant: 17
algorithm: mutex/ricart-agrawala
processes:
  P1: {clock: 0}
  P2: {clock: 16}
  P3: {clock: 4}
steps:
  - P3 asks
  - P2 asks
  - P1 receives request from P3
  - P1 asks

name: Ann
answers:
  # a number
  timestamp of P1's request: 6
  timestamp of P2's request: 17
  timestamp of P3's request: 5
  # processes, or none
  P1 defers its reply to: P2
  P2 defers its reply to: P1
  P3 defers its reply to: P1, P2
  # processes, in order
  order of entry: P3, P1, P2
  # a number
  requests and replies sent in all: 12
