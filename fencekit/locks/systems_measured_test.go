package locks

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/recordings"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// An experiment is one fault of a real system. The faults have the names of data/presets/README.md, and "refuse" is an
// outage in which requests fail at once.
type experiment struct {
	renewal.Preset
	fault  string
	length time.Duration
	knobs  string // further ones

	isDeployment bool // its timings are those that a variant of the system runs with
}

// knobsOf returns the knobs that a user would set to simulate a lease.
func knobsOf(l *renewal.Lease) string {
	k := knobList{fmt.Sprintf("lease=%v lock-delay=%v client-option=%s", l.Lasts, l.Delay, cmp.Or(l.ClientOption,
		"none"))}
	k.addIf(l.Renewals == 0, "renew=%v", l.Retry)
	k.addIf(l.Deadline > 0, "deadline=%v", l.Deadline)
	return strings.Join(k, " ")
}

// setLease changes the length of the lease, as fence advise --lease does.
func (x *experiment) setLease(lasts time.Duration) {
	x.Lasts = lasts
	if x.Renewals > 0 {
		x.Retry = lasts / time.Duration(x.Renewals)
	}
	x.Lease, _ = x.InForce()
}

// run simulates the fault at the given quantile of the renewal period, and returns the log from then on.
func (x experiment) run(t *testing.T, seed uint64, quantile float64) (l *trace.Log, at time.Duration) {
	d := dice{dist.NewStream(seed, "start")}
	start := d.upTo(6 * time.Second) // relative to the ticks of the service
	at = start + time.Duration((12+quantile)*float64(x.Retry))
	outage := fmt.Sprintf("outages=1 outage-every=%v outage=%v", at, x.length)
	failover := fmt.Sprintf("failovers=1 failover-every=%v failover-takes=%v", at, x.length)
	crash := fmt.Sprintf("|at %v crash P1", at)
	fault := map[string]string{
		"kill": crash, "killrestart": failover + crash, "restart": failover, "leader": failover,
		"freeze": outage + " outage-kind=hold", "refuse": outage,
		"pause": fmt.Sprintf("|at %v pause P1 for %v", at, x.length),
		"stall": fmt.Sprintf("P1.stall-at=%v P1.stall=%v", at-start, x.length),
		"cut":   fmt.Sprintf("|at %v hold P1 <-> svc; at %v release P1 <-> svc", at, at+x.length),
	}[x.fault]
	lead := at + x.length + 3*(x.Lasts+x.Delay) + 10*time.Second
	simulate := run
	if x.isDeployment {
		simulate = runUncorrected
	}
	return simulate(t, x.Name, 3, seed, fmt.Sprintf("%s lead=%v write-every=0s delay=uniform(1ms,2ms) P1.start=%v "+
		"start=uniform(%v,%v) %s %s", knobsOf(&x.Lease), lead, start, start+x.Retry, start+4*x.Retry, x.knobs,
		fault)), at
}

// simulate returns the means of some runs, by the name of the measure.
func (x experiment) simulate(t *testing.T, runs int) map[string]float64 {
	means := map[string]float64{}
	for i := range runs {
		add := func(measure string, value float64) { means[measure] += value / float64(runs) }
		l, at := x.run(t, uint64(i+1), (float64(i)+0.5)/float64(runs))
		stop, rival := first(l, trace.KindEnd, "P1"), first(l, trace.KindBegin, "P2", "P3")
		totals := readLead(l, 0)
		add("share_lost", float64(min(1, totals.lost)))
		add("losses", float64(totals.lost))
		add("takeover_s", (rival - at).Seconds())
		add("overlap_s", totals.overlap.Seconds())
		next := slices.IndexFunc(l.Events, func(e trace.Event) bool { return e.Kind == trace.KindBegin && e.At > at })
		if next >= 0 {
			add("share_suspended", 1)
			add("leaderless_s", (l.Events[next].At - stop).Seconds())
		}
		warmUp := max(0, first(l, trace.KindBegin, "P1")-timesOf(l).measuredTime().From)
		add("without_s", (totals.leaderless - warmUp).Seconds())
	}
	return means
}

// question asks about one such fault a year.
func (x experiment) question() renewal.Question {
	once := []recordings.Stops{{Over: renewal.Year, Stops: []recordings.Stop{{Least: x.length, Most: x.length,
		Count: 1}}}}
	kinds := map[string]string{"freeze": "hold", "refuse": "lose", "restart": "failover", "leader": "failover"}
	if kinds[x.fault] != "" {
		return renewal.Question{Lease: x.Lease, WriteEvery: time.Second, Outages: once, OutageKind: kinds[x.fault]}
	}
	return renewal.Question{Lease: x.Lease, WriteEvery: time.Second, Stops: once}
}

// advise is like simulate, for package renewal.
func (x experiment) advise() map[string]float64 {
	o := asItIs(x.question())
	return map[string]float64{"share_lost": o.Lost.Estimate, "losses": o.Lost.Estimate,
		"share_suspended": o.Takeovers + o.StepDowns.Estimate,
		"takeover_s":      o.Leaderless.Seconds(), "leaderless_s": o.Without, "without_s": o.Without}
}

// A comparison is a row of compared.csv.
type comparison map[string]string

func (c comparison) number(column string) float64 {
	return frame.Must(strconv.ParseFloat(c[column], 64))
}

func (c comparison) experiment() experiment {
	seconds := func(column string) time.Duration { return frame.Must(time.ParseDuration(c[column] + "s")) }
	x := experiment{Preset: system(c["system"]), fault: c["fault"], length: seconds("fault_s")}
	x.Delay, x.ClientOption = seconds("lock_delay_s"), strings.Replace(c["variant"], "two", "several", 1)
	x.setLease(seconds("lease_s"))
	switch x.Name {
	case "patroni": // only Patroni was paused, and PostgreSQL went on
		x.fault = strings.Replace(x.fault, "pause", "stall", 1)
	case "redlock":
		x.Retry = x.Lasts / 3
		fallthrough
	default: // the holder did not compete again
		x.knobs = "P1.think=1h"
	}
	return x
}

const comparedRuns = 100

// agrees reports whether a prediction lies in the measured interval, or within 10 % of a time or 0.1 of a share. A
// simulated share also agrees if the two intervals overlap.
func (c comparison) agrees(model string) bool {
	predicted, measured, tolerance := c.number(model), c.number("measured"), 0.1
	var halfWidth float64
	if strings.HasSuffix(c["measure"], "_s") {
		tolerance *= measured
	} else if model == "locks" {
		halfWidth = 1.96 * math.Sqrt(predicted*(1-predicted)/comparedRuns)
	}
	return math.Abs(predicted-measured) <= tolerance+1e-9 ||
		c.number("measured_low") <= predicted+halfWidth && predicted-halfWidth <= c.number("measured_high")
}

func TestPresetsAgreeWithMeasurements(t *testing.T) {
	testenv.Slow(t)
	const file = "../../data/presets/compared.csv"
	records := frame.Must(csv.NewReader(bytes.NewReader(frame.Must(os.ReadFile(file)))).ReadAll())
	predictions := map[string]map[string]float64{} // by model and setting
	header, counts := records[0], map[string]int{}
	for i, record := range records[1:] {
		c := comparison{}
		for j, column := range header {
			c[column] = record[j]
		}
		x := c.experiment()
		for model, predict := range map[string]func() map[string]float64{
			"locks": func() map[string]float64 { return x.simulate(t, comparedRuns) }, "advise": x.advise} {
			if c[model+"_agrees"] == "" { // it is not comparable
				continue
			}
			key := fmt.Sprint(model, record[:slices.Index(header, "measure")])
			if predictions[key] == nil {
				predictions[key] = predict()
			}
			c[model] = fmt.Sprintf("%.2f", predictions[key][c["measure"]])
			c[model+"_agrees"] = "no"
			if c.agrees(model) {
				c[model+"_agrees"] = "yes"
			}
			counts[model+c[model+"_agrees"]]++
		}
		records[i+1] = sliceutil.Map(header, func(column string) string { return c[column] })
	}
	for _, model := range []string{"locks", "advise"} {
		yes, all := counts[model+"yes"], counts[model+"yes"]+counts[model+"no"]
		t.Logf("%s agrees in %d of %d rows", model, yes, all)
		if 10*yes < 9*all {
			t.Error("want at least 90 %")
		}
	}
	var out bytes.Buffer
	_ = csv.NewWriter(&out).WriteAll(records) // a buffer takes everything
	golden.Check(t, file, out.String())
}
