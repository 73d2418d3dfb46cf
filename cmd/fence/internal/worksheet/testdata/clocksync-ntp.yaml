# NTP, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - The timestamps are, in order: T1, when A sends its request; T2, when B receives it; T3, when B
#   sends its reply; T4, when A receives it. T1 and T4 are by A's clock, T2 and T3 by B's. Clocks do
#   not drift.
# - The offset is NTP's estimate of B's clock minus A's. The delay is the time that both messages
#   together spend in the network.

variant: 1
algorithm: clocksync/ntp
processes: [A]
servers: [B]
timestamps: [09:22:23.723, 09:22:23.066, 09:22:23.077, 09:22:23.828]

answers:
  # milliseconds, with a sign
  offset: −704ms
  # milliseconds
  delay: 94ms
  largest possible error of the offset: ±47ms
  # a time of day, hh:mm:ss.mmm
  T4 corrected by the offset: 9:22:23.124
