package leasereport

import (
	"testing"

	"fence/fencekit/frame"
	"fence/report/views"
)

func TestTheCostOfTheLastCorruption(t *testing.T) {
	dial := func(aborted, destroyed []int64) string {
		f, err := frame.New(frame.Floats("margin_ms", []float64{0, 250, 500, 1000}), frame.Ints("aborted", aborted),
			frame.Ints("work_destroyed", destroyed))
		if err != nil {
			t.Fatal(err)
		}
		return describeCosts(views.Of(f))
	}
	for _, c := range []struct {
		aborted, destroyed []int64
		want               string
	}{
		{[]int64{10, 20, 50, 2000}, []int64{9, 9, 4, 4},
			"So the wider margin prevented 5 destructive writes, at a cost of 1,990 extra aborts."},
		{[]int64{10, 20, 50, 90}, []int64{1, 1, 1, 1},
			"The wider margin cost 80 extra aborts, and prevented no damage."},
	} {
		if got := dial(c.aborted, c.destroyed); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestNoSentenceSaysNoneOfNone(t *testing.T) {
	f, err := frame.New(frame.Ints("unlocked_applied", []int64{0, 1, 7}),
		frame.Ints("work_destroyed", []int64{0, 0, 2}))
	if err != nil {
		t.Fatal(err)
	}
	for row, want := range []string{"the store applied no unlocked write.",
		"the store applied 1 unlocked write, and none of them destroyed newer work.",
		"the store applied 7 unlocked writes, and 2 of them destroyed newer work."} {
		if got := describeDamage(views.Of(f), row); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
