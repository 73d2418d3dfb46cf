package renewal

import (
	"cmp"
	"slices"
	"strings"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/internal/usererr"
)

// A variant is another version or deployment of a system, which the user may have without knowing that it matters.
type variant struct {
	name   string
	when   string        // a condition such as "on ZooKeeper"
	mark   string        // the same for a table, if the variant can allow two leaders
	change func(*system) // turns a copy of the modelled system into the variant
	// asGiven means that the variant uses values which the modelled version corrects. Whoever gives such values may
	// well run it, so two leaders without a pause make the settings unsafe.
	asGiven bool
	// remedy returns a sentence on what makes the variant behave like the modelled system. If it is nil, the remedy
	// is longer timeouts.
	remedy func(*Lease) string
	// paste returns that remedy as comments to add to the settings, or nil if the lease does not need it.
	paste            func(*Lease) []string
	requires, detail string // see Risk
}

// option returns the client option that rules the variant out.
func (v variant) option() string { return "no-" + strings.TrimPrefix(v.name, "on-") }

// ClientOptions returns the value that ClientOption may have, if any, and then the options of [Lease.RuleOut].
func (l *Lease) ClientOptions() (options []string) {
	if own := l.behavior().Option; own != "" {
		options = append(options, own)
	}
	return append(options, sliceutil.Map(l.rules().variants, variant.option)...)
}

// RuleOut declares that the system is not one of its known variants, so that proposals and risks leave that variant
// out. The options are "no-release-on-cancel" and "no-old-client-go" for client-go, "no-old-patroni" and
// "no-zookeeper" for Patroni, and "no-consumer-protocol" for Kafka.
func (l *Lease) RuleOut(option string) error {
	options := sliceutil.Map(l.rules().variants, variant.option)
	i := slices.Index(options, option)
	switch {
	case len(options) == 0:
		return usererr.Op("renewal").Errorf("client-option = %q: this system has no variant left to rule out", option)
	case i < 0:
		return usererr.Op("renewal").Errorf("client-option = %q: must be %s to rule out a variant of this system",
			option, textutil.Join(options, "or"))
	}
	l.system = l.without(l.rules().variants[i]).system
	return nil
}

// without returns the settings for a system that is known not to be a variant.
func (l *Lease) without(v variant) *Lease {
	other, changed := *l, *l.rules()
	changed.variants = sliceutil.Where(changed.variants, func(w variant) bool { return w.name != v.name })
	changed.ruledOut = append(slices.Clone(changed.ruledOut), v.option())
	other.system = &changed
	return &other
}

// needsLongerTimeouts reports whether sound settings of the modelled system can fail in the variant, and longer ones
// prevent that. Sound settings need no correction, so they hold in a variant that uses them as given.
func (v variant) needsLongerTimeouts() bool { return v.remedy == nil && !v.asGiven }

// inWorstCase returns the settings for a system that is every variant which needs longer timeouts.
func (l *Lease) inWorstCase() *Lease {
	return l.in(sliceutil.Where(l.rules().variants, variant.needsLongerTimeouts)...)
}

// searchWorstCase returns the settings that a search finds for the worst case, as settings of l's own system, or nil.
func (l *Lease) searchWorstCase(search func(*Lease) *Lease) *Lease {
	found := search(l.inWorstCase())
	if found != nil {
		found.system = l.system
	}
	return found
}

// ifRuledOut returns a sentence on the client option that would shorten a proposal most, or "" if none would.
func (l *Lease) ifRuledOut(proposed *Lease, search func(*Lease) *Lease) (text string) {
	if proposed == nil {
		return ""
	}
	shortest := proposed.Lasts
	for _, v := range l.rules().variants {
		if !v.needsLongerTimeouts() {
			continue
		}
		if other := l.without(v).searchWorstCase(search); other != nil && other.Lasts < shortest {
			shortest = other.Lasts
			text = "If --client-option " + v.option() + " applies, a lease of " + timetext.Seconds(shortest) +
				" is enough."
		}
	}
	return text
}

// in returns the settings for a system that is all the variants at once.
func (l *Lease) in(variants ...variant) *Lease {
	other, changed := *l, *l.rules()
	for _, v := range variants {
		v.change(&changed)
	}
	other.system = &changed
	return &other
}

// variantRisks returns a risk for each variant that changes the verdict on g, the settings in force.
func (l *Lease) variantRisks(g *Lease, c concern) (all []risk) {
	addsOverlap := func(v variant) bool {
		other, _ := l.in(v).granted()
		return other.overlaps() && !g.overlaps()
	}
	for _, v := range l.rules().variants {
		r := risk{Risk: Risk{Name: v.name, Severity: MayLose, detail: v.detail}, isOfVariant: true}
		other, _ := l.in(v).granted()
		harm := c.harm(g, &other)
		if harm != "" {
			r.requires = v.requires
		}
		// A fence covers the shorter lease too. A watchdog covers only the lease that was asked for.
		isCovered := c.outlasts(g) && (l.rules().worker == "" || v.asGiven || other.Lasts >= g.Lasts)
		if addsOverlap(v) || c.outlasts(&other) && !isCovered {
			r.Severity, r.Mark, harm = MayOverlap, v.mark, twoLeaders
		}
		if harm == "" {
			continue
		}
		r.claim = v.when + ", " + harm
		if v.asGiven && addsOverlap(v) {
			r.Severity, r.headline = Unsafe, "Unsafe: "+v.when+", "+allowsTwo+"."
		}
		if v.remedy != nil {
			r.Remedy, r.isPasted = v.remedy(g), g.canPaste() && v.paste(g) != nil
			all = append(all, r)
			continue
		}
		// The user may have several variants, so the timeouts must hold in all of them. One that allows two leaders
		// can be left out, since its own remedy covers the combination.
		combined := sliceutil.Where(l.rules().variants, func(w variant) bool {
			return w.name == v.name || w.remedy == nil && !addsOverlap(w)
		})
		r.fix = l.safeIn(combined, func(fix *Lease) bool {
			return c.harm(g, fix) == "" && (c.outlasts(g) || !c.outlasts(fix))
		})
		r.Remedy = l.recommend("There, use ", r.fix)
		if r.fix != nil && r.Severity == MayLose && r.fix.Deadline > g.Deadline {
			r.Remedy = "There, use a " + l.deadlineName() + " of " + timetext.Seconds(r.fix.Deadline) + " and a " +
				l.leaseName() + " of at least " + timetext.Seconds(r.fix.Lasts) + "."
		}
		all = append(all, r)
	}
	return all
}

// safeIn returns the shortest settings that lower no value, and are safe and pass a test in the combined variants. It
// returns nil if there are none.
func (l *Lease) safeIn(variants []variant, passes func(*Lease) bool) *Lease {
	base := l.uncut()
	safe := base.in(variants...).shortest(base.Lasts, func(other *Lease) bool {
		return other.Deadline >= base.Deadline && passes(other)
	})
	if safe != nil {
		safe.system = base.system
	}
	return safe
}

// recommend completes a sentence with the lease of fix, which may be nil.
func (l *Lease) recommend(opening string, fix *Lease) string {
	if fix == nil {
		return opening + "a shorter " + l.deadlineName() + "."
	}
	return opening + "a " + l.leaseName() + " of " + timetext.Seconds(fix.Lasts) + "."
}

func (l *Lease) leaseName() string    { return cmp.Or(l.rules().leaseName, "lease") }
func (l *Lease) deadlineName() string { return cmp.Or(l.rules().deadlineName, "deadline") }

// withOwnPeriod returns the system for a client that renews at the user's period, although the modelled one cannot.
// Such a client has another syntax too.
func (l *Lease) withOwnPeriod() *system {
	s := *l.rules()
	s.hazards = append(slices.Clone(s.hazards), hazard{Risk: Risk{Name: "other-client",
		Severity: MayLose, Text: "The figures assume another client, because " + s.behavior.client +
			" derives the renewal period from the lease."}})
	s.renewals, s.paste, s.behavior.client = 0, nil, "renewals every "+timetext.Seconds(l.Retry)
	return &s
}
