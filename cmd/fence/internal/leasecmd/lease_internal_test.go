package leasecmd

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/cmd/fence/internal/cli"
	"fence/fencekit"
	"fence/fencekit/lease"
)

func TestUsualFiguresAreFigures(t *testing.T) {
	for _, name := range usualFigures {
		if !slices.Contains(figures(), name) {
			t.Errorf("%s is no figure of a grid", name)
		}
	}
}

func TestRunOutNamesAFew(t *testing.T) {
	p := lease.Default()
	p.Clients = 9
	s := &lease.Schedule{Params: &p, Clients: make([]lease.Client, p.Clients)}
	if got, want := runOut(s), "C1 is idle from 0s, C2 is idle from 0s, C3 is idle from 0s, C4 is idle from 0s, "+
		"C5 is idle from 0s and 4 more"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFlagsLeftOutOfACommand(t *testing.T) {
	for _, c := range [][2]string{
		{"lanes --seed 7 --pick window -o x.svg", "lanes -o x.svg"}, {"lanes --seed=7 --pick=window", "lanes"},
		{"lanes --seeds 7 seed", "lanes --seeds 7 seed"}, {"lanes --pick", "lanes"},
	} {
		if got := strings.Join(without(strings.Fields(c[0]), "seed", "pick"), " "); got != c[1] {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
}

func TestRareMargins(t *testing.T) {
	for length, want := range map[time.Duration]time.Duration{3 * time.Second: 250 * time.Millisecond,
		5 * time.Second: 500 * time.Millisecond, 10 * time.Second: time.Second, time.Minute: 5 * time.Second} {
		got := rareMargins(length)
		if last := got[len(got)-1]; got[0] != 0 || got[1] != want || last > length*4/5 || last+want <= length*4/5 {
			t.Errorf("lease %v: got %v, want steps of %v", length, got, want)
		}
	}
}

func TestTheChosenMarginTakesItsPlace(t *testing.T) {
	e, d := fencekit.New(), &marginFlags{list: "0s..2s/1s", text: "1500ms"}
	cmd := Margin(&cli.App{Ctx: t.Context()})
	if err := errors.Join(cmd.Flags().Set("margins", d.list), cmd.Flags().Set("chosen", d.text)); err != nil {
		t.Fatal(err)
	}
	got, err := d.margins(&model{flags: cmd.Flags(), out: cli.NewStdout(nil, cmd, "svg")}, &e)
	want := []time.Duration{0, time.Second, 1500 * time.Millisecond, 2 * time.Second}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
}
