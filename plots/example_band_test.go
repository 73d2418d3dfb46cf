package plots_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/plots"
)

// sawtooth draws two clocks that are set every 30 s. One drifts faster than the bound allows for.
func sawtooth() (*plots.Figure, error) {
	var names []string
	var times, offsets, lows, highs []float64
	for i, drift := range []float64{0.1, -0.245} {
		for second := range 90 {
			age := float64(second % 30)
			names, times, offsets = append(names, []string{"good", "bad"}[i]), append(times, float64(second)), append(offsets, drift*age)
			lows, highs = append(lows, -1-0.2*age), append(highs, 1+0.2*age)
		}
	}
	f, err := frame.New(frame.Strings("clock", names), frame.Floats("time", times), frame.Floats("offset", offsets),
		frame.Floats("low", lows), frame.Floats("high", highs))
	if err != nil {
		return nil, err
	}
	return plots.Band{X: "time", Y: "offset", By: "clock", Low: "low", High: "high", XLabel: "time [s]", YLabel: "offset [ms]"}.Figure(f)
}

func ExampleBand() {
	figure, err := sawtooth()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Caption)
	// Output:
	// Offset against time, by clock. 21 of 180 values lie outside the bound.
}

func init() { gallery = append(gallery, drawn{"band", sawtooth}) }

func TestBandWithGapsAndBadInput(t *testing.T) {
	nan := math.NaN()
	f, err := frame.New(frame.Floats("x", []float64{4, 3, 2, 1}), frame.Floats("y", []float64{nan, 9, 1, -2}),
		frame.Floats("low", []float64{-1, nan, -1, -1}), frame.Floats("high", []float64{1, 1, 1, 1}),
		frame.Floats("none", []float64{nan, nan, nan, nan}), frame.Floats("inf", []float64{0, math.Inf(1), 0, 0}))
	if err != nil {
		t.Fatal(err)
	}
	for want, o := range map[string]plots.Band{
		"1 of 2 values lies outside the wedge": {X: "x", Y: "y", Low: "low", High: "high", BandName: "wedge",
			Joined: true},
		"“x”. For “y”, the value lies between −2 and 9": {X: "x", Y: "y"},
		"“none”. The x axis shows “x”.":                 {X: "x", Y: "none", Low: "low", High: "high"},
		"nothing to draw":                               {X: "x", Y: "none"},
		"High is not set":                               {X: "x", Y: "y", Low: "low"},
		"must not exceed":                               {X: "x", Y: "y", Low: "high", High: "low"},
		"row 1: is +Inf":                                {X: "x", Y: "inf"},
	} {
		figure, err := o.Figure(f)
		got := fmt.Sprint(err)
		if err == nil {
			got = figure.Alt
			if _, err := figure.Bytes("png"); err != nil {
				t.Errorf("%+v: %v", o, err)
			}
		}
		if !strings.Contains(got, want) {
			t.Errorf("%+v: got %q, want %q in it", o, got, want)
		}
	}
}
