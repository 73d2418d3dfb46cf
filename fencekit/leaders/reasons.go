package leaders

import (
	"regexp"
	"strings"
	"sync"
)

// reasonClause matches the usual forms of a reason.
var reasonClause = sync.OnceValue(func() *regexp.Regexp {
	forms := []string{
		`(?i:\b(because |due to |(reason|cause|err|error)[=:]).+)`,
		`\w [^\s:]+: (\w+ .+|E[A-Z]{4,}$)`, // after a colon: a phrase, or the name of an errno
		`\w \(\pL+ \pL[^()]*\)\.?$`,        // a phrase in brackets
		`(?i:lost|losing) .* - \pL+ \pL.*`, // after a dash, unless that only ends a logger's prefix
	}
	return regexp.MustCompile(strings.Join(forms, "|"))
})

// noReason matches an empty error, and Go's timeout messages, which appear whatever the cause.
var noReason = sync.OnceValue(func() *regexp.Regexp {
	const empty = `^\w+(= |[=:] ?(<nil>|(nil|null|None|false)\b))`
	return regexp.MustCompile(empty + "|" + strings.Join(goTimeouts, "|"))
})

// goTimeouts are the errors with which Go programs report that a deadline has passed.
var goTimeouts = []string{"context deadline exceeded", "timed out waiting for the condition"}

// givesReason reports whether a program's message seems to say why something happened.
func givesReason(message string) bool {
	clause := reasonClause().FindString(message)
	return clause != "" && !noReason().MatchString(clause)
}
