package frame

import "fence/internal/colname"

// renamed returns the columns under new names. Roles that refer to any of them by name follow, so an estimate keeps its
// limits, and a difference its baseline.
func renamed(cols []Column, newName func(old string) string) []Column {
	find := finder(cols, 3*len(cols))
	return mapped(cols, func(c Column) Column {
		low, high := colname.Limits(c.Name, c.role.Low, c.role.High)
		c.Name = newName(c.Name)
		if find(c.role.BaselineColumn) >= 0 {
			c.role.BaselineColumn = newName(c.role.BaselineColumn)
		}
		c.role.Low, c.role.High = "", ""
		if find(low) < 0 || find(high) < 0 {
			return c
		}
		if low, high = newName(low), newName(high); low != c.Name+"_low" || high != c.Name+"_high" {
			c.role.Low, c.role.High = low, high
		}
		return c
	})
}
