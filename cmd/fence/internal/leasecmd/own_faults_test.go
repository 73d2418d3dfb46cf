package leasecmd_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestHalfOfAFaultIsRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	commands := []string{"compare", "margin", "grid --vary margin=0s,1s", "trials", "sources", "drift", "failover",
		"control", "lanes", "lanes --pick destroyed", "explain", "schedule", "player", "report",
		"compare --print-params"}
	for flags, want := range map[string]string{
		"--pause 5s":                          "pause-p=0.29",
		"--pause-p 0.1":                       "pause=uniform(1s,17s)",
		"--pause-rate 0.1":                    "pause=uniform(1s,17s)",
		"--pause 5s --pause-p 0.1 --step 1s":  "step-every=exp(18s)",
		"--pause 5s --pause-p 0.1 --lease 2s": "work=uniform(390ms,2.85s)",

		"--pause 5s --pause-p 0.1 --step-every 1m": "step=uniform(150ms,2.5s)",
	} {
		for _, command := range commands {
			r := Fence(Words(command + " " + flags)...)
			if r.Code != cli.ExitBadInput || r.Out != "" || !strings.Contains(r.Errors, want) {
				t.Errorf("%s %s: got exit code %d and %q, want it to offer %s", command, flags, r.Code, r.Errors, want)
			}
		}
		// The offered value is the upgrade step.
		MustRun(t, Words("compare --trials 2 "+flags+" --"+want)...)
	}
}

// storms returns a recording with times, in which three pauses follow each other once a minute.
func storms(minutes int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "# recorded: %dm\nat_s,pause_ms\n", minutes)
	for minute := range minutes {
		for i := range 3 {
			fmt.Fprintf(&b, "%d,%d\n", 60*minute+2*i, 1500+10*minute)
		}
	}
	return b.String()
}

func TestPrintedParametersFollowTheirRecordings(t *testing.T) {
	t.Chdir(t.TempDir())
	const flags = " --pause file(pauses.csv) --step file(steps.csv)"
	const run = "compare --trials 30 -f csv"
	WriteFile(t, "pauses.csv", storms(10))
	WriteFile(t, "steps.csv", "# recorded: 60s\nstep_ms\n2000\n900\n")
	files := []string{"p.yaml", "p.json"}
	for _, name := range files {
		MustRun(t, Words("compare --print-params -o "+name+flags)...)
	}
	check := func() string {
		t.Helper()
		want := MustRun(t, Words(run+flags)...)
		for _, name := range files {
			if got := MustRun(t, Words(run+" --params "+name)...); got != want {
				t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
			}
			Says(t, "compare --trials 2 --params "+name, "replaying the recording")
		}
		return want
	}
	before := check()
	WriteFile(t, "pauses.csv", storms(20)+"1190,4000\n")
	WriteFile(t, "steps.csv", "# recorded: 70s\nstep_ms\n2000\n900\n2500\n1000\n")
	if check() == before {
		t.Error("the longer recordings change nothing")
	}
}

// inTime matches a statement about a year or an hour.
var inTime = regexp.MustCompile(`(?i)\b(a|an|per|in [\d,.^]+( \w+)?) (year|hour)s?\b|_per_year`)

func TestAnOwnFaultHasAnAnswerPerYearOnlyWithThink(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	const fault = " --lease 10s --work 2s --pause lognormal(200ms,0.75) --pause-p 0.05"
	MustRun(t, Words("compare --print-params -o p.yaml"+fault)...)
	MustRun(t, Words("compare --print-params -o p.json"+fault)...)
	for _, line := range []string{
		"compare --brief" + fault,
		"compare --brief --params p.yaml",
		"compare --brief --params p.json",
		"margin --margins 0s,1s --brief" + fault,
		"margin --margins 0s,1s -f svg" + fault,
		"grid --vary margin=0s,1s --brief" + fault,
		"grid --vary margin=0s,1s --vary gap=1ms,9ms -f heat" + fault,
		"grid --vary margin=0s,1s --vary gap=1ms,9ms -f svg" + fault,
	} {
		line += " --sampling rare --trials 2000"
		out := Unwrapped(MustRun(t, Words(line)...))
		out = strings.ReplaceAll(out, "For a rate per year, give", "")
		if found := inTime.FindString(out); found != "" || !strings.Contains(out, "write") {
			t.Errorf("%s: want a rate per write, got %q in\n%.2000s", line, found, out)
		}
		if out := Unwrapped(MustRun(t, Words(line+EssayThink)...)); !inTime.MatchString(out) {
			t.Errorf("%s with --think: want a rate per year, got\n%.2000s", line, out)
		}
	}
}

func TestFlagsThatAskForARateInTimeNeedThink(t *testing.T) {
	for _, line := range []string{
		"compare --per hour -f svg",
		"margin --margins 0s,1s --per hour -f svg",
		"grid --vary margin=0s,1s --heat work_destroyed_per_hour",
		"grid --vary margin=0s,1s --heat work_destroyed_per_year_high",
	} {
		line += " --pause 5s --pause-p 0.1 --trials 5"
		if r := Fence(Words(line)...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, "think=uniform(") {
			t.Errorf("%s: got exit code %d and %q", line, r.Code, r.Errors)
		}
		MustRun(t, Words(line+EssayThink)...)
	}
}

func TestScreensStateTheDefaultFaultsThatTheirCommandsAdd(t *testing.T) {
	for command, want := range map[string][]string{
		"sources":  {"wire mix(", "step uniform(150ms,2.5s)", "step-every exp(18s)"},
		"drift":    {"step uniform(150ms,2.5s)", "step-every exp(18s)"},
		"failover": {"failover-every exp(20s)"},
	} {
		Mentions(t, MustRun(t, Words(command+" --brief --trials 5 --pause 5s --pause-p 0.1")...), want...)
	}
}

func TestAReportOnAnOwnFaultStatesItsWorkload(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for flags, hasPace := range map[string]bool{"": false, EssayThink: true} {
		MustRun(t, Words("report -o ours --pause 5s --pause-p 0.1"+flags)...)
		page := Files(t)["ours/report.md"]
		Mentions(t, page, "3 clients, think uniform(250ms,17.5s)", "times per million writes")
		if strings.Contains(Unwrapped(page), "times an hour") != hasPace {
			t.Errorf("with the flags %q: got\n%.2000s", flags, page)
		}
	}
}

func TestTheSuggestedTrialOfAnOwnFaultRuns(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "pauses.csv", storms(10))
	for _, line := range []string{
		"compare --pause file(pauses.csv)",
		"grid --vary pause=4s,5s --vary pause-p=0.01,0.1",
		"grid --vary sources=pauses,pauses+steps --pause 5s --pause-rate 0.01 --step 1s --step-every 1m",
		"grid --vary lease=2s,3s --work 1s --pause file(pauses.csv)",
	} {
		out := strings.TrimSpace(MustRun(t, Words(line+" --sampling rare --trials 500")...))
		suggested := out[strings.LastIndex(out, "\n")+1:]
		Mentions(t, MustRun(t, Words(suggested)[1:]...), "a write destroys newer work in this trial")
	}
}
