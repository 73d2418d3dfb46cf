package advisecmd_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/golden"
	"fence/internal/testenv"
)

func TestAdvise(t *testing.T) {
	t.Chdir(Checkout)
	for name, args := range map[string]string{
		"advise.txt":       "advise --pauses data/drawn-pauses.csv",
		"advise-short.txt": "advise --pauses data/pauses.csv --write-every 250ms --write-takes 1ms",
		"advise.md":        "advise --preset dynamodb --pauses data/drawn-pauses.csv --lease 30s -f md",
		"advise-all.txt":   "advise --pauses data/drawn-pauses.csv --outages data/drawn-outages.csv --target 20/year",
		"advise-jobs.md":   "advise --preset sqs --section lognormal(5m,0.6) --target 1/month -f md",
		"advise-preset.md": "advise --preset openshift -f md",
	} {
		golden.Check(t, "testdata/"+name, Answered(t, Words(args)...))
	}
	var rows []map[string]any
	out := MustRun(t, "advise", "--pauses", "data/drawn-pauses.csv", "--pauses", "data/pauses.csv", "-f", "json")
	if err := json.Unmarshal([]byte(out), &rows); err != nil || len(rows) != 6 || rows[0]["option"] != "as it is" || rows[0]["writes_each"] != 10.0 {
		t.Fatalf("got %v\n%s", err, out)
	}
	at := 0
	for _, name := range Words("option takeovers_per_year stale_writes_per_year stale_writes_per_year_low stale_writes_per_year_high writes_each leaderless_s") {
		i := strings.Index(out, `"`+name+`":`)
		if i <= at {
			t.Errorf("%s does not come after what should precede it", name)
		}
		at = i
	}
}

// The page for a review is one file, with its picture within.
func TestAdviseWritesAPage(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "gc.log", "# recorded: 240h\n[9.1s][info][gc] GC(1) Pause Full (Ergonomics) 24M->4M(256M) 17000.000ms\n")
	MustRun(t, "advise", "--pauses", "gc.log", "-o", "review.html")
	MustRun(t, "advise", "--pauses", "gc.log", "--target", "1/year", "-o", "review.svg")
	all := Files(t)
	if page := all["review.html"]; strings.Count(page, `src="data:image/svg+xml;base64,`) != 1 || !strings.Contains(page, "You need a fence, unless") {
		t.Errorf("got\n%.2000s", page)
	}
	WriteFile(t, "short.csv", "# recorded: 1h\npause_ms\n1600\n")
	MustRun(t, "advise", "--pauses", "short.csv", "-o", "short.svg")
	if text := Files(t)["short.svg.txt"]; !strings.Contains(text, "too short to judge a lease of 15 s") ||
		!strings.Contains(text, "upper limit") {
		t.Errorf("got %s", text)
	}
	for _, want := range []string{"longest took 17 s", "today, 15 s", "proposed, 23 s", "is labelled “24.5 s”",
		"The band"} {
		if !strings.Contains(all["review.svg.txt"], want) {
			t.Errorf("got %s, want %q", all["review.svg.txt"], want)
		}
	}
	if !strings.Contains(all["review.html"], "Remark: gc.log is a JVM log") {
		t.Error("the page lacks the remarks")
	}
}

func TestAdviseRefuses(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "bare.csv", "pause_ms\n16000\n")
	WriteFile(t, "rated.csv", "# recorded: 24h\npause_ms\n16000\n")
	WriteFile(t, "other.csv", "# recorded: 24h\npause_s\n16000\n16000\n16000\n16000\n16000\n16000\n")
	for args, want := range map[string]string{
		"advise --preset k8s":                                  `preset = "k8s": must be one of kubernetes, `,
		"advise --preset kubernets":                            `did you mean "kubernetes"?`,
		"advise --retry 20s":                                   "retry = 20s: must be below lease = 15s",
		"advise --lease 10s":                                   "lease = 10s: must be above deadline = 10s; there is no margin at all",
		"advise --retry 1s,2s":                                 `retry = "1s,2s": must be the same for every replica`,
		"advise --target 1":                                    "must be a rate above 0, such as 1/year",
		"advise --target 1/year":                               "pauses: no recording",
		"advise --preset sqs --target 1/year":                  "--target needs data",
		"advise -o a.png":                                      "a picture needs --pauses",
		"advise --max-poll-interval 1m":                        "only to --preset kafka",
		"advise --preset sqs --section jobs.csv":               "or an existing file",
		"advise --preset sqs --section exp(0.5)":               "must be durations with a unit",
		"advise --preset etcd --deadline 5s":                   "must be above 24s",
		"advise --ttl 30s":                                     "use --lease",
		"advise --pauses rated.csv bare.csv":                   "as a quoted pattern",
		"advise --lease 15":                                    `lease = "15": must be a duration with its unit`,
		"advise --section 5s":                                  "section = 5s: does not apply with deadline = 10s",
		"advise --pauses none.csv":                             "none.csv: no such file",
		"advise --pauses bare.csv":                             `pauses = "bare.csv": does not say how long the recording lasted`,
		"advise --pauses other.csv":                            "they are probably in another unit",
		"advise --pauses rated.csv --replicas 0":               "replicas = 0: must be within [1, 1000]",
		"advise --pauses rated.csv --write-every 0s":           "write-every = 0s: must be above 0",
		"advise --pauses rated.csv --lease 20s --deadline 25s": "lease = 20s: must be above deadline = 25s",
	} {
		if r := Fence(Words(args)...); r.Code != cli.ExitBadInput || r.Out != "" || !strings.Contains(r.Errors, want) {
			t.Errorf("%s: got exit code %d and %q, want %q", args, r.Code, r.Errors, want)
		}
	}
	WriteFile(t, "gc.log", "[90.1s][info][gc] GC(1) Pause Full (Ergonomics) 24M->4M(256M) 17000.000ms\n")
	for _, name := range []string{"bare.csv", "rated.csv", "gc.log"} {
		r := Fence(Words("advise --recorded 240h --pauses " + name)...)
		if r.Code != cli.ExitFine || strings.Contains(r.Errors, "recorded") ||
			!strings.Contains(r.Out, "1 pause in 10 days. The longest took 1") {
			t.Errorf("%s, with the time recorded: %s\n%s", name, r.Errors, r.Out)
		}
	}
}

// What nobody set follows from what was set.
func TestAdviseDefaultsFollowTheLease(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(Checkout)
	for args, want := range map[string]string{
		"--lease 4s --deadline 3s --retry 1s":  "check, with a margin of 1 s",
		"--preset zookeeper --lease 10s":       "lease 10 s, retry 3.333 s",
		"--preset etcd":                        "lease 60 s, retry 20 s",
		"--preset kafka --lease 9s --retry 1s": "lease 9 s, retry 1 s",
	} {
		out := Answered(t, Words("advise --pauses data/drawn-pauses.csv "+args)...)
		if !strings.Contains(out, want) || strings.Contains(args, "--preset") && strings.Contains(out, "gate") {
			t.Errorf("%s: got\n%s\nwant %q", args, out, want)
		}
	}
}

// The answer comes first, then what is unsafe, then the verdict; the command goes on.
func TestAdviseBeginsWithWhatMatters(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "calm.csv", "# recorded: 35040h\npause_ms\n120\n")
	WriteFile(t, "slow.csv", "# recorded: 35040h\napiserver_latency_s\n5\n")
	WriteFile(t, "jobs.csv", "# recorded: 8760h\nduration_s\n60\n2000\n")
	for args, want := range map[string]string{
		"--lease 11s --pauses calm.csv":                 "Unsafe: with client-go 0.34",
		"--lease 11s":                                   "Unsafe: with client-go 0.34",
		"--preset kafka --section 6m --pauses calm.csv": "Unsafe: with Kafka's Java client, a batch of 360 s",
		"--preset patroni --deadline 30s --outages 12s": "Unsafe: before Patroni 3.2",
		"--preset etcd --lease 1s --pauses 700ms":       "With etcd's Go client, only corrected settings survive",
		"--preset etcd --lease 10.5s --pauses calm.csv": "With etcd's Go client, no recorded pause loses the corrected",
		"--preset kafka --section 6m --max-poll-interval 7m --pauses calm.csv": "With Kafka's Java client, " +
			"no recorded pause loses the lease of 45 s. " +
			"The recorded causes lose it at most 0.75 times a year (95 % confidence). The lease holds for",
		"--pauses calm.csv --recorded 1h": "With client-go 0.34, no recorded pause is long enough to lose the lease " +
			"of 15 s. But the recording covers only 60 min, and may have missed rare faults. " +
			"The lease could still be lost as often as 26,000 times a year. " +
			"The recording is too short to show whether the lease holds",
		"--outages slow.csv": "With client-go 0.34, the recording cannot show whether the lease of 15 s holds. " +
			"The lease survives every counted fault, but the recording may be incomplete. " +
			"The recording cannot say whether the lease holds. No recorded fault would have ended the lease, " +
			"but the recording may be incomplete",
		"--preset sqs --section jobs.csv": "With Celery on SQS, the lease of 1800 s is lost about once a year. " +
			"The estimate is rough: the lease may be lost up to 5.6 times a year. " +
			"The lease does not hold. It is lost to job overruns about once a year",
	} {
		out := strings.Join(strings.Fields(Answered(t, Words("advise "+args)...)), " ")
		if !strings.HasPrefix(out, want) {
			t.Errorf("%s: got\n%s\nwant it to begin with %q", args, out, want)
		}
	}
}

// A doubt is in every form of the answer, and no form has settings.
func TestAdviseSaysWhatItPassedOver(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	WriteFile(t, "a.csv", "# recorded: 35040h\nwait_s,duration_min\n1,25\n2,0.01\n")
	for _, args := range []string{"--pauses a.csv", "--outages file(a.csv)", "--preset shedlock --section a.csv",
		"--preset shedlock --section mix(0.5:1s,0.5:file(a.csv))"} {
		for _, format := range Words("table json csv md html tex") {
			out := strings.ReplaceAll(MustRun(t, Words("advise --target 1/year -f "+format+" "+args)...), `\_`, "_")
			allClear := strings.Contains(out, "The lease holds") || strings.Contains(out, "--leader-elect") ||
				strings.Contains(out, "lockAtMostFor =")
			if allClear || !strings.Contains(out, "file(a.csv,duration_min)") {
				t.Errorf("%s as %s: got\n%.1500s", args, format, out)
			}
		}
	}
	MustRun(t, Words("advise --pauses a.csv --target 1/year -o a.svg")...)
	if text := Files(t)["a.svg.txt"]; !strings.Contains(text, "In doubt") || strings.Contains(text, "proposed") {
		t.Errorf("got %s", text)
	}
}

func TestAdviseComparesTheRecordedTimeWithTheRows(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	rows := "start,pause_ms\n"
	for hour := range 241 {
		rows += fmt.Sprintf("2026-12-%02dT%02d:00:00Z,%d\n", 1+hour/24, hour%24, 100+hour*37%90)
	}
	WriteFile(t, "p.csv", rows)
	Mentions(t, Fence("advise", "--pauses", "p.csv").Errors, "--recorded 240h0m0s")
	for recorded, want := range map[string]bool{"24h": true, "240h0m0s": false, "365d": true} {
		out := MustRun(t, "advise", "--pauses", "p.csv", "--recorded", recorded, "--brief")
		if strings.Contains(out, "its rows span") != want {
			t.Errorf("--recorded %s: got\n%s", recorded, out)
		}
	}
}
