// Package worksheet generates a different exercise for each student, and marks the answers.
//
// A variant is a generated lesson file, or a scenario for vector clocks. The ordinary solver runs it, and the right
// answers are read from the solution, so this package implements none of the algorithms. A topic draws instances until
// one shows the algorithm's point and has answers that do not depend on anything the question leaves open.
//
// Students hand in sheets weeks after they were printed, so a topic and a number must always give the same file. Do not
// change the draws, the filters or the labels of a released topic. TestSheetsNeverChange guards them.
package worksheet

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/lesson"
	"fence/fencekit/steps"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// topic is an algorithm that has variants.
type topic struct {
	name, title string
	draw        func(*dice) draft
}

var topics = []topic{
	{VectorClocks, "Vector clocks", drawVectorClocks},
	{"multicast/causal", "Causal delivery", drawCausal},
	{"mutex/ricart-agrawala", "Ricart-Agrawala", drawRicartAgrawala},
	{"election/bully", "Bully election", drawBully},
	{"election/ring", "Ring election", drawRing},
	{"election/chang-roberts", "Ring election by Chang and Roberts", drawChangRoberts},
	{"clocksync/cristian", "Cristian's method", drawCristian},
	{"clocksync/cristian-best", "Cristian's method with several samples", drawCristianBest},
	{"clocksync/berkeley", "The Berkeley algorithm", drawBerkeley},
	{"clocksync/ntp", "NTP", drawNTP},
	{"snapshot/chandy-lamport", "Chandy-Lamport snapshot", drawSnapshot},
	{"txn/2pl", "Two-phase locking", drawTwoPhase},
	{"txn/strict-2pl", "Strict two-phase locking", drawStrictTwoPhase},
	{"txn/timestamp", "Timestamp ordering with tentative versions", drawTentative},
	{"txn/timestamp-basic", "Basic timestamp ordering", drawBasicTimestamps},
	{"txn/timestamp-thomas", "Timestamp ordering with Thomas's write rule", drawThomas},
	{"deadlock/wait-die", "Wait-die", drawWaitDie},
}

// Topics returns the names that [New] accepts.
func Topics() []string { return sliceutil.Map(topics, func(t topic) string { return t.name }) }

// draft is an instance that has been drawn but not yet solved.
type draft struct {
	file  string   // the lesson without its algorithm line, or the scenario
	rules []string // the conventions on which the answers depend
	// ask returns the questions with their answers, or nil if the instance makes a poor exercise.
	ask func(*solved) []question
}

// question is one blank of a sheet.
type question struct {
	label  string
	form   form
	answer string
	steps  []int // the steps that decide the answer
	// stepsOf holds the steps that decide whether, or where, an item belongs in an answer that is a list.
	stepsOf map[string][]int
	// reason, if set, explains the answer in place of the words of its steps.
	reason string
}

// Sheet is one variant of a topic, with its solution.
type Sheet struct {
	topic     topic
	number    uint64
	file      string
	rules     []string
	questions []question
	solution  *lesson.Solution
}

// maxDraws is far more than any topic needs. Reaching it means that a filter no longer understands the solver's output.
const maxDraws = 5000

// New returns the variant of a topic that has the given number.
func New(ctx context.Context, name string, number uint64) (*Sheet, error) {
	at := slices.Index(Topics(), name)
	if at < 0 {
		return nil, fmt.Errorf("%s has no variants%s; these have: %s", name,
			usererr.Hint(" (did you mean %q?)", name, Topics()), strings.Join(Topics(), ", "))
	}
	s := &Sheet{topic: topics[at], number: number}
	d := newDice(number, name)
	for range maxDraws {
		drawn := s.topic.draw(d)
		s.file, s.rules = drawn.file, drawn.rules
		if name != VectorClocks {
			s.file = "algorithm: " + name + "\n" + s.file
		}
		run, err := solve(ctx, name, s.file)
		if err != nil {
			return nil, err
		}
		if s.questions = drawn.ask(run); s.questions != nil {
			s.findNames()
			s.solution = run.Solution
			s.solution.Diagram.Title = s.Title()
			s.solution.Diagram.Stressed = steps.None
			return s, nil
		}
	}
	return nil, fmt.Errorf("%s: found no suitable instance in %d draws", s.Title(), maxDraws)
}

// Title names the topic and the variant.
func (s *Sheet) Title() string { return fmt.Sprintf("%s, variant %d", s.topic.title, s.number) }
