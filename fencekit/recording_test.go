package fencekit_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fence/fencekit"
)

func ExampleRecorded() {
	f, err := fencekit.Recorded("../data/pauses.csv")
	if err == nil {
		f, err = f.Describe()
	}
	show(f, err, "column", "count", "median", "max")
	e := fencekit.New()
	err = e.Set("pause", "file(../data/pauses.csv)")
	fmt.Printf("%.4g a second, %v\n", e.Params.PauseRate, err)
	// Output:
	// column    count  median    max
	// pause_ms   1737    7.85   1496
	// time_s     1737   56.13  119.7
	// 5.982 a second, <nil>
}

func TestSetIsAsAParameterFileHasIt(t *testing.T) {
	e := fencekit.New()
	for _, p := range fencekit.Parameters() {
		if err := e.Set(p.Name, p.Get(&e.Params)); err != nil {
			t.Errorf("%s: its own value is refused: %v", p.Name, err)
		}
	}
	if want := fencekit.New().Params.Lease; e.Params.Lease != want {
		t.Errorf("the lease is %v after setting what it was, want %v", e.Params.Lease, want)
	}
	missing, err := filepath.Abs("no such.csv")
	if err != nil {
		t.Fatal(err)
	}
	_, unread := fencekit.Recorded("no such.csv")
	for name, c := range map[string]struct {
		err  error
		want string
	}{
		"unknown":          {e.Set("leese", "3s"), "lease"},
		"not a duration":   {e.Set("lease", "long"), `lease = "long"`},
		"missing file":     {e.Set("pause", "file(no such.csv)"), "looked for " + missing},
		"missing recorded": {unread, "looked for " + missing},
	} {
		if c.err == nil || !strings.Contains(c.err.Error(), c.want) || strings.Contains(c.err.Error(), "\n") {
			t.Errorf("%s: got error %v, want one line with %q", name, c.err, c.want)
		}
	}
}

// recordings are files of pauses in a folder of the test's own, in which it then runs.
func recordings(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{
		"rated.csv": "# recorded: 100s\npause_ms\n4000\n5000\n",
		"bare.csv":  "timestamp_ms,pause_ms\n1603962477508,4000\n1603962492697,5000\n",
		"two.csv":   "# recorded: 100s\npause_ms,gc_ms\n4000,40\n5000,30\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}

func TestRecordedTakesWhatPauseTakes(t *testing.T) {
	recordings(t)
	const unrated = "2 pauses of bare.csv, which does not say how long the recording lasted"
	for _, c := range []struct {
		path    string
		first   float64
		caption string
	}{
		{"bare.csv", 4000, unrated}, {"file(bare.csv)", 4000, unrated}, {"file(bare.csv,pause_ms)", 4000, unrated},
		{"file(two.csv,gc_ms)", 40, "2 pauses of two.csv, 0.02 per second of running time"},
		{"two.csv", 4000, "2 pauses of two.csv, 0.02 per second of running time; two.csv has several columns that " +
			"may hold durations: pause_ms is used, not gc_ms; to use the other, write file(two.csv,gc_ms)"},
	} {
		f, err := fencekit.Recorded(c.path)
		if err != nil {
			t.Errorf("%s: %v", c.path, err)
		} else if got := col[float64](t, f, "pause_ms")[0]; got != c.first || f.Caption() != c.caption {
			t.Errorf("%s: got %v and %q, want %v and %q", c.path, got, f.Caption(), c.first, c.caption)
		}
	}
}

func TestCaptionsSayWhichRateOfPausesIsUsed(t *testing.T) {
	recordings(t)
	for _, c := range []struct{ set, want string }{
		{"pause file(rated.csv)", "used pause-rate 0.02, pause file(rated.csv,pause_ms). The trials have pauses. "},
		{"pause file(rated.csv)", ". The rate of pauses is the recorded one; "},
		{"pause file(bare.csv) pause-rate 0.5", "used pause-rate 0.5, pause file(bare.csv,pause_ms). "},
		{"pause file(rated.csv) pause-p 0.5", "used pause-p 0.5, pause file(rated.csv,pause_ms). "},
		{"pause uniform(1s,2s) pause-p 0.29", "used pause-p 0.29, pause uniform(1s,2s). "},
	} {
		e := fencekit.New()
		for words := strings.Fields(c.set); len(words) > 0; words = words[2:] {
			if err := e.Set(words[0], words[1]); err != nil {
				t.Fatal(err)
			}
		}
		if got := e.Describe(); !strings.Contains(got, c.want) {
			t.Errorf("%s:\ngot  %s\nwant %s", c.set, got, c.want)
		}
	}
}

func TestGridsSayWhichRateOfPausesIsUsed(t *testing.T) {
	recordings(t)
	e := fencekit.New()
	e.Trials = 1
	files := fencekit.Axis{Name: "pause", Values: []string{"file(rated.csv)", "file(rated.csv)*2"}, Rated: true}
	for _, c := range []struct {
		axes []fencekit.Axis
		want string
	}{
		{[]fencekit.Axis{files}, "The rows use pause-rate 0.02 with file(rated.csv,pause_ms), " +
			"0.02 with file(rated.csv,pause_ms)*2; fence"},
		{[]fencekit.Axis{{Name: "pause", Values: files.Values[:1]}},
			"The rows use pause-rate 0.02 with file(rated.csv,pause_ms); fence"},
		{[]fencekit.Axis{files, {Name: "pause-p", Values: []string{"0", "1"}}}, "pause-p (0, 1). Holds are counted after a warm-up of up to 75 s; fence"},
	} {
		f, err := fencekit.Grid(context.Background(), e, c.axes...)
		if err != nil || !strings.Contains(f.Caption(), c.want) {
			t.Errorf("got %q and error %v, want it to say %q", f.Caption(), err, c.want)
		}
	}
	if err := e.Set("pause", "file(bare.csv)"); err != nil {
		t.Fatal(err)
	}
	if err := e.Validate(); !errors.Is(err, fencekit.ErrNoRate) {
		t.Errorf("without a rate: got %v", err)
	}
	f, err := fencekit.Grid(context.Background(), e, fencekit.Axis{Name: "pause-rate", Values: []string{"1", "2"}})
	if got := f.Caption(); err != nil || strings.Contains(got, "pause-p") || strings.Contains(got, "the rate") {
		t.Errorf("got %q and error %v, want no other rate than those that vary", got, err)
	}
}

// A cell that shows no caption hears of it all the same, and once, though it sets its parameters at every drawing.
func TestSetRemarksWhatARecordingLeavesOpen(t *testing.T) {
	recordings(t)
	here, err := os.Getwd() // whole names, which no other test has had remarks on
	if err != nil {
		t.Fatal(err)
	}
	var said strings.Builder
	log.SetOutput(&said)
	defer log.SetOutput(os.Stderr)
	for range 2 {
		e := fencekit.New()
		for _, pause := range []string{"file(%s/bare.csv)", "file(%s/rated.csv)", "file(%s/two.csv)", "file(%s/two.csv,gc_ms)", "3s", "4s"} {
			if err := e.Set("pause", strings.Replace(pause, "%s", here, 1)); err != nil {
				t.Fatal(err)
			}
		}
	}
	got := said.String()
	if strings.Count(got, "\n") != 1 ||
		!strings.Contains(got, "/two.csv has several columns that may hold durations: pause_ms is used") {
		t.Errorf("got\n%s", got)
	}
}
