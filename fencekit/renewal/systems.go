package renewal

import (
	"cmp"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/internal/ratetext"
	"fence/internal/textutil"
)

// A system is the one description of a real lock system. Each is in a file system_NAME.go, with the source of each
// fact. Without rules, it takes any settings as they are.
type system struct {
	preset   Preset
	behavior Behavior

	refuse   func(*Lease, *faults) // what it does not start with
	grant    func(*Lease, *lines)  // what it makes of the rest
	mends    bool                  // it mends settings that contradict each other
	renewals int                   // in a lease, where the time between them cannot be set

	// Settings to propose lie within these limits, and step apart. 0 and nil mean that there is none.
	longest, step   time.Duration
	shortest        func(*Lease) time.Duration
	longestDeadline func(*Lease) time.Duration
	maxSection      time.Duration
	limitName       string // what sets longest

	needs      func(*Lease) outsideLimit
	variants   []variant
	ruledOut   []string // the options that have removed variants
	hazards    []hazard
	redelivers bool   // a job runs again if its release fails
	keptIf     string // what any lease needs to survive an outage
	// restsAfterFailure means that the retry period counts from the end of a failed request, and not from its start.
	restsAfterFailure bool

	paste       func(*Lease) []string
	destination string              // where the pasted lines go
	describes   func(*Lease) bool   // false for a lease that flags have made into one of another kind; nil is true
	rejects     func(*Lease) string // why a value is out of its range, or ""

	// The system's names for the settings, and for a section. They are empty if the generic names are clear.
	leaseName, deadlineName, jobName string
	// safeTTL returns the shortest safe lease, if the system has a rule for that.
	safeTTL func(*Lease) time.Duration

	// watchdogMargin is how long before the end of the lease a watchdog stops the worker.
	watchdogMargin time.Duration

	notices    time.Duration // how long a holder with a deadline goes on after a pause, if not for its deadline
	worker     string        // the process that does the work, if another process holds the lease
	relations  func(l *Lease, exceptions string, out *lines)
	tips       string     // sentences on other clients and on mistakes in their use
	checkNote  string     // a sentence on what prevents an expiry check before each write
	keepAlive  *keepAlive // nil if the system has none
	extendCall string     // what a program does to extend a lease that the library does not renew
	extenders  string     // a sentence on other clients that do renew it
	outageNote string     // a sentence on what counts as an outage
}

// An outsideLimit is what a lease needs besides the client's settings. Its zero value is nothing.
type outsideLimit struct {
	requires  string // a clause such as "maxSessionTimeout is raised"
	text      string // sentences on what happens otherwise
	remedy    string
	otherwise time.Duration // how long the lease then lasts; 0 if it does not work
	fix       *Lease        // whose Settings contain the whole remedy, or nil
}

// tips returns sentences on other clients and on mistakes in their use, or "".
func (l *Lease) tips() string {
	if l.Retry > 0 {
		return l.rules().tips
	}
	return textutil.Paragraph(l.rules().tips, l.rules().extenders)
}

// A keepAlive is an optional part of a library that renews a lease which is otherwise never renewed. A lease with its
// renewal period is assumed to use it.
type keepAlive struct {
	name     string
	renewals int           // in a lease
	shortest time.Duration // lease that it accepts
}

// usesKeepAlive reports whether a lease in force is renewed by its system's keepAlive.
func (l *Lease) usesKeepAlive() bool {
	k := l.rules().keepAlive
	return k != nil && l.Renewals == k.renewals
}

func (l *Lease) rules() *system { return cmp.Or(l.system, &noRules) }

func (s *system) longestLease() time.Duration { return cmp.Or(s.longest, longest) }

// leaseLimit describes longestLease.
func (s *system) leaseLimit() string {
	return "a lease of " + ratetext.Span(s.longestLease()) + " (" + cmp.Or(s.limitName, "the longest possible") + ")"
}

func (l *Lease) outsideLimit() outsideLimit {
	if needs := l.rules().needs; needs != nil {
		return needs(l)
	}
	return outsideLimit{}
}

func (l *Lease) jobName() string { return cmp.Or(l.rules().jobName, "job") }

// client returns a sentence that names the modelled client, or "".
func (l *Lease) client() string {
	if version := l.behavior().version; version != "" {
		return "This answer is for " + version + "."
	}
	return ""
}

func (s *system) longestSection() time.Duration { return cmp.Or(s.maxSection, longest) }

// Behavior returns a description of what the system does, given the lease's ClientOption.
func (l *Lease) Behavior() *Behavior { return new(*l.behavior()) }

// behavior is like Behavior, but shares the description with the preset.
func (l *Lease) behavior() *Behavior { return l.rules().behavior.With(l.ClientOption) }

var (
	wholeLease = Fraction{Numerator: 1, Denominator: 1}
	noRules    = system{behavior: Behavior{Loss: Loss{Patience: wholeLease}}}
)

// longestIntSetting is the longest time that a Java int of milliseconds holds.
const longestIntSetting = math.MaxInt32 * time.Millisecond

// isRenewed reports whether the time between renewals can be written in milliseconds.
func isRenewed(l *Lease) bool { return l.Retry >= time.Millisecond }

// javaLong writes milliseconds as a literal of Java, which needs a suffix beyond the range of int.
func javaLong(d time.Duration) string {
	if d > longestIntSetting {
		return inMillis(d) + "L"
	}
	return inMillis(d)
}

// goDuration writes a constant expression of Go.
func goDuration(d time.Duration) string {
	if d%time.Second != 0 {
		return inMillis(d) + " * time.Millisecond"
	}
	return inSeconds(d) + " * time.Second"
}

// number writes a length of time as a number of units.
func number(d, unit time.Duration) string {
	return strconv.FormatFloat(float64(d)/float64(unit), 'f', -1, 64)
}

func inSeconds(d time.Duration) string { return number(d, time.Second) }

func inMillis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }

// one is the paste of a system that has one setting, in milliseconds or seconds.
func one(format string, write func(time.Duration) string) func(*Lease) []string {
	return func(l *Lease) []string {
		return strings.Split(strings.ReplaceAll(format, "LEASE", write(l.Lasts)), "\n")
	}
}
