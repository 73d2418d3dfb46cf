//go:build notebook

package notebooks

import (
	"slices"
	"testing"
)

func TestLinesRunInTheirOrder(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	const write = "nb.Check(os.WriteFile(`order.txt`, []byte(text), 0o666))"
	s.write("order.txt", "old")
	s.run([]cellCase{
		{code: "!cat order.txt\ntext := `new`\n" + write + "\nprint(`-`)\n!cat order.txt", shows: "old-new"},
		{code: "nb.Check(os.Mkdir(`sub`, 0o777))\n%cd sub\n!basename $PWD | tr a-z A-Z\n%cd ..", shows: "SUB"},
		{code: "text\n!echo after\n!false", shows: "newafter"},
		{code: "text\n%with_inputs\n!read x; echo got $x", shows: "got 42"},
		{code: "text\n%cd missing\n!echo ran$?", fails: true, not: "ran0"},
		{code: "panic(text)\n!echo ran$?", fails: true, not: "ran0"},
		{code: "os.Remove(`.`); text\n!echo ran$?", fails: true, not: "ran0"},
		{code: "undefined()\n!echo ran$?", fails: true, not: "ran0"},
		{code: "!echo ran$?\ntext = `a`\n!true\ntext = `b`", fails: true, shows: "line 3: !true", not: "ran0"},
		{code: "text + `!`", shows: "new!"},
	}...)
}

func TestAClientSeesOneExecutionForACellWithLaterCommands(t *testing.T) {
	t.Parallel()
	s := startSession(t)
	s.run(cellCase{code: "!true"})
	a := s.ask(false, "execute_request", map[string]any{"code": "1\n!echo 2"})
	var kinds []string
	for _, m := range a.Published {
		kinds = append(kinds, m.Kind)
	}
	kinds = kinds[max(0, slices.Index(kinds, "execute_input")):]
	want := []string{"execute_input", "execute_result", "stream", "status"}
	if !slices.Equal(kinds, want) || a.Content["execution_count"] != 2.0 {
		t.Errorf("the kernel publishes %q, and replies %v", kinds, a.Content)
	}
}

// The tests of the kernel's queue only imitate GoNB's replies.
func TestAFailedProgramIsReportedWithItsLine(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "list := []int{}\nlist[len(list)]", fails: true, shows: "The cell failed.\n  line 2: list[len(list)]"},
		{code: "os.Exit(3)", fails: true, shows: "exit status 3\nThe cell failed.\n  line 1: os.Exit(3)"},
		{code: "study.Sweep(`leese=3s`)", fails: true, shows: "The cell failed.\n  line 1:", not: "exit status"},
		{code: "nb.Check(exec.Command(`false`).Run())", fails: true, shows: "exit status 1\nThe cell failed."},
	}...)
}
