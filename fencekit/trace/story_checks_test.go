package trace

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestAFailedCheckEndsABelief(t *testing.T) {
	const events = `0 | svc | grant | to=a lock=L token=1 until=50
		0 | a | begin | lock=L
		40 | a | check | id=1
		40 | a | abort | id=1
		45 | a | abort | id=2
		55 | svc | grant | to=b lock=L token=2 until=200
		55 | b | begin | lock=L
		70 | a | check | id=3
		75 | a | send | id=3
		80 | a | end | lock=L
		90 | b | end | lock=L`
	read := func(text string) *Story {
		l, err := Read(strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		s := ReadStory(l)
		s.EndAtFailedChecks()
		return s
	}
	s := read(events)
	var got []string
	for _, b := range s.Beliefs {
		got = append(got, fmt.Sprint(b.Actor, b.Span, b.Bare, b.Seq, b.EndSeq))
	}
	want := []string{"a{0s 40ms} [] 1 3", "b{55ms 90ms} [] 6 10", "a{70ms 80ms} [{70ms 80ms}] 7 9"}
	if !slices.Equal(got, want) {
		t.Errorf("got the beliefs %q, want %q", got, want)
	}
	if want := []Span{{70 * time.Millisecond, 80 * time.Millisecond}}; !slices.Equal(s.Races, want) {
		t.Errorf("got the races %v, want %v", s.Races, want)
	}
	for name, text := range map[string]string{
		"two locks":               events + "\n95 | svc | grant | to=a lock=M token=1 until=99",
		"a write without a send":  events + "\n95 | S | applied | by=a id=9 token=1",
		"aborts of a transaction": strings.ReplaceAll(events, "abort | id=", "abort | reason="),
	} {
		if s := read(text); len(s.Beliefs) != 2 || s.Beliefs[0].To != 80*time.Millisecond {
			t.Errorf("%s: got the beliefs %v, want both unchanged", name, s.Beliefs)
		}
	}
}
