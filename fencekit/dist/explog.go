package dist

import "fence/internal/explog"

// Exp returns e to the power x, within 2 units in the last place of the true value, and with the same bits on every
// architecture. Exp(+Inf) is +Inf, Exp(-Inf) is 0, and Exp(NaN) is NaN.
func Exp(x float64) float64 { return explog.Exp(x) }

// Log returns the natural logarithm of x, within 2 units in the last place of the true value, and with the same bits on
// every architecture. Log(0) is -Inf and Log(+Inf) is +Inf. It is NaN for a negative x and for NaN.
func Log(x float64) float64 { return explog.Log(x) }
