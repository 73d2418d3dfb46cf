package leaders

import (
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

// A compound is a name in snake or camel case with a subject among its words, such as lease_lost or onLeadershipLost.
// Loggers, threads and settings have such names too. They are on lines of every kind, so they must not count.

const longestCompound = 80

var (
	letterRun = lazyregexp.New(`[A-Za-z][A-Za-z_]*`)

	// changeWords matches the words, other than those for trouble, that make a name one of an event.
	changeWords = lazyregexp.New(`(?i)^on |\b(acquired|obtained|granted|gained|won|elected|became|released|renewed|` +
		`changed?|ended|stop(ped)?|demoted|deposed|resigned|relinquished|abdicated|down)\b`)
	componentName = lazyregexp.New(`(?i) (elector|election|selector|latch|manager|service|client|controller|` +
		`coordinator|renewer|keeper|monitor|watcher|listener|handler|provider|runner|worker|thread|loop|impl)$`)
	otherMeaning = lazyregexp.New(`(?i)\bprimary keys?\b`)
)

// asWords separates the words of names such as lease_lost and HALeaseLost.
func asWords(text string) string {
	isUpper := func(i int) bool { return text[i] >= 'A' && text[i] <= 'Z' }
	isLower := func(i int) bool { return i < len(text) && text[i] >= 'a' && text[i] <= 'z' }

	var b strings.Builder
	for i := range len(text) {
		beginsWord := i > 0 && isUpper(i) && (isLower(i-1) || isUpper(i-1) && isLower(i+1))
		if beginsWord {
			b.WriteByte(' ')
		}
		b.WriteByte(text[i])
	}
	return strings.ReplaceAll(b.String(), "_", " ")
}

// compoundIn returns the first compound in a word that does not name a part of a program, or "".
func compoundIn(word string) string {
	for _, name := range letterRun.FindAllString(word, -1) {
		words := asWords(name)
		isCompound := words != name && len(name) <= longestCompound && anySubject.MatchString(words)
		if !isCompound || otherMeaning.MatchString(words) {
			continue
		}
		if !componentName.MatchString(words) || reportsTrouble(words) {
			return name
		}
	}
	return ""
}

// namesEvent reports whether a compound says that something has happened.
func namesEvent(name string) bool {
	words := asWords(name)
	return reportsTrouble(words) || changeWords.MatchString(words)
}

// compound returns the first compound that the line is about and the index of its word, or "" and -1.
func (p phrasing) compound() (name string, index int) {
	for i, word := range p.words {
		if key, value, found := strings.Cut(word, "="); found {
			name = compoundOfField(key, value)
		} else {
			name = compoundIn(word)
		}
		mayBeLogger := i < p.prefixEnd && !isField(word) && !p.inValue[i]
		if name != "" && (!mayBeLogger || namesEvent(name)) {
			return name, i
		}
	}
	return "", -1
}

// compoundOfField returns the compound in reason=lease_lost or in lease_held=false, and none for lock_timeout=5s.
func compoundOfField(key, value string) string {
	if originKey.MatchString(key) {
		return ""
	}
	if name := compoundIn(value); name != "" {
		return name
	}
	name := compoundIn(key)
	isSwitch := slices.Contains([]string{"true", "false", "yes", "no"}, strings.ToLower(value))
	if isSwitch || trouble.MatchString(asWords(name)) {
		return name
	}
	return ""
}
