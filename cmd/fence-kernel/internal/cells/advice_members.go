package cells

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"fence/internal/textutil"
)

// This file gives the advice for a field or method that does not exist. In its texts, $ stands for the operand.

const (
	rowsAdvice = `To read rows, write for _, r := range $.Rows() { … }, with r.Float("a") or r.String("b").`
	cellAdvice = `Read a cell with $.Float("column"), or with String, Int, Duration or Time.`
	summaries  = "Package frame has Count, Sum, Mean, Median, Quantile, Min, Max, SD and Unique."
)

// A guess holds the advice for names that people expect, mostly from pandas and matplotlib. The names are in lower case
// and without underscores.
type guess struct{ names, advice string }

var tableGuesses = []guess{
	{"sortvalues sortby orderby arrange nlargest nsmallest tail top idxmin idxmax",
		`To sort, write $.Sort("column"), or $.Sort("-column") for the largest first; Head(n) keeps the first rows.`},
	{"merge leftjoin innerjoin", `To join two tables, write $.Join(other), or $.Join(other, "column").`},
	{"concat append", `To stack tables, write study.Concat("run=a,b", $, other).`},
	{"each foreach iterrows itertuples records row iloc at", rowsAdvice},
	{"column col get float floats value values tonumpy tolist", `To read numbers, write $.Floats("column").`},
	{"corr correlation",
		`Import "gonum.org/v1/gonum/stat", and write stat.Correlation($.Floats("a"), $.Floats("b"), nil).`},
	{"nrow nrows numrows rowcount length size shape count",
		"$.Len() counts the rows, and $.Columns() lists the columns."},
	{"names colnames columnnames header dtypes info summary",
		"$.Columns() lists the columns, and $.Describe() summarises them."},
	{"mean", `For all rows, write $.GroupBy().Mean("column").`},
	{"summarise summarize agg aggregate sum median quantile min max std sd",
		`For all rows, write $.GroupBy().Summarise(frame.Median("column")). ` + summaries},
	{"unique distinct valuecounts nunique",
		`For a row with each value and its count, write $.GroupBy("column").Count().`},
	{"query loc", `To choose rows, write $.Where("column", "<5"), or $.Filter(func(r study.Record) bool { … }).`},
	{"dropna dropmissing notna",
		`To leave out gaps, write $.Filter(func(r study.Record) bool { return r.String("a") != "" }).`},
	{"assign apply mutate map withcolumn addcolumn fillna",
		`To compute a column, write $.Derive("name", func(r study.Record) float64 { … }).`},
	{"rename", `To give a column another heading, write $.Style("column", "name=New name").`},
	{"drop", `To choose columns, write $.Select("a", "b").`},
	{"pivot pivottable unstack",
		`For a column with each value of a parameter, write $.Select("result").Across("parameter").`},
	{"hist histogram", `To draw a distribution, write $.Histogram("column") or $.CDF("column").`},
	{"scatter scatterplot points", `To draw points, write $.Plot("x", "y").Points().`},
	{"line lineplot", `To draw lines, write $.Plot("x", "y").`},
	{"bar barplot barh", `To draw bars, write $.Bars("x", "y").`},
	{"tocsv tojson tolatex tomarkdown writecsv writefile export",
		`To write a table, use $.Save("name.csv"), or end the name in .json, .tex or .md.`},
	{"show print display", "To show it, put $ on the last line of the cell, or write nb.Show($)."},
}

// guesses holds the advice by the type of the operand.
var guesses = map[string][]guess{
	"study.Table": tableGuesses,
	"study.Groups": {
		{"size len", "To count the rows of each group, write $.Count()."},
		{"quantile percentile", `Write $.Summarise(frame.Quantile("column", 0.95)).`},
		{"summarize agg aggregate describe min max std sd var first last nunique unique",
			`Write $.Summarise(frame.Median("column"), frame.Max("column")). ` + summaries},
	},
	"study.Record": {{"get value at text str bool float64 int64 number date", cellAdvice},
		{"missing isna isnull ismissing has", `A cell is missing if $.String("column") is "".`}},
	"study.Figure": {
		{"savefig write writefile export", `To write a figure, use $.Save("name.png").`},
		{"show display", "To show it, put $ on the last line of the cell, or write nb.Show($)."},
		{"xlim ylim setxlim setylim", "To set the range of an axis, write $.XRange(from, to) or $.YRange(from, to)."},
		{"setxlabel setylabel settitle suptitle", `Write $.XLabel("text"), $.YLabel("text") or $.Title("text").`},
		{"log xscale yscale semilogx semilogy loglog", "For a logarithmic axis, write $.LogX() or $.LogY()."},
		{"axhline axvline", `To draw a reference line, write $.HLine(y, "label") or $.VLine(x, "label").`},
		{"hue groupby", `For a series with each value of a column, write $.By("column").`},
		{"color colour linestyle marker", `Write $.Style("color=green"), or use the table's Style for one series.`},
		{"scatter", "To draw points without lines, write $.Points()."},
		{"figsize width height", `Write $.Size("3.5in", "2in").`},
		{"bins", "To choose the bins, use plots.Histogram with study.Wrap."},
	},
}

func adviceAmong(all []guess, name, operand string) string {
	for _, g := range all {
		if slices.Contains(strings.Fields(g.names), strings.ToLower(strings.ReplaceAll(name, "_", ""))) {
			return strings.ReplaceAll(g.advice, "$", operand)
		}
	}
	return ""
}

// adviseOnMember looks for a missing member in other spellings, and among the usual guesses.
func (p *program) adviseOnMember(selector *ast.SelectorExpr) string {
	t, operand, name := p.info.TypeOf(selector.X), types.ExprString(selector.X), selector.Sel.Name
	if id, ok := selector.X.(*ast.Ident); ok {
		if imported, ok := p.info.Uses[id].(*types.PkgName); ok {
			return p.adviseOnFunction(imported.Imported(), name)
		}
	}
	if t == nil {
		return ""
	}
	if member := p.memberLike(t, name); member != nil {
		return fmt.Sprintf("Write %s.%s.", operand, p.usageOf(member))
	}
	for typeName, own := range guesses {
		if isNamed(t, typeName) {
			return cmp.Or(adviceAmong(own, name, operand), p.adviseOnStudyType(t, operand, name))
		}
	}
	if table, ok := strings.CutSuffix(operand, ".Frame()"); ok {
		if advice := adviceAmong(tableGuesses, name, table); advice != "" {
			return advice
		}
	}
	switch isFrame := isNamed(t, "frame.Frame"); {
	case name == "append":
		return fmt.Sprintf("Write %s = append(%[1]s, value).", operand)
	case isFrame && (name == "to_csv" || name == "to_latex"):
		return fmt.Sprintf(`To write a frame, use %s.WriteFile("name.csv"), or end the name in .tex.`, operand)
	case name == "savefig":
		return fmt.Sprintf(`To write a figure, use %s.Save("name.png").`, operand)
	case isFrame && !token.IsExported(name):
		return fmt.Sprintf("For a column, write %s.Select(%q); %[1]s.Columns() lists them. %[3]s", operand, name,
			listMethods(t))
	}
	return ""
}

// adviseOnStudyType gives the advice for a name that is no usual guess. It ends in the list of methods.
func (p *program) adviseOnStudyType(t types.Type, operand, name string) string {
	if isNamed(t, "study.Record") {
		return strings.ReplaceAll(cellAdvice, "$", operand)
	}
	get, hasFrame := p.memberLike(t, "Frame").(*types.Func)
	if !hasFrame {
		return listMethods(t)
	}
	if member := p.memberLike(get.Signature().Results().At(0).Type(), name); member != nil {
		return fmt.Sprintf("Write %s.Frame().%[2]s. A frame needs the full names from %[1]s.Columns(), "+
			"and study.From makes a table of it again.", operand, p.usageOf(member))
	}
	if !token.IsExported(name) {
		return fmt.Sprintf("For a column, write %s.Select(%q) or %[1]s.Floats(%[2]q). %s", operand, name,
			listMethods(t))
	}
	return listMethods(t)
}

// adviseOnFunction gives the advice for a name that package study lacks.
func (p *program) adviseOnFunction(study *types.Package, name string) string {
	for _, receiver := range [][2]string{{"Table", "t"}, {"Figure", "f"}} {
		declared := study.Scope().Lookup(receiver[0])
		if declared == nil { // another package of that name
			return ""
		}
		if method := p.memberLike(declared.Type(), name); method != nil {
			return fmt.Sprintf("It is a method of a %s %s: write %[2]s.%[3]s.", strings.ToLower(receiver[0]),
				receiver[1], p.usageOf(method))
		}
	}
	var functions []string
	for _, own := range study.Scope().Names() {
		if f, ok := study.Scope().Lookup(own).(*types.Func); ok && f.Exported() {
			functions = append(functions, own)
		}
	}
	return cmp.Or(adviceAmong(tableGuesses, name, "t"), "Its functions are "+textutil.Join(functions, "and")+".")
}

// hooks are the methods that only package nb and encoders call.
var hooks = strings.Fields("EncodeScreen Format GobDecode GobEncode SaveForPaper WriteTypedCSV")

func listMethods(t types.Type) string {
	var names []string
	for method := range types.NewMethodSet(t).Methods() {
		if m := method.Obj(); m.Exported() && !slices.Contains(hooks, m.Name()) {
			names = append(names, m.Name())
		}
	}
	return "Its methods are " + textutil.Join(names, "and") + "."
}

// memberLike returns the exported field or method whose name differs at most in case and underscores, or nil.
func (p *program) memberLike(t types.Type, name string) types.Object {
	var members []types.Object
	for _, receiver := range []types.Type{t, types.NewPointer(t)} {
		for method := range types.NewMethodSet(receiver).Methods() {
			members = append(members, method.Obj())
		}
	}
	if pointer, ok := t.Underlying().(*types.Pointer); ok {
		t = pointer.Elem()
	}
	if fields, ok := t.Underlying().(*types.Struct); ok {
		for field := range fields.Fields() {
			members = append(members, field)
		}
	}
	for _, member := range members {
		if member.Exported() && strings.EqualFold(member.Name(), strings.ReplaceAll(name, "_", "")) {
			return member
		}
	}
	return nil
}
