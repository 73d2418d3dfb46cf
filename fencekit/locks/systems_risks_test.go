package locks

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// A deployment is a variant of a system, written without package renewal's description of it.
type deployment struct {
	risk string // the name under which advice must mention it; "" for the modelled system
	// runs returns the settings that it really runs with, given those that the user wrote.
	runs func(given renewal.Lease) renewal.Lease
}

func inForce(l renewal.Lease) renewal.Lease {
	l, _ = l.InForce()
	return l
}

func deployments(system string) []deployment {
	changed := func(risk string, change func(*renewal.Lease)) deployment {
		return deployment{risk, func(l renewal.Lease) renewal.Lease {
			l = inForce(l)
			change(&l)
			return l
		}}
	}
	all := []deployment{{"", inForce}}
	switch system {
	case "kubernetes":
		all = append(all, changed("release-on-cancel", func(l *renewal.Lease) { l.ClientOption = "release-on-cancel" }))
	case "patroni":
		all = append(all, changed("on-zookeeper", func(l *renewal.Lease) { l.Lasts = min(l.Lasts, 40*time.Second) }),
			deployment{"old-patroni", func(l renewal.Lease) renewal.Lease { return l }})
	case "kafka":
		all = append(all, changed("consumer-protocol", func(l *renewal.Lease) {
			l.Lasts, l.Retry = 45*time.Second, 5*time.Second
		}))
	}
	return all
}

// pasted returns the deployment of a user who has also given the servers what the proposed settings name.
func (d deployment) pasted(l *renewal.Lease) deployment {
	text := strings.Join(l.Settings(), "\n")
	limit := capturedDuration(text, `(?:maxSessionTimeout|group.consumer.session.timeout.ms)=(\d+)`, "ms")
	if limit == 0 || d.risk != "on-zookeeper" && d.risk != "consumer-protocol" {
		return d
	}
	return deployment{d.risk, func(l renewal.Lease) renewal.Lease {
		l = d.runs(l)
		l.Lasts = limit
		return l
	}}
}

func afterPasting(system string, l *renewal.Lease) []deployment {
	return sliceutil.Map(deployments(system), func(d deployment) deployment { return d.pasted(l) })
}

// runUncorrected is like run, for the timings of a deployment, which the modelled system might correct.
func runUncorrected(t testing.TB, name string, n int, seed uint64, knobs string) *trace.Log {
	f := Family
	f.Presets = new(*f.Presets)
	f.Presets.Correct = func(protocol.Setting) map[string]string { return nil }
	return frame.Must(f.Run(t.Context(), name, setting(n, seed, knobs))).Log
}

// hasTwoLeaders reports whether two clients hold the lock at once in any of several runs in which the holder is cut
// off. A job of 0 stands for a leader, whose work has no end.
func hasTwoLeaders(t *testing.T, system string, l renewal.Lease, job time.Duration) bool {
	const runs = 4
	servers := []string{serviceName}
	if l.Redlock {
		servers = strings.Fields("R1 R2 R3 R4 R5")
	}
	for i := range time.Duration(runs) {
		cut, work := 2*l.Retry+i*l.Retry/runs+time.Second, 100*time.Hour
		if job > 0 {
			cut, work = (i+1)*min(job, l.Lasts)/(4*runs), job
		}
		partition := func(server string) string { return fmt.Sprintf("at %v partition P1 <-> %s", cut, server) }
		faults := sliceutil.Map(servers, partition)
		takeover := l.Lasts + 2*l.Delay + 2*max(l.Look.Max(), 3*l.Retry) + 5*time.Second
		knobs := fmt.Sprintf("%s P1.start=0s start=100ms tries=0 work=%v until=%v delay=1ms",
			knobsOf(&l), work, cut+takeover)
		if l.Redlock {
			knobs += " look=1s" // ten times fewer events
		}
		if count(runUncorrected(t, system, 3, uint64(i+1), knobs+"|"+strings.Join(faults, "; ")), "both_held") > 0 {
			return true
		}
	}
	return false
}

func named(risks renewal.Risks, name string) (renewal.Risk, bool) {
	i := slices.IndexFunc(risks, func(r renewal.Risk) bool { return r.Name == name })
	if i < 0 {
		return renewal.Risk{}, false
	}
	return risks[i], true
}

// warns reports whether advice says that a deployment can have two leaders.
func (d deployment) warns(risks renewal.Risks) bool {
	r, found := named(risks, d.risk)
	return risks.TwoLeaders() || found && r.Severity <= renewal.MayOverlap
}

func TestTwoLeadersAgreesWithAPartitionAtTheDefaults(t *testing.T) {
	outages := []time.Duration{time.Minute, 45 * time.Second, 5 * time.Minute}
	if testenv.Short() {
		outages = outages[:1]
	}
	for _, p := range renewal.Presets() {
		if p.Retry == 0 {
			continue
		}
		for _, outage := range outages {
			s := frame.Must(p.Survive(renewal.Fault{Outage: outage}))
			for i, l := range []*renewal.Lease{&p.Lease, s.Proposed} {
				for _, d := range deployments(p.Name) {
					if i == 1 {
						d = d.pasted(l)
					}
					advice, runs := d.warns(s.Assessment.Rows[i]), hasTwoLeaders(t, p.Name, d.runs(*l), 0)
					if advice != runs {
						t.Errorf("%s %s, %s: two leaders in the advice: %v, in runs: %v",
							p.Name, d.risk, l.Phrase(), advice, runs)
					}
				}
			}
		}
	}
}

// drawSettings returns valid settings, many of which are unsafe, and the length of the job if it has one.
func drawSettings(rng *rand.Rand, p renewal.Preset) (l renewal.Lease, job time.Duration) {
	seconds := func(from, to time.Duration) time.Duration {
		return max(time.Second, (from + time.Duration(rng.Int64N(int64(to-from)))).Truncate(time.Second))
	}
	for {
		l, job = p.Lease, 0
		l.Lasts = seconds(4*time.Second, 2*time.Minute)
		switch {
		case l.Renewals > 0 && rng.IntN(2) == 0:
			l.Retry = l.Lasts / time.Duration(l.Renewals)
		case l.Retry > 0 || rng.IntN(3) == 0:
			l.Retry, l.Renewals = seconds(0, l.Lasts/2), 0
		}
		if l.Deadline > 0 {
			l.Deadline = seconds(l.Lasts/4, l.Lasts+l.Lasts/4)
		}
		if rng.IntN(3) == 0 {
			l.ClientOption = p.Behavior().Option
		}
		l.Section = min(l.Section, l.Lasts/2)
		if l.Validate() != nil {
			continue
		}
		l.Section = p.Section
		if l.Section > 0 && (l.Retry == 0 || rng.IntN(2) == 0) {
			job = seconds(0, 2*l.Lasts) + 500*time.Millisecond
			l.Section = job
		}
		return l, job
	}
}

func TestAdviceIsNeverMoreHopefulThanAPartition(t *testing.T) {
	draws := 16
	if testenv.Short() {
		draws = 1
	} else if testenv.Long() {
		draws = 200
	}
	for i, p := range renewal.Presets() {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			rng, overlaps := rand.New(rand.NewPCG(1, uint64(i))), 0
			for range draws {
				l, job := drawSettings(rng, p)
				s := frame.Must(l.Survive(renewal.Fault{Outage: time.Duration(1+rng.IntN(90)) * time.Second}))
				overlaps += checkRow(t, p.Name, deployments(p.Name), l, job, s.Assessment.Rows[0])
				if s.Proposed != nil {
					checkRow(t, p.Name, afterPasting(p.Name, s.Proposed), *s.Proposed, job, s.Assessment.Rows[1])
					checkProposal(t, s)
				}
			}
			if overlaps == 0 && !testenv.Short() && p.Name != "zookeeper" { // its holder always stops in time
				t.Error("no run had two leaders, so the test shows nothing")
			}
		})
	}
}

// pauseOverlaps reports whether a rival begins its work before a paused holder ends its own, in any of several runs.
func pauseOverlaps(t *testing.T, system string, l renewal.Lease, job, pause time.Duration) bool {
	const runs = 4
	for i := range time.Duration(runs) {
		at, work := 2*l.Retry+(i+1)*l.Retry/runs-50*time.Millisecond, 100*time.Hour
		if job > 0 {
			at, work = (i+1)*job/(runs+1), job
		}
		knobs := fmt.Sprintf("%s P1.start=0s start=100ms tries=0 work=%v until=%v delay=1ms P1.pause-at=%v P1.pause=%v",
			knobsOf(&l), work, max(at, job)+pause+5*time.Second, at, pause)
		if l.Redlock {
			knobs += " look=1s"
		}
		if count(run(t, system, 3, uint64(i+1), knobs), "both_held") > 0 {
			return true
		}
	}
	return false
}

// warnsOfPause is like warns, but ignores the risk of a partition, which most systems have with any settings.
func (d deployment) warnsOfPause(risks renewal.Risks) bool {
	return slices.ContainsFunc(risks, func(r renewal.Risk) bool {
		return r.Mark != "" && slices.Contains([]string{"pause", "long-job", d.risk}, r.Name)
	})
}

func TestTwoLeadersAgreesWithAPause(t *testing.T) {
	draws := 16
	if testenv.Short() {
		draws = 1
	} else if testenv.Long() {
		draws = 200
	}
	for i, p := range renewal.Presets() {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			rng, marked := rand.New(rand.NewPCG(3, uint64(i))), 0
			for range draws {
				l, job := drawSettings(rng, p)
				pause := time.Second + time.Duration(rng.Int64N(int64(2*l.Lasts))).Truncate(time.Second)
				s := frame.Must(l.Survive(renewal.Fault{Pause: pause}))
				rows := s.Assessment.Rows
				if checkPause(t, p.Name, deployments(p.Name), l, job, pause, rows[0]) {
					marked++
				}
				if s.Proposed != nil &&
					checkPause(t, p.Name, afterPasting(p.Name, s.Proposed), *s.Proposed, job, pause, rows[1]) {
					t.Errorf("a pause of %v outlasts the proposal %s", pause, s.Proposed.Phrase())
				}
			}
			if marked == 0 && !testenv.Short() {
				t.Error("no row was marked, so the test shows nothing")
			}
		})
	}
}

// checkPause compares the risks of a row with runs in both directions, and reports whether the pause is among them.
func checkPause(t *testing.T, system string, all []deployment, l renewal.Lease, job, pause time.Duration,
	risks renewal.Risks) bool {
	for _, d := range all {
		if !d.warnsOfPause(risks) && pauseOverlaps(t, system, d.runs(l), job, pause) {
			t.Errorf("%s, %s: a pause of %v gives two leaders, but the risks are %q", d.risk, l.Phrase(), pause,
				risks.Names())
		}
	}
	// The mark is for the worst moment and the fastest rival, which a few runs may miss.
	slack := l.Retry + l.Delay + 2*cmp.Or(l.Look.Max(), 3*l.Retry) + 2*time.Second
	_, isMarked := named(risks, "pause")
	if isMarked && !pauseOverlaps(t, system, inForce(l), job, pause+slack) {
		t.Errorf("%s: a pause of %v is marked, but even %v more gives no two leaders", l.Phrase(), pause, slack)
	}
	return isMarked
}

// checkRow returns the number of deployments in which the settings have two leaders.
func checkRow(t *testing.T, system string, all []deployment, l renewal.Lease, job time.Duration,
	risks renewal.Risks) (overlaps int) {
	for _, d := range all {
		if !hasTwoLeaders(t, system, d.runs(l), job) {
			continue
		}
		overlaps++
		if !d.warns(risks) {
			t.Errorf("%s, %s: runs have two leaders, but the risks are %q", d.risk, l.Phrase(), risks.Names())
		}
	}
	return overlaps
}

// checkProposal checks that the proposal is safe, and that the answer has a remedy for its risks of two leaders.
func checkProposal(t *testing.T, s *renewal.Survival) {
	for _, r := range s.Assessment.Rows[1] {
		needsRemedy := r.Severity <= renewal.MayOverlap
		if r.Severity == renewal.Unsafe || needsRemedy && r.Remedy == "" || !slices.Contains(s.Warnings, r.String()) {
			t.Errorf("%s has the risk %+v in this answer:\n%v", s.Proposed.Phrase(), r, s)
		}
	}
}

// capturedDuration returns the number that a pattern captures in a text, or 0.
func capturedDuration(text, pattern, unit string) time.Duration {
	if match := regexp.MustCompile(pattern).FindStringSubmatch(text); match != nil {
		return frame.Must(time.ParseDuration(match[1] + unit))
	}
	return 0
}

// follow returns the settings that a deployment runs with, once the user has done what a remedy says.
func (d deployment) follow(remedy string, l renewal.Lease) renewal.Lease {
	l.Lasts = cmp.Or(capturedDuration(remedy, `use a (?:lease|ttl) of ([\d.]+) s`, "s"), l.Lasts)
	l.Deadline = min(l.Deadline, cmp.Or(capturedDuration(remedy, `at most ([\d.]+) s`, "s"), l.Deadline))
	if limit := capturedDuration(remedy, `maxSessionTimeout=(\d+)`, "ms"); limit > 0 {
		l = inForce(l)
		l.Lasts = min(l.Lasts, limit)
		return l
	}
	return d.runs(l)
}

// secondRow returns the settings in the second row of an answer's table, which may be the shortest ones.
func secondRow(s *renewal.Survival) renewal.Lease {
	if s.Proposed != nil {
		return *s.Proposed
	}
	l, f := s.Lease, frame.Must(s.Frame())
	l.Lasts = time.Duration(frame.Must(frame.Col[float64](f, "lease_s"))[1] * float64(time.Second))
	if l.Renewals > 0 {
		l.Retry = l.Lasts / time.Duration(l.Renewals)
	}
	settings := frame.Must(frame.Col[string](f, "settings"))[1]
	l.Deadline = capturedDuration(settings, `(?i)(?:deadline|retry_timeout)\D+([\d.]+)`, "s")
	l.Retry = cmp.Or(capturedDuration(settings, `loop_wait\D+(\d+)`, "s"), l.Retry)
	return l
}

func TestRemediesAndShorterSettingsPreventTwoLeaders(t *testing.T) {
	testenv.Slow(t)
	for i, p := range renewal.Presets() {
		if !slices.Contains([]string{"kubernetes", "patroni", "redisson", "dynamodb"}, p.Name) {
			continue
		}
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			rng, tried := rand.New(rand.NewPCG(2, uint64(i))), 0
			for range 40 {
				l, job := drawSettings(rng, p)
				s := frame.Must(l.Survive(renewal.Fault{Pause: time.Duration(1+rng.IntN(20)) * time.Second}))
				tried += checkRemedies(t, p.Name, l, job, s)
			}
			if tried == 0 {
				t.Error("nothing was tried, so the test shows nothing")
			}
		})
	}
}

// checkRemedies runs the shorter settings of an answer, and the remedy of each variant. It returns their number.
func checkRemedies(t *testing.T, system string, given renewal.Lease, job time.Duration, s *renewal.Survival) (n int) {
	check := func(what string, l renewal.Lease) {
		n++
		if hasTwoLeaders(t, system, l, job) {
			t.Errorf("%s gives %s, which has two leaders:\n%v", what, l.Phrase(), s)
		}
	}
	rows, advised := s.Assessment.Rows, given
	if s.Proposed != nil {
		advised = *s.Proposed
	} else if len(rows) == 2 && !rows[0].TwoLeaders() {
		check("the second row", secondRow(s))
	}
	for _, d := range deployments(system)[1:] {
		// The last row has the proposal if there is one. Otherwise users may apply its remedy to either row.
		r, found := named(rows[len(rows)-1], d.risk)
		if !found || r.Severity > renewal.MayOverlap {
			continue
		}
		check(r.Remedy, d.follow(r.Remedy, advised))
		if s.Proposed == nil && len(rows) == 2 {
			check(r.Remedy, d.follow(r.Remedy, secondRow(s)))
		}
	}
	return n
}
