package renewal

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/internal/wording"
)

// A system is what the settings of a preset obey. The zero value takes them as they are. The sources are those of [Presets].
type system struct {
	refuse   func(*Lease, *faults) // what it does not start with
	grant    func(*Lease, *lines)  // what it makes of the rest
	mends    bool                  // it mends settings that contradict each other
	renewals int                   // in a lease, where the time between them cannot be set

	// Settings to propose lie within these limits, and step apart. 0 and nil mean that there is none.
	longest, step   time.Duration
	shortest        func(*Lease) time.Duration
	longestDeadline func(*Lease) time.Duration
	maxSection      time.Duration

	paste       func(*Lease) []string
	destination string              // where the pasted lines go
	describes   func(*Lease) bool   // false for a lease that flags have made into one of another kind; nil is true
	rejects     func(*Lease) string // why a value is out of its range, or ""

	patience  float64       // the share of its lease after which a holder without a deadline gives up; 0 is all of it
	notices   time.Duration // how long a holder with a deadline goes on after a pause, if not for its deadline
	resumes   bool          // who has stepped down takes the lease again as soon as the service is back
	relations func(*Lease, *lines)
	unseen    string // a sentence on what else loses its lease
}

func (l *Lease) rules() *system { return cmp.Or(l.system, &noRules) }

func (s *system) longestLease() time.Duration { return cmp.Or(s.longest, longest) }

func (s *system) longestSection() time.Duration { return cmp.Or(s.maxSection, longest) }

var noRules system

// longestIntSetting is the longest time that a Java int of milliseconds holds.
const longestIntSetting = math.MaxInt32 * time.Millisecond

// isRenewed reports whether the time between renewals can be written in milliseconds.
func isRenewed(l *Lease) bool { return l.Retry >= time.Millisecond }

// javaLong writes milliseconds as a literal of Java, which needs a suffix beyond the range of int.
func javaLong(d time.Duration) string {
	if d > longestIntSetting {
		return inMillis(d) + "L"
	}
	return inMillis(d)
}

// number writes a length of time as a number of units.
func number(d, unit time.Duration) string {
	return strconv.FormatFloat(float64(d)/float64(unit), 'f', -1, 64)
}

func inSeconds(d time.Duration) string { return number(d, time.Second) }

func inMillis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }

// one is the paste of a system that has one setting, in milliseconds or seconds.
func one(format string, write func(time.Duration) string) func(*Lease) []string {
	return func(l *Lease) []string {
		return strings.Split(strings.ReplaceAll(format, "LEASE", write(l.Lasts)), "\n")
	}
}

// clientGo writes the lease into its record in whole seconds, but checks the settings before it rounds.
func clientGo(format, destination string) *system {
	return &system{
		destination: destination,
		describes:   func(l *Lease) bool { return l.Deadline > 0 && l.Retry > 0 }, // NewLeaderElector refuses 0
		refuse: func(l *Lease, f *faults) {
			counted := l.Lasts.Truncate(time.Second)
			f.add(counted < l.Deadline, "lease = %v: rounded down to whole seconds, it is below deadline = %v: "+
				"the other replicas wait only %s, so one of them leads before the holder stops",
				l.Lasts, l.Deadline, Seconds(counted))
		},
		grant: func(l *Lease, changed *lines) {
			if counted := l.Lasts.Truncate(time.Second); counted != l.Lasts && counted > l.Retry {
				changed.add("A lease of %v counts as %v: its record has whole seconds (LeaseDurationSeconds).", l.Lasts, counted)
				l.Lasts = counted
			}
		},
		paste: func(l *Lease) []string {
			return strings.Split(fmt.Sprintf(format, inSeconds(l.Lasts), inSeconds(l.Deadline), inSeconds(l.Retry)), "\n")
		},
	}
}

var (
	kubernetes = clientGo(
		"--leader-elect-lease-duration=%ss\n--leader-elect-renew-deadline=%ss\n--leader-elect-retry-period=%ss",
		"These are flags of kube-controller-manager and kube-scheduler. An operator built with controller-runtime "+
			"has no such flags: set LeaseDuration, RenewDeadline and RetryPeriod in the options of its manager, or in "+
			"client-go's LeaderElectionConfig.")
	openShift = clientGo("leaderElection:\n  leaseDuration: %ss\n  renewDeadline: %ss\n  retryPeriod: %ss",
		"Set LeaseDuration, RenewDeadline and RetryPeriod in the operator's code: in library-go's "+
			"ControllerCommandConfig, in configv1.LeaderElection, or in the options of a controller-runtime manager. "+
			"Since March 2023, library-go's StartController ignores these keys in the file given by --config.")
)

var etcd = &system{
	renewals: 3,
	grant: func(l *Lease, changed *lines) {
		if ttl := max(2*time.Second, l.Lasts.Truncate(time.Second)); ttl != l.Lasts {
			changed.add("A lease of %v counts as %v: etcd grants whole seconds, and by default at least 2.", l.Lasts, ttl)
			l.Lasts = ttl
		}
	},
	paste:       one("concurrency.WithTTL(LEASE)", inSeconds),
	destination: "Pass this option to concurrency.NewSession.",
}

var (
	redlock = &system{paste: one("redsync.WithExpiry(LEASE * time.Millisecond)", inMillis),
		destination: "Pass this option to NewMutex.",
		shortest:    func(*Lease) time.Duration { return 3 * time.Millisecond }, // a shorter lock is never valid
		unseen:      "The lock is also lost if Redis restarts without its keys."}
	redisson = &system{renewals: 3, paste: one("config.setLockWatchdogTimeout(LEASE);", javaLong),
		destination: "Call this on the Config before Redisson.create. It applies only to locks taken without a " +
			"leaseTime.",
		unseen: "A Redis failover can also lose the lock, and before Redisson 3.44 so can one failed renewal."}
)

// shedLock takes one whole number with a unit.
var shedLock = &system{
	destination: "This is an attribute of the task's @SchedulerLock. Keep it well above the longest run. If a task " +
		"has no known upper bound, wrap its lock provider in KeepAliveLockProvider, which extends the lock while the " +
		"task runs.",
	paste: one(`lockAtMostFor = "LEASE"`, func(d time.Duration) string {
		if d%time.Second != 0 {
			return inMillis(d) + "ms"
		}
		return inSeconds(d) + "s"
	}),
}

// consul keeps a session for twice its TTL.
var consul = &system{
	renewals: 4, patience: 0.5, longest: 48 * time.Hour, step: 2 * time.Second,
	refuse: func(l *Lease, f *faults) {
		f.add(l.Lasts < 20*time.Second, "lease = %v: must be at least 20s. It is twice the TTL, and Consul refuses a TTL of %s, below "+
			"session_ttl_min = 10 s; a TTL of %s is a lease of %v", l.Lasts, Seconds(l.Lasts/2), Seconds(l.Lasts), 2*l.Lasts)
	},
	grant: func(l *Lease, changed *lines) {
		if l.Delay > time.Minute {
			changed.add("A lock-delay of %v counts as 60 s: Consul cuts it to that.", l.Delay)
			l.Delay = time.Minute
		}
	},
	paste: func(l *Lease) []string {
		delay := max(l.Delay, time.Millisecond) // the client does not send 0, which leaves the default of 15 s
		return []string{`SessionTTL: "` + inSeconds(l.Lasts/2) + `s",`,
			"LockDelay:  " + inMillis(delay) + " * time.Millisecond,"}
	},
	destination: "These are fields of api.LockOptions. If you create the session yourself, " +
		"set TTL and LockDelay of its api.SessionEntry.",
	rejects: func(l *Lease) string {
		if l.Lasts > 48*time.Hour {
			return "Consul refuses a TTL of " + Seconds(l.Lasts/2) + ": the longest is 24 hours."
		}
		return ""
	},
	relations: func(l *Lease, out *lines) {
		out.add("lease %v = 2 × TTL %v\t"+wording.Of(l).Pick(
			"the servers end a session so long after its last renewal",
			"the servers end a session this long after its last renewal"),
			l.Lasts, l.Lasts/2)
		out.add("TTL %v > retry %v\tthe client tries every second and gives up one TTL after its last success, so the servers may be away for %v",
			l.Lasts/2, l.Retry, l.Lasts/2-l.Retry)
	},
	unseen: "If the whole machine freezes or is cut off, its health check (serfHealth) ends the session within " +
		"seconds, whatever the TTL.",
}

// zooKeeper has the limits of a server with the sample configuration. They can be changed, so the lease counts as it is asked for.
var zooKeeper = &system{
	renewals: 3, patience: 2. / 3, longest: longestSession,
	destination: "The session timeout goes into the code that creates the client.",
	rejects: func(l *Lease) string {
		if l.Lasts > longestSession {
			return "ZooKeeper cannot keep a session of " + Seconds(l.Lasts) + ": its client doubles the " +
				"milliseconds in an int."
		}
		return ""
	},
	shortest: func(*Lease) time.Duration { return 4 * time.Second },
	unseen:   "If your listener stops at SUSPENDED, a pause of a third of the session can stop the leader.",
	grant: func(l *Lease, changed *lines) {
		switch {
		case l.Lasts > mostSession:
			changed.add("A session of %v needs maxSessionTimeout=%s on the servers. By default they cut it to %v, without an error; "+
				"the figures are for servers that do not.",
				l.Lasts, inMillis(l.Lasts), mostSession)
		case l.Lasts < 4*time.Second:
			changed.add("A session of %v needs minSessionTimeout=%s on the servers. By default they raise it to 4 s.",
				l.Lasts, inMillis(l.Lasts))
		}
	},
	paste: func(l *Lease) []string {
		out := []string{"CuratorFrameworkFactory.builder().sessionTimeoutMs(" + inMillis(l.Lasts) + ")"}
		if l.Lasts > mostSession {
			out = append(out, "# and in zoo.cfg of every server:", "maxSessionTimeout="+inMillis(l.Lasts))
		}
		return out
	},
}

const (
	mostSession    = 40 * time.Second
	longestSession = math.MaxInt32 / 2000 * time.Second // ClientCnxn computes sessionTimeout * 2 / 3
)

var dynamoDB = &system{
	destination: "Call these on the builder of AmazonDynamoDBLockClientOptions.",
	describes:   isRenewed,
	refuse: func(l *Lease, f *faults) {
		f.add(2*l.Retry > l.Lasts, "retry = %v: must be at most half of lease = %v, or the lock client throws an exception",
			l.Retry, l.Lasts)
	},
	paste: func(l *Lease) []string {
		return []string{".withLeaseDuration(" + inMillis(l.Lasts) + "L)", ".withHeartbeatPeriod(" + inMillis(l.Retry) + "L)",
			".withTimeUnit(TimeUnit.MILLISECONDS)"}
	},
}

var kafka = &system{
	longest: 30 * time.Minute, maxSection: longestIntSetting,
	destination: "These are properties of the consumer. With group.protocol=consumer only the last is allowed, " +
		"and the brokers set the others.",
	describes: func(l *Lease) bool { return isRenewed(l) && l.MaxSection >= time.Millisecond },
	rejects: func(l *Lease) string {
		if max(l.Lasts, l.MaxSection) > longestIntSetting {
			return "Kafka refuses times above " + inMillis(longestIntSetting) + " ms: its settings are of the type int."
		}
		return ""
	},
	shortest: func(l *Lease) time.Duration { return max(6*time.Second, 3*l.Retry) }, // three heartbeats, as its manual asks
	grant: func(l *Lease, changed *lines) {
		if l.Lasts < 6*time.Second || l.Lasts > 30*time.Minute {
			changed.add("By default the brokers refuse a session of %v: group.min.session.timeout.ms is 6 s, group.max.session.timeout.ms 30 min.", l.Lasts)
		}
	},
	paste: func(l *Lease) []string {
		return []string{"session.timeout.ms=" + inMillis(l.Lasts), "heartbeat.interval.ms=" + inMillis(l.Retry),
			"max.poll.interval.ms=" + inMillis(l.MaxSection)}
	},
}

// patroni stopped its primary 0.4 s after waking, and led again a second after etcd was back, in runs of 3.0.2.
var patroni = &system{
	mends: true, notices: 400 * time.Millisecond, resumes: true,
	grant: grantPatroni,
	destination: "Set them with patronictl edit-config. " +
		"A running cluster ignores these keys in patroni.yml, also under bootstrap.dcs.",
	longestDeadline: func(l *Lease) time.Duration { return ((l.Lasts - l.Retry) / 2).Truncate(time.Second) },
	paste: func(l *Lease) []string {
		return []string{"ttl: " + inSeconds(l.Lasts), "loop_wait: " + inSeconds(l.Retry), "retry_timeout: " + inSeconds(l.Deadline)}
	},
	relations: func(l *Lease, out *lines) {
		out.add("loop_wait + 2 × retry_timeout = %v ≤ ttl %v\tvalid; a primary that is cut off is demoted before another is promoted",
			l.Retry+2*l.Deadline, l.Lasts)
		out.add("retry_timeout %v\t"+wording.Of(l).Pick(
			"the lock service may be away for so long; after %v the primary is always demoted",
			"the primary survives a lock service outage of this length; after %v it is always demoted"),
			l.Deadline, l.givesUp())
		out.add("ttl %v\t"+wording.Of(l).Pick(
			"another is promoted at most about so long after a crash",
			"after a crash, a replica is promoted within about this time"),
			l.Lasts)
	},
}

// grantPatroni follows _validate_and_adjust_timeouts.
func grantPatroni(l *Lease, changed *lines) {
	const s = time.Second
	asked := *l
	l.Lasts, l.Retry, l.Deadline = max(20*s, l.Lasts.Truncate(s)), max(s, l.Retry.Truncate(s)), max(3*s, l.Deadline.Truncate(s))
	needed := l.Retry + 2*l.Deadline
	l.Deadline = min(l.Deadline, ((l.Lasts - s) / 2).Truncate(s))
	if needed > l.Lasts {
		changed.add("Unsafe: loop_wait + 2 × retry_timeout = %v is above ttl = %v. Before 3.2 Patroni runs with that, and a primary that is cut "+
			"off may outlast its lease.", needed, l.Lasts)
		if l.Retry = l.Lasts - 2*l.Deadline; l.Deadline < asked.Deadline.Truncate(s) {
			l.Retry = s
		}
	}
	if l.Lasts != asked.Lasts || l.Retry != asked.Retry || l.Deadline != asked.Deadline {
		changed.add("From 3.2 on Patroni makes these settings ttl %v, loop_wait %v and retry_timeout %v. "+
			"The figures use these.",
			l.Lasts, l.Retry, l.Deadline)
	}
}

var sqs = &system{
	longest: 12 * time.Hour,
	grant: func(l *Lease, changed *lines) {
		if timeout := min(max(time.Second, l.Lasts.Truncate(time.Second)), 12*time.Hour); timeout != l.Lasts {
			changed.add("A lease of %v counts as %v: SQS takes only whole seconds, up to 12 hours.", l.Lasts, timeout)
			l.Lasts = timeout
		}
	},
	paste: one("broker_transport_options = {'visibility_timeout': LEASE}\n"+
		"# An existing queue keeps its old timeout, so also set VisibilityTimeout=LEASE", inSeconds),
	destination: "This goes into Celery's configuration.",
	unseen:      "SQS can also deliver a message twice before it times out.",
}
