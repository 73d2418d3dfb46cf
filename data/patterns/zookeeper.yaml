# The session of the Java client from version 3.4, with or without Curator. A lock's node lasts as long as the session.
# It does not show who leads; for that, give your application's own lines with `--patterns`.
program: ZooKeeper's client
secondary: true
session: true
preset: zookeeper
lock: ZooKeeper lease
usual leases: [4s, 5s, 6s, 10s, 15s, 18s, 20s, 30s, 40s, 60s, 90s, 2m, 3m]
reports silence after: 2/3
gives up after: 4/3 # from 3.9.3, which reports the first timeout only in the text of an exception

holds:
  - Session establishment complete on server
lapses:
  - have not heard from server in
loses:
  - 'State change: SUSPENDED' # Curator's recipes give up their leadership here
  - 'State change: LOST'
  - Unable to reconnect to ZooKeeper service, session * has expired
  - Session expired event received
shuts down:
  - 'Session: 0x* closed'
  - backgroundOperationsLoop exiting # Curator is being closed
starts:
  - Client environment:zookeeper.version
other: # these show that the client runs, and give their time to the exception below them
  - Opening socket connection to server
  - closing socket connection
  - have not heard from server in * for session*id 0x0 # it has no session yet

settings:
  - negotiated timeout = {lease:ms}
  - 'Adjusted session timeout ms: {lease:ms}' # Curator
suspensions:
  - line: 'State change: SUSPENDED'
    means: By default, Curator's LeaderLatch gives up the leadership in such a gap. For LeaderSelector, its listener decides.
stalls:
  holder silent:
    - We slept {took} instead of {planned}, this is likely due to # HBase
silences:
  - have not heard from server in {took}
reasons:
  lock service unreachable:
    - line: 'java.net.ConnectException: Connection refused'
      means: It was running, and the server refused a new connection.
      after: 3s
    - line: 'Socket error occurred: *: Connection refused'
      means: It was running, and the server refused a new connection.
      after: 3s
    - line: java.net.NoRouteToHostException
      means: It was running, and had no route to the server.
      after: 5s
hints:
  holder silent:
    - line: Unable to reconnect to ZooKeeper service, session * has expired
      means: Its session had already expired when it noticed the trouble. A running client notices before the expiry.
      follows: 3s
  unknown:
    - line: Unable to read additional data from server
      means: >-
        The server closed the connection. It does so when it stops or loses its quorum, and also when the session of a
        paused client has expired.

remedies:
  holder silent:
    - Shorten the pauses, or raise the session timeout (and the server's maxSessionTimeout).
    - Use the czxid of the lock's node as a fencing token.
  lock service unreachable:
    - Check that the servers were running and had a quorum, and the network to them. A longer session timeout survives longer outages.
  unknown:
    - Add the GC log, the line with "negotiated timeout", and read the servers' logs for that time.
