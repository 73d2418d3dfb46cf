package lesson_test

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/data"
	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// reworded returns a copy of a family in which every phrase of a step, a message or a state is "x" and a number.
// Equal phrases stay equal, since a step shows a phrase only once.
func reworded(family protocol.Family) *protocol.Family {
	retell := family.Retell
	family.Retell = func(l *trace.Log, s protocol.Setting) {
		var phrases []string
		for _, e := range l.Events {
			for i, f := range e.Fields {
				isPhrase := f.Key == "text" || f.Key == "words" || f.Key == "state"
				if e.Kind == trace.KindSay && isPhrase && f.Value != "" {
					phrases = append(phrases, f.Value)
					e.Fields[i].Value = fmt.Sprint("x", slices.Index(phrases, f.Value))
				}
			}
		}
		if retell != nil {
			retell(l, s)
		}
	}
	return &family
}

// shape describes everything in a diagram except its words.
func shape(d *steps.Diagram) string {
	var b strings.Builder
	for _, s := range d.Steps {
		fmt.Fprintln(&b, "step", s.Lane, len(s.Words), s.At, s.Snapshot)
	}
	for _, m := range d.Messages {
		m.Words = ""
		fmt.Fprintln(&b, "message", m)
	}
	for _, s := range d.States {
		s.Words = ""
		fmt.Fprintln(&b, "state", s)
	}
	return b.String()
}

// TestLessonsDoNotDependOnWording solves every built-in lesson with and without its words. It removes the key hide,
// in which the author of a lesson quotes them.
func TestLessonsDoNotDependOnWording(t *testing.T) {
	testenv.Slow(t)
	hide := regexp.MustCompile(`(?m)^hide:.*\n(?: .*\n)*`)
	for _, family := range families.All {
		files, _ := fs.Glob(data.Lessons, "lessons/"+family.Name+"/*")
		if len(files) == 0 {
			t.Errorf("found no lessons of %s", family.Name)
		}
		for _, file := range files {
			text, _ := data.Lessons.ReadFile(file)
			result := func(f *protocol.Family) string {
				l, err := lesson.Read(strings.NewReader(hide.ReplaceAllString(string(text), "")), file, f)
				if err != nil {
					t.Fatal(err)
				}
				s, err := l.Run(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				return fmt.Sprintln(s.Outcome, s.Table, s.Rules, s.Unexpected) + shape(s.Diagram) + shape(s.Exercise)
			}
			if got, want := result(reworded(*family)), result(family); got != want {
				t.Errorf("%s, reworded: got\n%s\nwant\n%s", file, got, want)
			}
		}
	}
}

// TestQuestionOfARestartDoesNotDependOnWording checks that the question still hides the restored balances.
func TestQuestionOfARestartDoesNotDependOnWording(t *testing.T) {
	const text = "algorithm: snapshot/chandy-lamport\nprocesses: {P1: {balance: 70}, P2: {balance: 30}}\n" +
		"steps: [P1 starts a snapshot, P1 crashes after 1s, P1 restarts after 1s]\n"
	isSnapshot := func(f *protocol.Family) bool { return f.Name == "snapshot" }
	family := families.All[slices.IndexFunc(families.All, isSnapshot)]
	l, err := lesson.Read(strings.NewReader(text), "restart.yaml", reworded(*family))
	if err != nil {
		t.Fatal(err)
	}
	s, err := l.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	got := s.Exercise.String()
	if !strings.Contains(got, "P1: restarts\n") || !strings.Contains(got, "P2: rolls back") {
		t.Errorf("got\n%s\nwant a restart of P1 and a rollback of P2, without their balances", got)
	}
}
