package userparams

// Presets makes the algorithms of a family treat the user's settings as their real systems do. Knobs are returned by
// key, such as lease or P2.lease. All functions must be set.
type Presets[Algorithm, Setting any] struct {
	// Require returns an error if the user's setting lacks a knob that must not have a default.
	Require func(a *Algorithm, given Setting) error
	// Correct returns the values that replace those of a settled setting. It returns none for a corrected one.
	Correct func(settled Setting) map[string]string
	// Derive returns values for knobs that the user has not given, and that follow from the corrected ones.
	Derive func(a *Algorithm, given, settled Setting) map[string]string
	// Refuse returns an error if the system would not start with a settled setting. Only sweeps call it.
	Refuse func(settled Setting) error
}
