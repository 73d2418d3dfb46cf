package runinput

// These names are for the tests that run whole commands.
var (
	AlgorithmsNamed = algorithmsNamed
)
