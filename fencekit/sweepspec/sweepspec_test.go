package sweepspec

import (
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/protocol"
)

func ExampleParseAxis() {
	x, err := ParseAxis("pause", "1s..2s/500ms,mix(0.5:uniform(1s,2s),0.5:3s)")
	fmt.Printf("%q %v\n", x.Values, err)
	// Output: ["1s" "1.5s" "2s" "mix(0.5:uniform(1s,2s),0.5:3s)"] <nil>
}

func TestOnlyARangeOfWholeNumbersNeedsNoStep(t *testing.T) {
	if x, err := ParseAxis("clients", "2..4"); err != nil || strings.Join(x.Values, ",") != "2,3,4" {
		t.Errorf("got %v, %v", x.Values, err)
	}
	if _, err := ParseAxis("pause-p", "0..1"); err == nil {
		t.Error("a range of probabilities without a step is accepted")
	}
}

func TestValuesOfKnobs(t *testing.T) {
	for list, want := range map[string]string{
		"0..0.3/0.1":             "0|0.1|0.2|0.3",
		"0..1s/500ms, 5s":        "0s|500ms|1s|5s",
		"uniform(1s,2s),exp(1s)": "uniform(1s,2s)|exp(1s)",
		"file(../a/b.csv)":       "file(../a/b.csv)",
		"[P1,P2,P3],[P3,P2,P1]":  "P1,P2,P3|P3,P2,P1",
		",at 5ms crash P1":       "|at 5ms crash P1",
		"1..3":                   `x = "1..3": a range must be from..to/step, such as 0s..2s/250ms`,
		"0..1/0.3": "fencekit: range: x = 0..1/0.3: " +
			"the steps reach 0.9 and miss the end of the range, 1",
		"r(x) w(y); r(y) w(x),..": "r(x) w(y); r(y) w(x)|..",
	} {
		values, err := ParseKnob("x", list)
		if got := strings.Join(values, "|"); err == nil && got != want || err != nil && err.Error() != want {
			t.Errorf("%s: got %s, %v, want %s", list, got, err, want)
		}
	}
}

func TestSizes(t *testing.T) {
	for list, want := range map[string]string{"2,4..6": "2456", "2..8/3": "258", "0": "", "3..2": "", "2..1001": "", "1..2/0.5": "", "": ""} {
		all, err := ParseSizes(list)
		got := ""
		for _, s := range all {
			got += fmt.Sprint(s.N)
		}
		if got != want || (err == nil) == (want == "") {
			t.Errorf("%s: got %s, %v, want %s", list, got, err, want)
		}
	}
}

func noFile(string) (io.ReadCloser, error) { return nil, os.ErrNotExist }

func TestRemarks(t *testing.T) {
	for words, want := range map[string]string{
		"lease=3s,5s":              "",
		"pause=0s pause-p=0.1,0.2": "pause-p has no effect",
		"pause-p=0.5 pause-rate=1": "pause-p has no effect",
	} {
		g, err := ReadGrid(strings.Fields(words), noFile)
		got := strings.Join(append(g.Remarks(), g.Idle...), "\n")
		if err != nil || !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, %v, want %q", words, got, err, want)
		}
	}
}

// FuzzWords reads any words. What is accepted has something to run.
func FuzzWords(f *testing.F) {
	for _, text := range []string{"lease=3s,5s margin=0s..1s/250ms", "n=2..4 loss=0..0.2/0.1 rows=runs", "ring=[P1,P2] ring=[", "=", "params=", "a.lease=,"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		words := strings.Split(text, " ")
		if g, err := ReadGrid(words, noFile); err == nil && (len(g.Combinations) == 0 || g.Combinations[0].Validate() != nil) {
			t.Errorf("%q is accepted, and cannot be run", text)
		}
		if c, err := ReadCosts(&election.Family, words, protocol.NewFileReader(noFile)); err == nil && len(c.Options.Settings)*len(c.Options.Algorithms)*c.Options.Runs == 0 {
			t.Errorf("%q is accepted, and has no run", text)
		}
	})
}
