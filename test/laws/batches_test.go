package laws

import (
	"math"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/study"
	"fence/internal/testenv"
)

// This is the manual's recipe for a job array: each task is a process with its own seeds and its own file.
func TestBatchesOfSeparateProcessesMatchOneSweep(t *testing.T) {
	testenv.Slow(t)
	const tasks = 4
	fence := build(t)
	for _, c := range []struct {
		command, count string
		size           int
		by, columns    []string
	}{
		{"grid --vary margin=0s,1s --postures unprotected,check", "--trials", 2000, []string{"margin", "posture"},
			[]string{"abort_pct", "work_destroyed_per_trial", "work_destroyed_ratio"}},
		{"costs locks --algorithms plain --set renew=500ms --set lead=30s --set lease=2s --set lease=3s " +
			"--set write-every=250ms --set pause-every=exp(4s) --set pause=exp(2s) --set crash-every=exp(10s)",
			"--runs", 40, []string{"lease"},
			[]string{"takeover_s", "lost_per_hour", "lost_per_hour_ratio", "unlocked_applied_per_million"}},
	} {
		run := func(size, seed int) study.Table {
			path := filepath.Join(t.TempDir(), "part.csv")
			args := append(strings.Fields(c.command), c.count, strconv.Itoa(size))
			args = append(args, "--seed", "first:"+strconv.Itoa(seed), "-o", path)
			if out, err := exec.Command(string(fence), args...).CombinedOutput(); err != nil {
				t.Fatalf("fence %v: %v\n%s", args, err, out)
			}
			return study.Read(path)
		}
		var parts []study.Table
		for task := range tasks {
			parts = append(parts, run(c.size, 1+c.size*task))
		}
		pooled := study.Concat("", parts...).GroupBy(c.by...).Mean(c.columns...)
		checkSameResults(t, c.columns, pooled.Frame(), run(tasks*c.size, 1).Select(c.columns...).Frame())
	}
}

// checkSameResults allows the limits to differ by a fifth of the interval, and the estimates by a hundredth: pooling
// weights a share of writes by the trials.
func checkSameResults(t *testing.T, columns []string, pooled, whole frame.Frame) {
	t.Helper()
	if pooled.Rows() != whole.Rows() {
		t.Fatalf("the batches give %d rows, and one sweep %d", pooled.Rows(), whole.Rows())
	}
	for _, column := range columns {
		for row := range whole.Rows() {
			got, want := pooled.Limits(column, row), whole.Limits(column, row)
			width, limits := want.High-want.Low, max(math.Abs(got.Low-want.Low), math.Abs(got.High-want.High))
			if !(math.Abs(got.Estimate-want.Estimate) <= width/100 && limits <= width/5) {
				t.Errorf("%s in row %d: the batches give %.6g, and one sweep %.6g", column, row+1, got, want)
			}
		}
	}
}
