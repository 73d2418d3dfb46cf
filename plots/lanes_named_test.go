package plots_test

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/plots"
)

func init() {
	gallery = append(gallery,
		drawn{"lanes-every-mark", everyMark},
		drawn{"lanes-annotated", func() (*plots.Figure, error) {
			return frame.Must(destroyedWork()).With(plots.Finish{
				References: []plots.Reference{{At: 10_000, Upright: true, Label: "alarm"}},
				Notes:      []plots.Note{{X: 9000, Y: 3, Text: "waits for the lock"}},
			})
		}})
}

func everyMark() (*plots.Figure, error) {
	log, err := seeded(277592, lease.CheckFencing)
	return laneFigure(log, err, func(l *plots.Lanes) { l.To = 28 * time.Second })
}

func destroyedWork() (*plots.Figure, error) {
	log, err := seeded(707, lease.Unprotected)
	return laneFigure(log, err, func(l *plots.Lanes) {
		l.From, l.To, l.Tight = 5400*time.Millisecond, 16*time.Second, true
	})
}

// wordsIn returns the texts of a figure without its title, a line each.
func wordsIn(t *testing.T, f *plots.Figure) string {
	t.Helper()
	untitled := *f
	untitled.Title = ""
	texts := sliceutil.Map(frame.Must(untitled.Texts()), func(b plots.TextBox) string { return b.Text })
	return strings.Join(texts, "\n")
}

// variedRun returns a run whose posture, clients, failover and length depend on the seed.
func variedRun(seed uint64) (lease.Params, lease.Posture) {
	p := lease.Default()
	p.End = lease.EndCut // without a warm-up, the picture shows the whole log
	p.Clients = []int{3, 2, 3, 5, 10}[seed%5]
	p.Horizon = []time.Duration{20 * time.Second, 40 * time.Second, 2 * time.Minute}[seed%3]
	if seed%7 == 0 {
		p.Failover = lease.Lossy
	}
	return p, []lease.Posture{lease.Unprotected, lease.Check, lease.Fencing, lease.CheckFencing}[seed%4]
}

// namesFor returns a word for each kind of mark that the picture of a run must name, in place or in its key.
func namesFor(s *trace.Story) (words []string) {
	add := func(word string, occurs bool) {
		if occurs {
			words = append(words, word)
		}
	}
	has := func(fate trace.Fate) bool {
		return slices.ContainsFunc(s.Arrivals, func(a trace.Arrival) bool { return a.Fate == fate })
	}
	add("holds", len(s.Beliefs) > 0)
	add("unaware", slices.ContainsFunc(s.Beliefs, func(b trace.Belief) bool { return b.Bare != nil && !b.Open }))
	add("paused", len(s.Pauses) > 0)
	add("failover", len(s.Failovers) > 0)
	add("abort", len(s.Aborts) > 0)
	add("race", slices.ContainsFunc(s.Beliefs, func(b trace.Belief) bool {
		return slices.ContainsFunc(s.Races, func(r trace.Span) bool { return r.From == b.From })
	}))
	add("applied", has(trace.Applied))
	add("unlocked|destroys", has(trace.AppliedUnlocked))
	add("refused", has(trace.Refused))
	return words
}

func TestLeaseLanesNameEveryMarkWithoutOverlap(t *testing.T) {
	for seed := range uint64(fewer(200, 20)) {
		p, posture := variedRun(seed)
		log := frame.Must(lease.Log(lease.Draw(&p, seed+1), posture))
		figure := frame.Must(laneFigure(log, nil, func(l *plots.Lanes) { l.Labels = "all" }))
		for _, figure.Width = range []vg.Length{plots.SingleColumn, plots.DoubleColumn} {
			for _, finding := range overlaps(t, figure) {
				t.Errorf("seed %d, width %v: %s", seed+1, figure.Width, finding)
			}
			words := wordsIn(t, figure)
			for _, name := range namesFor(trace.ReadStory(log)) {
				if !regexp.MustCompile(name).MatchString(words) {
					t.Errorf("seed %d, width %v: nothing says %q", seed+1, figure.Width, name)
				}
			}
		}
	}
}

// The engine counts the fates of writes by its own rules, without a log.
func TestTheTitleOfLeaseLanesCountsAsTheEngineDoes(t *testing.T) {
	number := func(title, before string) int64 {
		var sum int64
		for _, m := range regexp.MustCompile(`(\w+) (?:(?:other )?(?:unlocked )?writes? )?(?:is |are )?(?:`+
			before+`)`).
			FindAllStringSubmatch(strings.ToLower(title), -1) {
			n, _ := strconv.Atoi(m[1])
			sum += int64(max(n, slices.Index(strings.Fields("- one two three four five six seven eight nine"), m[1])))
		}
		return sum
	}
	counting := regexp.MustCompile(`^\w+ unlocked write[^.]*(\. \w+ other [^.]*)?`)
	compared := 0
	for seed := range uint64(fewer(200, 40)) {
		p, posture := variedRun(seed)
		p.Failover = lease.NoFailover
		s := lease.Draw(&p, seed+1)
		log := frame.Must(lease.Log(s, posture))
		title := frame.Must(laneFigure(log, nil, nil)).Title
		counts := lease.Judge(lease.Serve(s, false), posture, p.Margin)
		story := trace.ReadStory(log)
		cut := int64(len(story.Arrivals)+len(story.Aborts)) != counts[lease.Sent]+counts[lease.Aborted]
		if cut || !counting.MatchString(title) { // the engine leaves out attempts that the horizon cuts
			continue
		}
		late := counting.FindString(title)
		destroyed := number(late, "destroy")
		got := [4]int64{destroyed, destroyed + number(late, "applied"), number(title, "refused"),
			number(title, "aborted")}
		want := [4]int64{counts[lease.NewerOverwritten], counts[lease.UnlockedApplied], counts[lease.Refused],
			counts[lease.Aborted]}
		if got != want {
			t.Errorf("seed %d: %q gives %v, want %v", seed+1, title, got, want)
		}
		compared++
	}
	if compared < 10 {
		t.Errorf("only %d titles were compared", compared)
	}
}

func TestLeaseLanesFitTheHoldsAndCollapseIdleClients(t *testing.T) {
	figure := frame.Must(frame.Must(destroyedWork()).With(plots.Finish{Labels: "all"}))
	if want := "C1 makes an unlocked write and destroys the work of C3"; figure.Title != want {
		t.Errorf("the title is %q, want %q", figure.Title, want)
	}
	if words := wordsIn(t, figure); !strings.Contains(words, "C2 idle") || strings.Contains(words, "\n6\n") {
		t.Errorf("want a lane for the idle C2, and no time before the first hold:\n%s", words)
	}
	log := frame.Must(seeded(707, lease.Unprotected))
	given := frame.Must(laneFigure(log, nil, func(l *plots.Lanes) { l.From, l.To = 5*time.Second, 16*time.Second }))
	if want := "from 5 s to 16 s"; !strings.Contains(given.Alt, want) {
		t.Errorf("a window that is given was changed: %s", given.Alt)
	}
}

func TestACheckIsOnlyFooledByAClockThatLostTime(t *testing.T) {
	for clock, want := range map[string]string{"clock=900": "fooled", "": "without a lease"} {
		figure := frame.Must(laneFigure(timeline(`
			0 | svc | grant | lock=L to=A token=1 until=1000
			0 | A | begin | lock=L token=1
			2000 | A | check | `+clock+` id=w remaining=100 margin=0
			4000 | A | end | lock=L token=1`), nil, nil))
		if words := wordsIn(t, figure); !strings.Contains(words, want) {
			t.Errorf("with %q, nothing says %q:\n%s", clock, want, words)
		}
	}
}

func TestTenThousandEventsKeepFewLabels(t *testing.T) {
	figure := frame.Must(laneFigure(manyLeases(t), nil, nil))
	figure.Width = plots.DoubleColumn
	for _, finding := range overlaps(t, figure) {
		t.Error(finding)
	}
	words := wordsIn(t, figure)
	for _, name := range namesFor(trace.ReadStory(manyLeases(t))) {
		if !regexp.MustCompile(name).MatchString(words) {
			t.Errorf("nothing says %q", name)
		}
	}
	if n := strings.Count(words, "\n"); n > 60 {
		t.Errorf("the picture has %d texts", n)
	}
}

func TestLeaseLanesShowATokenThatIsGrantedTwice(t *testing.T) {
	p := lease.Default()
	p.Failover = lease.Lossy
	figure := frame.Must(laneFigure(frame.Must(lease.Log(lease.Draw(&p, 145), lease.Fencing)), nil,
		func(l *plots.Lanes) { l.To, l.Tight = 7*time.Second, true }))
	if want := "Token 1 is granted twice, and the store accepts it from both"; !strings.HasPrefix(figure.Title, want) {
		t.Errorf("the title is %q, want %q", figure.Title, want)
	}
	for _, figure.Width = range []vg.Length{plots.SingleColumn, plots.DoubleColumn} {
		for _, want := range []string{"again", "C2 releases", "(?m)^C2$"} {
			if words := wordsIn(t, figure); !regexp.MustCompile(want).MatchString(words) {
				t.Errorf("width %v: nothing says %q:\n%s", figure.Width, want, words)
			}
		}
	}
}

// Markers are counted through EventStyle, which is asked about each one that is drawn.
func TestDenseLanesDrawLateWritesInProportion(t *testing.T) {
	log := manyLeases(t)
	drawn := map[time.Duration]bool{}
	figure := frame.Must(laneFigure(log, nil, func(l *plots.Lanes) {
		l.EventStyle = func(e trace.Event, s plots.Style) plots.Style {
			drawn[e.At] = drawn[e.At] || e.Kind == trace.KindApplied
			return s
		}
	}))
	if words := wordsIn(t, figure); !strings.Contains(words, "is drawn)") {
		t.Errorf("nothing says that the writes are a sample:\n%s", words)
	}
	lateShare := func(all []trace.Arrival) float64 {
		late := sliceutil.Count(all, func(x trace.Arrival) bool { return x.Fate == trace.AppliedUnlocked })
		return float64(late) / float64(len(all))
	}
	all := sliceutil.Where(trace.ReadStory(log).Arrivals, func(x trace.Arrival) bool { return x.Fate != trace.Refused })
	sample := sliceutil.Where(all, func(x trace.Arrival) bool { return drawn[x.At] })
	if got, want := lateShare(sample), lateShare(all); len(sample) > 150 || !(math.Abs(got-want) < 0.03) {
		t.Errorf("%d writes are drawn, and a share of %.2f is late; want %.2f", len(sample), got, want)
	}
}

func TestAKeyThatIsFullSaysWhatIsMissing(t *testing.T) {
	figure := frame.Must(laneFigure(manyLeases(t), nil, nil))
	figure.Width = plots.SingleColumn
	words := wordsIn(t, figure)
	if !regexp.MustCompile(`\+\d+ more`).MatchString(words) {
		t.Errorf("the key does not count its missing entries:\n%s", words)
	}
	_, missing, _ := strings.Cut(figure.Text(), "Left out or shortened to fit: ")
	missing, _, _ = strings.Cut(missing, ".")
	for _, name := range namesFor(trace.ReadStory(manyLeases(t))) {
		if !regexp.MustCompile(name).MatchString(words + missing) {
			t.Errorf("neither the picture nor %q says %q", missing, name)
		}
	}
}

func TestSettingsOfLanes(t *testing.T) {
	whole := frame.Must(laneFigure(frame.Must(seeded(707, lease.Unprotected)), nil, nil))
	part := frame.Must(whole.With(plots.Finish{
		X:          plots.Axis{From: 8000, To: 14_000},
		References: []plots.Reference{{At: 10_000, Upright: true, Label: "alarm"}},
		Notes:      []plots.Note{{X: 9000, Y: 2, Text: "sleeps"}},
		Labels:     "all",
	}))
	if !strings.HasPrefix(part.Title, "C1 makes an unlocked write") || !strings.Contains(part.Alt, "from 8 s to 14 s") {
		t.Errorf("the words do not follow the range: %s; %s", part.Title, part.Alt)
	}
	at := map[string]vg.Rectangle{}
	for _, b := range frame.Must(part.Texts()) {
		at[b.Text] = b.Rectangle
	}
	if note := at["sleeps"]; note.Min.Y < at["C3"].Max.Y || note.Max.Y > at["C1"].Min.Y {
		t.Errorf("the note at %v is not in the lane of C2", note)
	}
	if line := (at["10"].Min.X + at["10"].Max.X) / 2; min(math.Abs(float64(at["alarm"].Min.X-line)),
		math.Abs(float64(at["alarm"].Max.X-line))) > 4 {
		t.Errorf("the label at %v is not next to its line at %v", at["alarm"], line)
	}
	if strings.Contains(wordsIn(t, whole), "alarm") {
		t.Error("With changed the original figure")
	}
	for _, c := range []struct {
		want   string
		finish plots.Finish
	}{
		{"only the time range", plots.Finish{X: plots.Axis{Log: true}}},
		{"only the time range", plots.Finish{References: []plots.Reference{{At: 1}}}},
		{"must be the index of a lane", plots.Finish{Notes: []plots.Note{{X: 9000, Y: 5}}}},
		{"must be a time of the run", plots.Finish{Notes: []plots.Note{{X: math.NaN()}}}},
		{"outside the time range", plots.Finish{Notes: []plots.Note{{X: 20_000}}}},
		{"outside the run", plots.Finish{X: plots.Axis{From: 1e6, To: 2e6}}},
	} {
		if _, err := part.With(c.finish); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}

func TestLanesCallNoHolderUnawareThatHasNoticed(t *testing.T) {
	for notice, unaware := range map[string]bool{
		"7000 | A | notices-loss | lock=L": false,
		"7000 | A | notices-loss":          false,
		"7000 | A | notices-loss | lock=M": true,
		"7000 | B | notices-loss | lock=L": true,
		"9000 | A | notices-loss | lock=L": true, // it stops at once
	} {
		log := timeline(`
0 | svc | grant | lock=L to=A token=1 until=2000
0 | A | begin | lock=L token=1
3000 | svc | grant | lock=L to=B token=2 until=10000
3000 | B | begin | lock=L token=2
` + notice + `
9000 | A | end | lock=L token=1
9500 | B | end | lock=L token=2
`)
		figure := frame.Must(laneFigure(log, nil, nil))
		words := figure.Title + "\n" + wordsIn(t, figure)
		if strings.Contains(words, "unaware") != unaware || strings.Contains(words, "think") != unaware {
			t.Errorf("%s: want unaware = %v, got the labels\n%s", notice, unaware, words)
		}
	}
}
