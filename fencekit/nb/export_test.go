package nb

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/plots"
)

func TestExport(t *testing.T) {
	t.Chdir(t.TempDir())
	at(t, kernel{})
	figure := func(height float64) *plots.Figure {
		points := Must(frame.New(frame.Floats("x", []float64{0, 1}), frame.Floats("y", []float64{0, height})))
		f := Must(plots.Curves{X: "x", Y: "y", Title: "A/B"}.Figure(points))
		f.Theme, f.Width = plots.Screen(), 900
		return f
	}
	controls := []Control{DurationSlider("margin", 0, time.Second, time.Millisecond, 0), Selector("to", "../é", "none")}
	tweaks = []*tweak{{controls: controls, draw: func(in Values) []any {
		if in.Text("to") == "none" {
			return []any{"text"}
		}
		Show(figure(1))
		return []any{"text", figure(2)}
	}}}
	t.Cleanup(func() { tweaks = nil; stepContext.Store(nil) })
	const name = "figures/a-b-margin-250ms-to-..-é"
	for _, c := range []struct{ to, format, want string }{
		{"../é", "svg", "Wrote " + name + ".svg and " + name + "-2.svg"},
		{"../é", "svg", "Wrote " + name + ".svg and " + name + "-2.svg"}, // the same figures need no more files
		{"../é", "exe", "must be png, pdf, svg or eps"},
		{"none", "svg", "give no figure"},
	} {
		request := fmt.Sprintf(`{"values": ["0.25", %q], "resting": true, "export": %q}`, c.to, c.format)
		if got := answerStep(t.Context(), []byte(request)); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", request, got, c.want)
		}
	}
	Check(os.WriteFile(name+".svg.txt", []byte("edited"), 0o600))
	got := answerStep(t.Context(), []byte(`{"values": ["0.25", "../é"], "resting": true, "export": "svg"}`))
	if text := string(Must(os.ReadFile(name + ".svg.txt"))); text != "edited" || !strings.Contains(got, name+".svg") {
		t.Errorf("after an edit of its text, the export says %q and leaves %q", got, text)
	}
	svg := string(Must(os.ReadFile(filepath.FromSlash(name + "-2.svg"))))
	paperWidth := fmt.Sprintf(`width="%.5gpt"`, plots.DoubleColumn.Points())
	for _, want := range []string{`key="Controls">margin=250ms, to=../é<`, paperWidth} {
		if !strings.Contains(svg, want) {
			t.Errorf("the file lacks %s:\n%.900s", want, svg)
		}
	}
}

type titled string

func (t titled) Words() (title, caption, alt string) { return string(t), "", "" }

func TestExportNameDoesNotRepeatTheControls(t *testing.T) {
	margin := []Control{DurationSlider("margin", 0, 2*time.Second, time.Millisecond, 0)}
	for _, c := range []struct{ title, seconds, want string }{
		{"Margin 800ms stops the unlocked write", "0.8", "margin-800ms"},
		{"Margin 1.2s stops the unlocked write", "1.2", "margin-1.2s"},
		{"Costs", "0.8", "costs-margin-800ms"},
	} {
		if got := exportName(titled(c.title), Values{controls: margin, texts: []string{c.seconds}}); got != c.want {
			t.Errorf("%s: got %q, want %q", c.title, got, c.want)
		}
	}
}
