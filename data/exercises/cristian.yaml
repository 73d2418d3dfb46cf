# Coulouris, Dollimore, Kindberg and Blair, Distributed Systems: which of three replies should set the clock?
algorithm: clocksync/cristian-best
processes: [client]
servers: [server]
round trips: [22ms, 25ms, 20ms]
server times: [10:54:23.674, 10:54:25.450, 10:54:28.342]
expect: {reading: 10:54:28.352, bound: ±10ms}
