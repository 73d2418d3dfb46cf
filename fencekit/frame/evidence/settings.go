package evidence

import (
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/textutil"
)

// These notes are on the results of the lease model with a fault of the user's own.
const (
	// Setting is the kind of note on a parameter of the workload, or on one that no argument gave. Text is NAME=VALUE.
	Setting = "setting"
	// NoPace marks results whose think time is the default. That decides their rates per hour and per year.
	NoPace = "no pace"
)

// Workload names the parameters that describe what clients do.
var Workload = []string{"clients", "think", "work", "gap"}

// HasPace reports whether the rates per hour and per year of a table may decide a verdict.
func HasPace(f frame.Frame) bool { return FindNotes(f, NoPace) == nil }

// SharedSettings returns the names and the values in some [Setting] notes, except for names that have several values.
// Those differ between rows, and so have a column.
func SharedSettings(notes []frame.Note) (names, values []string) {
	byName := map[string][]string{}
	var order []string
	for _, text := range Texts(notes, Setting) {
		name, value, _ := strings.Cut(text, "=")
		if byName[name] == nil {
			order = append(order, name)
		}
		if len(byName[name]) < 2 && !slices.Contains(byName[name], value) {
			byName[name] = append(byName[name], value)
		}
	}
	for _, name := range order {
		if len(byName[name]) == 1 {
			names = append(names, name)
			values = append(values, byName[name][0])
		}
	}
	return names, values
}

// DescribeSettings returns the clause on the workload, and the one on the other [SharedSettings]. Each may be missing.
// It leaves out the names for which isStated returns true.
func DescribeSettings(notes []frame.Note, isStated func(name string) bool) (clauses []string) {
	var workload, others []string
	names, values := SharedSettings(notes)
	for i, name := range names {
		switch {
		case isStated(name):
		case name == "clients" && values[i] == "1":
			workload = append(workload, "1 client")
		case name == "clients":
			workload = append(workload, values[i]+" clients")
		case slices.Contains(Workload, name):
			workload = append(workload, name+" "+values[i])
		case name == "writes" && values[i] == "1":
			others = append(others, "1 write per hold")
		default:
			others = append(others, name+" "+values[i])
		}
	}
	if workload != nil {
		clauses = append(clauses, "the workload has "+textutil.Join(workload, "and"))
	}
	if others != nil {
		clauses = append(clauses, "the model also has "+textutil.Join(others, "and"))
	}
	return clauses
}
