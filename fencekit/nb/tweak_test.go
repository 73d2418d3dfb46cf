package nb

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestWithoutAPageTheFirstDrawingShowsWithALine(t *testing.T) {
	f := &fake{}
	at(t, f)
	Tweak(func(in Values) []any { return []any{fmt.Sprint("x is ", in.Int("x"))} }, twoControls()...)
	if len(f.shown) != 2 || f.shown[1].data[plainText] != "x is 5" {
		t.Fatalf("got %v", f.shown)
	}
	if line := f.shown[0].data[htmlText].(string); !strings.Contains(line, "Shown for x=5, seed=7.") ||
		!strings.Contains(line, "fence lab") || strings.Contains(line, "<script") {
		t.Errorf("the line is %q", line)
	}
}

func TestSteps(t *testing.T) {
	at(t, kernel{})
	calls := 0
	tweaks = []*tweak{{controls: twoControls(), draw: func(in Values) []any {
		calls++
		switch in.Int("x") {
		case 1:
			Check(errors.New("one is wrong"))
		case 2:
			panic("two")
		case 3:
			return []any{struct{ *strings.Builder }{}} // whose String panics
		}
		Say("**said**")
		return []any{"x < " + in.Text("seed")}
	}}}
	t.Cleanup(func() { tweaks = nil; stepContext.Store(nil) })
	for _, c := range []struct {
		request, want string
		calls         int
	}{
		{`{"values": ["4", "8"]}`, `<b>said</b></p></div><div><pre style="margin:0;white-space:pre-wrap">x &lt; 8<`, 1},
		{`{"values": ["4", "8"], "resting": true}`, "<b>said</b>", 1},
		{`{"values": ["4", "7"], "resting": true}`, "x &lt; 7", 2},
		{`{"values": ["1", "7"]}`, ">one is wrong<", 3},
		{`{"values": ["2", "7"]}`, ">panic: two<", 4},
		{`{"values": ["3", "7"]}`, "panic: runtime error", 5},
		{`{"values": ["11", "7"]}`, "must lie within", 5},
		{`{"values": ["4"]}`, "does not match the controls", 5},
		{`{"tweak": 1, "values": ["4", "7"]}`, "does not match the controls", 5},
		{`[`, "does not match the controls", 5},
	} {
		if got := answerStep(t.Context(), []byte(c.request)); !strings.Contains(got, c.want) || calls != c.calls {
			t.Errorf("%s: got %q after %d calls, want %q after %d", c.request, got, calls, c.want, c.calls)
		}
	}
}

func TestAnInterruptedRedrawSaysHowFarItCame(t *testing.T) {
	at(t, kernel{})
	t.Cleanup(func() { tweaks = nil; stepContext.Store(nil) })
	for want, err := range map[string]error{
		"Stopped: interrupted":    context.Canceled,
		"Stopped: 3 of 10 trials": fmt.Errorf("fencekit: 3 of 10 trials: %w", context.Canceled),
	} {
		tweaks = []*tweak{{draw: func(Values) []any { return []any{Must(0, err)} }}}
		if got := answerStep(t.Context(), []byte(`{"values": []}`)); !strings.Contains(got, ">"+want+"<") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
