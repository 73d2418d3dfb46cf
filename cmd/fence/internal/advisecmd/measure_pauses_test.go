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

//testenv:race
func TestMeasurePausesKeepsAnInterruptedRecording(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	ctx, cancel := context.WithCancel(t.Context())
	var out bytes.Buffer
	a := &cli.App{Ctx: ctx, Args: Words("measure pauses -d 1h --threshold 1ns -o p.csv"), Stdout: &out, Stderr: &out,
		OnProgress: func(int, int) { cancel() }}
	if code := a.Run(rootcmd.NewRoot); code != cli.ExitInterrupted || !strings.Contains(out.String(), "fence advise") ||
		len(Files(t)) != 1 {
		t.Errorf("got %d: %s", code, &out)
	}
	MustRun(t, "advise", "--pauses", "p.csv", "--recorded", "1h")
}

func TestLogsComeInEveryWay(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "gc.log", "[100.004s][info][gc] GC(0) Pause Young (Normal) 24M->4M(256M) 4.000ms\n")
	WriteFile(t, "ping.txt", "64 bytes from 192.0.2.1: icmp_seq=1 ttl=64 time=12.0 ms\n")
	WriteFile(t, "own.csv", "# recorded: 1h\npause_ms,start_ms\n1.05,1\n")
	WriteFile(t, "p.yaml", "\ufeffpause: file(gc.log)\r\n")
	for _, c := range []struct {
		line string
		code int
		want string
	}{
		{"compare --trials 2 --pause file(gc.log)", cli.ExitFine, "a JVM log"},
		{"compare --trials 2 --params p.yaml", cli.ExitFine, "a JVM log"},
		{"advise --pauses own.csv", cli.ExitFine, "own.csv"},
		{"advise --pauses gc.log", cli.ExitFine, "a JVM log"},
		{"schedule --wire file(ping.txt) -o s.json", cli.ExitFine, "one way"},
		{"lanes --schedule s.json -f log", cli.ExitFine, "grant"},
		{"run election/bully --set delay=file(ping.txt)", cli.ExitFine, "one way"},
		{"costs mutex -n 2 --runs 1 --set delay=file(ping.txt)", cli.ExitFine, "one way"},
		{"measure pauses -d 1h -o none/p.csv", cli.ExitBadInput, "none"},
		{"measure pauses -d 0s", cli.ExitBadInput, "duration = 0s"},
	} {
		if r := Fence(Words(c.line)...); r.Code != c.code || !strings.Contains(r.Out+r.Errors, c.want) {
			t.Errorf("%s: got %d, want %d and %q:\n%.600s%s", c.line, r.Code, c.code, c.want, r.Out, r.Errors)
		}
	}
}
