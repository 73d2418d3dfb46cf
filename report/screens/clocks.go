package screens

import (
	"slices"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/views"
)

// ClockAnswer names the largest offset in the summary of a time daemon's log or of a message log.
func ClockAnswer(v *views.View) string {
	has := v.Has
	if has("jump_from_s") {
		return messageClockAnswer(v)
	}
	if has("min_ms") {
		if row, size := largestIn(v, "min_ms", "max_ms"); row >= 0 {
			return sentence("The largest logged offset is %s (%s).", timetext.ShortMillis(size), v.Plain("series", row))
		}
	}
	return ""
}

// messageClockAnswer names a jump, or else the largest offset that the messages prove.
func messageClockAnswer(v *views.View) string {
	if row, size := largestIn(v, "jump_ms"); size > 0 {
		return sentence("The clock of %s appears to jump by about %s or more.", v.Plain("series", row),
			timetext.ShortMillis(size))
	}
	answer, largest := "The messages do not show that any clock differs from the reference.", 0.0
	for row := range v.Rows() {
		least, direction := v.Number("low_ms", row), "ahead"
		if high := v.Number("high_ms", row); high < 0 {
			least, direction = -high, "behind"
		}
		if least > largest {
			largest = least
			answer = sentence("The clock of %s is %s by about %s or more.", v.Plain("series", row), direction,
				timetext.ShortMillis(least))
		}
	}
	return answer
}

// fixedTimeAnswers answers the subcommands of fence time that have no parameters.
var fixedTimeAnswers = map[string]string{
	"compiler": "If the editor's clock is 2 min behind, the edited file is not recompiled.",
	"elapsed":  "Only the monotonic clock measures a duration correctly when the clock is set.",
	"budget":   "To meet a timeout, each service must pass on the time left, minus the delay.",
	"truetime": "Commit wait puts the timestamps in order; without it, about half are misordered.",
	"lease":    "A lease is unsafe if the holder's clock is slow or the server's clock is fast.",
	"evidence": "Clocks show when and how long; only messages and versions show the order.",
	"scales":   "UTC counts atomic seconds, and adds leap seconds to stay close to solar time.",
}

// seismicAnswer judges only the methods that suit sensors in the field, which share no LAN.
func seismicAnswer(v *views.View) string {
	serves := func(method string) string { return v.Plain("serves", v.RowsWhere("method", method)[0]) }
	switch gps, ntp := serves("GPS"), serves("NTP (Internet)"); {
	case gps == "no":
		return "Neither GPS nor NTP over the Internet is precise enough."
	case gps == "barely":
		return "GPS is borderline, and NTP over the Internet is not precise enough."
	case ntp == "no":
		return "Use GPS; NTP over the Internet is not precise enough."
	case ntp == "barely":
		return "Use GPS; NTP over the Internet is borderline."
	}
	return "Both GPS and NTP over the Internet are precise enough."
}

// TimeAnswer returns the answer of a subcommand of fence time.
func TimeAnswer(name string) TableAnswer {
	return func(v *views.View) string {
		if v.Rows() == 0 {
			return ""
		}
		switch name {
		case "offsets":
			_, size := largestIn(v, "offset_ms")
			return "The clocks are up to " + timetext.ShortMillis(size) + " away from true time."
		case "wedge":
			_, size := largestIn(v, "error_ms")
			return "A single exchange misjudges the clock's offset by up to " + timetext.ShortMillis(size) + "."
		case "errors":
			row, size := largestIn(v, "error_ms")
			return sentence("The largest error is %s, with %s.", timetext.ShortMillis(size), v.Plain("method", row))
		case "precision":
			medians := v.Numbers("error_us_p50")
			return sentence("The median error ranges from %s to %s, depending on the method.",
				timetext.ShortMillis(slices.Min(medians)/1000), timetext.ShortMillis(slices.Max(medians)/1000))
		case "seismic":
			return seismicAnswer(v)
		case "resync":
			if rows := v.RowsWhere("within_delta", "yes"); rows != nil {
				longest := v.Number("interval_s", rows[len(rows)-1])
				return "Resynchronise the clocks at least every " + timetext.ShortMillis(1000*longest) + "."
			}
		}
		return fixedTimeAnswers[name]
	}
}

// ClockErrors summarises the errors of many machines by synchronisation method.
func ClockErrors(f frame.Frame) *document.Brief {
	v := views.Of(f)
	l := &document.Listing{Columns: []document.Column{{Head: "method", Left: true}, {Head: "median error"},
		{Head: "largest"}}}
	methods := sliceutil.Map(v.RowsWhere(), func(i int) string { return v.Plain("method", i) })
	for _, method := range sliceutil.Distinct(methods) {
		errors := sliceutil.Map(v.RowsWhere("method", method), func(i int) float64 { return v.Number("error_ms", i) })
		slices.Sort(errors)
		l.Rows = append(l.Rows, []document.Cell{{Text: method}, {Text: timetext.ShortMillis(errors[(len(errors)-1)/2])},
			{Text: timetext.ShortMillis(errors[len(errors)-1]), Style: display.Bold}})
	}
	return &document.Brief{Answer: TimeAnswer("errors")(v), Body: []document.Block{l}, Ran: f.Caption(),
		More: "--all shows every machine; -o errors.png draws the distributions."}
}
