# Cristian's method, variant 1
# Replace each ___ at the end by your answer. "fence explain FILE" marks the file.
#
# - A round trip is measured on the client's clock, from sending the request to receiving the reply.
#   The server time is the one in the reply. No message takes less than the minimum. Clocks do not
#   drift.
# - When the reply arrives, the client sets its clock to the middle of the range in which the
#   server's time can be.

variant: 1
algorithm: clocksync/cristian
processes: [client]
servers: [server]
round trips: [56ms]
server times: [08:30:15.913]
minimum: 5ms

answers:
  # a time of day, hh:mm:ss.mmm
  time to which the client sets its clock: 8:30:15.941
  # milliseconds
  largest possible error of that time: ±23ms
