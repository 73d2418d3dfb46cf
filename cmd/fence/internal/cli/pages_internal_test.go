package cli

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/plots"
)

// Pages are let go of one by one, so that no more than one is held, and each is told of.
func TestPagesAreLetGo(t *testing.T) {
	t.Chdir(t.TempDir())
	e := fencekit.New()
	log, err := lease.Log(e.Runner().Schedule(e.Seed), lease.Unprotected)
	if err != nil {
		t.Fatal(err)
	}
	lanes, err := plots.NewLanes(log)
	if err != nil {
		t.Fatal(err)
	}
	one, err := lanes.Figure()
	if err != nil {
		t.Fatal(err)
	}
	two := *one
	figures := []*plots.Figure{one, &two}
	var told []string
	a := &App{Ctx: t.Context(), Args: strings.Fields("lanes -o x.svg")}
	o := &Output{App: a, format: "svg", file: "x.svg", look: &look{theme: plots.Paper()}}
	a.OnProgress = func(done, total int) {
		told = append(told, fmt.Sprintf("%d of %d, gone: %v", done, total, figures[done-1] == nil))
	}
	if err := errors.Join(o.aim(), o.pages(plots.Origin{}, figures)); err != nil {
		t.Fatal(err)
	}
	if want := []string{"1 of 2, gone: true", "2 of 2, gone: true"}; !slices.Equal(told, want) {
		t.Errorf("got %q, want %q", told, want)
	}
	got, _ := filepath.Glob("*")
	if want := []string{"x-1.svg", "x-1.svg.txt", "x-2.svg", "x-2.svg.txt"}; !slices.Equal(got, want) {
		t.Errorf("files: got %v, want %v", got, want)
	}
}

func TestNumbered(t *testing.T) {
	for _, c := range [][2]string{{"x.svg", "x-2.svg"}, {"a.b/x.y.png", "a.b/x.y-2.png"}, {"a.b/x", "a.b/x-2"}} {
		if got := numbered(c[0], 2); got != filepath.FromSlash(c[1]) {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
}
