package logcmd

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/leaders"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
	"fence/internal/input/duration"
	"fence/internal/textutil"
	"fence/plots"
	"fence/report"
	"fence/report/screens"
)

// parseOffsets reads the entries of --offset.
func parseOffsets(entries []string) (map[string]time.Duration, error) {
	if entries == nil {
		return nil, nil
	}
	offsets := map[string]time.Duration{}
	for _, entry := range entries {
		host, text, _ := textutil.CutLast(entry, "=")
		offset, err := duration.Parse(text)
		if err != nil || host == "" || offset.Abs() > 366*24*time.Hour {
			return nil, fmt.Errorf("offset = %q: must be HOST=DURATION, such as pod-b=-2h or pod-b=350ms. "+
				"The duration can be at most a year", entry)
		}
		if _, twice := offsets[host]; twice {
			return nil, fmt.Errorf("offset = %q: this host already has an offset; give only one per host", entry)
		}
		offsets[host] = offset
	}
	return offsets, nil
}

// checkSettings refuses a --lease or --deadline that had no effect on the log.
func checkSettings(cmd *cobra.Command, in *runinput.Input, name string, l *trace.Log) error {
	for _, flag := range []string{"lease", "deadline"} {
		switch value, _ := cmd.Flags().GetDuration(flag); {
		case !in.Given(flag):
		case !leaders.Is(l) || in.Is(logfile.Timeline):
			return fmt.Errorf("--%s applies only to the original logs of a leader election, not to %s", flag, name)
		case value == 0:
			return fmt.Errorf("%s = 0s: must be above 0; omit --%[1]s to use the default", flag)
		}
	}
	return nil
}

// offerPatterns prints a file of patterns to start from, if the error is for a log that needs one.
func offerPatterns(o *cli.Output, err error) error {
	unknown, is := errors.AsType[*logfile.UnknownText](err)
	if !is || unknown.Starter == "" {
		return err
	}
	if o.Format() != "table" || o.IsFile() {
		return fmt.Errorf("%w\nrun the command without -f and -o to print a starter pattern file", err)
	}
	io.WriteString(o.App.Stdout, unknown.Starter)
	return fmt.Errorf("%w\na starter pattern file was written to standard output: "+
		"save it with > mine.yaml, check its guesses, and decide any lines under undecided", err)
}

// tellLeaders tells who led when.
func tellLeaders(o *cli.Output, cmd *cobra.Command, name string, l *trace.Log, skew time.Duration) error {
	if cmd.Flags().Changed("margin") {
		return errors.New("--margin does not apply to leader election logs: " +
			"it evaluates a check before each write, and these logs have no writes")
	}
	l.Header.Doubt.Skew = skew
	s, err := leaders.Tell(l)
	if err != nil {
		return err
	}
	r := report.Leaders(name, s)
	r.Case, _ = cmd.Flags().GetInt("case")
	switch {
	case cli.IsPicture(o.Format()):
		err = o.WritePicture(plots.Leaders(s, r.Case))
	case o.WantsBrief():
		err = o.WriteBrief(screens.Leaders(shownCommand(o), s))
	default:
		r.All = o.WantsAllRows()
		err = o.WriteReport(r)
	}
	if err != nil {
		return err
	}
	shown := !o.IsFile() && !cli.IsPicture(o.Format()) && o.Format() != "html"
	if s.Audit.Report.Found > 0 {
		return render.Found(o, shown, 1, []string{s.Answer})
	}
	return o.CheckStrict(shown, s.Audit.Report.Verdicts[0])
}
