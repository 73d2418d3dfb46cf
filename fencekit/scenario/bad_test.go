package scenario

import (
	"fmt"
	"strings"
	"testing"

	"fence/internal/testenv"
)

// head is a scenario that is right, up to what a case adds in line 9.
const head = `nodes: [P1, P2, P3]
processes:
  P1:
    - {local: A}
    - {send: B, message: m1, type: request, to: P2}
  P2:
    - {recv: C, message: m1}
    - {call: X, message: phone, to: P3}
`

// Everything that can be wrong with a file, and the exact lines that say so.
func TestReadSaysWhatIsWrong(t *testing.T) {
	const verbs = "local, send, recv, call, hear"
	for _, c := range []struct{ name, text, want string }{
		// The document.
		{"empty", "", "the file is empty; must have nodes and processes"},
		{"comments alone", "# nothing\n", "the file is empty; must have nodes and processes"},
		{"a list", "- P1\n", "line 1: the scenario: is a list; must be a mapping of title, seed, until, max-events, nodes, network, faults, processes, expect"},
		{"no YAML", "nodes: [P1\n", "line 1: did not find expected ',' or ']'"},
		{"two documents", head + "---\nnodes: [P1]\n",
			"line 9: a second YAML document begins; the file must have only one"},
		{"a long file", "# " + strings.Repeat("x", maxBytes) + "\n", "the text is longer than 262144 bytes"},
		{"an unknown key", head + "netwrok: []\n",
			`line 9: netwrok: this is not a key of the scenario (did you mean "network"?). ` +
				`The key must be one of title, ` +
				`seed, until, max-events, nodes, network, faults, processes, expect`},
		{"a key that is a list", head + "[a]: 1\n",
			`line 9: "": this is not a key of the scenario. ` +
				`The key must be one of title, seed, until, max-events, nodes, ` +
				`network, faults, processes, expect`},
		{"a key twice", "nodes: [P2]\n" + head, "line 2: nodes: is given twice, first on line 1; " +
			"must be given once\nline 4: processes: there is no node \"P1\" (did you mean \"P2\"?); " +
			"must be one of P2\nline 9: to: there is no node \"P3\" (did you mean \"P2\"?); must be one of P2"},
		{"no nodes", "processes: {}\n",
			"line 1: nodes: this required key is missing. Its value must be a list of nodes"},
		{"an empty list of nodes", "nodes: []\nprocesses: {}\n",
			"line 1: nodes: is empty; must have at least one node"},
		{"no processes", "nodes: [P1]\n",
			"line 1: processes: this required key is missing. Its value must be a mapping from process names to " +
				"their steps"},
		{"no steps", "nodes: [P1]\nprocesses: {P1: []}\n", "line 2: processes: have no steps; must have at least one"},
		{"a control character", "nodes: [\"P\x01\"]\n", "is not YAML: control characters are not allowed"},
		{"no UTF-8", "nodes: [\"P\xff\"]\n", "line 1: byte 0xff is not UTF-8; save the file as UTF-8"},
		// Scalars.
		{"a word as seed", head + "seed: seven\n", `line 9: seed: is "seven"; must be a whole number within [0, 18446744073709551615]`},
		{"a negative seed", head + "seed: -1\n", `line 9: seed: is "-1"; must be a whole number within [0, 18446744073709551615]`},
		{"a list as seed", head + "seed: [1]\n", `line 9: seed: is a list; must be a whole number`},
		{"no limit", head + "until:\n", `line 9: until: is empty; must be a duration such as 20ms`},
		{"a limit without a unit", head + "until: 10\n",
			`line 9: until: "10" is not a duration; must be a number with its unit, such as 20ms or 1.5s`},
		{"a negative limit", head + "until: -1s\n", `line 9: until: -1s is negative; must be 0 or more`},
		{"a long limit", head + "until: 9000h\n", `line 9: until: 9000h0m0s is too long; must be at most 1000h0m0s`},
		{"no events", head + "max-events: 0\n", `line 9: max-events: is "0"; must be a whole number within [1, 100000]`},
		{"a title of two lines", head + "title: \"a\\nb\"\n",
			"line 9: title: \"a\\nb\" must be a single line of at most 1000 printable characters"},
		// One slip is one error: what refers to an entry that is wrong is left alone.
		{"names of nodes that are none", "nodes: [P 1, P 2]\nprocesses:\n  P 1: [{send: a, message: m, to: P 2}]\n  P 2: [{recv: b, message: m}]\nexpect: [a -> b]\n",
			`line 1: nodes: "P 1" is not a valid name; must be letters, digits and any of _ . ' -, beginning ` +
				`with a letter, a digit or _, and at most 64 characters` + "\n" +
				`line 1: nodes: "P 2" is not a valid name; must be letters, digits and any of _ . ' -, beginning ` +
				`with a letter, a digit or _, and at most 64 characters`},
		{"an unknown receiver of what is awaited", "nodes: [P1, P2]\nprocesses:\n  P1: [{send: a, message: m, to: Z}]\n  P2: [{recv: b, message: m}]\n",
			`line 3: to: there is no node "Z"; must be one of P1, P2`},
		{"two verbs of what is expected", head + "  P3: [{local: D, send: E, message: m2, to: P1}]\nnetwork: [{rule: drop, message: m2}]\nexpect: [D -> A, A -> E]\n",
			"line 9: step: has local, send; must have only one of " + verbs},
		{"a rule that did not resolve decides nothing", head + "network: [{rule: delay, delay: 1ms, to: P9}, {rule: delay, delay: 2ms}]\n",
			`line 9: to: there is no node "P9" (did you mean "P1"?); must be one of P1, P2, P3`},
		// Nodes.
		{"a node twice", "nodes: [P1, P1]\nprocesses: {P1: [{local: A}]}\n",
			"line 1: nodes: P1 is defined twice, first on line 1; node names must be unique"},
		{"a node called all", "nodes: [all]\nprocesses: {}\n",
			"line 1: nodes: all is a reserved name; net and all cannot be used as node names"},
		{"a name with a blank", "nodes: [\"P 1\"]\nprocesses: {}\n",
			`line 1: nodes: "P 1" is not a valid name; must be letters, digits and any of _ . ' -, beginning ` +
				`with a letter, a digit or _, and at most 64 characters`},
		{"a node without a name", "nodes:\n- {start: 1s}\nprocesses: {}\n",
			"line 2: name: this required key is missing. Its value must be the name of the node"},
		{"a start in the past", "nodes: [{name: P1, start: -1s}]\nprocesses: {P1: [{local: A}]}\n", "line 1: start: -1s is negative; must be 0 or more"},
		{"a key of a node", "nodes: [{name: P1, clok: {}}]\nprocesses: {P1: [{local: A}]}\n",
			`line 1: clok: this is not a key of a node (did you mean "clock"?). ` +
				`The key must be one of name, clock, start, lamport, vector`},
		{"a drift", "nodes: [{name: P1, clock: {drift: fast}}]\nprocesses: {P1: [{local: A}]}\n", `line 1: drift: is "fast"; must be parts per million within [-1000000, 1000000], such as 200ppm`},
		{"clock steps", "nodes: [{name: P1, clock: {steps: [{at: 2s, by: 1s}, {at: 1s, by: 1s}, {at: " +
			"3s}]}}]\nprocesses: {P1: [{local: A}]}\n",
			"line 1: at: 1s is before the step at 2s; must be in ascending order\nline 1: by: this required key is " +
				"missing. Its value must be the size of the step, such as 2s, or -2s to set the clock back"},
		// Processes.
		{"the process of an unknown node", head + "  P9: []\n",
			`line 9: processes: there is no node "P9" (did you mean "P1"?); must be one of P1, P2, P3`},
		{"a process twice", head + "  P1: []\n", "line 9: P1: is given twice, first on line 3; must be given once"},
		{"a process that is a word", head + "  P3: idle\n", `line 9: P3: is "idle"; must be a list of steps, or threads: {NAME: [steps]}`},
		{"a thread in place of threads", head + "  P3: {thread: []}\n",
			`line 9: thread: this is not a key of the process of P3 (did you mean "threads"?). ` +
				`The key must be one of threads` +
				"\nline 9: threads: this required key is missing. Its value must be a mapping from the names of " +
				"threads to lists of steps"},
		{"a step of two verbs", head + "  P3: [{local: D, send: E, to: P1}]\n",
			"line 9: step: has local, send; must have only one of " + verbs},
		{"a step of no verb", head + "  P3: [{text: thinks}]\n",
			"line 9: step: has no action; must have one of " + verbs},
		{"a misspelt verb", head + "  P3: [{locl: D}]\n",
			`line 9: locl: this is not a key of a step (did you mean "local"?). The key must be one of ` + verbs +
				", message, to, type, text, after, at, sync\nline 9: step: has no action; must have one of " + verbs},
		{"a step without a name", head + "  P3: [{local: }]\n", "line 9: local: is empty; must be the name of the event"},
		{"a name twice", head + "  P3: [{local: A}]\n",
			"line 9: local: A names two events, the first on line 4; event names must be unique"},
		{"negative thinking", head + "  P3: [{local: D, after: -5ms}]\n", "line 9: after: -5ms is negative; must be 0 or more"},
		{"after and at", head + "  P3: [{local: D, after: 5ms, at: 1s}]\n",
			"line 9: at: cannot be combined with after; give only one of the two"},
		{"a receiver of a local step", head + "  P3: [{local: D, to: P1}]\n",
			"line 9: to: is not allowed in a local step, only in send, call"},
		{"a type of a receipt", head + "  P3: [{recv: D, message: m1, type: request}]\n", "line 9: type: is not " +
			"allowed in a recv step, only in send\nline 9: message: m1 is not sent to P3; " +
			"add that process to the receivers of B (line 5)"},
		// Messages.
		{"no receiver", head + "  P3: [{send: D}]\n",
			"line 9: to: this required key is missing. Its value must be a process, a list of processes, or all"},
		{"an empty list of receivers", head + "  P3: [{send: D, to: []}]\n",
			"line 9: to: is empty; must have at least one process"},
		{"an unknown receiver", head + "  P3: [{send: D, to: P4}]\n",
			`line 9: to: there is no node "P4" (did you mean "P1"?); must be one of P1, P2, P3`},
		{"a receiver twice", head + "  P3: [{send: D, to: [P1, P1]}]\n",
			"line 9: to: P1 is listed twice; must be listed only once"},
		{"to itself", head + "  P3: [{send: D, to: [P1, P3]}]\n",
			"line 9: to: P3 sends to itself; the receivers must be other processes"},
		{"all of one", "nodes: [P1]\nprocesses: {P1: [{send: A, to: all}]}\n",
			"line 2: to: \"all\" matches no receiver, because the scenario has only one process; add another to nodes"},
		{"a message twice", head + "  P3: [{send: D, message: m1, to: P1}]\n",
			"line 9: message: m1 is sent twice, first on line 5; send it once, to several processes if needed"},
		{"a message nobody sends", head + "  P3: [{recv: D, message: m2}]\n",
			`line 9: message: there is no message "m2" (did you mean "m1"?); must be one of m1`},
		{"a message to others", head + "  P3: [{recv: D, message: m1}]\n",
			"line 9: message: m1 is not sent to P3; add that process to the receivers of B (line 5)"},
		{"a receipt of nothing", head + "  P3: [{recv: D}]\n",
			"line 9: message: this required key is missing. Its value must be the name of the message that the " +
				"step waits for"},
		{"a receipt twice", head[:strings.Index(head, "    - {call")] + "    - {recv: D, message: m1}\n",
			"line 8: message: P2 receives m1 a second time, first on line 7; " +
				"list it only once (duplicates made by the network are received automatically)"},
		{"a call that is received", head + "  P3: [{recv: D, message: phone}]\n", `line 9: message: there is no message "phone"; must be one of m1`},
		{"a message that is heard", head + "  P3: [{hear: D, message: m1}]\n", `line 9: message: there is no call "m1"; must be one of phone`},
		// Synchronisation.
		{"sync with nothing", head + "  P3: [{local: D, sync: Z}]\n", `line 9: sync: there is no event "Z"; must be one of A, B, C, X, D`},
		{"sync with itself", head + "  P3: [{local: D, sync: [D]}]\n",
			"line 9: sync: D waits for itself; must wait for another event"},
		{"sync with another node", head + "  P3: [{local: D, sync: A}]\n", "line 9: sync: A is an event of P1; " +
			"must be an event of P3, because different processes synchronise only through messages"},
		{"sync twice", head + "  P3: [{local: D}, {local: E, sync: [D, D]}]\n",
			"line 9: sync: D is listed twice; must be listed only once"},
		{"sync with a later step", head + "  P3: [{local: D, sync: E}, {local: E}]\n",
			"line 9: sync: D waits for E waits for D; the waits must not form a cycle"},
		{"a circle of threads", head + "  P3: {threads: {T: [{local: D, sync: G}, {local: E}], U: [{local: F, sync: E}, {local: G}]}}\n",
			"line 9: sync: D waits for G waits for F waits for E waits for D; the waits must not form a cycle"},
		// The network.
		{"an unknown rule", head + "network: [{rule: dely, delay: 1ms}]\n",
			`line 9: rule: unknown rule "dely" (did you mean "delay"?); must be one of delay, loss, duplicate, ` +
				`reorder, fifo, drop, partition, hold`},
		{"no rule", head + "network: [{delay: 1ms}]\n", "line 9: rule: this required key is missing. " +
			"Its value must be one of delay, loss, duplicate, reorder, fifo, drop, partition, hold"},
		{"a delay of nothing", head + "network: [{rule: delay}]\n",
			"line 9: delay: this key is missing, but every delay needs it"},
		{"a delay of a share", head + "network: [{rule: delay, delay: 0.5}]\n", `line 9: delay: "0.5" has no units; must be a distribution of durations, such as 20ms, uniform(5ms,20ms) or exp(30ms)`},
		{"a negative delay", head + "network: [{rule: delay, delay: -5ms}]\n", `line 9: delay: "-5ms": at 1: -5ms is below 0; must be a distribution of durations, such as 20ms, uniform(5ms,20ms) or exp(30ms)`},
		{"a delay from a file", head + "network: [{rule: delay, delay: file(x.csv)}]\n",
			`line 9: delay: "file(x.csv)": at 6: cannot read file x.csv: reading files is not enabled here; ` +
				`must be a distribution of durations, such as 20ms, uniform(5ms,20ms) or exp(30ms)`},
		{"a probability", head + "network: [{rule: loss, p: 1.5}]\n", `line 9: p: is "1.5"; must be a number within [0, 1]`},
		{"no number at all", head + "network: [{rule: loss, p: NaN}]\n", `line 9: p: is "NaN"; must be a number within [0, 1]`},
		{"a key of another rule", head + "network: [{rule: fifo, p: 0.5}]\n",
			"line 9: p: this is not a key of fifo. The key must be one of rule, from, to, type, message, during"},
		{"a rule from nowhere", head + "network: [{rule: drop, from: P4}]\n",
			`line 9: from: there is no node "P4" (did you mean "P1"?); must be one of P1, P2, P3`},
		{"a rule for no type", head + "network: [{rule: drop, type: reply}]\n", `line 9: type: there is no type "reply"; must be one of request`},
		{"a rule for no message", head + "network: [{rule: drop, message: m9}]\n",
			`line 9: message: there is no message "m9" (did you mean "m1"?); must be one of m1`},
		{"a rule for a call", head + "network: [{rule: drop, message: phone}]\n", `line 9: message: there is no message "phone"; must be one of m1`},
		{"a time that ends before", head + "network: [{rule: drop, during: [2s, 1s]}]\n", "line 9: during: ends at 1s and begins at 2s; must end after it begins"},
		{"half a time", head + "network: [{rule: drop, during: [2s]}]\n",
			"line 9: during: is a list; must be a start and an end time, such as [1s, 2s]"},
		{"a rule that is never asked", head + "network:\n- {rule: delay, delay: 1ms}\n- {rule: loss, p: 0.1}\n",
			"line 11: rule: loss never applies, because the rule on line 10 already handles all its messages; " +
				"move it before that rule"},
		{"too many copies", head + "network: [{rule: duplicate, p: 1}, {rule: duplicate, p: 1}, {rule: duplicate, p: " +
			"1}, {rule: duplicate, p: 1}]\n", "line 9: rule: is the fourth duplicate rule; at most 3 are allowed"},
		{"a partition of itself", head + "network: [{rule: partition, a: [P1, P2], b: [P2]}]\n",
			"line 9: b: P2 is on both sides; must be on only one"},
		{"a partition of one side", head + "network: [{rule: partition, a: P1, b: []}]\n",
			"line 9: b: is empty; must have at least one process"},
		{"a partition that ends before", head + "network: [{rule: partition, a: P1, b: P2, from: 2s, until: 1s}]\n",
			"line 9: until: is 1s, but the fault begins at 2s; must be later than that"},
		// Faults.
		{"no fault", head + "faults: [{at: 1s}]\n", "line 9: fault: has no action; " +
			"must have one of crash, restart, pause, step, partition, heal, hold, release"},
		{"two faults", head + "faults: [{at: 1s, crash: P1, restart: P1}]\n", "line 9: fault: has crash, restart; " +
			"must have only one of crash, restart, pause, step, partition, heal, hold, release"},
		{"a fault at no time", head + "faults: [{crash: P1}]\n",
			"line 9: at: this key is missing, but every crash needs it"},
		{"a fault of nobody", head + "faults: [{at: 1s, crash: P7}]\n",
			`line 9: crash: there is no node "P7" (did you mean "P1"?); must be one of P1, P2, P3`},
		{"a pause of no length", head + "faults: [{at: 1s, pause: P1}]\n",
			"line 9: for: this key is missing, but every pause needs it"},
		{"a pause of something", head + "faults: [{at: 1s, pause: P1, for: 1s, what: clocks}]\n", `line 9: what: is "clocks"; must be all or timers`},
		{"a crash that is not sure", head + "faults: [{at: 1s, crash: P1, stable: maybe}]\n", `line 9: stable: is "maybe"; must be true or false`},
		{"a key of another fault", head + "faults: [{at: 1s, crash: P1, by: 1s}]\n",
			"line 9: by: this is not a key of crash. The key must be one of at, crash, stable"},
		{"a heal of nothing", head + "faults: [{at: 1s, heal: false}]\n",
			`line 9: heal: is "false"; must be true (for all processes) or {a: [NODES], b: [NODES]}`},
		{"a partition of everything", head + "faults: [{at: 1s, partition: true}]\n", `line 9: partition: is "true"; must be {a: [NODES], b: [NODES]}`},
		{"a fault of itself", head + "faults: [{at: 1s, partition: {a: P1, b: P1}}]\n",
			"line 9: b: P1 is on both sides; must be on only one"},
		{"a restart of a node that is up", head + "faults: [{at: 1s, restart: P1}]\n",
			"line 9: restart: P1 at 1s is up, so it cannot restart; it must crash first"},
		{"a crash after it", head + "faults: [{at: 1s, restart: P1}, {at: 2s, crash: P1}, {at: 3s, crash: P1}]\n",
			"line 9: restart: P1 at 1s is up, so it cannot restart; it must crash first\nline 9: crash: " +
				"P1 at 3s is already down; must be up"},
		{"a heal without a partition", head + "faults: [{at: 1s, heal: true}]\n",
			"line 9: heal: there is no partition at 1s to end; one must begin earlier"},
		{"a heal of other processes",
			head + "faults: [{at: 1s, partition: {a: P1, b: P2}}, {at: 2s, heal: {a: P1, b: P3}}]\n",
			"line 9: heal: there is no partition at 2s to end; one must begin earlier"},
		{"a release without a hold", head + "faults: [{at: 0s, partition: {a: P1, b: P2}}, {at: 1s, release: true}]\n",
			"line 9: release: there is no hold at 1s to end; one must begin earlier"},
		{"a pause of 0s", head + "faults: [{at: 1s, pause: P1, for: 0s}]\n",
			"line 9: for: is 0s, which has no effect; must not be zero"},
		{"a step of 0s", head + "faults: [{at: 1s, step: P1, by: 0s}]\n",
			"line 9: by: is 0s, which has no effect; must not be zero"},
		{"a rule from a node to itself", head + "network: [{rule: drop, from: P1, to: P1}]\n",
			"line 9: to: P1 cannot send to itself; from and to must be different processes"},
		// Expectations.
		{"one event before itself", head + "expect: [A -> A]\n",
			"line 9: expect: A appears on both sides; must compare two different events"},
		{"one event beside itself", head + "expect:\n- A || A\n",
			"line 10: expect: A appears on both sides; must compare two different events"},
		{"a narrow vector", head + "expect: [\"vector A = [1,0]\"]\n", "line 9: expect: [1,0] has 2 components; must have 3, one for each sequential process"},
		{"two narrow vectors", head + "expect: [\"vector A = [1]\",\n \"vector A = [1,0]\"]\n",
			"line 9: expect: [1] has 1 component; must have 3, one for each sequential process\n" +
				"line 10: expect: [1,0] has 2 components; must have 3, one for each sequential process"},
		{"a vector of threads", head + "  P3: {threads: {T: [{local: D}], U: [{local: E}]}}\nexpect: [\"vector A = [1,0]\", \"vector A = [1,0,0,0,0]\"]\n",
			"line 10: expect: [1,0] has 2 components; must have 3 to 5, one for each sequential process"},
		{"an expectation in prose", head + "expect: [A comes first]\n",
			`line 9: expect: cannot parse "A comes first"; must have one of the forms ` + expectForms},
		{"an unknown event", head + "expect: [A -> Z]\n", `line 9: expect: there is no event "Z"; must be one of A, B, C, X`},
		{"a call", head + "expect: [A -> X]\n", "line 9: expect: X is a telephone call (call or hear), which is " +
			"outside the happens-before order; must be a local step, a send or a receive"},
		{"no vector", head + "expect: [\"vector A = [a]\"]\n",
			"line 9: expect: [a] is not a vector; must be whole numbers, such as [2,1,0]"},
	} {
		_, err := Read(strings.NewReader(c.text), "s.yaml")
		got := fmt.Sprint(err)
		want := "s.yaml: " + strings.ReplaceAll(c.want, "\n", "\ns.yaml: ")
		if got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", c.name, got, want)
		}
	}
	if _, err := Read(strings.NewReader(head), "s.yaml"); err != nil {
		t.Errorf("what the cases begin with is wrong itself: %v", err)
	}
}

// All that is wrong is said at once, in the order of the file.
func TestReadSaysAllAtOnce(t *testing.T) {
	_, err := Read(strings.NewReader(`seed: x
nodes: [P1]
network:
  - {rule: loss, p: 2}
processes:
  P1:
    - {local: A, after: -1s}
    - {recv: B, message: m}
expect:
  - A -> C
`), "s.yaml")
	want := []string{"line 1: seed", "line 4: p", "line 7: after", "line 8: message", "line 10: expect"}
	lines := strings.Split(fmt.Sprint(err), "\n")
	if len(lines) != len(want) {
		t.Fatalf("got %d lines, want %d:\n%v", len(lines), len(want), err)
	}
	for i, w := range want {
		if !strings.HasPrefix(lines[i], "s.yaml: "+w+": ") || !strings.Contains(lines[i], "; must ") {
			t.Errorf("got %q, want it to begin with %q and to say what must be", lines[i], w)
		}
	}
}

// A file that is wrong all over is told in few lines.
func TestReadBoundsWhatItSays(t *testing.T) {
	_, err := Read(strings.NewReader("nodes: [P1]\nprocesses:\n  P1:\n"+strings.Repeat("    - {locl: A}\n", 500)), "s.yaml")
	lines := strings.Split(fmt.Sprint(err), "\n")
	if len(lines) != maxProblems+1 || lines[maxProblems] != "s.yaml: and 950 more like these" {
		t.Errorf("got %d lines, the last %q", len(lines), lines[len(lines)-1])
	}
}

// Aliases that multiply are refused before they fill memory.
func TestReadBoundsAliases(t *testing.T) {
	testenv.Slow(t)
	bomb := "nodes: [P1]\nprocesses:\n  P1: &a [{local: A}]\n" // the lists below name each other many times over
	for i := range 20 {
		c := string(rune('a' + i))
		bomb += "  " + strings.ToUpper(c) + ": &" + string(rune('b'+i)) + " [" + strings.Repeat("*"+c+", ", 9) + "*" + c + "]\n"
	}
	if _, err := Read(strings.NewReader(bomb), "s.yaml"); err == nil {
		t.Error("got a scenario, want an error")
	}
	wide := "nodes: [P1, P2]\nprocesses:\n  P1:\n    - {send: A, to: &l [" + strings.Repeat("P2, ", 900) + "P2]}\n" +
		strings.Repeat("    - {send: A, to: *l}\n", 9000)
	if _, err := Read(strings.NewReader(wide), "s.yaml"); err == nil || !strings.Contains(err.Error(),
		"values once aliases are expanded") {
		t.Errorf("got %.200v", err)
	}
}
