package laws

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/dist"
	"fence/fencekit/lease"
	"fence/fencekit/locks"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
)

// A knob is what the declaration of a knob or parameter says about its values.
type knob struct {
	name, standard string
	choices        []string
	isDist, each   bool
}

var choiceList = regexp.MustCompile(`^(?:[\w+-]+, )*[\w+-]+ or [\w+-]+$`)

func choicesIn(text string) []string {
	if !choiceList.MatchString(text) {
		return nil
	}
	return strings.Split(strings.Replace(text, " or ", ", ", 1), ", ")
}

// textValues holds values for the knobs whose declarations allow any text.
var textValues = map[string][]string{
	"identity": {"pod"}, "fault": {"at 9s crash svc; at 12s restart svc"}, "failover-loses": {"0", "1", "3"},
	"sources": append(lease.SourceNames(), "none", "all", strings.Join(lease.SourceNames(), "+")),
}

// modelParameters omits warm-up, since the laws are about its default.
var modelParameters = slices.DeleteFunc(fencekit.Parameters(), func(p fencekit.Parameter) bool {
	return p.Name == "warm-up"
})

var leaseKnobs = sliceutil.Map(modelParameters, func(p fencekit.Parameter) knob {
	return knob{name: p.Name, standard: p.Get(new(lease.Default())), isDist: p.Kind == "distribution",
		choices: append(choicesIn(p.Kind), textValues[p.Name]...)}
})

var locksKnobs = sliceutil.Map(locks.Family.AllKnobs(), func(k protocol.Knob) knob {
	_, list, _ := strings.Cut(k.Meaning, ". The value is ")
	return knob{name: k.Name, standard: k.Default, isDist: strings.HasSuffix(k.Meaning, "(a distribution)"),
		choices: append(choicesIn(list), textValues[k.Name]...), each: k.Each}
})

func (q question) knobs() []knob {
	if q.isLocks() {
		return locksKnobs
	}
	return leaseKnobs
}

func (q question) setting() protocol.Setting {
	knobs := q.with("algorithm", "").with("n", "").with("runs", "").with("seed", "")
	return protocol.Setting{N: q.number("n"), Seed: uint64(q.number("seed")), Knobs: knobs}
}

// resolved returns the question with every knob set to the value that it has anyway.
func (q question) resolved() question {
	var values map[string]string
	if q.isLocks() {
		config, _ := locks.Family.Config(q["algorithm"], q.setting())
		_, setting, _ := locks.Family.Logged(config.Header)
		values = setting.Knobs
	}
	for _, k := range q.knobs() {
		q = q.with(k.name, cmp.Or(values[k.name], q[k.name], k.standard))
	}
	return q
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// draw returns a value of the knob. It panics if a new kind of declaration needs a case here.
func (k knob) draw(r *rand.Rand) string {
	if k.choices != nil {
		return pick(r, k.choices...)
	}
	_, notWhole := strconv.Atoi(k.standard)
	_, notNumber := strconv.ParseFloat(k.standard, 64)
	switch {
	case k.name == "drift":
		return pick(r, "-200000", "500", "100000")
	case notWhole == nil && k.name != "pause-rate":
		return pick(r, "1", "2", "3", "5")
	case notNumber == nil:
		return pick(r, "0.02", "0.1", "0.4")
	}
	typical := cmp.Or(dist.Must(dist.Parse(k.standard)).Of(3*time.Second).Mean(), 5*time.Second)
	if strings.HasSuffix(k.name, "-every") && k.isDist {
		typical = pick(r, 30*time.Second, time.Minute, 5*time.Minute)
	}
	return k.around(r, typical)
}

// around returns a duration or a distribution within a factor of four of a typical value.
func (k knob) around(r *rand.Rand, typical time.Duration) string {
	d := time.Duration(float64(typical) * math.Pow(4, 2*r.Float64()-1)).Round(typical / 50).Round(time.Microsecond)
	if !k.isDist {
		return d.String()
	}
	return fmt.Sprintf(pick(r, "%[1]v", "%[1]v", "exp(%[1]v)", "exp(%[1]v)", "uniform(0s,%[2]v)",
		"lognormal(%[1]v,0.5)", "weibull(%[1]v,2)", "pareto(%[1]v,3)"), d, 2*d)
}

// structural lists the knobs that a model's base sets, or that change only the log.
var structural = []string{"lead", "horizon", "until", "log"}

// varied returns the question with up to n further knobs drawn. It stays valid.
func (q question) varied(r *rand.Rand, n int) question {
	for range n {
		k := pick(r, q.knobs()...)
		if next := q.with(k.name, k.draw(r)); !slices.Contains(structural, k.name) && next.isValid() {
			q = next
		}
	}
	return q
}

// A model draws questions in which something goes wrong, so that there are results to compare.
type model struct {
	name string
	base func(r *rand.Rand) string
}

func (m model) draw(r *rand.Rand) question {
	for {
		if q := parse(m.base(r)).with("seed", strconv.Itoa(1+r.IntN(1_000_000))); q.isValid() {
			return q.varied(r, r.IntN(len(q.knobs())/8+4))
		}
	}
}

func distribution(r *rand.Rand, typical time.Duration) string {
	return knob{isDist: true}.around(r, typical)
}

func system(r *rand.Rand) string {
	systems := sliceutil.Where(locks.Family.Algorithms, func(a protocol.Algorithm) bool { return !a.Twin })
	return pick(r, "n=3 algorithm=plain renew=3s", "n=3 algorithm="+pick(r, systems...).Name)
}

func rareBase(r *rand.Rand) string {
	return "sampling=rare trials=4000 horizon=2m lease=10s work=2s sources=all " +
		pick(r, "pause=lognormal(100ms,0.75) ", "pause=pareto(1ms,2) ", "pause=exp(1s) ")
}

func faultsEvery(r *rand.Rand, typical time.Duration) string {
	return pick(r, "sources=pauses failover=lossy failover-every=",
		"sources=pauses+steps gap=10us wire-off=0s step=1m step-every=") + distribution(r, typical)
}

var (
	plain = model{"plain", func(r *rand.Rand) string {
		return "trials=1000 horizon=2m postures=all sources=all " + pick(r, "", "", "failover=lossy")
	}}
	// The clients of idle think so long that a run has only a few turns.
	idle = model{"idle", func(r *rand.Rand) string {
		holds := pick(r, "", "sources=pauses work=1s pause=exp(1s) pause-p=0.3")
		return "trials=8000 horizon=2m postures=all sources=all " + holds + " clients=" + pick(r, "1", "2", "3", "8") +
			" think=" + distribution(r, 45*time.Second)
	}}
	rare = model{"rare", func(r *rand.Rand) string {
		return rareBase(r) + pick(r, "", faultsEvery(r, time.Minute), faultsEvery(r, 200*time.Hour))
	}}
	rareFaults = model{"rare-faults", func(r *rand.Rand) string {
		return rareBase(r) + faultsEvery(r, pick(r, 20*time.Hour, 2000*time.Hour))
	}}
	turns = model{"turns", func(r *rand.Rand) string {
		return system(r) + " runs=20 holds=2 until=30m pause=" + distribution(r, 15*time.Second)
	}}
	leader = model{"leader", func(r *rand.Rand) string {
		fault := pick(r, "crash-every=%s downtime=%s", "pause-every=%s pause=%s", "outage-every=%s outage=%s",
			"failover-every=%s failover-takes=30s%.0s")
		return system(r) + " runs=24 lead=10m write-every=5s " + fmt.Sprintf(fault,
			distribution(r, 6*time.Minute), distribution(r, pick(r, 30*time.Second, 3*time.Minute)))
	}}
	crashes = model{"crashes", func(r *rand.Rand) string {
		return leader.base(r) + " runs=8 crash-every=" + distribution(r, 4*time.Minute)
	}}
	models = []model{plain, rare, turns, leader}
)
