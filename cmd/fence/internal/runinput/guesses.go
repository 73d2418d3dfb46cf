package runinput

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit/families"
	"fence/fencekit/renewal"
	"fence/fencekit/scenario"
	"fence/internal/sliceutil"
)

// guesses lists the words that newcomers try, with the command for their purpose. They are hints, not aliases.
var guesses = []struct{ words, purpose, command string }{
	{"simulate sim simulation experiment bench benchmark test demo start quickstart try stats " +
		"lease leases lock fencing", "simulate leases with each protection", "compare"},
	{"tutorial intro learn demo start quickstart why lease leases lock fencing token fencing-token fencing-tokens " +
		"split-brain", "see how an expired lease does damage", "explain"},
	{"list ls show examples example scenarios algorithms protocols models families lessons learn simulate sim",
		"list the algorithms and scenarios", "run --list"},
	{"vector vector-clock vector-clocks clocks", "see vector clocks", "run three-processes --stamps vector"},
	{"sweep vary scan", "vary a parameter", "grid --vary lease=3s,5s,10s"},
	{"plot plots chart charts draw figure figures render visualize visualise viz",
		"draw a result, add -o FILE", "margin -o margin.png"},
	{"timeline diagram trace visualize visualise viz", "draw one trial", "lanes -o trial.png"},
	{"export save csv json table", "save a result, add -o FILE", "compare -o results.csv"},
	{"notebook notebooks nb jupyter kernel install setup serve server ui gui web open repl",
		"open the notebooks", "lab"},
	{"play animate replay view web ui gui", "step through a run in a browser", "player -o player.html"},
	{"analyze analyse check verify validate inspect diagnose debug investigate parse import scan log logs incident " +
		"postmortem", "find what went wrong in a log", "audit FILE"},
	{"recommend suggest tune calc calculate optimize size check ttl lease k8s", "assess a lease", "advise --lease 15s"},
	{"presets preset systems redis", "list the systems with a preset", "advise -h --all"},
	{"init new create config params parameters defaults", "print a parameter file to edit", "compare --print-params"},
	{"quiz exercises homework grade lesson teach", "set an exercise", "explain mutex/ricart-agrawala --question"},
	{"reproduce essay paper results", "repeat the essay's experiment", "report"},
	{"docs doc man manual info about usage commands", "read about all commands", "-h --all"},
}

// Suggest returns command lines for words that name no command, each after a line break. It returns "" unless it knows
// the first word, which may then be a typing error.
func Suggest(root *cobra.Command, words ...string) string {
	var hints []string
	for _, word := range words {
		if hints = append(hints, hintsFor(root, word)...); hints == nil {
			break
		}
	}
	return strings.Join(sliceutil.Distinct(hints), "")
}

// hintsFor returns a line for each meaning of a word: a command, a purpose, a system, an algorithm or a file.
func hintsFor(root *cobra.Command, word string) (hints []string) {
	add := func(purpose, command string) {
		hints = append(hints, fmt.Sprintf("\nto %s: fence %s", purpose, command))
	}
	name := strings.ToLower(word)
	if c, _, _ := root.Find([]string{name}); c != root {
		add("use the command "+name, name)
	}
	for _, g := range guesses {
		if slices.Contains(strings.Fields(g.words), name) {
			add(g.purpose, g.command)
		}
	}
	if slices.ContainsFunc(renewal.Presets(), func(p renewal.Preset) bool { return p.Name == name }) {
		add("assess its lease", "advise --preset "+name)
	}
	if families.Named(name) != nil {
		add("list its algorithms", "run --list "+name)
	}
	lessons := AlgorithmsNamed(name[strings.LastIndex(name, "/")+1:])
	if slices.Contains(scenario.Shipped(), name) {
		lessons = append(lessons, name)
	}
	if known, ok := TextbookNames[name]; ok {
		lessons = append(lessons, known)
	}
	for _, lesson := range lessons {
		add("see it step by step", "explain "+lesson)
	}
	switch filepath.Ext(name) {
	case ".log", ".gz", ".txt", ".jsonl":
		add("audit that file", "audit "+shell.Quoted(word))
	case ".yaml", ".yml":
		add("run that scenario", "run "+shell.Quoted(word))
	}
	return hints
}

// TextbookNames maps the names that courses use for algorithms to their lessons.
var TextbookNames = map[string]string{
	"two-phase-locking":        "txn/2pl",
	"strict-two-phase-locking": "txn/strict-2pl",
	"timestamp-ordering":       "txn/timestamp-basic",
	"thomas":                   "txn/timestamp-thomas",
	"thomas-write-rule":        "txn/timestamp-thomas",
	"two-phase-commit":         "commit/two-phase",
	"2pc":                      "commit/two-phase",
}
