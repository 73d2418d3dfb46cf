package nb

import (
	"maps"
	"strings"

	"fence/internal/display"
	"fence/internal/notebook/cellserver"
)

// An output's HTML takes precedence over its PNG, even in Markdown and in JupyterLab's sanitised export, where it
// cannot work. So a slider or a player is sent as two outputs: a script that inserts its HTML, and then its still
// picture. Wherever the script runs, its style sheet hides the picture. Everywhere else its output is empty.

const hideStill = `<style>.jp-OutputArea-child:has(.fence-live) + .jp-OutputArea-child:has(.jp-RenderedImage),
.output_area:has(.fence-live) + .output_area:has(.output_png) { display: none }</style>`

// inTemplate escapes text for a template literal of JavaScript that may be inside a script element.
var inTemplate = strings.NewReplacer(`\`, `\\`, "`", "\\`", "${", `\${`, "</", `<\/`, "<!", `<\!`)

// needsTwoOutputs reports whether a bundle has HTML and a still picture. The front ends that get widgets have other
// elements around their outputs, so they get both in one.
func (b bundle) needsTwoOutputs() bool {
	return b.data[htmlText] != nil && b.data[pngImage] != nil && !cellserver.WantsWidgets()
}

func (b bundle) split() (live, still bundle) {
	page := `<div class="fence-live ` + display.NoMathJax + `">` + b.data[htmlText].(string) + hideStill + "</div>"
	// Jupyter defines element, which is a list in the classic Notebook, and wrong in the pages of nbconvert 6.
	const insert = "(document.currentScript?.parentElement ?? element[0] ?? element)" +
		".append(document.createRange().createContextualFragment(`"
	live.data = map[string]any{plainText: "", javaScript: insert + inTemplate.Replace(page) + "`));"}
	b.data = maps.Clone(b.data)
	delete(b.data, htmlText)
	return live, b
}

// countOutputs returns the number of outputs that the kernel gets for some bundles.
func countOutputs(bundles []bundle) int {
	count := len(bundles)
	for _, b := range bundles {
		if b.needsTwoOutputs() {
			count++
		}
	}
	return count
}
