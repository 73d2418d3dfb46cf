package captions

import (
	"strings"

	"fence/internal/input/filename"
)

// ParseArguments returns the values of some arguments of the form NAME=VALUE, by name. It omits recordings, since a log
// names those without the user's folders.
func ParseArguments(arguments ...string) map[string]string {
	typed := map[string]string{}
	for _, argument := range arguments {
		if name, value, _ := strings.Cut(argument, "="); !filename.IsIn(value) {
			typed[name] = value
		}
	}
	return typed
}
