package study

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/frame"
)

func stringsOfRows(t Table, column string) (cells []string) {
	for _, r := range t.Rows() {
		cells = append(cells, r.String(column))
	}
	return cells
}

// Each column is in rising order. Where, Join, Sort, Min and Max must agree on that, and on which cells are equal.
func TestMethodsAgreeOnCells(t *testing.T) {
	for name, cells := range map[string][]string{
		"token":    {"1700000000000", "1700000000001", "1700000000002"},
		"lease_id": {"7587869431207425536", "7587869431207425537", "7587869431207425538"},
		"x":        {"5", "7", "+Inf"},
		"seconds":  {"1700000000.001", "1700000000.002", "1700000000.003"},
		"version":  {"1.2.3", "1.9.12", "1.10.2"},
		"kernel":   {"5.4.0", "5.10.1003", "5.15.0"},
		"etcd":     {"3.4.27", "3.5.9", "3.5.10"},
		"day":      {"03/04/2026", "13/04/2026", "02/05/2026"},
		"dotted":   {"24.12.2025", "03.01.2026", "01.02.2026"},
		"at":       {"2026-03-01T12:00:00+02:00", "2026-03-01T11:00:00Z", "2026-03-01T07:00:00-05:00"},
		"until":    {"1600-01-01", "2026-01-01", "9999-12-31"},
	} {
		table := readText(t, name+",n\n"+cells[2]+",2\n"+cells[0]+",0\n"+cells[1]+",1\n")
		check := func(method string, got Table, want ...string) {
			if n := stringsOfRows(got, "n"); !slices.Equal(n, want) {
				t.Errorf("%s: %s gives the rows %v, want %v", name, method, n, want)
			}
		}
		check("Sort", table.Sort(name), "0", "1", "2")
		check("Where", table.Where(name, cells[1]), "1")
		check("Where", table.Where(name, cells[2]), "2")
		check("Where >=", table.Where(name, ">="+cells[1]), "2", "1")
		check("Where <", table.Where(name, "<"+cells[1]), "0")
		check("Join", table.Join(table.Where("n", 1).Select(name), name), "1")
		ends := table.GroupBy().Summarise(frame.Min(name).As("least"), frame.Max(name).As("most"))
		got := slices.Concat(stringsOfRows(ends, "least"), stringsOfRows(ends, "most"))
		if got[0] != cells[0] || got[1] != cells[2] {
			t.Errorf("%s: Min and Max give %v", name, got)
		}
	}
}

func TestTimesMatchByTheirMeaning(t *testing.T) {
	dayFirst := readText(t, "day,a\n03/04/2026,1\n25/04/2026,2\n")
	monthFirst := readText(t, "day,b\n03/04/2026,3\n04/03/2026,4\n04/25/2026,5\n")
	if got := stringsOfRows(dayFirst.Join(monthFirst, "day"), "b"); !slices.Equal(got, []string{"4", "5"}) {
		t.Errorf("the days match %v", got)
	}
	short, long := readText(t, "at,a\n2026-03-01T12:00:00Z,1\n"), readText(t, "at,b\n2026-03-01T13:00:00.000+01:00,2\n")
	if short.Join(long, "at").Len() != 1 || long.Where("at", "2026-03-01T12:00:00Z").Len() != 1 {
		t.Error("equal instants do not match")
	}
	unix := readText(t, "start_time,n\n1772323200000,1\n1772496000000,2\n").Where("start_time", ">2026-03-02")
	if got := unix.Rows()[0].Time("start_time"); unix.Len() != 1 || got.Format(time.DateOnly) != "2026-03-03" {
		t.Errorf("got %d rows from %v", unix.Len(), got)
	}
}

func TestLargeWholeNumbersStayExact(t *testing.T) {
	r := readText(t, "start_ns,end_ns\n1772323200000000010,1772323200000000260\n").Rows()[0]
	if got := r.Duration("end") - r.Duration("start"); got != 250 {
		t.Errorf("got %v", got)
	}
	leases := readText(t, "x,y,id\n1,1,7587869431207425536\n2,2,7587869431207425537\n")
	checkDrawn(t, leases.Plot("x", "y").By("id"), "id 7587869431207425536", "id 7587869431207425537")
}

func TestVersionsStayVersionsInAnyRows(t *testing.T) {
	table := readText(t, "kernel,n\n5.4.0,0\n5.10.2003,1\n4.11.2004,2\n").Where("n", ">0")
	if got := stringsOfRows(table.Sort("kernel"), "n"); !slices.Equal(got, []string{"2", "1"}) {
		t.Errorf("got the rows %v", got)
	}
}
