package views

import (
	"strings"
	"testing"

	"fence/fencekit/trace"
)

func TestFamilyHints(t *testing.T) {
	for text, want := range map[string]string{
		"0 | A | create | msg=x to=A,B":                                          "multicast",
		"0 | A | request | lock=oven":                                            "mutex",
		"0 | A | queue | obj=x ver=2":                                            "ordering",
		"0 | A | request | span=oven":                                            "",
		"# fence-log 1 {\"family\":\"causal\"}\n0 | A | create | msg=x\n# end 1": "",
	} {
		l, err := trace.Read(strings.NewReader(text + "\n"))
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(FamilyHints(l), " ")
		if (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want the family %q", text, got, want)
		}
	}
}
