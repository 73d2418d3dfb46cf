package sim_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/sim"
)

const ms = time.Millisecond

// Every form of a line, there and back.
func TestScriptRoundTrip(t *testing.T) {
	want := &sim.Script{
		Starts: []sim.Start{{Node: "P2", At: 5 * ms}},
		Messages: []sim.Fate{
			{From: "P1", To: "P2", Nth: 1, Ends: []sim.End{{After: 12 * ms}}},
			{From: "P1", To: "P2", Nth: 2, Ends: []sim.End{{After: 3 * ms}, {Lost: "loss"}, {After: 1234567}}},
		},
		Timers: []sim.Timing{
			{Node: "P1", Timer: "try again, later", Nth: 1, After: 10 * ms}, {Node: "P1", Timer: "retry", Nth: 2, Never: true},
		},
		Faults: []sim.Fault{
			sim.At(ms, sim.Crash("P1")), sim.At(2*ms, sim.CrashAndLose("P2")), sim.At(3*ms, sim.Restart("P1")),
			sim.At(50*ms, sim.Pause("P2", 100*ms)), sim.At(51*ms, sim.PauseTimers("P2", 1)), sim.At(9, sim.ClockStep("P1", -time.Second)),
			sim.At(1, sim.Partition([]string{"P1", "P2"}, []string{"P3"})), sim.At(2, sim.Cut([]string{"P1"}, []string{"P2"})),
			sim.At(3, sim.Heal([]string{"P1"}, []string{"P2"})), sim.At(4, sim.Heal(nil, nil)),
			sim.At(5, sim.Hold([]string{"P1"}, []string{"P2"})), sim.At(6, sim.Release(nil, nil)),
		},
	}
	got, err := sim.ReadScript(strings.NewReader(want.String()), "s")
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got\n%v\nwant\n%v", got, want)
	}
}

// What is wrong with a script is named with its line, all of it at once.
func TestScriptErrors(t *testing.T) {
	for text, want := range map[string]string{
		"jump P1": `s: line 2: unexpected "jump"; ` +
			`a line must begin with start, message, timer or at`,
		"start P1":                     "s: line 2: unexpected comma or end of line; expected at",
		"start P1 at -5ms":             "s: line 2: -5ms; must not be negative",
		"start P1 at soon":             `s: line 2: "soon"; must be a duration such as 250ms`,
		"start P1 at 5ms now":          `s: line 2: unexpected "now"; expected the end of the line`,
		"message P1 P2 #1 after 1ms":   `s: line 2: unexpected "P2"; must be ->`,
		"message P1 -> P2 1 after 1ms": `s: line 2: "1"; must be a number such as #1`,
		"message P1 -> P2 #0 lost x":   `s: line 2: "#0"; must be a number such as #1`,
		"message P1 -> P2 #1 eaten":    `s: line 2: unexpected "eaten"; must be after or lost`,
		"message P1 -> P2 #1 after 1ms after 2ms": `s: line 2: unexpected "after 2ms"; ` +
			`expected a comma or the end of the line`,
		`timer P1 "retry #1 never`: `s: line 2: "retry #1 never: unterminated quote; ` +
			`expected the name of a timer`,
		"at 5ms explode P1": `s: line 2: unknown fault "explode"; ` +
			`must be one of crash, restart, pause, step, partition, heal, hold, release`,
		"at 5ms pause P1 for -1ms":       "s: line 2: -1ms; must not be negative",
		"at 5ms partition P1":            "s: line 2: unexpected comma or end of line; expected <-> or ->",
		"at 5ms partition P1, P2 <-> P3": "s: line 2: unexpected space after a comma; expected a process name",
		"# fence-script 9\nstart P1 at 1s": `s: line 1: # fence-script 9: unsupported script version; ` +
			`must be "# fence-script 1"`,
		"\n# so\nstart\ntimer": "s: line 4: unexpected comma or end of line; expected a process\ns: line 5: " +
			"unexpected comma or end of line; expected a process",
	} {
		if !strings.HasPrefix(text, "# fence-script ") {
			text = "# fence-script 1\n" + text
		}
		_, err := sim.ReadScript(strings.NewReader(text), "s")
		if err == nil || err.Error() != want {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}

// What is no script is not taken for one that decides nothing.
func TestScriptHasAFirstLine(t *testing.T) {
	for _, text := range []string{"", "\n", "start P1 at 1s\n", "title: x\n# fence-script 1\n"} {
		const want = `s: the file is empty or does not begin with the line "# fence-script 1"`
		if _, err := sim.ReadScript(strings.NewReader(text), "s"); err == nil || err.Error() != want {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
	if _, err := sim.ReadScript(strings.NewReader("\ufeff# fence-script 1\r\n"), "s"); err != nil {
		t.Errorf("a script that decides nothing: %v", err)
	}
}

func FuzzReadScript(f *testing.F) {
	f.Add("# fence-script 1\nstart P2 at 5ms\nmessage P1 -> P2 #1 after 12ms, lost loss\ntimer P1 \"re try\" #2 never\nat 1s partition A,B -> C")
	f.Add("\ufeff# fence-script 1\nat 5ms heal\nat 1ms step P by -3s\nat 0s crash P lose\n#\n")
	f.Fuzz(func(t *testing.T, text string) {
		s, err := sim.ReadScript(strings.NewReader(text), "s")
		if err != nil {
			return
		}
		again, err := sim.ReadScript(strings.NewReader(s.String()), "s")
		if err != nil || again.String() != s.String() {
			t.Errorf("%q is read, and written as %q; read again: %v", text, s, err)
		}
	})
}

// rough is a config with everything that chance can do.
func rough(seed uint64) (sim.Config, error) {
	names := []string{"P1", "P2", "P3", "P4"}
	faults, err := sim.DrawFaults(seed, names, sim.FaultPlan{
		Until: 400 * ms, PauseEvery: dist.Must(dist.Exponential(150 * ms)), PauseFor: dist.Must(dist.Exponential(20 * ms)),
		StepEvery: dist.Must(dist.Exponential(100 * ms)), StepBy: dist.Must(dist.Uniform(0, 50*ms)),
		CrashEvery: dist.Must(dist.Exponential(300 * ms)), DownFor: dist.Must(dist.Exponential(30 * ms)),
		PartitionEvery: dist.Must(dist.Exponential(200 * ms)), PartitionFor: dist.Must(dist.Exponential(20 * ms)),
	})
	faults = append(faults, sim.At(20*ms, sim.Hold([]string{"P1"}, []string{"P2"})), sim.At(60*ms, sim.Release(nil, nil)))
	return sim.Config{
		Seed: seed, Log: true, Record: true, Until: 500 * ms, Faults: faults,
		Nodes: nodes(4, func(int) sim.Process { return &permission{entries: 8, work: 2 * ms, think: 5 * ms} }),
		Network: []sim.Rule{
			sim.Duplicates(0.1), sim.FIFO(), sim.Reorder(0.1, dist.Must(dist.Exponential(9*ms))), sim.Loss(0.02), sim.Duplicates(0.05),
			sim.Delay(dist.Must(dist.Uniform(ms, 9*ms))),
		},
	}, err
}

// A run of chance replays from its script, to the byte of the log, with rules that would decide otherwise.
func TestScriptReplaysARun(t *testing.T) {
	messages, copies := 0, 0
	for seed := range uint64(60) {
		c, err := rough(seed)
		if err != nil {
			t.Fatal(err)
		}
		first, err := sim.Run(c)
		if err != nil {
			t.Fatal(err)
		}
		script, err := sim.ReadScript(strings.NewReader(first.Script.String()), "recorded")
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range script.Messages {
			messages++
			copies += len(m.Ends) - 1
		}
		c.Script, c.Faults, c.Network = script, nil, []sim.Rule{sim.Loss(1)}
		again, err := sim.Run(c)
		if err != nil {
			t.Fatal(err)
		}
		if !again.Log.Equal(first.Log) {
			t.Fatalf("seed %d: the script comes to another run", seed)
		}
	}
	if copies < 100 || messages < 1000 {
		t.Errorf("%d messages with %d copies: too few to show anything", messages, copies)
	}
}

// A script that is changed in one place changes the run there.
func TestScriptCanBeEdited(t *testing.T) {
	c := sim.Config{Log: true, Record: true, Nodes: nodes(2, func(i int) sim.Process { return &player{i == 0, 3} })}
	first, err := sim.Run(c)
	if err != nil {
		t.Fatal(err)
	}
	text := strings.Replace(first.Script.String(), "message P1 -> P2 #2 after 1ms", "message P1 -> P2 #2 after 7ms", 1)
	if c.Script, err = sim.ReadScript(strings.NewReader(text), "edited"); err != nil {
		t.Fatal(err)
	}
	again, err := sim.Run(c)
	if err != nil {
		t.Fatal(err)
	}
	if first.End != 4*ms || again.End != 10*ms {
		t.Errorf("ends: got %v and %v, want 4ms and 10ms", first.End, again.End)
	}
}
