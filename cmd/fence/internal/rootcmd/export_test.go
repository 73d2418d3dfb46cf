package rootcmd

// These names are for the tests that run whole commands.
var (
	FlagName     = flagName
	VisibleFlags = visibleFlags
)
