package player

import (
	"cmp"
	_ "embed" // the page's script
	"encoding/base64"
	"fmt"
	"io"
	"strings"

	"fence/fencekit/steps"
	"fence/internal/sliceutil"
	"fence/plots"
)

//go:embed steps.js
var stepsScript string

// stepsStyle shows the picture of the step that is chosen. Radio buttons choose it, so the page also works without
// its script. Later steps and the outcome are hidden, so that a class can predict them. The buttons of later steps are
// only made invisible, because the arrow keys skip a button that is not displayed.
const stepsStyle = `body{font:16px/1.4 system-ui,sans-serif;margin:0 auto;padding:0 1em 2em;max-width:64em;color:#111;background:#fff}
h1{font-size:1.3em}
form{display:flex;flex-wrap:wrap;align-items:baseline}
form>label{width:calc(100% - 2em)}
figure{display:none;order:-1;width:100%;margin:0 0 .5em;position:sticky;top:0;background:#fff;border-bottom:1px solid #ccc}
img{display:block;width:100%;max-height:65vh}
input{width:1em;margin:0 .6em 0 0;font:inherit;scroll-margin-top:80vh}
input:checked+label{font-weight:bold}
input:checked+label+figure{display:block}
input:checked+label~label{display:none}
input:checked~input{position:absolute;opacity:0;pointer-events:none}
main:has(input:checked~input) .after,main:not(:has(input:checked~input)) .before{display:none}
label[for]{cursor:pointer}
figcaption{display:flex;gap:.7em;align-items:baseline;padding:.4em 0;min-height:2.9em}
figcaption label{border:1px solid #777;border-radius:.3em;padding:.3em .8em;white-space:nowrap;user-select:none}
figcaption label:not([for]){color:#888;border-color:#ccc}
.tall figure{position:static}
.tall img{max-height:none}
.tall figcaption{align-items:center;position:sticky;bottom:0;background:#fff}
footer{color:#444;font-size:.9em}`

// Steps returns a page that goes through a diagram step by step. Until the last step it shows the diagram's question
// and hides the steps to come; then it shows the title and, below the steps, the notes.
func Steps(d *steps.Diagram, notes ...string) (*Page, error) {
	figures, err := plots.StepByStep(d)
	if err != nil {
		return nil, err
	}
	whole := func() (*plots.Figure, error) { return plots.Steps(d) }
	return &Page{heading: d.Title, notes: notes, picture: whole, steps: d, frames: figures}, nil
}

func (p *Page) writeSteps(w io.Writer) error {
	width, height, err := p.frames[0].Size()
	if err != nil {
		return err
	}
	class := ""
	if height > 0.8*width { // it would be too small to read if it had to fit the window
		class = " class=tall"
	}
	var b strings.Builder
	fmt.Fprintf(&b, `<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content="width=device-width,initial-scale=1">
<meta http-equiv=Content-Security-Policy content="default-src 'none'; img-src data:; style-src '%s';
 script-src '%[6]s'; base-uri 'none'; form-action 'none'">
<title>%[2]s</title><style>%[3]s</style>
<body><main><h1><span class=before>%[2]s</span><span class=after>%[5]s</span></h1><form aria-label=Steps%[4]s>
`, digest(stepsStyle), escaped(cmp.Or(p.steps.Question, p.heading)), stepsStyle, class, escaped(p.heading),
		digest(stepsScript))
	first := 0
	if p.steps.Question == p.heading && p.heading != "" { // an exercise has only given steps, and nothing to predict
		first = len(p.frames) - 1
	}
	for i, f := range p.frames {
		frame := *f
		frame.Title, frame.Alt = "", ""
		svg, err := frame.Bytes("svg")
		if err != nil {
			return err
		}
		sentence, chosen := cmp.Or(p.steps.Outcome, "The whole run."), ""
		if i < len(p.steps.Steps) {
			sentence = fmt.Sprintf("%d. %s: %s", i+1, p.steps.Who(i), p.steps.Sentence(i))
		}
		if i == first {
			chosen = " checked"
		}
		fmt.Fprintf(&b, `<input type=radio name=step id=s%d%s><label for=s%[1]d>%[3]s</label><figure>
<img alt="The lanes up to this step" src="data:image/svg+xml;base64,%s">
<figcaption>%s%s<span>%[3]s</span></figcaption></figure>
`, i, chosen, escapedLines(sentence), base64.StdEncoding.EncodeToString(svg),
			p.button(i-1, "◂ Back"), p.button(i+1, "Next ▸"))
	}
	b.WriteString("</form><footer>\n")
	if p.steps.Given != "" {
		fmt.Fprintf(&b, "<p class=before>%s</p>\n", escapedLines(p.steps.Given))
	}
	for _, note := range p.notes {
		fmt.Fprintf(&b, "<p class=after>%s</p>\n", escapedLines(note))
	}
	if p.Command != "" {
		fmt.Fprintf(&b, "<p><code>%s</code></p>\n", escaped(p.Command))
	}
	_, err = io.WriteString(w, b.String()+"</footer></main><script>"+stepsScript+"</script></html>\n")
	return err
}

// escapedLines is like escaped, but keeps line breaks.
func escapedLines(text string) string {
	return strings.Join(sliceutil.Map(strings.Split(text, "\n"), escaped), "<br>")
}

// button chooses a frame, if there is one of that number.
func (p *Page) button(frame int, text string) string {
	if frame < 0 || frame >= len(p.frames) {
		return "<label>" + text + "</label>"
	}
	return fmt.Sprintf("<label for=s%d>%s</label>", frame, text)
}
