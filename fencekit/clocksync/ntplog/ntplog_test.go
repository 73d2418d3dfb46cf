package ntplog

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"
)

// The figures are those of the examples in chrony.conf(5) and in ntpd's page on monitoring.
const (
	tracked  = "2017-08-22 13:22:36 203.0.113.15 2 -3.541 0.075 -8.621e-06 N 2 2.940e-03 -2.084e-04 1.534e-02 3.472e-04 8.304e-03\n"
	measured = "2016-11-09 05:40:50 203.0.113.15 N 2 111 111 1111 10 10 1.0 -4.966e-03 2.296e-01 1.577e-05 1.615e-01 7.446e-03 " +
		"CB00717B 4B D K\n"
	fitted = "2016-08-10 05:40:50 203.0.113.15 6.261e-03 -3.247e-03 2.220e-03 1.874e-06 1.080e-06 7.8e-02 16 0 8 0.00\n"
	loop   = "50935 75440.031 0.000006019 13.778190 0.000351733 0.0133806 6\n"
	peer   = "48773 10847.650 SPECTRACOM(4) 9714 -0.001605376 0.000000000 0.001424877 0.000958674\n"
	wrong  = "System clock wrong by 1.500000 seconds"
)

func parsed(t *testing.T, text string) *Log {
	t.Helper()
	l, err := Parse(text, "x")
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	return l
}

func ExampleParse() {
	for _, text := range []string{tracked, measured, fitted, loop, peer, "Mar  1 10:00:00 db chronyd[9]: " + wrong} {
		l, err := Parse(text, "example")
		if err != nil {
			panic(err)
		}
		s := l.Samples[0]
		fmt.Printf("%s, %s: ahead by %v in [%.4f, %.4f], %.3f and %.3f ppm\n",
			l.Format, s.Stamp, Duration(s.Offset), s.Low, s.High, s.Drift, s.Residual)
	}
	// Output:
	// chrony tracking, 2017-08-22 13:22:36: ahead by -8.621µs in [-0.0083, 0.0083], -3.541 and NaN ppm
	// chrony measurements, 2016-11-09 05:40:50: ahead by 4.966ms in [-0.1098, 0.1198], NaN and NaN ppm
	// chrony statistics, 2016-08-10 05:40:50: ahead by -3.247ms in [NaN, NaN], NaN and 1.874 ppm
	// ntpd loopstats, 1998-05-02T20:57:20.031Z: ahead by -6.019µs in [NaN, NaN], -13.778 and NaN ppm
	// ntpd peerstats, 1992-05-31T03:00:47.65Z: ahead by 1.605376ms in [NaN, NaN], NaN and NaN ppm
	// chrony messages, Mar 1 10:00:00: ahead by -1.5s in [NaN, NaN], NaN and NaN ppm
}

func TestFormsOfSystemLogs(t *testing.T) {
	for form, want := range map[string]string{
		"2024-03-01T10:00:00Z reference.c:1:(maybe_log_offset) %s":                    "",
		"\ufeffMar  1 10:00:00 db chronyd[9]: %s, adjustment started\r\n":             "db",
		"Mar 01 10:00:00.000000 db chronyd[9]: %s":                                    "db",
		"2024-03-01T11:00:00+0100 db chronyd[9]: %s":                                  "db",
		"<28>1 2024-03-01T05:00:00.000000-05:00 db chronyd 9 - - %s":                  "db",
		"Fri 2024-03-01 10:00:00 UTC db chronyd[9]: %s":                               "db",
		"1709287200.000000 db chronyd[9]: %s":                                         "db",
		`{"MESSAGE":"%s","_HOSTNAME":"db","__REALTIME_TIMESTAMP":"1709287200000000"}`: "db",
	} {
		s := parsed(t, fmt.Sprintf(form, wrong)).Samples[0]
		if s.Source != want || s.Time.UTC().Format(time.Stamp) != "Mar  1 10:00:00" || s.Correction() != 1500*time.Millisecond {
			t.Errorf("%s: got %+v", form, s)
		}
	}
}

func TestAStepCountsOnceAndMayTurnTheLogBack(t *testing.T) {
	l := parsed(t, `Dec 31 23:59:00 db chronyd[9]: System clock wrong by -60.000000 seconds
Dec 31 23:58:00 web chronyd[9]: System clock wrong by 2.000000 seconds
Dec 31 23:58:00 db chronyd[9]: System clock was stepped by -60.000000 seconds
Jan  1 00:01:00 db chronyd[9]: System clock was stepped by 3.000000 seconds`)
	steps, remark := l.Steps()
	if fmt.Sprint(steps) != "[-1m0s 2s 3s]" || l.Skipped != nil || !l.Samples[0].Stepped || !strings.HasSuffix(remark, "every 3m0s") {
		t.Errorf("got %+v, %s", l, remark)
	}
}

func TestBadLinesAreCounted(t *testing.T) {
	for _, c := range []struct{ line, from, to, want string }{
		{tracked, "8.304e-03", "8.304e-0", "damaged"},
		{tracked, tracked, loop, "damaged"},
		{tracked, " N ", " ? ", "not synchronised"},
		{tracked, "13:22", "12:22", "backwards"},
		{tracked, "08-22", "02-30", "does not exist"},
		{tracked, "e-06", "e+60", "250 years"},
		{measured, " 2.296", " -2.296", "round trip is negative"},
		{measured, "111 111", "101 111", "another request"},
		{peer, "0.000000000", "-0.01", "round trip is negative"},
		{loop, "0.000006019", "nan", "damaged"},
		{loop, "75440", "95440", "does not exist"},
		{"System\u00a0" + wrong[7:] + "\n", "1.5", "1,5", "damaged"},
	} {
		l := parsed(t, c.line+strings.Replace(c.line, c.from, c.to, 1)+c.line)
		if got := fmt.Sprint(l.Remarks()); len(l.Samples) != 2 || !strings.HasPrefix(got, "[x:2: ") || !strings.Contains(got, c.want) {
			t.Errorf("%q: got %d samples and %s, want %s", c.to, len(l.Samples), got, c.want)
		}
	}
}

func TestFilesThatAreRefused(t *testing.T) {
	if _, err := Parse("pause_ms\n4\n", "x"); !errors.Is(err, ErrUnknown) {
		t.Errorf("got %v", err)
	}
	for text, want := range map[string]string{
		strings.Replace(tracked, "N", "?", 1):          "no usable line",
		loop + "50934" + loop[5:] + "50933" + loop[5:]: "oldest first",
	} {
		if _, err := Parse(text, "x"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, text := range []string{tracked, measured, fitted, loop, peer, "Mar 1 10:00:00 db chronyd: " + wrong + " (step)\n"} {
		f.Add(text + text)
	}
	for _, lines := range tellings {
		f.Add(strings.NewReplacer("%+.6f", "+1.5", "%.6f", "1.5").Replace("1 Mar 10:00:00 ntpd[9]: " + strings.Join(lines, "\n")))
	}
	f.Fuzz(func(t *testing.T, text string) {
		l, err := Parse(text, "x")
		if err != nil {
			return
		}
		steps, _ := l.Steps()
		for i, s := range l.Samples {
			if !(math.Abs(steps[i].Seconds()+s.Offset) < 1e-5) || s.RoundTrip < 0 || s.Low > s.High {
				t.Errorf("got %+v with the step %v", s, steps[i])
			}
		}
	})
}

func TestNoStepOfASystemLogIsLost(t *testing.T) {
	l, err := Parse("a chronyd[1]: System clock wrong by -5.0 seconds\na chronyd[2]: System clock was stepped by 30.0 seconds\n"+
		"a chronyd[2]: Backward time jump detected!\nb ntpd[3]: time reset -0.5 s\n", "syslog")
	if err != nil {
		t.Fatal(err)
	}
	if steps, _ := l.Steps(); fmt.Sprint(steps) != "[-5s 30s -500ms]" || len(l.Skipped) != 1 {
		t.Errorf("steps %v, skipped %v", steps, l.Skipped)
	}
}
