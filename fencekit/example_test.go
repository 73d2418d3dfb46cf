package fencekit_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// show prints some columns of a frame, however wide. An example that fails prints the error instead.
func show(f frame.Frame, err error, names ...string) {
	if err == nil {
		f, err = f.Select(names...)
	}
	if err != nil {
		fmt.Println(err)
		return
	}
	var text strings.Builder
	if err := f.WriteText(&text); err != nil {
		fmt.Println(err)
	}
	fmt.Print(withoutVersion(text.String()))
}

// withoutVersion removes Fence's version from a caption, so that the examples hold in every release.
func withoutVersion(text string) string { return strings.ReplaceAll(text, "; "+trace.Program, "") }

func ExampleCompare() {
	f, err := fencekit.Compare(context.Background(), fencekit.New())
	show(f, err, "posture", "sent", "aborted", "unlocked_applied", "work_destroyed", "both_held")
	// Output:
	// 150 trials (seeds 1 to 150) used default parameters. The trials have pauses, clock steps and network delay
	// posture      sent  aborted  unlocked_applied  work_destroyed  both_held
	// unprotected  3946        0              1144             662       1597
	// check        2880     1066                78              15       1597
	// fencing      3946        0               435               0       1597
}

func ExampleCompare_intervals() {
	e := fencekit.New()
	e.Postures = []lease.Posture{lease.Unprotected, lease.CheckFencing}
	e.Params.Margin = 500 * time.Millisecond
	f, err := fencekit.Compare(context.Background(), e)
	show(f, err, "posture", "abort_pct", "abort_pct_low", "abort_pct_high", "work_destroyed_diff",
		"work_destroyed_diff_low", "work_destroyed_diff_high")
	// Output:
	// 150 trials (seeds 1 to 150) used margin 500ms. The trials have pauses, clock steps and network delay
	// posture        abort_pct  abort_pct_low  abort_pct_high  work_destroyed_diff  work_destroyed_diff_low  work_destroyed_diff_high
	// unprotected         0.00            0.0          0.0760                    -                        -                         -
	// check+fencing      36.77           35.3         38.2448               -4.413                   -4.622                    -4.204
}

func ExampleSources() {
	e := fencekit.New()
	e.Postures = []lease.Posture{lease.Unprotected, lease.Check}
	f, err := fencekit.Sources(context.Background(), e)
	show(f, err, "sources", "posture", "aborted", "unlocked_applied", "work_destroyed")
	// Output:
	// 150 trials (seeds 1 to 150) used default parameters. The trials have pauses, clock steps, network delay and clock drift
	// sources  posture      aborted  unlocked_applied  work_destroyed
	// none     unprotected        0                 0               0
	// none     check              0                 0               0
	// pauses   unprotected        0              1113             660
	// pauses   check           1085                28              16
	// steps    unprotected        0                 0               0
	// steps    check              0                 0               0
	// delay    unprotected        0                59               0
	// delay    check              0                59               0
	// drift    unprotected        0                 0               0
	// drift    check              0                 0               0
	// all      unprotected        0              1144             662
	// all      check           1066                78              15
}

func ExampleMarginSweep() {
	e := fencekit.New()
	e.Trials = 80
	f, err := fencekit.MarginSweep(context.Background(), e, fencekit.DefaultMargins())
	show(f, err, "margin_ms", "abort_pct", "unlocked_applied", "work_destroyed", "both_held")
	// Output:
	// 80 trials (seeds 1 to 80) used default parameters. The trials have pauses, clock steps and network delay
	// margin_ms  abort_pct  unlocked_applied  work_destroyed  both_held
	//         0      28.16                41               5        899
	//       250      30.85                25               5        899
	//       500      38.15                16               4        899
	//      1000      50.74                11               4        899
	//      1500      64.63                 9               3        899
	//      2000      79.63                 6               1        899
	//      2250      87.12                 6               1        899
	//      2500      94.57                 3               1        899
}

// A margin just above what a slow clock loses on a lease absorbs it; no such margin is above a step.
func ExampleDrift() {
	e := fencekit.New()
	e.Trials = 2000
	f, err := fencekit.Drift(context.Background(), e, []float64{-10_000})
	if err != nil {
		fmt.Println(err)
		return
	}
	f, err = f.Select("sources", "drift_ppm", "margin_ms", "aborted", "sent_over")
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Print(f.WithCaption(""))
	// Output:
	// sources       drift_ppm  margin_ms  aborted  sent_over
	// pauses,drift     -10000          0    14568         13
	// pauses,drift     -10000         31    14583          0
	// pauses,steps          0          0    14322        259
	// pauses,steps          0         31    14350        251
}

func ExampleFailover() {
	e := fencekit.New()
	e.Postures = nil // fencing and strict
	f, err := fencekit.Failover(context.Background(), e)
	show(f, err, "failover", "posture", "refused", "refused_live", "same_token", "work_destroyed")
	// Output:
	// 150 trials (seeds 1 to 150) used default parameters. The trials have pauses, clock steps, network delay, lossy failovers and lossless failovers
	// failover   posture  refused  refused_live  same_token  work_destroyed
	// none       fencing      709             0           0               0
	// none       strict       709             0           0               0
	// lossy      fencing     1176           469         438               0
	// lossy      strict      1756           908           0               0
	// consensus  fencing      709             0           0               0
	// consensus  strict       709             0           0               0
}

func ExampleControl() {
	e := fencekit.New()
	e.Trials = fencekit.ControlTrials
	f, err := fencekit.Control(context.Background(), e)
	show(f, err, "posture", "trials", "seeds_differing", "schedules_differing", "both_held", "identical")
	// Output:
	// 240 trials (seeds 1 to 240) used default parameters. The trials have pauses, clock steps and network delay
	// posture      trials  seeds_differing  schedules_differing  both_held  identical
	// unprotected     240                0                    0       2572  true
	// check           240                0                    0       2572  true
	// fencing         240                0                    0       2572  true
}

func ExampleGrid() {
	e := fencekit.New()
	e.Postures = []lease.Posture{lease.Check}
	f, err := fencekit.Grid(context.Background(), e,
		fencekit.Axis{Name: "lease", Values: []string{"3s", "10s"}},
		fencekit.Axis{Name: "pause", Values: []string{"uniform(1s,17s)", "lognormal(20ms,1.2)"}},
		fencekit.Axis{Name: "pause-p", Values: []string{"0.29"}})
	show(f, err, "lease_ms", "pause", "posture", "abort_pct", "work_destroyed")
	// Output:
	// 150 trials (seeds 1 to 150). The trials have pauses. The workload has 3 clients, think uniform(250ms,17.5s), work uniform(390ms,2.85s) and gap 25ms, and the model also has 1 write per hold and wire-off 5ms. The rows differ in lease (3s, 10s), pause (uniform(1s,17s), lognormal(20ms,1.2)) and pause-p (0.29)
	// lease_ms  pause                posture  abort_pct  work_destroyed
	//     3000  uniform(1s,17s)      check      27.4059              16
	//     3000  lognormal(20ms,1.2)  check       0.0823               0
	//    10000  uniform(1s,17s)      check      15.6286               4
	//    10000  lognormal(20ms,1.2)  check       0.0000               0
}

func ExampleTrials() {
	e := fencekit.New()
	e.Trials = 2
	f, err := fencekit.Trials(context.Background(), e)
	show(f, err, "seed", "posture", "sent", "aborted", "work_destroyed", "refused")
	// Output:
	// 2 trials (seeds 1 to 2) used default parameters. The trials have pauses, clock steps and network delay
	// seed  posture      sent  aborted  work_destroyed  refused
	//    1  unprotected    27        0               4        0
	//    1  check          23        4               0        0
	//    1  fencing        27        0               0        4
	//    2  unprotected    28        0               4        0
	//    2  check          19        9               0        0
	//    2  fencing        28        0               0        4
}

func ExampleEachTrial() {
	e := fencekit.New()
	e.Trials, e.Postures = 1000, []lease.Posture{lease.Unprotected}
	unharmed := 0
	n, err := fencekit.EachTrial(context.Background(), e, func(t fencekit.Trial) error {
		if t.Counts[lease.WorkDestroyed] == 0 {
			unharmed++
		}
		return nil
	})
	fmt.Println(unharmed, "of", n, err)
	// Output:
	// 1 of 1000 <nil>
}

func ExampleTop() {
	e := fencekit.New()
	e.Trials, e.Postures = 1000, []lease.Posture{lease.Unprotected}
	f, err := fencekit.Top(context.Background(), e, lease.WorkDestroyed, 3)
	show(f, err, "seed", "posture", "work_destroyed")
	// Output:
	// the 3 seeds with the highest work_destroyed; 1,000 trials (seeds 1 to 1000) used default parameters. The trials have pauses, clock steps and network delay
	// seed  posture      work_destroyed
	//  239  unprotected               9
	//  503  unprotected               9
	//  904  unprotected               9
}

func ExampleExplain() {
	p := lease.Default()
	s := lease.Draw(&p, 1)
	client, attempt, did, err := fencekit.MostDamaging(s, lease.Unprotected)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Printf("%s: %s\n", lease.HoldID(client, attempt), did)
	story, err := fencekit.Explain(s, lease.Fencing, client, attempt)
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Print(story)
	// Output:
	// C2.2: it destroyed another client's newer work
	// Attempt C2.2 comes from seed 1, with the posture "fencing". The client has token 11 and a lease of 3s
	//
	//     43.687 s  C2 asks for the lock.
	//     43.687 s  C2 is granted the lock with token 11 until 46.687 s.
	//     43.960 s  C2 is paused for 15.542 s, until 59.502 s.
	//     46.687 s  The lease expires at the lock service; C2 does not notice.
	//     48.380 s  C1 is granted the lock with token 12. Now both C1 and C2 believe that they hold it.
	//     55.294 s  C3 is granted the lock with token 13. Now C1, C2 and C3 all believe that they hold it.
	//     57.356 s  Meanwhile, the store applies C3's write with token 13.
	//     57.786 s  C3 is granted the lock with token 14. Now C1, C2 and C3 all believe that they hold it.
	//     58.284 s  C2's clock steps back by 1.125 s.
	//     59.023 s  Meanwhile, the store applies C3's write with token 14.
	//     61.048 s  C2 sends its write with token 11, 14.361 s after its lease expired.
	//     61.064 s  C2's write arrives after its lease has ended, and is refused: the store has seen token 14, which is newer than 11.
	//     61.064 s  C2 asks to release the lock. The lock service refuses, because the lease has ended.
	//               For 12.684 s both C2 and C1 believed that they held the lock.
	//               For 3.3 s both C2 and C3 believed that they held the lock.
}

func ExampleReplay() {
	s := race() // a schedule made by hand
	e := fencekit.Replay(s)
	f, err := fencekit.Compare(context.Background(), e)
	show(f, err, "posture", "sent", "aborted", "work_destroyed", "refused", "both_held_ms")
	// Output:
	// a replayed schedule, edited or made by hand, with the number 0. It used clients 2, horizon 20s
	// posture      sent  aborted  work_destroyed  refused  both_held_ms
	// unprotected     2        0               1        0          1030
	// check           1        1               0        0          1030
	// fencing         2        0               0        1          1030
}

func ExampleParameters() {
	p := lease.Default()
	for _, a := range fencekit.Parameters()[:3] {
		fmt.Printf("%s (%s) %s\n", a.Name, a.Kind, a.Get(&p))
	}
	a, err := fencekit.LookupParameter("leese")
	fmt.Println(a.Name, err != nil)
	// Output:
	// clients (whole number) 3
	// lease (duration) 3s
	// horizon (duration) 2m0s
	//  true
}

func ExampleColumns() {
	f := fencekit.Columns()
	f, err := f.Filter(func(r frame.Row) bool { return r.String("column") == "abort_pct" })
	show(f, err, "column", "unit", "meaning")
	// Output:
	// column     unit  meaning
	// abort_pct  %     writes aborted, of those sent and aborted
}

func ExampleRange() {
	margins, err := fencekit.Range("margin", "0s", "1s", "250ms")
	fmt.Println(margins.Values, err)
	// Output: [0s 250ms 500ms 750ms 1s] <nil>
}

func ExampleParameter_Idle() {
	p := lease.Default()
	drift, err := fencekit.LookupParameter("drift")
	if err != nil {
		fmt.Println(err)
		return
	}
	why, by := drift.Idle(&p)
	fmt.Printf("%s (%s): %s; set %s\n", drift.Name, drift.Column(), why, by)
	p.Sources |= lease.Drift
	why, _ = drift.Idle(&p)
	fmt.Printf("%q\n", why)
	// Output:
	// drift (drift_ppm): sources = all does not include drift; set sources
	// ""
}

// GridWith runs each row until its rate is known to within 10 %, and compares it with the margin 0.
func ExampleGridWith() {
	e := fencekit.New()
	e.Postures, e.Trials = []lease.Posture{lease.Check}, 100_000
	opt := fencekit.GridOptions{Versus: "margin:0s", Precision: "work_destroyed:10%"}
	margins := fencekit.Axis{Name: "margin", Values: []string{"0s", "1s"}}
	f := frame.Must(fencekit.GridWith(context.Background(), e, opt, margins))
	fmt.Print(frame.Must(f.Select("margin_ms", "trials", "precise", "work_destroyed_diff")).WithCaption(""))
	// Output:
	// margin_ms  trials  precise  work_destroyed_diff
	//         0    4096  true                       -
	//      1000    7168  true                -0.04736
}
