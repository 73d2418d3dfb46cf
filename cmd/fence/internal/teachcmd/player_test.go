package teachcmd_test

import (
	"html"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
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
			"mutual exclusion: OK, because processes entered the critical section 20 times"},
		{"mutex/token-ring --seed 9 --set delay=5ms", "--seed 9"},
		{"mutex/token-ring-impatient", "<h1 id=title>mutual exclusion: token-ring-impatient: violates mutual"},
		{"mutex/token-ring-impatient", "3 processes and the seed 1."},
		{"mutex/ricart-agrawala -n 8", "The first 500 of "},
		{"deadlock/central-bystander", "central-bystander: violates &#34;victims are on the cycle&#34;</h1>"},
		{"locks/kubernetes", ">12.139 s</text>"},
		{"--failover lossy --trials 200", "<th scope=col>newer work overwritten"},
		{"--failover lossy --trials 200", "<th scope=row>Fence<td>120<td>"},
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
		{"--trials 20 --sources none", "there is no race to show in 20 trials; try"},
		{"--trials 0", "trials = 0"},
	} {
		if r := Fence(append([]string{"player"}, strings.Fields(c.args)...)...); r.Code != cli.ExitBadInput ||
			!strings.Contains(r.Errors, c.want) {
			t.Errorf("player %s: exit code %d, %s, want %q", c.args, r.Code, r.Errors, c.want)
		}
	}
}

// The page of an algorithm has the verdicts of fence run, and tells each step of that run as explain does.
func TestPlayerPlaysTheRunOfEveryAlgorithm(t *testing.T) {
	testenv.Slow(t)
	sentence := regexp.MustCompile(`<li class=step[^>]*>(.*)`)
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			name := f.Name + "/" + a.Name
			page, run := html.UnescapeString(MustRun(t, "player", name)), Fence("run", name, "-f", "log")
			if strings.Contains(page, ": Violated, because") != (run.Code == cli.ExitFound) {
				t.Errorf("%s: fence run exits with %d, and the page disagrees", name, run.Code)
			}
			checkVerdict(t, name, page)
			log := frame.Must(trace.Read(strings.NewReader(run.Out)))
			algorithm, setting, err := f.Logged(log.Header)
			if err != nil {
				t.Fatal(err)
			}
			c := frame.Must(f.Config(algorithm, setting))
			c.Log, c.Explain = true, true
			d := steps.Of(frame.Must(f.RunConfig(t.Context(), c)).Log)
			told := ""
			for _, m := range sentence.FindAllStringSubmatch(page, -1) {
				told += m[1] + " "
			}
			first, last := 0, len(log.Events)
			if m := shownEvents.FindStringSubmatch(page); m != nil {
				first, _ = strconv.Atoi(m[1])
				last, _ = strconv.Atoi(m[2])
			}
			for i, step := range d.Steps {
				if step.Event < first || step.Event >= last {
					continue
				}
				var found bool
				if _, told, found = strings.Cut(told, d.Who(i)+": "+d.Sentence(i)+"."); !found {
					t.Errorf("%s: the page lacks step %d: %s", name, i+1, d.Sentence(i))
					break
				}
			}
		}
	}
}

// checkVerdict checks that the heading and the marks of a page agree with the verdicts below its picture, and that no
// label is cut.
func checkVerdict(t *testing.T, name, page string) {
	t.Helper()
	heading := regexp.MustCompile(`<h1 id=title>(.*?)</h1>`).FindStringSubmatch(page)[1]
	isViolated := strings.Contains(page, ": Violated, because")
	if hasCross := strings.Contains(page, "✗"); hasCross != isViolated {
		t.Errorf("%s: a rule is violated: %t, but the page has a ✗: %t", name, isViolated, hasCross)
	}
	allHold := !isViolated && !strings.Contains(page, ": Unknown, because")
	if strings.HasSuffix(heading, ": all rules hold") != allHold {
		t.Errorf("%s: all rules hold: %t, but the heading is %q", name, allHold, heading)
	}
	_, rule, namesRule := strings.Cut(heading, ": violates ")
	if namesRule && !strings.Contains(page, "<li>"+strings.Trim(rule, `"`)+": Violated") {
		t.Errorf("%s: the heading %q names a rule that is not violated", name, heading)
	}
	if label := regexp.MustCompile(`<text class="(event|label)[^>]*>[^/]*…`).FindString(page); label != "" {
		t.Errorf("%s: a label is cut: %s", name, label)
	}
}

var shownEvents = regexp.MustCompile(`(?:The first|Events (\d+) to) (\d+) of \d+`)
