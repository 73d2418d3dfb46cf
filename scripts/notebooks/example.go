package notebooks

import (
	"slices"
	"strings"
)

// Examples is the folder of a checkout from which the program fence takes the notebooks that it gives to its users.
const Examples = "cmd/fence/internal/lab/examples"

// AsExample returns a notebook as fence lab writes it: without outputs, and with the data and the manual in its own folder.
func (n *Notebook) AsExample() *Notebook {
	nearer := strings.NewReplacer("../data/", "data/", "../docs/", "docs/")
	example := *n
	example.Cells = slices.Clone(n.Cells)
	for i := range example.Cells {
		c := &example.Cells[i]
		c.Source, c.Count, c.Outputs = nearer.Replace(c.Source), 0, nil
	}
	return &example
}
