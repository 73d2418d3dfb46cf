package trace

import (
	"slices"
	"strings"
	"testing"
)

func TestOutcomes(t *testing.T) {
	log, err := Read(strings.NewReader(`0 | svc | grant | lock=L to=A token=5 until=100
100 | svc | expire  | lock=L token=5
110 | svc | grant   | lock=L to=B token=6 until=200
120 | db  | applied | obj=x by=B token=6
125 | db  | refused | obj=x by=A token=5
130 | db  | applied | obj=x by=A token=5
140 | db  | applied | obj=x by=A token=5
200 | svc | expire  | lock=L token=6
210 | svc | grant   | lock=L to=C token=5 until=300
220 | db  | applied | obj=x by=C token=5
300 | svc | expire  | lock=L token=5
310 | svc | grant   | lock=L to=D token=4 until=400
320 | db  | applied | obj=x by=D token=4
330 | db  | applied | obj=y by=A token=5
335 | db  | refused | obj=y by=D token=4
340 | db  | read    | obj=z by=D
350 | db  | applied | obj=z by=E
360 | db  | applied | obj=z by=D token=4
370 | db  | applied | obj=z by=C token=5
`))
	if err != nil {
		t.Fatal(err)
	}
	outcomes := func(writes []JudgedWrite) (all []Outcome) {
		for _, w := range writes {
			all = append(all, w.Outcome())
		}
		return all
	}
	story := ReadStory(log)
	want := []Outcome{InTime, LateRefused, Destroyed, Unlocked, SameToken, Destroyed, Unlocked, GoodRefused, Unlocked,
		LostUpdate, NewerOverwritten}
	if got := outcomes(story.Writes()); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	for i, w := range story.Writes() {
		if got, want := w.Victim(), map[int]string{2: "B", 10: "D"}[i]; got != want {
			t.Errorf("write %d: the victim is %q, want %q", i, got, want)
		}
	}
	want = []Outcome{GoodAborted, LateRefused, Unlocked, LateAborted, SameToken}
	isSent := func(w *JudgedWrite) bool { return w.By != "B" && w.At.Milliseconds() != 140 }
	if got := outcomes(story.WritesIf(isSent))[:5]; !slices.Equal(got, want) {
		t.Errorf("with aborts: got %v, want %v", got, want)
	}
}
