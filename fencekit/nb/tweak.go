package nb

// Tweak shows controls and below them what draw returns for their values. It is [Interact] for a cell that needs no values
// afterwards.
func Tweak(draw func(Values) []any, controls ...Control) { Interact(draw, controls...) }
