package leaders

import (
	"slices"
	"strings"

	"fence/internal/display"
	"fence/internal/lazyregexp"
)

// These words make a line one about the lease. Each has one of subjectStems.
const (
	strongSubjects = `(un)?lock(s|ed|ing)?|lead(er|ers|ership|ing)|leases?|elect(ed|ion)|master|primary|mutex|` +
		`follower|standby|quorum|step(s|ped|ping)? down|backup state|(is|has)_?(leader|lease|lock)`
	// Other things are renewed or demoted too, so these count only in a log that also has a strong subject.
	weakSubjects = `renew(s|ed|ing|al|als)?|abdicat(es?|ed|ing)|demot(es?|ed|ing|ion)|deposed|resign(s|ed|ing)?|` +
		`relinquish(es|ed|ing)?|session (has )?expired`
)

var subjectStems = []string{"lock", "lea", "elect", "master", "primary", "mutex", "follower", "standby", "quorum",
	" down", "backup state", "renew", "abdicat", "demot", "deposed", "resign", "relinquish", "session ",
	"_down", "stepdown", "stepsdown", "steppeddown", "steppingdown", "backup_state", "backupstate",
	"session_exp", "session_has", "sessionexp", "sessionhas"}

var (
	strongSubject = lazyregexp.New(`(?i)\b(` + strongSubjects + `)\b`)
	anySubject    = lazyregexp.New(`(?i)\b(` + strongSubjects + `|` + weakSubjects + `)\b`)
	// spokenSubject is a word of a sentence, and not a part of the name of a logger or a file.
	spokenSubject = lazyregexp.New(`(?i)(^| )(` + strongSubjects + `|` + weakSubjects + `)[.,;:!]*( |$)`)

	// negation matches the common ways of saying that something did not happen. No guess depends on the list being
	// complete, since a word that is not known leaves a line undecided.
	negation = lazyregexp.New(`(?i)\b(not|no|non|never|without|cannot|unable|fail(s|ed|ing|ure)?|refus\w+|denied|` +
		`reject\w*|timed? ?out|(did|does|do|wo|ca|could|is|was|has)n’?t)\b`)

	messageField = lazyregexp.New(`(?:^| )(?:msg|message)=`)
	errorField   = lazyregexp.New(`(?i)^([\w.]*[._])?(err|error|exception)([._][\w.]*)?=`)
)

// A phrasing is a line, divided into its sentence and the rest.
type phrasing struct {
	words      []string // of the plain line; the msg= before a sentence is a word of its own
	inValue    []bool   // for each word, whether it continues the value of a field
	start, end int      // of the sentence
	prefixEnd  int      // the first word after the time, the level, the thread and the logger
}

func isField(word string) bool { return strings.Contains(word, "=") }

// wordsOf returns the words of a line, and the index of the first one after msg=, or 0.
func wordsOf(m message) (words []string, start int) {
	text := plain(m.text)
	at := messageField.FindStringIndex(text)
	if at == nil || m.isJSON {
		return strings.Fields(text), 0
	}
	header := strings.Fields(text[:at[1]])
	return slices.Concat(header, strings.Fields(text[at[1]:])), len(header)
}

// phrasingOf finds the sentence of a line. It reports false if the line is not about a lease.
func phrasingOf(m message) (phrasing, bool) {
	var p phrasing
	p.words, p.start = wordsOf(m)
	p.inValue = valueWords(m)
	if len(p.inValue) < len(p.words) { // msg= has become a word of its own
		p.inValue = slices.Insert(p.inValue, p.start, false)
	}
	p.end = p.nextField(p.start)
	p.prefixEnd = p.start
	hasPrefix := p.start == 0 && !m.isJSON
	if hasPrefix {
		p.findSentence()
	} else if stray := p.strayWords(); p.start == p.end && stray != nil { // the message begins with a field
		p.start, p.end = stray[0], p.nextField(stray[0])
	}
	// A field such as event=lease_lost serves as the sentence of a line that has none about the lease.
	event := slices.IndexFunc(p.words, func(word string) bool {
		return strings.HasPrefix(word, "event=") && strongSubject.MatchString(asWords(word))
	})
	if event >= 0 && (p.end-p.start < 2 || !anySubject.MatchString(p.sentence())) {
		p.start, p.end = event, event+1
	}
	if hasPrefix {
		p.prefixEnd = p.findPrefix()
	}
	p.prefixEnd = min(p.prefixEnd, p.start)

	if event >= 0 || anySubject.MatchString(plain(m.text)) {
		return p, true
	}
	name, _ := p.compound()
	return p, name != ""
}

// nextField returns the index of the first field from some word on, or the number of words.
func (p phrasing) nextField(from int) int {
	if i := slices.IndexFunc(p.words[from:], isField); i >= 0 {
		return from + i
	}
	return len(p.words)
}

// findSentence takes the first run of words between fields that has a subject, or else the first run. It then drops the
// time, the level and the logger, but never a negation.
func (p *phrasing) findSentence() {
	for from := 0; from < len(p.words); from = p.nextField(from) + 1 {
		isInError := from > 0 && errorField.MatchString(p.words[from-1])
		if isInError {
			break
		}
		for from < len(p.words) && p.inValue[from] {
			from++
		}
		if spokenSubject.MatchString(strings.Join(p.words[from:p.nextField(from)], " ")) {
			p.start, p.end = from, p.nextField(from)
			break
		}
	}
	run := strings.Join(p.words[p.start:p.end], " ") + " "
	first := len(run)
	if at := spokenSubject.FindStringIndex(run); at != nil {
		first = at[0] + 1
	}
	if at := negation.FindStringIndex(run); at != nil {
		first = min(first, at[0])
	}
	p.start += strings.Count(run[:startOfMessage(run, first)], " ")
	p.start = min(p.start, p.end)
}

// sentence returns the words of the sentence.
func (p phrasing) sentence() string {
	text := strings.Join(p.words[p.start:p.end], " ")
	if name, found := strings.CutPrefix(text, "event="); found {
		return asWords(name)
	}
	return text
}

// subject returns a pattern for the line's first strong subject, or else for its compound or its first weak subject.
func (p phrasing) subject() (word string, isStrong bool) {
	text := strings.ToLower(strings.Join(p.words, " "))
	if word := strongSubject.FindString(text); word != "" {
		return word, true
	}
	if strongSubject.MatchString(p.sentence()) { // a pattern matches no part of event=lease_lost
		return "event=", true
	}
	if name, _ := p.compound(); name != "" { // a name such as lock_file alone does not show that there is a lease
		return "*" + name + "*", namesEvent(name) && strongSubject.MatchString(asWords(name))
	}
	return anySubject.FindString(text), false
}

// pattern returns a pattern with the sentence from its first word on, and with the other words at some indexes. Words
// that have digits become *.
func (p phrasing) pattern(extra []int) string {
	const (
		fewestWords = 9
		mostWords   = 24
		wordsAfter  = 2 // the last subject or negation
	)
	end := p.start + fewestWords
	for i := p.start; i < p.end; i++ {
		if anySubject.MatchString(p.words[i]) || negation.MatchString(p.words[i]) {
			end = max(end, i+1+wordsAfter)
		}
	}
	end = min(end, p.start+mostWords, p.end)

	var pattern string
	hasGap := false
	for i, word := range p.words {
		if (i < p.start || i >= end) && !slices.Contains(extra, i) {
			hasGap = true
			continue
		}
		word = patternOfWord(word)
		switch {
		case word == "":
			hasGap = true
			continue
		case pattern == "":
			pattern = word
		case hasGap && i == p.start: // no blank follows msg=
			pattern += " *" + word
		case hasGap:
			pattern += " * " + word
		default:
			pattern += " " + word
		}
		hasGap = false
	}
	return pattern
}

// patternOfWord is like [fixedPart], but keeps a compound, such as an exception at the end of a long package name.
func patternOfWord(word string) string {
	fixed := fixedPart(word)
	name := compoundIn(word)
	if namesEvent(name) && !strings.Contains(fixed, name) {
		return "*" + name + "*"
	}
	return fixed
}

// fixedPart returns a word if other lines of its kind are likely to have it too, and otherwise "".
func fixedPart(word string) string {
	varies := strings.ContainsAny(word, "0123456789{}*\uFFFE\uFFFF") || len(word) > 30 || display.Line(word) != word
	if !varies {
		return word
	}
	if key, _, found := strings.Cut(word, "="); found && fixedPart(key) != "" {
		return key + "=*"
	}
	return ""
}
