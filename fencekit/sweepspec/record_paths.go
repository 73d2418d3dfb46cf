package sweepspec

import (
	"cmp"
	"path/filepath"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/input/filename"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// argumentName matches what precedes the value in -oVALUE, --output=VALUE and params=VALUE.
var argumentName = lazyregexp.New(`^(?:[\w.-]+=|-[a-z])`)

// HideFolders returns the arguments of a command or a sweep with their paths as [filename.Recorded] gives them.
func HideFolders(args []string) []string {
	return sliceutil.Map(args, func(arg string) string {
		name := argumentName.FindString(arg)
		if path := arg[len(name):]; filepath.IsAbs(path) {
			return name + filename.Recorded(path, args...)
		}
		return filename.RecordedIn(arg, args...)
	})
}

// HideFoldersInRows is like [HideFolders] for the parameter columns and the notes of a frame. Call it only for output:
// a table in memory needs whole paths to select, combine and repeat its rows.
func HideFoldersInRows(f frame.Frame) frame.Frame {
	var labels []string
	isLabel := func(c frame.Column) bool { return c.Kind() == frame.String && c.Role().Kind == frame.RoleParameter }
	for _, c := range sliceutil.Where(evidence.Columns(f), isLabel) {
		labels = append(labels, distinctTexts(f, c.Name)...)
	}
	notes := f.NotesWhere(func(n frame.Note) bool { return filename.IsIn(n.Text) })
	texts := sliceutil.Map(notes, func(n frame.Note) string { return n.Text })
	texts = append(texts, sliceutil.Where(labels, filename.IsIn)...)
	changed := map[string]string{}
	for _, text := range texts {
		recorded := filename.RecordedIn(text, texts...)
		if recorded == text {
			continue
		}
		if slices.Contains(labels, recorded) { // other rows have a relative path of that name
			recorded = filename.Replace(recorded, func(name string) string { return ".../" + name })
		}
		changed[text] = recorded
	}
	if len(changed) == 0 {
		return f
	}
	record := func(text string) string { return cmp.Or(changed[text], text) }
	out := f.WithoutNotes(func(frame.Note) bool { return true })
	for _, c := range evidence.Columns(f) {
		bare, role := frame.Must(out.Column(c.Name)), c.Role()
		if isLabel(c) {
			rows := sliceutil.UpTo(c.Len())
			bare = frame.ColumnOf(c.Name, rows, func(row int) string { return record(c.Text(row)) })
			bare = bare.WithMissing(sliceutil.Map(rows, c.Missing)).WithLabel(c.Label())
		}
		role.BaselineCell = filename.RecordedIn(record(role.BaselineCell), texts...)
		c.Meta.Meaning = filename.RecordedIn(c.Meta.Meaning, texts...)
		c.Meta.Method = filename.RecordedIn(c.Meta.Method, texts...)
		out = frame.Must(out.With(bare.WithMeta(c.Meta).WithRole(role))).WithNotes(func(row int) []frame.Note {
			notes := c.Notes(row)
			for i := range notes {
				notes[i].Text = record(notes[i].Text)
			}
			return notes
		}, c.Name)
	}
	return frame.Must(out.Front(f.Shown()...))
}
