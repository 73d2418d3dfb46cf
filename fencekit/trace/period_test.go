package trace

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestPeriods(t *testing.T) {
	for _, tc := range []struct{ name, text, want string }{
		{"nested", "0|A|begin|span=x; 1|A|begin|span=x; 2|A|end|span=x; 3|A|end|span=x", "0-3 1-2"},
		{"begun again", "0|A|begin|span=x; 1|A|begin|span=x; 2|A|end|span=x", "0-1 1-2"},
		{"by name", "0|A|begin|span=x; 1|A|begin|name=y; 2|A|end|span=x; 3|A|end|name=y", "0-2 1-3"},
		{"by thread", "0|A|begin|thread=s; 1|A|begin|thread=t; 2|A|end|thread=s; 3|A|end|thread=t", "0-2 1-3"},
		{"by token", "0|A|begin|token=1; 1|A|begin|token=2; 2|A|end|token=1; 3|A|end|token=2", "0-2 1-3"},
		{"an end without a name", "0|A|begin|span=x; 1|A|begin|span=y; 2|A|end", "0-ever 1-2"},
		{"ends of others", "0|A|begin|span=x; 1|B|end|span=x; 2|A|end|span=y", "0-ever"},
		{"a crash ends a span", "0|A|begin; 0|B|begin; 1|A|crash; 2|A|restart; 3|A|end", "0-1 0-ever 1-2"},
		{"a crash ends a pause", "0|A|pause|for=1; 2|A|pause|for=9; 3|A|crash", "0-1 2-3 3-ever"},
		{"a second crash", "0|A|crash; 1|A|crash; 2|A|restart", "0-1 1-2"},
		{"pauses without a length", "0|A|pause; 1|A|pause|for=-1", ""},
		{"one of two heals", "0|n|partition|a=A b=B way=one; 1|n|partition|a=A b=C; 2|n|heal|a=A b=B", "0-2 1-ever"},
		{"all heal", "0|n|partition; 1|n|partition|a=A b=C; 2|n|heal; 3|n|heal", "0-2 1-2"},
		{"a heal in other words", "0|n|partition|a=A b=B; 1|n|crash; 2|n|heal|a=B b=A", "0-2 1-ever"},
	} {
		l := mustRead(t, strings.ReplaceAll(tc.text, "; ", "\n"))
		var all []Span
		for _, p := range Periods(l) {
			all = append(all, p.Span)
			if p.Open != (p.To == forever) || p.Kind != l.Events[p.Seq].Kind || p.EndSeq >= 0 && l.Events[p.EndSeq].At != p.To {
				t.Errorf("%s: %+v does not agree with its events", tc.name, p)
			}
		}
		if got := spans(all); got != tc.want {
			t.Errorf("%s: got %s, want %s", tc.name, got, tc.want)
		}
	}
}

// slowHoldEnds is HoldEnds for one actor and one lock, by comparing every event with every other.
func slowHoldEnds(events []Event) []int {
	ends := slices.Repeat([]int{nothing}, len(events))
	fit := func(begin, end Event, key string) int {
		switch {
		case end.First(key) == "", end.First(key) == begin.First(key):
			return 1
		case begin.First(key) == "":
			return 0
		}
		return -9
	}
	for i, e := range events {
		best, most := nothing, 0
		for j, b := range events[:i] {
			if n := 2*fit(b, e, "token") + fit(b, e, "hold"); b.Kind == KindBegin && ends[j] == nothing && n >= most {
				best, most = j, n
			}
		}
		if e.Kind == KindEnd && best != nothing {
			ends[best] = i
		}
	}
	for i, b := range events {
		for _, e := range events[i+1:] {
			if b.Kind == KindBegin && ends[i] == nothing && (e.Kind == KindCrash || e.Kind == KindBegin && slices.Equal(b.Fields, e.Fields)) {
				ends[i] = e.Seq
			}
		}
	}
	return ends
}

// A client also believes, in its story, exactly while one of its holds is open.
func TestHoldEndsAgreeWithASearch(t *testing.T) {
	kinds, values := []Kind{KindBegin, KindBegin, KindEnd, KindEnd, KindEnd, KindCrash}, []string{"", "1", "2"}
	for seed := range uint64(500) {
		r, l := rand.New(rand.NewPCG(seed, 0)), New(Header{})
		for i := range 30 {
			l.Add(ms(i), "A", kinds[r.IntN(len(kinds))], S("token", values[r.IntN(3)]), S("hold", values[r.IntN(3)]))
		}
		want := slowHoldEnds(l.Events)
		if got := HoldEnds(l); !slices.Equal(got, want) {
			t.Fatalf("seed %d: got %v, want %v", seed, got, want)
		}
		beliefs := ReadStory(l).Beliefs
		for i := range l.Events {
			open := func(e Event) bool { return e.Kind == KindBegin && (want[e.Seq] == nothing || want[e.Seq] > i) }
			believes := slices.ContainsFunc(beliefs, func(b Belief) bool { return b.Contains(ms(i)) })
			if holds := slices.ContainsFunc(l.Events[:i+1], open); holds != believes {
				t.Fatalf("seed %d, %d ms: holds %v, believes %v", seed, i, holds, believes)
			}
		}
	}
}

func ExamplePeriods() {
	l, _ := Read(strings.NewReader("0|A|begin|span=leader\n5|A|crash\n8|A|restart"))
	for _, p := range Periods(l) {
		fmt.Println(p.Actor, p.Kind, p.From, p.To)
	}
	// Output:
	// A begin 0s 5ms
	// A crash 5ms 8ms
}
