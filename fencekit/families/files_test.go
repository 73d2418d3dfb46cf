package families_test

import (
	"io"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/locks"
	"fence/fencekit/mutex"
	"fence/fencekit/protocol"
)

// The file exists only for the reader, so any other reading fails.
func TestASweepReadsEachFileOnce(t *testing.T) {
	const text = "# recorded: 10m\nlong_s,short_ms\n40,3\n90,7\n55,2\n"
	const long, short = "file(only.csv,long_s)", "file(only.csv,short_ms)"
	for _, c := range []struct {
		family    *protocol.Family
		algorithm string
		knobs     map[string]string
	}{
		{&locks.Family, "etcd", map[string]string{"pause": long, "P2.pause": short + "*2", "outage": long}},
		{&locks.Family, "etcd", map[string]string{"lead": "2m", "P1.pause": long, "crash-every": long, "delay": short}},
		{&mutex.Family, "token-ring", map[string]string{"delay": short}},
		{&election.Family, "bully", map[string]string{"delay": short}},
	} {
		opened := 0
		reader := protocol.NewFileReader(func(string) (io.ReadCloser, error) {
			opened++
			return io.NopCloser(strings.NewReader(text)), nil
		})
		settings := []protocol.Setting{{N: 2, Knobs: c.knobs}, {N: 3, Knobs: c.knobs}}
		reader.Read(settings)
		names, _ := reader.Read(settings)
		o := protocol.CostOptions{Algorithms: []string{c.algorithm}, Settings: settings, Runs: 2, Judged: true}
		if _, err := c.family.Costs(t.Context(), o); err != nil {
			t.Errorf("%v: %v", c.knobs, err)
		}
		if _, err := c.family.Run(t.Context(), c.algorithm, settings[0]); err != nil {
			t.Errorf("%v: %v", c.knobs, err)
		}
		if opened != 1 || !slices.Equal(names, []string{"only.csv"}) {
			t.Errorf("%v: opened %q %d times", c.knobs, names, opened)
		}
	}
}

func TestAChangedRecordingTakesItsTimesWithIt(t *testing.T) {
	const anywhere = "uniform(0.0,1.0)"
	for _, c := range []struct {
		logged, changes map[string]string
		knob, want      string
	}{
		{map[string]string{"pause": "0s", "pause-at": anywhere}, map[string]string{"pause": "file(a)"}, "pause-at", ""},
		{map[string]string{"pause-at": anywhere}, map[string]string{"P1.pause": "file(a)"}, "pause-at", ""},
		{map[string]string{"pause": "0s", "pause-at": "1s"}, map[string]string{"pause": "file(a)"}, "pause-at", "1s"},
		{map[string]string{"pause": "file(a)", "pause-at": "recorded"}, map[string]string{"pause": "2s"}, "pause-at", ""},
		{map[string]string{"pause": "file(a)", "pause-at": anywhere}, map[string]string{"pause": "file(b)"},
			"pause-at", anywhere},
		{map[string]string{"outages": "0"}, map[string]string{"outage": "file(a)"}, "outages", ""},
		{map[string]string{"outages": "0"}, map[string]string{"outage": "file(a)", "outages": "2"}, "outages", "2"},
	} {
		s := locks.Family.Override(protocol.Setting{Knobs: c.logged}, c.changes)
		if got := s.Knobs[c.knob]; got != c.want {
			t.Errorf("%v with %v: %s is %q, want %q", c.logged, c.changes, c.knob, got, c.want)
		}
	}
}
