package nb

import (
	"encoding/json"
	"fmt"
	"slices"

	"fence/internal/notebook/cellserver"
	"fence/internal/sliceutil"
)

// withWidgets returns an output that the kernel turns into Jupyter's standard widgets, followed by the first drawing.
// That drawing consists of ordinary outputs, because a saved widget shows nothing without its kernel.
func (t *tweak) withWidgets(first []any, drawn []bundle) []bundle {
	drawn = slices.Insert(drawn, 0, smallPrint(initialValues(t.controls).label()))
	program, err := cellserver.Offer(answerStep)
	if err != nil {
		return append(drawn, textBundle("There are no controls: "+err.Error()))
	}
	panel := cellserver.Panel{Program: program, Tweak: uint(len(tweaks)), Formats: exportFormats,
		Controls: sliceutil.Map(t.controls, Control.forPanel), HasFigures: figuresOf(first) != nil,
		Class: fmt.Sprintf("fence-%s-%d", program, len(tweaks))}
	tweaks = append(tweaks, t)
	offer := smallPrint("For controls, run this cell in JupyterLab, in VS Code, or in Voilà with jupyterlab_widgets.")
	offer.data[cellserver.PanelType] = string(Must(json.Marshal(panel)))
	outputs := []bundle{offer}
	for _, b := range drawn {
		b.data[htmlText] = fmt.Sprintf("<div class=%q>%s</div>", panel.Class, b.html())
		outputs = append(outputs, b)
	}
	return outputs
}

func (c Control) forPanel() cellserver.Control {
	label := c.name
	if c.kind == duration {
		label += " (s)"
	}
	return cellserver.Control{Label: label, Initial: c.initial, Options: c.options, Min: c.lo, Max: c.hi, Step: c.step}
}
