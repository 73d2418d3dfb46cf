package leasecmd_test

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/leasecmd"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/internal/testenv"
)

// rarely runs a command with rare sampling and the parameters oneLongPause.
func rarely(t *testing.T, line string) string {
	t.Helper()
	return MustRun(t, Words(line+OneLongPause+"--sampling rare")...)
}

func csvOf(t *testing.T, text string) frame.Frame {
	t.Helper()
	f, err := frame.ReadCSV(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func numberIn(t *testing.T, f frame.Frame, column string, row int) float64 {
	t.Helper()
	x, err := strconv.ParseFloat(frame.Must(f.Column(column)).Text(row), 64)
	if err != nil {
		t.Fatalf("%s, row %d: %v", column, row, err)
	}
	return x
}

func TestRareCompareAnswersAndNamesATypicalRun(t *testing.T) {
	testenv.Slow(t)
	out := rarely(t, "compare")
	Mentions(t, out, "With no protection, newer work is destroyed once in ", "e-11 [",
		"With an expiry check, this happens once in ", "e-13 [", "Fencing prevents it",
		"only if the assumed distributions",
		"10,240 trials (seeds 1 to 10240)")
	lines := strings.Split(strings.TrimSpace(out), "\n")
	command := Words(lines[len(lines)-1])[1:]
	shown := MustRun(t, command...)
	Mentions(t, shown, "a write destroys newer work in this trial. This happens", "is typical of those",
		"in 10^11 writes (95 % interval: ", "added extra faults", "work destroyed 1")
	for _, name := range []string{"lanes", "explain", "schedule"} {
		Mentions(t, rarely(t, name), "is typical of those", "1 trial (seed "+command[len(command)-1]+")")
	}
}

func TestRareTablesSayWhatTheyRestOnInEveryFormat(t *testing.T) {
	testenv.Slow(t)
	for _, line := range []string{"compare", "compare --wide", "margin", "trials",
		"grid --vary margin=0s,1s --vary gap=1ms,9ms --versus margin:0s --precision unlocked_applied:10%"} {
		formats := cli.TableFormats
		if strings.HasPrefix(line, "grid") {
			formats = leasecmd.GridForms
		}
		for _, format := range formats {
			r := Fence(Words(line + OneLongPause + "--sampling rare --trials 200 -f " + format)...)
			if r.Code != cli.ExitFine || strings.Contains(r.Out, "NaN") {
				t.Errorf("%s -f %s: exit code %d\n%s%s", line, format, r.Code, r.Out, r.Errors)
			}
			Mentions(t, strings.ReplaceAll(r.Out, "\n% ", " ")+r.Errors, "only if the assumed distributions")
		}
	}
}

func TestARoughRateHasNoEstimate(t *testing.T) {
	out := rarely(t, "compare --postures check --trials 100")
	Mentions(t, out, "newer work is destroyed at most ", "work destroyed per attempted write at most ")
	Mentions(t, rarely(t, "grid --vary margin=0s,1s --vary gap=1ms,9ms --postures check --trials 100 -f heat"),
		"no estimate in 4 rows")
}

func TestARecordingIsNoAllClear(t *testing.T) {
	for _, line := range []string{"compare", "margin", "grid --vary margin=0s,1s"} {
		out := MustRun(t, Words(line+" --sampling rare --trials 100 --lease 5s --work 2s --sources pauses "+
			"--pause file(../../../../fencekit/testdata/rare-pauses.csv) --pause-p 0.29"+EssayThink)...)
		answer, _, _ := strings.Cut(out, "\n\n")
		Mentions(t, answer, "recorded")
		Mentions(t, out, "sampling error of 1,000 recorded pauses", "Record for longer")
		if strings.Contains(answer, "once a year") {
			t.Errorf("%s: got %s", line, answer)
		}
	}
}

func TestRareMarginNamesTheFirstThatIsRarerThanYearly(t *testing.T) {
	testenv.Slow(t)
	const line = "margin --sampling rare --trials 4000 --lease 10s --work uniform(0.05,0.99) --pause-p 0.3 " +
		"--think 0s --horizon 30s --pause lognormal(100ms,0.8) --wire lognormal(20ms,0.9) " +
		"--sources pauses+delay --margins 6s,0s,4s,2s"
	f, first := csvOf(t, MustRun(t, Words(line+" -f csv")...)), math.Inf(1)
	for row := range f.Rows() {
		if numberIn(t, f, "work_destroyed_per_year_high", row) <= 1 {
			first = min(first, numberIn(t, f, "margin_ms", row))
		}
	}
	Mentions(t, MustRun(t, Words(line)...), fmt.Sprintf("A margin of %g s makes damage rarer", first/1000))
	Mentions(t, MustRun(t, Words("margin --sampling rare --trials 300")...), "may happen more than once a year")
}

func TestWeightedTrialsAddUpToTheRateOfCompare(t *testing.T) {
	testenv.Slow(t)
	trials := csvOf(t, rarely(t, "trials --postures unprotected -f csv"))
	rates := csvOf(t, rarely(t, "compare --postures unprotected -f csv"))
	destroyed, writes := 0.0, 0.0
	for row := range trials.Rows() {
		weight := numberIn(t, trials, "weight", row)
		destroyed += weight * numberIn(t, trials, "work_destroyed", row)
		writes += weight * numberIn(t, trials, "sent", row)
	}
	want := numberIn(t, rates, "work_destroyed_per_write", 0)
	if float64(trials.Rows()) != numberIn(t, rates, "trials", 0) || math.Abs(destroyed/writes/want-1) > 1e-9 {
		t.Errorf("%d trials give %g, want %g", trials.Rows(), destroyed/writes, want)
	}
	// A run with the event is not typical unless it was chosen as the example.
	for row := range trials.Rows() {
		seed := strconv.Itoa(row + 1)
		switch {
		case row == 0 && numberIn(t, trials, "both_held", 0) == 0:
			Mentions(t, rarely(t, "lanes --seed 1"), "has no unlocked write and no damage")
		case numberIn(t, trials, "work_destroyed", row) > 0 && numberIn(t, trials, "weight", row) < 1e-13:
			Mentions(t, rarely(t, "lanes --seed "+seed), "may not be typical, but seed ")
			return
		}
	}
	t.Error("no run is far rarer than a typical one")
}

func TestWhatIgnoresTheWeightsIsRefused(t *testing.T) {
	for line, want := range map[string]string{
		"trials --top work_destroyed":                                 "fence lanes --sampling rare",
		"trials -f svg":                                               "would ignore the weights",
		"grid --vary margin=0s,1s --heat work_destroyed":              "such as work_destroyed_per_year",
		"grid --vary margin=0s,1s --heat trials_unlocked_applied_pct": "trials are weighted",
		"margin --pareto -f svg":                                      "leave out --pareto",
		"failover":                                                    "fence grid --sampling rare --vary failover=",
		"sources":                                                     "fence grid --sampling rare --vary sources=",
		"margin --pareto":                                             "leave out --pareto",
		"lanes --pick worst":                                          "Leave out --pick",
		"lanes --pick destroyed":                                      "Leave out --pick",
		"compare --early-release":                                     "early release",
		"compare --end cut":                                           "leave out end",
		"lanes --work 1s --sources none":                              "impossible in the model",
	} {
		r := Fence(Words(line + " --sampling rare")...)
		if r.Code != 2 || r.Out != "" {
			t.Errorf("%s: exit code %d, output %q", line, r.Code, r.Out)
		}
		Mentions(t, r.Errors, want)
	}
	Mentions(t, Fence("compare", "--sampling", "rar").Errors, "rare")
}

func TestHeatOffersTheColumnsOfRareSampling(t *testing.T) {
	t.Chdir(t.TempDir())
	rarely(t, "compare --trials 2 -o t.csv") // a ratio needs the baseline from the .meta.json file
	table := fencekit.WithRates(frame.Must(frame.ReadFile("t.csv")), leasecmd.FiguresOf(true)...)
	got := frame.Must(fencekit.WithNormalised(table, frame.Frame{}, leasecmd.FiguresOf(true)...)).Columns()
	got = slices.DeleteFunc(got, regexp.MustCompile(`^posture$|_basis$|_seed$`).MatchString)
	if want := leasecmd.FiguresOf(true); !slices.Equal(slices.Sorted(slices.Values(got)),
		slices.Sorted(slices.Values(want))) {
		t.Errorf("a table has %v, but --heat takes %v", got, want)
	}
}

func TestAPlainGridDrawsRatesPerYear(t *testing.T) {
	const line = "grid --vary lease=2s,3s --vary margin=0s,1s --trials 20 --heat work_destroyed_per_year"
	Mentions(t, MustRun(t, Words(line)...), "work_destroyed in a year")
	f := csvOf(t, MustRun(t, Words(line+" -f csv")...))
	hourly, yearly := numberIn(t, f, "work_destroyed_per_hour", 0), numberIn(t, f, "work_destroyed_per_year", 0)
	if math.Abs(yearly/hourly/8766-1) > 1e-6 {
		t.Errorf("got %g a year and %g an hour", yearly, hourly)
	}
}

func TestFilesRecordTheSamplingAndTheTrialsThatRan(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, line := range []string{"compare", "margin --margins 0s", "grid --vary margin=0s,1s"} {
		rarely(t, line+" -o t.csv")
		var meta struct {
			Sampling string
			Trials   float64
		}
		if err := json.Unmarshal(frame.Must(os.ReadFile("t.csv.meta.json")), &meta); err != nil {
			t.Fatal(err)
		}
		ran := numberIn(t, frame.Must(frame.ReadFile("t.csv")), "trials", 0)
		if meta.Sampling != "rare" || meta.Trials != ran {
			t.Errorf("%s: got %+v, want rare sampling and %v trials", line, meta, ran)
		}
	}
	for _, line := range []string{"compare -f tex", "compare -f svg", "grid --vary margin=0s,1s -f svg", "lanes -f svg",
		"lanes --story -f svg"} {
		if out := rarely(t, line); !regexp.MustCompile(`sampling\S{1,16}rare`).MatchString(out) {
			t.Errorf("%s does not record the sampling", line)
		}
	}
}

func TestARareScheduleAndLogReplay(t *testing.T) {
	testenv.Slow(t)
	dir := t.TempDir()
	schedule, log := filepath.Join(dir, "s.json"), filepath.Join(dir, "run.log")
	rarely(t, "schedule -o "+schedule)
	Mentions(t, string(frame.Must(os.ReadFile(schedule))), `"sampling": "rare"`)
	Mentions(t, MustRun(t, "lanes", "--schedule", schedule), "of rare sampling generates it", "work destroyed 1")
	Mentions(t, MustRun(t, "explain", "--schedule", schedule), "of rare sampling, with the posture")
	Mentions(t, Fence("compare", "--schedule", schedule, "--sampling", "rare").Errors, "a replayed schedule")
	rarely(t, "lanes -o "+log)
	Mentions(t, string(frame.Must(os.ReadFile(log))), `"sampling":"rare"`)
	Mentions(t, Fence("audit", log, "-f", "json").Out, `"work_destroyed"`)
}

func TestAPlainTableWithoutEventsSuggestsRareSampling(t *testing.T) {
	testenv.Slow(t)
	const zeros = "; try --sampling rare."
	for line, want := range map[string]bool{
		"compare" + OneLongPause:                      true,
		"margin -f md --trials 150" + OneLongPause:    true,
		"grid --vary margin=0s,1s" + OneLongPause:     true,
		"compare --postures fencing" + OneLongPause:   false,
		"compare -f csv" + OneLongPause:               false,
		"compare -f json" + OneLongPause:              false,
		"compare --early-release" + OneLongPause:      false,
		"failover" + OneLongPause:                     false,
		"compare --sources none --work 1s --lease 9s": false,
		"compare": false,
		"grid --vary lease=3s,1m --vary margin=0s,1ms --work 2s": false, // no pause outlasts a minute
	} {
		out := strings.Join(strings.Fields(MustRun(t, Words(line)...)), " ")
		if strings.HasSuffix(out, zeros) != want || !want && strings.Contains(out, "rare") {
			t.Errorf("%s: got\n%s", line, out)
		}
	}
	const missed = "grid --vary margin=0s,1s --postures fencing --trials 100 --precision "
	Mentions(t, MustRun(t, Words(missed+"unlocked_applied:10%"+OneLongPause)...),
		"2 rows with rare events; try --sampling rare")
	for _, line := range []string{missed + "work_destroyed:10%" + OneLongPause, missed + "unlocked_applied:1%"} {
		if out := MustRun(t, Words(line)...); strings.Contains(out, "--sampling") {
			t.Errorf("%s: got\n%s", line, out)
		}
	}
}

func TestInterruptedRareSamplingShowsTheCompletedTrials(t *testing.T) {
	testenv.Slow(t)
	for _, line := range []string{"compare", "margin", "grid --vary margin=0s,1s"} {
		r := Interrupt(t, Words(line+OneLongPause+"--sampling rare")...)
		Mentions(t, r.Out, "interrupted after", "corrected for this.", "rates hold only if", "work destroyed")
	}
	r := Interrupt(t, Words("trials --trials 1000000 -f json"+OneLongPause+"--sampling rare")...)
	if !json.Valid([]byte(r.Out)) {
		t.Errorf("the rows are not valid JSON: %.200s", r.Out)
	}
	Mentions(t, Interrupt(t, Words("lanes"+OneLongPause+"--sampling rare")...).Errors, "nothing to show")
}

func TestAGridComparesAbortsAndRatesPerWrite(t *testing.T) {
	const line = "grid --vary lease=3s,4s --vary margin=0s,1s --postures check --versus margin:0s --trials 50 --heat "
	for _, measure := range []string{"aborted", "abort_pct", "unlocked_applied_per_million"} {
		f := csvOf(t, MustRun(t, Words(line+measure+"_ratio -f csv")...))
		got, want := numberIn(t, f, measure+"_ratio", 3), numberIn(t, f, measure, 3)/numberIn(t, f, measure, 2)
		if !(math.Abs(got/want-1) < 1e-6) {
			t.Errorf("%s_ratio is %g, want %g", measure, got, want)
		}
		Mentions(t, MustRun(t, Words(line+measure+"_diff -f heat")...), measure+"_diff, ")
	}
}
