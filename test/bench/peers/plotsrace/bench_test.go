package main

import "testing"

// BenchmarkChart draws the charts of the race, so that they can be profiled.
func BenchmarkChart(b *testing.B) {
	in, err := inputsOf()
	if err != nil {
		b.Fatal(err)
	}
	for _, c := range in.charts() {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if _, err := c.draw(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
