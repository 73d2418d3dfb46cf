package main

import (
	"bytes"
	"context"
	"strings"
	"testing"
)

func TestClockCommands(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "syslog", "Mar  1 10:00:00 db chronyd[9]: System clock wrong by 1.500000 seconds\nSystem clock wrong by 1.\n")
	write(t, "ntp.log", " 1 Mar 10:00:00 ntpd[9]: 0.0.0.0 c61c 0c clock_step -7.500000 s\n"+
		" 1 Mar 09:59:53 ntpd[9]: CLOCK: time stepped by -7.500000\n")
	write(t, "loopstats", "60370 10.0 0.0003 7.0 0.0001 0.002 6\n60370 990.0 0.000000000 7.0 0.000000119 0.002 6\n")
	write(t, "other", "hello\n")
	write(t, "p.yaml", "step: forward(1.5s)\n")
	write(t, "skewed.log", fine(t, "run", "skewed-logs", "-f", "log"))
	for _, c := range []struct {
		line string
		code int
		want string
	}{
		{"clock syslog", exitFine, "syslog:2: skipped this line"},
		{"clock syslog -f csv", exitFine, ",-1500"},
		{"clock syslog -f svg", exitFine, "ahead by"},
		{"clock syslog --drift 5", exitBadInput, "do not apply to it"},
		{"clock ntp.log -f csv", exitFine, ",7500"},
		{"compare --trials 2 --step file(ntp.log)", exitFine, "0 forward, 1 back"},
		{"clock loopstats", exitFine, "loopstats:2: skipped this line: a step of unknown size"},
		{"compare --trials 2 --step file(loopstats)", exitFine, "a step of unknown size"},
		{"clock other", exitBadInput, "loopstats"},
		{"clock skewed.log -f csv", exitFine, ",,-2999"},
		{"clock skewed.log -f svg", exitBadInput, "both directions"},
		{"measure clock -d 0s", exitBadInput, "at least 100ms"},
		{"compare --trials 2 --step file(syslog)", exitFine, "1 forward, 0 back"},
		{"compare --pause file(syslog)", exitBadInput, "parameter step"},
		{"schedule --params p.yaml", exitFine, ": 1.5s"},
		{"schedule --step file(syslog) -o s.json", exitFine, ""},
		{"lanes --schedule s.json -f log", exitFine, "by=1500"},
		{"explain --params p.yaml --step-every 100ms --posture check --attempt 1", exitFine, "forward by 1"},
	} {
		if r := fence(words(c.line)...); r.code != c.code || !strings.Contains(r.out+r.errors, c.want) {
			t.Errorf("%s: got %d, want %d and %q:\n%.600s%s", c.line, r.code, c.code, c.want, r.out, r.errors)
		}
	}
}

//testenv:race
func TestMeasureClockWritesWhenInterrupted(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"clock.csv", "clock.svg"} {
		ctx, cancel := context.WithCancel(t.Context())
		var out bytes.Buffer
		a := &app{ctx: ctx, args: words("measure clock -d 1h -o " + name), stdout: &out, stderr: &out, observe: func(int, int) { cancel() }}
		code := a.run()
		if code != exitInterrupted || !strings.Contains(files(t)[name], "wall clock") || strings.Contains(out.String(), "nothing") {
			t.Errorf("%s: got %d: %s", name, code, &out)
		}
	}
}
