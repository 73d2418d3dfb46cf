package logcmd_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/audit"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

// auditRow is what a script reads of an audit in JSON.
type auditRow struct {
	Family   string
	Counters json.RawMessage
	Found    int
	Findings []struct {
		Counter       string
		Events, Lines []int
	}
	Ignored []ignoredRow
	Remarks []struct{ Count, First, Line int }
}

type ignoredRow struct {
	Kind               string
	Count, First, Line int
	Nearest            string
}

const nothingJudged = "findings: none, because no rule"

// postmortem is a timeline with misspelt words and a grant that leaves its end open.
const postmortem = "# What happened\n\n```timeline family=lease\n" +
	"0 | svc | grant | lock=L to=A token=1\n0 | A | begin | lock=L\n10 | A | watchdog-starved | for=5\n" +
	"110 | svc | gRant | lock=L to=B token=2 until=300\n120 | B | begin | lock=L\n" +
	"130 | S | aplied | id=w by=A obj=x token=1\n135 | S | aplied | id=u by=A obj=x token=1\n" +
	"140 | S | applied | id=v by=B obj=x token=2\n150 | A | end | lock=L\n```\n"

// What the audit did not read is named, with its lines, and so is what it assumed.
func TestAuditNamesWhatItPassesOver(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "p.md", postmortem)
	for _, args := range [][]string{{"audit", "p.md"}, {"audit", "p.md", "-f", "md"}} {
		r := Fence(args...)
		text := strings.Join(strings.Fields(r.Out), " ")
		for _, want := range []string{
			"ignored: 4 events", "watchdog-starved (line 6)", "gRant (line 7; perhaps grant)",
			"aplied (2 events", "line 9; perhaps applied)", "Fence made this assumption for line 4: ",
		} {
			if r.Code != cli.ExitFound || !strings.Contains(text, want) {
				t.Errorf("%v: got %d and\n%s\nwant %q", args, r.Code, r.Out, want)
			}
		}
	}
	quoted.add("p.md", Fence("audit", "p.md", "--all").Out, `(?s)ignored:.*for\s+line\s+4:[^.]+\.`,
		`120 ms  both_held: [^(]+\(lines\s+5,\s+8\)`)
	if out := Fence("audit", "p.md", "-f", "md").Out; !strings.Contains(out, "| 120 ms | both_held |") ||
		!strings.Contains(out, "| lines 5, 8 |") {
		t.Errorf("a finding in Markdown does not name its lines:\n%s", out)
	}
}

func TestAuditAsJSONHasLines(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "p.md", postmortem)
	var rows []auditRow
	if err := json.Unmarshal([]byte(Fence("audit", "p.md", "-f", "json").Out), &rows); err != nil || len(rows) != 1 {
		t.Fatalf("got %v, %d rows", err, len(rows))
	}
	want := []ignoredRow{{"watchdog-starved", 1, 2, 6, ""}, {"gRant", 1, 3, 7, "grant"}, {"aplied", 2, 5, 9, "applied"}}
	for i, w := range want {
		if len(rows[0].Ignored) != len(want) || rows[0].Ignored[i] != w {
			t.Fatalf("ignored: got %+v, want %+v", rows[0].Ignored, want)
		}
	}
	if r := rows[0].Remarks; len(r) != 1 || r[0].Count != 1 || r[0].First != 0 || r[0].Line != 4 {
		t.Errorf("remarks: got %+v", r)
	}
	for _, f := range rows[0].Findings {
		for i, seq := range f.Events {
			if f.Lines[i] != seq+4 { // the block begins in line 4 and has neither blank lines nor comments
				t.Errorf("finding %+v: line of event %d: got %d, want %d", f, seq, f.Lines[i], seq+4)
			}
		}
	}
}

// What the exit code says, as the help has it: a late write that was refused is a finding, an unknown word is none.
func TestAuditExitCode(t *testing.T) {
	t.Chdir(t.TempDir())
	const held = "0 | svc | grant | lock=L to=A token=1 until=10\n0 | A | begin | lock=L\n5 | A | end | lock=L\n"
	for _, c := range []struct {
		name, text string
		want       int
	}{
		{"a hold as it should be", held, 0},
		{"an unknown word", held + "6 | A | wrote\n", 0},
		// Refused_live.
		{"a refused write in time", held + "6 | S | refused | id=a by=A obj=x token=1\n", cli.ExitFound},
		{"a refused write, late", held + "11 | S | refused | id=a by=A obj=x token=1\n", cli.ExitFound},
		{"an aborted write", held + "6 | A | abort | id=a\n", 0},
		{"a refused release", held + "6 | svc | release-refused | lock=L of=A\n", cli.ExitFound},
	} {
		WriteFile(t, "h.txt", c.text)
		if r := Fence("audit", "h.txt"); r.Code != c.want {
			t.Errorf("%s: got %d, want %d:\n%s", c.name, r.Code, c.want, r.Out)
		}
	}
}

// An error in a field names the line of the file, once, and the file.
func TestAuditErrorsNameTheLine(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "x.md", strings.Replace(postmortem, "token=1\n0", "token=x\n0", 1))
	WriteFile(t, "prose.md", "# What happened\n\nIt broke.\n")
	for _, c := range []struct{ file, want string }{
		{"x.md", "fence: x.md: line 4 (svc grant): "},
		{"prose.md", `fence: prose.md: line 3: "It broke."`},
	} {
		r := Fence("audit", c.file)
		if r.Code != 2 || !strings.HasPrefix(r.Errors, c.want) || strings.Count(r.Errors, " line ") != 1 {
			t.Errorf("got %d and %s, want %s", r.Code, r.Errors, c.want)
		}
		quoted.add(c.file, r.Errors, wholeOutput)
	}
}

// early is a timeline of another family than the lease's, in which one message comes too early.
const early = "# A chat\n\n```timeline family=causal\n0 | A | create | msg=q\n1 | B | create | msg=a deps=q\n" +
	"5 | R | deliver | msg=a\n9 | R | deliver | msg=q\n9 | R | typng\n```\n"

// A log of another family is judged by its own audit, in every form; the family is named, and the exit code is the same.
func TestAuditOfAnotherFamily(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "early.md", early)
	WriteFile(t, "fine.txt", "0 | A | stamp | hlc=5.0 wall=5\n1 | A | stamp | hlc=5.1 wall=5\n")
	WriteFile(t, "talk.txt", "0 | A | send | msg=q\n1 | B | recv | msg=q\n")
	for _, c := range []struct {
		args []string
		code int
		want []string
	}{
		{[]string{"audit", "early.md"}, cli.ExitFound, []string{"early.md: 5 events of family causal; ",
			"\ncounters: deliveries=2 causal_violation=1 ", "\nfindings: 1\ncausal delivery                    Violated  lines "}},
		{[]string{"audit", "early.md", "--all"}, cli.ExitFound,
			[]string{"\ncausal delivery                    Violated  at 5 ms ",
				"\n            5 ms  causal_violation: ",
				"\nignored: 1 event of unknown kinds: typng (line 8"}},
		{[]string{"audit", "early.md", "-f", "md"}, cli.ExitFound, []string{"## early.md: 5 events of family causal; ",
			"| 5 ms | causal_violation | ", "| causal delivery | Violated |"}},
		{[]string{"audit", "early.md", "-f", "json"}, cli.ExitFound,
			[]string{`"family": "causal"`, `"causal_violation": 1`,
				`"max_late_ms": 4`}},
		{[]string{"audit", "fine.txt"}, cli.ExitFine, []string{"fine.txt: 2 events of family hlc; ", "findings: none",
			"timestamps within the bound    Unknown"}},
		{[]string{"audit", "talk.txt"}, cli.ExitUnknown,
			[]string{"fence causality"}},
	} {
		r := Fence(c.args...)
		for _, want := range c.want {
			if r.Code != c.code || !strings.Contains(r.Out, want) {
				t.Errorf("%v: got %d and\n%s\nwant %d and %q", c.args, r.Code, r.Out, c.code, want)
			}
		}
	}
	quoted.add("early.md", Fence("audit", "early.md", "--all").Out, entry("causal delivery"), entry("5 ms  causal_"))
	quoted.add("fine.txt", Fence("audit", "fine.txt").Out, entry("timestamps within the bound"))
	quoted.add("talk.txt", Fence("audit", "talk.txt").Out, `.*fence causality.*`)
	var rows []auditRow
	if err := json.Unmarshal([]byte(Fence("audit", "early.md", "-f", "json").Out), &rows); err != nil ||
		len(rows) != 1 ||
		rows[0].Family != "causal" || rows[0].Found != 1 || len(rows[0].Findings[0].Lines) != 4 {
		t.Errorf("JSON: got %+v, %v", rows, err)
	}
}

// A family that there is no audit for is refused, and those that there are are listed; the help names each of them.
func TestAuditRefusesUnknownFamilies(t *testing.T) {
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "weather.md", strings.Replace(early, "family=causal", "family=weather", 1))
	r := Fence("audit", "weather.md")
	if r.Code != cli.ExitBadInput {
		t.Errorf("got %d and %s, want 2", r.Code, r.Errors)
	}
	Mentions(t, r.Errors, "weather.md: header: ", `"weather"`, strings.Join(audit.Families(), ", "), "fence causality")
	quoted.add("weather.md", r.Errors, wholeOutput)
	help := Fence("audit", "-h").Out
	for _, family := range audit.Families() {
		if !strings.Contains(help, "\n  "+family+"\n") {
			t.Errorf("the help does not tell of the family %s", family)
		}
	}
}

// A log in which nothing is counted has no table of counters, in any form.
func TestAuditWithoutCounters(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "chat.md", "```timeline family=causal\n1 | A | local\n```\n")
	out := MustRun(t, Words("audit chat.md -f md --strict=false")...)
	if !strings.Contains(out, "\ncounters: all 0\n") || strings.Contains(out, "| counter |") {
		t.Errorf("got\n%s", out)
	}
}

// What the rules find stands in every form, whatever else the log tells of; no log without a verdict looks like a sound one.
func TestAuditShowsWhatItFindsInEveryForm(t *testing.T) {
	testenv.Slow(t)
	quoted := newExcerpts(t)
	t.Chdir(t.TempDir())
	const overlap = "0 | A | begin | span=lead\n5 | A | send | msg=m1 to=B\n10 | B | begin | span=lead\n20 | A | end | span=lead\n30 | B | end | span=lead\n"
	for _, c := range []struct {
		log   string
		code  int
		wants []string // in every form
	}{
		{overlap, cli.ExitFound, []string{"both_held", "lead", "send"}},
		{strings.ReplaceAll(overlap, "span=lead", ""), cli.ExitFound, []string{"both_held"}},
		{"0 | A | begin | span=cs\n1 | A | end | span=cs\n1 | A | send | msg=m\n2 | B | recv | msg=m\n3 | B | begin | span=cs\n4 | B | end | span=cs\n",
			cli.ExitFine, []string{"mutual exclusion", "OK", "recv"}},
		{"0 | shop | event-applied | obj=order-9 ver=7\n40 | shop | event-applied | obj=order-9 ver=5\n", cli.ExitFound,
			[]string{"stale_applied", "order-9"}},
		{"0 | svc | grant | lock=L to=A\n1 | shop | event-applied | obj=x ver=2 dense=0\n2 | shop | event-applied | obj=x ver=1\n", cli.ExitFound,
			[]string{"stale_applied", "tokens monotone"}},
		{"```timeline family=lease\n0 | svc | grant | lock=L to=A\n1 | shop | event-applied | obj=x ver=2\n```\n",
			cli.ExitUnknown,
			[]string{"event-applied", "versions"}},
		{"0 | A | wait | lock=L\n", cli.ExitUnknown, []string{"wait"}},
		{"0 | A | begin | lock=L\n1 | S | event-applied | obj=x version=7\n2 | B | begn | lock=L\n", cli.ExitUnknown,
			[]string{"event-applied", "ver", "begn", "Violated", "2 ms"}},
	} {
		WriteFile(t, "x.md", c.log)
		sentences := sentencesOfAudit(t, "x.md")
		for _, sentence := range sentences {
			quoted.add(strings.Join(c.wants, ", "), sentence, wholeOutput)
		}
		for _, format := range []string{"table", "md", "json"} {
			r := Fence("audit", "x.md", "-f", format)
			out := strings.Join(strings.Fields(r.Out), " ")
			for _, sentence := range sentences {
				Mentions(t, strings.ToLower(out), strings.ToLower(sentence)) // a story capitalises them
			}
			for _, want := range c.wants {
				if r.Code != c.code || !strings.Contains(out, want) {
					t.Errorf("%s as %s: got %d and\n%s\nwant %d and %q", c.log, format, r.Code, r.Out, c.code, want)
				}
			}
			if c.log == "0 | A | wait | lock=L\n" && format != "json" && !strings.Contains(out, nothingJudged) {
				t.Errorf("as %s: got\n%s\nwant %q", format, r.Out, nothingJudged)
			}
		}
	}
}

// sentencesOfAudit returns the texts of an audit's findings and remarks, and of its verdicts that suspect a violation.
func sentencesOfAudit(t *testing.T, file string) (sentences []string) {
	t.Helper()
	var rows []struct {
		Findings []struct{ Sentence string }
		Remarks  []struct{ Remark string }
		Verdicts []struct{ Verdict, Because string }
	}
	if err := json.Unmarshal([]byte(Fence("audit", file, "-f", "json").Out), &rows); err != nil {
		t.Fatal(err)
	}
	for _, f := range rows[0].Findings {
		sentences = append(sentences, f.Sentence)
	}
	for _, r := range rows[0].Remarks {
		sentences = append(sentences, r.Remark)
	}
	for _, v := range rows[0].Verdicts {
		if v.Verdict == "Unknown" && strings.Contains(v.Because, "Violated") {
			sentences = append(sentences, v.Because)
		}
	}
	return sentences
}

func TestAudit(t *testing.T) {
	t.Chdir(t.TempDir())
	MustRun(t, "lanes", "--seed", "7", "-o", "run.log")
	MustRun(t, "lanes", "--seed", "7", "-o", "run.ndjson")
	MustRun(t, "lanes", "--seed", "7", "--sources", "none", "-o", "quiet.log")
	MustRun(t, "lanes", "--seed", "7", "-o", "lanes.md")
	log, ndjson := Fence("audit", "run.log", "--all"), Fence("audit", "run.ndjson", "--all")
	if log.Code != cli.ExitFound || AfterCaption(log.Out) != AfterCaption(ndjson.Out) ||
		!strings.Contains(log.Out, "work_destroyed") {
		t.Errorf("got %d and %d:\n%s\n%s", log.Code, ndjson.Code, log.Out, ndjson.Out)
	}
	if r := FenceWith(context.Background(), Files(t)["run.ndjson"], "audit",
		"-", "--all"); r.Code != cli.ExitFound || AfterCaption(r.Out) != AfterCaption(log.Out) {
		t.Errorf("standard input: got %d", r.Code)
	}
	quiet := Fence("audit", "quiet.log")
	if quiet.Code != cli.ExitFine || !strings.Contains(quiet.Out, "findings: none") {
		t.Errorf("a run without accidents: got %d:\n%s", quiet.Code, quiet.Out)
	}
	// The counters are those that the engine counts for the same run.
	var audited []struct {
		Timeline int
		Counters map[string]float64
		Found    int
	}
	if err := json.Unmarshal([]byte(Fence("audit", "run.log", "-f", "json").Out),
		&audited); err != nil || len(audited) != 1 {
		t.Fatalf("JSON: %v, %d objects", err, len(audited))
	}
	var engine []map[string]any
	if err := json.Unmarshal([]byte(MustRun(t, "trials", "--seed", "7", "--trials", "1", "--postures", "unprotected",
		"-f", "json")), &engine); err != nil {
		t.Fatal(err)
	}
	for k := range lease.NumCounters {
		if got, want := audited[0].Counters[k.String()], engine[0][k.String()].(float64); got != want {
			t.Errorf("%s: the audit counts %v, the engine %v", k, got, want)
		}
	}
	WriteFile(t, "story.md",
		"# Two stories\n\n```timeline\n0 | svc | grant | lock=L to=A token=1 until=1000\n1000 | svc | expire | lock=L of=A token=1\n"+
			"2000 | S | applied | id=w by=A obj=x token=1\n```\n\nand\n\n```timeline\n0 | svc | grant | lock=L to=A token=1 until=1000\n```\n")
	r := Fence("audit", "story.md")
	if r.Code != cli.ExitFound || !strings.Contains(r.Out, "story.md, timeline 1: 3 events") || !strings.Contains(r.Out,
		"story.md, timeline 2: 1 event;") {
		t.Errorf("Markdown: got %d:\n%s", r.Code, r.Out)
	}
	if err := json.Unmarshal([]byte(Fence("audit", "story.md", "-f", "json").Out),
		&audited); err != nil || len(audited) != 2 || audited[0].Found == 0 || audited[1].Found != 0 {
		t.Errorf("Markdown as JSON: got %+v, %v", audited, err)
	}
	if r := Fence("audit", "story.md", "-o", "a.md"); r.Code != cli.ExitFound || !strings.Contains(Files(t)["a.md"],
		"## story.md, timeline 2") || !strings.Contains(Files(t)["a.md"], "| unlocked_applied |") {
		t.Errorf("as Markdown: got %v\n%s", r, Files(t)["a.md"])
	}
	if !strings.Contains(Files(t)["run.log"], `"command":"fence lanes --seed 7 -o run.log"`) {
		t.Error("the log does not carry its command")
	}
}

// The example logs, with which people begin their own, have the findings that are listed below each.
func TestLogsOfThePageAreJudgedAsItSays(t *testing.T) {
	t.Chdir(Checkout)
	const page = "docs/reference/file-formats.md"
	checkListedCounters(t, page, 3)
	checkListedCounters(t, "data/timelines.md", 13)
	if out := MustRun(t, "causality", page, "--timeline", "2"); !strings.Contains(out, "2990 ms apart") {
		t.Errorf("the clocks of the second log: got\n%s", out)
	}
}

// checkListedCounters audits the timelines of a page, and compares each with the counters listed below it.
func checkListedCounters(t *testing.T, page string, least int) {
	t.Helper()
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	stated := regexp.MustCompile("(?m)^(?:Counters: (?:none|`([^`]*)`)|Violated: `([^`]*)`)").
		FindAllStringSubmatch(string(text), -1)
	var rows []auditRow
	if err := json.Unmarshal([]byte(Fence("audit", page, "-f", "json").Out), &rows); err != nil {
		t.Fatal(err)
	}
	if len(rows) != len(stated) || len(rows) < least {
		t.Fatalf("%s: %d logs and %d lists of counters, want as many of each, and %d at least",
			page, len(rows), len(stated), least)
	}
	for i, row := range rows {
		var counters map[string]float64
		if err := json.Unmarshal(row.Counters, &counters); err != nil {
			t.Fatal(err)
		}
		var got []string // every counter that has a finding, and those that the page names
		for _, f := range row.Findings {
			if value, isCounter := counters[f.Counter]; isCounter {
				got = append(got, fmt.Sprintf("%s=%v", f.Counter, value))
			} else {
				got = append(got, f.Counter) // the name of a rule
			}
		}
		want := strings.Fields(stated[i][1])
		for _, c := range want {
			name, _, _ := strings.Cut(c, "=")
			got = append(got, fmt.Sprintf("%s=%v", name, counters[name]))
		}
		if rules := stated[i][2]; rules != "" {
			want = strings.Split(rules, ", ")
		}
		slices.Sort(got)
		slices.Sort(want)
		if got = slices.Compact(got); !slices.Equal(got, want) {
			t.Errorf("%s, log %d, %s: got %v, the page says %v", page, i+1, row.Family, got, want)
		}
	}
}
