package claims

import (
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/sweep"
)

const (
	// intervalSeed is the first seed of the stored intervals: their seeds are not those of the published blocks, so
	// that a figure is not held against an interval that it helped to make.
	intervalSeed = 1_000_001
	// intervalBlocks is the least number of blocks whose second smallest and second largest leave 99.9 % between,
	// rounded up.
	intervalBlocks = 4000
	// outside is one in how many figures may fall outside on each side.
	outside = 2000
	// mostBlocks is the largest number of blocks: a day or so, and some 200 MB of figures.
	mostBlocks = 1_000_000
)

// Intervals computes the prediction interval of every sampled claim from blocks of the size of the published one.
// Block b has the trials from number 150 b on, the same in every set-up, so that figures that compare
// two are paired. The result depends on seed and blocks alone. One number a block and figure is kept.
//
// It is an error if there are fewer than 1,999 blocks, which cannot leave 99.9 % between any two of them, if the seeds
// leave no room, and if ctx is done before the end.
func Intervals(ctx context.Context, o Options) ([]Interval, error) {
	o.pinSeed()
	o.Seed, o.Blocks = cmp.Or(o.Seed, intervalSeed), cmp.Or(o.Blocks, intervalBlocks)
	if rank(o.Blocks) < 1 || o.Blocks > mostBlocks {
		return nil, pkg.Errorf("intervals: blocks = %d: must be within [%d, %d]; "+
			"fewer blocks cannot give a 99.9 %% interval", o.Blocks, outside-1, mostBlocks)
	}
	if err := o.validate(uint64(o.Blocks) * block); err != nil {
		return nil, err
	}
	values, err := blockFigures(ctx, o)
	if err != nil {
		return nil, err
	}
	out := make([]Interval, len(figures))
	for i, f := range figures {
		if out[i], err = intervalOf(values[i]); err != nil {
			return nil, pkg.Errorf("intervals: %s: %w", f.id, err)
		}
		out[i].ID, out[i].BlockTrials, out[i].Version = f.id, f.trials, trace.Program
	}
	return out, nil
}

// blockFigures runs blocks and returns the values of every figure, block by block.
func blockFigures(ctx context.Context, o Options) ([][]float64, error) {
	values := make([][]float64, len(figures))
	n, err := sweep.Each(ctx, o.Blocks, sweep.Options{Workers: o.Workers, Chunk: 4, Progress: o.Progress},
		func() func(int) []float64 { return blockRunner(o) },
		func(_ int, of []float64) error {
			for i, x := range of {
				values[i] = append(values[i], x)
			}
			return nil
		})
	if err != nil {
		return nil, pkg.Errorf("intervals: after %d of %d blocks: %w", n, o.Blocks, err)
	}
	return values, nil
}

// blockRunner returns a function, for one goroutine, that runs a block and returns its figures in their order.
func blockRunner(o Options) func(n int) []float64 {
	runners := map[*setup]*lease.Runner{}
	return func(n int) []float64 {
		done := map[*setup][]lease.Tally{}
		of := func(on *setup) []lease.Tally {
			if runners[on] == nil {
				runners[on] = lease.NewRunner(new(on.params()), judged, o.parts())
			}
			if done[on] == nil {
				done[on] = tallyOf(runners[on], o.Seed+uint64(n)*block, on.trials)
			}
			return done[on]
		}
		return sliceutil.Map(figures, func(f figure) float64 { return f.of(of) })
	}
}

// tallyOf adds up so many trials from a seed on, as judged.
func tallyOf(r *lease.Runner, first uint64, trials int) []lease.Tally {
	sums := make([]lease.Tally, len(judged))
	for k := range uint64(trials) {
		for j, counts := range r.Trial(first + k) {
			sums[j].Add(&counts, &counts)
		}
	}
	return sums
}

// rank returns k such that of so many blocks and one block more the one more lies between the k-th smallest and the
// k-th largest with a probability of 99.9 % at least: the largest k with 2k/(blocks+1) <= 1/1000.
func rank(blocks int) int { return (blocks + 1) / outside }

// intervalOf returns the interval of a figure from its values, block by block, and puts them in ascending order. A
// value that is beyond every bound counts as the largest; one that is not a number is an error.
func intervalOf(values []float64) (Interval, error) {
	n := len(values)
	sum := 0.0
	for i, x := range values {
		if math.IsNaN(x) {
			return Interval{}, fmt.Errorf("block %d: the value is undefined (0/0)", i)
		}
		sum += x
	}
	mean, squares := sum/float64(n), 0.0
	for _, x := range values {
		squares += float64((x - mean) * (x - mean))
	}
	slices.Sort(values)
	k := rank(n)
	return Interval{Low: values[k-1], High: values[n-k], Blocks: n, Mean: mean, SD: math.Sqrt(squares / float64(n-1))}, nil
}

// WriteIntervals writes intervals as CSV, exactly: the shortest numbers that read back equal. The error is that of
// the writer.
func WriteIntervals(w io.Writer, intervals []Interval) error {
	f := func(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }
	out := csv.NewWriter(w)
	records := [][]string{intervalColumns}
	for _, v := range intervals {
		records = append(records, []string{v.ID, f(v.Low), f(v.High), strconv.Itoa(v.Blocks), strconv.Itoa(v.BlockTrials),
			f(v.Mean), f(v.SD), v.Version})
	}
	if err := out.WriteAll(records); err != nil {
		return pkg.Errorf("write intervals: %w", err)
	}
	return nil
}
