package drill

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"fence/live/internal/servers"
)

// Fault is a failure that a drill injects into the holder.
type Fault string

// The faults. None is that of the rehearsal, which comes before the others.
const (
	None      Fault = "none"
	partition Fault = "partition"  // its connections go silent
	reset     Fault = "reset"      // its connections are reset, and so are new ones
	lateGrant Fault = "late-grant" // the reply that grants the lock arrives after the lease has ended
	freeze    Fault = "freeze"     // it is stopped until its rival has the lock
	crash     Fault = "crash"      // it is killed
	restart   Fault = "restart"    // the lock service is killed and started again
)

// Faults returns the faults that a user can select.
func Faults() []Fault { return []Fault{partition, reset, lateGrant, freeze, crash, restart} }

// IsGuardable reports whether a client can keep two from holding under the fault.
func (f Fault) IsGuardable() bool { return f == None || f == partition || f == reset || f == lateGrant }

const (
	// settleTime is how long a program is watched after it has been told, and how long a rival works alone.
	settleTime = 300 * time.Millisecond
	tick       = 10 * time.Millisecond
)

// notTested is the error for a fault that took no effect.
type notTested string

func (n notTested) Error() string { return string(n) }

// A run is one fault on a lock of its own, with a holder a and its rival b.
type run struct {
	*Drill
	ctx    context.Context
	server *servers.Server // nil for the user's
	url    string
	lock   string
	folder string
	a, b   *contender

	struck, over time.Time // the fault; over is zero for one that lasts
	asked        time.Time // the holder, to finish
	restarted    time.Time // the rival, at the last time
	spared       bool      // the rival had the lock before the fault, so that was not done
	trap         int       // for a late grant
	err          error     // that ends the drill
}

// await waits until a condition holds or some time has passed, and reports which.
func (r *run) await(limit time.Duration, holds func() bool) bool {
	for end := time.Now().Add(limit); r.err == nil; time.Sleep(tick) {
		for _, c := range []*contender{r.a, r.b} {
			if c != nil && r.err == nil {
				r.err = c.floodError()
			}
		}
		if r.err == nil {
			r.err = context.Cause(r.ctx)
		}
		if holds() {
			return true
		}
		if r.err != nil || time.Now().After(end) {
			return false
		}
		r.keepRival()
	}
	return false
}

func (r *run) sleep(d time.Duration) { r.await(d, func() bool { return false }) }

// keepRival restarts a rival that has ended without the lock, as its supervisor or its next schedule would.
func (r *run) keepRival() {
	if b := r.b; b != nil && b.hasEnded() && !b.hasAcquired() && time.Since(r.restarted) > r.Lease/10 {
		r.restarted, r.err = time.Now(), b.start()
	}
}

// startContender starts a copy. With a trap, its proxy holds everything after so many requests for the lock.
func (r *run) startContender(seat **contender, name string, trap int) error {
	p, err := newProxy(hostOf(r.url), r.markOf(r.lock))
	if err != nil {
		return err
	}
	p.holdAfter(trap)
	*seat = &contender{name: name, proxy: p, run: r, folder: filepath.Join(r.folder, name), began: time.Now()}
	return (*seat).start()
}

// startRival starts b, and waits until it asks for the lock.
func (r *run) startRival() error {
	if err := r.startContender(&r.b, "B", 0); err != nil {
		return err
	}
	r.restarted = time.Now()
	asks := func() bool {
		t := r.b.traffic()
		return t.marked > 0 || t.requests > 0 && !r.marks || r.b.hasAcquired()
	}
	if r.await(r.Patience, asks) {
		return nil
	}
	return fmt.Errorf("a second copy of the program did not ask for the lock within %v%s; "+
		"copies must be able to run side by side", r.Patience, r.b.quote())
}

var errNoPassword = errors.New("the program does not send the password in LOCK_URL")

// contest lets a get the lock, and b wait for it.
func (r *run) contest() error {
	if err := r.startContender(&r.a, "A", 0); err != nil {
		return err
	}
	needsOpen := func() bool { return r.StartOpen != nil && r.a.traffic().lacksPassword }
	r.await(r.Patience, func() bool { return r.a.hasAcquired() || r.a.hasEnded() || needsOpen() })
	if needsOpen() {
		return errNoPassword
	}
	if !r.a.hasAcquired() {
		return r.a.whyNotAcquired()
	}
	if r.a.traffic().requests == 0 {
		return errors.New("the program has the lock, but never connected through its proxy; " +
			"it must use {address} or LOCK_ADDRESS")
	}
	return r.startRival()
}

// watchTime returns how long a run waits for a takeover, and for the holder to report its loss.
func (d *Drill) watchTime() time.Duration { return max(4*d.Lease, 3*time.Second) }

// rehearse checks that the lock keeps a rival out for longer than a lease, without any fault.
func (r *run) rehearse() error {
	if err := r.contest(); err != nil {
		return err
	}
	r.struck = time.Now()
	if r.await(r.Lease*3/2, r.b.hasAcquired) {
		r.watchBoth()
	}
	return nil
}

// watchBoth waits for the holder to stop, once its rival has the lock, and for long enough to tell that from a tie.
func (r *run) watchBoth() { r.await(max(r.Lease, time.Second), r.a.hasStopped) }

// injectFault injects a fault into a holder at some phase of its renewals, and watches what follows.
func (r *run) injectFault(fault Fault, phase time.Duration) error {
	if fault == lateGrant {
		return r.delayGrant(phase)
	}
	if err := r.contest(); err != nil { // it went well in the rehearsal, and the other runs shall not be lost
		return notTested(err.Error())
	}
	r.await(phase, r.b.hasAcquired)
	if r.struck = time.Now(); r.b.hasAcquired() {
		r.spared = true
		r.watchBoth()
		return nil
	}
	if as := r.a.holds(); !as[len(as)-1].isOpen() {
		return notTested("the holder had stopped before the fault")
	}
	switch fault {
	case partition:
		r.a.hold(true)
	case reset:
		r.a.reset()
	case crash:
		if r.a.signal(syscall.SIGKILL); !r.await(r.watchTime(), r.a.hasEnded) {
			return notTested("a process of the holder outlived the kill; it must keep its group or its environment")
		}
	case freeze:
		r.a.signal(syscall.SIGSTOP)
	case restart:
		if err := r.restartService(); err != nil {
			return err
		}
	}
	took := r.await(r.watchTime(), r.b.hasAcquired)
	if fault == freeze {
		r.sleep(settleTime)
		r.over = time.Now()
		r.a.signal(syscall.SIGCONT)
	}
	if took {
		r.watchBoth()
		r.await(time.Until(r.struck.Add(r.watchTime())), r.a.hasStopped)
		r.sleep(settleTime)
	}
	return nil
}

// restartService asks a holder that has kept its lock through the restart to finish, so that the next token is seen.
func (r *run) restartService() error {
	r.server.Stop()
	if err := r.server.Start(r.ctx); err != nil {
		return err
	}
	if r.over = time.Now(); r.await(r.Lease*3/2, r.b.hasAcquired) {
		return nil
	}
	r.asked = time.Now()
	if err := os.WriteFile(r.a.stopFile(), nil, 0o600); err != nil {
		return err
	}
	if !r.await(r.Lease/2, r.a.hasStopped) {
		r.a.signal(syscall.SIGTERM)
	}
	return nil
}

// traps lists the numbers of requests with the lock's name after which the reply is held. They are tried until the held
// reply is the grant. The first comes twice, since on a fresh Redis its reply only says that the script is unknown.
var traps = []int{1, 1, 2, 3, 4}

// errNoGrant is for a reply that was held and was not the grant: the rival did not have to wait.
const errNoGrant notTested = "the grant was not among the delayed replies, since the other copy did not have to " +
	"wait; use --mark to identify the acquire request, or a longer lease if the program starts slowly"

// delayGrant holds the reply to a request for the lock until the rival has it.
func (r *run) delayGrant(phase time.Duration) error {
	if r.Mark != "" { // the name may be that of the last run, whose lease the rival would wait for
		r.sleep(r.Lease + time.Second)
	}
	if err := r.startContender(&r.a, "A", r.trap); err != nil {
		return err
	}
	r.await(r.Patience, func() bool { return !r.a.traffic().sprung.IsZero() || r.a.hasAcquired() || r.a.hasEnded() })
	if r.struck = r.a.traffic().sprung; r.struck.IsZero() || r.a.hasAcquired() {
		return errNoGrant
	}
	if err := r.startRival(); err != nil {
		return notTested(err.Error())
	}
	asked := time.Now()
	took := r.await(r.watchTime(), r.b.hasAcquired)
	waited := time.Since(asked) > r.takes+r.Lease/10
	if r.a.hasAcquired() || took && time.Since(r.struck) < r.Lease/2 {
		return errNoGrant
	}
	r.sleep(settleTime/3 + phase/10)
	r.over = time.Now()
	if r.a.hold(false); r.await(r.takes+max(r.Lease, time.Second), r.a.hasAcquired) && took {
		r.await(r.watchTime()/2, r.a.hasStopped)
	}
	if !waited && !r.a.hasAcquired() {
		return errNoGrant
	}
	return nil
}

func (r *run) close() {
	for _, c := range []*contender{r.a, r.b} {
		if c != nil {
			c.close()
		}
	}
}
