package renewal

import (
	"fmt"
	"strings"
	"time"

	"fence/internal/timetext"
)

func kubernetes() *system {
	s := clientGo(
		"--leader-elect-lease-duration=%ss\n--leader-elect-renew-deadline=%ss\n--leader-elect-retry-period=%ss",
		inSeconds,
		"These are flags of kube-controller-manager and kube-scheduler. With controller-runtime or client-go, "+
			"set LeaseDuration, RenewDeadline and RetryPeriod in the code.")
	s.preset = Preset{
		Name: "kubernetes", Title: "Kubernetes, client-go",
		Lease:  Lease{Lasts: 15 * second, Deadline: 10 * second, Retry: 2 * second, Seen: true},
		Source: github + "kubernetes/client-go/blob/v0.34.1/tools/leaderelection/leaderelection.go",
		Note: "After a pause, client-go lets the old leader keep working for as long as the renewal deadline " +
			"(renewDeadline).",
		Token: noLeaseToken,
	}
	s.behavior.measured = true
	s.behavior.applyWith = "In Go, set LeaseDuration, RenewDeadline and RetryPeriod."
	// Up to 0.30, release calls Update without a deadline. library-go always sets a request timeout.
	s.hazards = []hazard{{applies: func(l *Lease, _ concern) bool { return l.behavior().ReleasesFirst },
		Risk: Risk{Name: "endless-release", Severity: MayOverlap, Mark: "before 0.31",
			Text:   "Before client-go 0.31, the release can hang, so any lease allows two leaders.",
			Remedy: "There, create the lock with NewFromKubeconfig, which sets a request timeout."}}}
	s.variants = append(s.variants, variant{
		name: "release-on-cancel", mark: "ReleaseOnCancel",
		when:   "if ReleaseOnCancel is on, as in kube-scheduler", // makeLeaderElectionConfig always sets it
		change: func(s *system) { releaseOnCancel(&s.behavior) },
		detail: "With ReleaseOnCancel, a leader that is cut off works on while it tries to release the lease, for up " +
			"to one more deadline. A request timeout, as in kube-scheduler, can halve that wait. " +
			"Before client-go 0.31, only such a timeout ends the wait, so no lease is long enough without one.",
	})
	return s
}

// leaseTransitions rises with each new holder, but not if the old one gets the lease again.
// It also restarts with a new Lease.
const noLeaseToken = "client-go provides no fencing token. Do not use the field leaseTransitions as a token." + ownToken

// clientGo follows tools/leaderelection/leaderelection.go of version 0.34. It writes the lease into its record in whole
// seconds, but checks the settings before it rounds.
func clientGo(format string, write func(time.Duration) string, destination string) *system {
	return &system{
		behavior: Behavior{
			version:  "client-go 0.34 to 0.38 without its option Recovery",
			Requests: Requests{TimeoutOf: "deadline", TimeoutDivisor: 2}, // resourcelock.NewFromKubeconfig
			Loss:     Loss{Patience: wholeLease},
			client:   "client-go 0.34",
			Assumes: "ReleaseOnCancel is assumed to be off. If it is on, as in kube-scheduler, " +
				"use the client option release-on-cancel.",
			MixedLeases: "Before client-go 0.27, each replica goes by its own lease, so two replicas can lead at once.",
			Option:      "release-on-cancel",
			apply:       releaseOnCancel,
		},
		variants: []variant{{
			name: "old-client-go", when: "before client-go 0.32", // PollUntilContextTimeout replaced PollImmediateUntil
			change:   func(s *system) { s.restsAfterFailure = true },
			requires: "you use client-go 0.32 or later",
			detail: "Before 0.32, client-go waits a whole retry period after a request that hangs and then fails. " +
				"If several requests in a row can time out, give their total time as the outage.",
		}},
		destination: destination,
		checkNote:   "Your code cannot check the lease if it uses controller-runtime or library-go.",
		describes:   func(l *Lease) bool { return l.Deadline > 0 && l.Retry > 0 }, // NewLeaderElector refuses 0
		refuse: func(l *Lease, f *faults) {
			counted := l.Lasts.Truncate(time.Second)
			f.add(counted < l.Deadline, "lease = %v: is below deadline = %v when rounded down to whole seconds. "+
				"The other replicas wait only %s, so one of them leads before the holder stops",
				l.Lasts, l.Deadline, timetext.Seconds(counted))
		},
		grant: func(l *Lease, changed *lines) {
			if counted := l.Lasts.Truncate(time.Second); counted != l.Lasts && counted > l.Retry {
				changed.add("A lease of %v counts as %v: its record has whole seconds (LeaseDurationSeconds).",
					l.Lasts, counted)
				l.Lasts = counted
			}
		},
		paste: func(l *Lease) []string {
			return strings.Split(fmt.Sprintf(format, write(l.Lasts), write(l.Deadline), write(l.Retry)), "\n")
		},
	}
}

// releaseOnCancel follows LeaderElector.renew, which calls release before Run cancels the leader's context.
func releaseOnCancel(b *Behavior) {
	b.ReleasesFirst = true
	b.client, b.Assumes = "client-go and ReleaseOnCancel", ""
}
