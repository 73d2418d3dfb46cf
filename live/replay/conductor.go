package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/live/backend"
	"fence/live/worker"
)

// The names that the engine's logs use.
const serviceName, storeName = "svc", "S"

var lock, object = trace.S("lock", "L"), trace.S("obj", "x")

// A conductor takes one step at a time and writes down what came of it. Its times are real, from the start of the run.
type conductor struct {
	*Result
	store backend.Store
	began time.Time
	// warmUp and horizon are when the steps reached the ends of those of the schedule; 0 before that.
	warmUp, horizon time.Duration
	clients         map[string]*client
	expires         map[string]bool            // by hold: whether its lease expires in the schedule
	writes          map[string]backend.Arrival // by id: those that were not aborted; nil until sent
	newest          *grant
	value           string // what the store should hold
}

type client struct {
	*worker.Process
	name    string
	grant   *grant // its latest
	paused  bool
	pause   int           // the place of its pause in the log
	resumes time.Duration // in the schedule's time
}

func newConductor(setup Setup, s *lease.Schedule, store backend.Store) *conductor {
	log := trace.New(trace.Header{Version: trace.Version, Program: trace.Program, Family: "lease", Seed: s.Seed, Posture: setup.Posture.Name})
	c := &conductor{
		Result: &Result{Log: log, schedule: s, setup: setup,
			abortedLate: map[string]bool{}, arrivedLate: map[string]bool{}, lingered: map[string]bool{}},
		store: store, clients: map[string]*client{}, expires: map[string]bool{}, writes: map[string]backend.Arrival{}, newest: &grant{},
	}
	for _, g := range lease.Serve(s, false).Grants {
		c.expires[lease.HoldID(g.Client, g.Attempt)] = g.How == lease.Expired
	}
	return c
}

func (c *conductor) now() time.Duration { return time.Since(c.began) }

func (c *conductor) log(actor string, kind trace.Kind, fields ...trace.Field) *trace.Event {
	return c.Log.Add(c.now(), actor, kind, known(fields...)...)
}

func (c *conductor) play(ctx context.Context, steps []trace.Event) (err error) {
	c.began = time.Now()
	defer func() {
		err = errors.Join(err, c.resume(math.MaxInt64))
		c.Log.Header.Params = c.auditParams()
	}()
	var last time.Duration
	for _, e := range steps {
		wait := time.Duration(min(c.setup.Pace*float64(e.At-last), float64(c.setup.Lease)))
		if e.Kind == trace.KindExpire {
			wait = c.newest.until - c.now()
		}
		if err := errors.Join(c.resume(e.At), sleep(ctx, wait)); err != nil {
			return err
		}
		if from := c.schedule.Params.CountsFrom(); c.warmUp == 0 && from > 0 && e.At >= from {
			c.warmUp = c.now()
		}
		if c.horizon == 0 && e.At >= c.schedule.Params.CountsUntil() {
			c.horizon = c.now()
		}
		if err := c.step(ctx, e); err != nil {
			return err
		}
		if last = e.At; c.setup.Progress != nil {
			c.setup.Progress(1 / float64(len(steps)))
		}
	}
	return nil
}

// auditParams returns the parameters with which an audit counts the same holds as in the simulation.
func (c *conductor) auditParams() []byte {
	horizon := cmp.Or(c.horizon, c.now().Truncate(time.Millisecond)+time.Millisecond)
	if c.schedule.Params.CountsFrom() > 0 {
		warmUp := cmp.Or(c.warmUp, horizon)
		return fmt.Appendf(nil, `{"horizon":"%v","warm-up":"%v","end":"finish"}`, max(1, horizon-warmUp), warmUp)
	}
	if c.schedule.Params.End == lease.EndFinish {
		return fmt.Appendf(nil, `{"horizon":"%v","end":"finish"}`, horizon)
	}
	return fmt.Appendf(nil, `{"horizon":"%v"}`, horizon)
}

func (c *conductor) step(ctx context.Context, e trace.Event) error {
	if e.Kind == trace.KindGrant { // it asks many times, each with its own patience
		return c.acquire(ctx, c.clients[e.First("to")], e.First("hold"))
	}
	ctx, cancel := context.WithTimeout(ctx, c.setup.Patience)
	defer cancel()
	switch who, id := c.clients[e.Actor], e.First("id"); e.Kind {
	case trace.KindRequest:
		c.log(who.name, e.Kind, e.Fields...)
		return c.contend(ctx, who, "")
	case trace.KindPause:
		return c.pause(ctx, who, e)
	case trace.KindCheck:
		return c.decide(ctx, who, id)
	case trace.KindSend:
		return c.send(ctx, who, id)
	case trace.KindApplied:
		return c.arrive(ctx, c.clients[e.First("by")], id)
	case trace.KindEnd:
		return c.letGo(ctx, who)
	}
	return nil
}

func (c *conductor) pause(ctx context.Context, who *client, e trace.Event) error {
	length, err := e.Duration("for")
	if err != nil {
		return err
	}
	if err := who.Pause(ctx); err != nil {
		return err
	}
	who.paused, who.resumes, who.pause = true, e.At+length, c.log(who.name, trace.KindPause).Seq
	return nil
}

// resume ends the pauses that are over at a time of the schedule, and notes how long they really took.
func (c *conductor) resume(at time.Duration) (err error) {
	for _, who := range c.clients {
		if who.paused && who.resumes <= at {
			e := &c.Log.Events[who.pause]
			who.paused, e.Fields = false, []trace.Field{trace.D("for", c.now()-e.At)}
			err = errors.Join(err, who.Resume())
		}
	}
	return err
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}
