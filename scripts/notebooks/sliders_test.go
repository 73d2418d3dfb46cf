//go:build browser

package notebooks

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// withSliders are cells whose sliders need no kernel.
var withSliders = []string{`%%
t := study.Sweep("lease=3s,5s,10s", "margin=0s..2s/500ms", "work=uniform(390ms,2850ms)", "trials=50")
nb.Show(t.Plot("margin", "abort_pct").By("posture").Slider("lease"))`, `%%
e := fencekit.New()
e.Trials = 5000
picker.Margin(e)`}

// TestBrowserSliders follows a notebook from a live kernel to a stored file, a stranger's copy and an export.
func TestBrowserSliders(t *testing.T) {
	t.Parallel()
	for _, f := range []front{lab, classic} {
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			f.transport = "tcp" // Jupyter's default, on which the kernel checks its peers
			s := newServer(t, f, "/")
			s.put(t, "sliders", withSliders...)
			p := s.open(t, "sliders")
			p.runAll()
			p.exportsAfterReload()

			stored := p.stored()
			p.await(`shutDown()`)
			p.load()
			p.until(`ready()`) // a new kernel, which has run no cell
			for cell, want := range []string{"lease 5s", "margin 50ms"} {
				p.await(`show(%d)`, cell)
				p.pressesArrow(cell, want)
			}
			p.photograph("sliders-stored")

			stored.Cells[0].Source += " // edited elsewhere, so the signature does not match"
			if err := stored.Write(filepath.Join(s.dir, "untrusted.ipynb")); err != nil {
				t.Fatal(err)
			}
			s.open(t, "untrusted").showsFirstState()
			p.do(`window.onbeforeunload = null`)
			p.await(`shutDown()`)
			nbconvert := filepath.Join(filepath.Dir(f.path(t)), "jupyter-nbconvert")
			p.worksAfterExport(nbconvert, filepath.Join(s.dir, "untrusted.ipynb"))
			if f.name == lab.name {
				p.isStillAfterSanitising(nbconvert, filepath.Join(s.dir, "untrusted.ipynb"))
				hasOneFigureAsText(t, nbconvert, stored, s.dir)
			}
		})
	}
}

// exportsAfterReload moves the live slider of picker.Margin, reloads the page and presses Export.
func (p *page) exportsAfterReload() {
	const drawn = `pictures(1)[0]?.alt.includes("margin 800ms") && !area(1).querySelector(".swap").checkVisibility()`
	p.await(`show(1)`)
	p.until(`slider(1)`)
	p.do(`move(1, 0.8)`)
	p.until(drawn)
	p.stored()
	p.load()
	p.await(`show(1)`)
	p.until(drawn + ` && slider(1).value === "0.8"`)
	if format := ask[string](p, `area(1).querySelector("[data-format]").value`); format != "png" {
		p.Errorf("Export starts at %q, want png", format)
	}
	p.do(`area(1).querySelector("[data-format]").value = "svg", press(1, "export")`)
	p.says(second, "Wrote figures/")
	p.photograph("sliders-exported")
	files, _ := filepath.Glob(filepath.Join(p.dir, "figures", "*margin-800ms.svg"))
	if len(files) != 1 {
		p.Fatalf("Export wrote %v", files)
	}
	if svg, _ := os.ReadFile(files[0]); !strings.Contains(string(svg), `key="Controls">margin=800ms<`) {
		p.Errorf("the file does not record the controls:\n%.2000s", svg)
	}
}

// pressesArrow moves the embedded slider of a cell by one step, and waits for the picture.
func (p *page) pressesArrow(cell int, want string) {
	p.Helper()
	p.until(`area(%d).querySelector(".swap input")?.checkVisibility()`, cell)
	p.until(stills+` === 0`, cell)
	p.do(`area(%d).querySelector(".swap input").focus()`, cell)
	if err := chromedp.Do(p.ctx, chromedp.KeyEvent(kb.ArrowUp)); err != nil { // Jupyter would go to the cell above
		p.Fatal(err)
	}
	p.until(`area(%d).querySelector(".swap svg").ariaLabel.includes(%q)`, cell, want)
	if !ask[bool](p, `document.activeElement.matches(".swap input")`) {
		p.Errorf("cell %d: the slider has lost the focus", cell)
	}
}

func (p *page) showsFirstState() {
	p.until(`pictures(0)[0]?.naturalWidth > 0`)
	p.photograph("sliders-untrusted")
	if said := ask[string](p, `said(0)`); len(said) > 120 || ask[bool](p, `!!area(0).querySelector("input")`) {
		p.Errorf("an untrusted output shows more than its first state: %.300q", said)
	}
}

// openExport converts a notebook as scripts/site.sh does, and opens the result as a file.
func (p *page) openExport(nbconvert, notebook string, flags ...string) {
	convert := exec.Command(nbconvert, append(flags, "--to", "html", "--embed-images", "--HTMLExporter.mathjax_url=",
		"--HTMLExporter.require_js_url=", "--HTMLExporter.mermaid_js_url=", notebook)...)
	if said, err := convert.CombinedOutput(); err != nil {
		p.Fatalf("%v\n%s", err, said)
	}
	file := "file://" + strings.TrimSuffix(notebook, ".ipynb") + ".html"
	if err := chromedp.Do(p.ctx, chromedp.Navigate(file)); err != nil {
		p.Fatal(err)
	}
	p.do(`area = i => document.querySelectorAll(".jp-CodeCell")[i]`)
}

// stills counts the still pictures that a cell shows.
const stills = `[...area(%d).querySelectorAll(".jp-RenderedImage img, .output_png img")]
	.filter(i => i.checkVisibility()).length`

func (p *page) worksAfterExport(nbconvert, notebook string) {
	p.openExport(nbconvert, notebook)
	p.pressesArrow(first, "lease 5s")
	p.pressesArrow(second, "margin 50ms")
	p.photograph("sliders-nbconvert")
}

// isStillAfterSanitising exports as JupyterLab does by default, which turns scripts into text.
func (p *page) isStillAfterSanitising(nbconvert, notebook string) {
	p.openExport(nbconvert, notebook, "--sanitize-html")
	p.photograph("sliders-sanitised")
	for cell := range withSliders {
		p.until(stills+` === 1`, cell)
		text := ask[string](p, fmt.Sprintf(`area(%d).querySelector(".jp-OutputArea").innerText`, cell))
		if len(text) > 200 {
			p.Errorf("cell %d shows %d bytes of text: %.300q", cell, len(text), text)
		}
	}
}

// hasOneFigureAsText exports the cell with a sweep's slider as Markdown and as LaTeX.
func hasOneFigureAsText(t *testing.T, nbconvert string, n *Notebook, dir string) {
	n.Cells = n.Cells[:1]
	if err := n.Write(filepath.Join(dir, "sweep.ipynb")); err != nil {
		t.Fatal(err)
	}
	for format, extension := range map[string]string{"markdown": "md", "latex": "tex"} {
		said, err := exec.Command(nbconvert, "--to", format, filepath.Join(dir, "sweep.ipynb")).CombinedOutput()
		text, _ := os.ReadFile(filepath.Join(dir, "sweep."+extension))
		if err != nil || strings.Contains(string(said), "Warning") || strings.Count(string(text), ".png") != 1 ||
			strings.Contains(string(text), "<script") {
			t.Errorf("%s: %v\n%s\n%.2000s", format, err, said, text)
		}
	}
}
