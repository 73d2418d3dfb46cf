package renewal

import (
	"slices"
	"time"

	"fence/fencekit/dist"
)

// A Preset is a system's lease with its defaults. A copy of the lease obeys the system too, however it is changed.
type Preset struct {
	Name, Title string
	Lease
	Source string // the address of the code that has the defaults
	Note   string // what is to know about them
	Token  string // whether the lock gives a token to fence with, and where to get one
}

// Presets returns the systems whose defaults are known.
func Presets() []Preset { return slices.Concat(firstPresets(), laterPresets()) }

func every(text string) dist.Dist { return dist.Must(dist.Parse(text)) }

const (
	second   = time.Second
	github   = "https://github.com/"
	ownToken = " Keep a counter in your store instead. Each new leader increments it before starting work, " +
		"and sends that number with every write."
	noToken = "The lock provides no fencing token." + ownToken
	// leaseTransitions rises with each new holder, but not if the old one gets the lease again, and begins anew with a new Lease.
	noLeaseToken = "client-go provides no fencing token. Do not use the field leaseTransitions as a token." + ownToken
)

// They are functions, since a variable would link the parser of distributions into every notebook cell.

func firstPresets() []Preset {
	return []Preset{{
		Name: "kubernetes", Title: "Kubernetes, client-go",
		Lease:  Lease{Lasts: 15 * second, Deadline: 10 * second, Retry: 2 * second, Seen: true, Replicas: 3, system: kubernetes},
		Source: github + "kubernetes/client-go/blob/v0.34.1/tools/leaderelection/leaderelection.go",
		Note:   "After a pause, client-go lets the old leader keep working for up to renewDeadline.",
		Token:  noLeaseToken,
	}, {
		Name: "openshift", Title: "OpenShift, library-go",
		Lease:  Lease{Lasts: 137 * second, Deadline: 107 * second, Retry: 26 * second, Seen: true, Replicas: 3, system: openShift},
		Source: github + "openshift/library-go/blob/da7c1856cca173a36e3bbf3aa2511d0874517f35/pkg/config/leaderelection/leaderelection.go",
		Note:   "OpenShift uses client-go, with settings that survive an API server outage of one minute.",
		Token:  noLeaseToken,
	}, {
		Name: "etcd", Title: "etcd with Go's concurrency.Session",
		Lease:  Lease{Lasts: 60 * second, Retry: 20 * second, Renewals: 3, Look: every("500ms"), Served: true, Replicas: 3, system: etcd},
		Source: github + "etcd-io/etcd/blob/0d6f42a41ee6bdc4f268edc035922ea981d9e99f/client/v3/concurrency/session.go",
		Note: "The client renews after a third of the TTL. Your program must stop its work when " +
			"Session.Done() fires.",
		Token: "Use the create revision of the lock's key as the fencing token: it rises with each holder.",
	}, {
		Name: "redlock", Title: "Redlock, redsync",
		Lease: Lease{Lasts: 8 * second, Section: 2 * second, Look: every("uniform(50ms,250ms)"), Redlock: true, Replicas: 3,
			system: redlock},
		Source: github + "go-redsync/redsync/blob/01d5d90fdc6530128c4996881050e40e972b70ae/redsync.go",
		Note: "Nothing is renewed unless the program extends the lock. --section is how long the lock is held; " +
			"the preset's 2 s is only an example.",
		Token: noToken,
	}, {
		Name: "redisson", Title: "Redisson, a lock with its watchdog",
		Lease: Lease{Lasts: 30 * second, Retry: 10 * second, Renewals: 3, Section: 10 * second, Look: every("10ms"), Replicas: 3,
			system: redisson},
		Source: github + "redisson/redisson/blob/01919c7bbcbb01129777457de6e313423933f963/redisson/src/main/java/org/redisson/config/Config.java",
		Note: "If the lock is lost, the watchdog stops renewing it, but your code keeps running. " +
			"--section is how long the lock is held; the preset's 10 s is only an example.",
		Token: "RLock provides no fencing token. RFencedLock does, from 3.19 on, " +
			"unless Redis loses its counter in a failover.",
	}, {
		Name: "consul", Title: "Consul, a lock of package api",
		Lease: Lease{Lasts: 30 * second, Retry: 7500 * time.Millisecond, Renewals: 4, Delay: 15 * second, Look: every("5s"), Replicas: 3,
			system: consul},
		Source: github + "hashicorp/consul/blob/api/v1.32.1/api/session.go",
		Note: "The servers wait for two TTLs: --lease is twice the TTL. By default a session also ends with its health check, serfHealth, " +
			"within seconds. Set MonitorRetries, or the lock is given up at the first error of the servers.",
		Token: "Use the key's LockIndex as the fencing token: it rises with each holder, unless the key is deleted.",
	}}
}

func laterPresets() []Preset {
	return []Preset{{
		Name: "zookeeper", Title: "ZooKeeper, a lock of Curator",
		Lease: Lease{Lasts: 40 * second, Retry: 40 * second / 3, Renewals: 3, Look: every("2s"), Served: true, Replicas: 3,
			system: zooKeeper},
		Source: github + "apache/curator/blob/009bfc46dbe055334feec5fefced88e5c44225e8/curator-framework/src/main/java/org/apache/curator/" +
			"framework/CuratorFrameworkFactory.java",
		Note: "Curator asks for a session of 60 s; a server with a tick of 2 s grants 40 s (maxSessionTimeout). " +
			"To stop work when the lock is lost, add a ConnectionStateListener; without one, set --section. " +
			"An expiry check must track the lease's age itself, because isAcquiredInThisProcess() stays true.",
		Token: "Use the czxid of the lock's node as the fencing token: it rises with each holder.",
	}, {
		Name: "dynamodb", Title: "DynamoDB lock client",
		Lease: Lease{Lasts: 20 * second, Retry: 5 * second, Section: 10 * second, Look: every("1s"), Seen: true, Replicas: 3,
			system: dynamoDB},
		Source: github + "awslabs/amazon-dynamodb-lock-client/blob/02ae4bd8c79b9b66a29eb4a3d2a5bcc14c35d392/src/main/java/com/amazonaws/" +
			"services/dynamodbv2/AmazonDynamoDBLockClientOptions.java",
		Note: "Unless the program calls isExpired or sets a session monitor, it keeps working after a loss. " +
			"--section is how long the lock is held; the preset's 10 s is only an example.",
		Token: "The lock provides no fencing token: its record version number is random." + ownToken,
	}, {
		Name: "shedlock", Title: "ShedLock",
		Lease:  Lease{Lasts: 600 * second, Section: 120 * second, Look: every("1m"), Replicas: 3, system: shedLock},
		Source: github + "lukas-krecan/ShedLock/blob/00bc847746081aa9556666eaec262fb502baebfa/README.md",
		Note: "lockAtMostFor has no default; 10 min is the example of its README. " +
			"--section is how long the task takes; the preset's 2 min is only an example.",
		Token: noToken,
	}, {
		Name: "kafka", Title: "Kafka, a consumer of a group",
		Lease: Lease{Lasts: 45 * second, Retry: 3 * second, Section: 10 * second, MaxSection: 300 * second, Look: every("3s"), Served: true,
			Replicas: 3, system: kafka},
		Source: github + "apache/kafka/blob/0025adef0001fec3522a0e6ee12dc1601fc8eb4f/clients/src/main/java/org/apache/kafka/clients/consumer/" +
			"ConsumerConfig.java",
		Note: "With group.protocol=consumer the brokers set session and heartbeat. " +
			"--section is how long a batch takes; the preset's 10 s is only an example.",
		Token: "The group's generation fences only offset commits. Send it as the fencing token with other writes.",
	}, {
		Name: "patroni", Title: "Patroni, a primary of PostgreSQL",
		Lease: Lease{Lasts: 30 * second, Deadline: 10 * second, Retry: 10 * second, Look: every("1s"), Served: true, Replicas: 3,
			system: patroni},
		Source: github + "patroni/patroni/blob/de6b22c800a4e5edb351482f0bf64415271003f6/patroni/config.py",
		Note: "--lease is ttl, --retry is loop_wait, --deadline is retry_timeout. " +
			"If only Patroni pauses, PostgreSQL keeps accepting writes. " +
			"With failsafe_mode, a primary survives an outage as long as it reaches all members.",
		Token: "There is no token, since the primary is itself the store. Its fence is a watchdog that resets the machine (watchdog.mode: " +
			"required), or synchronous_mode_strict, under which an old primary can acknowledge no commit.",
	}, {
		Name: "sqs", Title: "Celery on SQS, a task with acks_late",
		Lease:  Lease{Lasts: 1800 * second, Section: 60 * second, Look: every("1s"), Replicas: 3, system: sqs, lenient: true},
		Source: github + "celery/kombu/blob/9ee8595b835c77b4f04cfb54b40b5d446f985a35/kombu/transport/SQS/__init__.py",
		Note: "Celery never extends the visibility timeout. " +
			"Queues that Celery creates get a timeout of 30 min; other SQS queues default to 30 s. " +
			"Set --section to the time from receiving a task to finishing it. " +
			"Include any time that the task waits in the worker, such as for its scheduled start (eta). " +
			"Without --section, Fence assumes tasks of 1 min.",
		Token: "Celery provides no fencing token. Make the task safe to run twice, or create your own token. " +
			"To create one, increment a counter in your store when the task starts. " +
			"Keep the number that the increment returns, and send that same number with every write.",
	}}
}
