package leasecmd_test

import (
	"bytes"
	"context"
	"fmt"
	"image/png"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/rootcmd"
	"fence/cmd/shell"
	"fence/fencekit"
	"fence/internal/testenv"
)

func TestAWholeRunIsTwoColumnsWide(t *testing.T) {
	for args, want := range map[string]int{"": 700, "--width single": 330, "--to 20s": 330} {
		c, err := png.DecodeConfig(strings.NewReader(MustRun(t, Words("lanes --seed 7 -f png --dpi 100 "+args)...)))
		if err != nil || c.Width != want {
			t.Errorf("%q: %d pixels wide, %v; want %d", args, c.Width, err, want)
		}
	}
}

// A story and lanes have the title and the names that are asked for, and lanes no legend if none is wanted.
func TestStoriesAndLanesInOnesOwnWords(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	own := []string{"--title", "Monday", "--lane-names", "C1=billing,S=orders"}
	MustRun(t, append([]string{"lanes", "--seed", "543", "--from", "0s", "--story", "-o", "story.svg"}, own...)...)
	MustRun(t, append([]string{"lanes", "--seed", "543", "--legend=false", "-o", "lanes.svg"}, own...)...)
	all := Files(t)
	for name, svg := range map[string]string{"story": all["story.svg"], "lanes": all["lanes.svg"]} {
		if !strings.Contains(svg, ">billing<") || !strings.Contains(svg, ">Monday<") || strings.Contains(svg, ">written without the lock<") {
			t.Errorf("%s: has not the words that were asked for", name)
		}
	}
	MustRun(t, "lanes", "--story", "-o", "any.svg")
	for _, word := range []string{"paused", "expired", "no lock!", "works"} {
		if !strings.Contains(Files(t)["any.svg"], ">"+word+"<") {
			t.Errorf("without a seed the story has no room for %q", word)
		}
	}
	if text := all["story.svg.txt"]; !strings.Contains(text, "refused: token 2 is older than 3") {
		t.Errorf("the story does not say what a fence does: %s", text)
	}
	for _, c := range [][2]string{
		{"lanes --story", "applies only to pictures"},
		{"lanes --seed 543 --story --by-order -o bad.svg", "always uses a time axis"},
		{"lanes --seed 543 --story --to 1s -o bad.svg", "no write arrives after its lock expired"},
	} {
		if r := Fence(strings.Fields(c[0])...); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, c[1]) {
			t.Errorf("%s: got %+v, want %q", c[0], r, c[1])
		}
	}
	if len(Files(t)) != 6 {
		t.Errorf("bad input leaves files: %v", FileNames(t))
	}
}

// Lanes that do not fit are divided among pages, which are all written or none.
func TestLanesInPages(t *testing.T) {
	t.Chdir(t.TempDir())
	args := strings.Fields("lanes --clients 40 --horizon 3m -o many.svg")
	r := Fence(args...)
	said := regexp.MustCompile(`^fence: only ([0-9]+) of 42 lanes fit into a height of 9 in; wrote ` +
		`3 pages, many-1.svg to many-3.svg\n$`)
	m := said.FindStringSubmatch(r.Errors)
	if r.Code != cli.ExitFine || m == nil || r.Out != "" {
		t.Fatalf("got %+v", r)
	}
	want := []string{"many-1.svg", "many-1.svg.txt", "many-2.svg", "many-2.svg.txt", "many-3.svg", "many-3.svg.txt"}
	all := Files(t)
	if got := FileNames(t); !slices.Equal(got, want) {
		t.Fatalf("files: got %v, want %v", got, want)
	}
	lanes := regexp.MustCompile(`>(C[0-9]+|C[0-9]+ waiting|Leases|Store)</text>`)
	seen := map[string]int{}
	for i := range 3 {
		svg := all[fmt.Sprintf("many-%d.svg", i+1)]
		if err := CheckPicture("svg", svg); err != nil {
			t.Errorf("page %d: %v", i+1, err)
		}
		n := lanes.FindAllStringSubmatch(svg, -1)
		for _, lane := range n {
			seen[lane[1]]++
		}
		if i == 0 && fmt.Sprint(len(n)) != m[1] {
			t.Errorf("page 1 has %d lanes, and is said to have %s", len(n), m[1])
		}
	}
	if len(seen) != 42 || seen["Leases"] != 3 || seen["Store"] != 3 || seen["C40"] != 1 {
		t.Errorf("lanes on the pages: got %v", seen)
	}
	MustRun(t, args...)
	if !maps.Equal(all, Files(t)) {
		t.Error("a second run has other bytes")
	}
	// A higher figure takes them all.
	MustRun(t, strings.Fields("lanes --clients 40 --horizon 3m --height 30in -o one.pdf")...)
	if all := Files(t); CheckPicture("pdf", all["one.pdf"]) != nil || len(all) != 8 {
		t.Errorf("one page: got %v", FileNames(t))
	}
}

// TestEveryPhenomenonIsPicked runs what --pick says, and wants the same picture of it.
func TestEveryPhenomenonIsPicked(t *testing.T) {
	for _, p := range fencekit.Phenomena() {
		name := p.String()
		r := Fence("lanes", "--pick", name, "-f", "svg")
		lines := strings.Split(strings.TrimSuffix(r.Errors, "\n"), "\n")
		last := lines[len(lines)-1]
		command, ok := strings.CutPrefix(last, "fence: to get the same trial without searching: fence ")
		best := regexp.MustCompile(`^fence: seed [0-9]+ [a-z ]+ ` + name + `: `)
		if r.Code != cli.ExitFine || !ok || !best.MatchString(lines[0]) {
			t.Errorf("%s: got %d and\n%s", name, r.Code, r.Errors)
			continue
		}
		lossy := strings.Contains(command, "--failover lossy")
		if lossy != (name == "same-token") || strings.Contains(command, "pick") {
			t.Errorf("%s: the command is %s", name, command)
		}
		again := Fence(Words(command)...)
		same := func(text string) string { return strings.ReplaceAll(text, command, "lanes --pick "+name+" -f svg") }
		if again.Errors != "" || same(again.Out) != r.Out {
			t.Errorf("%s: %s draws another picture: %q", name, command, again.Errors)
		}
		if !strings.Contains(r.Out, "posture: "+p.Posture().Name) && !strings.Contains(r.Out, p.Posture().Name) {
			t.Errorf("%s: is not drawn under %s", name, p.Posture().Name)
		}
	}
}

// What is given along with --pick stays as it is given.
func TestPickLeavesWhatIsGiven(t *testing.T) {
	r := Fence(Words("lanes --pick destroyed --posture fencing --from 1s --to 9s --within 20 --lease=4s")...)
	if r.Code != cli.ExitFine || strings.Contains(r.Errors, "--within") || ContainsAll(r.Errors, "--lease=4s --seed ",
		" --posture fencing --from 1s --to 9s\n",
		"the phenomenon does not occur under the posture fencing; it does under unprotected") != nil {
		t.Errorf("got %d and\n%s", r.Code, r.Errors)
	}
	r = Fence(Words("lanes --pick destroyed --quiet -f log")...)
	if r.Errors != "" || !strings.Contains(r.Out, `"seed":707`) {
		t.Errorf("a log: got %q and %.100s", r.Errors, r.Out)
	}
	r = Fence(Words("lanes --pick overlap --seed 5000 --within 3")...)
	if !regexp.MustCompile(`: seed 500[012] [a-z ]+ overlap`).MatchString(r.Errors) {
		t.Errorf("from another seed on: got\n%s", r.Errors)
	}
}

//testenv:race
func TestPickPrefersASeedForTheGivenPosture(t *testing.T) {
	seedOf := func(posture string) (seed string, destroys bool) {
		r := Fence(Words("lanes --pick destroyed --margin 1s -f svg --posture " + posture)...)
		if r.Code != cli.ExitFine {
			t.Fatalf("%s: got %d and\n%s", posture, r.Code, r.Errors)
		}
		return regexp.MustCompile(`--seed \d+`).FindString(r.Errors), strings.Contains(r.Out, "overwrites newer work")
	}
	usual, _ := seedOf("unprotected")
	if seed, destroys := seedOf("check"); seed == usual || !destroys {
		t.Errorf("check: got %s, which destroys work: %v", seed, destroys)
	}
	if seed, destroys := seedOf("fencing"); seed != usual || destroys {
		t.Errorf("fencing: got %s, want %s; it destroys work: %v", seed, usual, destroys)
	}
}

func TestAPickThatIsInterrupted(t *testing.T) {
	t.Chdir(t.TempDir())
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	for _, args := range []string{"lanes --pick window -o x.svg", "lanes --seed 7 -o x.png", "trials --trials 9 -o x.png",
		"lanes --clients 40 --horizon 3m -o x.svg"} {
		var out, errs bytes.Buffer
		a := &cli.App{Ctx: ctx, Args: Words(args), Stdout: &out, Stderr: &errs}
		if code := a.Run(rootcmd.NewRoot); code != cli.ExitInterrupted ||
			!strings.Contains(errs.String(), "interrupted") ||
			!strings.Contains(errs.String(), "nothing was ") || len(Files(t)) != 0 {
			t.Errorf("%s: got %d, %q and the files %v", args, code, errs.String(), FileNames(t))
		}
	}
}

func TestANarrowStoryKeepsThePauseAndTheTokens(t *testing.T) {
	svg := MustRun(t, "lanes", "--seed", "7", "--story", "--width", "single", "--title", "", "-f", "svg")
	Mentions(t, svg, ">paused", ">18<", ">20<")
	if strings.Contains(svg, ">Client 1 wakes up") {
		t.Error("an empty title leaves the headline")
	}
}

func TestLanesOfAWindowCountTheWholeRun(t *testing.T) {
	const whole = "whole trial"
	Mentions(t, MustRun(t, Words("lanes --seed 7 --from 20s --to 40s")...), whole+" unprotected grants 26")
	if r := Says(t, "lanes --seed 7"); strings.Contains(r.Out, whole) {
		t.Errorf("got\n%s", r.Out)
	}
	if got := shell.Columns(&strings.Builder{}, render.DefaultColumns); got != 100 {
		t.Errorf("columns where standard output is no terminal: got %d, want 100", got)
	}
}

func TestLanesRemoveTheirOlderPages(t *testing.T) {
	for _, format := range []string{"svg", "pdf", "png", "eps"} {
		t.Run(format, func(t *testing.T) {
			if format != "svg" {
				testenv.Slow(t)
			}
			t.Chdir(t.TempDir())
			draw := func(clients, name string, want ...string) {
				t.Helper()
				Fence("lanes", "--clients", clients, "--horizon", "1m", "--labels", "all", "-o", name+"."+format)
				var files []string
				for _, name := range want {
					files = append(files, name+"."+format, name+"."+format+".txt")
				}
				if got := FileNames(t); !slices.Equal(got, files) {
					t.Fatalf("%s clients: got %v, want %v", clients, got, files)
				}
			}
			draw("2", "l-7", "l-7") // it has the name of a page, but is none
			draw("2", "l", "l-7", "l")
			draw("40", "l", "l-1", "l-2", "l-3", "l-7")
			draw("25", "l", "l-1", "l-2", "l-7")
			if err := os.WriteFile("l-2."+format, []byte("the user's own"), 0o666); err != nil {
				t.Fatal(err)
			}
			draw("2", "l", "l-2", "l-7", "l")
		})
	}
}
