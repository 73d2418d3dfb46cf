package gps

import (
	"fmt"
	"math"

	"gonum.org/v1/gonum/spatial/r3"
)

// Range2D returns the two points where two circles in the plane Z = 0 meet, the one nearer the origin first. The clock is
// taken to be perfect. Nothing in the signals says which point is right.
func Range2D(a, b Signal) ([2]Point, error) {
	if a.From.Z != 0 || b.From.Z != 0 {
		return [2]Point{}, pkg.Errorf("satellites at Z = %v and %v: must be at 0 for ranging in a plane", a.From.Z, b.From.Z)
	}
	if a.From == b.From {
		return [2]Point{}, fmt.Errorf("%w: both satellites are at %v; they must be apart", ErrGeometry, a.From)
	}
	// Every point of a's circle has the same distance from a point above a, so this third sphere only says that Z = 0.
	height := r3.Norm(r3.Sub(b.From, a.From))
	points, err := Range3D(a, b, Signal{r3.Add(a.From, Point{Z: height}), math.Hypot(a.Range, height)})
	points[0].Z, points[1].Z = 0, 0
	return points, err
}

// Range3D returns the two points where three spheres meet, the one nearer the origin first. The clock is taken to be
// perfect. The points mirror each other in the plane of the satellites; for GPS the second is far out in space.
func Range3D(a, b, c Signal) ([2]Point, error) {
	if err := usable([]Signal{a, b, c}, 3, "x, y and z"); err != nil {
		return [2]Point{}, err
	}
	if least := min(a.Range, b.Range, c.Range); least < 0 {
		return [2]Point{}, pkg.Errorf("range = %v m: must not be negative with a perfect clock", least)
	}
	u, v := r3.Sub(b.From, a.From), r3.Sub(c.From, a.From)
	normal := r3.Cross(u, v)
	if r3.Norm(normal) <= precision*r3.Norm(u) {
		return [2]Point{}, fmt.Errorf("%w: the satellites lie on one line; they must form a triangle", ErrGeometry)
	}
	// Subtracting a's sphere from the others gives the products of the solution with u and v, and so its foot in their plane.
	onU, onV := (a.Range*a.Range-b.Range*b.Range+r3.Norm2(u))/2, (a.Range*a.Range-c.Range*c.Range+r3.Norm2(v))/2
	foot := r3.Scale(1/r3.Norm2(normal), r3.Cross(r3.Sub(r3.Scale(onU, v), r3.Scale(onV, u)), normal))
	if !(r3.Norm(foot) <= a.Range+precision) {
		return [2]Point{}, fmt.Errorf("%w: no point has these distances from the satellites", ErrInconsistent)
	}
	middle, rise := r3.Add(a.From, foot), r3.Scale(math.Sqrt(max(0, a.Range*a.Range-r3.Norm2(foot))), r3.Unit(normal))
	near, far := r3.Add(middle, rise), r3.Sub(middle, rise)
	if r3.Norm2(far) < r3.Norm2(near) {
		near, far = far, near
	}
	return [2]Point{near, far}, nil
}
