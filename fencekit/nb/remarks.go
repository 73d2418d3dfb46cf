package nb

import (
	"html"
	"reflect"
	"strings"

	"fence/internal/notebook/cellhooks"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// remarker is a table or figure with sentences that belong below it, such as its caveats.
type remarker interface{ Remarks() []string }

// withRemarks returns the values with each figure's remarks after it. They are a separate output because a picture
// has no room for text, and Voilà drops standard error. A table has its remarks in its own output.
func withRemarks(values []any) []any {
	_, isScript := out.(*folder)
	if isScript || !cellhooks.PrintsWarnings.Load() && !drawing.Load() { // the sweeps have printed their caveats
		return values
	}
	var all []any
	for _, v := range values {
		all = append(all, v)
		r, ok := v.(remarker)
		if !ok || isNilPointer(v) {
			continue
		}
		remarks := r.Remarks() // for a table too, since this withdraws the warnings of its sweep
		if _, isFigure := v.(screener); isFigure && len(remarks) > 0 {
			all = append(all, remarksBundle(remarks))
		}
	}
	return all
}

// withWarnings adds the warnings about sweeps that a drawing has run and not shown.
func withWarnings(values []any) []any {
	if warnings := cellhooks.TakeWarnings(true); len(warnings) > 0 {
		return append(values, remarksBundle(warnings))
	}
	return values
}

// withFlaws appends an output that names the flaws of the figures among the bundles, and takes those from the figures.
func withFlaws(bundles []bundle) []bundle {
	var remarks []string
	for i, b := range bundles {
		for _, flaw := range b.flaws {
			remarks = append(remarks, textutil.Capitalize(flaw)+".")
		}
		bundles[i].flaws = nil
	}
	if remarks == nil {
		return bundles
	}
	return append(bundles, remarksBundle(sliceutil.Distinct(remarks)))
}

func remarksBundle(remarks []string) bundle {
	return bundle{data: map[string]any{plainText: strings.Join(remarks, "\n"), htmlText: remarksHTML(remarks)},
		spoken: true}
}

// remarksHTML sets remarks in small italics, to distinguish them from the notebook's own text.
func remarksHTML(remarks []string) string {
	var b strings.Builder
	for _, remark := range remarks {
		b.WriteString("<p><small><i>" + html.EscapeString(remark) + "</i></small></p>\n")
	}
	return b.String()
}

func isNilPointer(v any) bool {
	r := reflect.ValueOf(v)
	return r.Kind() == reflect.Pointer && r.IsNil()
}
