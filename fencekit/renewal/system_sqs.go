package renewal

import (
	"time"
)

// sqs follows the SQS transport of Celery's library kombu.
func sqs() *system {
	return &system{
		preset: Preset{
			Name: "sqs", Title: "Celery on SQS, a task with acks_late",
			Lease: Lease{Lasts: 1800 * second, Section: 60 * second, Look: every("1s"), lenient: true},
			Source: github + "celery/kombu/blob/9ee8595b835c77b4f04cfb54b40b5d446f985a35/kombu/transport/SQS/" +
				"__init__.py",
			Note: "Celery never extends the visibility timeout. " +
				"Queues that Celery creates get a timeout of 30 min; other SQS queues default to 30 s. " +
				"Set --section to the time from receiving a task to finishing it. " +
				"Include any time that the task waits in the worker, such as for its scheduled start (eta). " +
				"Without --section, Fence assumes tasks of 1 min.",
			Token: "Celery provides no fencing token. Make the task safe to run twice, or create your own token. " +
				"To create one, increment a counter in your store when the task starts. " +
				"Keep the number that the increment returns, and send that same number with every write.",
		},
		behavior: Behavior{
			version: "Celery's kombu 5.6.2", client: "Celery on SQS",
			Loss:       Loss{Patience: wholeLease},
			Assumes:    "The task is assumed to have acks_late.",
			TakeoverIf: "another worker is idle",
		},
		longest: 12 * time.Hour, limitName: "SQS's maximum visibility timeout", redelivers: true,
		grant: func(l *Lease, changed *lines) {
			if timeout := min(max(time.Second, l.Lasts.Truncate(time.Second)), 12*time.Hour); timeout != l.Lasts {
				changed.add("A lease of %v counts as %v: SQS takes only whole seconds, up to 12 hours.", l.Lasts,
					timeout)
				l.Lasts = timeout
			}
		},
		paste: one("broker_transport_options = {'visibility_timeout': LEASE}\n"+
			"# An existing queue keeps its old timeout, so also set VisibilityTimeout=LEASE", inSeconds),
		destination: "This goes into Celery's configuration.",
		extendCall:  "call ChangeMessageVisibility",
		hazards: []hazard{{Risk: Risk{Name: "redelivery", Severity: MayOverlap, Mark: "redelivery",
			Text:   "SQS can deliver any job twice, so two workers can run it.",
			Remedy: useAFence,
			detail: "A job also runs again if all of boto3's attempts to delete its message fail. " +
				"Make the job safe to repeat."},
		}, {applies: dependsOnJob, Risk: Risk{Name: "waiting-job", Severity: MayLose,
			Text: "A job's length includes its wait in the worker, such as for its eta."}}},
	}
}
