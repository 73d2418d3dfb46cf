package logcmd

// These names are for the tests that run whole commands.
var (
	MostPictured = mostPictured
)
