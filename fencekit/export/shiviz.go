package export

import (
	"bufio"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode"

	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/trace"
	"fence/internal/jsonio"
	"fence/internal/sliceutil"
)

// ShiVizParser is the regular expression by which ShiViz reads what [ShiViz] writes: the one that its page has to begin
// with. It has no delimiter of executions, since a log is one.
const ShiVizParser = `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`

// ShiViz writes a log for ShiViz (I. Beschastnikh, P. Wang, Y. Brun, M. D. Ernst, "Debugging Distributed Systems", ACM
// Queue 14(2), 2016), which draws it as a space-time diagram. The first line is [ShiVizParser] and the second, of the
// delimiter, is empty, as a file that is opened there has them. Then each event has two lines: its line in the text
// form of trace, and its host with its vector stamp in JSON. Components that are 0 are left out.
//
//	(?<event>.*)\n(?<host>\S*) (?<clock>{.*})
//
//	0 | P1 | send | msg=m1 to=P2
//	P1 {"P1":1}
//	4 | P2 | recv | msg=m1 from=P1
//	P2 {"P1":1, "P2":1}
//
// A host is a sequential process: an actor, or actor/thread. White space in its name becomes an underscore, and a name
// that is another's then has a number behind it. Events outside happens-before, which are faults, clocks, losses,
// partitions and notes, are left out, as ShiViz has no place for what has no stamp. Errors: an empty log, or one
// without any step of a process, one that has more than logical.MaxComponents by [logical.Order.Components], and those of
// logical.OrderOf.
func ShiViz(w io.Writer, l *trace.Log) error {
	return write(w, "shiviz", l, func(out *bufio.Writer) error {
		o, err := logical.OrderOf(l)
		if err != nil {
			return err
		}
		hosts := hostNames(o.Chains())
		if len(hosts) == 0 {
			return errEmpty
		}
		if n := o.Components(); n > logical.MaxComponents {
			return fmt.Errorf("the vector timestamps have %d components; must be %d at most", n, logical.MaxComponents)
		}
		out.WriteString(ShiVizParser + "\n\n")
		quoted := sliceutil.Map(hosts, quote)
		for e, v := range o.EachSparse() {
			out.WriteString(l.Events[e].String() + "\n" + hosts[o.ChainOf(e)] + " ")
			out.Write(appendClock(out.AvailableBuffer(), quoted, v))
		}
		return nil
	})
}

// hostNames returns names without white space, no two the same.
func hostNames(chains []logical.Chain) []string {
	var all []string
	taken, numbers := map[string]bool{}, map[string]int{}
	for _, c := range chains {
		name := strings.Map(func(r rune) rune {
			if unicode.IsSpace(r) || !unicode.IsPrint(r) {
				return '_'
			}
			return r
		}, c.String())
		free := name
		for taken[free] {
			numbers[name] = max(2, numbers[name]+1)
			free = name + "_" + strconv.Itoa(numbers[name])
		}
		taken[free] = true
		all = append(all, free)
	}
	return all
}

// appendClock appends a stamp, which is never empty, as JSON, and ends the line.
func appendClock(b []byte, quotedHosts []string, v logical.Sparse) []byte {
	before := "{"
	for _, p := range v.Pairs() {
		b = append(append(b, before...), quotedHosts[p.ID]...)
		b, before = strconv.AppendUint(append(b, ':'), p.Counter, 10), ", "
	}
	return append(b, "}\n"...)
}

// quote returns a string in JSON, in which <, > and & are escaped too.
func quote(s string) string { return string(frame.Must(jsonio.Marshal(s))) }
