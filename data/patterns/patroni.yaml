# Patroni from version 2.0.
program: Patroni
preset: patroni
lease: 30s
lock: the leader lock
never logs: the name of its cluster; PostgreSQL may accept writes for a moment after a demotion begins

acquires:
  - by acquiring session lock
  - acquired session lock as a leader
  - because I had the session lock
  - initialized a new cluster
leads:
  - no action. I am ({host}), the leader with the lock
  - no action. I am ({host}) the leader with the lock
  - no action. I am the leader with the lock
  - no action. I am ({host}), the standby leader with the lock
  - no action. I am ({host}) the standby leader with the lock
  - no action. I am the standby leader with the lock
  - continue to run as primary without lock
  - continue to run as master without lock
follows:
  - starting as a secondary
  - following a different leader
  - following new leader
  - I am ({host}), a secondary, and following a leader ({leader})
  - I am ({host}), a secondary, and following a standby leader ({leader})
  - I am a secondary ({host}) and following a leader ({leader})
  - I am a secondary and I am following a leader
loses:
  - Demoting self
  - failed to update leader lock # the demotion begins at once
  - demoted self because DCS is not accessible
releases:
  - Demoting self (graceful)
  - Demoting self (immediate)
  - 'failover: demoting myself'
  - 'switchover: demoting myself'
  - Leader key released
fails:
  - Error communicating with DCS
  - Request to server * failed
other:
  - 'Lock owner: {leader}; I am {host}'
  - updated leader lock during
