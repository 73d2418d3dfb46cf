package gps

import (
	"math"
	"strings"
	"time"

	"gonum.org/v1/gonum/spatial/r3"

	"fence/fencekit/dist"
	"fence/internal/sliceutil"
)

const (
	earthRadius = 6_371e3  // metres
	orbitRadius = 26_560e3 // metres
	mask        = 10       // degrees; receivers ignore satellites below it
	degree      = math.Pi / 180
)

// Satellite is a place in the sky as seen from the origin, in degrees: clockwise from north, and above the horizon.
type Satellite struct{ Azimuth, Elevation float64 }

// Position returns where the line of sight meets the height of the orbits.
func (s Satellite) Position() Point {
	up, level := math.Sincos(s.Elevation * degree)
	east, north := math.Sincos(s.Azimuth * degree)
	distance := math.Sqrt(orbitRadius*orbitRadius-earthRadius*earthRadius*level*level) - earthRadius*up
	return r3.Scale(distance, Point{X: level * east, Y: level * north, Z: up})
}

// Sky is the satellites in view.
type Sky []Satellite

// Signals returns what a receiver at a point measures without noise, if its clock is ahead by the offset.
func (sky Sky) Signals(at Point, offset time.Duration) []Signal {
	return sliceutil.Map(sky, func(s Satellite) Signal {
		from := s.Position()
		return Signal{from, r3.Norm(r3.Sub(from, at)) + lightDistance(offset)}
	})
}

// Geometries returns the names that NewSky takes.
func Geometries() []string { return []string{"spread", "random", "street", "cluster", "coplanar"} }

// NewSky draws up to 32 satellites in a geometry:
//
//	spread    all around, high and low in turn
//	random    anywhere above 10°
//	street    in the strip of sky above a street that runs north-east
//	cluster   in one patch, as through a window
//	coplanar  all at one elevation, where height and clock cannot be told apart
func NewSky(stream *dist.Stream, satellites int, geometry string) (Sky, error) {
	if satellites < 1 || satellites > mostSatellites {
		return nil, pkg.Errorf("satellites = %d: must be within [1, %d]", satellites, mostSatellites)
	}
	sky := make(Sky, satellites)
	for i := range sky {
		u, v, odd := stream.Float64(), stream.Float64(), float64(i%2)
		share := (float64(i) + u/2) / float64(satellites)
		switch geometry {
		case "spread":
			sky[i] = Satellite{360 * share, 50 - 40*odd + 25*v}
		case "random": // a uniform sine gives equal areas of the sky equal chances
			lowest := math.Sin(mask * degree)
			sky[i] = Satellite{360 * u, math.Asin(lowest+(1-lowest)*v) / degree}
		case "street":
			sky[i] = Satellite{25 + 180*odd + 40*v, mask + 75*share}
		case "cluster":
			sky[i] = Satellite{100 + 50*share, 25 + 20*odd + 15*v}
		case "coplanar":
			sky[i] = Satellite{360 * share, 40}
		default:
			return nil, pkg.Errorf("geometry = %q: must be one of %s", geometry, strings.Join(Geometries(), ", "))
		}
	}
	return sky, nil
}
