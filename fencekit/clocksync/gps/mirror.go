package gps

import (
	"errors"
	"math"

	"gonum.org/v1/gonum/spatial/r3"

	"fence/fencekit/frame"
	"fence/internal/colname"
)

// candidate is a point that fits all signals but the last, which was not used to find it.
type candidate struct {
	name    string
	at      Point
	signals []Signal
}

// Mirror returns the two places that a receiver at the origin finds with a perfect clock: from two satellites in an upright plane,
// and from three in space. Both places fit those ranges. The range of one more satellite tells them apart.
func Mirror() (frame.Frame, error) {
	plane := Sky{{90, 30}, {270, 50}, {90, 80}}.Signals(Point{}, 0)
	space := Sky{{0, 30}, {120, 40}, {240, 50}, {90, 80}}.Signals(Point{}, 0)
	flat := func(s Signal) Signal { return Signal{Point{X: s.From.X, Y: s.From.Z}, s.Range} } // Range2D has the height in Y
	upright := func(p Point) Point { return Point{X: p.X, Z: p.Y} }
	two, err2 := Range2D(flat(plane[0]), flat(plane[1]))
	three, err3 := Range3D(space[0], space[1], space[2])
	if err := errors.Join(err2, err3); err != nil {
		return frame.Frame{}, err
	}
	rows := []candidate{{"receiver", upright(two[0]), plane}, {"mirror", upright(two[1]), plane},
		{"receiver", three[0], space}, {"mirror", three[1], space}}
	km := func(name, meaning string, metres func(candidate) float64) frame.Column {
		column := frame.ColumnOf(name+"_km", rows, func(c candidate) float64 { return float64(int64(math.Round(metres(c) / 1000))) })
		return column.
			WithLabel(colname.Derived(name)).WithMeta(frame.Meta{Unit: "km", Meaning: meaning})
	}
	f, err := frame.New(frame.ColumnOf("satellites", rows, func(c candidate) int64 { return int64(c.used()) }),
		frame.ColumnOf("solution", rows, func(c candidate) string { return c.name }),
		km("east", "east of the receiver", func(c candidate) float64 { return c.at.X }),
		km("north", "north of the receiver", func(c candidate) float64 { return c.at.Y }),
		km("up", "above the receiver", func(c candidate) float64 { return c.at.Z }),
		km("misfit", "the largest error of the ranges used", func(c candidate) float64 { return c.misfit(c.signals[:c.used()]) }),
		km("next_misfit", "the error of one more satellite's range", func(c candidate) float64 { return c.misfit(c.signals[c.used():]) }))
	return f.WithCaption("With a perfect clock, two ranges in a plane or three in space fit two positions. " +
		"One more range rules out the wrong position"), err
}

func (c candidate) used() int { return len(c.signals) - 1 }

func (c candidate) misfit(signals []Signal) (worst float64) {
	for _, s := range signals {
		worst = max(worst, math.Abs(r3.Norm(r3.Sub(c.at, s.From))-s.Range))
	}
	return worst
}
