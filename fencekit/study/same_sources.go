package study

import (
	"slices"
	"strings"

	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A sweep that names a fault runs no others. Beside a sweep with the defaults, "wire=exp(100ms)" would then show that a
// slower network does less damage, because it has lost the pauses. This file refuses such comparisons.

// A sourceChoice holds the sources that Fence chose for a sweep of the lease model, since the user did not list them.
type sourceChoice struct {
	table   int           // the index of the sweep's table
	running lease.Sources // the sources that ran
	named   lease.Sources // the sources of which the user gave a parameter
}

// hasEssayFaults reports whether the sweep ran the essay's three faults, without the user naming them all.
func (c sourceChoice) hasEssayFaults() bool {
	return c.lacking() == lease.NoSources && lease.AllSources&^c.named != lease.NoSources
}

// lacking returns those of the essay's faults that did not run.
func (c sourceChoice) lacking() lease.Sources { return lease.AllSources &^ c.running }

// checkSources fails if one table has the essay's three faults, and another only those that it names.
func checkSources(method string, tables ...Table) {
	var essay, partial []sourceChoice
	for i, t := range tables {
		for _, sweep := range t.origins() {
			choice, ok := t.chosenSources(sweep)
			choice.table = i
			switch {
			case ok && choice.hasEssayFaults():
				essay = append(essay, choice)
			case ok && choice.lacking() != lease.NoSources:
				partial = append(partial, choice)
			}
		}
	}
	for _, some := range partial {
		for _, all := range essay {
			if all.table == some.table { // they were combined before
				continue
			}
			fail("%s: table %d has the essay's three faults, but table %d has no %s, since a sweep that names faults "+
				"runs only those; add %q to the sweep of table %[3]d, or %[6]q if the difference is intended",
				method, all.table+1, some.table+1, listSources(some.lacking()),
				sourcesArgument(some.running|lease.AllSources), sourcesArgument(some.running))
		}
	}
}

// chosenSources returns the sources of one of the table's sweeps. It returns false if the user has listed them, or if
// the origin does not show whether that is so.
func (t Table) chosenSources(sweep origin) (sourceChoice, bool) {
	running, err := lease.ParseSources(origin(sweep.text("params")).text("sources"))
	if err != nil || strings.HasPrefix(sweep.text("command"), "study.Read(") {
		return sourceChoice{}, false
	}
	words := sweep.commandWords()
	var filed lease.Params
	if slices.Contains(words, "params") {
		// An origin does not record which parameters the file has, so only the sweep itself knows them.
		if t.source == nil || t.source.decoded != nil || len(t.origins()) > 1 {
			return sourceChoice{}, false
		}
		filed = t.source.grid.Experiment.Params
	}
	isGiven := func(name string) bool { return slices.Contains(words, name) || filed.IsFiled(name) }
	return sourceChoice{running: running, named: lease.NamedSources(isGiven)}, !isGiven("sources")
}

// listSources returns a phrase such as "pauses or clock steps".
func listSources(set lease.Sources) string {
	faults := sliceutil.Where(lease.Faults(), func(f lease.Fault) bool { return set&f.Source != 0 })
	return textutil.Join(sliceutil.Map(faults, func(f lease.Fault) string { return f.InCaption }), "or")
}

// sourcesArgument returns the argument of a sweep that runs some sources.
func sourcesArgument(set lease.Sources) string {
	return "sources=" + strings.ReplaceAll(set.String(), ",", "+")
}
