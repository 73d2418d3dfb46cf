# From version 2.0. Its ttl is 30 s by default. With `deduplicate_heartbeat_logs`, the length of a pause is not known.
program: Patroni
preset: patroni
lease: 30s
lock: the leader lock
never logs: the name of its cluster; PostgreSQL may accept writes for a moment after a demotion begins

acquires:
  - by acquiring session lock
  - acquired session lock as a leader
  - initialized a new cluster
holds:
  - leader because I had the session lock # a new term only if it had stepped down
leads:
  - no action. I am ({host}), the leader with the lock
  - no action. I am ({host}) the leader with the lock
  - no action. I am the leader with the lock
  - no action. I am ({host}), the standby leader with the lock
  - no action. I am ({host}) the standby leader with the lock
  - no action. I am the standby leader with the lock
  - continue to run as primary without lock
  - continue to run as master without lock
  - continue to run as primary after failing to update leader lock # in a paused cluster
  - continue to run as master after failing to update leader lock
  - continue to run as a leader because failsafe mode is enabled
renews:
  - updated leader lock during
  - starting as readonly because i had the session lock
  - starting as a standby leader because i had the session lock
  - PostgreSQL is still starting up, * seconds until timeout
  - start has timed out, but continuing to wait
follows:
  - starting as a secondary
  - following a different leader
  - following new leader
  - I am ({host}), a secondary, and following a leader ({leader})
  - I am ({host}), a secondary, and following a standby leader ({leader})
  - I am a secondary ({host}) and following a leader ({leader})
  - I am a secondary and I am following a leader
  - I am a secondary and I am following a standby leader
  - I am a secondary ({host}) and following a standby leader ({leader})
loses:
  - Demoting self
  - failed to update leader lock # the demotion begins at once
  - demoted self # before version 2.1.2, often the only line of a demotion
  - Demoting primary during
  - Demoting master during
  - lost leader before promote
resigns: # it renews the lock until PostgreSQL has stopped
  - Demoting self (graceful)
  - Demoting self (demote-cluster)
  - 'failover: demoting myself'
  - 'switchover: demoting myself'
releases:
  - Demoting self (immediate)
  - Leader key released
  - removed leader lock because postgres is not running
  - removed leader key after trying and failing to start postgres
fails:
  - Error communicating with DCS
  - Request to server * failed
other:
  - 'Lock owner: {leader}; I am {host}'

stops serving: # PostgreSQL's lines; in a switchover, it works on until a checkpoint has finished
  - received fast shutdown request
  - received immediate shutdown request
reasons:
  lock service unreachable:
    - line: self because DCS is not accessible
      means: It demoted itself because it could not reach the DCS.
      after: 1m
  health check failed: # it releases the lock as in a switchover, but nobody asked for that
    - line: Primary crashed. Failing over
      means: PostgreSQL crashed, and Patroni gave up the lock at once because primary_start_timeout is 0.
    - line: Master crashed. Failing over
      means: PostgreSQL crashed, and Patroni gave up the lock at once because master_start_timeout is 0.
    - line: Demoting self because * is taking too long
      means: PostgreSQL did not finish its start or its crash recovery in time.
    - line: self because watchdog could not be activated
      means: The watchdog could not be activated.
      after: 30s
    - line: Demoting self (immediate)
      means: Patroni found PostgreSQL unhealthy. The usual reasons are a crash, a slow start or a failed watchdog.
    - line: released leader key voluntarily as data dir not accessible
      means: PostgreSQL's data directory could not be read.
      after: 5s
    - line: released leader key voluntarily as data dir empty
      means: PostgreSQL's data directory was empty.
      after: 5s
    - line: released leader key voluntarily due to the system ID mismatch
      means: The data directory belongs to another cluster.
      after: 5s
    - line: Releasing the leader key voluntarily because the pre-promote script failed
      means: The pre_promote script failed.
    - line: removed leader key after trying and failing to start postgres
      means: PostgreSQL could not be started.
    - line: removed leader lock because postgres is not running
      means: The cluster is paused, and PostgreSQL was not running as the primary.
  clean handover: # before the mode demote-cluster, this demotion is logged like a loss
    - line: cannot be a real primary in standby cluster
      means: The cluster was configured as a standby cluster, so the demotion was intended.
      after: 1m
    - line: cannot be a real master in standby cluster
      means: The cluster was configured as a standby cluster, so the demotion was intended.
      after: 1m
    - line: cannot be a real primary in a standby cluster
      means: The cluster was configured as a standby cluster, so the demotion was intended.
      after: 1m
  unknown: # the DCS answered with an error
    - line: 'rest.ApiException: (401)'
      means: The Kubernetes API refused a request with "401 Unauthorized". Longer timeouts do not help against that.
      remedy: Check that the token of the pod's service account is still valid.
    - line: 'rest.ApiException: (403)'
      means: The Kubernetes API refused a request with "403 Forbidden". Patroni retries that only from 4.1.1 on.
      remedy: Check that the pod's service account may still patch Patroni's endpoints or config maps.
    - line: 'ERROR: Permission denied'
      means: The Kubernetes API refused a request with "Permission denied". Patroni retries that only from 4.1.1 on.
      remedy: Check that the pod's service account may still patch Patroni's endpoints or config maps.
    - line: Unexpected error from Kubernetes API
      means: >-
        A request failed with "Unexpected error from Kubernetes API". Patroni does not retry such an error, so longer
        timeouts do not help.
      remedy: Read the HTTP status in the traceback below that line, and the API server's log.
hints:
  lock service unreachable: # a primary sends these requests only in failsafe mode, and only while the DCS is down
    - line: 'Request failed to {check}: POST'
      means: Failsafe mode is on, but {check} did not answer the failsafe check.
      remedy: >-
        Find out why both the DCS and the REST API of {check} were unreachable. Failsafe mode keeps a primary up only if
        every member answers.
    - line: 'Got response from {check} *: Running as a leader'
      means: Failsafe mode is on, but {check} refused the failsafe check, because it was running as a primary too.
      remedy: Add the log of {check}, and check whether both primaries accepted writes.
    - line: 'Got response from {check} */failsafe: <' # an error page
      means: Failsafe mode is on, but {check} answered the failsafe check with an error.
      remedy: Find out why the DCS did not answer, and check that {check} has loaded the failsafe setting.
remedies:
  lock service unreachable:
    - Find out why the DCS did not answer. Begin with its log and the latency of its disk.
    - A longer retry_timeout and ttl survive longer outages, and slow every takeover. Keep loop_wait + 2 × retry_timeout at or below ttl. If failsafe_mode is off, turn it on. A primary then stays up while it reaches all members.
  health check failed:
    - Read PostgreSQL's log and the kernel's on that host, and check the volume of its data directory.
    - A longer ttl does not help. primary_start_timeout sets how long Patroni tries a restart before it fails over.
