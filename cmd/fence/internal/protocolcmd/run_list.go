package protocolcmd

import (
	"fmt"
	"strconv"
	"strings"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/families"
	"fence/fencekit/protocol"
	"fence/fencekit/scenario"
	"fence/internal/display"
	"fence/internal/expr"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
)

// listFamily writes a family's algorithms, and the knobs that --set changes.
func (r *runner) listFamily(name string) error {
	f, err := runinput.FindFamily(name)
	if err != nil {
		return err
	}
	if r.o.WantsBrief() {
		return r.o.WriteBrief(familyBrief(f))
	}
	if r.o.Format() == "table" {
		return familyText(r.o, f)
	}
	s := &document.Table{Caption: f.Title, Labels: 2, Head: []string{"name", "is", "does not keep", "survives"}}
	for _, a := range f.Algorithms {
		about := sourceOf(a) + tiesOf(f, a)
		s.Rows = append(s.Rows, []string{f.Name + "/" + a.Name, about, strings.Join(a.Breaks, ", "), survived(a)})
	}
	for _, k := range f.AllKnobs() {
		s.Rows = append(s.Rows, []string{knobFlag(k), k.Meaning, "", ""})
	}
	return render.Cells(r.o, s)
}

// familyBrief names the algorithms and the knobs, with their defaults if these fit.
func familyBrief(f *protocol.Family) *document.Brief {
	var sound, broken []string
	for _, a := range f.Algorithms {
		if a.Twin {
			broken = append(broken, a.Name)
		} else {
			sound = append(sound, a.Name)
		}
	}
	defaults := sliceutil.Map(f.AllKnobs(), func(k protocol.Knob) string {
		return strings.TrimSuffix(k.Name+"="+k.Default, "=")
	})
	b := &document.Brief{
		Answer: fmt.Sprintf("The family %s (%s) has %d algorithms.", f.Name, f.Title, len(f.Algorithms)),
		Body: []document.Block{append(nameList("Algorithms:", sound), nameList("Broken on purpose:", broken)...),
			nameList("Parameters for --set:", defaults)},
		More: "--all describes each. To run one: fence run " + f.Name + "/" + f.Algorithms[0].Name,
	}
	if !b.Fits() {
		b.Body[1] = nameList("Parameters for --set:", sliceutil.Map(f.AllKnobs(), func(k protocol.Knob) string {
			return k.Name
		}))
	}
	return b
}

// nameList returns a bold label followed by the names, or nothing if there are none.
func nameList(label string, names []string) document.Prose {
	if len(names) == 0 {
		return nil
	}
	return document.Prose{{Text: document.Text{{Text: label, Style: display.Bold},
		{Text: " " + strings.Join(names, ", ")}}}}
}

// familyText writes the algorithms and the knobs as two lists with wrapped descriptions. A single table of them is too
// wide for text.
func familyText(o *cli.Output, f *protocol.Family) error {
	var algorithms, knobs [][]string
	for _, a := range f.Algorithms {
		about := sourceOf(a) + tiesOf(f, a)
		if len(a.Breaks) > 0 {
			rules := sliceutil.Map(a.Breaks, func(rule string) string { return strconv.Quote(label.Rule(rule)) })
			about += ". It can violate " + textutil.Join(rules, "and")
		}
		if a.Survives.Faults != 0 {
			about += ". It tolerates " + a.Survives.Faults.String()
		}
		algorithms = append(algorithms, []string{f.Name + "/" + a.Name, about + "."})
	}
	for _, k := range f.AllKnobs() {
		knobs = append(knobs, []string{knobFlag(k), k.Meaning})
	}
	d := document.Of(document.Caption{Text: f.Title, Command: o.App.CommandLine()},
		described("algorithm", algorithms), described("parameter and its default", knobs))
	return o.WriteDocument(d)
}

// described returns a list whose rows are a name and its description.
func described(heading string, rows [][]string) document.Rows {
	return document.Rows{Head: []string{heading, "description"}, All: func(yield func([]string, bool) bool) {
		for _, row := range rows {
			if !yield(row, false) {
				return
			}
		}
	}}
}

// sourceOf describes an algorithm, beginning with its textbook name.
func sourceOf(a protocol.Algorithm) string {
	if a.Twin {
		return a.Source + ". It is broken on purpose"
	}
	return a.Source
}

// tiesOf returns a sentence to append to an algorithm's description, with the knobs that its preset computes from
// others. It returns "" if there are none.
func tiesOf(f *protocol.Family, a protocol.Algorithm) string {
	var ties []string
	for _, k := range f.Knobs {
		_, isNumeric := expr.Literal(k.Default)
		if isNumeric && expr.Contains(a.Preset[k.Name]) {
			ties = append(ties, k.Name+"="+a.Preset[k.Name])
		}
	}
	if ties == nil {
		return ""
	}
	return ". It sets " + textutil.Join(ties, "and")
}

// survived names the faults that an algorithm survives, if there are any.
func survived(a protocol.Algorithm) string {
	switch a.Survives.Faults {
	case 0:
		return ""
	case protocol.AllFaults:
		return "crashes, restarts, loss, duplicates, partitions"
	}
	return a.Survives.Faults.String()
}

// knobFlag returns the flag that sets a knob to its default.
func knobFlag(k protocol.Knob) string {
	if k.Each {
		return "--set [P1.]" + k.Name + "=" + k.Default
	}
	return "--set " + k.Name + "=" + k.Default
}

// lists writes the names and titles of the scenarios that come with the program, or what a family has.
func (r *runner) lists(args []string) error {
	if len(args) > 0 {
		return r.listFamily(args[0])
	}
	if r.o.WantsBrief() {
		list := &document.Listing{Indent: 2, Columns: []document.Column{{Left: true}, {Left: true}}}
		for _, f := range families.All {
			list.Rows = append(list.Rows, []document.Cell{{Text: f.Name}, {Text: f.Title}})
		}
		return r.o.WriteBrief(&document.Brief{
			Answer: fmt.Sprintf("Fence has %d families of algorithms.", len(families.All)),
			Body:   []document.Block{list, nameList("Scenarios:", scenario.Shipped())},
			More:   "--all describes the scenarios. fence run --list FAMILY names the algorithms."})
	}
	s := &document.Table{Caption: "scenarios and families that come with the program", Fit: true, Labels: 2,
		Head: []string{"name", "title"}}
	for _, name := range scenario.Shipped() {
		loaded, err := scenario.Load(name)
		if err != nil {
			return err
		}
		s.Rows = append(s.Rows, []string{name, loaded.Title()})
	}
	for _, f := range families.All {
		s.Rows = append(s.Rows, []string{f.Name, fmt.Sprintf("%s: %d algorithms; see run --list %s", f.Title,
			len(f.Algorithms), f.Name)})
	}
	return render.Cells(r.o, s)
}
