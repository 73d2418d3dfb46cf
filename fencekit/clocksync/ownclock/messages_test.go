package ownclock

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

const ms = time.Millisecond

// A world is three machines: web calls api, which calls db. The clock of web is right.
type world struct {
	clocks map[string]*clock.Clock
	calls  [][6]time.Duration // the true times at which a request passes the machines of route
}

var route = [6]string{"web", "api", "db", "db", "api", "web"}

func newWorld(seed uint64, calls int, every time.Duration) *world {
	s, delay := dist.NewStream(seed, "world"), dist.Must(dist.Parse("uniform(1ms,6ms)"))
	w := &world{clocks: map[string]*clock.Clock{"web": {}}, calls: make([][6]time.Duration, calls)}
	for _, name := range route[1:3] {
		w.clocks[name] = &clock.Clock{Offset: time.Duration(s.Uint64n(200))*ms - 100*ms, Drift: clock.Rate(s.Uint64n(380_000)) - 190_000}
	}
	for i := range w.calls {
		at := time.Duration(i) * every
		for k := range route {
			w.calls[i][k] = at
			at += delay.Draw(&s).Truncate(time.Microsecond)
		}
	}
	return w
}

func (w *world) shows(name string, at time.Duration) time.Duration {
	return time.Duration(w.clocks[name].Wall(at)).Truncate(time.Microsecond)
}

func (w *world) log() *trace.Log {
	l := trace.New(trace.Header{})
	for i, at := range w.calls {
		for _, k := range []int{0, 1, 3, 4} {
			name := trace.S("msg", fmt.Sprintf("m%d.%d", i, k))
			l.Add(at[k], route[k], trace.KindSend, name).Clock = w.shows(route[k], at[k])
			l.Add(at[k+1], route[k+1], trace.KindRecv, name).Clock = w.shows(route[k+1], at[k+1])
		}
	}
	slices.SortStableFunc(l.Events, func(a, b trace.Event) int { return cmp.Compare(a.At, b.At) })
	for i := range l.Events {
		l.Events[i].Seq = i
	}
	return l
}

// traced is the same as OpenTelemetry exports it, which takes the length of a span from the monotonic clock.
func (w *world) traced() *trace.Log {
	var all []string
	for i, at := range w.calls {
		parent := ""
		for depth, k := range []int{0, 1, 1, 2} {
			id, c := fmt.Sprintf("%016x", 4*i+depth+1), w.clocks[route[k]]
			start := 1e18 + w.shows(route[k], at[k])
			all = append(all, fmt.Sprintf(`{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":%q}}]},
				"scopeSpans":[{"spans":
				[{"traceId":"%032x","spanId":%q,"parentSpanId":%q,"name":"get","kind":%d,"startTimeUnixNano":"%d","endTimeUnixNano":"%d"}]}]}`,
				route[k], i+1, id, parent, 3-depth%2, start, start+c.Monotonic(at[5-k]).Sub(c.Monotonic(at[k]))))
			parent = id
		}
	}
	return frame.Must(spans.Options{TrustStatus: true}.Read(strings.NewReader(`{"resourceSpans":[`+strings.Join(all, ",")+"]}"), "x"))
}

func floats(f frame.Frame, name string) []float64 {
	return frame.Must(frame.Col[float64](f, name))
}

var againstWeb = Assumptions{Reference: "web", Drift: 200}

// truth returns the true offset of the timestamp of each event. In a trace it has the steps up to the start of the span.
func (w *world) truth(l *trace.Log) []time.Duration {
	began := map[string]trace.Event{}
	for _, e := range l.Events {
		if e.Kind == trace.KindBegin {
			began[e.Actor+e.First("thread")] = e
		}
	}
	return sliceutil.Map(l.Events, func(e trace.Event) time.Duration {
		begin, ok := began[e.Actor+e.First("thread")]
		if !ok {
			return e.Clock - e.At
		}
		at := w.calls[frame.Must(strconv.ParseInt(begin.First("trace"), 16, 64))-1][slices.Index(route[:], e.Actor)]
		return w.shows(e.Actor, at) - at + w.clocks[e.Actor].Drift.Over(e.Clock-begin.Clock)
	})
}

// outside counts the events of a log whose true offset is not within the bounds, and those that have close bounds.
func (w *world) outside(l *trace.Log, r Report) (wrong, narrow int) {
	offsets := w.truth(l)
	low, high := floats(r.Samples, "low_ms"), floats(r.Samples, "high_ms")
	for row, i := range frame.Must(frame.Col[int64](r.Samples, "event")) {
		if truth := millis(offsets[i]); truth < low[row] || truth > high[row] {
			wrong++
		}
		if high[row]-low[row] < 15 {
			narrow++
		}
	}
	return wrong, narrow
}

func TestBoundsHoldTheTruth(t *testing.T) {
	caught := 0
	for seed := range uint64(100) {
		w := newWorld(seed, 40, time.Second)
		l := w.log()
		r := frame.Must(OfMessages(l, againstWeb))
		if wrong, narrow := w.outside(l, r); wrong > 0 || narrow != 6*40 || r.Summary.Rows() != 2 {
			t.Fatalf("seed %d: %d wrong, %d narrow\n%v", seed, wrong, narrow, r.Summary)
		}
		wrong, _ := w.outside(l, frame.Must(OfMessages(l, Assumptions{Reference: "web"})))
		caught += min(wrong, 1)
	}
	if caught < 50 {
		t.Errorf("bounds that allow no drift are wrong for only %d seeds", caught)
	}
}

func TestBoundsAgainstEveryPair(t *testing.T) {
	s, random := solver{drift: 1e-3, ordered: true}, dist.NewStream(1, "points")
	var points []*point
	var raw []point
	for i := range 200 {
		p := point{machine: &machine{}, own: float64(i) * 1000, low: -100 * random.Float64(), high: 100 * random.Float64()}
		points, raw = append(points, &p), append(raw, p)
	}
	s.solve(points)
	for _, p := range points {
		low, high := -inf, inf
		for _, q := range raw {
			low, high = max(low, q.low-math.Abs(p.own-q.own)/1000), min(high, q.high+math.Abs(p.own-q.own)/1000)
		}
		if math.Abs(p.low-low)+math.Abs(p.high-high) > 1e-9 {
			t.Fatalf("got %+v, want [%v, %v]", p, low, high)
		}
	}
}

func TestJumpsAreFound(t *testing.T) {
	testenv.Slow(t)
	for seed := range uint64(60) {
		s, every := dist.NewStream(seed, "jump"), []time.Duration{4 * ms, 30 * ms, time.Second}[seed%3]
		w, who := newWorld(seed, 50, every), route[1+s.Uint64n(2)]
		step := clock.Step{At: 15*every + time.Duration(s.Uint64n(uint64(10*every))), By: time.Duration(40+s.Uint64n(3000)) * ms}
		if seed%2 == 0 {
			step.By = -step.By
		}
		w.clocks[who].Steps = []clock.Step{step}
		for form, l := range map[string]*trace.Log{"log": w.log(), "trace": w.traced()} {
			r := frame.Must(OfMessages(l, againstWeb))
			jumps := frame.Must(r.Summary.DropMissing("jump_ms"))
			if wrong, _ := w.outside(l, r); jumps.Rows() != 1 || wrong > 0 {
				t.Fatalf("seed %d, %s: %s steps %v: %d wrong\n%v", seed, form, who, step, wrong, r.Summary)
			}
			start := l.Events[slices.IndexFunc(l.Events, func(e trace.Event) bool { return e.Actor == "web" })].Clock
			at, from, to := (start + step.At).Seconds(), floats(jumps, "jump_from_s")[0], floats(jumps, "jump_to_s")[0]
			size := floats(jumps, "jump_ms")[0]
			if frame.Must(frame.Cell[string](jumps, "series", 0)) != who || !(from <= at && at <= to && to-from < every.Seconds()+0.15) ||
				size/millis(step.By) > 1 || math.Abs(size-millis(step.By)) > 15 {
				t.Fatalf("seed %d, %s: %s steps by %v at %v\n%v", seed, form, who, step.By, at, r.Summary)
			}
		}
	}
}

func TestWhatMessagesCannotTell(t *testing.T) {
	const one = "0 | A | send | msg=a\n5 | B | recv | msg=a\n"
	const back = one + "6 | A | send | msg=b\n9 | B | recv | msg=b clock=-20\n"
	for _, c := range []struct {
		log  string
		with Assumptions
		want string
	}{
		{"0 | A | local |\n", Assumptions{}, "no message"},
		{one, Assumptions{Drift: math.NaN()}, "drift = NaN"},
		{one, Assumptions{Resolution: -1}, "resolution = -1ns"},
		{one, Assumptions{Reference: "C"}, "such as A or B"},
		{one + "6 | B | recv | msg=b\n", Assumptions{}, "skipped 1 receipt without a send"},
		{one + "6 | C | send | msg=b\n7 | D | recv | msg=b\n", Assumptions{}, "skipped 2 actors"},
		{back, Assumptions{}, "B jumped back by at least 24ms"},
		{back, Assumptions{Reference: "B"}, "never run backwards"},
		// A negative round trip: B takes longer than A waits.
		{one + "6 | B | send | msg=b clock=50\n9 | A | recv | msg=b\n", Assumptions{}, "forward by at least 34ms, or a timestamp is wrong"},
	} {
		r, err := OfMessages(frame.Must(trace.Read(strings.NewReader(c.log))), c.with)
		if got := fmt.Sprint(err, r.Remarks, r.Summary.Caption()); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", c.log, got, c.want)
		}
	}
}

func TestAPictureSaysWhichSeriesItKeeps(t *testing.T) {
	w := newWorld(1, 5, time.Second)
	w.clocks["db"].Offset = -time.Second
	f := frame.Must(frame.Must(OfMessages(w.log(), againstWeb)).Drawable(1))
	if f.Rows() != 10 || floats(f, "offset_ms")[0] > -900 || !strings.Contains(f.Caption(), "of 2 series the 1") {
		t.Errorf("got %v", f)
	}
}

func ExampleOfMessages() {
	l := frame.Must(trace.Read(strings.NewReader(`0 | A | send | msg=question
4  | B | recv | msg=question clock=104
5  | B | send | msg=answer clock=105
10 | A | recv | msg=answer`)))
	r := frame.Must(OfMessages(l, Assumptions{Reference: "A", Resolution: time.Millisecond}))
	fmt.Println(frame.Must(frame.Cell[float64](r.Summary, "low_ms", 0)), frame.Must(frame.Cell[float64](r.Summary, "high_ms", 0)))
	// Output: 94 105
}

func BenchmarkOfMessages(b *testing.B) {
	for _, messages := range []int{20_000, 200_000} {
		b.Run(fmt.Sprint(messages), func(b *testing.B) {
			l := newWorld(1, messages/4, 10*ms).log()
			for b.Loop() {
				frame.Must(OfMessages(l, againstWeb))
			}
		})
	}
}
