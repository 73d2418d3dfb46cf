package main

import (
	"fmt"
	"strings"
	"testing"

	. "fence/cmd/fence/internal/clitest"
	"fence/internal/golden"
	"fence/internal/testenv"
)

const pandasProgram = `package main

import (
	"fmt"
	"os"

	"fence/fencekit/frame"
	"fence/fencekit/study"
)

func main() {
	os.WriteFile("m.csv", []byte(%q), 0o666)
	t := study.Sweep("lease=3s,5s", "margin=0s,1s", "work=1s", "postures=check", "trials=20").Select("sent")
%s}
`

const pandasData = `Date,Site,Lease (s),Wait (ms),Requests
11/20/2026,lab,3,3500,1200
11/21/2026,lab,5,900,800
12/1/2026,cloud,3,1500,950
12/2/2026,cloud,5,6100,1010
`

// Every call in the guide's table "From pandas" runs, and gives the result in the golden file.
func TestStepsFromPandasRun(t *testing.T) {
	testenv.Slow(t)
	root := checkoutRoot(t)
	_, section, _ := strings.Cut(readPages(t, root, "docs/guide/study.md")[0].text, "## From pandas\n")
	section, _, _ = strings.Cut(section, "\n## ")
	var body strings.Builder
	steps := 0
	for line := range strings.Lines(section) {
		_, calls, isRow := strings.Cut(line, "` | ")
		if !isRow {
			continue
		}
		steps++
		for _, span := range codeSpan.FindAllString(calls, -1) {
			call := strings.Trim(span, "`")
			fmt.Fprintf(&body, "fmt.Println(%q)\n", "> "+call)
			if !strings.Contains(call, ":=") && !strings.Contains(call, ".Save(") {
				call = "fmt.Println(" + call + ")"
			}
			body.WriteString(call + "\n")
		}
	}
	if steps < 15 {
		t.Errorf("the table has %d steps, want at least 15", steps)
	}
	home := Getwd(t)
	output := runInScratch(t, root, fmt.Sprintf(pandasProgram, pandasData, &body))
	t.Chdir(home)
	golden.Check(t, "testdata/from-pandas.txt", output)
}
