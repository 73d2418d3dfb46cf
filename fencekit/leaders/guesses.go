package leaders

import (
	"slices"
	"strings"

	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// A wrong guess can hide a loss or a second leader, and no list has all the ways of saying no. So a line gets a key
// only if Fence knows all its words: a phrase of that key, fillers and names. Any other line is undecided.

const (
	office   = `(?:leader|master|primary)\b`
	article  = `(?:a |the )?`
	becomes  = `(?:bec[ao]m\w+|enter\w*|(?:transition|switch|chang)\w* (?:from \w+ )?to) `
	stepDown = `step(?:ping|ped|s) down`
)

// A phrase is the words that state what a key means.
type phrase struct {
	role  role
	words *lazyregexp.Regexp
}

func newPhrase(r role, alternatives ...string) phrase {
	return phrase{r, lazyregexp.New(`(?i)\b(?:` + strings.Join(alternatives, "|") + `)\b`)}
}

// keyPhrases are tried in this order.
var keyPhrases = []phrase{
	newPhrase(demoted, becomes+article+`(?:follower|standby|backup state)`),
	newPhrase(releases, stepDown+`,? (?:for|on|as|due to) `+article+`(?:graceful )?(?:shutdown|request|requested)`,
		`(?:shutting down|shutdown)[,:]? `+stepDown, `releas(?:ed|ing)`, `unlocked`, `resign(?:ed|ing)`,
		`relinquish(?:ed|ing)`),
	newPhrase(fails, `lost (?:the )?(?:connection|contact) (?:to|with)`,
		`(?:failed to|unable to|could not|couldnt|cannot|cant) (?:reach|connect to|contact)`),
	newPhrase(loses, `lost`, `losing`, `no longer(?: holds?| holding| ha(?:s|ve))?`,
		`(?:lease|lock|leadership)(?: was| is| has| has been)? (?:revoked|expired)`, // "revoked lease" may be another's
		`not `+article+office+` any ?more`, `demot(?:ed|ing)`, `deposed`, `abdicat(?:ed|ing)`, stepDown,
		`stopped leading`),
	newPhrase(follows, `following`, `not `+article+office, `not (?:acquired|obtained|elected|granted)`,
		`held by another(?: \w+)?`, `already locked`, `(?:as|am|now) `+article+`(?:follower|standby)`),
	newPhrase(asks, `(?:attempting|trying|waiting) (?:to (?:acquire|obtain|get|become|take)|for)`, `acquiring`,
		`campaigning`),
	newPhrase(leads, `renewed`, `refreshed`, `extended`, `still `+article+`(?:`+office+`|leading|hold(?:s|ing)?)`),
	newPhrase(acquires, `(?:re-?)?acquired`, `obtained`, `elected`, `won`, `granted`, `gained`, `^locked`,
		`(?:got|took) (?:the )?(?:lock|lease|leadership)`, `promoted (?:self )?to`, `(?:started|now) leading`,
		`(?:promoting from standby, )?(?:`+becomes+`|now )`+article+`(?:new )?`+office),
}

var (
	// filler matches a word that changes no phrase's meaning.
	filler = lazyregexp.New(`(?i)^(a|an|the|this|its|our|my|i|im|we|me|myself|self|am|is|are|was|has|have|been|now|` +
		`still|again|successfully|as|of|for|on|in|at|to|with|and|lock|lease|leader|leadership|election|` +
		`master|primary|mutex|latch|key|role|state|mode|cluster|distributed|service|` +
		`node|instance|server|host|member|pod|process|` +
		`epoch|term|round|token|shard|partition|job|ttl|until|utc|ms|seconds|` +
		`shutting|down|shutdown|trace|debug|info)?$`)
	preposition = lazyregexp.New(`(?i) (of|for|on)$`)
	// beforeDomain matches the words before the name of what is led.
	beforeDomain = lazyregexp.New(`(?i)\b(leader|leadership|master|primary) (of|for)$`)
	// identifier matches a number, an id or a path.
	identifier = lazyregexp.New(`\d|\pL(/|_|\.|::|@)\pL`)

	// otherParty matches the words for a host that is not, or may not be, the one that logs them.
	otherParty = lazyregexp.New(`(?i)\b(behalf|peers?|another|others?|remote|someone|nobody|none)\b` +
		`|\b(of|for|to) (the )?((n|node|host|server|pod|instance|member|replica)[-_ ]?\d|\d+(\.\d+){3})` +
		`|\b(granted|elected) \pL\S*\d`)
	recipient    = lazyregexp.New(`(?i)\bto\b`)
	ownRecipient = lazyregexp.New(`(?i)\bto (me|myself|self|this)\b`)

	clauseEnd   = lazyregexp.New(`(?i)[,;:.!] | - | \(| (because|due to|after) `)
	conditional = lazyregexp.New(`(?i)\b(if|unless|whether|otherwise)\b`)

	namesOffice = lazyregexp.New(`(?i)\b(lead|elect|master|primary)`)

	// newsWords matches the words in which any host may report who leads, or that nobody does.
	newsWords = lazyregexp.New(`(?i)\b(elected|new|current|changed|detected|discovered|found|no|lost) ` +
		article + office +
		`|\b` + office + `:? (is|was|has|changed?|elected|selected|lost)\b` +
		`|\b(is|was|has been) (now |still |not |no longer )?(elected )?(as )?(the )?(new )?` + office)

	// firstPerson matches the words that make such a line one about its own host.
	firstPerson = lazyregexp.New(`(?i)\b(I|Im|we|me|myself|self)\b` +
		`|\bthis (node|instance|server|host|member|pod|process)\b` +
		`|\b` + office + ` (lock|lease|latch|role|status|key)\b|^(\S+: )?(became|becoming) `)

	outcomeField = lazyregexp.New(`(?i)^(ok|success\w*|result|outcome|status|state|code|reason|cause)=`)
	goodOutcome  = lazyregexp.New(`(?i)=(ok|true|yes|success\w*|succeeded|leader)$`)
	switchField  = lazyregexp.New(`(?i)=(true|false|yes|no)$`)
	falseField   = lazyregexp.New(`(?i)=(false|no)$`)
	emptyField   = lazyregexp.New(`(?i)=(<nil>|nil|null|none|false)?$`)
)

// A guess is the key that a line's words suggest.
type guess struct {
	role     role
	proposed role  // for an undecided line, the key of the first phrase in it, if any
	isNews   bool  // it seems to name the leader, so any host may log it
	fields   []int // the words outside the sentence that the pattern needs, to tell this line from others
}

// guessOf returns the guess for a line. Raw is the line with its quotes.
func guessOf(p phrasing, raw string) guess {
	text := p.sentence()
	g := guess{role: undecided, isNews: newsWords.MatchString(text) && !firstPerson.MatchString(text)}
	stated := statedRole(text, raw)
	contrary := slices.Concat(p.prefixAgainst(stated), p.fieldsAgainst(stated))
	stray := p.strayWords()
	if stray != nil && statedRole(p.wholeMessage(), raw) != stated {
		contrary = append(contrary, stray...)
	}
	if stated != undecided && !g.isNews && contrary == nil {
		g.role = stated
		return g
	}
	if i := slices.IndexFunc(keyPhrases, func(x phrase) bool { return x.words.MatchString(text) }); i >= 0 {
		if !negation.MatchString(keyPhrases[i].words.ReplaceAllString(text, "")) && contrary == nil {
			g.proposed = keyPhrases[i].role
		}
	}
	if stated != undecided {
		g.fields = contrary
	}
	g.fields = append(g.fields, stray...)
	g.fields = p.fewOf(g.fields)

	// The user must be able to decide leader=true and leader=false differently.
	hasSubject := anySubject.MatchString(text)
	for i, word := range p.words {
		isOutside := i < p.start || i >= p.end
		if isOutside && (switchField.MatchString(word) || outcomeField.MatchString(word)) {
			g.fields = append(g.fields, i)
		}
		if isOutside && !hasSubject && anySubject.MatchString(word) {
			g.fields = append(g.fields, p.marksOfField(i)...)
			hasSubject = true
		}
	}
	if name, i := p.compound(); name != "" && (!hasSubject || namesEvent(name)) {
		g.fields = append(g.fields, i)
	}
	return g
}

// fewOf returns as many of some words as a pattern has room for. Those for trouble come first.
func (p phrasing) fewOf(indexes []int) []int {
	const most = 10
	slices.Sort(indexes)
	indexes = slices.Compact(indexes)
	troubles := sliceutil.Where(indexes, p.beginsTrouble)
	others := slices.DeleteFunc(indexes, p.beginsTrouble)
	return slices.Concat(troubles, others)[:min(len(troubles)+len(others), most)]
}

// isBadNews reports whether the lines of a key may come with an error or a reason.
func isBadNews(r role) bool { return r == loses || r == demoted || r == follows || r == fails }

// statedRole returns the key that a sentence states beyond doubt, or undecided.
func statedRole(sentence, raw string) role {
	if !strongSubject.MatchString(sentence) || conditional.MatchString(sentence) {
		return undecided
	}
	if whole := roleOfClause(sentence, raw); whole != undecided {
		return whole
	}
	// A loss often comes with its reason, in any words.
	found := undecided
	for _, clause := range clauseEnd.Split(sentence, -1) {
		switch shows := roleOfClause(clause, raw); shows {
		case undecided, fails:
		case loses:
			found = loses
		case demoted, follows, releases:
		default: // it also leads, or asks to
			return undecided
		}
	}
	return found
}

// roleOfClause returns the key of the phrase that a text has, if all its other words are fillers or names.
func roleOfClause(text, raw string) role {
	if !anySubject.MatchString(text) {
		return undecided
	}
	for _, x := range keyPhrases {
		if x.words.MatchString(text) && x.isAllOf(text, raw) {
			return x.role
		}
	}
	return undecided
}

// isAllOf reports whether a text has only fillers and names besides the phrase, and is about the host that logs it.
func (x phrase) isAllOf(text, raw string) bool {
	rest := x.words.ReplaceAllString(text, " ")
	if negation.MatchString(asWords(rest)) {
		return false
	}
	claimsLease := x.role == acquires || x.role == leads || x.role == releases
	isForOther := claimsLease && otherParty.MatchString(text)
	isHandedOn := x.role == acquires && recipient.MatchString(ownRecipient.ReplaceAllString(rest, ""))
	if isForOther || isHandedOn {
		return false
	}

	// The phrase is blanked and not cut out, so that each word keeps its place in the text.
	blanked := x.words.ReplaceAllStringFunc(text, func(words string) string { return strings.Repeat(" ", len(words)) })
	offset := 0
	for word := range strings.FieldsSeq(blanked) {
		start := offset + strings.Index(blanked[offset:], word)
		offset = start + len(word)
		word = strings.Trim(word, punctuation)
		before := strings.TrimSpace(text[max(0, start-len(" leadership for ")):start])
		if !filler.MatchString(word) && !isName(word, before, raw, claimsLease) {
			return false
		}
	}
	return true
}

// isName reports whether a word has digits, looks like a path, is in quotes in the raw line, or stands where only a
// name can. After a preposition, a line that claims the lease or gives it up may have a reason too: "on expiry".
func isName(word, before, raw string, claimsLease bool) bool {
	isQuoted := strings.Contains(raw, `"`+word+`"`) || strings.Contains(raw, "'"+word+"'")
	followsPreposition := preposition.MatchString(" " + before)
	mayBeReason := claimsLease && (followsPreposition || !isQuoted) && trouble.MatchString(asWords(word))
	switch {
	case mayBeReason:
		return false
	case isQuoted || identifier.MatchString(word):
		return true
	case claimsLease:
		return beforeDomain.MatchString(before)
	}
	return followsPreposition && !otherParty.MatchString(word)
}

// fieldsAgainst returns the indexes of the words of fields that may contradict what the sentence states.
func (p phrasing) fieldsAgainst(stated role) (indexes []int) {
	for i, word := range p.words {
		if p.isInSentence(i) || !isField(word) {
			continue
		}
		field, _ := p.fieldAt(i)
		if contradicts(field, stated) {
			indexes = append(indexes, p.marksOfField(i)...)
		}
	}
	return indexes
}

// contradicts reports whether a field with its whole value may contradict a key.
func contradicts(field string, stated role) bool {
	key, value, _ := strings.Cut(field, "=")
	if originKey.MatchString(key) {
		return false
	}
	isSwitch := switchField.MatchString(field)
	isFalse := falseField.MatchString(field)
	if isBadNews(stated) { // an error or a reason is to be expected
		isAboutLease := strongSubject.MatchString(key)
		return isSwitch && isFalse != isAboutLease && (isAboutLease || outcomeField.MatchString(field))
	}

	if errorField.MatchString(field) {
		return !emptyField.MatchString(field)
	}
	hasBadOutcome := outcomeField.MatchString(field) && !goodOutcome.MatchString(field)
	confirmsTrouble := isSwitch && reportsTrouble(asWords(key))
	hasBadValue := negation.MatchString(asWords(value)) || spoilsNews(value)
	return hasBadOutcome || isFalse || confirmsTrouble || hasBadValue
}

// spoilsNews reports whether a value has trouble or a hedge in it. A path such as /jobs/error-reports is only a name.
func spoilsNews(value string) bool {
	isPath := strings.Contains(value, "/") && !strings.Contains(value, " ")
	words := asWords(value)
	return !isPath && (trouble.MatchString(words) || hedge.MatchString(words))
}
