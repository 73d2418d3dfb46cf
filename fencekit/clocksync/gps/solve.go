package gps

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"fence/internal/usererr"

	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/spatial/r3"
)

const pkg usererr.Op = "gps"

// C is the speed of light in metres a second.
const C = 299_792_458

// lightDistance returns how far light travels in a time.
func lightDistance(d time.Duration) float64 { return C * d.Seconds() }

// lightTime returns how long light takes for a distance, to the nearest nanosecond: 33 ns for 10 m.
func lightTime(metres float64) time.Duration { return time.Duration(math.Round(nanoseconds(metres))) }

func nanoseconds(metres float64) float64 { return metres * 1e9 / C }

// Point is a position in metres: X east, Y north, Z up.
type Point = r3.Vec

// Signal is what a receiver learns from one satellite.
type Signal struct {
	From  Point
	Range float64 // the pseudorange c(Tr − Ti), in metres
}

// Fix is a solved position and clock.
type Fix struct {
	Position Point
	Bias     float64 // cΔr in metres, positive if the receiver's clock is ahead
	Residual float64 // the root of the sum of squares of what the fix does not explain, in metres
	Excluded int     // the satellite that was left out, counted from 1; 0 is none
	// Cofactor times the variance of a range is the covariance of x, y, z and Bias.
	Cofactor [4][4]float64
}

// Offset returns Δr: how far the receiver's clock is ahead.
func (f Fix) Offset() time.Duration { return lightTime(f.Bias) }

// DOP is the dilution of precision: the factors by which the geometry multiplies the standard deviation of a range.
type DOP struct{ Horizontal, Vertical, Time, Geometric float64 }

// DOP returns the dilution of precision of the fix.
func (f Fix) DOP() DOP {
	h, v, t := f.Cofactor[0][0]+f.Cofactor[1][1], f.Cofactor[2][2], f.Cofactor[3][3]
	return DOP{math.Sqrt(h), math.Sqrt(v), math.Sqrt(t), math.Sqrt(h + v + t)}
}

// The reasons why signals give no fix.
var (
	ErrTooFew       = pkg.Errorf("too few satellites")
	ErrGeometry     = pkg.Errorf("bad geometry")
	ErrInconsistent = pkg.Errorf("the ranges contradict each other")
)

const (
	mostSatellites = 32   // as many as GPS has
	precision      = 1e-3 // metres; what is shorter counts as nothing
	mostSteps      = 20   // three or four are usual
	worstCondition = 1e10 // of the normal equations; beyond it rounding errors grow to the size of precision
)

// Solve finds position and clock by least squares. It needs four satellites that do not lie in one plane.
func Solve(signals []Signal) (Fix, error) {
	if err := usable(signals, 4, "x, y, z and the clock"); err != nil {
		return Fix{}, err
	}
	if coplanar(signals) {
		return Fix{}, fmt.Errorf("%w: all %d satellites lie in one plane, so more than one position fits; one must lie outside it",
			ErrGeometry, len(signals))
	}
	return leastSquares(signals, 4)
}

// solveTrustingClock takes Δr to be 0, so that three satellites are enough. It searches from the origin and so finds
// the solution on the ground. Each microsecond by which the clock is wrong adds 300 m to every range.
func solveTrustingClock(signals []Signal) (Fix, error) {
	if err := usable(signals, 3, "x, y and z"); err != nil {
		return Fix{}, err
	}
	return leastSquares(signals, 3)
}

// SolveChecked is Solve with receiver autonomous integrity monitoring (RAIM). If the residual exceeds the tolerance, in
// metres, it excludes the one satellite without which the others agree. If no satellite or more than one could be to
// blame, the error is ErrInconsistent. n ranges that each err by at most e never exceed a tolerance of e√n.
func SolveChecked(signals []Signal, tolerance float64) (Fix, error) {
	if !(tolerance >= precision) {
		return Fix{}, pkg.Errorf("tolerance = %v m: must be %v or more", tolerance, precision)
	}
	if fix, err := Solve(signals); !errors.Is(err, ErrInconsistent) && fix.Residual <= tolerance {
		return fix, err
	}
	if len(signals) < 6 {
		return Fix{}, fmt.Errorf("%w: %d satellites are too few to identify the faulty one; need at least 6",
			ErrInconsistent, len(signals))
	}
	var agreeing []Fix
	for i := range signals {
		if fix, err := Solve(slices.Concat(signals[:i], signals[i+1:])); err == nil && fix.Residual <= tolerance {
			fix.Excluded = i + 1
			agreeing = append(agreeing, fix)
		}
	}
	if len(agreeing) != 1 {
		return Fix{}, fmt.Errorf("%w: cannot exclude a faulty satellite: %d satellites could be the faulty one, "+
			"need exactly 1", ErrInconsistent, len(agreeing))
	}
	return agreeing[0], nil
}

func usable(signals []Signal, least int, unknowns string) error {
	switch n := len(signals); {
	case n < least:
		return fmt.Errorf("%w: found %d, but solving for %s needs %d", ErrTooFew, n, unknowns, least)
	case n > mostSatellites:
		return pkg.Errorf("%d satellites: must be %d at most", n, mostSatellites)
	}
	for i, s := range signals {
		if size := r3.Norm2(s.From) + s.Range*s.Range; math.IsNaN(size) || math.IsInf(size, 0) {
			return pkg.Errorf("satellite %d: position %v, range %v: must be finite", i+1, s.From, s.Range)
		}
	}
	return nil
}

// coplanar reports whether the satellites lie in one plane. It takes the plane from a large triangle, to keep rounding small.
func coplanar(signals []Signal) bool {
	longest := func(of func(edge Point) Point) (best Point) {
		for _, s := range signals {
			if v := of(r3.Sub(s.From, signals[0].From)); r3.Norm2(v) > r3.Norm2(best) {
				best = v
			}
		}
		return best
	}
	base := longest(func(edge Point) Point { return edge })
	normal := longest(func(edge Point) Point { return r3.Cross(base, edge) })
	return !slices.ContainsFunc(signals, func(s Signal) bool {
		return math.Abs(r3.Dot(normal, r3.Sub(s.From, signals[0].From))) > precision*r3.Norm(normal)
	})
}

// linearise returns how a signal's range changes with x, y, z and Bias, and how much of it the fix does not explain.
func (f *Fix) linearise(s Signal) (gradient [4]float64, residual float64) {
	away := r3.Sub(f.Position, s.From)
	distance := r3.Norm(away)
	return [4]float64{away.X / distance, away.Y / distance, away.Z / distance, 1}, s.Range - f.Bias - distance
}

// leastSquares takes Gauss–Newton steps from the origin, in the first three or all four of x, y, z and Bias.
func leastSquares(signals []Signal, unknowns int) (Fix, error) {
	var (
		fix              Fix
		normal, cofactor mat.SymDense
		factors          mat.Cholesky
		projected        mat.VecDense
		delta            [4]float64
	)
	design, residuals := mat.NewDense(len(signals), unknowns, nil), mat.NewVecDense(len(signals), nil)
	step := mat.NewVecDense(unknowns, delta[:unknowns])
	for n := range mostSteps {
		for i, s := range signals {
			gradient, residual := fix.linearise(s)
			copy(design.RawRowView(i), gradient[:])
			residuals.SetVec(i, residual)
		}
		normal.SymOuterK(1, design.T())
		if !factors.Factorize(&normal) || factors.Cond() > worstCondition || factors.InverseTo(&cofactor) != nil {
			if n > 0 {
				break // the sky was fine; the ranges have led the search astray
			}
			return Fix{}, fmt.Errorf("%w: the satellites lie on or near one circle in the sky; "+
				"they must be more spread out", ErrGeometry)
		}
		projected.MulVec(design.T(), residuals)
		step.MulVec(&cofactor, &projected)
		fix.Position, fix.Bias = r3.Add(fix.Position, Point{X: delta[0], Y: delta[1], Z: delta[2]}), fix.Bias+delta[3]
		if step.Norm(2) < precision {
			for i := range unknowns {
				mat.Row(fix.Cofactor[i][:unknowns], i, &cofactor)
			}
			fix.Residual = residuals.Norm(2)
			return fix, nil
		}
	}
	return Fix{}, fmt.Errorf("%w: no position was found that fits them", ErrInconsistent)
}
