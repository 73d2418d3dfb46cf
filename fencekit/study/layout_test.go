package study

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/locks"
	"fence/fencekit/nb"
	"fence/internal/display"
	"fence/internal/sliceutil"
)

// quietLeaders returns a sweep with takeovers, in which two leaders never overlap.
func quietLeaders() Table {
	return SweepFamily(&locks.Family, "algorithm=etcd", "lease=15s,30s", "lead=10m", "runs=4", "write-every=0s",
		"crash-every=exp(5m)")
}

func TestEveryResultHasALabel(t *testing.T) {
	for _, table := range []Table{
		Sweep("pause-p=0.1,0.2", "pause=uniform(1s,17s)", "wire=1s,2s", "trials=2"), Sweep("rows=trials", "trials=2"),
		Sweep("sampling=rare", "postures=check", "trials=200"), quietLeaders(),
	} {
		path := filepath.Join(t.TempDir(), "t.csv")
		table.Save(path)
		read, decoded := Read(path), throughGob(t, table)
		for _, c := range table.columns() {
			isWord := slices.Contains([]string{"posture", "algorithm", "seed"}, c.Name)
			if c.Label() == "" && c.Role().Kind != "" && !isWord {
				t.Errorf("%s has no label", c.Name)
			}
			if read.column(c.Name).Label() != c.Label() || decoded.column(c.Name).Label() != c.Label() {
				t.Errorf("%s loses its label when it is stored", c.Name)
			}
		}
	}
	if label := readText(t, "sent\n1\n").column("sent").Label(); label != "" {
		t.Errorf("a user's column has the label %q", label)
	}
}

func TestAllFormatsShareOneLayout(t *testing.T) {
	table := quietLeaders().Select("takeover", "overlap_s_per_hour").Relabel("algorithm", "etcd", "<b>&")
	for _, format := range []string{"txt", "md", "html", "tex"} {
		text := strings.ReplaceAll(string(nb.Must(table.Bytes(format))), "&nbsp;", " ")
		wantAll(t, format, text, "15 s", "takeover", "none seen", "4 runs with")
		if !strings.Contains(text, "processes 3") && !strings.Contains(text, "3 processes") {
			t.Errorf("%s lacks the constant parameter:\n%s", format, text)
		}
		if format != "txt" && strings.Contains(text, "<b>&") {
			t.Errorf("%s does not escape the user's text:\n%s", format, text)
		}
	}
	wantAll(t, "html", string(nb.Must(table.Bytes("html"))), `title="takeover_s: `, "downtime=1m")
}

func TestSelectedColumnsAreNeverHidden(t *testing.T) {
	table := small()
	names := sliceutil.Where(table.f.Columns(), func(name string) bool { return !table.column(name).Role().Limit })
	table = table.Select(names...)
	if got := table.layout(true).Names; !slices.Equal(got, names) {
		t.Errorf("got the columns %v, want %v", got, names)
	}
	for line := range strings.SplitSeq(table.String(), "\n") {
		if display.Width(line) > 80 {
			t.Errorf("too wide: %s", line)
		}
	}
}

func TestAColumnIsConstantOnlyIfTheOmittedRowsAgree(t *testing.T) {
	rows := strings.Repeat("a,1\n", 40)
	table := readText(t, "site,x\n"+rows+"b,2\n"+rows, "site")
	if text := table.String(); strings.Contains(text, "In all rows") {
		t.Errorf("got\n%s", text)
	}
}

func TestACaptionNamesAFilterOnce(t *testing.T) {
	table := readText(t, "site,x\nrome,1\nrome,2\noslo,3\n", "site").Where("site", "rome")
	if caption := table.layout(true).Caption; strings.Count(caption, "rome") != 1 {
		t.Errorf("got %q", caption)
	}
}

func TestAShortCaptionKeepsTheFiltersThatTheRowsDoNotShow(t *testing.T) {
	means := small().Where("posture", "check").GroupBy("lease").Mean("abort_pct")
	wantAll(t, "caption", means.layout(true).Caption, "with an expiry check", "all values of margin")
}

func TestANameWithAUnitConverts(t *testing.T) {
	table := quietLeaders()
	seconds, high := floats(table, "takeover_s")[0], floats(table, "takeover_s_high")[0]
	ratio := table.Derive("r", func(r Record) float64 { return r.Float("takeover_ms") / r.Float("lease_ms") })
	both := table.XYs("lease_ms", "lease_s")[0]
	for i, c := range [][2]float64{
		{floats(ratio, "r")[0], seconds / 15}, {floats(ratio, "r_high")[0], high / 15}, {both.X, 15000}, {both.Y, 15},
		{floats(table.Where("lease_s", 15).Select("takeover_ms"), "takeover_ms_high")[0], 1000 * high},
	} {
		if !(math.Abs(c[0]/c[1]-1) < 1e-12) {
			t.Errorf("case %d: got %v, want %v", i, c[0], c[1])
		}
	}
	refuses(t, "takeover_s", func() { table.XYs("lease_s", "takeover") })
}
