package leasecmd_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestPlainWords(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "trace", "0 | A | begin\nsoon | A | end\n")
	for args, want := range map[string]string{
		"audit trace":                 "trace: line 2: ",
		"run mutex/nope":              `mutex has no algorithm "nope"`,
		"compare --pause gamma(1s,2)": `pause = "gamma(1s,2)": unknown distribution "gamma"; must be one of `,
		"compare --pause expo(1s)":    `pause = "expo(1s)": unknown distribution "expo"; did you mean "exp"?`,
		"compare --clock walll": `clock = "walll": unknown clock "walll"; did you mean "wall"? ` +
			`Choose one of wall,`,
		"compare --sources al":       `sources = "al": unknown source "al"; did you mean "all"? must be a list of`,
		"margin --margins 0s..1s/0s": `margins = 0s..1s/0s: `,
	} {
		if r := Fence(strings.Fields(args)...); r.Code != cli.ExitBadInput ||
			!strings.HasPrefix(r.Errors, "fence: "+want) {
			t.Errorf("%s: got %d and %q, want it to begin with %q", args, r.Code, r.Errors, want)
		}
	}
}

func TestAllWrongFlagsAreReportedAtOnce(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "p.yaml", "think: soon\n")
	r := Fence(Words("grid --params p.yaml --trials x --lease y --margin leese/3 --postures no --vary gap=1s..2s")...)
	for _, name := range []string{"think", "trials", "lease", "margin", "postures", "gap"} {
		if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, name+" = ") {
			t.Errorf("got exit code %d and %q, want an error about %s", r.Code, r.Errors, name)
		}
	}
}

func TestWorkThatIsAShareOfTheLeaseIsSaid(t *testing.T) {
	const share, work = "work takes ", " --work 'uniform(0.13,0.95)'"
	Says(t, "compare --trials 2 --lease 10s"+work, share+"1.3s to 9.5s with a lease of 10s")
	Says(t, "margin --trials 2 --lease 10s --margins 0s"+work, share+"1.3s to 9.5s with a lease of 10s")
	Says(t, "grid --trials 2 --vary lease=2s,3s --postures check"+work,
		share+"260ms to 1.9s with a lease of 2s and 390ms to 2.85s with a lease of 3s")
	for _, args := range []string{"compare --trials 2", "compare --trials 2 --lease 10s",
		"grid --trials 2 --vary lease=2s,3s --work 'uniform(0.4s,1s)'", "grid --trials 2 --vary margin=0s,1s"} {
		if r := Says(t, args); strings.Contains(r.Out, "work takes") {
			t.Errorf("%s: got\n%s", args, r.Out)
		}
	}
}

func TestPosturesThatAMarginLeavesOutAreSaid(t *testing.T) {
	r := Says(t, "margin --trials 3 --margins 0s,1s --postures unprotected,check,strict",
		"fence: skipping postures without an expiry check, on which a margin has no effect: unprotected, strict")
	if strings.Contains(r.Out, "strict  ") || !strings.Contains(r.Out, "check ") {
		t.Errorf("got\n%s", r.Out)
	}
	if r := Says(t, "margin --trials 3 --margins 0s --postures check"); r.Errors != "" {
		t.Errorf("got %q", r.Errors)
	}
}

func TestParameterFilesAsJSON(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "compare", "--print-params", "--lease", "5s", "--rmw", "--failover", "lossy", "--failover-loses", "2-5",
		"-o", "p.json")
	MustRun(t, "compare", "--print-params", "--lease", "5s", "--rmw", "--failover", "lossy", "--failover-loses", "2-5",
		"-o", "p.yaml")
	written := Files(t)["p.json"]
	for _, want := range []string{"\n  \"lease\": \"5s\",", "\n  \"rmw\": true,", "\n  \"clients\": 3,",
		"\n  \"failover-loses\": \"2-5\","} {
		if !strings.Contains("\n"+written, want) {
			t.Errorf("got\n%s\nwant it to hold %s", written, want)
		}
	}
	if got := MustRun(t, "compare", "--print-params", "-f", "json", "--params", "p.yaml"); got != written {
		t.Errorf("on standard output: got\n%s\nwant\n%s", got, written)
	}
	if got := MustRun(t, "compare", "--print-params", "--params", "p.json"); got != Files(t)["p.yaml"] {
		t.Errorf("read back: got\n%s\nwant\n%s", got, Files(t)["p.yaml"])
	}
}

// A recording that a parameter file names is found beside that file, and is written as it was named.
func TestRecordingsOfParameterFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("set-up", 0o777); err != nil {
		t.Fatal(err)
	}
	WriteFile(t, filepath.Join("set-up", "pauses.csv"), "# recorded: 100s\npause_ms\n4000\n5000\n")
	WriteFile(t, filepath.Join("set-up", "p.yaml"), "pause: file(pauses.csv)\n")
	Says(t, "compare --trials 2 --params set-up/p.yaml",
		"pause-rate = 0.02 a second, from the recording file(pauses.csv,pause_ms)")
	if got := MustRun(t, "compare", "--print-params", "--params", "set-up/p.yaml"); !strings.Contains(got,
		"pause: 'file(pauses.csv,pause_ms)' #") {
		t.Errorf("got\n%s", got)
	}
	absolute, err := filepath.Abs(filepath.Join("set-up", "pauses.csv"))
	if err != nil {
		t.Fatal(err)
	}
	WriteFile(t, "q.yaml", "pause: 'file("+absolute+")'\n")
	Says(t, "compare --trials 2 --params q.yaml", "pause-rate 0.02")
	if r := Fence("compare", "--pause", "file(pauses.csv)"); r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors, "pauses.csv") {
		t.Errorf("a flag names files from where the program runs: got %v", r)
	}
}

func TestPausesWithoutARateAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "rated.csv", "# recorded: 100s\npause_ms\n4000\n5000\n")
	WriteFile(t, "bare.csv", "pause_ms\n4000\n5000\n")
	MustRun(t, "compare", "--pause", "file(rated.csv)", "--print-params", "-o", "rated.yaml")
	MustRun(t, "compare", "--pause", "file(bare.csv)", "--pause-p", "0.29", "--print-params", "-o", "bare.yaml")
	for _, args := range []string{"compare --pause file(bare.csv)", "compare --pause file(bare.csv)*writes",
		"compare --pause mix(0.5:file(rated.csv),0.5:1s)", "grid --vary pause=1s,file(bare.csv)",
		"compare --params rated.yaml --pause file(bare.csv)"} {
		if r := Fence(Words(args)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, "pause-p or pause-rate") {
			t.Errorf("%s: got exit code %d and %q", args, r.Code, r.Errors)
		}
	}
	Says(t, "compare --trials 2 --pause file(rated.csv)*writes --writes 2", "pause-rate 0.02")
	for _, args := range []string{"--pause file(bare.csv) --pause-p 0.5", "--pause file(bare.csv) --pause-rate 0.1",
		"--pause uniform(1s,2s)" + EssayPauseP, "--params bare.yaml"} {
		if r := Says(t, "compare --trials 2 "+args); r.Errors != "" {
			t.Errorf("%s: got %q", args, r.Errors)
		}
	}
	// A parameter file that states the rate of its recording keeps it when another pause takes the place of that.
	WriteFile(t, "p.yaml", strings.ReplaceAll(Files(t)["rated.yaml"], "\n# pause-", "\npause-"))
	const kept = "fence: pause-rate = 0.02 from p.yaml still applies to pauses that have no recorded rate; "
	Says(t, "compare --trials 2 --params p.yaml --pause 5ms", kept)
	Says(t, "grid --trials 2 --params p.yaml --postures check --vary pause=5ms,6ms", kept)
	const varied = "grid --trials 20 -f csv --params p.yaml --vary pause=4s,5s"
	if MustRun(t, Words(varied)...) != MustRun(t, Words(varied+" --pause-rate 0.02")...) {
		t.Error("the varied pauses do not come at the file's rate")
	}
	for _, args := range []string{"", " --pause 500ms --pause-rate 1", " --pause 500ms --vary pause-rate=1,2"} {
		if r := Says(t, "grid --trials 2 --postures check --vary lease=2s,3s --params p.yaml"+args); r.Errors != "" {
			t.Errorf("%s: got %q", args, r.Errors)
		}
	}
	// The rate that the recording brings and the one that is asked for in its place are both to be seen.
	Says(t, "compare --trials 2 --pause file(rated.csv)", "used pause-rate 0.02, pause file(rated.csv,pause_ms). ")
	Says(t, "compare --trials 2 --pause file(rated.csv) --pause-p 0.29",
		"used pause-p 0.29, pause file(rated.csv,pause_ms). ")
}

// Time stamps are never taken for pauses, and what else may be meant is named, by whatever way the recording comes in.
func TestWhichColumnOfARecordingIsSaid(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "stamps.csv", "timestamp_ms,pause_ms\n1603962477508,37559.6741\n1603962492697,14188.5502\n")
	WriteFile(t, "two.csv", "# recorded: 100s\npause_ms,gc_ms\n4000,40\n5000,30\n")
	WriteFile(t, "unclear.csv", "a_s,b_ms\n1.5,12\n3600.2,13\n")
	WriteFile(t, "p.yaml", "think: file(two.csv)\n")
	const two = "fence: two.csv has several columns that may hold durations: pause_ms is used, not gc_ms; " +
		"to use the other, write file(two.csv,gc_ms)"
	for args, want := range map[string]string{
		"compare --pause file(stamps.csv) --pause-p 0.1":                    "pause file(stamps.csv,pause_ms). ",
		"compare --pause file(two.csv)":                                     two,
		"compare --params p.yaml":                                           two,
		"grid --postures check --vary pause=file(two.csv),1s" + EssayPauseP: two,
		"grid --postures check --think file(two.csv) --vary lease=2s,3s":    two,
	} {
		if r := Says(t, args+" --trials 2", want); strings.Count(r.Errors, "several columns") > 1 {
			t.Errorf("%s: said more than once: %s", args, r.Errors)
		}
	}
	if r := Says(t, "compare --trials 2 --pause file(two.csv,pause_ms)"); strings.Contains(r.Errors,
		"several columns") {
		t.Errorf("a column that is named: got %q", r.Errors)
	}
	Says(t, "compare --trials 2 --warm-up 0s --wire file(stamps.csv,timestamp_ms)",
		"fence: column timestamp_ms of stamps.csv looks like points in time")
	if r := Fence("compare", "--pause", "file(unclear.csv)"); r.Code != cli.ExitBadInput ||
		!strings.Contains(r.Errors,
			"cannot tell which column holds the durations: a_s, b_ms; name it, as in file(unclear.csv,b_ms)") {
		t.Errorf("got %v", r)
	}
}

func TestAReplayThatRunsOutIsSaid(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "schedule", "--seed", "7", "-o", "seven.json")
	if r := Says(t, "compare --schedule seven.json",
		"a replayed schedule, as seed 7 generates it; fence"); r.Errors != "" {
		t.Errorf("as drawn: got %q", r.Errors)
	}
	r := Says(t, "compare --schedule seven.json --horizon 300s",
		"the schedule runs out of attempts before the trial ends: C1 is idle from ")
	if strings.Contains(r.Out, "default parameters") || !strings.Contains(r.Out, "horizon 5m0s") {
		t.Errorf("got\n%s", r.Out)
	}
	params, clients, _ := strings.Cut(Files(t)["seven.json"], `"attempts": [`)
	WriteFile(t, "edited.json", params+`"attempts": [`+strings.Replace(clients, `"think": "`, `"think": "1m`, 1))
	Says(t, "lanes --schedule edited.json", "a replayed schedule, edited or made by hand, with the number 7; fence")
}

func TestAHandWrittenScheduleMayRunOut(t *testing.T) {
	const replay = "compare --schedule ../../../../data/schedules/stale-write.json"
	if r := Says(t, replay, "made by hand"); r.Errors != "" {
		t.Errorf("as written: got %q", r.Errors)
	}
	Says(t, replay+" --horizon 60s", "the schedule runs out of attempts before the horizon 1m0s")
}

func TestTopSaysWhatItFound(t *testing.T) {
	Says(t, "trials --top lost_updates -n 2 --trials 20", "no seed had any lost_updates: nothing is read without rmw")
	Says(t, "trials --top same_token --trials 20", "no seed had any same_token; ")
	Says(t, "trials --top work_destroyed -n 1 --trials 20", "the seed with the highest work_destroyed; ")
	Says(t, "trials --top lost_updates -n 2 --trials 20 --rmw", "the 2 seeds with the highest lost_updates; ")
}

// A parameter that is given, or varies, and decides nothing is said to, and why; one that counts is not.
func TestFaultsThatWouldNotRunAreRefused(t *testing.T) {
	for args, want := range map[string]string{
		"compare --drift 500":                               "no write could be late",
		"compare --step 2s --quiet":                         "no write could be late",
		"compare --step 2s --print-params":                  "no write could be late",
		"grid --vary drift=1,2":                             "no write could be late",
		"lanes --drift 500":                                 "no write could be late",
		"lanes --pick destroyed --failover-every 9s":        "failover=lossy",
		"schedule --drift 500 --sources pauses":             "sources=pauses+drift",
		"compare --drift 200 --sources pauses":              "sources=pauses+drift",
		"compare --wire-off 1s":                             "sources=pauses+steps",
		"compare --failover-every 9s":                       "failover=lossy",
		"compare --failover consensus --failover-loses 3":   "failover=lossy",
		"grid --vary failover-every=1s,2s":                  "failover=lossy",
		"grid --sources none --vary pause=1s,2s":            "sources=pauses",
		"grid --vary sources=none,delay --vary pause=1s,2s": "any of the values of sources",
		"grid --pause 5s --vary clock=wall,monotonic":       "sources=pauses+steps",
		"drift --wire 1s":                                   "any of the values of sources",
		"sources --failover-every 9s":                       "failover=lossy",
		"player --step 2s --sources pauses":                 "sources=pauses+steps",
	} {
		if r := Fence(Words(args)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, want) {
			t.Errorf("%s: got exit code %d and %q, want %q", args, r.Code, r.Errors, want)
		}
	}
}

func TestHandWrittenParameterFilesAreNeverRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct{ file, flags, same string }{
		{"pause: 5s", "", "--pause 5s --sources pauses" + EssayPauseP},
		{"pause-p: 0.29", "", "--sources pauses"},
		{"pause: 5s", "--wire 1s", "--pause 5s --wire 1s --sources pauses,delay" + EssayPauseP},
		{"step: 2s", "", "--step 2s --sources all" + EssayStepEvery},
		{"step: 2s", "--drift 5", "--step 2s --drift 5 --sources all,drift" + EssayStepEvery},
		{"step: 2s", "--pause 5s" + EssayPauseP,
			"--step 2s --pause 5s --sources pauses,steps" + EssayPauseP + EssayStepEvery},
		{"drift: 90000", "", "--drift 90000 --sources all,drift"},
		{"pause-p: 0", "", "--pause-p 0 --sources all" + EssayPause},
		{"failover-every: 1s\nwire-off: 1s", "", ""},
		{"sources: pauses\nwire: 9s", "", "--sources pauses"},
	} {
		WriteFile(t, "p.yaml", c.file+"\n")
		got := MustRun(t, Words("compare --trials 20 -f csv --params p.yaml "+c.flags)...)
		if want := MustRun(t, Words("compare --trials 20 -f csv "+c.same)...); got != want {
			t.Errorf("%q with %q differs from %s", c.file, c.flags, c.same)
		}
	}
}

func TestGridReplicatesBySeed(t *testing.T) {
	lines := strings.Split(MustRun(t, Words("grid --vary seed=1..3 --postures check --trials 20 -f csv")...), "\n")
	for i, seed := range []string{"1", "2", "3"} {
		alone := MustRun(t, Words("compare --postures check --trials 20 -f csv --seed "+seed)...)
		if want := seed + "," + strings.Split(alone, "\n")[1]; lines[i+1] != want {
			t.Errorf("seed %s: got\n%s\nwant\n%s", seed, lines[i+1], want)
		}
	}
	for _, args := range []string{"--vary seed=1,999984", "--vary seed=first:1,first:9", "--vary seed=1,2 --seed 3",
		"--vary seed=1,2 --versus seed:1", "--vary seed=1,x"} {
		if r := Fence(Words("grid " + args)...); r.Code != cli.ExitBadInput {
			t.Errorf("%s: got exit code %d", args, r.Code)
		}
	}
}

func TestParametersThatDecideNothingAreNamed(t *testing.T) {
	testenv.Slow(t)
	for args, want := range map[string]string{
		"compare --drift 500 --sources all,drift":                          "",
		"compare --drift 500 --pause 5s" + EssayPauseP:                     "",
		"compare --failover-every 17s --failover lossy":                    "",
		"grid --vary drift=1,2 --sources drift":                            "",
		"grid --vary failover-every=17s --vary failover=none,lossy":        "",
		"grid --vary sources=none,pauses --vary pause=1s,2s" + EssayPauseP: "",
		"compare --step 2s --pause 5s --clock monotonic" + EssayPauseP: "step has no effect: clock = monotonic, " +
			"which ignores clock steps",
		"compare --pause 5s --clock monotonic" + EssayPauseP: "clock has no effect: " +
			"sources = pauses does not include steps",
		"sources --drift 500":                                       "", // which the command turns on
		"failover --failover-every 17s":                             "",
		"drift --step 2s" + EssayStepEvery:                          "",
		"lanes --pick same-token --failover-every 9s":               "",
		"grid --trials 2 --vary lease=2s,3s --print-params --quiet": "",
		"grid --trials 2 --vary lease=2s,3s --print-params":         "--print-params does not write --vary",
		"compare --print-params":                                    "",
	} {
		if !strings.HasPrefix(args, "lanes") {
			args += " --trials 2"
		}
		r := Fence(Words(args)...)
		got := Unwrapped(r.Out + r.Errors)
		isNamed := strings.Contains(got, "has no effect") || strings.Contains(got, "does not write")
		if r.Code != cli.ExitFine || isNamed != (want != "") || !strings.Contains(got, want) {
			t.Errorf("%s: got exit code %d and %q, want %q", args, r.Code, got, want)
		}
	}
}

// A recording among the values of --vary brings its rate along as one of --pause does, and what is run is the same.
func TestRecordingsThatAreVariedBringTheirRates(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "rated.csv", "# recorded: 100s\npause_ms\n4000\n5000\n")
	WriteFile(t, "often.csv", "# recorded: 10s\npause_ms\n4000\n5000\n")
	WriteFile(t, "bare.csv", "pause_ms\n4000\n5000\n")
	const one = "fence: using pause-rate = 0.02 a second, from the recording file(rated.csv,pause_ms);"
	WriteFile(t, "p.yaml", "pause: 1s\npause-p: 0.29\n") // the rate of the pause that is no recording
	r := Says(t, "grid --trials 20 --postures check --wide -f csv --params p.yaml "+
		"--vary pause=file(rated.csv),file(often.csv),uniform(4s,5s)",
		one, "pause-rate = 0.2 a second, from the recording file(often.csv,pause_ms)")
	lines := strings.Split(r.Out, "\n")
	for i, args := range []string{"--pause file(rated.csv)", "--pause file(often.csv)",
		"--pause uniform(4s,5s)" + EssayPauseP} {
		alone := Says(t, "compare --trials 20 --postures check -f csv "+args)
		_, want, _ := strings.Cut(strings.Split(alone.Out, "\n")[1], "check,")
		if _, got, _ := strings.Cut(lines[1+i], "check,"); got != want || want == "" {
			t.Errorf("%s: got %s, want %s", args, got, want)
		}
	}
	Says(t, "grid --trials 2 --postures check --vary pause=file(rated.csv),file(often.csv)",
		"The rows use pause-rate 0.02 with file(rated.csv,pause_ms), 0.2 with file(often.csv,pause_ms).")
	for _, args := range []string{"--vary pause=file(rated.csv) --pause-p 0.5", "--vary pause=file(rated.csv) --vary pause-rate=0.1,1",
		"--pause file(rated.csv) --vary pause-p=0.1,0.9"} {
		if r := Says(t, "grid --trials 5 --postures check "+args); r.Errors != "" ||
			strings.Contains(r.Out, "pause-rate 0.02") {
			t.Errorf("%s: the recording's rate takes effect: got %q and\n%s", args, r.Errors, r.Out)
		}
	}
	r = Says(t, "grid --trials 20 --postures unprotected -f csv --pause file(rated.csv) --vary pause-p=0,0.9")
	lines = strings.Split(r.Out, "\n")
	if _, of0, _ := strings.Cut(lines[1], "unprotected,"); strings.Contains(lines[2], of0) {
		t.Errorf("pause-p changes nothing: got\n%s", r.Out)
	}
}

// What a parameter file says about how often pauses come goes with the pause that it names, and stays without one.
func TestALaterRecordingOverAParameterFile(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "first.csv", "# recorded: 40s\npause_ms\n4000\n5000\n")
	WriteFile(t, "second.csv", "# recorded: 100s\npause_ms\n4000\n5000\n")
	WriteFile(t, "bare.csv", "pause_ms\n4000\n5000\n")
	WriteFile(t, "rate.yaml", "pause-rate: 0.5\n")
	WriteFile(t, "both.yaml", "pause: file(first.csv)\npause-rate: 0.05\n")
	WriteFile(t, "often.yaml", "pause: file(first.csv)\npause-p: 0.5\n")
	MustRun(t, "compare", "--quiet", "--pause", "file(first.csv)", "--print-params", "-o", "first.yaml")
	MustRun(t, "compare", "--print-params", "-o", "published.yaml")
	const second = "fence: using pause-rate = 0.02 a second, from the recording file(second.csv,pause_ms);"
	const stays = "pause-rate = 0.5 from rate.yaml still applies; the recording file(second.csv,pause_ms) has a " +
		"pause-rate of 0.02 a second"
	for _, c := range [][2]string{
		{"compare --params first.yaml --pause file(second.csv)", second},
		{"compare --params first.yaml --pause file(second.csv)", "used pause-rate 0.02, pause"},
		{"compare --params first.yaml", "using pause-rate = 0.05 a second, from the recording file(first.csv"},
		{"compare --params published.yaml --pause file(second.csv)", second},
		{"grid --params first.yaml --vary pause=file(second.csv)", second},
		{"compare --params rate.yaml --pause file(second.csv)", stays},
		{"grid --params rate.yaml --vary pause=file(second.csv)", stays},
		{"compare --params rate.yaml --pause file(second.csv)", "also has lease 3s, 1 write per hold, pause-rate 0.5 "},
		{"compare --params both.yaml --pause file(second.csv)", second},
		{"compare --params first.yaml --pause file(second.csv) --pause-p 0.1", "used pause-p 0.1, pause"},
		{"compare --params both.yaml --pause file(second.csv) --pause-p 0.1",
			"pause-p has no effect: pause-rate overrides it"},
	} {
		Says(t, c[0]+" --trials 2", c[1])
	}
	for _, args := range []string{"--params both.yaml", "--params often.yaml",
		"--params first.yaml --pause file(second.csv) --pause-rate 3"} {
		if r := Says(t, "compare --trials 2 "+args); r.Errors != "" {
			t.Errorf("%s: got %q", args, r.Errors)
		}
	}
}

// A parameter file names recordings from its own folder, wherever the program that wrote it ran.
func TestParameterFilesInAnotherFolderLoad(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, dir := range []string{"data", "runs", "else"} {
		if err := os.Mkdir(dir, 0o777); err != nil {
			t.Fatal(err)
		}
	}
	WriteFile(t, filepath.Join("data", "p.csv"), "# recorded: 100s\npause_ms\n4000\n5000\n")
	WriteFile(t, filepath.Join("data", "a, b.csv"), "think_s\n4\n5\n")
	args := []string{"--quiet", "--pause", "file(data/p.csv)", "--think", `mix(0.5:file("data/a, b.csv"),0.5:1s)`}
	want := MustRun(t, append([]string{"compare", "--trials", "5", "-f", "csv"}, args...)...)
	for _, name := range []string{"runs/p.yaml", "runs/p.json"} {
		MustRun(t, append([]string{"compare", "--print-params", "-o", name}, args...)...)
	}
	written, err := os.ReadFile(filepath.Join("runs", "p.yaml"))
	for _, line := range []string{"\npause: 'file(../data/p.csv,pause_ms)' #",
		"\nthink: 'mix(0.5:file(\"../data/a, b.csv\",think_s),0.5:1s)' #"} {
		if err != nil || !strings.Contains(string(written), line) {
			t.Errorf("got %v\n%s\nwant it to hold %s", err, written, line)
		}
	}
	// From the file in one folder to a file in another, where a flag names a file from here.
	MustRun(t, "compare", "--quiet", "--params", "runs/p.yaml", "--pause", "file(data/p.csv)", "--print-params", "-o",
		"else/q.yaml")
	t.Chdir("else")
	for _, name := range []string{"../runs/p.yaml", "../runs/p.json", "q.yaml"} {
		if got := MustRun(t, "compare", "--trials", "5", "-f", "csv", "--quiet", "--params", name); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
		}
	}
}

func TestAReplayUnderOtherParametersIsSaid(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "schedule", "--seed", "7", "--horizon", "20s", "--end", "cut", "--clients", "2", "-o", "s.json")
	const other, same = "a replayed schedule, generated from seed 7 with other parameters. ",
		"a replayed schedule, as seed 7 generates it. "
	for _, c := range [][2]string{{"", same}, {"--margin 1s", same}, {"--release uncompared", same}, {"--gap 1s", other},
		{"--horizon 60s", other}} {
		if r := Says(t, "lanes --schedule s.json "+c[0], c[1]); strings.Contains(r.Out, "work takes") {
			t.Errorf("%s: the work that is replayed stays as it is: got\n%s", c[0], r.Out)
		}
	}
	Says(t, "explain --schedule s.json", "comes from seed 7, with the posture \"unprotected\"")
	Says(t, "explain --schedule s.json --lease 10s --gap 20ms",
		"comes from a schedule that differs from seed 7's, with the posture \"unprotected\"",
		"Nothing went wrong", "C2.0 is the attempt that came closest")
	WriteFile(t, "hand.json", strings.Replace(Files(t)["s.json"], `"seed": 7`, `"seed": 0`, 1))
	Says(t, "explain --schedule hand.json", "comes from a schedule made by hand, with the posture \"unprotected\"")
}

// A pause-p that is given and has no effect is said to have none, and one that has is not.
func TestAPausePThatARateOverrulesIsSaid(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "rate.yaml", "pause-rate: 0.25\n")
	const none = "pause-p has no effect: pause-rate overrides it"
	for args, want := range map[string]string{
		"compare --params rate.yaml --pause-p 0.5":                                  none,
		"compare --pause-rate 0.25 --pause-p 0.5":                                   none,
		"grid --params rate.yaml --vary pause-p=0,0.5":                              none,
		"compare --params rate.yaml --pause-p 0.5 --pause-rate 0":                   "",
		"grid --params rate.yaml --vary pause-p=0,0.5 --vary pause-rate=0,1 -f csv": "",
		"compare --params rate.yaml":                                                "",
		"compare --pause-p 0.5":                                                     "",
	} {
		r := Fence(Words(args + EssayPause + "--trials 2")...)
		got := Unwrapped(r.Out + r.Errors)
		warns := strings.Contains(got, "has no effect")
		if r.Code != cli.ExitFine || warns != (want != "") || !strings.Contains(got, want) {
			t.Errorf("%s: got exit code %d and %q, want %q", args, r.Code, got, want)
		}
	}
}
