package cli_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/frame"
	"fence/fencekit/sweepspec"
	"fence/internal/testenv"
)

const slowPauses, fastPauses = "# recorded: 100s\npause_ms\n4000\n5000\n", "# recorded: 10s\npause_ms\n4000\n6000\n"

// recordOf runs a command and returns the record in its .meta.json file.
func recordOf(t *testing.T, args string) (r sweepspec.Record) {
	t.Helper()
	MustRun(t, append(Words(args), "-o", "z.csv")...)
	if err := json.Unmarshal(frame.Must(os.ReadFile("z.csv.meta.json")), &r); err != nil {
		t.Fatal(err)
	}
	return r
}

func compact(text json.RawMessage) string { return string(frame.Must(json.Marshal(text))) }

func TestTheOriginListsTheValuesThatRan(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "slow.csv", slowPauses)
	WriteFile(t, "fast.csv", fastPauses)
	for _, c := range []struct{ args, varied, fixed string }{
		{"compare --lease 5s", "null", `"lease":"5s"`},
		{"grid --vary lease=5s,10s --work uniform(0.13,0.95)", `{"lease":["5s","10s"],"warm-up":["0s","1m15s"]}`,
			`"work":"uniform(0.13,0.95)"`},
		{"grid --vary lease=5s --vary clients=2,4", `{"clients":[2,4]}`, `"lease":"5s"`},
		{"grid --vary failover-loses=1-2,1-3 --failover lossy --warm-up 0s", `{"failover-loses":[[1,2],[1,3]]}`, `"lease":"3s"`},
		{"grid --vary pause=file(slow.csv),file(fast.csv)",
			`{"pause-rate":[0.02,0.2],"pause":["file(slow.csv,pause_ms)","file(fast.csv,pause_ms)"]}`, `"lease":"3s"`},
		{"margin --margins 100ms,1s", `{"margin":["100ms","1s"]}`, `"lease":"3s"`},
		{"margin --margins 1500us", "null", `"margin":"1.5ms"`},
		{"sources", `{"sources":["none","pauses","steps","delay","drift","all"]}`, `"drift":200`},
		{"failover", `{"failover":["none","lossy","consensus"]}`, `"sources":"all"`},
		{"drift", `{"margin":["0s","31ms","4ms","1ms"],"drift":[-10000,-1000,-200,200,1000,10000,0],` +
			`"sources":["pauses,drift","pauses,steps"]}`, `"lease":"3s"`},
	} {
		r := recordOf(t, c.args+" --trials 2")
		if got := compact(r.Varied); got != c.varied || !strings.Contains(compact(r.Params), c.fixed) {
			t.Errorf("%s: got %s and %s, want %s and %s", c.args, got, compact(r.Params), c.varied, c.fixed)
		}
		var varied map[string]json.RawMessage
		_ = json.Unmarshal(r.Varied, &varied) // it is absent if nothing varies
		for name := range varied {
			if strings.Contains(compact(r.Params), `"`+name+`":`) {
				t.Errorf("%s: %s is also recorded with one value", c.args, name)
			}
		}
		WriteFile(t, "params.json", string(r.Params))
		MustRun(t, "compare", "--params", "params.json", "--trials", "1")
	}
}

func TestTheOriginHasThePosturesAndTrialsThatRan(t *testing.T) {
	t.Chdir(t.TempDir())
	if r := recordOf(t, "margin --postures unprotected,check --trials 2"); fmt.Sprint(r.Postures) != "[check]" {
		t.Errorf("got the postures %v", r.Postures)
	}
	r := recordOf(t, "grid --vary lease=3s,5s --postures check --horizon 20s --trials 5000 --precision abort_pct:50%")
	if r.Trials != 1024 {
		t.Errorf("got %d trials, want one batch", r.Trials)
	}
}

func TestTheOriginOfCostsListsTheKnobsThatRan(t *testing.T) {
	t.Chdir(t.TempDir())
	r := recordOf(t, "costs locks --algorithms plain -n 2,3 --set lease=5s --set lease=6s --set P2.holds=2 --runs 1")
	knobs := compact(r.Knobs)
	if compact(r.Varied) != `{"n":[2,3],"lease":["5s","6s"]}` || r.N != 0 || r.Runs != 1 ||
		!strings.Contains(knobs, `"P2.holds":"2"`) || strings.Contains(knobs, `"lease"`) {
		t.Errorf("got %+v, %s and %s", r.N, r.Varied, knobs)
	}
}

func TestResultsHaveTheDigestsOfTheirInputs(t *testing.T) {
	testenv.Slow(t)
	dir := t.TempDir()
	t.Chdir(dir)
	const params = "pause: file(slow.csv)\n"
	WriteFile(t, "in/slow.csv", slowPauses)
	WriteFile(t, "in/p.yaml", params)
	digest := func(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
	for folder, want := range map[string]string{"in": "in/", filepath.Join(dir, "in"): ""} {
		MustRun(t, "compare", "--trials", "2", "--params", filepath.Join(folder, "p.yaml"), "-o", "z.csv")
		var r sweepspec.Record
		err := json.Unmarshal(frame.Must(os.ReadFile("z.csv.meta.json")), &r)
		want = fmt.Sprintf("[{%sp.yaml %s} {%[1]sslow.csv %[3]s}]", want, digest(params), digest(slowPauses))
		if got := fmt.Sprint(r.Inputs); err != nil || got != want {
			t.Errorf("got %s, %v; want %s", got, err, want)
		}
	}
	for args, file := range map[string]string{
		"compare --trials 2 --params in/p.yaml -o a.tex":                                       "a.tex",
		"compare --trials 2 --params in/p.yaml -o b.svg":                                       "b.svg",
		"advise --pauses in/slow.csv -o c.csv":                                                 "c.csv.meta.json",
		"costs locks --algorithms plain -n 2 --runs 1 --set pause=file(in/slow.csv) -o d.json": "d.json.meta.json",
		"run locks/plain -n 1 --set pause=file(in/slow.csv) -o e.svg":                          "e.svg",
	} {
		Fence(Words(args)...)
		if text, _ := os.ReadFile(file); !strings.Contains(string(text), digest(slowPauses)) {
			t.Errorf("%s: %s has no digest", args, file)
		}
	}
}
