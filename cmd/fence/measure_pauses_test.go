package main

import (
	"bytes"
	"context"
	"strings"
	"testing"
)

//testenv:race
func TestMeasurePausesKeepsAnInterruptedRecording(t *testing.T) {
	t.Chdir(t.TempDir())
	ctx, cancel := context.WithCancel(t.Context())
	var out bytes.Buffer
	a := &app{ctx: ctx, args: words("measure pauses -d 1h --threshold 1ns -o p.csv"), stdout: &out, stderr: &out,
		observe: func(int, int) { cancel() }}
	if code := a.run(); code != exitInterrupted || !strings.Contains(out.String(), "fence advise") || len(files(t)) != 1 {
		t.Errorf("got %d: %s", code, &out)
	}
	fine(t, "advise", "--pauses", "p.csv", "--recorded", "1h")
}

func TestLogsComeInEveryWay(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "gc.log", "[100.004s][info][gc] GC(0) Pause Young (Normal) 24M->4M(256M) 4.000ms\n")
	write(t, "ping.txt", "64 bytes from 192.0.2.1: icmp_seq=1 ttl=64 time=12.0 ms\n")
	write(t, "own.csv", "# recorded: 1h\npause_ms,start_ms\n1.05,1\n")
	write(t, "p.yaml", "\ufeffpause: file(gc.log)\r\n")
	for _, c := range []struct {
		line string
		code int
		want string
	}{
		{"compare --trials 2 --pause file(gc.log)", exitFine, "a log of the JVM"},
		{"compare --trials 2 --params p.yaml", exitFine, "a log of the JVM"},
		{"advise --pauses own.csv", exitFine, "own.csv"},
		{"advise --pauses gc.log", exitFine, "a log of the JVM"},
		{"schedule --wire file(ping.txt) -o s.json", exitFine, "one way"},
		{"lanes --schedule s.json -f log", exitFine, "grant"},
		{"run election/bully --set delay=file(ping.txt)", exitFine, "one way"},
		{"costs mutex -n 2 --runs 1 --set delay=file(ping.txt)", exitFine, "one way"},
		{"measure pauses -d 1h -o none/p.csv", exitBadInput, "none"},
		{"measure pauses -d 0s", exitBadInput, "duration = 0s"},
	} {
		if r := fence(words(c.line)...); r.code != c.code || !strings.Contains(r.out+r.errors, c.want) {
			t.Errorf("%s: got %d, want %d and %q:\n%.600s%s", c.line, r.code, c.code, c.want, r.out, r.errors)
		}
	}
}
