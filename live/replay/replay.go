package replay

import (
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

// maxClients is the most clients that a schedule may have, since each is a process.
const maxClients = 64

// longLease is the length of the leases that are not to expire.
const longLease = time.Hour

// A Setup is what a schedule runs on.
type Setup struct {
	Service, Store backend.Backend
	Client         []string // the command of a client
	Posture        lease.Posture
	Lease          time.Duration       // the length asked for a lease that is to expire
	Patience       time.Duration       // how long one step may take
	Pace           float64             // real seconds to wait for each second of the schedule, up to one lease a step; 0 for none
	Progress       func(share float64) // if not nil, called after each step with its share of the run
}

// A Result is a real run.
type Result struct {
	Log   *trace.Log
	Fault *Fault // if not nil, the run ended there
	// Overdue is the longest that the service was seen to keep a lease beyond its promised end.
	Overdue time.Duration

	schedule *lease.Schedule
	setup    Setup
	// The writes, by id, that were aborted when the real lease was over, and those that arrived when it was.
	abortedLate, arrivedLate map[string]bool
	// The holds whose lease the service still had after its promised end, when nobody else had taken the lock.
	lingered map[string]bool
}

// A Fault is a rule of locks that the client, or the service behind it, broke.
type Fault struct{ Rule, Sentence string }

func (f *Fault) Error() string { return f.Rule + ": " + f.Sentence }

// The rules. A slow machine cannot break one, except the last by a delay longer than Setup.Patience.
const (
	OneHolder  = "one holder at a time"
	TokensRise = "tokens rise"
	OwnToken   = "a write carries the token of its grant"
	LostStays  = "a lost lease cannot be renewed"
	LiveStays  = "a live lease stays with its holder"
	Lasts      = "a lease lasts as long as reported"
	Extends    = "a renewal extends the lease"
	GetsFree   = "the lock becomes free"
)

func fault(rule, format string, args ...any) error { return &Fault{rule, fmt.Sprintf(format, args...)} }

// Supported says what of a schedule or a posture cannot be replayed.
func Supported(s *lease.Schedule, posture lease.Posture) error {
	if err := posture.Validate(); err != nil {
		return err
	}
	var parameter string
	switch p := s.Params; {
	case posture.Rule.Needs() != "":
		return fmt.Errorf("the posture %s needs %s; use fencing", posture.Name, posture.Rule.Needs())
	case len(s.Clients) > maxClients:
		return fmt.Errorf("the schedule has %d clients, and each needs a process; use at most %d", len(s.Clients),
			maxClients)
	case p.Failover != lease.NoFailover:
		parameter = "failover"
	case p.ReadModifyWrite:
		parameter = "read-modify-write"
	case p.EarlyRelease:
		parameter = "early release"
	case p.Release == lease.Uncompared:
		parameter = "an uncompared release"
	case p.Margin != 0 && posture.Check:
		parameter = "a margin"
	default:
		return nil
	}
	return fmt.Errorf("the schedule has %s, which cannot be replayed; remove it from the schedule's params", parameter)
}

// script is the order of the steps: the engine's log of a run in which every write is checked, sent and applied.
func script(s *lease.Schedule) (*trace.Log, error) {
	params, lenient := *s.Params, *s
	params.Margin, lenient.Params = math.MinInt64/2, &params
	return lease.Log(&lenient, lease.Check)
}

// Run replays a schedule in spaces of its own, which it removes.
func (setup Setup) Run(ctx context.Context, s *lease.Schedule) (*Result, error) {
	if err := Supported(s, setup.Posture); err != nil {
		return nil, err
	}
	steps, err := script(s)
	if err != nil {
		return nil, err
	}
	return setup.conduct(ctx, s, func(c *conductor) error { return c.play(ctx, steps.Events) })
}

// conduct makes the spaces and starts the clients of a schedule, for the length of some work.
func (setup Setup) conduct(ctx context.Context, s *lease.Schedule, work func(*conductor) error) (result *Result, err error) {
	service, err := setup.Service.Create(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, service.Remove()) }()
	store, err := setup.Store.Create(ctx)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, store.Remove()) }()

	c := newConductor(setup, s, store.Store)
	for i := range s.Clients {
		process, err := worker.Start(setup.Client, worker.Environment(setup.Service, service.Name))
		if err != nil {
			return nil, err
		}
		defer process.Close()
		name := lease.ClientName(int32(i))
		process.Name = "client " + name
		c.clients[name] = &client{Process: process, name: name}
	}
	if err := work(c); err != nil && !errors.As(err, &c.Fault) {
		return nil, err
	}
	return c.Result, nil
}
