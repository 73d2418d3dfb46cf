package plots_test

import (
	"fmt"
	"strings"
	"time"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/plots"
)

// staleWrite is a schedule by hand: the first client stops for eight seconds while it holds a lease of three.
const staleWrite = `{
  "format": "fence-schedule", "version": 1, "params": {"lease": "3s", "horizon": "12s"},
  "clients": [
    {"attempts": [{"think": "500ms", "work": "2s", "pauses": [{"at": "1s", "for": "8s"}], "wires": ["10ms"]}]},
    {"attempts": [{"think": "1s", "work": "2s", "wires": ["10ms"]}]}
  ]
}`

// replayed returns the log of the schedule under a posture.
func replayed(posture lease.Posture) (*trace.Log, error) {
	s, err := lease.ReadSchedule(strings.NewReader(staleWrite))
	if err != nil {
		return nil, err
	}
	return lease.Log(s, posture)
}

// laneFigure draws a log as lanes, with what is set.
func laneFigure(l *trace.Log, err error, set func(*plots.Lanes)) (*plots.Figure, error) {
	if err != nil {
		return nil, err
	}
	lanes, err := plots.NewLanes(l)
	if err != nil {
		return nil, err
	}
	if set != nil {
		set(lanes)
	}
	return lanes.Figure()
}

// staleWriteLands draws a stale write that is applied.
func staleWriteLands() (*plots.Figure, error) {
	log, err := replayed(lease.Unprotected)
	return laneFigure(log, err, func(l *plots.Lanes) { l.Title, l.To = "A stale write lands", 12*time.Second })
}

func ExampleLanes_Figure() {
	figure, err := staleWriteLands()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Println(figure.Alt)
	// Output:
	// The timeline from 0.5 s to 12 s shows 16 events. It has these lanes: lock service, C1, C2, store. The store applies 1 write under a valid lease and 1 without one. It refuses 0 writes. At 10.535 s, a write by C1 (token 1) is applied although its lease is over. That write destroys the work of C2. For 2 s, the lock has two or more holders at once.
}

func ExampleNewLanes() {
	_, err := plots.NewLanes(trace.New(trace.Header{Family: "lease"}))
	fmt.Println(err)
	// Output:
	// plots: lanes: the log has no events; there is nothing to draw
}

func ExampleLanes_Check() {
	log, err := replayed(lease.Unprotected)
	if err != nil {
		fmt.Println(err)
		return
	}
	lanes, err := plots.NewLanes(log)
	if err != nil {
		fmt.Println(err)
		return
	}
	lanes.From, lanes.To, lanes.Actors = time.Minute, 2*time.Minute, []string{"C9"}
	fmt.Println(lanes.Check())
	// Output:
	// plots: lanes: process "C9" is not in the log; it has svc, C1, C2, S
	// plots: lanes: window 1m0s..2m0s: is outside the run, whose events are from 500ms to 10.535s
}

func ExampleLanes_Pages() {
	p := lease.Default()
	p.Clients, p.Horizon = 16, time.Minute
	log, err := lease.Log(lease.Draw(&p, 3), lease.Fencing)
	if err != nil {
		fmt.Println(err)
		return
	}
	lanes, err := plots.NewLanes(log)
	if err != nil {
		fmt.Println(err)
		return
	}
	pages, err := lanes.Pages(6 * vg.Inch)
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, page := range pages {
		_, height, _ := page.Size()
		names, _, _ := strings.Cut(page.Alt, ". The store")
		fmt.Printf("%s, %.1f in: %s\n", page.Title, float64(height/vg.Inch), names)
	}
	// Output:
	// Two unlocked writes are applied and eight refused. Under a valid lease, 24 writes are applied (1 of 2), 6.0 in: The timeline from 150 s to 219.185 s shows 224 events. It has these lanes: lock service, C1, C2, C3, C4, C5, C6, C7, C8, C9, store
	// Two unlocked writes are applied and eight refused. Under a valid lease, 24 writes are applied (2 of 2), 5.1 in: The timeline from 150 s to 219.185 s shows 202 events. It has these lanes: lock service, C10, C11, C12, C13, C14, C15, C16, store
}

// Lanes are a plotter of gonum's.
func ExampleLanes_Plot() {
	log, err := replayed(lease.Fencing)
	if err != nil {
		fmt.Println(err)
		return
	}
	lanes, err := plots.NewLanes(log)
	if err != nil {
		fmt.Println(err)
		return
	}
	p := plot.New()
	p.Add(lanes)
	if err := lanes.Axes(p); err != nil {
		fmt.Println(err)
		return
	}
	p.Draw(draw.NewCanvas(new(recorder.Canvas), plots.DoubleColumn, 3*vg.Inch))
	fmt.Printf("%s %.1f %.1f\n", p.X.Label.Text, p.X.Min, p.X.Max)
	for _, tick := range p.Y.Tick.Marker.Ticks(p.Y.Min, p.Y.Max) {
		fmt.Println(tick.Label)
	}
	// Output:
	// time [s] 0.4 11.3
	// lock service
	// C1
	// C2
	// store
}
