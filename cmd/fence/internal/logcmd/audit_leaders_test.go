package logcmd_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/fencekit/frame"
	"fence/fencekit/leaders"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
	"fence/internal/golden"
	"fence/internal/testenv"
)

// frozenOverlap is the length of the overlap in [frozenLogs].
const frozenOverlap = "17.5 s"

// electionOf returns the story that an audit writes as JSON.
func electionOf(t *testing.T, args ...string) *leaders.Story {
	t.Helper()
	var rows []struct{ Leaders *leaders.Story }
	r := Fence(slices.Concat([]string{"audit"}, args, []string{"-f", "json"})...)
	if err := json.Unmarshal([]byte(r.Out), &rows); err != nil {
		t.Fatalf("%q: %v\n%s", args, err, r.Errors)
	}
	return rows[0].Leaders
}

// frozenLogs returns the files of an incident, and goes to an empty folder.
func frozenLogs(t testing.TB) (a, b string) {
	read := func(host string) string {
		text, err := os.ReadFile("../../../../data/elections/k8s-sigstop/" + host + ".log")
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	a, b = read("cp-a"), read("cp-b")
	t.Chdir(t.TempDir())
	return a, b
}

func TestLogsOfAnElectionAreReadAsTheyWereLeft(t *testing.T) {
	testenv.Slow(t)
	a, b := frozenLogs(t)
	behind := func(prefix, text string) string {
		return MapLines(text, func(line string) string { return prefix + line })
	}
	docker := func(line string) string {
		text, _ := json.Marshal(map[string]string{"log": line, "stream": "stderr", "time": "2026-12-25T" + line[6:21] + "Z"})
		return string(text) + "\n"
	}
	stream := func(pod, text string) string {
		var values [][2]string
		for line := range strings.Lines(text) {
			at, _ := time.Parse("2006 0102 15:04:05.000000", "2026 "+line[1:21])
			values = append(values, [2]string{fmt.Sprint(at.UnixNano()), strings.TrimSpace(line)})
		}
		slices.Reverse(values)
		export, _ := json.Marshal(map[string]any{"stream": map[string]string{"pod": pod}, "values": values})
		return string(export)
	}
	var packed bytes.Buffer
	packer := gzip.NewWriter(&packed)
	packer.Write([]byte(b))
	packer.Close()
	noise := strings.Repeat(`{"ts":"2026-12-25T12:14:00Z","host":"cp-a","msg":"synced 12 orders"}`+"\n", 60_000)
	os.MkdirAll("pods/cp-a", 0o777)
	os.MkdirAll("pods/cp-b", 0o777)
	for name, text := range map[string]string{"cp-a.log": a, "cp-b.log.gz": packed.String(),
		"cp-a.json":       MapLines(a, docker),
		"pods/cp-a/0.log": a, "pods/cp-b/0.log": b, "pods/notes.md": "We restarted it.\n", "pods/core": "\x00\x01\x02",
		"kubectl.txt": behind("[pod/cp-a/app] ", a) + behind("[pod/cp-b/app] ", b),
		"compose.txt": behind("\x1b[36mcp-a  | \x1b[0m", a) + behind("cp-b  | ", b),
		"late.txt":    noise + behind("[pod/cp-a/app] ", a) + behind("[pod/cp-b/app] ", b),
		"loki.json": `{"status":"success","data":{"resultType":"streams","result":[` + stream("cp-a", a) + "," +
			stream("cp-b", b) + "]}}",
		"east.log": strings.ReplaceAll(b, "1225 12:", "1225 14:")} {
		WriteFile(t, name, text)
	}
	for args, cited := range map[string]string{"cp-b.log.gz cp-a.log": "cp-b.log.gz:10",
		"cp-a.json cp-b.log.gz": "cp-a.json:11",
		"pods":                  "cp-a/0.log:11", "kubectl.txt": "kubectl.txt:25", "compose.txt": "compose.txt:25",
		"late.txt": "late.txt:60025", "loki.json": "loki.json:",
		"cp-a.log east.log --offset east=-2h": "east.log:10"} {
		r := Fence(Words("audit " + args)...)
		first, _, _ := strings.Cut(r.Out, "\n")
		if r.Code != cli.ExitFound || !strings.Contains(first, "cp-a") ||
			!strings.Contains(first, frozenOverlap) ||
			!strings.Contains(r.Out, cited) || strings.Count(r.Out+r.Errors, "\n") > 40 {
			t.Errorf("%s: exit code %d\n%s%s", args, r.Code, r.Out, r.Errors)
		}
	}
	var rows []struct {
		Found   int
		Leaders struct {
			Changes []struct{ Cause, Advise string }
		}
	}
	if err := json.Unmarshal([]byte(Fence("audit", "pods", "-f", "json").Out), &rows); err != nil ||
		rows[0].Found == 0 ||
		rows[0].Leaders.Changes[0].Cause != "holder silent" {
		t.Fatalf("%v: %+v", err, rows)
	}
	WriteFile(t, "FILE", "# recorded: 100h\npause_s\n25\n")
	MustRun(t, Words(rows[0].Leaders.Changes[0].Advise)[1:]...)
}

func TestAnUnknownLogGetsPatternsToStartFrom(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "a.log", "2026-03-02 10:00:00,100 INFO Became leader\n2026-03-02 10:00:30,100 WARN Lost leadership\n")
	WriteFile(t, "b.log", "2026-03-02 10:00:25,100 INFO Became leader\n")
	for _, files := range []string{"a.log", "a.log b.log"} {
		r := Fence(Words("audit " + files)...)
		if WriteFile(t, "mine.yaml", r.Out); r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, "--patterns") {
			t.Fatalf("exit code %d\n%s%s", r.Code, r.Out, r.Errors)
		}
	}
	if r := Fence(Words("audit a.log b.log --patterns mine.yaml")...); r.Code != cli.ExitFound ||
		!strings.Contains(r.Out, " 5 s") {
		t.Errorf("exit code %d\n%s%s", r.Code, r.Out, r.Errors)
	}
}

func TestRowsOfSeveralHostsMakeOneLog(t *testing.T) {
	a, _ := frozenLogs(t)
	WriteFile(t, "cp-a.log", a)
	WriteFile(t, "a.csv", "time,event,lock\n08:00:00,grant,L\n08:10:00,release,L\n")
	WriteFile(t, "b.csv", "time,event,lock\n08:05:00,grant,L\n08:15:00,release,L\n")
	WriteFile(t, "run.log", "0 | a | begin | lock=L\n")
	for args, want := range map[string]string{"a.csv b.csv": "both_held_ms=300,000",
		"a.csv b.csv --offset b=10m": "findings: none",
		"a.csv cp-a.log":             "audit them separately", "a.csv run.log": "must be given alone", "a.csv c.csv": "no such file",
		"cp-a.log --offset b": "HOST=DURATION", "cp-a.log --offset b=1s": "cp-a",
		"run.log --offset a=1s": "--offset applies only to",
		"cp-a.log --margin 1s":  "no writes", "cp-a.log --case 7 -o x.svg": "have 1 change"} {
		if r := Fence(Words("audit " + args)...); !strings.Contains(r.Out+r.Errors, want) {
			t.Errorf("%s: want %q in\n%s%s", args, want, r.Out, r.Errors)
		}
	}
}

// A system's log is that of a time daemon too, wherever its lines stand.
func TestASystemLogServesTheAuditAndTheClock(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "syslog", "Dec 24 10:00:00 db patroni[1]: no action. I am (db), the leader with the lock\n"+
		strings.Repeat("Dec 24 11:00:00 db cron[2]: nothing to do\n", 60_000)+
		"Dec 24 12:15:00 db chronyd[3]: System clock wrong by 1.999308 seconds\n")
	Mentions(t, MustRun(t, "clock", "syslog"), "-1,999")
	if s := electionOf(t, "syslog"); len(s.Terms) != 1 || s.Terms[0].Host != "db" {
		t.Errorf("got %s", s.Answer)
	}
}

func TestTextOfAnElectionStaysText(t *testing.T) {
	a, b := frozenLogs(t)
	hostile := strings.NewReplacer("kube-system/kube-scheduler", "<script>alert(1)</script>\x1b]0;x\x07\u202e")
	WriteFile(t, "<b>a.log", hostile.Replace(a))
	WriteFile(t, "b.log", hostile.Replace(b))
	for _, format := range []string{"table", "md", "html", "svg", "tex"} {
		r := Fence("audit", "<b>a.log", "b.log", "-f", format)
		markup := format != "table" && format != "tex" && strings.Contains(r.Out, "<script>")
		if r.Code != cli.ExitFound || markup || strings.ContainsAny(r.Out+r.Errors, "\x1b\x07\u202e") {
			t.Errorf("%s: exit code %d\n%.2000q%q", format, r.Code, r.Out, r.Errors)
		}
	}
}

func TestADoubtComesFirstAndNamesItsFlag(t *testing.T) {
	a, b := frozenLogs(t)
	rows := func(host, text string) string {
		return MapLines(text, func(line string) string {
			_, message, _ := strings.Cut(strings.TrimSpace(line), "] ")
			return fmt.Sprintf("2026-12-25 %s;%s;%s\n", line[6:21], host, strings.ReplaceAll(message, `"`, ""))
		})
	}
	sorted := slices.Sorted(strings.Lines(rows("cp-a", a) + rows("cp-b", b)))
	WriteFile(t, "export.csv", "Zeit;Knoten;Text\n"+strings.Join(sorted, ""))
	WriteFile(t, "cp-a.log", a)
	WriteFile(t, "cut.log", b[:strings.LastIndex(b, "I1225")])
	WriteFile(t, "logs (1).txt", strings.ReplaceAll(b, "1225 12:", "1225 13:"))
	cutRemedy := electionOf(t, "cp-a.log", "cut.log").Doubts[0].Remedy
	var openings strings.Builder
	for _, c := range []struct {
		args []string
		code int
		says string
	}{
		{Words("export.csv"), cli.ExitBadInput, "--map time="},
		{Words("export.csv --map time=Zeit"), cli.ExitUnknown, "--map host=COLUMN"},
		{Words("export.csv --map time=Zeit,host=Node"), cli.ExitBadInput, `"Node"`},
		{Words("export.csv --map time=Zeit,host=Knoten,message=Text"), cli.ExitFound, frozenOverlap},
		{Words("cp-a.log cut.log"), cli.ExitUnknown, cutRemedy},
		{Words("cp-a.log cut.log -f md"), cli.ExitUnknown, cutRemedy},
		{[]string{"cp-a.log", "logs (1).txt"}, cli.ExitUnknown, "--offset 'logs (1)=-1h'"},
		{[]string{"cp-a.log", "logs (1).txt", "--offset", "logs (1)=-1h"}, cli.ExitFound, frozenOverlap},
		{Words("cp-a.log"), cli.ExitUnknown, electionOf(t, "cp-a.log").Changes[0].Headline},
	} {
		r := Fence(append([]string{"audit", "--strict"}, c.args...)...)
		lines := strings.SplitN(r.Out+r.Errors, "\n", 8)
		first := strings.Join(lines[:max(1, len(lines)-1)], " ")
		if r.Code != c.code || !strings.Contains(first, c.says) {
			t.Errorf("%q: want %q in the first lines and exit code %d, got %d\n%s%s", c.args, c.says, c.code, r.Code,
				r.Out, r.Errors)
		}
		fmt.Fprintf(&openings, "%q\n%s\n\n", c.args, lines[0])
		isGap := func(c *leaders.Change) bool { return c.Between == leaders.Gap }
		if c.code != cli.ExitBadInput && slices.ContainsFunc(electionOf(t, c.args...).Changes, isGap) {
			t.Errorf("%q: a gap is reported", c.args)
		}
	}
	golden.Check(t, "testdata/election-doubts.txt", openings.String())
}

func TestLinesOfJSONAreNotTakenForTracesOrClocks(t *testing.T) {
	var prefixed, indented bytes.Buffer
	for _, host := range []string{"cp-a", "cp-b"} {
		text, err := os.ReadFile("../../../../data/elections/k8sjson-sigstop/" + host + ".log")
		if err != nil {
			t.Fatal(err)
		}
		for line := range bytes.Lines(text) {
			fmt.Fprintf(&prefixed, "[pod/%s/app] %s", host, line)
			json.Indent(&indented, bytes.Replace(line, []byte("{"), []byte(`{"pod":"`+host+`",`), 1), "", "  ")
		}
	}
	t.Chdir(t.TempDir())
	for name, text := range map[string]string{"prefixed.log": prefixed.String(), "jq.json": indented.String()} {
		WriteFile(t, name, text)
		if r := Fence("audit", name); r.Code != cli.ExitFound ||
			!slices.Equal(electionOf(t, name).Hosts, []string{"cp-a", "cp-b"}) {
			t.Errorf("%s: exit code %d\n%s%s", name, r.Code, r.Out, r.Errors)
		}
	}
}

func TestTheFullReportBeginsWithTheIncident(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "p.yaml", "acquires: got the lock\nreleases: freed the lock\nloses: lost the lock\n")
	const at = "2026-03-02 10:00:"
	WriteFile(t, "a.log", at+"00.000 got the lock\n"+at+"01.000 freed the lock\n"+at+"04.000 got the lock\n"+
		at+"20.000 lost the lock\n")
	WriteFile(t, "b.log", at+"02.000 got the lock\n"+at+"03.000 freed the lock\n"+at+"15.000 got the lock\n")
	var order string
	for line := range strings.Lines(Fence(Words("audit a.log b.log --patterns p.yaml -f md")...).Out) {
		if rest, found := strings.CutPrefix(line, "### Change "); found {
			order += rest[:1]
		}
	}
	if order != "312" {
		t.Errorf("the changes are in the order %s, want 312", order)
	}
}

func TestRefusalsNameTheWayOut(t *testing.T) {
	t.Chdir(t.TempDir())
	WriteFile(t, "quiet.log", "2026-03-02 10:00:00.100 WARN This instance was recovered by another\n")
	WriteFile(t, "context.log", "2026-03-02 10:00:00.100 WARN [Consumer id=a, group=b] the poll timeout has expired\n")
	WriteFile(t, "unix.log", "%4|1772470001.520|MAXPOLL|consumer| the poll interval is exceeded\n")
	WriteFile(t, "db.log", "2026-03-02 10:00:00,100 INFO: no action. I am (a), the leader with the lock\n")
	for args, want := range map[string]string{"audit quiet.log": "--patterns", "audit context.log": "--patterns",
		"audit unix.log": "--patterns", "advise --outages db.log": "is the log of an election"} {
		r := Fence(Words(args)...)
		if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, want) || strings.Contains(r.Errors, "--map") {
			t.Errorf("%s: exit code %d, want %q in\n%s", args, r.Code, want, r.Errors)
		}
	}
}

func TestLossesComeBeforeTheOpenQuestion(t *testing.T) {
	t.Chdir(t.TempDir())
	const loss = "Mar  2 TIME HOST consul[1]: raft: Failed to contact 192.0.2.9:8300 in 810ms\n" +
		"Mar  2 TIME HOST consul[1]: raft: Failed to contact quorum of nodes, stepping down\n"
	WriteFile(t, "consul.log", strings.NewReplacer("TIME", "01:00:00", "HOST", "a").Replace(loss)+
		strings.NewReplacer("TIME", "02:00:00", "HOST", "b").Replace(loss))
	out, s := Unwrapped(Fence("audit", "consul.log").Out), electionOf(t, "consul.log")
	first, worst := s.Changes[0], s.Changes[1]
	rest := out
	for _, want := range []string{worst.Headline, worst.Because, first.Headline, s.Doubts[0].Reason, worst.Remedy[0]} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("%q is missing or too early in\n%s", want, out)
		}
		rest = after
	}
}

func TestScreensOfElections(t *testing.T) {
	a, b := frozenLogs(t)
	WriteFile(t, "cp-a.log", a)
	WriteFile(t, "cp-b.log", b)
	writeWordingInputs(t)
	var screens strings.Builder
	for _, c := range []struct{ args, once string }{
		{"cp-a.log", "cp-a.log:11"},
		{"cp-b.log", "cp-b.log:10"},
		{"db-1.log db-2.log", "08:00:10.100"},
		{"sentinel.log", "192.0.2.42"},
		{"consul.log", "740 ms"},
		{"old.log new.log", " 1 s"},
		{"frozen.log", "frozen.log:3"},
		{"ctl-a.log ctl-b.log", "ctl-b.log:2"},
		{"ctl-a.log ctl-b.log --skew 15s", "15 s"},
	} {
		brief, full := Fence(Words("audit --brief "+c.args)...).Out, Fence(Words("audit "+c.args)...).Out
		fmt.Fprintln(&screens, brief)
		if strings.Count(Unwrapped(brief), c.once) != 1 || strings.Count(brief, "\n") > 24 {
			t.Errorf("%s: want %q once in at most 24 lines, got\n%s", c.args, c.once, brief)
		}
		for _, d := range electionOf(t, Words(c.args)...).Doubts {
			if n := strings.Count(Unwrapped(full), d.Reason+". "+d.Remedy); n != 1 {
				t.Errorf("%s: the doubt %v appears %d times", c.args, d, n)
			}
		}
	}
	golden.Check(t, "testdata/election-screens.txt", screens.String())
}

func TestEveryFormOfAnElectionHasTheSameAnswer(t *testing.T) {
	t.Chdir(Checkout + "/data/elections/k8s-sigstop")
	answerOf := func(args ...string) string {
		first, _, _ := strings.Cut(Fence(append([]string{"audit"}, args...)...).Out, "\n")
		return first
	}
	for _, log := range []string{"cp-a.log", "cp-b.log"} {
		if want := answerOf(log, "--brief"); want == "" || answerOf(log) != want || answerOf(log, "--all") != want {
			t.Errorf("%s: got %q and %q, want %q", log, answerOf(log), answerOf(log, "--all"), want)
		}
	}
	heading := ">" + answerOf(".", "--brief") + "</h"
	if n := strings.Count(Fence("audit", ".", "-f", "html").Out, heading); n != 1 {
		t.Errorf("the page has %q %d times", heading, n)
	}
}

func TestSettingsThatCannotApplyAreRefused(t *testing.T) {
	a, _ := frozenLogs(t)
	WriteFile(t, "a.log", a)
	WriteFile(t, "lb.log", "2026-03-02 10:00:00 (VI_1) Entering MASTER STATE\n")
	WriteFile(t, "a.csv", "time,actor,event,lock\n08:00:00,a,grant,L\n")
	var saved strings.Builder
	if err := trace.WriteNDJSON(&saved, frame.Must(logfile.Read("a.log"))); err != nil {
		t.Fatal(err)
	}
	WriteFile(t, "saved.ndjson", saved.String())
	var messages strings.Builder
	for _, args := range []string{"a.csv --lease 1m", "a.csv --deadline 1m", "saved.ndjson --lease 1m",
		"lb.log --deadline 2s", "a.log --lease 0s", "a.log --lease -1s", "a.log --lease 9000h", "a.log --lease 30",
		"a.log --lease 20s --deadline 20s"} {
		r := Fence(Words("audit " + args)...)
		fmt.Fprintf(&messages, "%s\n%s\n", args, r.Errors)
		if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, strings.TrimPrefix(Words(args)[1], "--")) {
			t.Errorf("%s: got exit code %d and %q", args, r.Code, r.Errors)
		}
	}
	golden.Check(t, "testdata/election-settings.txt", messages.String())
}
