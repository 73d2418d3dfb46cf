package recordings

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/internal/sliceutil"
)

const usingZGC = "[0.010s][info][gc] Using The Z Garbage Collector\n"

// stoppedRuns returns the lengths of the runs of milliseconds in which a process was stopped.
func stoppedRuns(isStopped []bool) (runs []time.Duration) {
	for ms, stopped := range isStopped {
		if stopped && !isStopped[ms-1] {
			runs = append(runs, 0)
		}
		if stopped {
			runs[len(runs)-1] += time.Millisecond
		}
	}
	return runs
}

func TestStalledThreadsCountAsTheirUnion(t *testing.T) {
	const length = 100_000 // ms
	for seed := range uint64(5) {
		r := rand.New(rand.NewPCG(seed, 2))
		isStopped := make([]bool, length)
		var stalls [][2]int // the end and the length
		for at := 10_000; at < length; at += 10_000 {
			for range 1 + r.IntN(200) {
				from, to := at-5-r.IntN(4000), at+5+r.IntN(20)
				stalls = append(stalls, [2]int{to, to - from})
				copy(isStopped[from:], slices.Repeat([]bool{true}, to-from))
			}
		}
		slices.SortFunc(stalls, func(a, b [2]int) int { return a[0] - b[0] })
		want := stoppedRuns(isStopped)
		running := length*time.Millisecond - sliceutil.Sum(want)

		log := usingZGC
		starts := fmt.Sprintf("# recorded: %v\nstart_ms,pause_ms\n", running)
		ends := strings.Replace(starts, "start", "end", 1)
		for i, s := range stalls {
			log += fmt.Sprintf("[%.3fs][info][gc] Allocation Stall (t%d) %d.000ms\n", float64(s[0])/1000, i, s[1])
			starts += fmt.Sprintf("%d,%d\n", s[0]-s[1], s[1])
			ends += fmt.Sprintf("%d,%d\n", s[0], s[1])
		}
		log += "[100.000s][info][gc,heap,exit] Heap\n"

		for format, text := range map[string]string{"log": log, "starts": starts, "ends": ends} {
			drawn, err := Load("a", holding(text), 0)
			if err != nil || !slices.Equal(drawn.Durations, want) || drawn.Recorded != running {
				t.Errorf("seed %d, %s: got %v, %v; want %v in %v", seed, format, drawn.Recording, err, want, running)
			}
			stops, err := LoadPauses("a", holding(text), 0)
			got := sliceutil.Map(stops.Stops, func(s Stop) time.Duration { return s.Least })
			if err != nil || !slices.Equal(got, want) || stops.Over != length*time.Millisecond {
				t.Errorf("seed %d, %s: got %s, want %v", seed, format, described(stops, err), want)
			}
		}
	}
}

func TestRoundedStampsSwallowNoPause(t *testing.T) {
	for _, c := range []struct {
		layout string
		step   time.Duration
	}{
		{"2006-01-02T15:04:05.000Z", time.Millisecond},
		{"2006-01-02T15:04:05Z", time.Second},
		{"2006-01-02T15:04:05.000Z", time.Second},
		{"2006-01-02T15:04:05Z", time.Minute},
	} {
		for _, side := range []string{"start", "end"} {
			r := rand.New(rand.NewPCG(uint64(c.step), 3))
			at := time.Date(2026, 3, 2, 10, 0, 0, 0, time.UTC)
			var rows []string
			var want []time.Duration
			for range 500 {
				at = at.Add(time.Duration(r.Int64N(int64(c.step) / 10)))
				length := time.Duration(1 + r.Int64N(int64(3*c.step)>>r.IntN(8)))
				stamp := at
				at = at.Add(length)
				if side == "end" {
					stamp = at
				}
				rows = append(rows, fmt.Sprintf("%s,%d", stamp.Truncate(c.step).Format(c.layout), length))
				want = append(want, length)
			}
			r.Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
			got, err := Load("a", holding(side+",pause_ns\n"+strings.Join(rows, "\n")), 0)
			slices.Sort(want)
			if err != nil || !slices.Equal(slices.Sorted(slices.Values(got.Durations)), want) {
				t.Errorf("%v, %s: got %d of %d pauses, %v", c, side, len(got.Durations), len(want), err)
			}
		}
	}
}

func TestWhatOverlaps(t *testing.T) {
	const shipped = "2026-03-02T10:00:00.000000001Z stdout F "
	const stalled = "Allocation Stall (main) 3000.000ms\n"
	check(t, LoadPauses, []stopCase{
		{"safepoints within a stall", stopLine("[2.000s]", sec, sec) + stopLine("[7.000s]", 4*sec, sec) +
			"[9.000s] Allocation Stall (main) 4000.000ms\n" + stopLine("[20.000s]", 12*sec, sec),
			"[1s@0s 4s@4s 1s@18s] over 20s", ""},
		{"stalls without stamps", stopLine("", sec, sec) + stalled + strings.Replace(stalled, "30", "40", 1) +
			stopLine("", 9*sec, sec), "[1s 1s 4s] over 12s", ""},
		{"lines shipped at once", hour + fullLine(shipped, 0, 1000) + fullLine(shipped, 1, 1000), "[1s@0s 1s@0s]", ""},
		{"two hosts", hour + "start_s,host,pause_s\n1.5,a,5\n2.5,b,4\n3.5,a,5\n", "[7s@0s 4s@", ""},
		{"threads at even steps", hour + "end_ms,pause_ms\n9001,900\n9002,900\n9003,900\n", "[902ms@0s]", ""},
	})
	check(t, LoadOutages, []stopCase{{"outages", hour + "start_s,outage_s\n1.5,5\n2.5,6\n", "[5s@0s 6s@1s]", ""}})
}

func TestALogOfZGCMustBeAbleToShowStalls(t *testing.T) {
	safepointOf := func(name string) string {
		return strings.Replace(stopLine("[2.000s]", sec, sec), `"A"`, `"`+name+`"`, 1)
	}
	const cycle = "[2.500s][info][gc] GC(0) Minor Collection (Allocation Rate) 9M(28%)->7M(22%) 0.500s\n"
	const jdk11 = "[1.000s] Entering safepoint region: ZOperation\n[2.000s] " + stoppedFor + "1.0 seconds\n"
	for text, lacksStalls := range map[string]bool{
		safepointOf("ZMarkStartYoung"): true,
		safepointOf("XMarkEnd"):        true,
		jdk11:                          true,
		"[2.000s][gc,phases] GC(0) y: Pause Mark Start 0.020ms\n": true,
		usingZGC + safepointOf("ZMarkStartYoung"):                 false,
		safepointOf("ZMarkStartYoung") + cycle:                    false,
		safepointOf("ShenandoahFinalMarkStartEvac"):               false,
		safepointOf("ZombieAll"):                                  false,
	} {
		parser := ParserFor("pause", holding(text))
		_, refusal := parser.Parse("file(a)")
		stops, err := LoadPauses("a", holding(text), 0)
		isUnbounded := len(stops.Omitted) == 1 && stops.Omitted[0].Longest == Unbounded
		if err != nil || (refusal != nil) != lacksStalls || isUnbounded != lacksStalls {
			t.Errorf("%q: got %v, %v and %v", text, refusal, stops.Omitted, err)
		}
		if _, err := parser.Parse("file(a,jvm)"); err != nil {
			t.Errorf("%q, confirmed: %v", text, err)
		}
	}
}

func TestOnlyEqualLinesAreDuplicates(t *testing.T) {
	const cycle = "[1.200s][info][gc] GC(0) Minor Collection (Allocation Rate)"
	const stalled = "[2.400s][info][gc] Allocation Stall (%s) 900.000ms\n"
	for text, want := range map[string]int{
		usingZGC + cycle + "\n" + cycle + " 9M(28%)->7M(22%) 0.000s\n":                     3,
		usingZGC + cycle + "\n" + cycle + "\n":                                             2,
		fmt.Sprintf(stalled+stalled+stalled, "a", "b", "a"):                                2,
		"[1.000s] GC(0) Pause Init Mark 0.020ms\n[1.000s] GC(0) Pause Last Mark 0.020ms\n": 2,
	} {
		j := &jvm{reading: new(reading)}
		for line := range strings.Lines(text) {
			j.line(strings.TrimSpace(line))
		}
		if got := len(j.arrange(j.reading)[0]); got != want {
			t.Errorf("%q: got %d entries, want %d", text, got, want)
		}
	}
}
