package captions

import (
	"strings"
)

// ParseArguments returns the values of some arguments of the form NAME=VALUE, by name. It omits recordings, since a log
// names those without the user's folders.
func ParseArguments(arguments ...string) map[string]string {
	typed := map[string]string{}
	for _, argument := range arguments {
		if name, value, _ := strings.Cut(argument, "="); !strings.Contains(value, "file(") {
			typed[name] = value
		}
	}
	return typed
}
