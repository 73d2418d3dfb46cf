package locks

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// A timeline is a recording as a test knows it, in seconds.
type timeline struct {
	running     float64
	at, lengths []float64 // at is in running time
}

// evenSpells returns a timeline with a spell of some faults in each period.
func evenSpells(spells, faults int, period, length, gap float64) timeline {
	t := timeline{running: float64(spells) * period}
	for spell := range spells {
		for i := range faults {
			t.at = append(t.at, float64(spell)*period+float64(i)*gap)
			t.lengths = append(t.lengths, length)
		}
	}
	return t
}

// write writes the timeline as a table, and returns the value of a knob that names it.
func (l timeline) write(t testing.TB, hasTimes bool) string {
	var text strings.Builder
	fmt.Fprintf(&text, "# recorded: %.0fs\n", l.running)
	if hasTimes {
		text.WriteString("start_s,")
	}
	text.WriteString("pause_ms\n")
	stopped := 0.0
	for i, length := range l.lengths {
		if hasTimes {
			fmt.Fprintf(&text, "%.3f,", l.at[i]+stopped)
		}
		fmt.Fprintf(&text, "%.3f\n", 1000*length)
		stopped += length
	}
	return writeRecording(t, text.String())
}

func writeRecording(t testing.TB, text string) string {
	path := filepath.Join(t.TempDir(), "faults.csv")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return "file(" + path + ")"
}

// lateShare returns the share of holds whose work and pauses outlast a lease, by trying evenly spaced starts.
func (l timeline) lateShare(work, lease float64) float64 {
	const starts = 20_000
	late := 0
	for k := range starts {
		start := (float64(k) + 0.5) / starts * l.running
		total := work
		for i, at := range l.at {
			if math.Mod(at-start+l.running, l.running) < work {
				total += l.lengths[i]
			}
		}
		if total > lease {
			late++
		}
	}
	return float64(late) / starts
}

func measureRuns(t testing.TB, algorithm string, n, runs int, knobs string) frame.Frame {
	t.Helper()
	rows, err := Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{algorithm},
		Settings: []protocol.Setting{setting(n, 0, knobs)}, Runs: runs})
	if err != nil {
		t.Fatalf("%s: %v", knobs, err)
	}
	return rows
}

func cellOf(rows frame.Frame, column string) float64 {
	return frame.Must(frame.Col[float64](rows, column))[0]
}

// faultPeriods returns the pauses of P1, or the outages, in the config of a run.
func faultPeriods(t *testing.T, algorithm string, seed uint64, knobs string) (periods []trace.Span) {
	t.Helper()
	c, err := Family.Config(algorithm, setting(2, seed, knobs))
	if err != nil {
		t.Fatalf("%s: %v", knobs, err)
	}
	for _, f := range c.Faults {
		switch {
		case f.Do == sim.PauseFault && f.Node == "P1":
			periods = append(periods, trace.Span{From: f.At, To: f.At + f.For})
		case f.Do == sim.PartitionFault:
			periods = append(periods, trace.Span{From: f.At})
		case f.Do == sim.HealFault:
			periods[len(periods)-1].To = f.At
		}
	}
	return periods
}

func TestAHoldMeetsARandomStretchOfTheRecording(t *testing.T) {
	testenv.Slow(t)
	const runs, holds = 20, 200
	storms := evenSpells(4, 10, 50, 1, 0.3) // no single pause makes a write late
	timed := storms.write(t, true)
	untimed := evenSpells(10, 1, 20, 3, 0).write(t, false)
	for knobs, want := range map[string]float64{
		"pause=" + timed:                           storms.lateShare(2, 4.5),
		"P1.pause=" + timed:                        storms.lateShare(2, 4.5),
		"pause=" + timed + " P1.pause=3s":          1,
		"pause=" + timed + " pause-at=" + anywhere: 0,
		"pause=" + untimed:                         1 - math.Exp(-2.0/20),
		"pause=" + untimed + " pause-at=1s":        1,
	} {
		rows := measureRuns(t, "plain", 1, runs, fmt.Sprintf("lease=4.5s work=2s writes=1 holds=%d %s", holds, knobs))
		got := cellOf(rows, "unlocked_applied") / holds
		if math.Abs(got-want) > 4*math.Sqrt(want*(1-want)/(runs*holds)) {
			t.Errorf("%s: got a share of %.4f unlocked writes, want %.4f", knobs, got, want)
		}
	}
}

func TestOnlyARenewedLeaseMergesAdjacentPauses(t *testing.T) {
	pause := evenSpells(1, 5, 100, 1, 0.01).write(t, true)
	for renew, want := range map[string]time.Duration{"0s": time.Second, "1s": 5040 * time.Millisecond} {
		var longest time.Duration
		for _, e := range run(t, "plain", 1, 1, "work=99s lease=1h renew="+renew+" pause="+pause).Events {
			if e.Kind == trace.KindPause {
				longest = max(longest, frame.Must(e.Duration("for")))
			}
		}
		if longest.Round(time.Millisecond) != want {
			t.Errorf("renew=%s: the longest pause is %v, want %v", renew, longest, want)
		}
	}
}

// The faults take a third of the time, so a run that never began in one would have too few.
func TestRecordedFaultsTakeTheirShareOfALeadersTime(t *testing.T) {
	testenv.Slow(t)
	const seeds, lead = 400, 20 * time.Second
	spells := evenSpells(3, 5, 200, 20, 1)
	for _, knobs := range []string{
		"pause=" + spells.write(t, true),
		"pause=" + spells.write(t, false),
		"P1.pause=" + spells.write(t, true),
		"outage=" + spells.write(t, true),
		"outage=" + spells.write(t, false),
	} {
		measured := leadTimes{lead: lead}.measuredTime()
		var total time.Duration
		for seed := range uint64(seeds) {
			for _, p := range faultPeriods(t, "etcd", seed, "lead=20s "+knobs) {
				total += max(0, min(p.To, measured.To)-max(p.From, measured.From))
			}
		}
		const want = 1.0 / 3
		if got := total.Seconds() / (seeds * lead.Seconds()); math.Abs(got-want) > 4*math.Sqrt(want*(1-want)/seeds) {
			t.Errorf("%s: faults take %.3f of the time, want a third", knobs, got)
		}
	}
}

// If a client on the calm host could keep the lead, far fewer leases would be lost.
func TestALeadersRateIsTheAverageOverTheHosts(t *testing.T) {
	testenv.Slow(t)
	var text strings.Builder
	text.WriteString("# recorded: 1h\nhost,start_s,pause_ms\n")
	random := rand.New(rand.NewPCG(1, 2))
	long := 0
	for at := 0.0; at < 3600; at += 20 + random.ExpFloat64()*100 {
		fmt.Fprintf(&text, "bad,%.3f,%d\ncalm,%[1]f,%[3]d\n", 1.8e9+at, 14000+long, 1+long)
		long++
	}
	const runs = 100
	rows := measureRuns(t, "plain", 3, runs,
		"lead=30m lease=12s renew=6s look=10s write-every=0s pause="+writeRecording(t, text.String()))
	want := float64(long) / (2 + float64(long)*14/3600)
	// A run has twice that rate or none.
	if got := cellOf(rows, "lost_per_hour"); math.Abs(got-want) > 4*want/math.Sqrt(runs) {
		t.Errorf("got %.1f lost leases an hour, want %.1f", got, want)
	}
}

func TestAWarmUpExtendsAReplayBackwards(t *testing.T) {
	const added = 10 * time.Minute
	pause := evenSpells(2, 3, 30, 5, 2).write(t, true)
	for seed := range uint64(20) {
		short := faultPeriods(t, "etcd", seed, "lead=200s pause="+pause)
		long := faultPeriods(t, "etcd", seed, "lead=200s warm-up=610s pause="+pause)
		for _, p := range short {
			if !slices.ContainsFunc(long, func(q trace.Span) bool { return q.To == p.To+added }) {
				t.Fatalf("seed %d: the pause %v has moved", seed, p)
			}
		}
		if long[0].From > 26*time.Second {
			t.Errorf("seed %d: the first pause comes at %v", seed, long[0].From)
		}
		for i, p := range long[1:] {
			gap := (p.From - long[i].To).Round(time.Millisecond)
			if p.Length() != 5*time.Second || gap != 2*time.Second && gap != 26*time.Second {
				t.Fatalf("seed %d: the pause %v follows %v", seed, p, long[i])
			}
		}
	}
}

func TestAGivenRateOverridesTheRecordedOne(t *testing.T) {
	storm := evenSpells(1, 5, 1e6, 1, 0.01).write(t, true)
	for knobs, want := range map[string]int{
		"lead=100s pause-every=1m pause=" + storm: 1,
	} {
		periods := faultPeriods(t, "etcd", 1, knobs)
		if len(periods) < want || periods[len(periods)-1].Length().Round(time.Millisecond) != 5040*time.Millisecond {
			t.Errorf("%s: got %v, want at least %d whole storms", knobs, periods, want)
		}
	}
}

func TestOverlappingOutagesAreOne(t *testing.T) {
	outage := writeRecording(t, "# recorded: 1m\nhost,start_s,outage_s\n"+
		"a,1800000000,10\nb,1800000002,9\na,1800000005,4\n")
	for _, knobs := range []string{"lead=10m", "outages=3", ""} {
		periods := faultPeriods(t, "etcd", 1, knobs+" outage="+outage)
		if len(periods) < 3 || periods[1].Length() != 11*time.Second {
			t.Errorf("%q: got %v, want outages of 11s", knobs, periods)
		}
	}
}

func TestRecordedOutagesLastAsLongAsTheClientsWork(t *testing.T) {
	outage := "outage=" + evenSpells(2, 1, 7, 3, 0).write(t, true)
	for _, knobs := range []string{"", "holds=5", "unlock=none", "loss=0.3", "|at 1s crash P1; at 10m restart P1"} {
		for seed := range uint64(5) {
			r := frame.Must(Family.Run(t.Context(), "plain", setting(2, seed, "until=1h "+outage+" "+knobs)))
			var lastWork, lastOutage time.Duration
			for _, e := range r.Log.Events {
				switch e.Kind {
				case trace.KindEnd:
					lastWork = e.At
				case trace.KindHeal:
					lastOutage = e.At
				}
			}
			if !protocol.Ended(r.Log) || lastOutage < lastWork || knobs == "" && lastOutage > 3*time.Minute {
				t.Errorf("%q, seed %d: the work ends at %v, and the outages at %v", knobs, seed, lastWork, lastOutage)
			}
		}
	}
}

func TestARecordingThatCannotSayWhenFaultsComeIsRefused(t *testing.T) {
	endless := writeRecording(t, "pause_ms\n10\n3000\n")
	spells := evenSpells(2, 1, 30, 1, 0).write(t, true)
	dense := evenSpells(100, 1, 0.01, 0.0001, 0).write(t, false)
	for knobs, want := range map[string]string{
		"pause=" + endless:                     "pause-at=",
		"P2.pause=" + endless:                  "P2.pause = ",
		"lead=1h pause=" + endless:             "pause-every=",
		"outage=" + endless:                    "outage-every=",
		"pause=mix(0.5:1s,0.5:" + spells + ")": "mixture",
		"pause=3s pause-at=recorded":           "no recording",
		"outage-every=recorded":                "no recording",
		"work=2m pause=" + spells:              "mean hold",
		"lead=2h pause=" + dense:               "recorded pauses",
		"work=1h pause=" + dense:               "events",
	} {
		_, err := Family.Config("etcd", setting(3, 1, knobs))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", knobs, err, want)
		}
	}
}

func TestRecordedFaultsAreUsedAndNamed(t *testing.T) {
	file := evenSpells(20, 1, 30, 1, 0).write(t, true)
	for knobs, want := range map[string]string{
		"pause=" + file:                                     "recorded pauses",
		"lead=2m P1.pause=" + file:                          "recorded pauses",
		"outage-kind=hold outage=" + file:                   "recorded outages",
		"lead=2m outage=" + file + " pause=" + file:         "recorded outages and pauses",
		"lead=2m crash-every=exp(1m) pause=" + file:         "recurring crashes and recorded pauses",
		"pause-at=1s P2.pause-at=recorded pause=" + file:    "recorded pauses",
		"lead=2m pause-every=exp(1m) pause=" + file:         "recurring pauses",
		"lead=2m pause-every=recorded pause=" + file + "*2": "recorded pauses",
	} {
		o := protocol.CostOptions{Algorithms: []string{"etcd"}, Settings: []protocol.Setting{setting(2, 0, knobs)}}
		if unused, err := Family.CheckKnobs(t.Context(), o); unused != nil || err != nil {
			t.Errorf("%s: got %q and %v", knobs, unused, err)
		}
		rows := measureRuns(t, "etcd", 2, 2, knobs)
		if got := evidence.Texts(rows.Notes(), evidence.Faults); !slices.Equal(got, []string{want}) {
			t.Errorf("%s: got the faults %q, want %q", knobs, got, want)
		}
	}
}

func TestAFenceKeepsItsExactZeroInAReplay(t *testing.T) {
	rows := measureRuns(t, "plain", 3, 200, "fence=lower pause="+evenSpells(5, 3, 20, 6, 1).write(t, true))
	if cellOf(rows, "work_destroyed") != 0 || cellOf(rows, "refused") == 0 {
		t.Errorf("got %v", rows)
	}
}

// Logs of 0.11.0 have the old default of pause-at, and so keep their pause in each hold.
func TestALogRepeatsItsRun(t *testing.T) {
	pause := "pause=" + evenSpells(30, 2, 10, 3, 1).write(t, true)
	for _, knobs := range []string{pause, "P2." + pause, pause + " pause-at=" + anywhere, "lead=1m " + pause} {
		first := run(t, "etcd", 2, 7, knobs)
		algorithm, s, _ := Family.Logged(first.Header)
		second := frame.Must(Family.Run(t.Context(), algorithm, s)).Log
		isSame := func(a, b trace.Event) bool { return a.At == b.At && a.Kind == b.Kind }
		if string(first.Header.Params) != string(second.Header.Params) ||
			!slices.EqualFunc(first.Events, second.Events, isSame) {
			t.Errorf("%s: the log gives another run", knobs)
		}
	}
}

// randomSpells returns a fresh recording in which spells of pauses come as a Poisson process.
func randomSpells(random *rand.Rand, running, meanGap float64, pauses int, length float64) timeline {
	t := timeline{running: running}
	for at := 0.0; at < running; at += running / 50 { // harmless ones
		t.at = append(t.at, at)
	}
	harmless := slices.Clone(t.at)
	for at := random.ExpFloat64() * meanGap; at < running-10; at += random.ExpFloat64() * meanGap {
		for i := range pauses {
			t.at = append(t.at, at+0.1*float64(i))
		}
	}
	slices.Sort(t.at)
	for _, at := range t.at {
		if slices.Contains(harmless, at) {
			t.lengths = append(t.lengths, 0.01*(1+random.Float64()))
		} else {
			t.lengths = append(t.lengths, length*(1+random.Float64()/10))
		}
	}
	return t
}

func TestIntervalsCoverTheTruthOverFreshRecordings(t *testing.T) {
	testenv.Slow(t)
	const recordings, running = 30, 1800
	const turns = "lease=4.5s work=2s writes=1 holds=100 "
	const leading = "lead=10m lease=12s renew=6s retry=200ms timeout=200ms deadline=10s look=10s write-every=0s "
	for _, c := range []struct {
		knobs, measure  string
		clients, pauses int
		meanGap, length float64
		hasTimes        bool
		truth           float64
	}{
		// A hold is late if it meets 3 of a spell's 5 pauses. Their starts allow for 2 s in each spell.
		{turns + "pause=", "unlocked_applied", 1, 5, 300, 1, true, 100 * 2.0 / 300},
		{turns + "pause=", "unlocked_applied", 1, 1, 900, 3, false, 100 * 2.0 / 900},
		{leading + "pause=", "lost_per_hour", 2, 1, 900, 14, true, 3600.0 / 900},
		{leading + "outage=", "lost_per_hour", 2, 1, 1800, 14, false, 3600.0 / 1815},
	} {
		random := rand.New(rand.NewPCG(1, 2))
		covered := 0
		for range recordings {
			file := randomSpells(random, running, c.meanGap, c.pauses, c.length).write(t, c.hasTimes)
			rows := measureRuns(t, "plain", c.clients, 20, c.knobs+file)
			// A count of writes that is 0 in every run has no upper limit, which is NaN.
			isMissed := c.truth < cellOf(rows, c.measure+"_low") || c.truth > cellOf(rows, c.measure+"_high")
			if !isMissed {
				covered++
			}
		}
		t.Logf("%s: %d of %d intervals cover the truth", c.knobs, covered, recordings)
		if covered < recordings*9/10 {
			t.Fail()
		}
	}
}
