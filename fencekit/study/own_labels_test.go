package study

import (
	"testing"

	"fence/fencekit/frame"
)

func TestOwnColumnsAreNotLabelledAsWrites(t *testing.T) {
	type row struct {
		N, Sent  int
		Aborted  bool
		AbortPct float64
	}
	groups := FromStructs([]row{{1, 2, true, 5}, {1, 3, false, 6}}, "n").GroupBy("n")
	swept := sweepWith("trials=5").GroupBy("posture")
	for _, c := range []struct {
		table      Table
		name, want string
	}{
		{groups.Mean("aborted"), "aborted", "aborted"},
		{groups.Mean("aborted"), "aborted_low", "aborted low"},
		{groups.Mean("abort_pct"), "abort_pct", "abort"},
		{savedAndRead(t, groups.Mean("sent")), "sent", "sent"},
		{groups.Summarise(frame.Sum("sent").As("refused")), "refused", "refused"},
		{swept.Summarise(frame.Sum("sent").As("sent")), "sent", "writes sent"},
		{swept.Mean("refused_per_trial"), "refused_per_trial", "writes refused per trial"},
	} {
		if got := c.table.column(c.name).Heading().Words; got != c.want {
			t.Errorf("%s has the label %q, want %q", c.name, got, c.want)
		}
	}
}
