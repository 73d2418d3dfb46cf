package locks

import (
	"maps"
	"slices"
	"strings"

	"fence/fencekit/protocol"
	"fence/internal/lazyregexp"
)

// losesDisk matches a fault such as "at 5s crash S lose".
var losesDisk = lazyregexp.New(`lose\s*(;|\n|#|$)`)

// prevents returns the counters of writes that the knobs keep at 0 by design.
func prevents(_ *protocol.Algorithm, s protocol.Setting) (measures []string) {
	if !anyClientHas(s, "check", "clock", "gate") {
		measures = append(measures, "aborted")
	}
	if s.Text("fence") == "none" {
		return append(measures, "refused")
	}
	comparesTokens := slices.Contains([]string{"lower", "owner", "strict"}, s.Text("fence"))
	canForget := s.Duration("forget") > 0 || s.Duration("rollback-at") > 0 || losesDisk.MatchString(s.Text("fault"))
	if !comparesTokens || canForget {
		return measures
	}
	measures = append(measures, "work_destroyed")

	// A newer grant has a higher token if the service remembers its grants, and issues a token with each. A waiter's
	// session has its token before the grant, and a renewal that overwrites the lock keeps the old one.
	remembers := s.Int("failovers") == 0 && s.Text("fault") == ""
	issuesAtGrant := s.Text("token") == "service" && s.Text("queue") != "session" &&
		!anyClientHas(s, "renew-by", "overwrite")
	if remembers && issuesAtGrant {
		measures = append(measures, "newer_overwritten")
	}
	return measures
}

// anyClientHas reports whether a knob has one of some values, for all clients or for one.
func anyClientHas(s protocol.Setting, knob string, values ...string) bool {
	return slices.ContainsFunc(slices.Sorted(maps.Keys(s.Knobs)), func(name string) bool {
		return (name == knob || strings.HasSuffix(name, "."+knob)) && slices.Contains(values, s.Knobs[name])
	})
}
