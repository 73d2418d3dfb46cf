//go:build notebook

package notebooks

import (
	"os"
	"path/filepath"
	"testing"
)

func TestANameHasItsLatestMeaning(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: `const (
				trials = 100
				twice  = 2 * trials
			)
			func rule(x int) int { return x }
			func total() int { return rule(trials) }
			stored := func() int { return rule(trials) + 1 }`},
		{code: "trials := 300\nfmt.Println(total(), stored(), twice)", shows: "300 301 200"},
		{code: "rule := func(x int) int { return -x }\nfmt.Println(total(), stored(), twice)", shows: "-300 -299 200"},
		{code: "const trials = 5\nfmt.Println(total(), stored())", shows: "-5 -4"},
		{code: "trials := 0.5", shows: "Outdated, and unusable until corrected: total (cell [1])."},
		{code: "total()", fails: true, shows: "%rm total"},
		{code: "stored()", fails: true, shows: "func stored is outdated: cannot use trials"},
		{code: "trials := 7\nfmt.Println(total(), stored())", shows: "-7 -6", not: "utdated"},
		{code: "func fib(n int) int { if n < 2 { return n }; return fib(n-1) + fib(n-2) }\nfib := fib(10)\nfib",
			shows: "55"},
	}...)
}

func TestOnlyACellThatNeedsAnOutdatedFunctionFails(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "type Run struct{ Lost int }\nfunc (r Run) String() string { return fmt.Sprint(`lost `, r.Lost) }"},
		{code: "type Run struct{ Loss int }\nRun{3}.Loss", shows: "Run.String (cell [1])"},
		{code: "fmt.Println(Run{3})", fails: true, shows: "%rm Run.String"},
		{code: "%rm Run.String\nfmt.Println(Run{3})", shows: "{3}", not: "not found"},
		{code: "slack := time.Second\nt := study.With(study.Posture(`p`, func(c study.Client) bool { " +
			"return c.Left > slack })).Sweep(`postures=p`, `trials=20`)"},
		{code: "slack := `none`\nt", shows: "20 trials"},
		{code: "t.Lanes(1)", fails: true},
	}...)
}

func TestStoredValuesKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	const role = "type Role int\nconst (\n\tFollower Role = iota\n"
	startSession(t).run([]cellCase{
		{code: role + "\tLeader\n)\nroles := []Role{Leader}\n" +
			"func hour() time.Time { t, _ := time.Parse(time.RFC3339, `2024-05-01T10:00:00+02:00`); return t }\n" +
			"perHour := map[time.Time]int{hour(): 2}\n" +
			"soon, late := time.After(time.Second), time.After(time.Hour)\n" +
			"ctx, cancel := context.WithTimeout(context.Background(), time.Second)\ntime.Sleep(time.Second)"},
		{code: role + "\tLeader\n\tObserver\n)\ntime.Sleep(10 * time.Millisecond)\n" +
			"func fired(c <-chan time.Time) bool { select { case <-c: return true; default: return false } }\n" +
			"fmt.Println(roles[0] == Leader, perHour[hour()], fired(soon), fired(late), ctx.Err() != nil)",
			shows: "true 2 true false true"},
		{code: role + "\tCandidate\n\tLeader\n)\nroles", fails: true, shows: "cannot use roles"},
	}...)
}

func TestImportsAndCommands(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "func noise(r *rand.Rand) float64 { return r.Float64() }\nrng := rand.New(rand.NewSource(1))"},
		{code: "noise(rng) < 1", shows: "true"},
		{code: "import \"math/rand\"\nrand.Intn(1)"},
		{code: "import \"math/rand/v2\"\nfmt.Println(rand.IntN(1), rng.Intn(1))", shows: "0 0"},
		{code: "import (\n\t_ \"image/jpeg\"\n\t_ \"image/png\"\n\t\"image/gif\"\n)"},
		{code: "for _, s := range []string{`GIF89a`, \"\\xff\\xd8\"} { " +
			"_, kind, _ := image.Decode(strings.NewReader(s)); fmt.Print(kind) }", shows: "gifjpeg"},
		{code: "var who = flag.String(`who`, ``, ``)\n%args --who=Ada\n*who", shows: "Ada"},
		{code: "evidence := struct{ Columns int }{4}"},
		{code: "evidence.Columns", shows: "4"},
		{code: "len(families.All) > 0", shows: "true"},
		{code: "!*rm go.work && go work init .\n1 + 1", shows: "2"},
		{code: "!*rm go.work\n1 + 2", shows: "3"},
	}...)
}

func TestALoopKeepsItsAssignments(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "sum, xs := 0, []int{1, 2, 3}\np := &sum\nfunc add() { sum += 100 }"},
		{code: "for range 2 { sum++; *p += 10 }\nfor range 2 { sum++; add() }\nsum", shows: "224"},
		{code: "for sum = 0; sum < 3; sum++ { xs[sum] += sum }\nfmt.Println(sum, xs)", shows: "3 [1 3 5]"},
		{code: "for i := 0; ; i++ { sum += xs[i] }", fails: true},
		{code: "*p", shows: "12"},
	}...)
}

func TestALoopNeedsOnlyWhatItReads(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "type A struct{ N int }\na, b := A{1}, A{2}"},
		{code: "type A struct{ M int }\nfor i := range 2 { a = A{i + 40} }\na.M", shows: "41"},
		{code: "for range 2 { a.M += b.M }", fails: true, shows: "cannot use b"},
		{code: `debug := false
			func work() (s int) { for i := range 10 { if debug { s += late }; s += i }; return }
			fmt.Println(work())
			late := 1`, shows: "45"},
	}...)
}

func TestALoopInAStoredFuncSeesANewConstant(t *testing.T) {
	t.Parallel()
	startSession(t).run([]cellCase{
		{code: "n, rate, verbose := 3.0, 0.5, true"},
		{code: `half := func() (s float64) { for range 1 { s = float64(n / 2.0) }; return }
			sum := func() (s float64) {
				for range 3 {
					if verbose { s += 100 }
					s += rate
				}
				return
			}`},
		{code: "fmt.Println(half(), sum())", shows: "1.5 301.5"},
		{code: "const n, rate, verbose = 3, 1, false\nfmt.Println(half(), sum())", shows: "1.5 3\n"},
		{code: "n, rate, verbose := 5.0, 2.0, true\nfmt.Println(half(), sum())", shows: "2.5 306"},
	}...)
}

func TestAnEditedPackagesConstantsAreCurrent(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("go.mod", "module lib\ngo 1.27\n")
	s := startSession(t)
	s.run(cellCase{code: "!*go work use " + dir})
	for _, k := range []string{"111", "222"} {
		write("lib.go", "package lib; const K = "+k)
		s.run([]cellCase{
			{code: "import \"lib\"\nconst mine = lib.K\nnb.Show(mine)", shows: k},
			{code: "var array [lib.K]int\nfmt.Println(len(array))", shows: k},
			{code: "reader := bufio.NewScanner(strings.NewReader(fmt.Sprint(mine)))"}, // it is rebuilt
			{code: "reader.Scan()\nreader.Text()", shows: k},
		}...)
	}
}
