package protocolcmd

// These names are for the tests that run whole commands.
var (
	KnobFlag = knobFlag
)
