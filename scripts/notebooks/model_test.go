package notebooks

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/study"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

const (
	ownModel    = "00-your-model"
	modelTrials = 100_000
	// The two programs draw different random numbers. If they have the same model, the chance that any of the 14
	// random estimates differs by more than four standard errors is about one in a thousand.
	maxStandardErrors = 4
)

// modelProgram surrounds the model cells with what the kernel would import, and prints the notebook's own summaries.
const modelProgram = `package main

import (
	"cmp"
	"os"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/fencekit/study"
)

%s

func main() {
	const n = %d
	t := study.Concat("posture=unprotected,fencing,check", rates(trials(n, unprotected, 0)),
		rates(trials(n, fencing, 0)), rates(trials(n, check, 0, 0.5, 1, 1.5, 2, 2.5)))
	nb.Check(t.Frame().WriteCSV(os.Stdout))
}
`

// runModel runs the source of the model cells, and returns a row for each posture and margin.
func runModel(t *testing.T, source string) study.Table {
	t.Helper()
	path := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(path, fmt.Appendf(nil, modelProgram, source, modelTrials), 0o666); err != nil {
		t.Fatal(err)
	}
	var stderr strings.Builder
	cmd := testenv.Go("run", path)
	cmd.Stderr = &stderr
	csv, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %s", err, &stderr)
	}
	return study.From(frame.Must(frame.ReadCSV(bytes.NewReader(csv))), "posture", "margin")
}

// sweepArguments returns the arguments of the notebook's call of study.Sweep, except for the postures and trials.
func sweepArguments(t *testing.T, n *Notebook) (args []string) {
	t.Helper()
	call := regexp.MustCompile(`(?s)study\.Sweep\((.*?")\)`)
	at := slices.IndexFunc(n.Cells, func(c Cell) bool { return isCode(c) && call.MatchString(c.Source) })
	if at < 0 {
		t.Fatalf("%s does not call study.Sweep", ownModel)
	}
	argument := regexp.MustCompile(`"((.*?)=.*?)"`)
	for _, m := range argument.FindAllStringSubmatch(call.FindString(n.Cells[at].Source), -1) {
		if m[2] != "postures" && m[2] != "trials" {
			args = append(args, m[1])
		}
	}
	return args
}

type estimate struct{ value, standardError float64 }

// valueOf returns a number of a table that has one row.
func valueOf(row study.Table, column string) float64 {
	return frame.Must(frame.Cell[float64](frame.Must(frame.Convert[float64](row.Frame(), column)), column, 0))
}

// estimateOf derives the standard error from the width of the 95 % interval.
func estimateOf(row study.Table, column string) estimate {
	width := valueOf(row, column+"_high") - valueOf(row, column+"_low")
	return estimate{valueOf(row, column), width / (2 * 1.96)}
}

// stoppedPercent returns the share of writes that a sweep's posture aborts or refuses.
func stoppedPercent(row study.Table, posture string) estimate {
	if posture != "fencing" {
		return estimateOf(row, "abort_pct")
	}
	refused := estimateOf(row, "refused_per_trial")
	scale := 100 * modelTrials / valueOf(row, "sent")
	return estimate{scale * refused.value, scale * refused.standardError}
}

// disagreements describes the estimates of the model that chance cannot reconcile with those of the sweep.
func disagreements(model, sweep study.Table) (found []string) {
	for _, setting := range []string{"unprotected 0s", "fencing 0s", "check 0s", "check 500ms", "check 1s",
		"check 1500ms", "check 2s", "check 2500ms"} {
		posture, margin, _ := strings.Cut(setting, " ")
		ours := model.Where("posture", posture).Where("margin", margin)
		theirs := sweep.Where("posture", posture).Where("margin", margin)
		compare := func(measure string, a, b estimate) {
			limit := maxStandardErrors * math.Hypot(a.standardError, b.standardError)
			if !(math.Abs(a.value-b.value) <= limit) { // also true for NaN
				found = append(found, fmt.Sprintf("%s: %s is %.5g in the notebook and %.5g in the sweep; limit ±%.2g",
					setting, measure, a.value, b.value, limit))
			}
		}
		const damage = "work_destroyed_per_trial"
		compare(damage, estimateOf(ours, damage), estimateOf(theirs, damage))
		compare("writes_stopped_pct", estimateOf(ours, "writes_stopped_pct"), stoppedPercent(theirs, posture))
	}
	return found
}

func TestTheReadersModelAgreesWithSweep(t *testing.T) {
	testenv.Slow(t)
	n := mustRead(t, ownModel)
	cells := sliceutil.Where(n.Cells, isModel)
	source := strings.Join(sliceutil.Map(cells, func(c Cell) string { return c.Source }), "\n\n")
	sweep := study.Sweep(append(sweepArguments(t, n), "postures=unprotected,check,fencing",
		fmt.Sprint("trials=", modelTrials))...)
	for _, found := range disagreements(runModel(t, source), sweep) {
		t.Error(found)
	}

	t.Run("a gap that is a fifth too long is noticed", func(t *testing.T) {
		if found := disagreements(runModel(t, strings.Replace(source, "0.025", "0.03", 1)), sweep); found == nil {
			t.Error("the changed model still agrees")
		}
	})
}
