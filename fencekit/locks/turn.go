package locks

import (
	"time"

	"fence/fencekit/dist"
)

// turn is what chance decides about one turn of a client. It is drawn before the run, so that a remedy meets the same trouble.
type turn struct {
	think, startDelay, work time.Duration
	stallAt, stall          time.Duration
	pauses                  []pause         // ascending
	wires                   []time.Duration // the further delay of each write
}

// pause stops a client that has run for some time in its hold.
type pause struct{ at, lasts time.Duration }

func (w *world) drawTurns(client int) []turn {
	o, name := w.of[client], w.names[client]
	of := func(knob string, d dist.Dist) func() time.Duration { return w.draws(name+" "+knob, d) }
	think, startDelay, work := of("think", o.think), of("start-delay", o.startDelay), of("work", o.work)
	stallAt, stall := of("stall-at", o.stallAt), of("stall", o.stall)
	paused, wire := of("pause", o.pause), of("write-delay", o.writeDelay)
	places := dist.NewStream(w.seed, name+" pause-at")
	all := make([]turn, o.holds)
	for i := range all {
		t := turn{think: think(), startDelay: startDelay(), work: work(), stallAt: stallAt(), stall: stall()}
		if i == 0 {
			t.think = of("start", o.start)()
		}
		place := o.pauseAt.Of(t.work + time.Duration(o.writes)*o.gap)
		if p := (pause{place.Draw(&places), paused()}); p.lasts > 0 {
			t.pauses = []pause{p}
		}
		for range o.writes {
			t.wires = append(t.wires, wire())
		}
		all[i] = t
	}
	return all
}
