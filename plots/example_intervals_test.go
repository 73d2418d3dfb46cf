package plots_test

import (
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/plots"
)

// guesses are rows of different units with an interval each; one dot lies outside.
func guesses() frame.Frame {
	f, err := frame.New(frame.Strings("claim", []string{"writes refused", "share of them [%]", "longest pause [s]"}),
		frame.Floats("low", []float64{585, 32.9, 8}), frame.Floats("high", []float64{702, 42.7, 36}),
		frame.Floats("published", []float64{635, 37.4, 40}), frame.Ints("ours", []int64{628, 39, 19}))
	if err != nil {
		panic(err)
	}
	return f.WithCaption("Each line holds 99.9 % of the results.")
}

func claimed() (*plots.Figure, error) {
	return plots.Intervals{Name: "claim", Dots: []string{"published", "ours"}, Title: "Published and ours"}.Figure(guesses())
}

func ExampleIntervals() {
	figure, err := claimed()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Alt)
	// Output:
	// Each row shows an interval. For “published”, the value is inside its interval in 2 of 3 rows. The value of “longest pause [s]” is 40, outside the interval 8 to 36. For “ours”, the value is inside its interval in 3 of 3 rows.
}

func init() { gallery = append(gallery, drawn{"intervals", claimed}) }

func TestIntervalsSayWhatIsWrong(t *testing.T) {
	for want, o := range map[string]plots.Intervals{
		`column "nobody"`:      {Name: "nobody", Dots: []string{"ours"}},
		"Dots names 0 columns": {Name: "claim"},
		"from 585 to 585":      {Name: "claim", Dots: []string{"ours"}, High: "low"},
		"intervals: Name":      {Dots: []string{"ours"}},
		`column "published`:    {Name: "claim", Dots: []string{"published by"}},
	} {
		if _, err := o.Figure(guesses()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q in it", o, err, want)
		}
	}
}
