package plots

import (
	"cmp"
	"image/color"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/captions"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// Trials draws a frame of fencekit.Trials: for each posture a histogram of a counter over the trials, all on one scale.
// The zero value suits such a frame.
type Trials struct {
	// Counter is a column of counts. The default is the damage, as in [Postures].
	Counter string
	// Title replaces the default, which says what happens under the first posture.
	Title string

	_ struct{}
}

// mostCountBins is the number of bins beyond which a bin takes several values.
const mostCountBins = 13

// trialCounts is the data of Trials.
type trialCounts struct {
	words    counterWords
	bins     [][2]float64 // the least and the greatest value of each
	postures []string
	counts   [][]float64 // by posture and bin
}

// Figure returns the chart of a frame. It is an error if the frame has no rows, if the counter is not a column of whole
// numbers from 0 up, or if there are more postures than can be told apart.
func (o Trials) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("trials", f)
	counter := cmp.Or(o.Counter, t.damage()[0])
	values := t.numbers(counter)
	of, postures := t.seriesBy(postureColumn)
	if i := slices.IndexFunc(values, func(v float64) bool { return v < 0 || v != math.Trunc(v) || v > 1e15 }); i >= 0 {
		t.fail("column %q, row %d: is %v; must be a count; Histogram draws other numbers", counter, i, values[i])
	}
	if err := t.err(); err != nil {
		return nil, err
	}
	d := trialCounts{words: wordsOfCounter(counter), postures: postures}
	d.bins = countBins(slices.Min(values), slices.Max(values))
	d.counts = sliceutil.Map(postures, func(string) []float64 { return make([]float64, len(d.bins)) })
	for row, v := range values {
		bin := slices.IndexFunc(d.bins, func(bin [2]float64) bool { return v <= bin[1] })
		d.counts[slices.Index(postures, of[row])][bin]++
	}
	subject := "Histogram of the " + d.words.what + " in a trial, by posture"
	return rowsFigure(d.body, captions.Of(f), cmp.Or(o.Title, d.title()), subject, "", d.alt()), nil
}

// countBins returns bins of a round width that cover a range of counts. Zero has a bin of its own.
func countBins(least, most float64) (bins [][2]float64) {
	if least == 0 {
		bins, least = append(bins, [2]float64{}), 1
	}
	width := 1.0
	for step := 0; math.Ceil(most/width)-math.Ceil(least/width)+1 > float64(mostCountBins-len(bins)); step++ {
		width *= []float64{2, 2.5, 2}[step%3]
	}
	for top := math.Ceil(least/width) * width; top-width < most; top += width {
		bins = append(bins, [2]float64{top - width + 1, top})
	}
	return bins
}

func binName(bin [2]float64) string {
	if bin[0] == bin[1] {
		return total(bin[0])
	}
	return total(bin[0]) + "–" + total(bin[1])
}

// affected returns in how many trials of a posture the counter is positive, and the number of its trials.
func (d trialCounts) affected(posture int) (some, all float64) {
	all = sum(d.counts[posture])
	if d.bins[0][1] == 0 {
		return all - d.counts[posture][0], all
	}
	return all, all
}

func (d trialCounts) title() string {
	many := cmp.Or(d.words.ofTrial, "have "+d.words.what)
	first, rest, _ := strings.Cut(many, " ")
	one := first + "s " + rest
	if first == "have" {
		one = "has " + rest
	}
	with := "With " + postureWords(d.postures[0]) + ", "
	if d.postures[0] == "check" {
		with = "With an expiry check, "
	}
	switch some, all := d.affected(0); {
	case d.words.lead == "": // its name is not a plural noun
		return textutil.Capitalize(d.words.what) + ", trial by trial"
	case some == 0:
		return with + "none of " + counted(int(all), "trial") + " " + one
	case all >= 20 && some == all:
		return with + "every trial " + one
	case all >= 20 && some >= 0.95*all:
		return with + "nearly every trial " + one
	default:
		return with + total(some) + " of " + counted(int(all), "trial") + " " + verb(int(some), one, many)
	}
}

// summary says in how many trials of a posture the counter is positive.
func (d trialCounts) summary(posture int) string {
	what := "above 0 in "
	if d.words.ofTrial != "" {
		what = "damage in "
	}
	if some, _ := d.affected(posture); some > 0 {
		return what + total(some)
	}
	return what + "none"
}

// body implements chart.Rows.
func (d trialCounts) body(p *canvas.Renderer, width vg.Length) []chart.Row {
	em, inks := p.LabelSize, textInks(p, d.postures)
	plain := p.TextStyle(em, p.Ink)
	var names vg.Length
	tallest := 0.0
	for i, posture := range d.postures {
		names = max(names, p.Bold(em, p.Ink).Width(postureWords(posture)), plain.Width(d.summary(i)))
		tallest = max(tallest, slices.Max(d.counts[i]))
	}
	names = min(names, 0.4*width) + 0.7*em
	slot := min((width-names)/vg.Length(len(d.bins)), 6*em)
	rows := chart.TextRows(p, p.TextStyle(em, p.Muted), "The number of trials, under each posture", width)
	for i, posture := range d.postures {
		bars := 4.3 * em * vg.Length(slices.Max(d.counts[i])/tallest)
		height, col := max(bars+1.8*em, 3.4*em), inks[posture]
		rows = append(rows, chart.Row{Height: height, Draw: func(s chart.Strip) {
			bold, plain := p.Bold(em, col), p.TextStyle(em, col)
			at := func(lines vg.Length) vg.Point { return vg.Point{X: s.Min.X, Y: s.Min.Y + lines*em} }
			p.Write(s.Canvas, bold, at(1.75), canvas.Left, canvas.Elide(bold, postureWords(posture), names-em/2))
			p.Write(s.Canvas, plain, at(0.5), canvas.Left, chart.FirstFitting(plain, names-em/2, d.summary(i)))
			scale := float64(4.3*em*s.Size().Y/height) / tallest
			s.Min.X += names
			d.drawHistogram(s, d.counts[i], slot, scale, col)
		}})
	}
	rows = append(rows, chart.Row{Height: 1.7 * em, Draw: func(s chart.Strip) {
		s.Min.X += names
		d.drawBinNames(s, slot)
	}})
	label := d.words.what + " in one trial"
	if plain.Width(label) > width-names {
		return append(rows, chart.TextRows(p, plain, label, width)...)
	}
	middle := names + max(slot*vg.Length(len(d.bins)), plain.Width(label))/2
	return append(rows, chart.Row{Height: 1.4 * em, Draw: func(s chart.Strip) {
		s.Text(plain, middle, canvas.Center, label)
	}})
}

// drawHistogram draws bars from the bottom of a strip. A count is left out if it would touch a bar or a larger count.
func (d trialCounts) drawHistogram(s chart.Strip, counts []float64, slot vg.Length, scale float64, col color.NRGBA) {
	p := s.P
	base := canvas.Segment(nil, s.Min.X, s.Min.Y, s.Min.X+slot*vg.Length(len(counts)), s.Min.Y)
	canvas.StrokePath(s.Canvas, base, canvas.Mix(p.Background, p.Muted, 0.6), p.Hair)
	var taken []vg.Rectangle
	for bin, n := range counts {
		left, fill := s.Min.X+slot*vg.Length(bin), col
		if d.bins[bin][1] == 0 {
			fill = canvas.Mix(p.Background, col, 0.35)
		}
		taken = append(taken, canvas.Rect(left+0.07*slot, s.Min.Y, left+0.93*slot, s.Min.Y+chart.BarLength(n, scale)))
		s.Fill(taken[bin], fill)
	}
	style := p.TextStyle(p.LabelSize, col)
	if style.Width(total(slices.Max(counts))) > 0.9*slot {
		style = p.TextStyle(p.NoteSize, col)
	}
	order := sliceutil.UpTo(len(counts))
	sortBy(order, counts)
	for _, bin := range slices.Backward(order) {
		size, half := style.Font.Size, style.Width(total(counts[bin]))/2+0.5
		at := vg.Point{X: min(s.Min.X+slot*(vg.Length(bin)+0.5), s.Max.X-half), Y: taken[bin].Max.Y + 0.7*size}
		box := canvas.Rect(at.X-half, at.Y-size/2, at.X+half, at.Y+size/2)
		if counts[bin] > 0 && !slices.ContainsFunc(taken, func(r vg.Rectangle) bool { return canvas.Overlap(r, box) }) {
			taken = append(taken, box)
			p.Write(s.Canvas, style, at, canvas.Center, total(counts[bin]))
		}
	}
}

// drawBinNames names as many bins as fit.
func (d trialCounts) drawBinNames(s chart.Strip, slot vg.Length) {
	style := s.P.TextStyle(s.P.TickSize, s.P.Ink)
	every := int(math.Ceil(float64((style.Width(binName(d.bins[len(d.bins)-1])) + s.P.TickSize/3) / slot)))
	for bin := 0; bin < len(d.bins); bin += every {
		name, x := binName(d.bins[bin]), slot*(vg.Length(bin)+0.5)
		if x+style.Width(name)/2 <= s.Size().X+s.P.Margin() {
			s.Text(style, x, canvas.Center, name)
		}
	}
}

func (d trialCounts) alt() string {
	parts := []string{"Each posture has a histogram that counts the " + d.words.what + " in each trial"}
	for i, posture := range d.postures {
		var bars []string
		for bin, n := range d.counts[i] {
			if n > 0 {
				bars = append(bars, binName(d.bins[bin])+" in "+counted(int(n), "trial"))
			}
		}
		parts = append(parts, "With "+postureWords(posture)+", the count is "+textutil.Join(bars, "and"))
	}
	return canvas.PlainText(sentences(parts...))
}
