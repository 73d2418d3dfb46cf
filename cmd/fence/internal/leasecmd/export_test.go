package leasecmd

// These names are for the tests that run whole commands.
var (
	FiguresOf = figuresOf
	GridForms = gridForms
)
