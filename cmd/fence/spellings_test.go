package main

import (
	"fmt"
	"io"
	"regexp"
	"strings"
	"testing"
	"time"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/clocksync/ntplog"
	"fence/fencekit/logfile"
	"fence/fencekit/recordings"
	"fence/fencekit/trace"
	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

var dateLayouts = []string{
	time.RFC3339, time.DateTime, time.RFC1123Z, time.ANSIC, time.UnixDate, "2006/01/02 15:04:05,000 -0700",
	"20060102T150405Z0700", "02/Jan/2006:15:04:05 -0700", "02-Jan-2006 15:04:05", "02.01.2006 15:04:05",
	"02 Jan 2006 15:04:05.000", "Jan 2, 2006 @ 15:04:05.000", "January 2th 2006, 15:04:05", "2006-01-02 @ 15:04:05",
	"Mon 2006-01-02 15:04:05 MST", "1/2/2006, 3:04:05.000 PM", "2/1/2006 15:04:05", "2006-01-02 15:04:05 -0700 MST",
}

// A dateFormat is a kind of file with dates. Its reader returns the first time, and how much later the second is.
type dateFormat struct {
	header, row string
	read        func(t *testing.T, text string) (first time.Time, later time.Duration, err error)
}

var dateFormats = map[string]dateFormat{
	"timeline":    {"", "%s | a | grant", eventTimes(trace.Read)},
	"CSV":         {"time,actor,event\n", "%q,a,grant", eventTimes(readApplication)},
	"logfmt":      {"", "time=%q actor=a event=grant", eventTimes(readApplication)},
	"logfmt lead": {"", "%s actor=a event=grant", eventTimes(readApplication)},
	"JSON":        {"", `{"time":%q,"actor":"a","event":"grant"}`, eventTimes(readApplication)},
	"JSON lead":   {"", `%s {"actor":"a","event":"grant"}`, eventTimes(readApplication)},
	"pause table": {"# recorded: 90 days\nstart,pause_ms\n", "%q,250", pauseTimes},
	"NTP log":     {"", "%s db1 chronyd[7]: System clock was stepped by 2.000000 seconds", stepTimes},
}

// readApplication reads the log of an application. With Words, no other reader is tried.
func readApplication(r io.Reader) (*trace.Log, error) {
	return logfile.Options{Words: []string{"grant=grant"}, Stdin: r}.ReadAll("-")
}

func eventTimes(read func(io.Reader) (*trace.Log, error)) func(*testing.T, string) (time.Time, time.Duration, error) {
	return func(_ *testing.T, text string) (time.Time, time.Duration, error) {
		l, err := read(strings.NewReader(text))
		if err != nil {
			return time.Time{}, 0, err
		}
		origin, err := timestamp.Parse(l.Header.Origin.String())
		return origin.UTC(), l.Events[len(l.Events)-1].At, err
	}
}

// pauseTimes returns no first time, since stops count from the start of their recording.
func pauseTimes(t *testing.T, text string) (time.Time, time.Duration, error) {
	WriteFile(t, "pauses.csv", text)
	s, err := recordings.LoadPauses("pauses.csv", recordings.Open, 0)
	if err != nil || !s.Timed {
		return time.Time{}, 0, fmt.Errorf("no times: %v %q", err, s.Remarks)
	}
	return time.Time{}, s.Stops[1].At - s.Stops[0].At, nil
}

func stepTimes(_ *testing.T, text string) (time.Time, time.Duration, error) {
	l, err := ntplog.Parse(text, "chrony.log")
	if err != nil {
		return time.Time{}, 0, err
	}
	if len(l.Samples) != 2 {
		return time.Time{}, 0, fmt.Errorf("not two steps: %q", l.Remarks())
	}
	return l.Samples[0].Time, l.Samples[1].Time.Sub(l.Samples[0].Time), nil
}

func (f dateFormat) text(first, second string) string {
	return f.header + fmt.Sprintf(f.row+"\n"+f.row+"\n", first, second)
}

func TestEveryFormatReadsEveryDate(t *testing.T) {
	t.Chdir(t.TempDir())
	// The second date, 4 January, is ambiguous in numbers, and in another zone where the layout has one.
	first := time.Date(2026, 12, 24, 13, 3, 4, 0, time.UTC)
	second := time.Date(2027, 1, 4, 0, 30, 0, 0, time.UTC)
	for _, layout := range dateLayouts {
		shown := second
		if strings.Contains(layout, "07") || strings.Contains(layout, "MST") {
			shown = second.In(time.FixedZone("JST", 9*3600))
		}
		for name, f := range dateFormats {
			text := f.text(first.Format(layout), shown.Format(layout))
			at, later, err := f.read(t, text)
			if err != nil || later != second.Sub(first) || !at.Equal(first) && name != "pause table" {
				t.Errorf("%s: got %v and %v later, %v, for\n%s", name, at, later, err, text)
			}
		}
	}
}

func TestEveryFormatNamesAnAmbiguousDate(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, f := range dateFormats {
		_, _, err := f.read(t, f.text("03/04/2025 09:00:00", "04/04/2025 09:00:00"))
		if name == "pause table" { // it takes the order that keeps its pauses closest together, and says so
			s, _ := recordings.LoadPauses("pauses.csv", recordings.Open, 0)
			if said := strings.Join(s.Remarks, "; "); err != nil || !strings.Contains(said, "like 2026-12-24") {
				t.Errorf("%s: got %v and %q, want a remark on how to write the date", name, err, said)
			}
			continue
		}
		if err == nil || !strings.Contains(err.Error(), "like 2026-12-24") {
			t.Errorf("%s: got %v, want advice on how to write the date", name, err)
		}
	}
}

func TestHelpOmitsADefaultDurationOfZero(t *testing.T) {
	if help := MustRun(t, "audit", "-h"); !strings.Contains(help, "--skew duration") ||
		strings.Contains(help, "(default 0") {
		t.Errorf("got\n%s", help)
	}
}

func TestEveryInputReadsEveryDuration(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	const mark = "DURATION"
	inputs := []struct {
		file, text string
		args       []string
	}{
		{"", "", []string{"compare", "--trials", "2", "--lease", mark}},
		{"", "", []string{"compare", "--trials", "2", "--pause", mark, "--pause-p", "0.29"}},
		{"m.log", "0 | a | grant | to=b until=5\n", []string{"audit", "m.log", "--all", "--margin", mark}},
		{"", "", []string{"run", "mutex/coordinator", "--until", mark}},
		{"", "", []string{"run", "mutex/coordinator", "--set", "fault=at 1ms pause P1 for " + mark}},
		{"p.yaml", "lease: DURATION\n", []string{"compare", "--trials", "2", "--params", "p.yaml"}},
		{"t.log", "0 | a | grant | to=b until=5\n\"DURATION\" | a | pause | for=DURATION\n",
			[]string{"audit", "t.log"}},
		{"w.csv", "time,actor,event,ttl\n0,a,grant,\"DURATION\"\n100000,b,grant,1s\n", []string{"audit", "w.csv"}},
		{"p.csv", "# recorded: 30 days\npause\n\"DURATION\"\n1.5s\n",
			[]string{"advise", "--pauses", "p.csv", "--lease", mark}},
		{"p.csv", "# recorded: DURATION\npause\n1s\n", []string{"advise", "--pauses", "p.csv", "--lease", "15s"}},
		{"p.csv", "pause\n1s\n", []string{"advise", "--pauses", "p.csv", "--lease", "15s", "--recorded", mark}},
	}
	echoes := regexp.MustCompile(`(?m)^fence .*$`) // of the command line
	answer := func(r Result) string { return echoes.ReplaceAllString(r.Out, "") }
	for _, in := range inputs {
		run := func(spelling string) Result {
			if in.file != "" {
				WriteFile(t, in.file, strings.ReplaceAll(in.text, mark, spelling))
			}
			return Fence(sliceutil.Map(in.args, func(arg string) string {
				return strings.ReplaceAll(arg, mark, spelling)
			})...)
		}
		want := run("3m36s")
		if want.Code == cli.ExitBadInput {
			t.Errorf("%q: %s", in.args, want.Errors)
			continue
		}
		spellings := []string{"3.6min", "216 seconds", "3 min 36 s", "0.0025d", "PT3M36S"}
		if !strings.HasSuffix(in.file, ".csv") { // tables have their own rule for commas
			spellings = append(spellings, "216,000 ms")
		}
		for _, spelling := range spellings {
			got := run(spelling)
			if got.Code != want.Code || answer(got) != answer(want) {
				t.Errorf("%q %q with %s: got\n%s%swant\n%s", in.args, in.text, spelling,
					answer(got), got.Errors, answer(want))
			}
		}
	}
}
