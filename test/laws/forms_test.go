package laws

import (
	"encoding/csv"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"fence/internal/testenv"
)

// A program is the path of the command fence.
type program string

func build(t *testing.T) program {
	path := filepath.Join(t.TempDir(), "fence.exe")
	if out, err := testenv.Go("build", "-o", path, "fence/cmd/fence").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program(path)
}

// output returns what the program prints. That is nothing if it fails, which the callers report.
func (p program) output(args ...string) string {
	out, _ := exec.Command(string(p), args...).Output()
	return string(out)
}

var (
	numberText = regexp.MustCompile(`<?\d[\d,]*(?:\.\d+)?(?:e[-+]?\d+)?(?: million| billion)?`)
	cellGap    = regexp.MustCompile(`\S  +`)
)

// rounds reports whether a printed number is x, to within its last significant digit.
func rounds(text string, x float64) bool {
	text = strings.NewReplacer(",", "", " million", "e6", " billion", "e9").Replace(text)
	text, isLimit := strings.CutPrefix(text, "<")
	printed, _ := strconv.ParseFloat(text, 64)
	if isLimit || printed == 0 {
		return x <= printed
	}
	mantissa, _, _ := strings.Cut(text, "e")
	digits := len(strings.TrimLeft(strings.ReplaceAll(mantissa, ".", ""), "0"))
	if !strings.Contains(mantissa, ".") {
		digits = min(digits, max(2, len(strings.TrimRight(mantissa, "0"))))
	}
	return math.Abs(printed-x) <= 1.001*math.Pow(10, math.Floor(math.Log10(printed)+1e-9)-float64(digits-1))
}

// valuesOf returns the magnitudes in a CSV table, by the first cell of their row. The key "" has those of all rows.
func valuesOf(table string) map[string][]float64 {
	records, _ := csv.NewReader(strings.NewReader(table)).ReadAll()
	values := map[string][]float64{}
	for _, record := range records[min(1, len(records)):] {
		size := slices.IndexFunc(records[0], func(name string) bool { return name == "trials" || name == "runs" })
		n, _ := strconv.ParseFloat(record[size], 64)
		for i, cell := range record {
			x, err := strconv.ParseFloat(strings.TrimPrefix(cell, "-"), 64)
			if err != nil {
				continue
			}
			values[record[0]] = append(values[record[0]], x)
			if name := records[0][i]; strings.Contains(name, "_per_trial") || strings.Contains(name, "_diff") {
				values[record[0]] = append(values[record[0]], x*n) // tables show totals
			}
		}
		values[""] = append(values[""], values[record[0]]...)
	}
	return values
}

var countOfRuns = regexp.MustCompile(`\d+ of \d+|95 %|n=\d+`)

// strangers returns the numbers in the tables of a text that the CSV lacks.
func strangers(text string, values map[string][]float64) (found []string) {
	for line := range strings.Lines(text) {
		gap := cellGap.FindStringIndex(line)
		if gap == nil {
			continue
		}
		candidates := values[line[:gap[0]+1]]
		if candidates == nil {
			candidates = values[""]
		}
		for _, number := range numberText.FindAllString(countOfRuns.ReplaceAllString(line[gap[1]:], ""), -1) {
			if !slices.ContainsFunc(candidates, func(x float64) bool { return rounds(number, x) }) {
				found = append(found, number+" in "+strings.TrimSpace(line))
			}
		}
	}
	return found
}

func TestFormsAgree(t *testing.T) {
	testenv.Slow(t)
	fence := build(t)
	law(func(q question, _ *rand.Rand) (all []violation) {
		q = q.repeated(0.25).accepted()
		if q.autoGivesUp() { // the command would refuse it, and propose this
			q = q.with("warm-up", "0s")
		}
		in := func(form string) string { return fence.output(append(q.arguments(), form)...) }
		values, brief, full := valuesOf(in("-fcsv")), in("--brief"), in("--all")
		for form, text := range map[string]string{"--brief": brief, "--all": full} {
			if found := strangers(text, values); found != nil || text == "" {
				all = append(all, violation{form, fmt.Sprintf("the CSV lacks %q\n%v", found, q)})
			}
		}
		opening, _, _ := strings.Cut(brief, "\n\n")
		if number := missingFrom(full, opening); number != "" {
			all = append(all, violation{"answer", fmt.Sprintf("the full form lacks %s\n%v", number, q)})
		}
		return all
	}).check(t, models...)

	t.Run("in a row", func(t *testing.T) {
		for _, length := range []int{1, 6} {
			path := filepath.Join(t.TempDir(), "pauses.csv")
			text := fmt.Sprintf("# recorded: 24h\nstart_s,pause_s\n100,%d\n%d,%[1]d\n%[3]d,%[1]d\n5000,0.5\n", length,
				100+length, 100+2*length)
			if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			for _, form := range []string{"--brief", "--all"} {
				got := strings.Join(strings.Fields(fence.output("advise", "--pauses", path, form)), " ")
				if !strings.Contains(got, "in a row") || !strings.Contains(got, fmt.Sprintf(" %d s", length)) {
					t.Errorf("%s does not tell a pause of %d s from three in a row: %s", form, length, got)
				}
			}
		}
	})
}

// missingFrom returns a number of a part that the whole text lacks, or "".
func missingFrom(whole, part string) string {
	for _, number := range numberText.FindAllString(part, -1) {
		if !strings.Contains(whole, strings.Fields(number)[0]) {
			return number
		}
	}
	return ""
}
