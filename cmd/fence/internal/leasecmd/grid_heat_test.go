package leasecmd_test

import (
	"bytes"
	"context"
	"maps"
	"os"
	"regexp"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/internal/testenv"
)

func TestAGridIsDrawn(t *testing.T) {
	testenv.Slow(t)
	const grid = "grid --trials 3 --postures check,fencing --vary lease=2s,3s "
	const headline = "abort_pct, %: writes aborted, of those sent and aborted\n"
	for _, c := range []struct {
		args      string
		want, not []string
	}{
		{grid + "--vary gap=0s,10ms", []string{"\nlease   gap", headline,
			"\nposture check\n          gap_ms\nlease_ms ", "\nkey:   "}, nil},
		{grid + "--vary gap=0s,10ms -f heat",
			[]string{headline, "\nkey:   "}, []string{"\nlease   gap", "Brackets show"}},
		{grid + "--vary gap=0s,10ms --heat none", []string{"\nlease   gap"}, []string{"key:"}},
		{grid + "--vary gap=0s,10ms --heat sent", []string{"sent, writes: writes sent\n"}, []string{headline}},
		{grid + "--vary gap=0s,10ms --heat work_destroyed_diff_low", []string{"work_destroyed_diff_low, "}, nil},
		{grid + "--vary gap=0s,10ms --heat-log", []string{"\nkey, logarithmic:   "}, nil},
		{grid + "--vary gap=0s,10ms --ascii", []string{"@@"}, []string{"█"}},
		{grid + "--vary gap=0s,10ms -f md", []string{"\n```text\n" + headline, "\nkey:   ", "\n```\n"}, nil},
		{grid + "--vary gap=0s,10ms -f csv", []string{"lease_ms,gap_ms,posture"}, []string{"key:"}},
		{grid + "--vary gap=0s,10ms -f json", []string{`"lease_ms":2000`}, []string{"key:"}},
		{grid + "--vary gap=0s,10ms --vary writes=1,2", []string{"\nlease_ms 2000, posture check\n        writes\ngap_ms "}, nil},
		{"grid --trials 3 --sources all,drift --vary lease=2s,3s --vary drift=-200..200/200" + EssayWork,
			[]string{"\n          drift_ppm\nlease_ms ",
				"\n (ms)  (ppm)  posture "}, nil},
		{"grid --trials 3 --vary lease=2s,3s --vary work=0.1..0.3/0.1",
			[]string{"The rows differ in lease (2s, 3s) and work (0.1, 0.2, 0.3)"}, nil},
		{grid + "--vary margin=0s..4s/1s --ascii", []string{"margin (0s ... 4s, 5 values)"}, []string{"…"}},
		{grid + "--vary margin=0s..4s/1s --ascii -f heat", []string{"margin (0s ... 4s, 5 values)"}, []string{"…"}},
		{grid + "--vary wire=50us,60us --ascii" + EssayWork, []string{"50us"}, []string{"µ", "…"}},
		{grid + "--vary margin=0s..4s/1s", []string{"margin (0s … 4s, 5 values)"}, nil},
		{grid + "--vary sources=pauses,pauses+delay", []string{"sources (pauses, pauses+delay)", "\n2,000  pauses+delay  check "}, []string{"pauses,delay"}},
		{grid + "--vary rmw=false,true", []string{"\nlease_ms    false     true\n"}, nil},
		{grid + "--vary pause=uniform(1s,5s),exp(2s)" + EssayPauseP + EssayWork,
			[]string{"\npause:  1 uniform(1s,5s)  2 exp(2s)\n"}, nil},
		{"grid --trials 3 --vary lease=2s,3s", []string{"\n2,000  check "}, []string{"key:", "heat map"}},
		{grid + "--vary margin=0s..1s/250ms,3s -f heat",
			[]string{"The rows differ in lease (2s, 3s) and margin (0s … 3s, 6 values)",
				"lease_ms         0       250       500       750      1000      3000\n"}, nil},
	} {
		r := Fence(Words(c.args)...)
		for _, want := range c.want {
			if r.Code != cli.ExitFine || !strings.Contains(r.Out+Unwrapped(r.Out), want) {
				t.Errorf("%s: got exit code %d and\n%s%s\nwant it to hold %q", c.args, r.Code, r.Errors, r.Out, want)
			}
		}
		for _, not := range c.not {
			if strings.Contains(r.Out+r.Errors, not) {
				t.Errorf("%s: got\n%s%s\nwant it not to hold %q", c.args, r.Errors, r.Out, not)
			}
		}
	}
}

// A picture of a grid says which figure it maps, and over what.
func TestTitlesOfMaps(t *testing.T) {
	for args, want := range map[string]string{
		"--vary lease=2s,3s --vary margin=0s,500ms":                                             "Writes aborted (%) by margin and lease",
		"--vary lease=2s,3s --vary margin=0s,500ms --postures check":                            "Writes aborted (%) by margin and lease, with the posture check",
		"--vary rmw=false,true --vary lease=2s,3s --vary margin=0s,500ms --heat work_destroyed": "Work destroyed (total of 2 trials) by margin and lease",
		"--vary clock=wall,monotonic":                                                           "Writes aborted (%) by clock and posture",

		"--vary lease=2s,3s": "Writes aborted by lease",
	} {
		out := MustRun(t, Words("grid --trials 2 --heat abort_pct -f svg "+args)...)
		if !strings.Contains(out, "<title>"+want+"</title>") {
			t.Errorf("%s: want the title %q, got\n%.600s", args, want, out)
		}
	}
}

func TestMapsWithEmptyPanels(t *testing.T) {
	const grid = "grid --trials 5 -f svg --vary margin=0s,1s "
	for args, want := range map[string]string{
		"--vary lease=3s,5s --heat work_destroyed_diff":                 "baseline: posture unprotected",
		"--heat work_destroyed_diff":                                    "baseline: posture unprotected",
		"--vary lease=3s,5s --vary sources=none,all --heat applied_pct": "undefined: 0 of 0",
		"--vary sources=none,all --vary lease=3s,5s --heat applied_pct": "undefined: 0 of 0",
	} {
		if out := MustRun(t, Words(grid+args)...); !strings.Contains(out, ">"+want+"</text>") {
			t.Errorf("%s: want the text %q, got\n%.600s", args, want, out)
		}
	}
}

func TestAHeatMapThatCannotBe(t *testing.T) {
	t.Chdir(t.TempDir())
	before := Files(t)
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"grid --vary lease=2s,3s --heat sent", cli.ExitFine,
			"no heat map: it needs two or more parameters, but --vary names only lease"},
		{"grid --vary lease=2s,3s --vary gap=0s,1s --heat sent -f csv", cli.ExitFine,
			"no heat map: the format csv holds only the table's rows"},
		{"grid --vary lease=2s,3s --heat sent --quiet", cli.ExitFine, ""},
		{"grid --vary lease=2s,3s --heat none", cli.ExitFine, ""},
		{"grid --vary lease=2s,3s -f heat", cli.ExitBadInput, "format = heat: a heat map needs two or more parameters"},
		{"grid --vary lease=2s,3s --vary gap=0s,1s -f heat --heat none", cli.ExitBadInput,
			"heat = none: -f heat writes only the heat map, so --heat must name a column"},
		{"grid --vary lease=2s,3s --vary gap=0s,1s --heat abort_pc", cli.ExitBadInput,
			`heat = "abort_pc": unknown result column; did you mean "abort_pct"? the result columns are ` +
				`abort_pct, unlocked_applied, work_destroyed, refused, ` +
				"both_held_ms and 416 more. Run \"fence columns\" to list them all\n"},
		{"grid --vary lease=2s,3s --vary gap=0s,1s --heat posture", cli.ExitBadInput,
			`heat = "posture": this column labels the rows and is not a result; the result columns are abort_pct, `},
		{"grid --vary lease=2s,3s --vary gap=0s,1s --heat lease_ms -o x.txt", cli.ExitBadInput,
			`heat = "lease_ms": this column labels the rows`},
		{"compare -f heat", cli.ExitBadInput, `format = "heat": must be one of table, csv, json, md`},
		{"compare --heat sent", cli.ExitBadInput, "unknown flag --heat"},
		{"grid --vary lease=2s..3s", cli.ExitBadInput,
			`lease = "2s..3s": a range must be from..to/step, such as 0s..2s/250ms`},
		{"grid --vary lease=2s..3s/0s", cli.ExitBadInput, "lease = 2s..3s/0s: the step must be above 0"},
		{"grid --vary lease=2s..3s/300ms", cli.ExitBadInput, "lease = 2s..3s/300ms: " +
			"the steps reach 2.9s and miss the end of the range, 3s"},
		{"grid --vary lease=2s,3s,2s..3s/1s", cli.ExitBadInput, "lease 2s is named twice"},
		{"grid --vary lease=1ns..1s/1ns", cli.ExitBadInput, "must have at most 100000 values"},
		{"grid --vary lease=1s...3s/1s", cli.ExitBadInput,
			`lease = "1s...3s/1s": a range must be from..to/step, such as 0s..2s/250ms`},
		{"grid --vary pause-p=0...5/0.1", cli.ExitBadInput, "a range must be from..to/step"},
		{"grid --vary work=0.1..300ms/0.1", cli.ExitBadInput, "or give start, end and step all as shares of the lease"},
		{"grid --vary failover=none..lossy/1", cli.ExitBadInput,
			"failover does not accept a range: its values are none, " +
				"lossy or consensus"},
		{"grid --vary sources=pauses..steps/1", cli.ExitBadInput, "sources does not accept a range"},
		{"grid --vary leese=1s..2s/1s", cli.ExitBadInput, `did you mean "lease"`},
		{"grid --vary pause=file(../p.csv)", cli.ExitBadInput, "../p.csv: no such file"},
	} {
		r := Fence(Words(c.args + " --trials 2")...)
		if r.Code != c.code || !strings.Contains(r.Errors, c.want) || c.want == "" && r.Errors != "" {
			t.Errorf("%s: got exit code %d and %q, want %d and %q", c.args, r.Code, r.Errors, c.code, c.want)
		}
		if after := Files(t); !maps.Equal(before, after) {
			t.Errorf("%s: files were written: %v", c.args, FileNames(t))
		}
	}
}

// What an interrupt leaves of a grid is drawn, with the cells that are not there as missing ones.
//
//testenv:race
func TestAnInterruptedGridIsDrawn(t *testing.T) {
	testenv.Slow(t)
	ctx, cancel := context.WithCancel(context.Background())
	var out, errs bytes.Buffer
	const args = "grid --vary lease=2s,3s --vary gap=0s,1s --postures check -f heat --trials 30000"
	a := &cli.App{Ctx: ctx, Args: Words(args), Stdout: &out, Stderr: &errs, OnProgress: func(done, _ int) {
		if done > 61_000 { // within the third of four combinations
			cancel()
		}
	}}
	if code := a.Run(rootcmd.NewRoot); code != cli.ExitInterrupted {
		t.Errorf("exit code: got %d, want 130: %s", code, errs.String())
	}
	const cell = `  \S+ [0-9.]+`
	want := regexp.MustCompile(`\nlease_ms +0 +1000\n +2000` + cell + cell + `\n +3000` + cell +
		` +·\n\nkey: .*   · missing\n$`)
	if !want.MatchString(out.String()) || !strings.Contains(errs.String(), "not started: lease 3s, gap 1s") {
		t.Errorf("got\n%s%s\nwant a map with one cell missing", errs.String(), out.String())
	}
}

func TestAHeatMapInATextFile(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, args := range []string{"-o x.txt", "-o x.txt -f heat", "-o x -f heat"} {
		MustRun(t, Words("grid --trials 2 --vary lease=2s,3s --vary gap=0s,1s "+args)...)
		name := strings.Fields(args)[1]
		if text := Files(t)[name]; !strings.Contains(text, "\nkey:   ") {
			t.Errorf("%s: got\n%s\nwant a map", args, text)
		}
		if err := os.Remove(name); err != nil {
			t.Fatal(err)
		}
	}
	if r := Fence(Words("grid --trials 2 --vary lease=2s,3s --vary gap=0s,1s -f heat -o x.csv")...); r.Code != cli.ExitBadInput {
		t.Errorf("-f heat -o x.csv: got %v, want an error", r)
	}
}

func TestAPictureOfAGridDrawsTheMeasureOfItsScreen(t *testing.T) {
	t.Chdir(t.TempDir())
	describe := func(flags string) string {
		MustRun(t, Words("grid --vary lease=3s,5s --trials 20 -o g.svg "+flags)...)
		text, _, _ := strings.Cut(ReadFile(t, "g.svg.txt"), "Made by")
		return text
	}
	for flags, column := range map[string]string{"": "work_destroyed", "--rmw": "lost_updates",
		"--versus lease:3s": "work_destroyed_per_trial"} {
		if got, want := describe(flags), describe(flags+" --heat "+column); got != want {
			t.Errorf("%q: got\n%s\nwant\n%s", flags, got, want)
		}
	}
}
