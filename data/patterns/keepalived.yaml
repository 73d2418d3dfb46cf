# Its VRRP instances, from version 1.2.
program: keepalived
secondary: true
lock: the VRRP instance
lease: 3s # three adverts, at the default advert_int
never logs: that it is cut off while its link is up; it then stays master beside the new one

acquires:
  - ({lock}) Entering MASTER STATE
acts:
  - ({lock}) Sending/queueing gratuitous ARPs
  - ({lock}) Sending gratuitous ARPs on
  - ({lock}) Received * lower prio* forcing new election
  - ({lock}) Received advert from * with lower priority
loses:
  - ({lock}) sent 0 priority
  - ({lock}) sending 0 priority # up to 1.2.19
  - ({lock}) Master received advert from
  - ({lock}) Received advert with higher priority
  - ({lock}) Received higher prio advert
demoted:
  - ({lock}) Entering BACKUP STATE
  - '({lock}): Entering BACKUP STATE'
  - ({lock}) Entering FAULT STATE
shuts down:
  - Stopping{end}
  - Stopping Keepalived v*
starts:
  - Starting VRRP child process
other: # these announce a takeover
  - ({lock}) Receive advertisement timeout
  - ({lock}) Transition to MASTER STATE # before 2.0; it holds the address one advert later
rivals: # only a master sends adverts
  - Master received advert from {rival}
  - Received advert with higher priority
  - Received higher prio advert
  - Received advert from {rival} with lower priority
  - Received * lower prio* forcing new election

stalls:
  holder silent:
    - thread timer expired {took} ago
reasons:
  health check failed:
    - line: VRRP_Script({check}) failed
      means: A tracked script failed, which puts the instance into FAULT or lowers its priority.
    - line: VRRP_Script({check}) timed_out
      means: A tracked script timed out, which puts the instance into FAULT or lowers its priority.
    - line: VRRP_Script({check}) timed out
      means: A tracked script timed out, which puts the instance into FAULT or lowers its priority.
    - line: Quorum lost for tracked process
      means: A tracked process has ended.
    - line: '({lock}): entering FAULT state (tracked file {check} has status'
      means: The value in the tracked file {check} put the instance into FAULT.
    - line: '({lock}): tracked file {check} now FAULT state'
      means: The value in the tracked file {check} put the instance into FAULT.
    - line: '({lock}): entering FAULT state due to script {check}'
      means: The tracked script {check} put the instance into FAULT.
    - line: ({lock}) entering FAULT state (tracked process
      means: A tracked process put the instance into FAULT.
  lock service unreachable:
    - line: Netlink reports * down{end}
      means: Its network interface went down.
    - line: Kernel is reporting*interface * DOWN
      means: Its network interface went down.
    - line: entering FAULT state (interface * down)
      means: Its network interface went down.
  killed:
    - line: Remove a zombie pid file
      means: It found the pid file of the old process.
    - line: 'VRRP child process(*) died: Respawning'
      means: Its parent saw the VRRP process die.
effects: # a script or an interface may be tracked by only some of the instances
  - ({lock}) Changing effective priority from
  - ({lock}) Entering FAULT STATE
recovers:
  health check failed:
    - VRRP_Script({check}) succeeded
    - Quorum gained for tracked process
    - '({lock}): tracked file {check} leaving FAULT state'
  leader unheard:
    - ({lock}) Backup received priority 0 advertisement
    - ({lock}) received lower priority * advert from * discarding # it hears the master, and is about to preempt it
hints:
  leader unheard: # these adverts may also come from another cluster with the same virtual_router_id
    - line: ({lock})* received an invalid passwd
      means: An advert arrived, and was rejected for its password.
    - line: receive an invalid passwd # 1.2
      means: An advert arrived, and was rejected for its password.
    - line: ({lock}) IPSEC-AH * invalid IPSEC HMAC-MD5 value
      means: An advert arrived, and was rejected for its AH password or a changed header.
    - line: ({lock})* received a * auth*, expecting
      means: An advert arrived, and was rejected for its auth_type.
    - line: ({lock})* advertisement interval mismatch*mine=
      means: An advert arrived, and was rejected for its interval.
    - line: ({lock})* Invalid VRRPv* checksum
      means: An advert arrived, and was rejected for its checksum.
    - line: ({lock})* invalid TTL
      means: An advert arrived, and was rejected for its TTL.
    - line: ({lock}) TTL/HL * not in range
      means: An advert arrived, and was rejected for its TTL.
    - line: ({lock}) wrong VRRP version
      means: An advert arrived, and was rejected for its VRRP version.
    - line: ({lock}) unicast source address * not a unicast peer
      means: An advert arrived, and was rejected for its sender, which unicast_peer does not list.
    - line: ({lock})* ip address associated with VRID * not present in MASTER advert
      means: An advert arrived, and was rejected for its list of virtual addresses.
    - line: ({lock})* received an * ip number count
      means: An advert arrived, and was rejected for its number of virtual addresses.
    - line: ({lock}) Expected *cast packet but received *cast packet
      means: An advert arrived, and was rejected because one host uses unicast and the other multicast.
    - line: ({lock}) ignoring received advertisment # 1.x logs one of these two after every reason
      means: An advert arrived, and was rejected. The line before may say why.
    - line: ({lock}) Dropping received VRRP packet
      means: An advert arrived, and was rejected. The line before may say why.
  outvoted:
    - line: ({lock}) Master received advert from
      means: A peer with a higher priority or address sent an advert. Preemption and a healed partition look the same.
    - line: ({lock}) Received advert with higher priority
      means: A peer with a higher priority sent an advert. Preemption and a healed partition look the same.
    - line: ({lock}) Received higher prio advert
      means: A peer with a higher priority sent an advert. Preemption and a healed partition look the same.

remedies:
  holder silent:
    - Find what paused keepalived. On a busy machine, set vrrp_rt_priority and vrrp_no_swap in global_defs.
    - A longer advert_int survives longer pauses, and makes every takeover slower.
  lock service unreachable:
    - Check the link, its switch port, and what restarts the network on this host.
  health check failed:
    - Find out why the tracked script, process or file failed. If a script fails by mistake, raise fall or timeout in its vrrp_script block.
  leader unheard:
    - Read the master's log for a stall at that time, and check that VRRP (IP protocol 112) passes between the hosts.
    - A longer advert_int survives longer gaps, and makes every takeover slower. nopreempt does not prevent such a takeover.
  outvoted:
    - The peer's log shows whether it was master before. If so, check that VRRP (IP protocol 112) passes between the hosts.
    - To keep a peer that comes back from taking over, set nopreempt or preempt_delay on it. Both work only with state BACKUP.
