// Package drill finds out what a real lock client does when the network fails, without looking into it.
//
// The problem: a lock library is tested where all goes well, and two holders come from what it does when its renewals
// get no answer. So copies of any program run behind proxies, and a [Fault] is done to the one that holds the lock. The
// program only prints acquired, write, lost and released. Each run becomes a log of leases, which the audit judges.
//
// What is not promised: the same times again, since they are real; anything about a client that finds other ways to
// its service, as by Sentinel or discovery; real loss of packets, since a proxy's kernel acknowledges what it holds.
package drill

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"net/url"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/leaders"
	"fence/live/servers"
)

// A Drill is a program, its lock service and the faults to try.
type Drill struct {
	Command []string // {address} and {name} in it are replaced
	// Start starts a temporary lock service. If it is nil, the one at URL is used, and never restarted.
	Start func(context.Context) (*servers.Server, error)
	URL   string

	Lease    time.Duration // as the program takes it; the waits follow from it
	Faults   []Fault
	Runs     int // of each fault
	Seed     uint64
	Patience time.Duration  // how long a program may take to start and get a free lock
	Mark     string         // a part of the request for the lock; its name if empty
	Patterns leaders.Reader // for lines that are not the four words
	// Done, if it is set, is told of each run, the rehearsal first, and by one goroutine at a time. An error ends the drill.
	Done func(*Result) error

	marks bool          // requests have been seen to have the mark
	lasts time.Duration // how long a holder keeps the lock by itself; 0 is for good
}

// atOnce is how many runs go side by side. They mostly wait.
const atOnce = 6

// Run rehearses without a fault, and then does each fault. It returns the results in that order. If two held in the
// rehearsal, that is the only one.
func (d Drill) Run(ctx context.Context) (results []*Result, err error) {
	folder, err := servers.NewFolder()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, folder.Close()) }()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	first := &bench{Drill: &d, folder: folder.Path}
	defer first.close()
	rehearsal := &Result{Fault: None, Run: 1}
	if err := cmp.Or(first.fill(ctx, rehearsal), d.done(rehearsal)); err != nil || rehearsal.Outcome == TwoHeld {
		return []*Result{rehearsal}, err
	}
	results = d.plan()
	jobs := make(chan *Result, len(results))
	for _, result := range results {
		jobs <- result
	}
	close(jobs)
	benches := min(atOnce, len(results))
	if d.Start == nil && (!d.marks || d.Mark != "") { // the program may have one name for every run
		benches = 1
	}
	var group sync.WaitGroup
	var one sync.Mutex
	for i := range benches {
		group.Go(func() {
			b := first
			if i > 0 {
				b = &bench{Drill: &d, folder: folder.Path}
				defer b.close()
			}
			select { // programs that start all at once would slow those that are being timed
			case <-ctx.Done():
			case <-time.After(time.Duration(i) * min(d.Lease/6, time.Second)):
			}
			for result := range jobs {
				err := b.fill(ctx, result)
				if one.Lock(); err == nil {
					err = d.done(result)
				}
				if one.Unlock(); err != nil {
					stop(err)
					return
				}
			}
		})
	}
	group.Wait()
	return append([]*Result{rehearsal}, results...), context.Cause(ctx)
}

func (d *Drill) done(r *Result) error {
	if d.Done == nil || r.Outcome == "" {
		return nil
	}
	return d.Done(r)
}

// plan returns the runs to do. The phases of a fault are spread over a lease, each at a random place in its share.
func (d *Drill) plan() (all []*Result) {
	span := d.Lease
	if d.lasts > 0 {
		span = min(span, d.lasts/2)
	}
	for _, fault := range d.Faults {
		random := dist.NewStream(d.Seed, "drill "+string(fault))
		for i := range d.Runs {
			phase := time.Duration((float64(i) + random.Float64()) / float64(d.Runs) * float64(span))
			all = append(all, &Result{Fault: fault, Run: i + 1, Phase: phase.Round(time.Millisecond)})
		}
	}
	return all
}

func (d *Drill) markOf(lock string) string { return cmp.Or(d.Mark, lock) }

func hostOf(address string) string {
	u, _ := url.Parse(address) // it has been checked
	return u.Host
}

// A bench does one run after another. It has its own temporary server, so that a restart disturbs no other.
type bench struct {
	*Drill
	folder string
	server *servers.Server
}

func (b *bench) close() {
	if b.server != nil {
		_ = b.server.Close() // its folder goes in any case
	}
}

// fill does the run that a result is for.
func (b *bench) fill(ctx context.Context, result *Result) (err error) {
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case result.Fault == Restart && b.Start == nil:
		result.Outcome, result.Note = NotTested, "somebody's own service is never restarted"
		return nil
	case result.Fault == LateGrant && !b.marks:
		result.Outcome, result.Note = NotTested, "no request had the name of the lock, so the grant cannot be told from other "+
			"replies; --mark names a part of the request that acquires"
		return nil
	case b.Start != nil && b.server == nil:
		if b.server, err = b.Start(ctx); err != nil {
			return err
		}
	}
	for _, trap := range traps {
		if err = b.try(ctx, result, trap); !errors.Is(err, errNoGrant) {
			break
		}
	}
	if why, is := errors.AsType[notTested](err); is {
		result.Outcome, result.Note, err = NotTested, string(why), nil
	}
	return err
}

func (b *bench) try(ctx context.Context, result *Result, trap int) (err error) {
	r := &run{Drill: b.Drill, ctx: ctx, server: b.server, url: b.URL, trap: trap,
		lock: "fence_live_" + strings.ToLower(rand.Text()[:12])}
	if r.folder = filepath.Join(b.folder, r.lock); b.server != nil {
		r.url = b.server.URL
	}
	defer r.close()
	if result.Fault == None {
		err = r.rehearse()
	} else {
		err = r.strike(result.Fault, result.Phase)
	}
	if err = cmp.Or(r.err, err); err != nil {
		return err
	}
	if err := r.measure(result); err != nil || result.Fault != None {
		return err
	}
	return b.learn(r, result)
}

// learn takes from the rehearsal what the other runs must know about the program.
func (d *Drill) learn(r *run, result *Result) error {
	d.marks = r.a.traffic().marked > 0
	if h := r.a.holds()[0]; !h.to.IsZero() && result.Outcome != TwoHeld {
		if d.lasts = h.to.Sub(r.struck); d.lasts < d.Lease/4 {
			return errors.New("the program gave the lock up by itself before a fault could be done; " +
				"it must keep it until it loses it, or until the file LOCK_STOP appears")
		}
	}
	return nil
}
