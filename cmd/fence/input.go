package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"

	"github.com/spf13/cobra"

	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/logfile"
	"fence/fencekit/protocol"
	"fence/fencekit/scenario"
	"fence/fencekit/trace"
	"fence/internal/input/infile"
	"fence/internal/wording"
)

// input finds what an argument names: a file, a scenario or an algorithm. It holds the flags that say how to take it.
type input struct {
	a   *app
	o   *output
	cmd *cobra.Command

	options       logfile.Options
	timeline      int
	n             int
	seed, until   string
	delays, set   []string
	explores      bool
	lenient       bool // --allow-missing-parents, which every file of traces is read with
	small, reruns bool // an algorithm gets a small workload; the log of a run stands for that run
	trusts        bool // --trust-status is on unless it is given
	shown         bool // the answer has the reader's remarks, so standard error need not

	file    *logfile.File // that was opened; nil for an algorithm
	ran     *ran          // nil for a log that was read
	several bool          // the log was read from several files, or a folder
}

// addInput adds the flags of a command that takes a log.
func addInput(o *output, cmd *cobra.Command) *input {
	o.marked = true // a report about a log quotes its lines, and is often kept beside it
	in, fs := &input{a: o.a, o: o, cmd: cmd}, cmd.Flags()
	cmd.Long += "\n\nInstead of a file, you can give a scenario or algorithm name as in \"fence run\", or - for " +
		"standard input."
	fs.StringSliceVar(&in.options.Map, "map", nil, "CSV, logfmt, JSON lines: "+
		"`FIELD=COLUMN` names the column that holds a field, such as time, actor, event or token")
	fs.StringSliceVar(&in.options.Words, "words", nil, "CSV, logfmt, JSON lines: "+
		"`WORD=EVENT` maps a word in the log to an event, such as acquired=grant,saved=applied")
	fs.IntVar(&in.timeline, "timeline", 1, "Markdown with several timelines: `which` timeline to read, counted from 1")
	fs.StringVar(&in.options.Trace, "trace", "", "traces: read only the trace with this `id`")
	fs.BoolVar(&in.options.TrustStatus, "trust-status", false,
		"traces: assume that a call that did not fail received its reply, even if the timestamps say otherwise")
	fs.BoolVar(&in.lenient, "allow-missing-parents", false,
		"traces: has no effect; a span whose parent is missing is always treated as a root")
	fs.IntVarP(&in.n, "n", "n", defaultProcesses, "algorithms: the number of `processes`")
	fs.StringArrayVar(&in.set, "set", nil,
		"`NAME=VALUE`: change a setting of the scenario or algorithm, as in fence run --set; may be repeated")
	if fs.Lookup("seed") == nil { // the player's is also that of its races
		fs.StringVar(&in.seed, "seed", "", "scenarios and algorithms: the `seed` of the run")
	}
	return in
}

// given reports whether one of some flags is.
func (in *input) given(flags ...string) bool {
	return slices.ContainsFunc(flags, in.cmd.Flags().Changed)
}

// open opens what an argument names, unless that is an algorithm, and calls use while it is open.
func (in *input) open(name string, use func() error) error {
	if f, _ := familyNamed(name); f != nil {
		return use()
	}
	file, err := in.a.open(name)
	if os.IsNotExist(err) {
		file, err = shipped(in.cmd, name)
	}
	if err != nil {
		return err
	}
	defer file.Close()
	options := in.options
	options.TrustStatus = options.TrustStatus || in.trusts && !in.given("trust-status")
	in.file = options.Open(file, name)
	return use()
}

func (in *input) is(kind logfile.Kind) bool { return in.file != nil && in.file.Kind == kind }

// read returns the logs that an argument stands for: the one that --timeline chooses, or else all, or else the first.
func (in *input) read(name string, all bool) (logs []*trace.Log, err error) {
	err = in.open(name, func() error { logs, err = in.logs(name, all); return err })
	return logs, err
}

// readAll is read for one file, several or a folder. It shows its progress.
func (in *input) readAll(names []string, all bool) (logs []*trace.Log, err error) {
	if in.a.metered("MB") {
		in.options.Progress = in.a.meter.report
		defer in.a.finished()
	}
	if info, err := os.Stat(names[0]); len(names) == 1 && (err != nil || !info.IsDir()) {
		logs, err = in.read(names[0], all)
		if err == nil && in.given("offset") && !in.is(logfile.Application) && !in.is(logfile.Election) {
			return nil, fmt.Errorf("--offset applies only to application and leader election logs, not to %s", names[0])
		}
		return logs, err
	}
	for _, flag := range []string{"timeline", "trace", "trust-status", "allow-missing-parents", "n", "set", "seed"} {
		if in.given(flag) {
			return nil, fmt.Errorf("--%s applies only to a single file, but several were given", flag)
		}
	}
	in.several, in.options.Stdin = true, in.a.stdin
	l, err := in.options.ReadAll(names...)
	if err == nil && !in.shown {
		for _, said := range l.Header.Remarks {
			in.a.remark("%s", wording.RemarkOf(&l.Header, said).Plain)
		}
	}
	return []*trace.Log{l}, err
}

// logs is read for what is open.
func (in *input) logs(name string, all bool) ([]*trace.Log, error) {
	switch o := in.options; {
	case !regexp.MustCompile(`^[0-9a-fA-F]{0,32}$`).MatchString(o.Trace):
		return nil, fmt.Errorf("trace = %q: must be 1 to 32 hexadecimal digits", o.Trace)
	case (in.lenient || o.TrustStatus || o.Trace != "") && !in.is(logfile.Traces):
		return nil, fmt.Errorf("--allow-missing-parents, --trust-status and --trace apply only to trace files, and "+
			"%s is not one", name)
	}
	logs, err := in.readOrRun(name)
	switch n := in.timeline; {
	case err != nil:
		return nil, err
	case n < 1 || n > len(logs):
		return nil, fmt.Errorf("timeline = %d: must be within [1, %d], as %s has %s", n, len(logs), name,
			frame.Counted(len(logs), "timeline"))
	case in.given("timeline"):
		logs = logs[n-1 : n]
	case !all && len(logs) > 1:
		in.a.remark("%s has %d timelines; using the first; choose another with --timeline", name, len(logs))
		logs = logs[:1]
	}
	switch i := slices.IndexFunc(logs, func(l *trace.Log) bool { return len(l.Events) == 0 }); {
	case i >= 0 && len(logs) > 1:
		return nil, fmt.Errorf("%s: timeline %d has no events; must have at least one", name, i+1)
	case i >= 0:
		return nil, fmt.Errorf("%s: the log has no events; must have at least one", name)
	case !in.shown:
		in.remarks(name, logs)
	}
	return logs, nil
}

// remarks says what was assumed in reading.
func (in *input) remarks(name string, logs []*trace.Log) {
	for _, l := range logs {
		for _, said := range l.Header.Remarks {
			in.a.remark("%s: %s", name, said)
		}
	}
}

// readOrRun reads a log, or runs a scenario or an algorithm.
func (in *input) readOrRun(name string) (logs []*trace.Log, err error) {
	_, missing := os.Stat(name)
	if in.given("map", "words") && missing != nil && name != "-" {
		return nil, fmt.Errorf("--map and --words apply only to log files, not to %s", name)
	}
	changed := in.given("n", "set", "seed")
	if in.file != nil && !in.is(logfile.Scenario) {
		if logs, err = in.file.Logs(); err != nil {
			return nil, err
		}
		switch {
		case in.reruns && (ofAlgorithm(logs[0]) || logs[0].Header.Family == scenario.Family):
		case changed && !in.reruns: // the player has always let them pass
			return nil, fmt.Errorf("-n, --set and --seed apply only when running a scenario or an algorithm, not "+
				"to the log %s", name)
		default:
			return logs, nil
		}
	}
	s, err := in.subject(name)
	if err == nil {
		in.ran, err = s.run(in.a.ctx, nil)
	}
	same := func(a, b trace.Event) bool { return a.String() == b.String() }
	switch {
	case logs != nil && !changed && (err != nil || !slices.EqualFunc(logs[0].Events, in.ran.log.Events, same)):
		in.ran = nil // it followed a script, or was edited
		return logs, in.a.ctx.Err()
	case err != nil:
		return nil, err
	case in.ran.verdict.Outcome == audit.Unknown:
		in.a.remark("the run is not complete: %s; for an algorithm, raise the time limit with --set until=…",
			in.ran.verdict.Sentence)
	}
	return []*trace.Log{in.ran.log}, in.a.ctx.Err()
}

// subject returns what is open as something to run, with what flags change about it.
func (in *input) subject(name string) (subject, error) {
	if f, algorithm := familyNamed(name); f != nil {
		s := protocol.Setting{N: in.n, Seed: 1}
		if in.small && algorithm != "" {
			s = f.Small(algorithm, protocol.Setting{N: in.n})
		}
		return in.algorithm(f, algorithm, s)
	}
	var s *scenario.Scenario
	var err error
	ofScenario := false
	if in.is(logfile.Timeline) {
		var logs []*trace.Log
		if logs, err = in.file.Logs(); err != nil {
			return nil, err
		}
		for _, f := range families.All {
			if algorithm, setting, err := f.Logged(logs[0].Header); err == nil {
				return in.algorithm(f, algorithm, setting)
			}
		}
		s, err = scenario.FromLog(logs[0], name)
		ofScenario = logs[0].Header.Family == scenario.Family
	} else {
		s, _, err = in.scenario(name)
	}
	switch {
	case err != nil && ofScenario:
		return nil, err
	case err != nil:
		return nil, in.file.Refuse("run FILE", err)
	case in.given("n"):
		return nil, errors.New("-n applies only to algorithms; a scenario defines its own nodes")
	case in.explores && in.given("set"):
		return nil, notExploring("set")
	}
	s, err = in.changed(s)
	if err == nil {
		wording.Set(s, in.o.style())
	}
	return scenarioSubject{s}, err
}

// maxDocument is the size limit of a scenario, which is the largest of the YAML files that run and explain read.
const maxDocument = 256 << 10

// scenario reads what is open as a scenario.
func (in *input) scenario(name string) (s *scenario.Scenario, text []byte, err error) {
	if text, err = in.file.TextUpTo(maxDocument); err == nil {
		s, err = scenario.ReadFile(bytes.NewReader(text), name)
	}
	return s, text, err
}

// misfit is the error of a command that has read a log, and finds nothing of its subject there.
type misfit struct{ error }

// elsewhere adds to a misfit which command is for the file.
func (in *input) elsewhere(err error) error {
	if _, is := errors.AsType[misfit](err); !is || in.file == nil {
		return err
	}
	return errors.Join(err, in.file.Refuse(in.cmd.Name(), nil))
}

// misplaced explains why a command could not read a file, if that is one for another command. A pipe cannot be read again.
func misplaced(command, name string, err error) error {
	if info, missing := os.Stat(name); err == nil || missing != nil || !info.Mode().IsRegular() {
		return err
	}
	file, missing := infile.Open(name)
	if missing != nil {
		return err
	}
	defer file.Close()
	return logfile.Options{}.Open(file, name).Refuse(command, err)
}

// onLog completes a command that makes a table or a picture of one log, which is read or comes from a run.
func onLog(a *app, cmd *cobra.Command, show func(*output, *trace.Log) error, moreForms ...string) *cobra.Command {
	cmd.Args = oneFile
	o := addOutput(a, cmd, append(withPictures(tableForms), moreForms...)...)
	in := addInput(o, cmd)
	addAll(o, cmd, "show every row")
	addBrief(o, cmd)
	addLook(o, cmd)
	cmd.RunE = o.running(func(args []string) error {
		logs, err := in.read(args[0], false)
		if err != nil {
			return err
		}
		return in.elsewhere(show(o, logs[0]))
	})
	return cmd
}
