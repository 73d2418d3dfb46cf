// Package sweepspec parses the user's description of a sweep: lists, ranges, sizes and parameter files. The command line
// and package study share it, so that both accept the same syntax. Whether the values can be run is checked later, by
// the engine.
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

// Axis reads the values of a parameter: a list, whose items may be ranges.
func Axis(name, list string) (fencekit.Axis, error) {
	if name == "seed" {
		seeds, err := seedsIn(list)
		return fencekit.Axis{Name: name, Values: seeds}, err
	}
	values, err := each(list, func(item string) ([]string, error) { return Like(name, name, item) })
	return fencekit.Axis{Name: name, Values: values}, err
}

// Knob reads the values of a knob as Axis does. Values that contain commas are in square brackets: [P1,P2],[P2,P1].
func Knob(name, list string) ([]string, error) {
	if strings.HasPrefix(list, "[") && strings.HasSuffix(list, "]") {
		return strings.Split(list[1:len(list)-1], "],["), nil
	}
	return each(list, func(item string) ([]string, error) { return Steps(name, strings.TrimSpace(item)) })
}

func each(list string, spelledOut func(item string) ([]string, error)) (all []string, err error) {
	for _, item := range split(list) {
		values, err := spelledOut(item)
		if err != nil {
			return nil, err
		}
		all = append(all, values...)
	}
	return all, nil
}

// split splits a list at the commas that stand outside parentheses.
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

// Like returns the values of an item: those of a range of the given parameter, or the item itself. A range of whole
// numbers needs no step. Errors use name. An item with parentheses is a distribution, whose file names may contain dots
// and slashes.
func Like(parameter, name, item string) ([]string, error) {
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

// Steps returns the values that one value of a knob stands for: those of a range of numbers or durations, or itself.
func Steps(name, item string) ([]string, error) {
	from, rest, _ := strings.Cut(item, "..")
	_, step, _ := strings.Cut(rest, "/")
	number := func(text string) bool { _, err := strconv.ParseFloat(text, 64); return err == nil }
	switch {
	case number(from) && (number(step) || !duration.Valid(step)):
		return Like("drift", name, item)
	case duration.Valid(from):
		return Like("margin", name, item)
	}
	return []string{item}, nil
}

// MostProcesses is how many processes words may give an algorithm, and Processes how many it has where they give none.
const MostProcesses, Processes = 1000, 3

// Sizes reads numbers of processes: a list, whose items may be ranges, with a step or without.
func Sizes(list string) (all []protocol.Setting, err error) {
	texts, err := each(list, func(item string) ([]string, error) {
		if strings.Contains(item, "..") && !strings.Contains(item, "/") {
			item += "/1"
		}
		return Steps("n", strings.TrimSpace(item))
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
