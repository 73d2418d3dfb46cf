package plots

import (
	"image/color"

	"gonum.org/v1/plot/vg"

	"fence/plots/internal/canvas"
)

// The widths of one column and of both columns of a typical two-column page.
const (
	SingleColumn = canvas.SingleColumn // 3.3 in
	DoubleColumn = canvas.DoubleColumn // 7 in
)

// Theme is how a figure looks: sizes, weights and colours. A theme is a value; change a copy of one of Paper, Screen
// and Dark. No colour of a theme is translucent, since EPS has no translucency and prints such a colour solid.
type Theme struct {
	Name string

	// Width is the width of a figure that names none.
	Width vg.Length
	// Captioned says whether a figure's caption is drawn below it. It is text beside the figure in any case.
	Captioned bool

	// Background is what everything is drawn on; Ink is for text and data of one colour, Muted for axes and notes,
	// Faint for what only guides the eye, such as grid lines, and Wash for a stretch that is pointed out.
	Background, Ink, Muted, Faint, Wash color.NRGBA

	// Series are the styles of categories, in order.
	Series []Style
	// Roles are the styles of things that mean the same in every chart.
	Roles Roles
	// Ramp returns the colour of a share between 0 and 1 in a heat map, from little to much, darker or lighter all the
	// way, so that it is in order in grey too.
	Ramp func(share float64) color.NRGBA

	// Serif sets all text in a typeface of the widths of Times, in place of one of those of Arial.
	Serif bool
	// TitleSize, LabelSize, TickSize and NoteSize are the sizes of type, of a title, of the labels of axes and legends,
	// of ticks, and of what stands beside marks.
	TitleSize, LabelSize, TickSize, NoteSize vg.Length
	// Line is the width of curves, Thin of axes and outlines, Hair of grid lines and hatching.
	Line, Thin, Hair vg.Length
	// Mark is the radius of a point.
	Mark vg.Length
	// Gap is the distance between lines of a hatching.
	Gap vg.Length
}

// Style is how one category is drawn: besides its colour it has a dash, a shape and a hatching of its own, so that it
// can be told from the others in grey and by the colour-blind.
type Style = struct {
	Name  string
	Color color.NRGBA
	// Fill is the colour of areas: Color, lighter.
	Fill  color.NRGBA
	Dash  []vg.Length
	Shape Shape
	Hatch Hatch
	// Width is the width of a line; 0 means the theme's.
	Width vg.Length
}

// Roles are the styles of things that mean the same in every chart, by what they are.
type Roles = struct {
	Lease    Style // a lease as the lock service records it
	Belief   Style // a client's belief that it holds the lock, while a lease covers it
	Bare     Style // such a belief that no lease covers
	Stopped  Style // a thread that stands still
	Step     Style // a clock that is set
	Check    Style // an expiry check
	Abort    Style // one that stops the write
	Applied  Style // a write that the resource applied
	Unlocked Style // one that it applied although no live lease covered it
	Refused  Style // one that it refused
	Highest  Style // the highest token that a resource has served
	Message  Style
	Lost     Style // a message that did not arrive
	Section  Style // a span in which a process is in its critical section
	Leader   Style // a span in which it leads
	Crashed  Style // a span in which it is down
	Other    Style // an event without a style of its own
}

// Paper returns the theme for print: one column wide, with 8 point labels on white.
func Paper() Theme { return Theme(canvas.Paper()) }

// Screen returns the theme for browsers and notebooks: wider, with larger type and the caption below the figure.
func Screen() Theme { return Theme(canvas.Screen()) }

// Dark returns the theme for slides: like Screen, on a nearly black background.
func Dark() Theme { return Theme(canvas.Dark()) }

// WithType returns the theme with labels of a size, and all other type, lines and markers in proportion.
func (t Theme) WithType(size vg.Length) Theme {
	by := size / t.LabelSize
	t.TitleSize, t.LabelSize, t.TickSize, t.NoteSize = by*t.TitleSize, size, by*t.TickSize, by*t.NoteSize
	t.Line, t.Thin, t.Hair, t.Mark, t.Gap = by*t.Line, by*t.Thin, by*t.Hair, by*t.Mark, by*t.Gap
	return t
}

// Themes returns the themes by which figures can be drawn.
func Themes() []Theme { return []Theme{Paper(), Screen(), Dark()} }

// Shape is the shape of a point. It implements gonum's draw.GlyphDrawer.
type Shape = canvas.Shape

// The shapes.
const (
	Disc     Shape = canvas.Disc     // a filled circle
	Ring     Shape = canvas.Ring     // an open circle
	Square   Shape = canvas.Square   // a filled square
	Box      Shape = canvas.Box      // an open square
	Triangle Shape = canvas.Triangle // a filled triangle that points up
	Diamond  Shape = canvas.Diamond  // a filled diamond
	Plus     Shape = canvas.Plus     // an upright cross
	Times    Shape = canvas.Times    // a diagonal cross
	Caret    Shape = canvas.Caret    // a filled triangle that points down
	TickMark Shape = canvas.TickMark // a vertical stroke
)

// Hatch is a pattern of lines that fills an area.
type Hatch = canvas.Hatch

// The hatch patterns.
const (
	Plain   Hatch = canvas.Plain   // no pattern: a solid fill
	Slash   Hatch = canvas.Slash   // rising lines
	Back    Hatch = canvas.Back    // falling lines
	Cross   Hatch = canvas.Cross   // rising and falling lines
	Level   Hatch = canvas.Level   // horizontal lines
	Upright Hatch = canvas.Upright // vertical lines
	Dots    Hatch = canvas.Dots    // short dashes
)
