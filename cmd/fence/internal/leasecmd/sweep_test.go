package leasecmd_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit"
	"fence/internal/golden"
)

func TestGoldenOutputs(t *testing.T) {
	for _, c := range []struct{ name, args string }{
		{"compare.txt", "compare"},
		{"compare.md", "compare -f md"},
		{"compare-all.txt", "compare --postures all"},
		{"compare-all-wide.txt", "compare --postures all --trials 20 --wide"},
		{"compare-rmw.txt", "compare --rmw --writes 2 --margin 250ms --trials 30"},
		{"sources.txt", "sources"},
		{"margin.txt", "margin --trials 80"},
		{"failover.txt", "failover --writes 2"},
		{"control.txt", "control"},
		{"grid.txt", "grid --vary lease=2s,3s --vary sources=pauses,pauses+delay --postures check,fencing"},
		{"compare.html", "compare --trials 20 --postures unprotected,check -f html"},
		{"compare.tex", "compare --trials 20 --postures unprotected,check -f latex"},
		{"heat.html", "grid --vary lease=2s,3s --vary margin=0s..1s/500ms --trials 10 --postures check -f html"},
		{"heat.tex", "grid --vary lease=2s,3s --vary margin=0s..1s/500ms --trials 10 --postures check -f tex"},
		{"heat.txt", "grid --vary lease=3s,4s,5s,10s --vary margin=0s..2s/250ms --trials 40 --quiet -f heat"},
		{"heat.md", "grid --vary lease=2s,3s --vary margin=0s..1s/500ms --trials 10 --postures check --ascii -f md"},
		{"trials.txt", "trials --trials 3"},
		{"top.txt", "trials --top work_destroyed -n 3"},
		{"schedule.txt", "schedule --seed 7 --horizon 20s --posture check"},
		{"explain.txt", "explain --seed 7 --posture check --attempt 3"},
		{"explain.md", "explain --seed 7 -f md"},
	} {
		golden.Check(t, "testdata/"+c.name, MustRun(t, strings.Fields(c.args)...))
	}
}

func TestJSONRowsCarryTheseNames(t *testing.T) {
	named := strings.Fields(`posture trials grants attempts sent aborted abort_pct unlocked_arrived unlocked_applied
		trials_unlocked_arrived trials_unlocked_applied work_destroyed newer_overwritten refused refused_live same_token
		released_stranger margins_cancelled both_held both_held_ms lost_updates`)
	for _, c := range []struct{ args, first string }{
		{"compare --trials 3 -f json", ""}, {"margin --trials 3 -f json", "margin_ms"}, {"sources --trials 3 -f json",
			"sources"},
		{"failover --trials 3 -f json", "failover"}, {"grid --trials 3 --vary lease=2s -f json", "lease_ms"},
	} {
		out := MustRun(t, strings.Fields(c.args)...)
		var rows []map[string]any
		if err := json.Unmarshal([]byte(out), &rows); err != nil || len(rows) == 0 {
			t.Fatalf("%s: %v, %d rows", c.args, err, len(rows))
		}
		want := named
		if c.first != "" {
			want = append([]string{c.first}, named...)
		}
		line, _, _ := strings.Cut(strings.TrimPrefix(out, "[\n"), "\n")
		at := -1
		for _, name := range want {
			i := strings.Index(line, `"`+name+`":`)
			if i <= at {
				t.Errorf("%s: %s does not come after what should precede it", c.args, name)
			}
			at = i
		}
		for _, name := range []string{"abort_pct", "trials_unlocked_applied_pct", "work_destroyed_per_trial",
			"work_destroyed_diff"} {
			for _, end := range []string{"_low", "_high"} {
				if _, ok := rows[0][name+end]; !ok {
					t.Errorf("%s: no %s%s", c.args, name, end)
				}
			}
		}
	}
}

func TestFlagsOverrideTheParameterFile(t *testing.T) {
	t.Chdir(t.TempDir())
	flags := strings.Fields(`--clients 5 --lease 4s --margin 100ms --think exp(3s) --work uniform(0.1,0.4) --pause-p 0.5 --sources pauses,drift
		--failover lossy --failover-loses 0-3 --release owner+token --early-release --clock monotonic --rmw --fence reads+writes --drift -50
		--end cut` + EssayPause)
	MustRun(t, append([]string{"compare", "--print-params", "-o", "p.yaml"}, flags...)...)
	if got, want := Files(t)["p.yaml"],
		MustRun(t, append([]string{"lanes", "--print-params"}, flags...)...); got != want {
		t.Errorf("two commands print the same parameters differently:\n%s\n%s", got, want)
	}
	again := MustRun(t, "compare", "--params", "p.yaml", "--print-params")
	if again != Files(t)["p.yaml"] {
		t.Errorf("round trip:\ngot\n%s\nwant\n%s", again, Files(t)["p.yaml"])
	}
	withFlags, withFile := MustRun(t, append([]string{"compare", "--trials", "5", "-f", "csv"}, flags...)...),
		MustRun(t,
			"compare", "--trials", "5", "-f", "csv", "--params", "p.yaml")
	if withFlags != withFile {
		t.Errorf("file and flags differ:\n%s\n%s", withFile, withFlags)
	}
	if got := MustRun(t, "compare", "--params", "p.yaml", "--lease", "6s", "--print-params"); !strings.Contains(got,
		"lease: 6s ") || !strings.Contains(got, "clients: 5 ") {
		t.Errorf("a flag over a file: got\n%s", got)
	}
	// JSON is read as well: that of the parameters themselves, with its list.
	var meta struct{ Params json.RawMessage }
	MustRun(t, "compare", "--params", "p.yaml", "--trials", "2", "-o", "x.json")
	if err := json.Unmarshal([]byte(Files(t)["x.json.meta.json"]), &meta); err != nil {
		t.Fatal(err)
	}
	WriteFile(t, "p.json", string(meta.Params))
	if got := MustRun(t, "compare", "--params", "p.json", "--print-params"); got != again {
		t.Errorf("JSON: got\n%s\nwant\n%s", got, again)
	}
	WriteFile(t, "part.yaml", "# only one\nlease: 5s\nsources: [pauses, delay]\n")
	got := MustRun(t, "compare", "--params", "part.yaml", "--print-params")
	if !strings.Contains(got, "lease: 5s ") || !strings.Contains(got,
		"sources: 'pauses,delay' ") || !strings.Contains(got, "clients: 3 ") {
		t.Errorf("a file with some parameters: got\n%s", got)
	}
	if r := FenceWith(context.Background(), "lease: 7s", "compare", "--params", "-",
		"--print-params"); !strings.Contains(r.Out, "lease: 7s ") {
		t.Errorf("standard input: got %v", r)
	}
}

func TestARecordingCarriesItsRate(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "pauses.csv", "# recorded: 100s\npause_ms\n4000\n9000\n12000\n2500\n7000\n")
	for _, c := range []struct{ args, rate, says string }{
		{"", "0.05", "pause-rate = 0.05 a second, from the recording file(pauses.csv,pause_ms);"},
		{"--pause-p 0.4", "0", ""}, {"--pause-rate 2", "2", ""}, {"--quiet", "0.05", ""},
	} {
		r := Fence(append([]string{"compare", "--print-params", "--pause", "file(pauses.csv)"},
			strings.Fields(c.args)...)...)
		if r.Code != 0 || !strings.Contains(r.Out, "pause-rate: "+c.rate+" ") {
			t.Errorf("%q: got %v, want the rate %s", c.args, r, c.rate)
		}
		if c.says == "" && r.Errors != "" || !strings.Contains(r.Errors, c.says) {
			t.Errorf("%q: standard error: got %q, want %q", c.args, r.Errors, c.says)
		}
	}
	out := MustRun(t, "compare", "--quiet", "--pause", "file(pauses.csv)", "--trials", "40")
	if !strings.Contains(out, "pause-rate 0.05") || !strings.Contains(out, "file(pauses.csv,pause_ms)") {
		t.Errorf("the caption does not name the recording and its rate:\n%s", out)
	}
}

func TestASchedulesFileReplays(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "schedule", "--seed", "7", "--horizon", "60s", "-o", "s.json")
	if got, want := MustRun(t, "compare", "--schedule", "s.json", "-f", "csv"), MustRun(t, "compare", "--seed", "7",
		"--horizon", "60s", "--trials", "1", "-f", "csv"); got != want {
		t.Errorf("compare:\ngot\n%s\nwant\n%s", got, want)
	}
	log := func(args ...string) string {
		lines := strings.SplitN(MustRun(t, append([]string{"lanes", "-f", "log", "--posture", "check"}, args...)...),
			"\n", 2)
		return lines[1] // without the header, which names the command
	}
	if log("--schedule", "s.json") != log("--seed", "7", "--horizon", "60s") {
		t.Error("lanes: the replay is another run")
	}
	if got, want := MustRun(t, "schedule", "--schedule", "s.json", "-f", "json"), Files(t)["s.json"]; got != want {
		t.Error("schedule: the replay is another schedule")
	}
	if log("--schedule", "s.json", "--margin", "2s") == log("--schedule", "s.json") {
		t.Error("a margin changes nothing in a replay")
	}
	if a, b := MustRun(t, "explain", "--schedule", "s.json", "--attempt", "2"), MustRun(t, "explain", "--seed", "7",
		"--horizon", "60s", "--attempt", "2"); AfterCaption(a) != AfterCaption(b) {
		t.Errorf("explain:\ngot\n%s\nwant\n%s", a, b)
	}
	params, clients, _ := strings.Cut(Files(t)["s.json"], `"attempts": [`)
	WriteFile(t, "edited.json", params+`"attempts": [`+strings.Replace(clients, `"think": "`, `"think": "1h`, 1))
	if log("--schedule", "edited.json") == log("--schedule", "s.json") {
		t.Error("an edit changes nothing")
	}
	for _, args := range []string{"--seed 3", "--trials 4", "--params p.yaml", "--think 1s", "--clients 2",
		"--pause-p 0"} {
		name, _, _ := strings.Cut(args, " ")
		r := Fence(append([]string{"compare", "--schedule", "s.json"}, strings.Fields(args)...)...)
		if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, name+" cannot be given with --schedule") {
			t.Errorf("%s: got %v, want an error that names it", args, r)
		}
	}
}

func TestTrialsStreamIsOneTable(t *testing.T) {
	t.Chdir(t.TempDir())
	const trials = 3000 // rows of several batches
	args := []string{"trials", "--trials", "3000", "--horizon", "20s"}
	MustRun(t, append(args, "-o", "t.csv")...)
	rows, err := csv.NewReader(strings.NewReader(Files(t)["t.csv"])).ReadAll()
	if err != nil || len(rows) != 3*trials+1 || rows[0][0] != "seed" {
		t.Fatalf("CSV: got %d rows, %v; want %d", len(rows), err, 3*trials+1)
	}
	for i, row := range rows[1:] {
		if want := []string{"unprotected", "check", "fencing"}[i%3]; row[1] != want {
			t.Fatalf("row %d: got %v, want the posture %s", i, row, want)
		}
	}
	var objects []map[string]any
	if err := json.Unmarshal([]byte(MustRun(t, append(args, "-f", "json")...)),
		&objects); err != nil || len(objects) != 3*trials {
		t.Fatalf("JSON: got %d rows, %v", len(objects), err)
	}
	e := fencekit.New()
	e.Trials = trials
	e.Params.Horizon /= 6
	f, err := fencekit.Trials(context.Background(), e)
	if err != nil {
		t.Fatal(err)
	}
	var want bytes.Buffer
	if err := f.WriteCSV(&want); err != nil {
		t.Fatal(err)
	}
	if Files(t)["t.csv"] != want.String() {
		t.Error("the rows streamed are not those of one frame")
	}
	r := Fence(append(args, "--quiet=false")...)
	if !strings.Contains(r.Out, "the first 5 of 3,000 seeds; --all shows more") {
		t.Errorf("got %q", r.Out)
	}
}
