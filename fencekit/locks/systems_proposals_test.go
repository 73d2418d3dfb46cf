package locks

import (
	"fmt"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/renewal"
	"fence/internal/testenv"
)

// failuresOf returns how the settings of x fail in the variants of its system, once they are pasted. It cuts the leader
// off if isGuarded, and simulates the fault of x. An outage is simulated in all its kinds.
func failuresOf(t *testing.T, x experiment, isGuarded bool) (failures []string) {
	faults := []string{"freeze", "restart", "refuse"}
	if x.fault == "pause" {
		faults = []string{"pause"}
	}
	for _, d := range afterPasting(x.Name, &x.Lease) {
		y := x
		y.Lease = d.runs(x.Lease)
		y.isDeployment = true
		if isGuarded && hasTwoLeaders(t, x.Name, y.Lease, 0) {
			failures = append(failures, d.risk+": two leaders")
		}
		for _, y.fault = range faults {
			if y.losesOnce(t) {
				failures = append(failures, d.risk+": lost in "+y.fault)
			}
		}
	}
	if x.Seen && x.Deadline > 0 && x.fault != "pause" {
		// At worst, a request of client-go before 0.32 hangs throughout the outage and fails. It then rests.
		x.fault, x.knobs = "refuse", fmt.Sprintf("retry=%v", x.length+x.Retry)
		if x.losesOnce(t) {
			failures = append(failures, "old-client-go: lost")
		}
	}
	return failures
}

func TestProposalsAreSafeInEveryVariant(t *testing.T) {
	testenv.Slow(t)
	for _, p := range renewal.Presets() {
		for _, fault := range []string{"pause", "freeze"} {
			if p.Retry == 0 && fault != "pause" { // no outage shortens such a lease
				continue
			}
			t.Run(p.Name+"/"+fault, func(t *testing.T) {
				t.Parallel()
				// With whole seconds, a retry could fall exactly on the deadline, which a rate counts as in time.
				x := experiment{Preset: p, fault: fault, length: p.Lasts + 30500*time.Millisecond}
				asked, q := renewal.Fault{Outage: x.length}, x.question()
				if fault == "pause" {
					asked = renewal.Fault{Pause: x.length}
				}
				s := frame.Must(p.Survive(asked))
				proposals := []*renewal.Lease{s.Proposed}
				if p.Retry > 0 { // otherwise, a rate depends on where in the job the pause falls
					q.Target = 3        // a year of recording shows this only if nothing is lost
					q.Lease.Section = 0 // the runs hold the lock throughout
					proposals = append(proposals, frame.Must(renewal.Advise(q)).Proposed)
				}
				// Some holders never stop when they are cut off, whatever the settings.
				risk, _ := named(s.Assessment.Rows[1], "cut-off")
				isGuarded := p.Retry > 0 && risk.Severity != renewal.NeedsFence
				for _, l := range proposals {
					x.Lease = *l
					if failures := failuresOf(t, x, isGuarded); failures != nil {
						t.Errorf("%s, after %v: %q", l.Phrase(), x.length, failures)
					}
				}
			})
		}
	}
}

func TestProposalsFailOnlyInVariantsThatAreRuledOut(t *testing.T) {
	testenv.Slow(t)
	const s = time.Second
	for _, c := range []struct {
		system, option string
		lease          time.Duration
		failure        string
	}{
		{"kubernetes", "no-release-on-cancel", 51 * s, "release-on-cancel: two leaders"},
		{"kubernetes", "no-old-client-go", 97 * s, "old-client-go: lost"},
		{"patroni", "no-zookeeper", 106 * s, "on-zookeeper: two leaders"},
		{"kafka", "no-consumer-protocol", 50 * s, "consumer-protocol: lost in freeze"},
	} {
		x := experiment{Preset: system(c.system), fault: "freeze", length: 45 * s}
		if err := x.RuleOut(c.option); err != nil {
			t.Fatal(err)
		}
		x.Lease = *frame.Must(x.Survive(renewal.Fault{Outage: x.length})).Proposed
		failures := failuresOf(t, x, c.system != "kafka")
		if x.Lasts != c.lease || failures == nil || failures[0] != c.failure {
			t.Errorf("%s: got %q, want a lease of %v and %q", x.Phrase(), failures, c.lease, c.failure)
		}
	}
}
