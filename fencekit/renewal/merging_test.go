package renewal

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/recordings"
)

// excerpt returns some stops of a process that stops once a minute, each time for a different length.
func excerpt(origin time.Duration, minutes ...time.Duration) recordings.Stops {
	s := recordings.Stops{Timed: true, Origin: origin + minutes[0]*time.Minute}
	for _, m := range minutes {
		at, length := (m-minutes[0])*time.Minute, second+m*time.Millisecond+time.Microsecond
		s.Stops = append(s.Stops, recordings.Stop{At: at, Least: length, Most: length, Count: 1})
		s.Over = at + time.Minute
	}
	return s
}

// checkMerge merges two recordings in both orders. A nil want means that they must stay apart.
func checkMerge(t *testing.T, name string, a, b recordings.Stops, want *recordings.Stops) {
	t.Helper()
	for _, given := range [][]recordings.Stops{{a, b}, {b, a}} {
		got, remarks := distinct(given)
		switch {
		case want == nil && (len(got) != 2 || len(remarks) != 0):
			t.Errorf("%s: got %d recordings and the remarks %q, want no merge", name, len(got), remarks)
		case want == nil:
		case len(got) != 1 || len(remarks) != 1:
			t.Errorf("%s: got %d recordings and the remarks %q, want one of each", name, len(got), remarks)
		case got[0].Over != want.Over || !slices.Equal(byLength(got[0]), byLength(*want)),
			want.Timed && !slices.Equal(got[0].Stops, want.Stops):
			t.Errorf("%s: got %v in %v, want %v in %v", name, got[0].Stops, got[0].Over, want.Stops, want.Over)
		}
	}
}

func TestMergingQuietRecordings(t *testing.T) {
	quiet := func(name string, origin, over time.Duration) recordings.Stops {
		return recordings.Stops{Name: name, Origin: origin, Over: over, Timed: true}
	}
	const date, minute = 56 * Year, time.Minute
	one := &recordings.Stops{Over: minute}
	checkMerge(t, "same date", quiet("a", date, minute), quiet("b", date, minute), one)
	checkMerge(t, "same name", quiet("a", 0, minute), quiet("a", 0, minute), one)
	checkMerge(t, "other date", quiet("a", date, minute), quiet("b", date+1, minute), nil)
	checkMerge(t, "no date", quiet("a", 0, minute), quiet("b", 0, minute), nil)
	checkMerge(t, "no name", quiet("", 0, minute), quiet("", 0, minute), nil)
	checkMerge(t, "other length", quiet("a", date, minute), quiet("a", date, minute+1), nil)
	checkMerge(t, "only one is quiet", quiet("a", date, minute), excerpt(date, 0), nil)
}

func TestMergingTimedRecordings(t *testing.T) {
	type minutes = []time.Duration
	const uptime, date = 10 * Year, 10*Year + 1
	for _, c := range []struct {
		name       string
		origin     time.Duration
		a, b, want minutes
	}{
		{"copy", 0, minutes{0}, minutes{0}, minutes{0}},
		{"prefix", 0, minutes{0, 1, 2}, minutes{0}, minutes{0, 1, 2}},
		{"middle", 0, minutes{0, 1, 2}, minutes{1}, minutes{0, 1, 2}},
		{"continued", 0, minutes{0, 1, 2}, minutes{2, 3, 4}, minutes{0, 1, 2, 3, 4}},
		{"consecutive", 0, minutes{0, 1}, minutes{2, 3}, nil},
		{"two of three shared", 0, minutes{0, 1, 3}, minutes{0, 2, 3}, minutes{0, 1, 2, 3}},
		{"three of five shared", 0, minutes{0, 1, 3, 5, 6}, minutes{0, 2, 4, 5, 6}, nil},
		{"continued with gaps", 0, minutes{0, 1, 2, 4}, minutes{1, 3, 4, 5, 6}, minutes{0, 1, 2, 3, 4, 5, 6}},
		{"middle with gaps", 0, minutes{0, 1, 2, 4, 5}, minutes{1, 3, 4}, minutes{0, 1, 2, 3, 4, 5}},
		{"sparse, with uptimes", uptime, minutes{0, 1, 2, 3}, minutes{0, 3}, nil},
		{"sparse, with dates", date, minutes{0, 1, 2, 3}, minutes{0, 3}, minutes{0, 1, 2, 3}},
		{"one shared, with dates", date, minutes{0, 1, 2}, minutes{1, 5}, nil},
	} {
		var want *recordings.Stops
		if c.want != nil {
			want = new(excerpt(c.origin, c.want...))
		}
		checkMerge(t, c.name, excerpt(c.origin, c.a...), excerpt(c.origin, c.b...), want)
	}
}

func TestMergingComparesTimesAndLengths(t *testing.T) {
	a, gaps := excerpt(0, 0, 1), excerpt(0, 0, 1, 3)
	checkMerge(t, "1s later", excerpt(0, 0), excerpt(second, 0), new(excerpt(0, 0)))
	checkMerge(t, "over 1s later", a, excerpt(second+1, 0, 1), nil)
	checkMerge(t, "gaps, 1s later", excerpt(0, 0, 1, 2, 3), excerpt(second, 0, 1, 3), new(excerpt(0, 0, 1, 2, 3)))
	checkMerge(t, "gaps, over 1s later", gaps, excerpt(second+1, 0, 2, 3), nil)
	for name, change := range map[string]func(*recordings.Stop){
		"least": func(p *recordings.Stop) { p.Least-- },
		"most":  func(p *recordings.Stop) { p.Most++ },
		"count": func(p *recordings.Stop) { p.Count++ },
	} {
		b, later := excerpt(0, 0, 1), excerpt(0, 1, 3, 4)
		change(&b.Stops[0])
		change(&later.Stops[0])
		checkMerge(t, name, a, b, nil)
		checkMerge(t, name+" of a continuation's first stop", gaps, later, new(excerpt(0, 0, 1, 3, 4)))
	}
	for _, c := range []struct {
		length, offset time.Duration
		want           int
	}{
		{second, 0, 0}, {second, 1, -1}, {second, -1, -1}, // whole milliseconds need equal times
		{second + 1, second, 0}, {second + 1, -second, 0}, {second + 1, second + 1, -1}, {second + 1, -second - 1, -1},
	} {
		stops := []recordings.Stop{{At: time.Hour + c.offset, Most: c.length}}
		if got := indexOfCopy(stops, recordings.Stop{At: time.Hour, Most: c.length}); got != c.want {
			t.Errorf("%+v: got the index %d", c, got)
		}
	}
}

func TestMergingUntimedRecordings(t *testing.T) {
	list := func(hours time.Duration, lengths ...time.Duration) recordings.Stops {
		s := stopsOf(dist.Recording{Durations: lengths})
		s.Over = hours * time.Hour
		return s
	}
	full := list(2, 1, 2, 3, 4, 5, 6, 7)
	checkMerge(t, "reordered", list(1, 1, 2), list(2, 2, 1), new(list(1, 1, 2)))
	checkMerge(t, "other lengths", list(1, 1, 2), list(1, 1, 3), nil)
	checkMerge(t, "constant, same time", list(1, 5, 5), list(1, 5, 5), new(list(1, 5, 5)))
	checkMerge(t, "constant, other time", list(1, 5, 5), list(2, 5, 5), nil)
	checkMerge(t, "one skipped for three", full, list(1, 1, 3, 4), &full)
	checkMerge(t, "two skipped for five", full, list(1, 1, 3, 5, 6, 7), nil)
	checkMerge(t, "one unmatched", full, list(1, 1, 2, 3, 9), nil)
	checkMerge(t, "last unmatched", list(1, 1, 2, 3, 4, 5, 6, 7, 8), list(1, 1, 2, 3, 4, 5, 6, 9), nil)
	checkMerge(t, "only two lengths", list(1, 1, 2, 2, 3), list(1, 1, 2, 2), nil)
	withTimes := excerpt(0, 0, 1, 2)
	without := recordings.Stops{Over: withTimes.Over, Stops: byLength(withTimes)}
	checkMerge(t, "only one is timed", withTimes, without, &without)
}

func TestMergingKeepsDoubts(t *testing.T) {
	plain, doubted := excerpt(0, 0, 1), excerpt(0, 0, 1)
	plain.Remarks, doubted.Remarks = []string{"shared"}, []string{"shared", "own"}
	doubted.Doubt, doubted.Omitted = "cut short", []dist.Omission{{Longest: time.Hour}}
	for _, given := range [][]recordings.Stops{{plain, doubted}, {doubted, plain}} {
		all, _ := distinct(given)
		if s := all[0]; s.Doubt != doubted.Doubt || len(s.Omitted) != 1 || !slices.Equal(s.Remarks, doubted.Remarks) {
			t.Errorf("got %+v, want %+v", s, doubted)
		}
	}
}

func TestMergingSeveralRecordings(t *testing.T) {
	a, b, between := excerpt(0, 0, 1), excerpt(0, 2, 3), excerpt(0, 1, 2)
	a.Name, between.Name = "a.log", "between.log"
	got, remarks := distinct([]recordings.Stops{a, b, between})
	if len(got) != 1 || !slices.Equal(got[0].Stops, excerpt(0, 0, 1, 2, 3).Stops) {
		t.Fatalf("got %v, want one recording of four stops", got)
	}
	says(t, remarks[0], "between.log repeats a.log")
	if got, _ = distinct([]recordings.Stops{{Processes: []recordings.Stops{a, a}}}); len(got) != 2 {
		t.Errorf("two processes of one file give %d recordings", len(got))
	}
}
