package scene

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

func TestEachRaceCountsItsOwnClients(t *testing.T) {
	s, _ := sceneOfTimeline(t, `0 | svc | grant | to=a lock=L token=1 until=5
		0 | a | begin | lock=L
		10 | b | begin | lock=L
		20 | a | end | lock=L
		30 | a | begin | lock=L
		40 | c | begin | lock=L
		50 | a | end | lock=L
		50 | c | end | lock=L
		60 | c | begin | lock=L
		70 | b | end | lock=L
		70 | c | end | lock=L`)
	race := s.subjects[slices.IndexFunc(s.subjects, func(x *subject) bool { return x.key.text == "race" })]
	got := sliceutil.Map(race.marks, func(a anchor) string { return a.value })
	if want := []string{"two", "up to three", "two"}; !slices.Equal(got, want) || s.found.believers != 3 {
		t.Errorf("got %q and at most %d, want %q and at most 3", got, s.found.believers, want)
	}
}

func TestOnlyFencedReadsRaiseTheHighestToken(t *testing.T) {
	const events = `0 | svc | grant | to=a lock=L token=1 until=5
		1 | S | applied | by=a token=1 obj=x
		10 | svc | grant | to=b lock=L token=2 until=100
		11 | S | read | by=b token=2 obj=x
		20 | S | refused | by=a token=1 obj=x
		30 | S | applied | by=b token=2 obj=x`
	const atRead, atWrite = 11 * time.Millisecond, 30 * time.Millisecond
	for params, want := range map[string]time.Duration{
		`{"fence":"reads+writes"}`:                    atRead,
		`{"fence":"writes"}`:                          atWrite,
		`{"set":{"read":"guarded"}}`:                  atRead,
		`{"set":{"read":"plain","b.read":"guarded"}}`: atRead,
		`{"set":{"read":"guarded","b.read":"plain"}}`: atWrite,
		``: atRead,
	} {
		l, err := trace.Read(strings.NewReader(events))
		if err != nil {
			t.Fatal(err)
		}
		l.Header.Params = []byte(params)
		o, err := NewOptions(l)
		if err != nil {
			t.Fatal(err)
		}
		steps := chartOf(t, o).scene.stairs[0].steps
		if len(steps) != 2 || steps[1].at.at != want {
			t.Errorf("%s: got the steps %v, want the second at %v", params, steps, want)
		}
	}
}

func TestTheScaleHasATokenThatRaisedTheFenceBeforeTheWindow(t *testing.T) {
	l, err := trace.Read(strings.NewReader(`0 | svc | grant | to=a lock=L token=1 until=5
		1 | S | applied | by=a token=1 obj=x
		11 | S | fence-raised | by=b token=2 obj=x
		20 | S | refused | by=a token=1 obj=x`))
	if err != nil {
		t.Fatal(err)
	}
	o, err := NewOptions(l)
	if err != nil {
		t.Fatal(err)
	}
	o.From = 15 * time.Millisecond
	if steps := chartOf(t, o).scene.stairs[0].steps; len(steps) != 2 || steps[1].y <= steps[0].y {
		t.Errorf("got the steps %v, want the line to rise above token 1", steps)
	}
}

func TestTheHighestTokenEndsWhenTheStoreForgetsIt(t *testing.T) {
	const events = `0 | svc | grant | to=a lock=L token=3 until=5
		1 | S | applied | by=a token=3 obj=x
		10 | S | fence-undone | token=3 obj=x
		20 | S | applied | by=b token=2 obj=x`
	s, _ := sceneOfTimeline(t, events)
	if steps := s.stairs[0].steps; len(steps) != 3 || !steps[1].isGap || steps[2].y >= steps[0].y {
		t.Errorf("got the steps %v, want token 3, a gap, and token 2", steps)
	}
}
