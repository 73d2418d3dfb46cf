package atomicity

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

const (
	textbookProgram = "x = x + 1; y = y + 2; x = y * y"
	nestedProgram   = `begin; x = 1; begin; y = 2; commit; abort
		begin; x = 3; begin; y = 4; abort; commit`
)

// Crashes is [Program.Crashes] for the textbook's program x = x + 1; y = y + 2; x = y * y.
func Crashes(m Method, commits bool) (frame.Frame, error) {
	p := frame.Must(ReadProgram(strings.NewReader(textbookProgram), "the textbook's program"))
	f, err := p.Crashes(m, commits)
	return f.WithCaption(fmt.Sprintf("The method is %s. The program %q is crashed at each step in turn.",
		m, textbookProgram)), err
}

// Nested runs two transactions on real files, each with a child. The first aborts after its child has committed, and
// the second commits after its child has aborted. The table is that of [Program.Steps], without the log.
func Nested(m Method) (frame.Frame, error) {
	p := frame.Must(ReadProgram(strings.NewReader(nestedProgram), "the nested program"))
	f, err := p.Steps(m)
	if err != nil {
		return frame.Frame{}, err
	}
	f, err = f.Select("transaction", "step", "items", "after_a_crash")
	const point = "Aborting a parent transaction undoes its committed children. Only the outermost commit is durable."
	return f.WithCaption(fmt.Sprintf("The method is %s. %s", m, point)), err
}

// executed is a step of a run in which the disk does not fail.
type executed struct {
	step
	before, after string // the items
	disk          []diskStep
}

// execute runs the whole program.
func (p *Program) execute(m Method) (*plan, []executed, error) {
	if err := m.check(); err != nil {
		return nil, nil, err
	}
	planned, err := p.plan()
	if err != nil {
		return nil, nil, p.named(err)
	}
	var all []executed
	err = withCluster(planned, m, func(c *cluster) error {
		for _, s := range planned.steps {
			before, done := c.String(), len(c.disk.steps)
			if err := c.run(s); err != nil {
				return p.named(err)
			}
			all = append(all, executed{s, before, c.String(), c.disk.steps[done:]})
		}
		return nil
	})
	return planned, all, err
}

// afterCrash runs the first steps of a plan, or up to the disk step crashAt if that is not 0. It then cuts the power of
// all hosts, once for each choice of the kinds of file that get their unflushed writes. It returns the states that
// recovery finds, and whether it met a torn record.
func (p *plan) afterCrash(m Method, steps, crashAt int) (states []string, torn bool, err error) {
	for lucky := 0; lucky <= luckyJournal|luckyData && err == nil; lucky++ {
		err = withCluster(p, m, func(c *cluster) error {
			c.disk.crashAt = crashAt
			if err := c.run(p.steps[:steps]...); err != nil {
				return err
			}
			if err := c.restartAll(lucky); err != nil {
				return err
			}
			states = append(states, c.String())
			torn = torn || slices.ContainsFunc(p.hosts, func(host string) bool { return c.stores[host].Torn })
			return nil
		})
	}
	return sliceutil.Distinct(states), torn, err
}

// Steps runs the program on real files. Each row has a step, the records that it logs, the items after it, and what
// recovery would find if every host crashed there. A program with several hosts also has the column host.
func (p *Program) Steps(m Method) (frame.Frame, error) {
	planned, rows, err := p.execute(m)
	if err != nil {
		return frame.Frame{}, err
	}
	recovered := make([]string, len(rows))
	for i := range rows {
		states, _, err := planned.afterCrash(m, i+1, 0)
		if err != nil {
			return frame.Frame{}, err
		}
		recovered[i] = strings.Join(states, " or ")
	}
	columns := []frame.Column{
		frame.ColumnOf("transaction", rows, func(e executed) string { return e.transaction }),
		frame.ColumnOf("step", rows, func(e executed) string { return e.text }),
		frame.ColumnOf("log", rows, executed.log),
		frame.ColumnOf("items", rows, func(e executed) string { return e.after }),
		frame.Strings("after_a_crash", recovered),
	}
	if len(planned.hosts) > 1 {
		columns = slices.Insert(columns, 1, frame.ColumnOf("host", rows, func(e executed) string { return e.host }))
	}
	f, err := frame.New(columns...)
	return f.WithCaption(fmt.Sprintf("With the method %s, %s. The items start as %s and end as %s.", m,
		strings.Join(planned.outcomes, "; "), rows[0].before, rows[len(rows)-1].after)), err
}

// log returns the records that the step wrote. Where the writer changes from the step's host, it is named.
func (e executed) log() string {
	var records []string
	writer := e.host
	for _, s := range e.disk {
		if s.record == "" {
			continue
		}
		if s.host != writer {
			writer = s.host
			records = append(records, writer+":")
		}
		records = append(records, s.record)
	}
	return strings.Join(records, " ")
}

// crashRow is what may be found after a crash in one step of the disk.
type crashRow struct {
	step    string
	allowed []string // the states in which each transaction happened completely or not at all
	states  []string
	torn    bool
}

func (r crashRow) atomic() bool {
	return !slices.ContainsFunc(r.states, func(state string) bool { return !slices.Contains(r.allowed, state) })
}

// Crashes runs the program on real files, and crashes every host in each write or flush, and after the last. A write in
// progress is torn, and unflushed writes may or may not reach their file. Each row has the states that recovery finds.
// If commits is false, the last transaction aborts instead of committing.
func (p *Program) Crashes(m Method, commits bool) (frame.Frame, error) {
	if !commits {
		p = p.aborting()
	}
	planned, run, err := p.execute(m)
	if err != nil {
		return frame.Frame{}, err
	}
	// The allowed states come from a method that is correct, which m need not be.
	_, reference, err := p.execute(Workspace)
	if err != nil {
		return frame.Frame{}, err
	}
	rows := crashRows(run, reference, len(planned.hosts) > 1)
	for i := range rows {
		rows[i].states, rows[i].torn, err = planned.afterCrash(m, len(run), i+1)
		if err != nil {
			return frame.Frame{}, err
		}
	}
	f, err := frame.New(frame.ColumnOf("crash_in", rows, func(r crashRow) string { return r.step }),
		frame.ColumnOf("recovered", rows, func(r crashRow) string { return strings.Join(r.states, " or ") }),
		frame.ColumnOf("torn_record", rows, func(r crashRow) bool { return r.torn }),
		frame.ColumnOf("atomic", rows, crashRow.atomic))
	return f.WithCaption(fmt.Sprintf("With the method %s, recovery is all or nothing after %d of %s. "+
		"In a complete run, %s.", m,
		sliceutil.Count(rows, crashRow.atomic), textutil.Count(len(rows), "crash point"),
		strings.Join(planned.outcomes, "; "))), err
}

// crashRows returns a row for each step of the disk in a run, and one for its end.
func crashRows(run, reference []executed, nameHosts bool) []crashRow {
	var rows []crashRow
	committed := reference[0].before
	for i, e := range run {
		end := i + slices.IndexFunc(reference[i:], func(e executed) bool { return e.idle })
		for _, s := range e.disk {
			row := crashRow{step: s.text, allowed: []string{committed, reference[end].after}}
			if nameHosts {
				row.step = s.host + ": " + s.text
			}
			rows = append(rows, row)
		}
		if e.idle {
			committed = reference[i].after
		}
	}
	return append(rows, crashRow{step: "after the end", allowed: []string{committed}})
}

// aborting returns a copy of the program whose last transaction aborts where it would have committed.
func (p *Program) aborting() *Program {
	planned := frame.Must(p.plan()) // ReadProgram has checked it
	changed := *p
	changed.statements = slices.Clone(p.statements)
	if s := &changed.statements[planned.lastEnd]; s.verb == commit {
		s.verb = abort
	}
	return &changed
}
