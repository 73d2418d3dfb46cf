package recordings

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestProcessesSideBySide(t *testing.T) {
	twice := func(header string, line func(process, n int) string) string {
		for n := range 6 {
			header += line(0, n) + line(1, n)
		}
		return header
	}
	clock := func(process, n int) string { return fmt.Sprintf("10:%02d:%02d", 10*n, 7*process) }
	for _, c := range []struct {
		name, text string
		over       time.Duration // 0 for a doubt
	}{
		{"equal uptimes", twice("", func(p, n int) string {
			return fullLine(fmt.Sprintf("[%d.000s]", 600*(n+1)), n, 1+p)
		}), 2 * time.Hour},
		{"only dates", twice("", func(p, n int) string { return fullLine("2026-03-02 "+clock(p, n), n, 1+p) }), 0},
		{"process ids of a service", twice("", func(p, n int) string {
			return fmt.Sprintf("Mar  2 %s db zk[%d]:%s2000ms\n", clock(p, n), 7+p, paused)
		}), 0},
		{"a column of pods", twice(hour+"end,pod,pause_ms\n", func(p, n int) string {
			return fmt.Sprintf("2026-03-02 %s,web-%d,%d\n", clock(p, n), p, 1+n)
		}), 2 * time.Hour},
		{"one pod after another", twice(hour+"end,pod,pause_ms\n", func(p, n int) string {
			return fmt.Sprintf("2026-03-02 %s,web-%d,%d\n", clock(p, n), n/3, 1+n)
		}), time.Hour},
	} {
		s, err := LoadPauses("a", holding(strings.ReplaceAll(c.text, "Full", "Young")), 0)
		if err != nil || (s.Doubt != "") != (c.over == 0) || c.over > 0 && s.Over.Round(time.Minute) != c.over {
			t.Errorf("%s: got %v, %q, %v; want %v", c.name, s.Over, s.Doubt, err, c.over)
		}
	}
}

// Wherever a line of JSON is cut, its stall is an omission, and the lines around it keep their own lengths.
func TestCutJSONIsAnOmission(t *testing.T) {
	const (
		calm  = `{"level":"info","ts":"2026-03-02T09:00:00Z","caller":"mvcc/hash.go:1","msg":"stored","took":"3ms"}`
		stall = `{"level":"warn","ts":"2026-03-02T10:00:00Z","caller":"wal/wal.go:1",` +
			`"msg":"slow fdatasync","took":"20s"}`
	)
	docker := func(text string) string { return fmt.Sprintf(`{"log":%q,"stream":"stderr"}`, text+"\n") }
	for _, wrap := range []func(string) string{strings.Clone, docker} {
		for end := 1; end < len(wrap(stall)); end++ {
			cut := wrap(stall)[:end]
			s, err := LoadOutages("a", holding(wrap(calm)+"\n"+cut+"\n"+wrap(calm)+"\n"), time.Hour)
			if err != nil || len(s.Omitted) != 1 || len(s.Stops) > 0 && s.Stops[0].Most != 20*time.Second {
				t.Fatalf("%s: got %v, %v, %v", cut, s.Stops, s.Omitted, err)
			}
		}
	}
}

func TestHoleBetweenDatedSafepoints(t *testing.T) {
	var log strings.Builder
	for _, minute := range []int{0, 1, 2, 3, 4, 5, 7} {
		log.WriteString(stopLine(fmt.Sprintf("[2026-03-02T10:%02d:00.000+0000]", minute), 59*sec, sec))
	}
	if s, err := LoadPauses("a", holding(log.String()), 0); err != nil || len(s.Omitted) != 1 {
		t.Errorf("got %v, %v; want one omission", s.Omitted, err)
	}
}

// Each pause replaces its announcement, also where a chunk of entries ends.
func TestLongLogKeepsEveryPause(t *testing.T) {
	const count = 20_000
	var log strings.Builder
	for n := range count {
		fmt.Fprintf(&log, "[%d.000s][gc,start] GC(%d) Pause Full\n", n+1, n)
		log.WriteString(fullLine(fmt.Sprintf("[%d.500s]", n+1), n, 500))
	}
	if s, err := LoadPauses("a", holding(log.String()), 0); err != nil || len(s.Stops) != count || s.Omitted != nil {
		t.Errorf("got %d pauses, %v, %v", len(s.Stops), s.Omitted, err)
	}
}
