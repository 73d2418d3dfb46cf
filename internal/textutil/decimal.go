package textutil

import (
	"fmt"
	"strings"
)

// Decimal formats n/10^places exactly, without trailing zeros: Decimal(120, 2) is "1.2". n must not be negative.
func Decimal(n, places int) string {
	digits := fmt.Sprintf("%0*d", places+1, n)
	point := len(digits) - places
	return strings.TrimSuffix(digits[:point]+"."+strings.TrimRight(digits[point:], "0"), ".")
}
