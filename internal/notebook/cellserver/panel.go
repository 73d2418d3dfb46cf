package cellserver

import (
	"os"
	"path/filepath"
)

// PanelType is the MIME type of a [Panel] in JSON. The kernel replaces it by widgets, so no front end sees it.
const PanelType = "application/x-fence-panel"

// WidgetsFile exists beside the kernel's socket while a cell runs whose front end needs Jupyter's standard widgets.
const WidgetsFile = "widgets"

// WantsWidgets reports whether the running cell should show its controls as a [Panel].
func WantsWidgets() bool {
	socket := os.Getenv(KernelEnv)
	_, err := os.Stat(filepath.Join(filepath.Dir(socket), WidgetsFile))
	return socket != "" && err == nil
}

// Panel describes the controls of one call of nb.Tweak.
type Panel struct {
	Program    string
	Tweak      uint
	Controls   []Control
	Formats    []string // for Export
	HasFigures bool     // in the first drawing
	Class      string   // the CSS class of the first drawing's outputs
}

// Control is a menu if it has options, a slider if it has a step, and otherwise a check box.
type Control struct {
	Label, Initial string
	Options        []string
	Min, Max, Step float64
}

// Step is a request for a drawing, from the script of nb.Tweak or from the kernel's widgets.
type Step struct {
	Tweak    uint     `json:"tweak"`
	Values   []string `json:"values"`
	Resting  bool     `json:"resting"`  // no control moves, so pictures are sharp
	Export   string   `json:"export"`   // a format: the figures are written to files, and the answer names them
	Labelled bool     `json:"labelled"` // the drawing starts with a line that names the values
}
