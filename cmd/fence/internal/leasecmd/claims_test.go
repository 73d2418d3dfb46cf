package leasecmd_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/data"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

// TestRecomputeIsOnTheSeedsOfTheStoredIntervals looks at the seeds that the first blocks draw, under the engine itself.
func TestRecomputeIsOnTheSeedsOfTheStoredIntervals(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var first atomic.Uint64
	var errs bytes.Buffer
	a := &cli.App{Ctx: ctx, Args: []string{"claims", "--recompute"}, Stdout: &errs, Stderr: &errs,
		OnProgress: func(_, _ int) { cancel() },
		Engine: func() lease.Parts {
			return lease.Parts{Draw: func(p *lease.Params, seed uint64) *lease.Schedule {
				for old := first.Load(); (old == 0 || seed < old) && !first.CompareAndSwap(old, seed); old = first.Load() {
				}
				return lease.Draw(p, seed)
			}}
		}}
	if code := a.Run(rootcmd.NewRoot); code != cli.ExitInterrupted {
		t.Errorf("exit code: got %d, want %d; it says %s", code, cli.ExitInterrupted, errs.String())
	}
	if got := first.Load(); got != 1_000_001 {
		t.Errorf("first seed: got %d, want 1000001", got)
	}
	says := regexp.MustCompile(`^fence: interrupted after [0-9,]+ of 4,000 blocks; there is nothing to show\n$`)
	if !says.MatchString(errs.String()) {
		t.Errorf("got %q, want how many blocks it had finished", errs.String())
	}
}

func TestRecomputeRefuses(t *testing.T) {
	for _, c := range []struct{ args, want string }{
		{"claims --blocks 3000", "--blocks needs --recompute"},
		{"claims --recompute --blocks 0", `blocks = "0": must be a whole number, 1,999 or more`},
		{"claims --recompute --blocks many", `blocks = "many": must be a whole number, 1,999 or more`},
		{"claims --recompute --blocks 1998", "blocks = 1998: must be within [1999, 1000000]"},
		{"claims --recompute --seed 1", "--recompute cannot be given with --only or --seed"},
	} {
		if r := Fence(strings.Fields(c.args)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, c.want) ||
			r.Out != "" {
			t.Errorf("%s: got %v, want %q", c.args, r, c.want)
		}
	}
}

// TestClaimsSayWhichTheyAre holds the two last lines: on the screen, or beside a table for a machine.
func TestClaimsSayWhichTheyAre(t *testing.T) {
	testenv.Slow(t)
	const last = "of the 118 claims derived from the essay\n"
	if out := MustRun(t, "claims"); !strings.HasSuffix(out, "\n\n118 "+last+"claims: 118 hold, 0 fail\n") {
		t.Errorf("at the end: got %q", out[max(0, len(out)-200):])
	}
	r := Fence("claims", "--only", "all.arrived", "-f", "csv")
	if want := "fence: 1 " + last + "fence: claims: 1 hold, 0 fail\n"; r.Errors != want ||
		strings.Contains(r.Out, "118") {
		t.Errorf("as CSV: got %q, want %q", r.Errors, want)
	}
}

func TestClaims(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	out := MustRun(t, "claims", "--all")
	if got := strings.Count(out, "\nholds "); got < 105 || !strings.HasSuffix(out,
		fmt.Sprintf("\nclaims: %d hold, 0 fail\n", got)) {
		t.Errorf("got %d that hold, and at the end %q", got, out[max(0, len(out)-100):])
	}
	out = MustRun(t, "claims", "--only", "all.arrived, pause.destroyed")
	if !strings.Contains(out, "all.arrived") || !strings.Contains(out, "claims: 2 hold, 0 fail") {
		t.Errorf("got\n%s", out)
	}
	r := Fence("claims", "-o", "c.json")
	var rows []map[string]any
	if err := json.Unmarshal([]byte(Files(t)["c.json"]),
		&rows); err != nil || len(rows) < 105 || r.Code != 0 || !strings.Contains(r.Errors, "hold, 0 fail") {
		t.Errorf("JSON: got %v, %d rows, %v", r, len(rows), err)
	}
	if rows[0]["verdict"] != "holds" || rows[0]["id"] == "" {
		t.Errorf("got %v", rows[0])
	}
}

func TestAClaimThatFailsIsExitCodeOne(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, args := range []string{"claims", "report -o out", "claims -o c.csv"} {
		var out, errs bytes.Buffer
		a := &cli.App{Ctx: context.Background(), Args: strings.Fields(args), Stdout: &out, Stderr: &errs,
			Engine: BrokenParts, MaxTrials: FewTrials(), DPI: CoarseDPI()}
		code := a.Run(rootcmd.NewRoot)
		all := out.String() + errs.String()
		if code != cli.ExitFound || !regexp.MustCompile(`claims: [0-9]+ hold, [1-9][0-9]* fail\n$`).MatchString(all) {
			t.Errorf("%s: got %d and at the end %q", args, code, all[max(0, len(all)-100):])
		}
		if args == "claims" && !strings.Contains(out.String(), "all.fencing.destroyed fails: ") {
			t.Errorf("%s: does not say why a claim fails", args)
		}
	}
	if _, err := os.Stat("out/report.md"); err != nil {
		t.Errorf("a report with a failing claim was not written: %v", err)
	}
}

// TestRowsLieInsideTheClaims holds the JSON rows of a report to the intervals of the published claims, read from both
// files and not through the package that checks them.
func TestRowsLieInsideTheClaims(t *testing.T) {
	written := map[string]string{}
	for _, command := range []string{"compare", "sources", "margin", "failover"} {
		line := strings.Replace(command, "margin", "margin --trials 80", 1) // as in the essay
		written[command+".json"] = MustRun(t, Words(line+" --end cut -f json")...)
	}
	claimed, err := csv.NewReader(bytes.NewReader(data.Claims)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ id, table, where, column string }{
		{"all.arrived", "compare", "posture=fencing", "unlocked_arrived"}, {"all.fencing.applied", "compare",
			"posture=fencing", "unlocked_applied"},
		{"all.fencing.applied_pct", "compare", "posture=fencing", "applied_pct"}, {"all.fencing.refused", "compare",
			"posture=fencing", "refused"},
		{"all.fencing.trials", "compare", "posture=fencing", "trials_unlocked_applied"}, {"all.check.aborts",
			"compare", "posture=check", "aborted"},
		{"all.check.abort_pct", "compare", "posture=check", "abort_pct"}, {"all.attempts", "compare",
			"posture=unprotected", "attempts"},
		{"all.check.cancelled", "compare", "posture=check", "margins_cancelled"}, {"pause.unlocked", "sources",
			"sources=pauses posture=unprotected", "unlocked_applied"},
		{"pause.destroyed", "sources", "sources=pauses posture=unprotected",
			"work_destroyed"}, {"pause.check.unlocked", "sources", "sources=pauses posture=check", "unlocked_applied"},
		{"pause.check.abort_pct", "sources", "sources=pauses posture=check", "abort_pct"}, {"delay.unlocked",
			"sources", "sources=delay posture=fencing", "unlocked_applied"},
		{"delay.trials", "sources", "sources=delay posture=fencing", "trials_unlocked_applied"}, {"delay.races",
			"sources", "sources=delay posture=fencing", "both_held"},
		{"margin.2500.abort_pct", "margin", "margin_ms=2500", "abort_pct"}, {"margin.2500.destroyed", "margin",
			"margin_ms=2500", "work_destroyed"},
		{"failover.refused_live", "failover", "failover=lossy posture=fencing",
			"refused_live"}, {"failover.same_token", "failover", "failover=lossy posture=fencing", "same_token"},
	} {
		var rows []map[string]any
		if err := json.Unmarshal([]byte(written[c.table+".json"]), &rows); err != nil {
			t.Fatal(err)
		}
		got := cell(t, rows, c.where, c.column)
		at := slices.IndexFunc(claimed, func(row []string) bool { return row[0] == c.id })
		if at < 0 {
			t.Fatalf("%s: no such claim", c.id)
		}
		low, err1 := strconv.ParseFloat(claimed[at][7], 64)
		high, err2 := strconv.ParseFloat(claimed[at][8], 64)
		if err1 != nil || err2 != nil || got < low || got > high {
			t.Errorf("%s: got %v, want it within [%s, %s]", c.id, got, claimed[at][7], claimed[at][8])
		}
	}
}

// The long cells of the claims are cut on a screen alone.
func TestClaimsInAFileAreWhole(t *testing.T) {
	t.Chdir(t.TempDir())
	const long = "control.schedule.identical"
	MustRun(t, "claims", "--only", long, "-o", "c.md")
	if text := Files(t)["c.md"]; strings.Contains(text, "…") || !strings.Contains(text, " alike") {
		t.Errorf("got\n%s", text)
	}
	if text := MustRun(t, "claims", "--only", long); !strings.Contains(text, "…") {
		t.Errorf("on a screen no cell is cut:\n%s", text)
	}
}

func TestClaimsBeginWithTheMainFigures(t *testing.T) {
	testenv.Slow(t)
	report := ReportFiles(t)
	for form, text := range map[string]string{
		"brief": MustRun(t, "claims", "--brief"), "full": MustRun(t, "claims"),
		"report.md": report["report.md"], "index.html": report["index.html"],
	} {
		rest := strings.Join(strings.Fields(text), " ")
		for _, want := range []string{
			"reach the store: essay 1015, ours 1036.",
			"fencing applies: essay 380, ours 408.",
			"destroyed work: essay 55, ours 53.",
			"check aborts: essay 25.2 %, ours 25.3 %.",
			"margin of 2.5 s: essay 94 %, ours 94 %.",
			"refused after lossy failovers: essay 348, ours 404.",
			"overwrites after lossy failovers: essay 406, ours 375.",
			"The claims use end=cut",
			"verdict",
		} {
			_, after, found := strings.Cut(rest, want)
			if !found {
				t.Errorf("%s: %q is missing or out of order", form, want)
				break
			}
			rest = after
		}
	}
}

func TestFailoverShowsTheSameTokenOverwritesOfTheClaims(t *testing.T) {
	out := MustRun(t, Words("failover --end cut --brief")...)
	if !regexp.MustCompile(`lossy +fencing +404 .* 375 +68 `).MatchString(out) {
		t.Errorf("want 404 refused writes, 375 same-token overwrites and 68 of newer work; got\n%s", out)
	}
}
