package teachcmd_test

import (
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// A page is of races, of whatever run runs, and of any log, from standard input too.
func TestPlayerPlays(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "mine.log", "0 | A | send | msg=m to=B\n5 | B | recv | msg=m\n")
	WriteFile(t, "incident.log",
		"0 | svc | grant | lock=L to=A token=41 until=3000\n0 | A | begin | lock=L token=41\n3100 | svc | grant | lock=L to=B token=42 until=6100\n"+
			"3500 | S | applied | id=w2 by=B obj=order token=42\n4000 | S | applied | id=w1 by=A obj=order token=41\n")
	WriteFile(t, "replicas.log",
		"0 | Ann | create | msg=m\n1 | Bob | create | msg=n deps=m\n2 | Cy | deliver | msg=n\n3 | Cy | deliver | msg=m\n")
	MustRun(t, "lanes", "--seed", "7", "-o", "run.log")
	MustRun(t, "run", "checkout", "-o", "checkout.log")
	MustRun(t, "run", "mutex/token-ring", "-o", "mutex.log")
	for _, c := range []struct{ args, want string }{
		{"--trials 20", "In 20 trials"},
		{"--seed 707 --trials 1", `"707/C1.0"`},
		{"checkout", "<h1 id=title>An order is created"},
		{"mutex/token-ring -n 4",
			"mutual exclusion: OK, because processes entered the critical section 4 times"},
		{"mutex/token-ring --seed 9 --set delay=5ms", "--seed 9"},
		{"mine.log", "B receives m."},
		{"run.log", "<h1 id=title>run.log"},
		{"incident.log", "<h1 id=title>incident.log: newer work destroyed"},
		{"incident.log", "✗ A&#39;s write (id w1, token 41) overwrote B"},
		{"incident.log", "order. ✗ A&#39;s write (id w1"},
		{"incident.log", "still thinks it has the lock"},
		{"replicas.log", "✗ causal violation"},
		{"checkout.log", "<h1 id=title>An order is created"},
		{"mutex.log", "mutual exclusion: token-ring"},
	} {
		if out := MustRun(t, append([]string{"player"}, strings.Fields(c.args)...)...); !strings.Contains(out,
			c.want) || !strings.HasSuffix(out, "</html>\n") {
			t.Errorf("player %s: %d bytes without %q", c.args, len(out), c.want)
		}
	}
	for _, c := range []struct{ args, want string }{
		{"nothing", "nothing: there is no such file or folder"},
		{"checkout -n 4", "-n applies only to algorithms"},
		{"checkout --lease 5s", "--lease applies only to the lease experiment"},
		{"--set delay=5ms", "--set applies only to a scenario or an algorithm"},
		{"a b", "one scenario, algorithm or log at most, got 2"},
		{"-o race.png", "its extension means png"},
		{"--trials 1 --clients 1 --sources none", "there is no race to show"},
		{"--trials 20 --sources none", "there is no race to show"},
		{"--trials 0", "trials = 0"},
	} {
		if r := Fence(append([]string{"player"}, strings.Fields(c.args)...)...); r.Code != cli.ExitBadInput ||
			!strings.Contains(r.Errors, c.want) {
			t.Errorf("player %s: exit code %d, %s, want %q", c.args, r.Code, r.Errors, c.want)
		}
	}
}
