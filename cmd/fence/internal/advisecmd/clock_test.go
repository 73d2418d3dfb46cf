package advisecmd_test

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/rootcmd"
	"fence/internal/testenv"
)

func TestClockCommands(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "syslog", "Mar  1 10:00:00 db chronyd[9]: System clock wrong by 1.500000 seconds\nSystem clock wrong by 1.\n")
	WriteFile(t, "ntp.log", " 1 Mar 10:00:00 ntpd[9]: 0.0.0.0 c61c 0c clock_step -7.500000 s\n"+
		" 1 Mar 09:59:53 ntpd[9]: CLOCK: time stepped by -7.500000\n")
	WriteFile(t, "loopstats", "60370 10.0 0.0003 7.0 0.0001 0.002 6\n60370 990.0 0.000000000 7.0 0.000000119 0.002 6\n")
	WriteFile(t, "other", "hello\n")
	WriteFile(t, "p.yaml", "step: forward(1.5s)\n")
	WriteFile(t, "skewed.log", MustRun(t, "run", "skewed-logs", "-f", "log"))
	for _, c := range []struct {
		line string
		code int
		want string
	}{
		{"clock syslog", cli.ExitFine, "syslog:2: skipped this line"},
		{"clock syslog -f csv", cli.ExitFine, ",-1500"},
		{"clock syslog -f svg", cli.ExitFine, "ahead by"},
		{"clock syslog --drift 5", cli.ExitBadInput, "do not apply to it"},
		{"clock ntp.log -f csv", cli.ExitFine, ",7500"},
		{"compare --trials 2 --sources all --step file(ntp.log)" + EssayStepEvery, cli.ExitFine, "0 forward, 1 back"},
		{"clock loopstats", cli.ExitFine, "loopstats:2: skipped this line: a step of unknown size"},
		{"compare --trials 2 --sources all --step file(loopstats)" + EssayStepEvery, cli.ExitFine,
			"a step of unknown size"},
		{"clock other", cli.ExitBadInput, "loopstats"},
		{"clock skewed.log -f csv", cli.ExitFine, ",,-2999"},
		{"clock skewed.log -f svg", cli.ExitBadInput, "both directions"},
		{"measure clock -d 0s", cli.ExitBadInput, "at least 100ms"},
		{"compare --trials 2 --sources all --step file(syslog)" + EssayStepEvery, cli.ExitFine, "1 forward, 0 back"},
		{"compare --pause file(syslog)", cli.ExitBadInput, "parameter step"},
		{"schedule --params p.yaml", cli.ExitFine, ": 1.5s"},
		{"schedule --sources all --step file(syslog) -o s.json" + EssayStepEvery, cli.ExitFine, ""},
		{"lanes --schedule s.json -f log", cli.ExitFine, "by=1500"},
		{"explain --params p.yaml --step-every 100ms --posture check --attempt 1", cli.ExitFine, "forward by 1"},
	} {
		if r := Fence(Words(c.line)...); r.Code != c.code || !strings.Contains(r.Out+r.Errors, c.want) {
			t.Errorf("%s: got %d, want %d and %q:\n%.600s%s", c.line, r.Code, c.code, c.want, r.Out, r.Errors)
		}
	}
}

//testenv:race
func TestMeasureClockWritesWhenInterrupted(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"clock.csv", "clock.svg"} {
		ctx, cancel := context.WithCancel(t.Context())
		var out bytes.Buffer
		a := &cli.App{Ctx: ctx, Args: Words("measure clock -d 1h -o " + name), Stdout: &out, Stderr: &out,
			OnProgress: func(int, int) { cancel() }}
		code := a.Run(rootcmd.NewRoot)
		if code != cli.ExitInterrupted || !strings.Contains(Files(t)[name], "wall clock") ||
			strings.Contains(out.String(), "nothing") {
			t.Errorf("%s: got %d: %s", name, code, &out)
		}
	}
}
