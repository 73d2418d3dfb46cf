// Package sweepspec reads what a user writes about a sweep, and records what ran. The commands and package study share
// it, so that both accept the same syntax. It has three parts:
//
//   - Arguments. A [Reader] applies a parameter file, values, expressions and axes to the lease model. [ReadGrid],
//     [ReadCosts] and [ReadSearch] read arguments of the form name=values. The defaults for margins and trials are here
//     too.
//   - Columns and cells. [FindColumn], [MatchRows] and [ParseCondition] interpret a user's words for them.
//   - Records. A [Record] holds the parameters and input files of a result, for its stored origin.
package sweepspec

import (
	"fmt"
	"strconv"
	"strings"

	"fence/fencekit"
	"fence/fencekit/protocol"
	"fence/internal/input/duration"
	"fence/internal/usererr"
)

// ParseAxis parses the values of a parameter: a list, whose items may be ranges.
func ParseAxis(name, list string) (fencekit.Axis, error) {
	if name == "seed" {
		seeds, err := parseSeeds(list)
		return fencekit.Axis{Name: name, Values: seeds}, err
	}
	values, err := expandList(list, func(item string) ([]string, error) { return ExpandRange(name, name, item) })
	return fencekit.Axis{Name: name, Values: values}, err
}

// ParseKnob is like [ParseAxis] for a knob. Values that contain commas are in square brackets: [P1,P2],[P2,P1].
func ParseKnob(name, list string) ([]string, error) {
	if strings.HasPrefix(list, "[") && strings.HasSuffix(list, "]") {
		return strings.Split(list[1:len(list)-1], "],["), nil
	}
	return expandList(list, func(item string) ([]string, error) { return ExpandKnob(name, strings.TrimSpace(item)) })
}

// expandList returns the values of all items of a list.
func expandList(list string, expand func(item string) ([]string, error)) (all []string, err error) {
	for _, item := range split(list) {
		values, err := expand(item)
		if err != nil {
			return nil, err
		}
		all = append(all, values...)
	}
	return all, nil
}

// split splits a list at the commas outside parentheses.
func split(list string) (out []string) {
	depth, from, inQuotes := 0, 0, false
	for i, c := range list {
		switch {
		case c == '"' && depth > 0 && list[i-1] != '\\':
			inQuotes = !inQuotes
		case inQuotes: // the name of a file may have any character
		case c == '(':
			depth++
		case c == ')':
			depth--
		case c == ',' && depth == 0:
			out = append(out, list[from:i])
			from = i + 1
		}
	}
	return append(out, list[from:])
}

// ExpandRange returns the values of a range of the given parameter, or the item itself if it is no range. A range of
// whole numbers needs no step. Errors use name. An item with parentheses is a distribution, whose file names may
// contain dots and slashes.
func ExpandRange(parameter, name, item string) ([]string, error) {
	from, rest, isRange := strings.Cut(item, "..")
	if !isRange || strings.Contains(item, "(") {
		return []string{item}, nil
	}
	if strings.ContainsAny(from, "*/") {
		return nil, fmt.Errorf("%s = %q: a range cannot contain expressions; list the values with commas instead",
			name, item)
	}
	to, step, ok := strings.Cut(rest, "/")
	if p, err := fencekit.LookupParameter(parameter); !ok && err == nil && p.Kind == "whole number" {
		step, ok = "1", true
	}
	if !ok || strings.HasPrefix(to, ".") { // .5 after two points is three points and 5 to whoever reads it
		return nil, fmt.Errorf("%s = %q: a range must be from..to/step, such as 0s..2s/250ms", name, item)
	}
	x, err := fencekit.Range(parameter, from, to, step)
	for _, each := range usererr.Each(err) {
		if e, ok := each.(*usererr.Error); ok && e.Parameter != "" {
			e.Parameter = name
		}
	}
	return x.Values, err
}

// ExpandKnob is like [ExpandRange] for a knob, whose range may be of numbers or of durations.
func ExpandKnob(name, item string) ([]string, error) {
	from, rest, _ := strings.Cut(item, "..")
	_, step, _ := strings.Cut(rest, "/")
	number := func(text string) bool { _, err := strconv.ParseFloat(text, 64); return err == nil }
	switch {
	case number(from) && (number(step) || !duration.Valid(step)):
		return ExpandRange("drift", name, item)
	case duration.Valid(from):
		return ExpandRange("margin", name, item)
	}
	return []string{item}, nil
}

// MostProcesses is the largest number of processes that a user may ask for, and Processes is the default.
const MostProcesses, Processes = 1000, 3

// ParseSizes parses numbers of processes: a list, whose items may be ranges with an optional step.
func ParseSizes(list string) (all []protocol.Setting, err error) {
	texts, err := expandList(list, func(item string) ([]string, error) {
		if strings.Contains(item, "..") && !strings.Contains(item, "/") {
			item += "/1"
		}
		return ExpandKnob("n", strings.TrimSpace(item))
	})
	for _, text := range texts {
		n, bad := strconv.Atoi(text)
		if bad != nil || n < 1 || n > MostProcesses {
			err = strconv.ErrRange
		}
		all = append(all, protocol.Setting{N: n})
	}
	if err != nil {
		return nil, fmt.Errorf("n = %q: must be numbers from 1 to %d, such as 2,4,8 or 2..32", list, MostProcesses)
	}
	return all, nil
}
