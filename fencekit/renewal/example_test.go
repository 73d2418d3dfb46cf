package renewal_test

import (
	"fmt"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/renewal"
)

// A Kubernetes leader that was stopped four times in three months.
func ExampleAdvise() {
	a, err := renewal.Advise(renewal.Question{
		Lease: renewal.Presets()[0].Lease,
		Recordings: []dist.Recording{{Name: "leader", Recorded: 90 * 24 * time.Hour,
			Durations: []time.Duration{800 * time.Millisecond, 3 * time.Second, 16 * time.Second, 22 * time.Second}}},
		WriteEvery: time.Second, WriteTakes: 40 * time.Millisecond, Margin: 5 * time.Second,
	})
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(a.Summary())
	for _, o := range a.Options {
		fmt.Printf("%-28s %.2g times a year (%.2g to %.2g)\n", o.Name, o.Stale.Estimate, o.Stale.Low, o.Stale.High)
	}
	fmt.Println(a.Sentence())
	// Output:
	// The recording shows 4 pauses in 90 days. The longest took 22 s. The lease is at risk from pauses of 13 s or longer. The recording has 2 such pauses, and all estimates are based on them.
	// as it is                     5.5 times a year (0.48 to 24)
	// look before each write       0.22 times a year (0.019 to 0.97)
	// look, with a margin of 5 s   0.22 times a year (0.019 to 0.97)
	// gate in the client           0.22 times a year (0.019 to 0.97)
	// lease of 30 s                0 times a year (0 to 12)
	// fence at the store           0 times a year (0 to 0)
	// You need a fence, unless stale writes are harmless. They happen about every 66 days. At worst, they happen every 15 days (24 times a year). With an expiry check before each write, they happen about every 4.5 years (at worst, every 12 months). If the holder pauses between a check and its write, only a fence at the store stops the write.
}

// Which settings keep a Kubernetes leader through an outage of 45 s?
func ExampleLease_Survive() {
	s, err := renewal.Presets()[0].Survive(renewal.Fault{Outage: 45 * time.Second})
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(s.Survives)
	fmt.Println(s.Proposed.Phrase())
	// Output:
	// false
	// lease 99 s, deadline 48 s, retry 2 s, 3 replicas
}
