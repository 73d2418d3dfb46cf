package study

import (
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
)

// Versions up to 0.5.0 stored no notes. This file recovers those that follow from a table's columns, its origin and its
// captions.

// withAllNotes prepares a frame for a table. If it has no notes, it gets those that follow from its columns.
func withAllNotes(f frame.Frame) frame.Frame {
	if f.Notes() == nil {
		f = evidence.WithBasisNotes(evidence.FromColumns(f, nil)).WithCaption(f.Caption())
	}
	return withCaptionAsNote(f)
}

// withOldNotes gives a stored frame without notes those that follow from its origin, its short caption and its note on
// the horizon. Each of the three may be empty.
func withOldNotes(f frame.Frame, o origin, summary, horizon string) frame.Frame {
	f = withAllNotes(f)
	if summary != "" {
		f = evidence.Add(evidence.WithDescription(f, f.Caption()), frame.Note{Kind: evidence.OldSummary, Text: summary})
	}
	if horizon != "" {
		isLowered := func(c frame.Column) bool {
			return isStatistic(c) && !strings.HasPrefix(c.Name, "abort") && c.Name != "sent"
		}
		notes := []frame.Note{evidence.Doubt(evidence.Horizon, horizon, 0)}
		f = evidence.AddWhere(f, isLowered, func(int) []frame.Note { return notes })
	}
	if o.text("sampling") != "" {
		f = evidence.Add(f, evidence.Doubt(evidence.Tails, evidence.AssumedTails, 0))
	}
	return withOldRepetitions(f, o)
}

func withOldRepetitions(f frame.Frame, o origin) frame.Frame {
	noun := "trial"
	if o.text("family") != "" {
		noun = "run"
	}
	seed, err := strconv.ParseUint(o.text("seed"), 10, 64)
	if err != nil || o.text(noun+"s") == "" {
		return f
	}
	own, err := f.Column("trials")
	return f.WithNotes(func(row int) []frame.Note {
		text := o.text(noun + "s")
		if err == nil && noun == "trial" && strings.Trim(own.Text(row), "0123456789") == "" && !own.Missing(row) {
			text = own.Text(row)
		}
		n, _ := strconv.Atoi(text)
		return evidence.RepetitionNotes(n, noun, seed)
	})
}
