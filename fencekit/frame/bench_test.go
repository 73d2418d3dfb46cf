package frame

import (
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"fence/internal/cputime"
	"fence/internal/testenv"
)

// raced is the frame that test/bench/peers/pandas_groupby.py makes too: 10^6 rows of integers mixed by the finaliser of
// splitmix64 (G. L. Steele, D. Lea and C. H. Flood, "Fast splittable pseudorandom number generators", OOPSLA 2014), so
// that keys come in no order.
func raced() Frame {
	const rows = 1_000_000
	labels := []string{"unprotected", "check", "fencing", "check+fencing", "fencing on reads"}
	seeds, postures, margins := make([]int64, rows), make([]string, rows), make([]float64, rows)
	aborted, waits := make([]bool, rows), make([]float64, rows)
	for i := range rows {
		h := (uint64(i) + 1) * 0x9e3779b97f4a7c15
		h = (h ^ h>>30) * 0xbf58476d1ce4e5b9
		h = (h ^ h>>27) * 0x94d049bb133111eb
		h ^= h >> 31
		postures[i] = labels[h%5]
		margins[i] = float64(h>>8%20) * 25
		aborted[i] = h>>16%10 == 0
		waits[i] = float64(h>>20&(1<<20-1)) / 1024
		seeds[i] = int64(h >> 40 % 100_000)
	}
	return Frame{cols: []Column{Ints("seed", seeds), Strings("posture", postures), Floats("margin_ms", margins),
		Bools("aborted", aborted), Floats("wait_ms", waits)}}
}

// The races, with what pandas makes of them; its program holds the same figures against its own.
var races = []struct {
	name    string
	keys    []string
	figures string
}{
	{"100 groups", []string{"posture", "margin_ms"},
		"100 1.00000000e+04 5.12238219e+06 5.12235304e+02 2.95544271e+02 " +
			"2.95557917e+00 9.99192332e-02 5.12117954e+02 1.01352451e+03"},
	{"10^5 groups", []string{"seed"},
		"99993 1.00007000e+01 5.12274078e+03 5.12341603e+02 2.90481463e+02 " +
			"9.56243787e+01 9.97996046e-02 5.12116084e+02 9.13720782e+02"},
}

func racedSummaries() []Summary {
	return []Summary{Count(), Sum("wait_ms"), Mean("wait_ms"), SD("wait_ms"), SEM("wait_ms"), Rate("aborted"),
		Quantile("wait_ms", 0.5), Quantile("wait_ms", 0.99)}
}

func summariseRaced(f Frame, keys []string) (Frame, error) {
	g, err := f.GroupBy(keys...)
	if err != nil {
		return Frame{}, err
	}
	return g.Summarise(racedSummaries()...)
}

// TestRacedFigures: what is raced is right. The mean over all groups of each figure is that of pandas to nine digits.
func TestRacedFigures(t *testing.T) {
	testenv.Slow(t)
	f := raced()
	for _, race := range races {
		out, err := summariseRaced(f, race.keys)
		if err != nil {
			t.Fatal(err)
		}
		got := []string{strconv.Itoa(out.Rows())}
		for _, c := range out.cols[len(race.keys):] {
			values, sum, n := c.floats(), 0.0, 0.0
			for _, x := range values {
				if !math.IsNaN(x) {
					sum, n = sum+x, n+1
				}
			}
			got = append(got, strconv.FormatFloat(sum/n, 'e', 8, 64))
		}
		if text := strings.Join(got, " "); text != race.figures {
			t.Errorf("%s:\ngot  %s\nwant %s", race.name, text, race.figures)
		}
	}
}

// BenchmarkSummarise is the race against pandas: 10^6 rows, eight figures, in 100 groups by a string and a float and in
// 10^5 groups by an integer. best-ms is the least time of a turn, which other work on the machine disturbs least.
func BenchmarkSummarise(b *testing.B) {
	f := raced()
	for _, race := range races {
		b.Run(strings.ReplaceAll(race.name, " ", "-"), func(b *testing.B) {
			b.ReportAllocs()
			best := time.Duration(math.MaxInt64)
			for b.Loop() {
				took := cputime.Measure(func() {
					if _, err := summariseRaced(f, race.keys); err != nil {
						b.Fatal(err)
					}
				})
				best = min(best, took)
			}
			b.ReportMetric(float64(best)/1e6, "best-ms")
		})
	}
}
