package history

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// maxElements limits the list elements that the reads of an exported history return. Each read repeats all earlier
// versions of its item.
const maxElements = 50_000_000

// syntax is how EDN and JSON differ.
type syntax struct {
	entry, step, separator, null string
	quote                        func(string) string
}

var (
	ednEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`)
	ednSyntax  = syntax{`{:index %d, :time %d, :type :%s, :process %d, :f :txn, :value [%s], :fence/txn %s}`, `[:%s %s %s]`, " ", "nil",
		func(s string) string { return `"` + ednEscapes.Replace(s) + `"` }}
	jsonSyntax = syntax{`{"index":%d,"time":%d,"type":"%s","process":%d,"f":"txn","value":[%s],"fence/txn":%s}`, `["%s",%s,%s]`, ",", "null",
		func(s string) string {
			quoted, _ := jsonio.Marshal(s) // a string cannot fail
			return string(quoted)
		}}
)

// WriteEDN writes a history for Elle's list-append checker, a map a line. Each write appends a number of its own, each read returns
// the versions up to the one that it saw, and a last transaction reads every item, so that the order of versions is kept.
// If the history does not tell the order of the versions that are read, it is written for the rw-register checker.
func WriteEDN(w io.Writer, l *trace.Log) error { return export(w, l, ednSyntax) }

// WriteJSONLines writes the same as WriteEDN, an object a line.
func WriteJSONLines(w io.Writer, l *trace.Log) error { return export(w, l, jsonSyntax) }

type exporter struct {
	*Conflicts
	syntax
	ordered   [][]string // by item, the numbers of its ordered versions
	whole     []int      // the items of which all versions are ordered
	registers bool
}

func export(w io.Writer, l *trace.Log, s syntax) error {
	x := &exporter{Conflicts: Of(l).Conflicts(), syntax: s}
	if err := x.prepare(); err != nil {
		return fmt.Errorf("the history cannot be exported: %w", err)
	}
	return x.write(w)
}

func (x *exporter) write(w io.Writer) error {
	l, s := x.Log, x.syntax
	out, index := bufio.NewWriter(w), 0
	write := func(event int, kind string, process int, name string, steps []string) {
		fmt.Fprintf(out, s.entry+"\n", index, l.Events[event].At, kind, process, strings.Join(steps, s.separator), s.quote(name))
		index++
	}
	for _, m := range x.moments() {
		t := x.Txns[m.txn]
		write(m.event, m.kind, m.txn, t.Name, sliceutil.Map(t.Ops, func(op int) string { return x.stepOf(op, m.kind == "ok") }))
	}
	if !x.registers && x.whole != nil {
		name := "final"
		for slices.ContainsFunc(x.Txns, func(t Txn) bool { return t.Name == name }) {
			name += "'"
		}
		asked := sliceutil.Map(x.whole, func(item int) string { return x.format("r", item, x.null) })
		seen := sliceutil.Map(x.whole, func(item int) string { return x.format("r", item, x.list(x.ordered[item])) })
		write(len(l.Events)-1, "invoke", len(x.Txns), name, asked)
		write(len(l.Events)-1, "ok", len(x.Txns), name, seen)
	}
	return out.Flush()
}

// prepare chooses between lists and registers, and refuses what neither can say.
func (x *exporter) prepare() error {
	if x.gap != "" {
		return errors.New(x.gap)
	}
	for item := range x.Items {
		ordered, loose := x.versions(item)
		if x.ordered = append(x.ordered, sliceutil.Map(ordered, number)); loose == nil && ordered != nil {
			x.whole = append(x.whole, item)
		}
	}
	elements := 0
	for i, o := range x.Ops {
		switch {
		case x.txnOf(i).Status == Torn:
			return errors.New(x.txnOf(i).Name + " is both committed and aborted")
		case x.counts(i) && (o.Saw == SawUnknown || o.assumes):
			return errors.New(x.unexplained(i))
		case x.counts(i) && o.Saw >= 0 && x.txnOf(o.Saw).Status == Open:
			return fmt.Errorf("%s read %s in %s from %s, which has no outcome and would count as committed: it must commit or abort",
				x.txnOf(i).Name, x.itemOf(i), x.event(i).Place(), x.txnOf(o.Saw).Name)
		case x.counts(i) && o.Saw >= 0:
			elements += x.rank[o.Saw]
			x.registers = x.registers || x.rank[o.Saw] == 0 && x.txnOf(o.Saw).Status != Aborted
		}
	}
	if elements > maxElements && !x.registers {
		return fmt.Errorf("its reads would return %d list elements: must be %d at most", elements, maxElements)
	}
	return x.keepsViolation()
}

// keepsViolation refuses an export that hides a violation. Where only some versions are ordered, neither form carries all of that order.
func (x *exporter) keepsViolation() error {
	if v, _ := x.Verdict(); x.unsorted == "" || v.Outcome != audit.Violated {
		return nil
	}
	var text bytes.Buffer
	if err := x.write(&text); err != nil {
		return err
	}
	back, err := Read(text.Bytes())
	if err == nil && Serialisable(back).Outcome != audit.Violated {
		return fmt.Errorf("its violation would be lost, since the order of the writes of %s is unknown: each must have a number (ver)", x.unsorted)
	}
	return err
}

// moment is the invocation or the completion of a transaction.
type moment struct {
	event, txn int
	kind       string
}

func (x *exporter) moments() (all []moment) {
	for i, t := range x.Txns {
		if t.Ops == nil {
			continue
		}
		end, kind := len(x.Log.Events)-1, [...]string{Open: "info", Committed: "ok", Aborted: "fail"}[t.Status]
		if t.Status != Open {
			end = max(slices.Max(t.Ends), x.Ops[slices.Max(t.Ops)].Event)
		}
		all = append(all, moment{x.Ops[t.Ops[0]].Event, i, "invoke"}, moment{end, i, kind})
	}
	slices.SortStableFunc(all, func(a, b moment) int { return a.event - b.event })
	return all
}

// number is the value that a write is given, since Elle needs unique ones.
func number(write int) string { return strconv.Itoa(write + 1) }

func (x *exporter) stepOf(op int, answered bool) string {
	o, result := x.Ops[op], x.null
	switch {
	case o.Writes && x.registers:
		return x.format("w", o.Item, number(op))
	case o.Writes:
		return x.format("append", o.Item, number(op))
	case !answered || o.Saw == SawInitial:
	case x.registers:
		result = number(o.Saw)
	case x.rank[o.Saw] == 0: // an aborted write has no place among the versions
		result = x.list([]string{number(o.Saw)})
	default:
		result = x.list(x.ordered[o.Item][:x.rank[o.Saw]])
	}
	return x.format("r", o.Item, result)
}

func (x *exporter) list(numbers []string) string {
	return "[" + strings.Join(numbers, x.separator) + "]"
}

func (x *exporter) format(f string, item int, value string) string {
	return fmt.Sprintf(x.syntax.step, f, x.quote(x.Items[item]), value)
}
