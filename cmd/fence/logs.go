package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/fencekit/export"
	"fence/fencekit/spans"
	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
)

var timelineBlock = regexp.MustCompile("(?m)^ {0,3}(```+|~~~+)[ \t]*timeline")

// readLogs reads the one log of a file, or every timeline of a Markdown text. A file of traces, as OpenTelemetry and Jaeger
// export them, is the log that package spans makes of it; a history of transactions, that of package history.
func (a *app) readLogs(name string, traces spans.Options) ([]*trace.Log, error) {
	if a.hasMap() { // no format has to be recognised, so the text need not be in memory
		file, err := open(name, a.stdin)
		if err != nil {
			return nil, err
		}
		defer file.Close()
		return a.applicationLog(file, name, traces)
	}
	text, err := readAll(name, a.stdin)
	if err != nil {
		return nil, err
	}
	return a.logsOf(text, name, traces)
}

// logsOf is readLogs for a text that has been read. One with a map, or of no other form, is the log of an application.
func (a *app) logsOf(text []byte, name string, traces spans.Options) ([]*trace.Log, error) {
	if a.hasMap() {
		return a.applicationLog(bytes.NewReader(text), name, traces)
	}
	logs, err := parseLogs(text, name, traces)
	if errors.Is(err, trace.ErrNotLog) {
		if logs, err := a.applicationLog(bytes.NewReader(text), name, traces); !errors.Is(err, trace.ErrNotLog) {
			return logs, err
		}
	}
	if err != nil {
		return nil, err
	}
	return a.sayRemarks(name, logs...), nil
}

func (a *app) applicationLog(in io.Reader, name string, traces spans.Options) ([]*trace.Log, error) {
	if err := ofTraces(traces, name, false); err != nil {
		return nil, err
	}
	l, err := a.names.Read(in)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	a.mapped = true
	return a.sayRemarks(name, l), nil
}

func (a *app) sayRemarks(name string, logs ...*trace.Log) []*trace.Log {
	for _, l := range logs {
		for _, said := range l.Header.Remarks {
			if !a.showsRemarks {
				a.say("%s: %s", name, said)
			}
		}
	}
	return logs
}

// addMap adds the flags that translate the log of an application.
func (a *app) addMap(fs *pflag.FlagSet) {
	fs.StringSliceVar(&a.names.Map, "map", nil, "CSV, logfmt, JSON lines: `FIELD=COLUMN` for time, actor, event, token, …")
	fs.StringSliceVar(&a.names.Words, "words", nil, "CSV, logfmt, JSON lines: `WORD=EVENT`, such as acquired=grant,saved=applied")
}

func (a *app) hasMap() bool { return a.names.Map != nil || a.names.Words != nil }

func parseLogs(text []byte, name string, traces spans.Options) (logs []*trace.Log, err error) {
	isExport := export.Recognises(text)
	isTraces := !isExport && spans.Recognises(text)
	if err := ofTraces(traces, name, isTraces); err != nil {
		return nil, err
	}
	if isTraces {
		l, err := traces.Read(bytes.NewReader(text), name)
		return []*trace.Log{l}, err // which names the file
	}
	if bytes.Contains(text, []byte("timeline")) && timelineBlock.Match(text) { // most logs have no such word, which is found sooner
		logs, err = trace.ReadMarkdown(bytes.NewReader(text))
	} else if isExport {
		logs = make([]*trace.Log, 1)
		logs[0], err = export.Read(text)
	} else if history.Recognises(text) {
		logs = make([]*trace.Log, 1)
		logs[0], err = history.Read(text)
	} else {
		var l *trace.Log
		l, err = trace.Read(bytes.NewReader(text))
		logs = []*trace.Log{l}
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return logs, nil
}

// traceID is what the flag --trace takes.
var traceID = regexp.MustCompile(`^[0-9a-fA-F]{1,32}$`)

// ofTraces refuses flags of traces that are wrong, or that would mean nothing.
func ofTraces(o spans.Options, name string, traces bool) error {
	switch {
	case o.Trace != "" && !traceID.MatchString(o.Trace):
		return fmt.Errorf("trace = %q: must be 1 to 32 hexadecimal digits", o.Trace)
	case o != spans.Options{} && !traces:
		return fmt.Errorf("allow-missing-parents, trust-status, trace: of files of traces; must not be given for %s, which is none",
			name)
	}
	return nil
}

// addTraces adds the flags that say how strictly a file of traces is taken.
func addTraces(fs *pflag.FlagSet) *spans.Options {
	o := &spans.Options{}
	fs.BoolVar(&o.AllowMissingParents, "allow-missing-parents", false, "traces: not needed; a span whose parent is missing is always a root")
	fs.BoolVar(&o.TrustStatus, "trust-status", false,
		"traces: a call that did not fail had its reply, whatever the labels of its ends say")
	fs.StringVar(&o.Trace, "trace", "", "traces: read only the one with this `id`")
	return o
}

func addTimeline(fs *pflag.FlagSet) {
	fs.Int("timeline", 1, "Markdown with several timelines: `which` one, counted from 1")
}

// timeline returns the log of a file that the flag of that name chooses.
func (o *output) timeline(cmd *cobra.Command, name string, logs []*trace.Log) (*trace.Log, error) {
	n, _ := cmd.Flags().GetInt("timeline") // addTimeline has made it
	if n < 1 || n > len(logs) {
		return nil, fmt.Errorf("timeline = %d: must be within [1, %d], as %s has %s", n, len(logs), name, several(len(logs), "timeline"))
	}
	if len(logs) > 1 && !cmd.Flags().Changed("timeline") {
		o.remark("%s has %d timelines; this is the first, and --timeline chooses another", name, len(logs))
	}
	if len(logs[n-1].Events) == 0 {
		return nil, fmt.Errorf("%s: the log has no events; must have one at least", name)
	}
	return logs[n-1], nil
}
