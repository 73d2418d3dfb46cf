# Bully election, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The number in a name is the process's id. Nobody knows who has crashed. Nothing else fails, and
#   live processes answer before any timeout.
# - To hold an election, a process sends "election" to every higher id. A process answers each
#   "election" with "ok", and holds an election of its own unless it has already held one.
# - A process that gets no "ok" wins, and sends "coordinator" to all other processes, higher ones
#   too.
# - Messages to crashed processes count as sent.

variant: 1
algorithm: election/bully
processes: [P1, P6, P14, P20, P25, P29, P30]
leader: P30
steps:
  - P30 crashes
  - P14 crashes
  - P6 calls an election

answers:
  # processes, or none
  processes that hold an election: P6, P20, P25, P29
  # a number
  election messages sent: 11
  ok messages sent: 6
  coordinator messages sent: 6
  # a process
  new leader: P29
