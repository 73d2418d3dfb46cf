# The elections among its members, from version 3.0, as text or JSON. One log cannot tell a partition from stopped peers.
program: etcd
secondary: true
lock: the etcd leadership
lease: 1s # the election timeout
harmless overlap: a deposed Raft leader cannot commit

acquires:
  - became leader at term
acts:
  - failed to send out heartbeat on time
  - starts to transfer leadership to
loses:
  - stepped down to follower since quorum is not active
  - 'raft.node: {same} lost leader {same} at term'
  - 'raft.node: {same} changed leader from {same} to'
demoted:
  - became follower at term
shuts down:
  - received * signal, shutting down
  - received signal; shutting down
starts:
  - 'etcd Version:'
  - starting an etcd server
  - restarting local member
  - restarting member * at commit index

settings:
  - 'embed: election = {lease}'
  - 'etcdserver: election = {lease}'
  - starting an etcd server * election-timeout={lease}
stalls: # slow fdatasyncs need no pattern: package recordings reads them
  holder silent: # "likely from slow disk" is only a guess; a sync above 1 s is logged as a slow fdatasync
    - failed to send out heartbeat on time (exceeded the * timeout for {took}
    - failed to send out heartbeat on time (deadline exceeded for {took}
    - failed to send out heartbeat on time* exceeded-duration={took}
    - 'failed to send out heartbeat on time*exceeded-duration: {took}' # zap's format for the console
reasons:
  clean handover:
    - line: starts to transfer leadership to
      means: It was asked to transfer the leadership.
    - line: leadership transfer starting
      means: It was asked to transfer the leadership.
  lock service unreachable:
    - line: stepped down to follower since quorum is not active
      means: It was running, and heard from no quorum for one election timeout. It was cut off, or its peers were down.
hints:
  outvoted:
    - line: ignored MsgVote from {rival} * lease is not expired
      before: 100ms # a leader that wakes up logs it too, together with the loss
  unknown:
    - line: message with higher term from
      means: Another member had begun a newer term, and no line says why.

news:
  - line: 'raft.node: * lost leader {leader} at term'
    means: '{leader} was no longer the leader'
  - line: 'raft.node: * elected leader {leader} at term'
    means: '{leader} was elected'
  - line: 'raft.node: * changed leader from {leader} to {rival} at term'
    means: '{rival} replaced {leader} as the leader'
  - line: received a MsgVote message with higher term from {rival}
    means: '{rival} started an election with a newer term'

remedies:
  outvoted:
    - Read the log of that member, and check the network to its peer port (2380).
    - --pre-vote (from 3.4, on by default from 3.5) keeps a returning member from deposing the leader.
  holder silent:
    - 'Find what paused etcd: throttled CPU, swapping, or a frozen or migrating machine.'
    - A slow disk delays heartbeats too. Look for "slow fdatasync" or "sync duration" just after the loss.
    - A longer --election-timeout survives longer pauses, and makes every takeover slower.
  lock service unreachable:
    - Check that the other members were running, and the network to their peer port (2380).
    - A longer --election-timeout survives longer outages, and makes every takeover slower.
  slow disk:
    - Give --data-dir or --wal-dir a fast disk of its own. Keep the 99th percentile of etcd_disk_wal_fsync_duration_seconds below 10 ms.
  unknown:
    - Add the logs of the other members. --pre-vote (from 3.4, on by default from 3.5) keeps a returning member from deposing the leader.
