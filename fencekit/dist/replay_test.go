package dist

import (
	"math"
	"slices"
	"testing"
	"time"
)

const ms = time.Millisecond

func parseSource(t *testing.T, s Source, text string) Dist {
	t.Helper()
	s.Name = "a.csv"
	d, err := Parser{Read: func(string, string) (Source, error) { return s, nil }}.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// threeHosts has a host with a burst, a host that is shorter than most stretches, and a host without pauses.
func threeHosts() Source {
	s := Source{Starts: []time.Duration{0, 4000 * ms, 4300 * ms, 4500 * ms, 4900 * ms, 0}}
	s.ByHost = []HostPart{{5, 20_000 * ms}, {1, 700 * ms}, {0, 9300 * ms}}
	s.Durations = []time.Duration{30 * ms, 200 * ms, 200 * ms, 100 * ms, 200 * ms, 1800 * ms}
	s.Recorded = 30 * time.Second
	return s
}

// slowTotal adds up the pauses of threeHosts in a stretch, one millisecond after another.
func slowTotal(instant, running int) (total time.Duration) {
	pauses := map[int]time.Duration{0: 30 * ms, 3970: 200 * ms, 4070: 300 * ms, 4370: 200 * ms, 20_000: 1800 * ms}
	next := map[int]int{20_000: 0, 20_700: 20_000, 30_000: 20_700} // each host's start follows its end
	for range running {
		total += pauses[instant]
		instant++
		if start, isEnd := next[instant]; isEnd {
			instant = start
		}
	}
	return total
}

func TestStretchesAndTotalsAgreeWithASlowWalk(t *testing.T) {
	d := parseSource(t, threeHosts(), "file(a.csv)")
	replay := d.Replay()
	stream := NewStream(1, "stretches")
	for range 400 {
		instant, running := int(stream.Uint64n(30_000)), int(stream.Uint64n(25_000)>>stream.Uint64n(6))
		start := replay.StartBefore(time.Duration(instant)*ms, 0)
		var got time.Duration
		for i := range replay.Stretch(start, time.Duration(running)*ms) {
			got += replay.Lengths()[i]
		}
		summed := replay.Totals(time.Hour).Within(start, time.Duration(running)*ms)
		if want := slowTotal(instant, running); got != want || summed != want {
			t.Fatalf("%d ms from %d: got %v and the total %v, want %v", running, instant, got, summed, want)
		}
	}
}

// DrawStart has a short cut for stretches below the mean gap, which is 5 s here.
func TestRandomStretchesBeginAnywhere(t *testing.T) {
	const draws = 100_000
	d := parseSource(t, threeHosts(), "file(a.csv)")
	replay := d.Replay()
	for _, running := range []int{50, 350, 1000, 5000, 5010} {
		want := map[time.Duration]float64{}
		for instant := 5; instant < 30_000; instant += 10 {
			start := replay.StartBefore(time.Duration(instant)*ms, 0)
			want[replay.Totals(time.Hour).Within(start, time.Duration(running)*ms)] += draws / 3000.0
		}
		got := map[time.Duration]float64{}
		stream := NewStream(uint64(running), "starts")
		for range draws {
			start := replay.DrawStart(time.Duration(running)*ms, &stream)
			var total time.Duration
			for i := range replay.Stretch(start, time.Duration(running)*ms) {
				total += replay.Lengths()[i]
			}
			if summed := replay.Totals(time.Hour).Within(start, time.Duration(running)*ms); summed != total {
				t.Fatalf("%d ms: the pauses add up to %v, but the total is %v", running, total, summed)
			}
			got[total]++
		}
		for total, count := range want {
			if math.Abs(got[total]-count) > 4*math.Sqrt(count) || len(got) != len(want) {
				t.Errorf("%d ms: got the totals %v, want about %v", running, got, want)
				break
			}
		}
	}
}

func TestAFactorKeepsTheDistances(t *testing.T) {
	plain, doubled := parseSource(t, threeHosts(), "file(a.csv)"), parseSource(t, threeHosts(), "file(a.csv)*2")
	for i, length := range plain.Replay().Lengths() {
		if doubled.Replay().Lengths()[i] != 2*length || doubled.Replay().Instant(i) != plain.Replay().Instant(i) {
			t.Errorf("pause %d: got %v at %v", i, doubled.Replay().Lengths()[i], doubled.Replay().Instant(i))
		}
	}
}

func TestHolesShrinkAndTheEndsStayApart(t *testing.T) {
	s := Source{Starts: []time.Duration{0, 1100 * ms, time.Hour, 3 * time.Hour}}
	s.Durations = slices.Repeat([]time.Duration{time.Second}, 4)
	s.Recorded = 40 * time.Second
	d := parseSource(t, s, "file(a.csv)")
	var got []time.Duration
	for i := range s.Starts {
		got = append(got, d.Replay().Instant(i))
	}
	if want := []time.Duration{0, 100 * ms, 15_050 * ms, 30_000 * ms}; !slices.Equal(got, want) {
		t.Errorf("got the instants %v, want %v", got, want)
	}
}

func TestTimedSectionsHaveEveryPauseOnce(t *testing.T) {
	whole := parseSource(t, threeHosts(), "file(a.csv)")
	var got []time.Duration
	for i := range 6 {
		section := whole.Section(i, 6, true)
		replay := section.Replay()
		if replay.Running() != 5*time.Second || replay.Span() != whole.Replay().Span() {
			t.Errorf("section %d runs for %v, with a span of %v", i, replay.Running(), replay.Span())
		}
		got = append(got, replay.Lengths()...)
	}
	got = slices.DeleteFunc(got, func(d time.Duration) bool { return d == 0 })
	if !slices.Equal(got, threeHosts().Durations) {
		t.Errorf("got %v", got)
	}
}

func TestIndependentDrawsTakeTheMergedLengths(t *testing.T) {
	s := threeHosts()
	s.Merged = &Source{Recording: Recording{Name: "a.csv", Durations: []time.Duration{time.Minute}, Recorded: time.Hour}}
	for _, text := range []string{"file(a.csv)", "mix(1:file(a.csv))", "file(a.csv)*2/2"} {
		d := parseSource(t, s, text)
		for _, each := range []Dist{d, d.Untimed(), d.Merged(), d.Section(0, 2, false)} {
			if got := each.Draw(new(NewStream(1, "draw"))); got != time.Minute || each.Mean() != time.Minute {
				t.Errorf("%s: drew %v, with a mean of %v", text, got, each.Mean())
			}
		}
	}
}
