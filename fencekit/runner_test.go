package fencekit_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

func axis(name, values string) fencekit.Axis {
	return fencekit.Axis{Name: name, Values: strings.Split(values, ",")}
}

// randomGrid returns an experiment and axes that include the margin at a random position.
func randomGrid(r *rand.Rand) (fencekit.Experiment, []fencekit.Axis) {
	e := fencekit.New()
	if r.IntN(8) == 0 {
		e = fencekit.Replay(lease.Draw(&e.Params, r.Uint64N(1000)))
	} else {
		e.Seed, e.Trials = r.Uint64N(1000), 1+r.IntN(300)
		e.Params.Horizon = 40 * time.Second
		e.Params.Writes = 1 + r.IntN(3)
		e.Params.ReadModifyWrite = r.IntN(4) == 0
	}
	if e.Parts == nil && r.IntN(6) == 0 { // a stage that depends on the margin
		e.Parts = func() lease.Parts {
			return lease.Parts{Draw: func(p *lease.Params, seed uint64) *lease.Schedule {
				return lease.Draw(p, seed+uint64(p.Margin))
			}}
		}
	}
	e.Workers = 1 + r.IntN(4)
	e.Postures = lease.Postures()
	r.Shuffle(len(e.Postures), func(i, j int) { e.Postures[i], e.Postures[j] = e.Postures[j], e.Postures[i] })
	e.Postures = e.Postures[:1+r.IntN(4)]
	others := []fencekit.Axis{axis("lease", "2s,3s"), axis("failover", "none,lossy"),
		axis("early-release", "true,false"), axis("release", "token,uncompared"), axis("clock", "wall,monotonic")}
	r.Shuffle(len(others), func(i, j int) { others[i], others[j] = others[j], others[i] })
	axes := others[:r.IntN(3)]
	return e, slices.Insert(axes, r.IntN(len(axes)+1), axis("margin", "500ms,0s,2500ms,1s"))
}

// A grid must equal separate runs of its combinations, which judge each margin on a timeline of its own.
func TestGridEqualsSeparateRuns(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(1, 2))
	for i := range 40 {
		e, axes := randomGrid(r)
		grid := frame.Must(fencekit.Grid(t.Context(), e, axes...))
		var want strings.Builder
		var columns []string
		for _, one := range frame.Must(fencekit.Combinations(e, axes)) {
			f := frame.Must(fencekit.Compare(t.Context(), one))
			_, rows, _ := strings.Cut(csv(t, f), "\n")
			want.WriteString(rows)
			columns = f.Columns()
		}
		if _, got, _ := strings.Cut(csv(t, pick(t, grid, columns...)), "\n"); got != want.String() {
			t.Fatalf("grid %d, %v, %v: the rows differ from those of separate runs", i, axes, e.Postures)
		}
	}
}

// The rows of single trials must be what a plain lease.Runner counts.
func TestGridOfTrialsEqualsPlainRunners(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(3, 4))
	for i := range 30 {
		e, axes := randomGrid(r)
		f := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{EachTrial: true}, axes...))
		var trials []fencekit.Trial
		var margins []float64
		for _, one := range frame.Must(fencekit.Combinations(e, axes)) {
			runner := one.Runner()
			for k, posture := range one.Postures {
				for seed := e.FirstSeed(); seed < e.FirstSeed()+uint64(e.Trials); seed++ {
					trials = append(trials, fencekit.Trial{Seed: seed, Posture: posture, Counts: runner.Trial(seed)[k]})
					margins = append(margins, float64(one.Params.Margin.Milliseconds()))
				}
			}
		}
		want := frame.Must(fencekit.TrialFrame(trials))
		if csv(t, pick(t, f, want.Columns()...)) != csv(t, want) || !slices.Equal(floats(t, f, "margin_ms"), margins) {
			t.Fatalf("grid %d, %v, %v: the rows differ from those of plain runners", i, axes, e.Postures)
		}
	}
}

// More combinations share a baseline than run together, so the baseline runs more than once.
func TestGridOfManyMargins(t *testing.T) {
	e := small(20)
	margins := frame.Must(fencekit.Range("margin", "0s", "2200ms", "2ms"))
	f := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{Versus: "margin:2ms"}, margins))
	want := frame.Must(fencekit.GridWith(t.Context(), e, fencekit.GridOptions{Versus: "margin:2ms"},
		axis("margin", "2ms,2s,2200ms")))
	got := frame.Must(frame.Where(f, "margin_ms", func(ms float64) bool { return ms == 2 || ms == 2000 || ms == 2200 }))
	if csv(t, got) != csv(t, want) {
		t.Error("the rows depend on the other margins")
	}
}

//testenv:race
func TestInterruptedGridOfMargins(t *testing.T) {
	for _, opt := range []fencekit.GridOptions{{}, {EachTrial: true}} {
		ctx, cancel := context.WithCancel(t.Context())
		e := small(3000)
		e.Workers = 1
		e.Progress = func(done, total int) {
			if total != 6*3000 {
				t.Errorf("total: got %d, want %d", total, 6*3000)
			}
			if done >= 2*3000+2*500 {
				cancel()
			}
		}
		f, err := fencekit.GridWith(ctx, e, opt, axis("margin", "0s,1s"), axis("lease", "2s,3s,5s"))
		cancel()
		stopped, ok := errors.AsType[*fencekit.Interrupted](err)
		if !ok {
			t.Fatalf("error: got %v, want *Interrupted", err)
		}
		got := fmt.Sprintf("%d %q %d %q", stopped.Done, stopped.Last, stopped.LastDone, stopped.NotBegun)
		want := `7024 "margin 0s, lease 3s; margin 1s, lease 3s" 512 ["margin 0s, lease 5s" "margin 1s, lease 5s"]`
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		if opt.EachTrial {
			if f.Rows() != 7024*len(e.Postures) {
				t.Errorf("rows: got %d, want one per finished trial and posture", f.Rows())
			}
			continue
		}
		first := frame.Must(frame.Where(f, "posture", func(name string) bool { return name == e.Postures[0].Name }))
		want = "margin_ms,lease_ms,trials\n0,2000,3000\n0,3000,512\n1000,2000,3000\n1000,3000,512\n"
		if got := csv(t, pick(t, first, "margin_ms", "lease_ms", "trials")); got != want {
			t.Errorf("rows:\ngot  %s\nwant %s", got, want)
		}
	}
}
