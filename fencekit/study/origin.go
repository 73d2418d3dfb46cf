package study

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/nb"
	"fence/fencekit/protocol"
	"fence/fencekit/sweepspec"
	"fence/fencekit/trace"
	"fence/internal/input/infile"
	"fence/internal/input/jsonobject"
	"fence/internal/input/textfile"
	"fence/internal/jsonio"
	"fence/internal/notebook/sweepcache"
	"fence/internal/sliceutil"
	"fence/plots"
)

// An origin records what made a table. It is a JSON object with the members that commands write to a .meta.json file,
// without the schema. It is kept as text so that [Read] preserves members that this version does not know. The empty
// origin belongs to a table that the user's own code made, and records only the version.
type origin string

// metaSuffix is added to the name of a data file to get the name of the file with its origin and schema.
const metaSuffix = ".meta.json"

func (o origin) note() frame.Note { return frame.Note{Kind: evidence.Sweep, Text: string(o)} }

// originsIn returns the distinct origins that some notes record.
func originsIn(notes []frame.Note) []origin {
	texts := sliceutil.Where(evidence.Texts(notes, evidence.Sweep), jsonobject.Valid) // a file may have been edited
	return sliceutil.Map(texts, func(text string) origin { return origin(text) })
}

// origin returns the origin of the rows that the table has.
func (t Table) origin() origin { return merged(originsIn(t.notes(evidence.Sweep))) }

// origins returns the origin of each sweep that the table has rows of, or else the empty origin.
func (t Table) origins() []origin {
	if all := originsIn(t.notes(evidence.Sweep)); len(all) > 0 {
		return all
	}
	return []origin{""}
}

// merged returns the origin of rows from several sweeps. It lists their commands, seeds and inputs, and has the other
// members and the settings in which they agree.
func merged(all []origin) origin {
	if len(all) < 2 {
		return cmp.Or(all...)
	}
	var members []jsonobject.Member
	for _, m := range all[0].without("inputs") {
		values := sliceutil.Distinct(sliceutil.Map(all, func(o origin) string { return o.text(m.Key) }))
		switch {
		case len(values) == 1:
			members = append(members, m)
		case m.Key == "params" || m.Key == "knobs":
			shared := sliceutil.Where(origin(m.Value).members(), func(setting jsonobject.Member) bool {
				differs := func(object string) bool { return !slices.Contains(origin(object).members(), setting) }
				return !slices.ContainsFunc(values, differs)
			})
			members = append(members, jsonobject.Member{Key: m.Key, Value: cmp.Or(string(originOf(shared...)), "{}")})
		case m.Key == "program" || m.Key == "command" || m.Key == "seed":
			members = append(members, member(m.Key, strings.Join(values, "; ")))
		}
	}
	if inputs := sliceutil.Distinct(slices.Concat(sliceutil.Map(all, origin.inputs)...)); inputs != nil {
		members = append(members, member("inputs", inputs))
	}
	return originOf(members...)
}

// members returns the members of the object, and none for the empty origin.
func (o origin) members() []jsonobject.Member {
	if o == "" || !jsonobject.Valid(string(o)) {
		return nil
	}
	return o.without()
}

// origin returns the origin of a sweep of the lease model. Of the user's functions it can record only the kinds and
// names.
func (s *source) origin(rows frame.Frame) origin {
	receiver := "study"
	if len(s.model.options) > 0 {
		receiver = goCall("study.With", s.model.arguments(), nil)
	}
	record := sweepspec.RecordGrid(s.grid.Combinations, rows)
	return s.model.sweepOrigin(goCall(receiver+".Sweep", nil, s.words), s.grid.Experiment.Seed, record, s.files)
}

// familyOrigin returns the origin of the rows of a sweep of a protocol family.
func (m Model) familyOrigin(f *protocol.Family, builtIn bool, args []string, o protocol.CostOptions, rows frame.Frame,
	files []sweepcache.File) origin {
	receiver := "study"
	if len(m.options) > 0 {
		receiver = goCall("study.With", m.arguments(), nil)
	}
	command := goCall(receiver+".SweepFamily", []string{f.Name}, args)
	members := m.sweepOrigin(command, sweepspec.FamilySeed(o), sweepspec.RecordCosts(f, o, rows), files).without()
	return originOf(append(members, member("builtin", builtIn))...)
}

func (m Model) sweepOrigin(command string, seed uint64, record sweepspec.Record, files []sweepcache.File) origin {
	for _, file := range files {
		record.Inputs = append(record.Inputs, sweepspec.NewInput(file.Name, file.Digest))
	}
	record.Inputs = sliceutil.Distinct(record.Inputs)
	head := []jsonobject.Member{member("program", trace.Program), member("command", command), member("seed", seed)}
	if len(m.options) > 0 {
		head = append(head, member("functions", strings.Join(m.arguments(), ", ")))
	}
	return originOf(append(head, record.Members()...)...)
}

// withFileOrigin gives the rows of a data file the origin that is recorded beside it, unless their notes have one.
func withFileOrigin(f frame.Frame, path string, parameters []string) frame.Frame {
	notes := f.Notes()
	if evidence.OfKind(notes, evidence.Sweep) != nil {
		return f
	}
	var recorded origin
	if evidence.OfKind(notes, evidence.Changed) == nil {
		recorded = recordedOrigin(path).corrected(f)
	}
	if notes == nil {
		f = withOldNotes(f, recorded, recorded.text("summary"), recorded.text("horizon_note"))
	}
	recorded = originOf(recorded.without("summary", "horizon_note", "caveats")...)
	return evidence.Add(f, fileOrigin(recorded, path, parameters).note())
}

// fileOrigin returns the recorded origin of a data file. If that names no command, the result names the file and its
// digest.
func fileOrigin(recorded origin, path string, parameters []string) origin {
	if recorded.text("command") != "" {
		return recorded
	}
	digest, _ := infile.Sum(path)
	input := sweepspec.NewInput(path, digest)
	return originOf(slices.Concat([]jsonobject.Member{
		member("program", cmp.Or(recorded.text("program"), trace.Program)),
		member("command", goCall("study.Read", nil, append([]string{input.Name}, parameters...))),
		member("inputs", []sweepspec.Input{input}),
	}, recorded.without("program", "command", "inputs"))...)
}

// corrected returns the origin without the defaults that older files record for the parameters that their rows vary.
func (o origin) corrected(rows frame.Frame) origin {
	if o.text("varied") != "" {
		return o
	}
	params, varied, ok := sweepspec.CorrectParams(o.text("params"), rows)
	if !ok {
		return o
	}
	return originOf(append(o.without("params"), sweepspec.Record{Params: params, Varied: varied}.Members()...)...)
}

// recordedOrigin reads the .meta.json file of a data file. It ignores errors, because frame.ReadFile has already
// reported any that matter.
func recordedOrigin(path string) origin {
	file, err := infile.Open(textfile.Beside(path, metaSuffix))
	if err != nil {
		return ""
	}
	defer file.Close()
	text, err := textfile.ReadAll(file, frame.DefaultMaxRow)
	object := strings.ToValidUTF8(string(jsonobject.Compact(text)), "\ufffd")
	if err != nil || !jsonobject.Valid(object) {
		return ""
	}
	return originOf(origin(object).without("frame")...)
}

// goCall formats a call whose arguments are some names followed by some strings.
func goCall(function string, names, texts []string) string {
	texts = sweepspec.HideFolders(texts)
	return function + "(" + strings.Join(slices.Concat(names, sliceutil.Map(texts, strconv.Quote)), ", ") + ")"
}

func member(key string, value any) jsonobject.Member {
	if text, ok := value.(string); ok { // json.Marshal would escape < and &
		return jsonobject.Member{Key: key, Value: jsonobject.Quote(text)}
	}
	return jsonobject.Member{Key: key, Value: string(nb.Must(jsonio.Marshal(value)))}
}

func originOf(members ...jsonobject.Member) origin {
	if len(members) == 0 {
		return ""
	}
	return origin(jsonobject.Join(members))
}

// without returns the members of the origin, except those with the given keys.
func (o origin) without(keys ...string) (members []jsonobject.Member) {
	if o == "" {
		o = originOf(member("program", trace.Program))
	}
	for key, value := range jsonobject.Members(string(o)) {
		if !slices.Contains(keys, key) {
			members = append(members, jsonobject.Member{Key: key, Value: value})
		}
	}
	return members
}

// text returns the value of a member as text, or "" if there is none.
func (o origin) text(key string) string {
	if o == "" {
		o = originOf(o.without()...)
	}
	for name, value := range jsonobject.Members(string(o)) { // the lists of swept values come late, and may be long
		switch {
		case name != key || value == "null":
		case strings.HasPrefix(value, `"`):
			return jsonobject.Unquote(value)
		default:
			return value
		}
	}
	return ""
}

// commandWords returns the words of the command, which include the names of its flags or arguments.
func (o origin) commandWords() []string {
	words := strings.FieldsFunc(o.text("command"), func(r rune) bool { return strings.ContainsRune(` ="'`, r) })
	return sliceutil.Map(words, func(word string) string { return strings.TrimPrefix(word, "--") })
}

// inputs returns the input files that the origin records.
func (o origin) inputs() (inputs []sweepspec.Input) {
	if json.Unmarshal([]byte(o.text("inputs")), &inputs) != nil {
		return nil
	}
	return inputs
}

// forFigure returns the origin in the form that a figure records.
func (o origin) forFigure() plots.Origin {
	return plots.Origin{
		Program: o.text("program"),
		Command: o.text("command"),
		Seed:    o.text("seed"),
		Params:  string(originOf(o.without("program", "command", "seed")...)),
	}
}

// origin returns the origin of the figure. If the panels have several origins, the result lists each of them once, and
// its parameters are a JSON array in the order of the commands.
func (f Figure) origin() plots.Origin {
	all := sliceutil.Distinct(f.origins())
	if len(all) == 1 {
		return all[0]
	}
	var programs, commands, seeds, params []string
	for _, o := range all {
		programs = append(programs, o.Program)
		seeds = append(seeds, o.Seed)
		if o.Command != "" || o.Params != "" {
			commands = append(commands, cmp.Or(o.Command, "(a figure without a command)"))
			params = append(params, cmp.Or(o.Params, "null"))
		}
	}
	list := func(texts []string) string {
		return strings.Join(slices.DeleteFunc(sliceutil.Distinct(texts), func(s string) bool { return s == "" }), ", ")
	}
	joined := plots.Origin{Program: list(programs), Command: strings.Join(commands, "; "), Seed: list(seeds)}
	if params != nil {
		joined.Params = "[" + strings.Join(params, ",") + "]"
	}
	return joined
}

// origins returns the origin of each chart in the figure.
func (f Figure) origins() (all []plots.Origin) {
	for _, panel := range f.panels {
		all = append(all, panel.origins()...)
	}
	if all != nil {
		return all
	}
	all = sliceutil.Map(f.t.origins(), origin.forFigure)
	if f.wrapped != nil && f.wrapped.Origin != (plots.Origin{}) { // such as the lanes of one run
		o := f.wrapped.Origin
		o.Program = cmp.Or(o.Program, trace.Program)
		all = []plots.Origin{o}
	}
	for _, l := range f.layers {
		all = append(all, l.figure.origins()...)
	}
	return all
}
