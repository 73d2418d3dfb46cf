# The leader election of Kubernetes and its operators, before and from client-go v0.35, as klog's text or JSON; also
# under controller-runtime and Knative.
program: client-go
preset: kubernetes
lease: 15s
never logs: renewals (except with -v=5) and releases; a leader that is killed says nothing
failed release: Failed to release

asks:
  - attempting to acquire leader lease {lock}
acquires:
  - successfully acquired lease {lock}
  - successfully recovered lease {lock} # with the option Recovery of v0.38, a leader can resume after a loss
leads:
  - successfully renewed lease {lock}
loses:
  - failed to renew lease {lock} # a pause and an outage give the same reason here
retries:
  - attempting to recover leader lease {lock} # with Recovery
releases:
  - Requested to terminate, exiting
  - Wait completed, proceeding to shutdown the manager
exits:
  - leaderelection lost
  - leader election lost
stops:
  - stopped leading
  - stopped attempting to recover leader lease {lock}
  - has stopped leading {lock} # Knative has a lease for each bucket, and keeps the others
  - error received after stop sequence was engaged*leader election lost # a standby that shuts down logs it too
fails:
  - error retrieving resource lock {lock}
  - error retrieving lease lock
  - Failed to update lock
  - Failed to update lease
  - Failed to release lock
  - Failed to release lease
  - is held by {leader} and has not yet expired
  - Lease is held by and has not yet expired
  - Lease is held by and has not yet expired *holder={leader}
  - Lease lock was deleted # only Recovery logs these three
  - Lease lock changed holder
  - Lease lock changed holder *holder={leader}
unreachable:
  - Get * context deadline exceeded
  - Put * context deadline exceeded
  - Client.Timeout
  - request canceled
  - dial tcp
  - read tcp
  - connection refused
  - connection lost
  - TLS handshake timeout
  - unexpected EOF
  - 'http*: EOF'
  - etcdserver
  - rpc error
  - request did not complete within
  - unable to return a response in the time allotted
  - currently unable to handle the request
  - received too many requests
answered:
  - the object has been modified
  - has not yet expired
  - lock was deleted
  - lock changed holder
  - is forbidden
  - Unauthorized
other: # settings; after a loss, they show that a new process has started
  - leader-elect-lease-duration={lease}
  - The leader election gives * retries # library-go; some operators log it again once they lead

reasons:
  lock taken away:
    - line: Lease lock was deleted
      means: The Lease object was deleted.
hints:
  lock service unreachable:
    - line: 'Failed to update l*etcdserver: request timed out'
      means: A renewal timed out in etcd. If etcd applied it later, the next attempt fails with a conflict.
    - line: error retrieving *Client.Timeout exceeded
      means: A request that was pending at the loss got no answer from the API server.
      follows: 1s
  clean handover:
    - line: 'failed to renew lease {lock}: *context canceled'
      means: The program cancelled the election itself, as it does when it shuts down.
  unknown:
    - line: rate limiter Wait returned an error
      means: >-
        The client's rate limiter refused a request, because its deadline had passed or was about to. Both a pause
        and throttling cause that, but no line shows throttling.
    - line: leader election lost
      means: >-
        This is the last line of a process that has lost its lease. To find the cause, add the lines of
        leaderelection.go just before it; they may be in standard error.
    - line: leaderelection lost
      means: >-
        This is the last line of a process that has lost its lease. To find the cause, add the lines of
        leaderelection.go just before it.
stalls:
  client throttled:
    - Throttling request took {took}, request # up to v0.20
    - Waited for {took} due to client-side throttling
    - Waited before sending request* delay={took}* reason=client-side throttling # from v0.33
    - Waited before sending request* delay={took:s} *reason=client-side throttling # zap writes seconds
    - 'Waited before sending request*delay: {took}, reason: client-side throttling' # zap's format for the console
remedies:
  lock service unreachable:
    - Look at the log of the API server, and at the latency of etcd's disk.
    - >-
      A longer --leader-elect-renew-deadline survives longer outages. It must be shorter than the lease, and a longer
      lease slows every takeover.
  lock taken away: Search the audit log of the API server for the request that deleted or changed the Lease.
  client throttled: Give the leader election a client of its own, or raise QPS and Burst in the client's rest.Config.
