package recordings

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
)

// labelled returns a table of twelve pauses, ten seconds apart, that have the labels in turn.
func labelled(heading string, labels ...string) string {
	text := "start_ms," + heading + ",pause_ms\n"
	for i := range 12 {
		text += fmt.Sprintf("%d,%s,%d\n", 10_000*i+1, labels[i%len(labels)], 200+i)
	}
	return text
}

func TestAColumnThatMayNameHostsMustBeExplained(t *testing.T) {
	inTurn := append(strings.Fields(strings.Repeat("a ", 6)), strings.Fields(strings.Repeat("b ", 6))...)
	for _, c := range []struct {
		text  string
		hours int // of running time; 0 if the table is refused
	}{
		{hour + labelled("worker", "w0", "w1", "w2"), 0},
		{hour + labelled("vm", "castor", "pollux"), 0},
		{hour + labelled("member", "10.0.0.1", "10.0.0.2"), 0},
		{hour + labelled("broker", "1", "2", "3"), 0},
		{hour + labelled("name", "gc-worker-1", "gc-worker-2"), 0},
		{hour + "# host column: worker\n" + labelled("worker", "w0", "w1", "w2"), 3},
		{hour + "# host column: id\n" + labelled("ID", "101", "205"), 2},
		{hour + "# host column: none\n" + labelled("worker", "w0", "w1"), 1},
		{hour + "# host column: none\n" + labelled("host", "w0", "w1"), 1},
		{hour + "# host column: wroker\n" + labelled("worker", "w0", "w1"), 0},
		{hour + labelled("worker", "w0", "w1") + "# host column: worker\n", 0},
		{hour + labelled("host", "a", "b"), 2},
		{hour + labelled("worker", inTurn...), 1},
		{hour + labelled("what", "young", "full"), 1},
		{hour + labelled("what", "gen0", "gen1"), 1},
		{hour + labelled("name", "G1 Evacuation Pause", "System.gc()", "Deoptimize"), 1},
		{hour + labelled("cause", "backup", "deploy"), 1},
		{hour + labelled("thread", "t1", "t2"), 1},
		{hour + labelled("used", "512MB", "256MB"), 1},
		{hour + labelled("forced", "0", "1"), 1},
		{hour + labelled("freed", "17", "40"), 1},
	} {
		drawn, err := Load("a", holding(c.text), 0)
		_, stopsErr := LoadPauses("a", holding(c.text), 0)
		isRefused := c.hours == 0
		running := time.Duration(c.hours) * time.Hour
		if drawn.Recorded != running || (err != nil) != isRefused || (stopsErr != nil) != isRefused {
			t.Errorf("%.90q: got %v, %v and %v", c.text, drawn.Recorded, err, stopsErr)
		}
	}
}

func TestWithoutALengthOnlyAdjacentPausesDependOnTheHosts(t *testing.T) {
	apart := labelled("worker", "w0", "w1")
	if _, err := Load("a", holding(apart), 0); err != nil {
		t.Error(err)
	}
	if _, err := Load("a", holding(apart+"100,w1,300\n"), 0); err == nil {
		t.Error("the pauses of two workers count as one")
	}
	if _, err := LoadOutages("a", holding(hour+apart), 0); err != nil {
		t.Error(err)
	}
}

func TestATableStatesTheTimeOfEachHost(t *testing.T) {
	const stated = "# recorded for host b:80: 2h\n# recorded for host idle: 4h\n"
	rows := labelled("host", "a", "b:80", "a")
	s, err := Load("a", holding(hour+stated+rows), 0)
	want := []dist.HostPart{{Count: 4, Recorded: 2 * time.Hour}, {Recorded: 4 * time.Hour},
		{Count: 8, Recorded: time.Hour}}
	if err != nil || !reflect.DeepEqual(s.ByHost, want) {
		t.Errorf("got %v, %v; want %v", s.ByHost, err, want)
	}
	if stops, err := LoadPauses("a", holding(hour+stated+rows), 0); err != nil || len(stops.Processes) != 3 {
		t.Errorf("got %s", described(stops, err))
	}
	for _, text := range []string{stated + rows, hour + stated + stated + rows, stated + "pause_s\n1\n",
		"# recorded for host a: long\n" + rows} {
		if _, err := Load("a", holding(text), 0); err == nil {
			t.Errorf("%.90q: got no error", text)
		}
	}
}

// Alone, the rows of host b would not show what their stamps mark, and those of host c would suggest ends.
func TestTheHostsOfATableShareTheMeaningOfItsStamps(t *testing.T) {
	const text = hour + "timestamp,host,pause_ms\n" +
		"2026-01-01T00:00:01.001Z,a,100\n2026-01-01T00:00:02.001Z,a,5000\n" +
		"2026-01-01T00:01:01.001Z,a,100\n2026-01-01T00:01:02.001Z,a,5000\n" +
		"2026-01-01T00:00:10.001Z,b,100\n2026-01-01T00:01:20.001Z,b,100\n" +
		"2026-01-01T00:00:30.001Z,c,5000\n2026-01-01T00:00:31.001Z,c,100\n"
	all, err := LoadPauses("a", holding(text), 0)
	if err != nil {
		t.Fatal(err)
	}
	var counts []int
	for _, p := range all.Processes {
		counts = append(counts, len(p.Stops))
	}
	if want := []int{4, 2, 1}; !reflect.DeepEqual(counts, want) {
		t.Errorf("the hosts have %v pauses, want %v", counts, want)
	}
	if n := strings.Count(strings.Join(all.Remarks, "\n"), "the timestamps are read as"); n != 1 {
		t.Errorf("got %d remarks on the timestamps, want 1: %q", n, all.Remarks)
	}
}
