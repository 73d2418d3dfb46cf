package main

import (
	"strings"
	"testing"
)

func TestCommandsTakeAMap(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a.csv", "ts,who,did,msg\n23:59:59,A,sent,m\n00:00:01,B,recv,m\n")
	const flags = " --map time=ts,actor=who,event=did --words sent=send"
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"audit a.csv", exitBadInput, "--map time=ts,actor=who"},
		{"audit a.csv --map time=tz", exitBadInput, `no column "tz"`},
		{"audit a.csv" + flags, exitFine, flags},
		{"causality a.csv" + flags, exitFine, "line 3: midnight"},
		{"snapshot cut a.csv --at 00:00:00" + flags, exitFine, "transit"},
		{"snapshot cut a.csv --at A=23:59:58,B=00:00:02" + flags, exitFound, "m"},
		{"snapshot cut checkout" + flags, exitBadInput, "are for a log"},
	} {
		if r := fence(words(c.args)...); r.code != c.code || !strings.Contains(r.out+r.errors, c.want) {
			t.Errorf("%s: got exit code %d and\n%s%s\nwant %d and %q", c.args, r.code, r.out, r.errors, c.code, c.want)
		}
	}
}
