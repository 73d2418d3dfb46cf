package sweepspec

import (
	"slices"
	"strings"
	"testing"

	"fence/internal/display"
	"fence/internal/sliceutil"
)

func TestParseGridCommand(t *testing.T) {
	args := []string{"fence", "grid", "--vary", "pause=exp(2s),uniform(1s,3s)", "--sources", "pauses,steps", "--rmw",
		"--failover-loses=1,3", "--wide", "--drift", "-5", "--wire", "file(Ann's delays.csv)", "--workers", "2",
		"-o", "out.csv", "--early-release"}
	want := []string{"pause=exp(2s),uniform(1s,3s)", "sources=pauses+steps", "rmw=true", "failover-loses=1-3",
		"drift=-5", "wire=file(Ann's delays.csv)", "early-release=true"}
	got, ok := ParseGridCommand(strings.Join(sliceutil.Map(args, display.ShellWord), " "))
	if !ok || !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if g, err := ReadGrid(slices.Delete(got, 4, 6), nil); err != nil || len(g.Combinations) != 2 {
		t.Errorf("the words give %d combinations and %v, want 2", len(g.Combinations), err)
	}
	if _, ok := ParseGridCommand("fence margin --trials 5"); ok {
		t.Error("fence margin has words of a grid")
	}
}
