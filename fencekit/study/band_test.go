package study

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

const boundedOffsets = `host,at_s,offset_ms,low_s,high_s,count
a,1,1,-0.002,0.002,1
a,2,3,-0.002,0.002,2
b,1,0,-0.001,0.001,3
b,2,0,-0.001,0.001,4
`

func ExampleFigure_Band() {
	t := From(frame.Must(frame.ReadCSV(strings.NewReader(boundedOffsets))), "host")
	_, caption, _ := t.Plot("at", "offset").Band("low", "high").Words()
	fmt.Println(caption)
	// Output:
	// Offset against at, by host. 1 of 4 values lies outside the bound.
}

func TestBandKeepsEarlierAndLaterSettings(t *testing.T) {
	texts := textsIn(readText(t, boundedOffsets).Plot("at", "offset").YLabel("error").Band("low", "high").By("host"))
	for _, want := range []string{"error (ms)", "a", "b", "bound", "outside"} {
		if !slices.Contains(texts, want) {
			t.Errorf("%q is not among %q", want, texts)
		}
	}
}

func TestBandRejectsWhatItCannotDraw(t *testing.T) {
	table := readText(t, boundedOffsets)
	plot := table.Plot("at", "offset")
	for want, call := range map[string]func(){
		"no column":       func() { plot.Band("lo", "high") },
		"numeric":         func() { plot.Band("host", "high") },
		"different units": func() { plot.Band("low", "count") },
		"applies to Plot": func() { table.CDF("offset").Band("low", "high") },
		"must not exceed": func() { plot.Band("high", "low").Figure() },
		"Facet":           func() { plot.Band("low", "high").Facet("host").Figure() },
		"only one column": func() { plot.Band("low", "high").By("host", "count").Figure() },
	} {
		if got := mistake(call); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q in it", got, want)
		}
	}
}
