# Parameters of the lease model; an omitted parameter keeps its default value.
clients: 3 # clients that compete for the lock
lease: 3s # how long the lock service keeps a lease that is not released
horizon: 20s # length of a trial; attempts that begin later are not counted
warm-up: 30s # time that a trial runs before its attempts are counted; auto computes it from the other parameters
margin: 0s # safety margin of the expiry check: a client sends a write only if it believes that more than this is left of its lease
think: 'uniform(250ms,17.5s)' # time between a client's release and its next request
work: 'uniform(390ms,2.85s)' # running time of the critical section; without units, a share of the lease
gap: 25ms # time from a client's expiry check until it sends the write, not counting pauses
writes: 1 # writes per hold of the lock
pause-p: 0.29 # probability that an attempt has one pause
pause-rate: 0.05168992713387691 # pauses per second of running time; a rate above 0 is used instead of pause-p
pause: 'file(storms.csv,pause_ms)*2' # how long a pause lasts
wire-off: 5ms # network delay of a write while the delay source is off
wire: 'mix(0.15:uniform(50ms,540ms),0.85:uniform(5ms,40ms))' # network delay of a write while the delay source is on
step: file(chrony.log) # size of a backward clock step
step-every: exp(18s) # time between two steps of one clock
drift: 200 # drift of the clients' clocks in ppm while the drift source is on; positive is fast
sources: 'pauses,steps' # which faults happen
failover: none # what a failover does to the token counter of the lock service
failover-every: exp(20s) # time between two failovers
failover-loses: 1-2 # how many tokens a lossy failover loses
release: token # what a release must match to free the lock
early-release: false # a client that aborts a write releases the lock at once
clock: wall # the clock with which clients measure their leases
rmw: false # every hold reads when the lock is granted, and overwrites what it read
fence: writes # with rmw, the operations that a fence checks
# end: finish # how to treat attempts that still hold the lock at the horizon
