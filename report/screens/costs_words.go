package screens

import (
	"fence/fencekit/election"
	"fence/fencekit/mutex"
)

// costWords holds the wording of a family's screen of costs.
type costWords struct {
	answer string // a clause about the measure of the family's question; %s is its value or range
	// The other fields are optional.
	unit                        string // of that measure
	substitute, substituteMeans string // a measure for the algorithms that lack the first; %s is their names
	second, secondHead          string // a measure that is shown for the most processes
	secondMeans                 string // %s is that number of processes
	promise, promiseMeans       string // an adjective for the algorithms that promise every rule but may lack one
	promiseRule                 string // that rule
	narrowRule                  string // a rule that does not apply to the algorithms that waive it
}

func (w costWords) isGeneral(rule string) bool { return rule != w.narrowRule }

// costWordsByFamily has an entry for every family, which a test checks.
var costWordsByFamily = map[string]costWords{
	"mutex": {answer: "one entry to the critical section costs %s messages", unit: "messages",
		substitute:      "accesses_per_entry",
		substituteMeans: "%s sends no messages. Its numbers count accesses to shared registers.",
		second:          "handover_delay", secondHead: "handover",
		secondMeans: "With %s processes, handover is the time to pass the lock on, in message delays.",
		promise:     "fair", promiseRule: mutex.Fairness,
		promiseMeans: "Fair means that requests are granted in causal (happens-before) order."},
	"ordering":     {answer: "a version is applied %s ms after it was first sent"},
	"multicast":    {answer: "one multicast costs %s messages"},
	"election":     {answer: "an election costs %s messages", narrowRule: election.NoCircle},
	"snapshot":     {answer: "a snapshot costs %s markers"},
	"termination":  {answer: "detecting termination costs %s control messages"},
	"clocksync":    {answer: "the median error of an estimate is %s ms"},
	"txn":          {answer: "throughput is %s commits per second"},
	"deadlock":     {answer: "throughput is %s commits per second"},
	"commit":       {answer: "one transaction costs %s messages"},
	"consensus":    {answer: "electing a leader and issuing tokens costs %s messages"},
	"coordination": {answer: "one order costs %s messages"},
	"workflow":     {answer: "the mean number of bookings for one trip is %s"},
	"locks":        {answer: "two clients hold the lock at once %s times per run"},
}

// leadWords replaces the words of locks for a long-running leader.
var leadWords = costWords{answer: "replacing a crashed leader takes %s s"}
