package steps_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/steps"
	"fence/fencekit/trace"
)

func of(text string) *steps.Diagram {
	l, err := trace.Read(strings.NewReader(text))
	if err != nil {
		panic(err)
	}
	return steps.Of(l)
}

func ExampleOf() {
	fmt.Print(of(`0 | A | send | msg=m1 to=B type=request
5 | B | recv | msg=m1 from=A
5 | B | begin | span=section
5 | B | send | msg=m2 to=A type=reply
7 | A | crash |
10 | B | drop | msg=m2 to=A reason=down
`))
	// Output:
	//  1  A: sends request to B
	//  2  B: gets request from A; enters; sends reply to A (down by then)
	//  3  A: crashes
}

const explained = `0 | A | say | turn=start
0 | A | say | state=leader
0 | A | send | msg=m1 to=B type=beat
0 | A | say | msg=m1 words=""
5 | B | recv | msg=m1 from=A
9 | A | timer | name=beat
9 | A | send | msg=m2 to=B type=beat
9 | A | say | msg=m2 words=""
14 | B | recv | msg=m2 from=A
14 | B | send | msg=m3 to=B type=note
14 | B | recv | msg=m3 from=B
14 | B | say | text="trusts A"
15 | A | pause | for=10
16 | B | recv | msg=m2 from=A copy=1
25 | A | timer | name=beat
25 | A | say | text=wakes
`

func TestOnlyWhatShowsSomethingIsAStep(t *testing.T) {
	d := of(explained)
	if want := " 1  A: sends beat to B\n 2  B: gets beat from A; trusts A\n 3  A: pauses for 10ms\n 4  A: wakes\n"; d.String() != want {
		t.Errorf("got\n%swant\n%s", d, want)
	}
	want := []steps.State{{Words: "leader", From: steps.None, To: 2}, {Words: "paused", From: 2, To: 3, Stopped: true},
		{Words: "leader", From: 3, To: steps.None}}
	if !slices.Equal(d.States, want) {
		t.Errorf("states %+v, want %+v", d.States, want)
	}
	if d.StepOf(0) != steps.None || d.StepOf(6) != 1 { // events are counted without words
		t.Errorf("the first send is of step %d, and B's note of step %d", d.StepOf(0), d.StepOf(6))
	}
}

func TestACutLeavesMessagesInFlight(t *testing.T) {
	d := of(explained)
	d.Stressed = 2
	if d.Cut(1); d.String() != " 1  A: sends beat to B (in flight)\n" || len(d.States) != 1 || d.States[0].To != steps.None ||
		d.Stressed != steps.None {
		t.Errorf("got %+v", *d)
	}
}

func TestAMessageToSeveralHasAnArrowToEach(t *testing.T) {
	d := of("0 | A | send | msg=m to=B,C\n1 | C | recv | msg=m\n2 | C | recv | msg=m\n3 | B | recv | msg=m\n")
	if want := " 1  A: sends m to B, C\n 2  C: gets m from A\n 3  C: gets m again from A\n 4  B: gets m from A\n"; d.String() != want {
		t.Errorf("got\n%swant\n%s", d, want)
	}
}
