package leasecmd

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/colname"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
	"fence/report/document"
	"fence/report/views"
)

// heat holds the flags of the map that is drawn of a grid.
type heat struct {
	views.Heat
	ascii  bool
	varies string                            // the first of the parameters
	alone  bool                              // the maps are shown without the table
	maps   func(frame.Frame) (string, error) // nil if there are none
}

// noHeat is the column of no map.
const noHeat = "none"

// rareHeat is the default column with rare sampling, until the results show which kind of harm is the worst.
const rareHeat = "work_destroyed_per_year"

func (h *heat) add(cmd *cobra.Command) {
	fs := cmd.Flags()
	fs.StringVar(&h.Column, "heat", "abort_pct",
		"the result `column` to draw as a heat map, or "+noHeat+"; without this flag, a picture draws the damage")
	fs.BoolVar(&h.Log, "heat-log", false, "heat map: use a logarithmic scale for the shading")
	fs.BoolVar(&h.ascii, "ascii", false, "heat map: use ASCII only")
	cmdline.Complete(cmd, "heat", append(figuresOf(false), noHeat)...)
}

// figures are the columns of a grid that a map can show.
func figures() []string {
	inEveryGrid := func(in string) bool { return slices.Contains(strings.Split(in, ", "), "grid") }
	ofGrid := frame.Must(frame.Where(fencekit.Columns(), "in", inEveryGrid))
	return frame.Must(frame.Col[string](ofGrid, "column"))
}

// figuresOf returns the columns that a map can show with plain or with rare sampling.
func figuresOf(rare bool) (all []string) {
	for _, name := range figures() {
		share := strings.TrimSuffix(strings.TrimSuffix(name, "_low"), "_high")
		weighted := name == "trials" || colname.Shares[share] != "" || strings.Contains(name, "_per_") ||
			strings.Contains(name, "_diff")
		if weighted || !rare {
			all = append(all, name)
		}
		if limit := name[len(share):]; colname.Shares[share] != "" {
			all = append(all, share+"_diff"+limit, share+"_ratio"+limit)
			if !rare && share == "abort_pct" {
				all = append(all, "aborted_diff"+limit, "aborted_ratio"+limit)
			}
			if share == "abort_pct" {
				all = append(all, "aborted_per_hour"+limit, "aborted_per_year"+limit)
			}
		}
		if counter, limit, ok := strings.Cut(name, "_per_trial"); ok {
			for _, unit := range []string{"_per_write", "_per_million", "_per_hour", "_per_year", "_ratio",
				"_per_write_diff", "_per_write_ratio", "_per_million_diff", "_per_million_ratio"} {
				all = append(all, counter+unit+limit)
			}
			if rare && limit == "" {
				all = append(all, counter+"_effective")
			}
		}
	}
	return sliceutil.Distinct(all)
}

// ready checks what is asked for before anything runs, and prepares the drawing. It says so when a map is
// asked for and cannot be.
func (h *heat) ready(fs *pflag.FlagSet, o *cli.Output, rare bool) error {
	if rare && !fs.Changed("heat") {
		h.Column, h.Log = rareHeat, h.Log || !fs.Changed("heat-log")
	}
	alone, varies := o.Format() == "heat", h.varies
	h.alone = alone
	asked := cmdline.Given(fs, "heat", "heat-log", "ascii") != nil
	if err := h.known(rare); err != nil {
		return err
	}
	switch {
	case cli.IsPicture(o.Format()) && h.Column == noHeat:
		return fmt.Errorf("heat = none: a picture needs a column to draw; name one with --heat")
	case cli.IsPicture(o.Format()) && h.ascii:
		return fmt.Errorf("--ascii applies only to text heat maps, but the format is %s", o.Format())
	case cli.IsPicture(o.Format()):
		return nil
	case alone && h.Column == noHeat:
		return fmt.Errorf("heat = none: -f heat writes only the heat map, so --heat must name a column")
	case alone && len(h.Axes) < 2:
		return fmt.Errorf("format = heat: a heat map needs two or more parameters, but --vary names only %s", varies)
	case h.Column == noHeat:
		return nil
	case len(h.Axes) < 2:
		if asked {
			o.App.Remark("no heat map: it needs two or more parameters, but --vary names only %s", varies)
		}
		return nil
	case o.IsData() || o.Format() == "tex":
		if asked {
			o.App.Remark("no heat map: the format %s holds only the table's rows", o.Format())
		}
		return nil
	}
	h.maps = h.draw(o)
	return nil
}

// followAnswer makes the default map of rare sampling show the kind of harm that the answer above it names.
func (h *heat) followAnswer(fs *pflag.FlagSet, f frame.Frame) {
	if !fs.Changed("heat") && fencekit.HasRareRates(f) && f.Rows() > 0 {
		h.Column = views.RareGridAnswer(f, h.Axes).Harms[0].String() + fencekit.StatedUnit(f)
	}
}

// known refuses a figure that a grid does not have.
func (h *heat) known(rare bool) error {
	all := figuresOf(rare)
	if h.Column == noHeat || slices.Contains(all, h.Column) {
		return nil
	}
	usual := usualFigures
	if rare {
		usual = []string{"abort_pct", "unlocked_applied_per_write", "work_destroyed_per_write", rareHeat}
	}
	if slices.Contains(figures(), h.Column) {
		instead := rareHeat
		if slices.Contains(all, h.Column+"_per_year") {
			instead = h.Column + "_per_year"
		}
		return fmt.Errorf("heat = %q: with --sampling rare, trials are weighted, "+
			"so totals and shares of trials would mislead; draw a rate, such as %s or abort_pct", h.Column, instead)
	}
	hint := usererr.Hint("did you mean %q? ", h.Column, all)
	what := "unknown result column"
	if h.Column == "posture" || slices.Contains(h.Axes, h.Column) {
		what, hint = "this column labels the rows and is not a result", ""
	}
	return fmt.Errorf("heat = %q: %s; %sthe result columns are %s and %d more. Run \"fence columns\" to list them all",
		h.Column,
		what, hint, strings.Join(usual, ", "), len(all)-len(usual))
}

// usualFigures are those that are drawn most.
var usualFigures = []string{"abort_pct", "unlocked_applied", "work_destroyed", "refused", "both_held_ms"}

// draw returns what draws the maps of a frame: the last axis across, the one before it down, and a map for each
// combination of the others and each posture.
func (h *heat) draw(o *cli.Output) func(f frame.Frame) (string, error) {
	n := len(h.Axes)
	drawing := frame.Heat{Across: h.Axes[n-1], Down: h.Axes[n-2], Facets: append(h.Axes[:n-2:n-2], "posture"),
		Log: h.Log, ASCII: h.ascii, Width: document.Wide}
	if (o.Format() == "table" || o.Format() == "heat") && !o.IsFile() {
		drawing.Width = o.App.Screen().Width
	}
	return func(f frame.Frame) (string, error) {
		drawing.Value = h.Column // the results may have changed it
		text, err := evidence.ForDisplay(f).WithCaption("").Heat(drawing)
		if note := h.LimitsNote(f); note != "" {
			text += display.Hang(drawing.Width, "", note)
		}
		return text, err
	}
}

// spelled are signs of captions and cells in ASCII. Go reads us as it does µs.
var spelled = strings.NewReplacer("…", "...", "µ", "u")

// addTo adds the maps of a frame to its table, and applies --ascii.
func (h *heat) addTo(t *document.Table, f frame.Frame) (err error) {
	if h.maps != nil {
		if t.Drawing, err = h.maps(f); err != nil {
			return err
		}
	}
	if h.ascii {
		t.Answer = spelled.Replace(t.Answer)
		t.Caption = spelled.Replace(cmp.Or(t.Caption, f.Caption()))
		t.Drawing = strings.ReplaceAll(t.Drawing, "µ", "u") // so that nothing moves
		t.Rows = sliceutil.Map(t.Rows, func(row []string) []string { return sliceutil.Map(row, spelled.Replace) })
	}
	if h.alone {
		*t = document.Table{Answer: t.Answer, Caption: t.Caption, Drawing: t.Drawing, Columns: []string{h.Column}}
	}
	return nil
}
