package steplayout

import (
	"image/color"
	"strings"

	"fence/fencekit/steps"
	"fence/internal/action"
	"fence/plots/internal/canvas"
)

// arrowStyle returns the style that shows the role of a message. None has the colour of the stressed step.
func arrowStyle(p *canvas.Renderer, messageType string) canvas.Style {
	series := func(i int) canvas.Style { return p.Series[i%len(p.Series)] }
	switch action.RoleOf(messageType) {
	case action.Reply:
		return canvas.Style{Color: series(2).Color, Dash: series(1).Dash}
	case action.Announcement:
		return canvas.Style{Color: canvas.Mix(series(3).Color, p.Ink, 0.15)}
	case action.Application:
		return canvas.Style{Color: p.Muted}
	}
	return canvas.Style{Color: series(0).Color}
}

// stateFill returns the colour of a state's bar. A process that is blocked has a colour of its own. As with arrows,
// that follows from the words alone.
func stateFill(p *canvas.Renderer, s steps.State) color.NRGBA {
	contains := func(words string) bool { return strings.Contains(s.Words, words) }
	switch {
	case s.Stopped:
		return p.Roles.Stopped.Fill
	case contains("waits"), contains("waiting"), contains("in doubt"):
		return waitFill(p)
	}
	return p.Roles.Lease.Fill
}

func waitFill(p *canvas.Renderer) color.NRGBA {
	return canvas.Mix(p.Roles.Step.Color, p.Background, 0.65)
}
