package nb

import (
	"maps"

	"fence/internal/notebook/cellserver"
)

// JupyterLab sanitises an exported page by default. That turns scripts, styles and pictures within HTML into text, and
// keeps only the classes of elements. An output's HTML also takes precedence over its PNG. So a slider or a player is
// sent as two outputs: its HTML in a hidden element, and then its still picture. A style sheet in the HTML swaps the
// two wherever it takes effect.

// hiddenClasses hide an element in JupyterLab and in the pages that nbconvert writes.
const hiddenClasses = "lm-Widget lm-mod-hidden"

const (
	liveStart = `<div class="fence-live ` + hiddenClasses + `" hidden>`
	liveEnd   = `<style>div.fence-live.lm-Widget.lm-mod-hidden { display: contents !important }
.jp-OutputArea-child:has(.fence-live) + .jp-OutputArea-child:has(.jp-RenderedImage),
.output_area:has(.fence-live) + .output_area:has(.output_png) { display: none }</style></div>`
)

// needsTwoOutputs reports whether a bundle has HTML and a still picture. The front ends that get widgets have other
// elements around their outputs, so they get both in one.
func (b bundle) needsTwoOutputs() bool {
	return b.data[htmlText] != nil && b.data[pngImage] != nil && !cellserver.WantsWidgets()
}

func (b bundle) split() (live, still bundle) {
	live.data = map[string]any{htmlText: liveStart + b.data[htmlText].(string) + liveEnd}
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
