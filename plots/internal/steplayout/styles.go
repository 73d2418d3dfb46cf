package steplayout

import (
	"image/color"
	"slices"
	"strings"

	"fence/fencekit/steps"
	"fence/plots/internal/canvas"
)

// The style of an arrow shows the role of its message, and its label shows the type. The role depends only on the name
// of the type, so a marker or a reply looks the same in every picture. Any type that is not listed is a request.
var (
	replyTypes = strings.Fields(`aborted ack answer booked done failed grant locked nack no not-first ok open promise
		relinquish reply report requested response ruling state statement token unresolved value vote yes`)
	// Announcements make a decision known.
	announcementTypes = strings.Fields("abort adjust commit coordinator decision elected kill leader release")
	// Application messages are the traffic that an algorithm observes.
	applicationTypes = strings.Fields("job transfer")
)

// arrowStyle returns the style of a type of message. None has the colour of the stressed step.
func arrowStyle(p *canvas.Renderer, messageType string) canvas.Style {
	series := func(i int) canvas.Style { return p.Series[i%len(p.Series)] }
	switch {
	case slices.Contains(replyTypes, messageType):
		return canvas.Style{Color: series(2).Color, Dash: series(1).Dash}
	case slices.Contains(announcementTypes, messageType):
		return canvas.Style{Color: canvas.Mix(series(3).Color, p.Ink, 0.15)}
	case slices.Contains(applicationTypes, messageType):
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
		return canvas.Mix(p.Roles.Step.Color, p.Background, 0.65)
	}
	return p.Roles.Lease.Fill
}
