package protocolcmd_test

import (
	"os"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

func TestAlgorithmCommands(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"run --list", 0, "mutual exclusion: 17 algorithms"},
		{"run --list mutex", 0, "--set delay=uniform(1ms,9ms)"},
		{"run mutex/ricart-agrawala -n 5 --seed 7 --set load=0.5", 0,
			"mutual exclusion: OK, because processes entered the critical section 25 times"},
		{"run mutex/ricart-agrawala -n 4 --twice", 0, "the same, byte for byte"},
		{"run mutex/block-nothing -o run.log", 1, ""},
		{"audit run.log --all", 1, "mutual exclusion: P2 enters the critical section while P1 is inside"},
		{"run run.log", 1, "fence run run.log"},
		{"run run.log --set entries=1", 1, "left waiting (3 in total)"},
		{"causality run.log --edges", 0, "message"},
		{"run mutex/token-ring --until 10ms", 3, "every request granted: Unknown, because the log ends before"},
		{"run mutex/token-ring --explore --script unfair.txt", 1, "after 6 moves P2 enters first"},
		{"run mutex/token-ring --script unfair.txt --set entries=1", 1, "P2 enters first"},
		{"run mutex/ricart-agrawala --explore --losses 1 --script lost.txt", 1, "without --explore and with --set entries=1 and with --set tellers=1"},
		{"run mutex/ricart-agrawala --script lost.txt --set entries=1 --set tellers=1",
			1, "the wait never ends for P2, P3, P1"},
		{"run mutex/ricart-agrawala --explore --crashes 1 --script down.txt", 1, "the wait never ends for P1, P3"},
		{"run mutex/ricart-agrawala --script down.txt --set entries=1 --set tellers=1",
			1, "the wait never ends for P1, P3"},
		{"run mutex/token-ring --script unfair.txt -o cut.log", 1, ""},
		{"audit cut.log", 1, "every request granted  Unknown"},
		{"run mutex/block-everything --explore -o blocked.log", 1, ""},
		{"audit blocked.log", 1, "every request granted  Violated"},
		{"run mutex/ricart-agrawala -n 2 --explore --crashes 1 -f json", 1, `"rule":"every request granted","outcome":"Violated"`},
		{"run mutex/block-everything -n 2 --explore --set entries=2", 1, "Violated"},
		{"run mutex/maekawa -n 4 -o lanes.svg", 0, ""},
		{"run multicast/causal --explore", 0, "causal order    OK"},
		{"run multicast/unordered --explore", 1, "P3 delivers P2.1 but has not delivered the earlier message P1.1"},
		{"run multicast/acknowledged-overtaken --explore --script overtaken.txt",
			1, "delivers P1.1 before P2.1, but P3"},
		{"run multicast/acknowledged-overtaken --script overtaken.txt --set senders=2 --set posts=1 --set answers=0", 1, "total order: Violated"},
		{"costs mutex --algorithms ricart-agrawala,block-nothing -n 2..3 --runs 2 -f csv", 0, "\nblock-nothing,true,3,"},
		{"costs mutex -n 4 --set load=0.5 --set load=1 --runs 2", 0, "ricart-agrawala          4   0.5"},
		{"costs election --algorithms bully -n 5 --set loss=0..0.2/0.2 --runs 100", 0, "0.2  25 of 100"},
		{"costs election --algorithms raft -n 5 --set until=100ms --runs 2", 0, "2 of 2 runs did not finish"},
		{"costs election -n 2..32 --runs 1 -f json", 0, `"algorithm":"bully","twin":false,"n":32,"messages":1023,`},
		{"run election/bully -n 4 --set watch=200ms --set 'fault=at 50ms pause P4 for 100ms' --quiet", 1, "P3 becomes the leader while P4 leads"},
		{"snapshot solve exam", 0, "\nC 12 B→C={}, F→C={9,2}\n"},
		{"snapshot solve exam --all", 0, "Outcome 21:"},
		{"snapshot solve exam --speed B=fast --speed E=very-slow -f csv", 0, `1,F,17,"E→F={9,4}, D→F={}",true`},
		{"snapshot solve exam --speed G=fast", 2, "has no such process or channel"},
		{"snapshot exercise --seed 7 -o seven.yaml", 0, ""},
		{"snapshot solve seven.yaml -f md", 0, "```mermaid"},
		{"snapshot solv", 2, `did you mean "solve"`},
		{"snapshot cut checkout --at 20ms,Checkout=3ms",
			1, "Inventory receives reserve inside the cut, but Checkout sends it outside"},
		{"snapshot cut checkout --at Checkout=3ms", 2, "Inventory has no time"},
		{"run snapshot/lai-yang -o bank.log", 0, ""},
		{"run bank.log", 0, "all 120 units"},
		{"snapshot cut bank.log", 0, "Consistent"},
		{"snapshot lattice bank.log --holds 'transit = 0 and sum(balance) != 120' -f json", 0, `"possibly":false`},
		{"graph bank.log -f csv", 0, "Snapshot 1,P1,P2,"},
		{"graph checkout", 2, "cannot draw a graph"},
		{"run termination/tanenbaum -n 2 --explore", 1, "after 5 moves the detector is deadlocked"},
		{"run consensus/forgetful --set story=failover", 1, "C gets token 2 after token 3"},
		{"run coordination/fenced-lease", 0, "no seat is sold twice: OK"},
		{"costs termination -n 2,4 --runs 5", 0,
			"0 in every run:\n- announcements while a process is active"},
		{"costs mutex -n 2,4 --runs 2 -o costs.png", 0, ""},
		{"costs mutex -n 2,4 --runs 2 -f svg", 0, "Every run uses load = 1.0."},
		{"costs mutex --algorithms bakery -n 2,4 --runs 2 -o bakery.png", 0, ""},
	} {
		r := Fence(Words(c.args)...)
		if r.Code != c.code || !strings.Contains(r.Out+r.Errors, c.want) {
			t.Errorf("fence %s: got exit code %d and\n%s%s\nwant %d and %q", c.args, r.Code, r.Out, r.Errors, c.code,
				c.want)
		}
	}
	for _, name := range []string{"lanes.svg", "costs.png"} {
		if x, err := os.Stat(name); err != nil || x.Size() < 1000 {
			t.Errorf("%s: %v, %v", name, x, err)
		}
	}
}

func TestAlgorithmCommandsBadInput(t *testing.T) {
	t.Chdir(t.TempDir()) // a temporary file in the checkout would invalidate cached results
	for args, want := range map[string]string{
		"run mutex":                                         "is a family of algorithms; name one of them",
		"run mutex/token-rings":                             `did you mean "token-ring"?`,
		"run mutexx/token-ring":                             `did you mean "mutex"?`,
		"run mutex/token-ring --source":                     "an algorithm's source is Go code",
		"run mutex/token-ring -n 0":                         "n = 0: must be 1 or more",
		"run mutex/token-ring --set lode=1":                 `did you mean "load"?`,
		"run mutex/token-ring --set load":                   "must be NAME=VALUE",
		"run mutex/token-ring --delay m1=5ms":               "--set delay=5ms",
		"run mutex/token-ring --set 'fault=at 5ms crash X'": `"X"`,
		"run mutex/token-ring --seed x":                     "seed",
		"run mutex/token-ring-regenerating --explore":       "check it with seeded runs",
		"run mutex/token-ring --explore --set loss=0.5":     "loss: applies only to single runs",
		"run checkout -n 5":                                 "applies only to algorithms",
		"costs":                                             "needs one family",
		"costs mutexx":                                      `did you mean "mutex"?`,
		"costs mutex -n 8..2":                               "must be numbers from 1 to",
		"costs mutex --runs 0":                              "runs = 0: must be 1 or more",
		"costs mutex --algorithms ring":                     "has no algorithm",
		"costs mutex -n 2 --measure messages -o x.png":      `measure "messages"`,
		"costs mutex --algorithms block-everything -f svg":  "no row has it",
	} {
		if r := Fence(Words(args)...); r.Code != cli.ExitBadInput || r.Out != "" || !strings.Contains(r.Errors, want) {
			t.Errorf("fence %s: got exit code %d and\n%s%s\nwant %q", args, r.Code, r.Out, r.Errors, want)
		}
	}
}
