package leasecmd_test

import (
	"encoding/xml"
	"html"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"fence/cmd/fence/internal/cli"
	. "fence/cmd/fence/internal/clitest"
	"fence/internal/testenv"
)

// The figures of the report are whole, carry what made them, and have their words beside them.
func TestFiguresOfAReport(t *testing.T) {
	testenv.Slow(t)
	written := ReportFiles(t)
	for _, name := range ReportFigures {
		for _, format := range []string{"png", "svg"} {
			content := written[filepath.Join("figures", name+"."+format)]
			if err := CheckPicture(format, content); err != nil || !strings.Contains(content, "fence report -o out") {
				t.Errorf("%s.%s: %v", name, format, err)
			}
		}
		if text := written[filepath.Join("figures", name+".txt")]; strings.Count(text, "\n\n") < 2 {
			t.Errorf("%s.txt: got\n%s", name, text)
		}
	}
}

var (
	imageTag = regexp.MustCompile(`<img src="([^"]*)" alt="([^"]*)" width="([0-9]+)" height="([0-9]+)">`)
	linked   = regexp.MustCompile(`(?:href|src)="([^"]*)"`)
	// embedded matches the script of the slider, its states, and the pictures that are within the page.
	embedded = regexp.MustCompile(`(?s)<script>.*?</script>| data-swap-states="[^"]*"|<source [^>]*"data:[^>]*>|` +
		`<img [^>]*alt="[^"]{40,}"[^>]* src="data:[^>]*>`)
	identity = regexp.MustCompile(` id="([^"]*)"`)
)

// findings says what is wrong with a page of HTML beside some files.
func findings(page string, there map[string]string) (out []string) {
	if strings.Count(page, "<script") > 1 {
		out = append(out, "has a script besides that of the slider")
	}
	page = embedded.ReplaceAllString(page, "")
	images := imageTag.FindAllStringSubmatch(page, -1)
	n := len(images)
	if n == 0 || n != strings.Count(page, "<img") || n != strings.Count(page, "<figcaption>") {
		out = append(out, "an image without a size, an alternative text or a caption")
	}
	for _, m := range images {
		if len(m[2]) < 40 || m[3] == "0" || m[4] == "0" {
			out = append(out, m[1]+": alternative text or size")
		}
	}
	for _, m := range linked.FindAllStringSubmatch(page, -1) {
		target, inside := strings.CutPrefix(m[1], "#")
		_, is := there[m[1]]
		switch {
		case m[1] == "data:,": // no icon
		case inside && !strings.Contains(page, ` id="`+target+`"`), !inside && !is:
			out = append(out, m[1]+": leads nowhere")
		}
	}
	var ids []string
	for _, m := range identity.FindAllStringSubmatch(page, -1) {
		if slices.Contains(ids, m[1]) {
			out = append(out, m[1]+": twice")
		}
		ids = append(ids, m[1])
	}
	for _, word := range []string{"<script", "http:", "https:", "//", "@import", "url("} {
		if strings.Contains(strings.TrimPrefix(page, "<!DOCTYPE html>"), word) {
			out = append(out, "has "+word)
		}
	}
	return append(out, unclosed(page)...)
}

// unclosed says which element of a page is not closed as XML closes it, but for those that HTML has empty.
func unclosed(page string) []string {
	d := xml.NewDecoder(strings.NewReader(empty.ReplaceAllString(page, "<$1/>")))
	d.Entity = xml.HTMLEntity
	for {
		if _, err := d.Token(); err == io.EOF {
			return nil
		} else if err != nil {
			return []string{err.Error()}
		}
	}
}

// empty are the elements that HTML has without an end.
var empty = regexp.MustCompile(`<((?:meta|link|img)\b[^>]*)>`)

func TestThePageOfAReport(t *testing.T) {
	testenv.Slow(t)
	written := ReportFiles(t)
	page := written["index.html"]
	for _, finding := range findings(page, written) {
		t.Error(finding)
	}
	for _, s := range sections() {
		if title := html.EscapeString(s.title); !strings.Contains(page, "<summary>"+title) {
			t.Errorf("%s: has no fold", s.title)
		}
	}
	for _, anchor := range []string{"summary", "one-race-twice", "the-claims"} { // released, so links may use them
		if !strings.Contains(page, ` id="`+anchor+`"`) {
			t.Errorf("#%s leads nowhere", anchor)
		}
	}
	if len(page) >= 1e6 {
		t.Errorf("the page has %d bytes, want less than 1 MB", len(page))
	}
	page = embedded.ReplaceAllString(page, "")
	md := written["report.md"]
	images := regexp.MustCompile(`(?m)^!\[.*\]\((figures/[^)]+\.svg)\)$`).FindAllStringSubmatch(md, -1)
	if len(images) != len(ReportFigures) || strings.Count(page, "<img") != len(ReportFigures) {
		t.Errorf("got %d images in Markdown and %d in HTML, want %d", len(images), strings.Count(page, "<img"),
			len(ReportFigures))
	}
	for i, m := range images {
		if m[1] != "figures/"+ReportFigures[i]+".svg" {
			t.Errorf("image %d: got %s, want %s", i, m[1], ReportFigures[i])
		}
	}
}

// Broken pages are found.
func TestFindingsOfAPage(t *testing.T) {
	testenv.Slow(t)
	written := ReportFiles(t)
	page := written["index.html"]
	image := imageTag.FindString(page)
	for what, broken := range map[string]string{
		"alternative text": strings.Replace(page, image, strings.Replace(image, ` alt="`, ` title="`, 1), 1),
		"gone":             strings.ReplaceAll(page, "figures/race.svg", "figures/rice.svg"),
		"anchor":           strings.Replace(page, ` id="method"`, ` href="#method"`, 1),
		"twice":            strings.Replace(page, ` id="method"`, ` id="claims"`, 1),
		"script":           strings.Replace(page, "</main>", "<script></script></main>", 1),
		"network":          strings.Replace(page, image, image+`<img src="//x.org/x.png" alt="" width="1" height="1">`, 1),
		"style":            strings.Replace(page, "</style>", "@import 'x.css'; </style>", 1),
		"nesting":          strings.Replace(page, "</figure>", "", 1),
		"cut":              page[:len(page)/2],
		"no figure":        "<!DOCTYPE html>\n<html></html>\n",
	} {
		if len(findings(broken, written)) == 0 {
			t.Errorf("%s: nothing is found", what)
		}
	}
}

// A report that cannot draw in its folder writes nothing.
func TestAReportWhoseFiguresHaveNoPlace(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	if err := os.MkdirAll("out/index.html", 0o777); err != nil {
		t.Fatal(err)
	}
	before := Files(t)
	r := Fence("report", "-o", "out")
	if r.Code != cli.ExitBadInput || !strings.Contains(r.Errors, "index.html\": is a directory") ||
		!maps.Equal(Files(t), before) {
		t.Errorf("got %d, %s and the files %v", r.Code, r.Errors, FileNames(t))
	}
}

func TestAReportDistinguishesFilesOfOneName(t *testing.T) {
	testenv.Slow(t)
	home := t.TempDir()
	t.Chdir(home)
	args := []string{"report", "-o", "ours"}
	for _, flag := range []string{"pause", "step"} {
		if err := os.Mkdir(flag, 0o777); err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(home, flag, "x.csv")
		WriteFile(t, path, "# recorded: 600s\ntook_ms\n4000\n9000\n")
		args = append(args, "--"+flag, "file("+path+")")
	}
	MustRun(t, args...)
	page := Files(t)["ours/report.md"]
	if err := ContainsAll(page, "| pause | file(pause/x.csv", "| step | file(step/x.csv"); err != nil {
		t.Error(err)
	}
}

// With parameters of the reader's the report is about those: no claims, no paragraphs about the published figures, and no picture of
// what no run shows.
func TestAReportOnYourLease(t *testing.T) {
	testenv.Slow(t)
	t.Chdir(t.TempDir())
	out := MustRun(t, "report", "-o", "ours", "--lease", "10s", "--sources", "pauses", "--clients", "1")
	page := Files(t)["ours/report.md"]
	if !strings.HasPrefix(page, "# Your lease\n") || strings.Contains(page, "essay") ||
		strings.Contains(out, "claims:") {
		t.Errorf("got\n%.3000s", page)
	}
	const assumed = "pauses in 29 % of its attempts. A pause lasts 1 s to 17 s. The work takes 390 ms to 2.85 s"
	if !strings.Contains(strings.ReplaceAll(page, "\n", " "), assumed) {
		t.Errorf("the page does not say what is assumed:\n%.2000s", page)
	}
	MustRun(t, "report", "-o", "rated", "--pause-rate", "0.1", "--sources", "pauses", "--clients", "1",
		"--early-release", "--pause", "uniform(1s,17s)")
	if page := Files(t)["rated/report.md"]; !strings.Contains(page, "| pause-rate | 0.1 |") ||
		strings.Contains(page, "| pause-p |") {
		t.Errorf("pause-p is assumed, though a rate replaces it:\n%.3000s", page)
	}
}
