package applog_test

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/internal/applog"
	"fence/fencekit/trace"
)

// incomplete are logs as "SECOND ACTOR EVENT FIELD=VALUE…, …", with parts of what the audit says of each.
var incomplete = []struct {
	name, rows string
	skew       time.Duration
	want       string
}{
	{"a loss is the last word", "00 a grant, 10 b grant, 17 a lost, 30 b release",
		0, "exclusion: Violated|both_held_ms=7000| 6 s"},
	{"so is an expiry", "00 a grant, 10 b grant, 17 a expire, 30 b release", 0, "both_held_ms=7000"},
	{"and an abort", "00 a grant, 10 b grant, 17 a abort, 30 b release", 0, "both_held_ms=7000"},
	{"skew just too small", "00 a grant, 10 b grant, 17 a lost, 30 b release", 6 * time.Second, "exclusion: Violated"},
	{"skew explains a loss", "00 a grant, 10 b grant, 17 a lost, 30 b release", 7 * time.Second, "found 0|exclusion: Unknown"},
	{"skew explains a release", "00 a grant, 10 b grant, 17 a release, 30 b release", 7 * time.Second, "found 0|exclusion: OK"},
	{"skew hides a gap", "00 a grant, 09 a lost, 10 b grant", 3 * time.Second, "exclusion: Unknown"},
	{"a short hold deep in another", "00 a grant, 20 b grant, 20 b release, 40 a release", 9 * time.Second, "exclusion: Violated"},
	{"grants alone", "00 a grant ttl=30s, 05 b grant ttl=30s", 0, "found 0|exclusion: Unknown|12:00:00|12:00:05"},
	{"a crash ends a hold", "00 a grant, 02 a crash, 05 b grant", 0, "exclusion: OK"},
	{"work", "00 a grant, 05 b grant, 40 a processed, 50 b processed", 0, "both_held_ms=35000"},
	{"attempts", "00 a grant, 05 b grant, 10 a request, 11 a acquire-failed, 12 a busy, 50 b release", 0, "found 0|exclusion: Unknown"},
	{"the store's row", "00 a grant, 05 b grant, 10 db applied by=a, 50 b release", 0, "exclusion: Unknown|unlocked_applied=1"},
	{"a write after the release", "00 a grant, 02 a release, 05 b grant, 10 a applied", 0, "exclusion: OK|unlocked_applied=1"},
	{"mid-hold", "00 b grant, 08 a applied, 09 a release, 12 b applied, 20 b release", 0, "both_held_ms=9000|unlocked_applied=1"},
	{"a newer token is no mid-hold", "00 b grant token=1, 02 b release, 08 a applied token=2, 09 a release", 0, "found 0"},
	{"a release alone", "00 b grant, 09 a release, 20 b release", 0, "found 0|exclusion: Unknown"},
	{"renewals in turn", "00 a renew, 02 b renew, 05 a renew, 07 b renew, 10 a renew, 12 b renew", 0, "both_held_ms=8000"},
	{"renewals of three holds", "00 a renew, 05 a renew, 12 b renew, 17 b renew, 24 a renew, 29 a renew", 0, "found 0"},
	{"re-entry", "00 a grant, 01 a grant, 02 a release, 03 a applied, 04 a release, 06 b grant", 0, "found 0|exclusion: OK"},
	{"re-entry and a rival", "00 a grant, 01 a grant, 02 a release, 10 b grant, 15 b release, 30 a release", 0, "both_held_ms=5000"},
	{"no re-entry", "00 a grant, 10 b grant, 15 b release, 20 a grant, 30 a release", 0, "found 0|exclusion: Unknown"},
	{"threads", "00 a grant thread=x, 05 a grant thread=y, 09 a release thread=x, 20 a release thread=y", time.Hour, "both_held_ms=4000"},
	{"a pool", "00 a grant thread=x, 02 a release thread=y, 05 a grant thread=y, 06 a applied thread=x, 09 a release thread=z", 0,
		"found 0|exclusion: OK"},
	{"one second", "07 a grant, 07 b grant, 07 b applied, 07 b release, 08 a applied, 09 a release", 0, "found 0|exclusion: OK"},
	{"a handover in seconds", "00 a grant, 04 b grant, 05 a release", 0, "found 0|exclusion: OK"},
	{"one coarse host", "00.000 a grant, 04 b grant, 04.900 a lost, 09 b release", 0, "found 0|exclusion: Unknown"},
	{"tokens and times", "01 b grant token=8, 02 b release, 05 a grant token=7, 06 a release",
		0, "found 0|exclusion: Unknown| 5 s"},
	{"one host sees tokens fall", "01 a grant token=8, 02 a release, 05 a grant token=7", 0, "token_regress=1"},
	{"a stale write casts no doubt", "00 a grant token=1, 05 b grant token=2, 06 b applied token=2, 08 a applied token=1", 0,
		"destroyed: Violated|monotone: OK"},
	{"a later write proves it", "00 a grant token=1, 05 b grant token=2, 09 b applied token=2, 10 a applied token=1, 20 a applied token=1",
		3 * time.Second, "work_destroyed=1"},
	{"twice", "00 a grant token=1, 00 a release token=1, 00 a grant token=1, 00 a release token=1, 03 b grant token=2", 0, "found 0|grants=2"},
	{"more doubt is no handover", "00 a grant, 10 b grant, 17 a lost, 30 b release", time.Minute, "exclusion: Unknown"},
	{"no one shift", "00 a grant, 01 b grant, 02 b release, 08 b grant, 09 b release, 10 a release", 2500 * time.Millisecond,
		"exclusion: Unknown"},
	{"tokens against a handover", "00 a grant token=1, 00 b grant token=2, 00 b release, 30 a release", 0, "exclusion: Unknown"},
	{"onlookers", "00 a grant token=1, 03 b saw token=1, 05 db committed token=1, 09 a release", 0, "found 0|exclusion: OK"},
	{"turns without grants", "00 a applied, 02 a release, 05 b applied, 09 b release, 12 c grant", 0, "found 0"},
	{"there and back", "00 a renew, 05 a renew, 20 b renew, 25 b renew, 40 a renew, 45 a release", 0, "found 0"},
	{"an attempt is aborted", "00 a grant, 10 b grant, 15 a request, 16 a abort, 17 a heartbeatFailed, 30 b release", 0, "found 0"},
	{"a word without a meaning", "00 a grant, 05 b acquired, 08 a release", 0, "exclusion: Unknown"},
	{"a store that names nobody", "00 a grant, 02 db applied, 05 a release, 10 b grant, 12 db applied", 0, "found 0|exclusion: OK"},
	{"a store has old tokens", "00 a grant token=2, 05 db refused token=1, 10 a release", 0, "both_held=0"},
	{"an unlock in finally", "00 a grant, 03 b request, 04 b check, 05 b release, 10 a release", 0, "found 0"},
	{"a re-entry is cut", "00 a grant token=1, 01 a grant token=1, 02 a release, 10 b grant token=2, 12 a working, 15 b release", 0,
		"exclusion: Unknown"},
	{"work after a loss", "00 a grant, 05 a lost, 10 b grant, 15 a applied, 20 a release", 0, "exclusion: Unknown|unlocked_applied=1"},
	{"a renewal after the release", "00 a grant, 05 a release, 10 b grant, 15 a renew, 40 b release", 0, "found 0|exclusion: Unknown"},
	{"an end in other words", "00 a grant, 05 a unlocked, 10 b grant, 15 a heartbeat, 30 b release", 0, "found 0"},
	{"a pool renews", "00 a grant thread=x token=1, 03 a grant thread=y token=1, 15 a release thread=x", 0, "found 0"},
	{"a release and a grant at once", "05 a grant token=2, 05 a release, 05 a grant token=3, 09 b grant token=4", 0, "exclusion: Unknown"},
	{"two tokens of one actor", "00 a grant token=1, 05 a grant token=2, 09 a release token=1, 20 a release token=2", 0,
		"found 0|exclusion: Unknown|thread"},
	{"and of one thread", "00 a grant token=1 thread=x, 05 a grant token=2 thread=x, 09 a release token=1 thread=x", 0, "exclusion: OK"},
	{"a sentence without a meaning", `00 a grant, 05 b "acquired the lock on orders after waiting for it", 08 a release`, 0,
		"exclusion: Unknown"},
	{"a sentence of a failure", `00 a grant, 05 b "lock not acquired since another worker has it still", 08 a release`, 0, "exclusion: OK"},
	{"renewals may be missing", "00 a grant ttl=5s, 09 a applied", 0, "unlocked_applied=1|applied: Unknown"},
	{"renewals are logged", "00 a grant ttl=5s, 02 a renew, 09 a applied", 0, "applied: Violated"},
}

// Each log says the same when its hosts' files are joined, and when it is stored and read again.
func TestIncompleteLogs(t *testing.T) {
	for _, c := range incomplete {
		for _, join := range []int{0, 1, -1} {
			rows, text := strings.Split(c.rows, ", "), ""
			slices.SortStableFunc(rows, func(x, y string) int { return join * strings.Compare(strings.Fields(x)[1], strings.Fields(y)[1]) })
			for _, row := range rows {
				f := strings.Fields(row)
				text += fmt.Sprintf("time=12:00:%s actor=%s event=%s lock=L\n", f[0], f[1], strings.Join(f[2:], " "))
			}
			r := auditStored(t, text, c.skew)
			for want := range strings.SplitSeq(c.want, "|") {
				if got := fmt.Sprint("found ", r.Found, r.Verdicts, r.Counters); !strings.Contains(got, want) {
					t.Errorf("%s: want %q of\n%sgot %s", c.name, want, text, got)
				}
			}
		}
	}
}

func auditStored(t *testing.T, text string, skew time.Duration) audit.Report {
	t.Helper()
	l, err := applog.Options{}.Read(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	l.Header.Doubt.Skew = skew
	var stored bytes.Buffer
	if err := trace.Write(&stored, l); err != nil {
		t.Fatal(err)
	}
	again, err := trace.Read(&stored)
	if err != nil || !again.Equal(l) {
		t.Fatalf("%s is not the same when stored: %v", text, err)
	}
	story, err := audit.Tell(l, 0)
	if err != nil {
		t.Fatal(err)
	}
	if r, _ := audit.Of(again); !reflect.DeepEqual(r.Counters, story.Report.Counters) {
		t.Errorf("%s counts %v when stored", text, r.Counters)
	}
	return story.Report
}

func TestJoinedFilesWithoutDates(t *testing.T) {
	for _, files := range [][2]string{
		{"06:00:00,a,grant\n06:02:00,a,release\n14:00:00,a,request\n22:00:00,a,request\n", "06:01:00,b,grant\n06:03:00,b,release\n"},
		{"23:58:00,a,grant\n00:02:00,a,release\n", "00:01:00,b,grant\n00:03:00,b,release\n"},
	} {
		for _, rows := range []string{files[0] + files[1], files[1] + files[0]} {
			if both, _ := auditStored(t, "time,actor,event\n"+rows, 0).Get("both_held_ms"); both != int64(time.Minute) {
				t.Errorf("%soverlap for %v, want a minute", rows, time.Duration(both))
			}
		}
	}
}

// FuzzRows wants any rows about locks to be read, stored and told.
func FuzzRows(f *testing.F) {
	f.Add([]byte("a few rows of three bytes each, to start from"))
	words := strings.Fields("grant grant release release renew applied lost begin end crash request working expire abort read refused")
	f.Fuzz(func(t *testing.T, data []byte) {
		text := "time,actor,event,token,lock,ttl,thread,by\n12:00:00,a,note,,,,,\n"
		for ; len(data) >= 3; data = data[3:] {
			pick := func(bits byte, of ...string) string { return of[int(bits)%len(of)] }
			text += fmt.Sprintf("12:00:%02d,%s,%s,%s,%s,%s,%s,%s\n", data[0]%16, pick(data[0]>>4, "a", "b", "c", "store"), words[data[1]%16],
				pick(data[1]>>4, "", "1", "2", "3"), pick(data[2], "L", "L", "M", ""), pick(data[2]>>2, "", "3s"),
				pick(data[2]>>3, "x", "y"), pick(data[2]>>4, "", "", "", "a"))
		}
		auditStored(t, text, time.Duration(len(data))*time.Second)
	})
}
