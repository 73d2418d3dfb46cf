// Package drill tests how a real lock client behaves when the network fails, treating the client as a black box.
//
// Lock libraries are usually tested when all goes well, but two holders typically arise when renewals get no answer.
// [Drill.Run] runs copies of any program behind proxies, and injects a [Fault] into the copy that holds the lock. The
// program only has to print acquired, write, lost and released. Each run becomes a lease log, which package audit
// checks.
//
// Times are real, so they differ from run to run. A client that reaches its service by another route, such as Sentinel
// or service discovery, bypasses the proxy. Packet loss is only approximated, because the proxy's kernel acknowledges
// the data that the proxy holds back. A process that leaves its process group and also clears its environment is not
// stopped at the end.
package drill

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/leaders"
	"fence/live/internal/servers"
)

// A Drill is a program, its lock service and the faults to try.
type Drill struct {
	Command []string // {address} and {name} in it are replaced
	// Start starts a temporary lock service. If it is nil, the one at URL is used, and never restarted.
	Start func(context.Context) (*servers.Server, error)
	URL   string
	// StartOpen, if it is set, replaces Start for a program that sends no password to Redis in the rehearsal.
	StartOpen func(context.Context) (*servers.Server, error)

	Lease    time.Duration // as the program takes it; the waits follow from it
	Faults   []Fault
	Runs     int // of each fault
	Seed     uint64
	Patience time.Duration  // how long a program may take to start and get a free lock
	Mark     string         // a part of the request for the lock; its name if empty
	Patterns leaders.Reader // for lines that are not the four words
	// Done, if it is set, is told of each run and of about how long the rest will take. The rehearsal comes first, and
	// one goroutine calls it at a time. An error ends the drill.
	Done func(r *Result, left time.Duration) error

	marks bool          // requests have been seen to have the mark
	takes time.Duration // from the first marked request until the program has a free lock
	lasts time.Duration // how long a holder keeps the lock by itself; 0 is for good
	left  time.Duration // how much of that is left when its rival asks
}

// parallelRuns is the number of runs that are in progress at a time. They mostly wait.
const parallelRuns = 6

// Run rehearses without a fault, and then does each fault. It returns the results in that order. If two held in the
// rehearsal, that is the only one.
func (d Drill) Run(ctx context.Context) (results []*Result, err error) {
	folder, err := servers.NewFolder()
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, folder.Close()) }()
	endStrays, err := guardStrays(folder.Path)
	if err != nil {
		return nil, err
	}
	defer endStrays()
	first := &bench{Drill: &d, folder: folder.Path}
	defer first.close()
	rehearsal := &Result{Fault: None, Run: 1}
	err = first.runOne(ctx, rehearsal)
	if errors.Is(err, errNoPassword) {
		first.close()
		first.server, d.Start, d.StartOpen = nil, d.StartOpen, nil
		err = first.runOne(ctx, rehearsal)
	}
	if err != nil {
		return nil, err
	}
	if rehearsal.Outcome != TwoHeld {
		results = d.plan()
	}
	p := &progress{done: d.Done, runs: len(results), benches: min(parallelRuns, len(results))}
	if d.Start == nil && (!d.marks || d.Mark != "") { // the program may have one name for every run
		p.benches = 1
	}
	if err := p.report(rehearsal, d.watchTime()); err != nil {
		return nil, err
	}
	return append([]*Result{rehearsal}, results...), runAll(ctx, first, results, p)
}

// runAll does the runs in parallel, and stops at the first error.
func runAll(ctx context.Context, first *bench, results []*Result, p *progress) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	jobs := make(chan *Result, len(results))
	// The faults take turns, so that the first runs show how long the rest will take.
	byRun := func(x, y *Result) int { return x.Run - y.Run }
	for _, result := range slices.SortedStableFunc(slices.Values(results), byRun) {
		jobs <- result
	}
	close(jobs)
	var group sync.WaitGroup
	for i := range p.benches {
		group.Go(func() {
			b := first
			if i > 0 {
				b = &bench{Drill: first.Drill, folder: first.folder}
				defer b.close()
			}
			select { // programs that start all at once would slow those that are being timed
			case <-ctx.Done():
			case <-time.After(time.Duration(i) * min(b.Lease/6, time.Second)):
			}
			for result := range jobs {
				began := time.Now()
				err := b.runOne(ctx, result)
				if err == nil {
					err = p.report(result, time.Since(began))
				}
				if err != nil {
					stop(err)
					return
				}
			}
		})
	}
	group.Wait()
	return context.Cause(ctx)
}

// progress reports the finished runs to Drill.Done.
type progress struct {
	done          func(*Result, time.Duration) error
	runs, benches int

	mu    sync.Mutex
	told  int // with the rehearsal, whose time is a guess at that of a run
	spent time.Duration
}

func (p *progress) report(r *Result, took time.Duration) error {
	if p.done == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.told, p.spent = p.told+1, p.spent+took
	rounds := float64(p.runs+1-p.told) / float64(max(p.benches, 1))
	return p.done(r, time.Duration(max(rounds, 0.5)*float64(p.spent)/float64(p.told)))
}

// plan returns the runs to do. The phases of a fault are spread over a lease, each at a random place in its share.
func (d *Drill) plan() (all []*Result) {
	span := d.Lease
	if d.lasts > 0 {
		span = min(span, d.left/2)
	}
	for _, fault := range d.Faults {
		random := dist.NewStream(d.Seed, "drill "+string(fault))
		for i := range d.Runs {
			phase := time.Duration((float64(i) + random.Float64()) / float64(d.Runs) * float64(span))
			all = append(all, &Result{Fault: fault, Run: i + 1, phase: phase.Round(time.Millisecond)})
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

// runOne does the run that result names, and stores its outcome there.
func (b *bench) runOne(ctx context.Context, result *Result) (err error) {
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case result.Fault == restart && b.Start == nil:
		result.Outcome, result.note = NotTested, "somebody's own service is never restarted"
		return nil
	case result.Fault == lateGrant && !b.marks:
		result.Outcome, result.note = NotTested, "no request had the mark or the name of the lock, so the grant cannot "+
			"be told from other replies; --mark names a part of the request that acquires"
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
	if errors.Is(err, servers.ErrPortTaken) {
		b.close()
		b.server, err = nil, notTested("another program took the port of the service while that was down")
	}
	if why, is := errors.AsType[notTested](err); is {
		result.Outcome, result.note, err = NotTested, string(why), nil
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
		err = r.injectFault(result.Fault, result.phase)
	}
	if err = cmp.Or(r.err, err); err != nil {
		return err
	}
	as, bs := r.a.holds(), r.b.holds()
	if err := r.measure(result, as, bs, time.Now()); err != nil || result.Fault != None {
		return err
	}
	return b.learn(r, result)
}

// learn stores the facts about the program that the other runs need from the rehearsal.
func (d *Drill) learn(r *run, result *Result) error {
	if d.marks = r.a.traffic().marked > 0; d.marks {
		d.takes = max(0, r.a.holds()[0].from.Sub(r.a.traffic().asked))
	}
	if h := r.a.holds()[0]; !h.isOpen() && result.Outcome != TwoHeld {
		if d.lasts, d.left = h.to.Sub(h.from), h.to.Sub(r.struck); d.left < d.Lease/4 {
			return fmt.Errorf("the program gave up the lock after %.1f s, before a fault could be injected%s; "+
				"it must keep the lock until it loses it, or until the file LOCK_STOP appears", d.lasts.Seconds(),
				r.a.quote())
		}
	}
	return nil
}
