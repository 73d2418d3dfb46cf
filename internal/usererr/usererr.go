// Package usererr provides errors with two messages. The message for programmers begins with the package and the
// operation. The one that [Plain] returns is for the user who typed a flag or wrote a file.
//
// Commands therefore need not edit the text of an error, which would break when a message changes or a file has the
// name of a package. Plain cannot simplify an error that was wrapped without %w.
package usererr

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Op is a package, and perhaps what it was doing, as in "trace: read".
type Op string

// In adds what the package was doing.
func (op Op) In(doing string) Op { return op + ": " + Op(doing) }

// Error reads "Op: Parameter = Value: Err", without the parts that are empty.
type Error struct {
	Op               Op
	Parameter, Value string // the value as it is shown
	Err              error
	plain            error // Err with the plain ones of its Words
}

// Words are an argument of Errorf that reads differently in a plain text.
type Words struct{ Go, Plain string }

func (w Words) String() string { return w.Go }

// Errorf is [fmt.Errorf] behind op.
func (op Op) Errorf(format string, args ...any) error {
	plain := slices.Clone(args)
	for i, arg := range args {
		if w, ok := arg.(Words); ok {
			plain[i] = w.Plain
		}
	}
	return &Error{Op: op, Err: fmt.Errorf(format, args...), plain: fmt.Errorf(format, plain...)}
}

// Parameter is the name of a parameter whose value is refused.
type Parameter string

// Errorf returns an error that reads "NAME = " and then the formatted text, which begins with the value.
func (p Parameter) Errorf(format string, args ...any) error {
	return &Error{Parameter: string(p), Err: fmt.Errorf(format, args...)}
}

// IsRefusedBy reports whether err, or an error that it wraps or joins, refuses the parameter's value.
func (p Parameter) IsRefusedBy(err error) bool {
	switch err := err.(type) {
	case nil:
		return false
	case *Error:
		return err.Parameter == string(p) || p.IsRefusedBy(err.Err)
	case joined:
		return slices.ContainsFunc(err.Unwrap(), p.IsRefusedBy)
	}
	return p.IsRefusedBy(errors.Unwrap(err))
}

func (e *Error) Error() string { return ending(string(e.Op), ": ") + e.subject() + e.Err.Error() }

func (e *Error) subject() string { return ending(e.Parameter, " = ") + ending(e.Value, ": ") }

func ending(text, end string) string {
	if text == "" {
		return ""
	}
	return text + end
}

// Unwrap returns what went wrong.
func (e *Error) Unwrap() error { return e.Err }

// LineError is an error at a line of a file, counted from 1.
type LineError struct {
	Line int
	Err  error
}

// AtLine returns err as a [LineError].
func AtLine(line int, err error) error { return &LineError{line, err} }

func (e *LineError) Error() string { return fmt.Sprintf("line %d: %v", e.Line, e.Err) }

// Unwrap returns the error without its line.
func (e *LineError) Unwrap() error { return e.Err }

// Plain returns the text of an error without any Op, and without a Value that stands before it already.
func Plain(err error) string { return plain(err, "") }

func plain(err error, before string) (said string) {
	if e, ok := err.(*Error); ok {
		if said = e.subject(); e.Parameter == "" && strings.Contains(before, strings.TrimSuffix(e.Value, `"`)) {
			said = "" // without its last quote, since it may be cut short
		}
		return said + plain(cmp.Or(e.plain, e.Err), before+said)
	}
	rest, wrapped := err.Error(), Each(err)
	if inner := errors.Unwrap(err); inner != nil {
		wrapped = []error{inner}
	} else if _, several := err.(joined); !several {
		return rest
	}
	for _, inner := range wrapped {
		if own, after, ok := strings.Cut(rest, inner.Error()); ok {
			said, rest = said+own+plain(inner, before+own), after
		}
	}
	return said + rest
}

type joined interface{ Unwrap() []error }

// Each returns the errors that were joined into one, or else that one.
func Each(err error) []error {
	if j, ok := err.(joined); ok {
		return j.Unwrap()
	}
	return []error{err}
}

// Causes returns what each of the joined errors wraps, without what they put before it, such as a line.
func Causes(err error) error {
	causes := slices.Clone(Each(err))
	for i, e := range causes {
		causes[i] = cmp.Or(errors.Unwrap(e), e)
	}
	return errors.Join(causes...)
}

// Bare returns an error without its own Op, for a package that puts its own there.
func Bare(err error) error {
	if e, ok := err.(*Error); ok {
		return &Error{"", e.Parameter, e.Value, e.Err, e.plain}
	}
	return err
}

// Timed returns somebody's own algorithm, which has set a timer, as a T. It panics if the method Timeout is missing.
func Timed[T any](algorithm any, timer, parameters string) T {
	timed, has := algorithm.(T)
	if !has {
		panic(fmt.Sprintf("%T sets the timer %q: must have a method Timeout(%s)", algorithm, timer, parameters))
	}
	return timed
}
