package notebooks

import (
	"slices"
	"strings"
)

// Examples is the folder of a checkout from which the program fence takes the notebooks that it gives to its users.
const Examples = "cmd/fence/internal/lab/examples"

// runAllHint follows the title of an example, whose text refers to outputs that it does not have yet.
const runAllHint = "> The figures and tables appear once all cells have run. In an editor, choose **Run All**."

// AsExample returns a notebook as fence lab writes it: without outputs, and with the data and the manual in its own folder.
func (n *Notebook) AsExample() *Notebook {
	nearer := strings.NewReplacer("../data/", "data/", "../docs/", "docs/")
	example := *n
	example.Cells = slices.Clone(n.Cells)
	for i := range example.Cells {
		c := &example.Cells[i]
		c.Source, c.Count, c.Outputs = nearer.Replace(c.Source), 0, nil
	}
	if slices.ContainsFunc(example.Cells, isCode) && example.Cells[0].Type == "markdown" {
		title, rest, _ := strings.Cut(example.Cells[0].Source, "\n\n")
		example.Cells[0].Source = title + "\n\n" + runAllHint + "\n\n" + rest
	}
	return &example
}

func isCode(c Cell) bool { return c.Type == "code" }
