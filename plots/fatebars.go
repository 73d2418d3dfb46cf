package plots

import (
	"fmt"
	"image/color"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// fateBars has a bar for each posture, divided by what becomes of the writes that would arrive without a lease.
type fateBars struct {
	subtitle string
	damage   counterWords
	bars     []fateBar
}

type fateBar struct {
	posture string
	damage  barValue
	parts   [numWriteParts]float64
}

// The parts of a bar, from left to right.
const (
	partDamage = iota
	partHarmless
	partRefused
	partAborted
	partGoodRefused
	partGoodAborted
	numWriteParts
)

// partWordings follow the number of writes in a part, the longest first.
var partWordings = [numWriteParts][]string{
	partDamage:      {"applied over newer work", "applied"},
	partHarmless:    {"applied, no damage", "applied"},
	partRefused:     {"refused by the store", "refused"},
	partAborted:     {"aborted by the client", "aborted"},
	partGoodRefused: {"good, but refused", "good"},
	partGoodAborted: {"good, but aborted", "good"},
}

// partSentences describe the parts without damage in the alternative text.
var partSentences = [numWriteParts]string{
	partHarmless:    "The store also applies %s harmlessly",
	partRefused:     "The store refuses %s",
	partAborted:     "Clients abort %s",
	partGoodRefused: "The store refuses %s that came in time",
	partGoodAborted: "Clients abort %s that would have been in time",
}

// fateBars divides the writes of a comparison. It returns nil if the frame lacks the counts, or if the damage is not a
// part of the unlocked writes: a holder with a valid lease can lose an update too.
func (t *table) fateBars(postures []string, unprotected frame.Frame) *fateBars {
	damage := t.damage()
	needed := []string{"trials", "attempts", "aborted", "refused", "unlocked_arrived", "unlocked_applied", damage[0]}
	if len(damage) > 1 || !t.hasCounts(needed...) {
		return nil
	}
	aborted, refused := t.numbers("aborted"), t.numbers("refused")
	arrived, applied := t.numbers("unlocked_arrived"), t.numbers("unlocked_applied")
	unlocked, same := t.unlockedWithoutProtection(postures, unprotected)
	b := &fateBars{damage: wordsOfCounter(damage[0])}
	for row, harm := range t.totals(damage[0]) {
		bar := fateBar{posture: postures[row], damage: harm}
		bar.parts[partDamage], bar.parts[partHarmless] = harm.mean, applied[row]-harm.mean
		bar.parts[partRefused] = arrived[row] - applied[row]
		bar.parts[partGoodRefused] = refused[row] - bar.parts[partRefused]
		bar.parts[partAborted] = aborted[row]
		if slices.Min(bar.parts[:]) < 0 {
			return nil
		}
		same = same && arrived[row] <= unlocked && unlocked <= arrived[row]+aborted[row]
		b.bars = append(b.bars, bar)
	}
	b.subtitle = "What becomes of the writes that are stopped or arrive without a lease"
	if !same {
		return b
	}
	b.subtitle = "What becomes of " + total(unlocked) + verb(int(unlocked), " write", " writes") +
		" that would arrive without a lease"
	if unlocked == 0 {
		b.subtitle = "No write would arrive without a lease"
	}
	for row := range b.bars {
		parts := &b.bars[row].parts
		parts[partAborted] = unlocked - arrived[row]
		parts[partGoodAborted] = aborted[row] - parts[partAborted]
	}
	return b
}

// unlockedWithoutProtection returns how many writes arrive without a lease if nothing stops them, and whether that is
// known for the attempts of every row.
func (t *table) unlockedWithoutProtection(postures []string, unprotected frame.Frame) (writes float64, known bool) {
	base := t
	if !slices.Contains(postures, "unprotected") {
		base = tableOf(t.chart, unprotected)
		postures = base.texts(postureColumn)
	}
	row := slices.Index(postures, "unprotected")
	if row < 0 || !base.hasCounts("attempts", "unlocked_arrived") {
		return 0, false
	}
	attempts := base.raw("attempts")[row]
	differ := slices.ContainsFunc(t.raw("attempts"), func(n float64) bool { return n != attempts })
	return base.raw("unlocked_arrived")[row], !differ
}

// lengths returns the lengths of the parts of a bar.
func (bar fateBar) lengths(scale float64) (lengths []vg.Length, sum vg.Length) {
	for _, writes := range bar.parts {
		lengths = append(lengths, chart.BarLength(writes, scale))
		sum += chart.BarLength(writes, scale)
	}
	return lengths, sum
}

// scale returns the points per write at which the longest bar fills a width.
func (b *fateBars) scale(width vg.Length) float64 {
	most := 1.0
	for _, bar := range b.bars {
		most = max(most, sum(bar.parts[:]))
	}
	scale := float64(width) / most
	for _, bar := range b.bars {
		if _, length := bar.lengths(scale); length > width { // small parts were lengthened
			scale -= float64(length-width) / most
		}
	}
	return scale
}

func sum(values []float64) (total float64) {
	for _, v := range values {
		total += v
	}
	return total
}

// body implements chart.Rows.
func (b *fateBars) body(p *canvas.Renderer, width vg.Length) []chart.Row {
	rows := chart.TextRows(p, p.TextStyle(p.LabelSize, p.Muted), b.subtitle, width)
	inks := textInks(p, sliceutil.Map(b.bars, func(bar fateBar) string { return bar.posture }))
	scale := b.scale(width)
	for _, bar := range b.bars {
		col := inks[bar.posture]
		rows = append(rows, chart.Row{Height: 0.8 * p.LabelSize},
			chart.Row{Height: 1.6 * p.LabelSize, Draw: func(s chart.Strip) { b.drawHeading(s, bar, col) }})
		if sum(bar.parts[:]) > 0 {
			draw := func(s chart.Strip) { bar.draw(s, scale, col) }
			rows = append(rows, chart.Row{Height: 1.8 * p.LabelSize, Draw: draw})
		}
	}
	return append(rows, chart.Row{Height: 0.6 * p.LabelSize})
}

// heading returns the words above a bar: its name, its damage, and what that number counts.
func (b *fateBars) heading(bar fateBar) (name, number, does string) {
	name, number, does = postureWords(bar.posture), total(bar.damage.mean), b.damage.many
	if bar.damage.mean <= 1 {
		does = b.damage.one
	}
	if bar.damage.mean == 0 {
		number = "none"
	}
	return name, number, does
}

func (b *fateBars) drawHeading(s chart.Strip, bar fateBar, col color.NRGBA) {
	p, width := s.P, s.Size().X
	bold, plain, small := p.Bold(p.LabelSize, col), p.TextStyle(p.LabelSize, col), p.TextStyle(p.NoteSize, p.Muted)
	name, number, does := b.heading(bar)
	interval, space := totalInterval(bar.damage), plain.Width(" ")
	width -= small.Width(interval) + 2*space
	x := s.Text(bold, 0, canvas.Left, canvas.Elide(bold, name, width-bold.Width(": "+number))+": "+number) + space
	verb, _, _ := strings.Cut(does, " ")
	if does = chart.FirstFitting(plain, width-x+space, does, verb); does != "" {
		x += s.Text(plain, x, canvas.Left, does) + space
	}
	s.Text(small, x, canvas.Left, interval)
}

// draw draws the bar. Solid is damage, pale is applied, and empty is stopped.
func (bar fateBar) draw(s chart.Strip, scale float64, col color.NRGBA) {
	p, x := s.P, vg.Length(0)
	lengths, _ := bar.lengths(scale)
	for part, length := range lengths {
		if length == 0 {
			continue
		}
		box, letters := s.Box(x, x+length, 1), col
		if _, builtIn := lookOfPosture(bar.posture); builtIn && (part == partAborted || part == partGoodAborted) {
			letters = checkInk(p)
		}
		if part <= partHarmless {
			fill := col
			if part == partHarmless {
				fill = canvas.Mix(p.Background, col, 0.25)
			}
			s.Fill(box, fill)
			letters = p.TextColorOn(fill)
		} else {
			canvas.StrokePath(s.Canvas, canvas.Grow(box, 0, -p.Thin/2).Path(), letters, p.Thin)
		}
		style, pad, number := p.TextStyle(p.LabelSize, letters), 0.4*p.LabelSize, total(bar.parts[part])
		wordings := sliceutil.Map(partWordings[part], func(words string) string { return number + " " + words })
		if words := chart.FirstFitting(style, length-1.5*pad, wordings...); words != "" {
			s.Text(style, x+pad, canvas.Left, words)
		} else {
			s.Text(style, x+length/2, canvas.Center, chart.FirstFitting(style, length-pad/2, number))
		}
		x += length
	}
}

// note explains the words of the chart.
func (b *fateBars) note(interval string) string {
	var good, brackets string
	for _, bar := range b.bars {
		if bar.parts[partGoodAborted]+bar.parts[partGoodRefused] > 0 {
			good = "Good writes would have arrived under a valid lease"
		}
		if bar.damage.limited() {
			brackets = "Brackets show " + interval + "s"
		}
	}
	return sentences(brackets, good)
}

func (b *fateBars) alt() string {
	parts := []string{"The chart has one stacked bar for each kind of protection",
		"Its heading is “" + b.subtitle + "”"}
	for _, bar := range b.bars {
		name, number, does := b.heading(bar)
		damage := "With " + name + ", " + number + " of these writes " + does
		if bar.damage.limited() {
			damage += " (confidence interval " + total(bar.damage.low) + " to " + total(bar.damage.high) + ")"
		}
		parts = append(parts, damage)
		for part := partHarmless; part < numWriteParts; part++ {
			if n := bar.parts[part]; n > 0 {
				parts = append(parts, fmt.Sprintf(partSentences[part], total(n)+verb(int(n), " write", " writes")))
			}
		}
	}
	return canvas.PlainText(sentences(parts...))
}
