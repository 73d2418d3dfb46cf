package overwrite

import (
	"strings"
	"testing"

	"fence/fencekit/trace"
)

func TestJudge(t *testing.T) {
	log, err := trace.Read(strings.NewReader(`0 | svc | grant | lock=L to=A token=5 until=100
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
`))
	if err != nil {
		t.Fatal(err)
	}
	story := trace.ReadStory(log)
	a := story.Arrivals
	want := []Verdict{
		{},
		{Over: &a[0], OverLease: 1, IsNewer: true},
		{Over: &a[0], OverLease: 1, IsNewer: true, Victim: "B"},
		{}, // over its own value
		{Over: &a[3], OverLease: 0, SameToken: true},
		{Over: &a[4], OverLease: 2, HigherToken: true},
		{}, // of another object
	}
	for i, got := range Judge(story) {
		if got != want[i] {
			t.Errorf("write %d: got %+v, want %+v", i, got, want[i])
		}
	}
}
