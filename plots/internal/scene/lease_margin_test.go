package scene

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"fence/fencekit/locks"
	family "fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// marksOf returns the marks of the subjects with some names.
func marksOf(s *scene, names ...string) (marks []anchor) {
	for _, x := range s.subjects {
		if slices.Contains(names, x.key.text) {
			marks = append(marks, x.marks...)
		}
	}
	return marks
}

// spansOf returns the marks of a subject as "FROM-TO VALUE", in milliseconds.
func spansOf(s *scene, name string) []string {
	return sliceutil.Map(marksOf(s, name), func(a anchor) string {
		return fmt.Sprintf("%d-%d %s", a.from.at.Milliseconds(), a.to.at.Milliseconds(), a.value)
	})
}

func TestTheMarginIsShaded(t *testing.T) {
	const start = `0 | svc | grant | to=a lock=L token=1 until=100
		0 | a | begin | lock=L
		10 | a | check | id=1 remaining=90 margin=30
		10 | a | send | id=1
		`
	for name, c := range map[string]struct {
		events string
		want   []string
	}{
		"expiry": {"100 | svc | expire | of=a lock=L", []string{"70-100 30 ms"}},
		"renewal in time": {`60 | svc | renew | by=a lock=L until=160
			160 | svc | expire | of=a lock=L`, []string{"130-160 30 ms"}},
		"late renewal": {`90 | svc | renew | by=a lock=L until=190
			110 | a | end | lock=L
			110 | svc | release | of=a lock=L`, []string{"70-90 "}},
		"release within the margin": {`80 | a | end | lock=L
			85 | svc | release | of=a lock=L`, []string{"70-85 "}},
		"crash before the margin": {`50 | a | crash
			100 | svc | expire | of=a lock=L`, nil},
		"margin that varies": {`20 | a | check | id=2 remaining=80 margin=40
			100 | svc | expire | of=a lock=L`, nil},
	} {
		s, _ := sceneOfTimeline(t, start+c.events)
		if got := spansOf(s, "margin"); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestAPartitionIsASpanBesideItsClient(t *testing.T) {
	s, _ := sceneOfTimeline(t, `0 | svc | grant | to=a lock=L token=1 until=100
		0 | a | begin | lock=L
		20 | net | partition | a=a b=svc
		60 | net | heal
		90 | a | end | lock=L`)
	if got, want := spansOf(s, "cut off"), []string{"20-60 the service"}; !slices.Equal(got, want) {
		t.Fatalf("got %q, want %q", got, want)
	}
	names := sliceutil.Map(s.lanes, func(l lane) string { return l.name })
	if lane := marksOf(s, "cut off")[0].lane; names[lane] != "a" || len(names) != 2 {
		t.Errorf("the span is in lane %d of %q, want it beside a, and no lane for the network", lane, names)
	}
}

// randomLeaders returns a setting of locks in which leaders lose their leases in many ways.
func randomLeaders(seed uint64) family.Setting {
	r := rand.New(rand.NewPCG(seed, 0))
	oneOf := func(values ...string) string { return values[r.IntN(len(values))] }
	cut := 3 + r.IntN(20)
	s := family.Setting{N: 2 + r.IntN(2), Seed: seed + 1, Knobs: map[string]string{
		"lead": "1m", "lease": oneOf("3s", "6s"), "renew": oneOf("1s", "2s"), "write-every": oneOf("300ms", "1s", "4s"),
		"check": oneOf("none", "clock", "clock", "gate"), "on-loss": oneOf("stop", "continue"),
		"pause-every": oneOf("0s", "exp(15s)"), "pause": "exp(4s)", "drift": oneOf("0", "-200000"),
		"crash-every": oneOf("0s", "exp(40s)"), "downtime": "5s", "lose": oneOf("none", "renew-reply"), "lose-p": "0.6",
		"fault": fmt.Sprintf("at %ds partition leader <-> svc; at %ds heal", cut, cut+1+r.IntN(20)),
	}}
	if s.Knobs["check"] != "none" {
		s.Knobs["on-abort"] = oneOf("continue", "continue", "stop")
	}
	if s.Knobs["check"] == "clock" {
		s.Knobs["margin"] = oneOf("0s", "500ms", "1500ms")
	}
	return s
}

// The measure counts from the log without a story, and leaves out clients that are paused.
func TestTheOverlapsOfThePictureAreThoseOfTheMeasure(t *testing.T) {
	const measuredFrom, measuredTo = 3 * time.Second, 63 * time.Second
	overlap := locks.Family.Measures[slices.IndexFunc(locks.Family.Measures, func(m family.Measure) bool {
		return m.Name == "overlap_s_per_hour"
	})]
	overlapping, saved := 0, 0
	for seed := range uint64(200) {
		run, err := locks.Family.Run(t.Context(), "plain", randomLeaders(seed))
		if err != nil {
			t.Fatal(err)
		}
		o, err := NewOptions(locks.Family.Drawn(run.Log))
		if err != nil {
			t.Fatal(err)
		}
		s := chartOf(t, o).scene
		bars, pauses, races := marksOf(s, "holds", "unaware", "no lease"), marksOf(s, "paused"), marksOf(s, "race")
		edges := []time.Duration{measuredFrom, measuredTo}
		for _, a := range slices.Concat(bars, pauses, races) {
			edges = append(edges, min(max(a.from.at, measuredFrom), measuredTo), min(max(a.to.at, measuredFrom), measuredTo))
		}
		slices.Sort(edges)
		edges = slices.Compact(edges)
		var drawn time.Duration
		for i, to := range edges[1:] {
			covers := func(a anchor) bool { return a.from.at <= edges[i] && to <= a.to.at }
			believers := sliceutil.Where(bars, covers)
			if isRace := slices.ContainsFunc(races, covers); isRace != (len(believers) > 1) {
				t.Errorf("seed %d: at %v there are %d bars, but race = %v", seed, edges[i], len(believers), isRace)
			}
			runs := func(bar anchor) bool {
				return !slices.ContainsFunc(pauses, func(p anchor) bool { return p.lane == bar.lane && covers(p) })
			}
			if sliceutil.Count(believers, runs) > 1 {
				drawn += to - edges[i]
			}
		}
		want, _ := overlap.Ratio(run.Log)
		if math.Abs(drawn.Seconds()-want) > 1e-9 {
			t.Errorf("seed %d: the picture has two running leaders for %v, and the measure for %v s", seed, drawn, want)
		}
		if want > 0 {
			overlapping++
		} else if len(races) == 0 && len(trace.ReadStory(run.Log).Races) > 0 {
			saved++
		}
	}
	if overlapping < 20 || saved < 5 {
		t.Errorf("%d runs have an overlap, and a check prevents one in %d: too few", overlapping, saved)
	}
}
