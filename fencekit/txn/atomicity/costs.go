package atomicity

import (
	"errors"
	"fmt"
	"os"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
)

// inTemp runs something on a new store in a temporary folder. The disk counts from after the opening.
func inTemp(m Method, items []string, run func(s *Store, d *disk) error) error {
	dir, err := os.MkdirTemp("", "fence-atomicity-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	d := &disk{}
	s, err := open(dir, m, items, d.at(""))
	if err != nil {
		return err
	}
	defer s.Close()
	*d = disk{files: d.files}
	return run(s, d)
}

// cost counts the writes of some transactions during their work, at commit and at abort.
type cost struct {
	method                       Method
	aborts                       int
	work, commit, abort, flushes int
}

const transactions = 100

// Costs counts the bytes and flushes of 100 transactions that each write some of so many items, against the share that aborts.
func Costs(items, writes int) (frame.Frame, error) {
	if writes < 1 || writes > 100 {
		return frame.Frame{}, pkg.Errorf("writes = %d: must be from 1 to 100", writes)
	}
	if items < writes || items > 1000 {
		return frame.Frame{}, pkg.Errorf("items = %d: must be from %d to 1000, "+
			"because each write of a transaction needs its own item", items, writes)
	}
	names := sliceutil.Map(sliceutil.UpTo(items), func(i int) string { return fmt.Sprint("x", i) })
	var rows []cost
	for _, m := range []Method{Workspace, Log} {
		for aborts := 0; aborts <= transactions; aborts += transactions / 4 {
			c := cost{method: m, aborts: aborts}
			if err := inTemp(m, names, func(s *Store, d *disk) error { return c.count(s, d, writes) }); err != nil {
				return frame.Frame{}, err
			}
			rows = append(rows, c)
		}
	}
	mean := func(name string, of func(cost) int) frame.Column {
		return frame.ColumnOf(name, rows, func(c cost) float64 { return float64(of(c)) / transactions })
	}
	f, err := frame.New(frame.ColumnOf("method", rows, func(c cost) string { return string(c.method) }),
		mean("aborts_pct", func(c cost) int { return 100 * c.aborts }), mean("bytes", func(c cost) int { return c.work + c.commit + c.abort }),
		mean("commit_bytes", func(c cost) int { return c.commit }), mean("abort_bytes", func(c cost) int { return c.abort }),
		mean("flushes", func(c cost) int { return c.flushes }))
	return f.WithCaption(fmt.Sprintf("The table shows the mean disk writes of a transaction that changes %d "+
		"of %d items", writes, items)), err
}

// count runs the transactions, with the aborts spread evenly among them.
func (c *cost) count(s *Store, d *disk, writes int) (err error) {
	charge := func(to *int, failed error) { *to, d.bytes, err = *to+d.bytes, 0, errors.Join(err, failed) }
	for t := 0; t < transactions && err == nil; t++ {
		s.Begin()
		for k := range writes {
			charge(&c.work, s.Set(s.items[(t*writes+k)%len(s.items)], int64(t)))
		}
		if t*c.aborts%transactions < c.aborts {
			charge(&c.abort, s.Abort())
		} else {
			charge(&c.commit, s.Commit())
		}
	}
	c.flushes = d.flushes
	return err
}
