package leaders

import (
	"slices"
	"strings"

	"fence/internal/lazyregexp"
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
		`epoch|term|round|token|shard|partition|job|ttl|until|ms|seconds|shutting|down|shutdown|trace|debug|info)?$`)
	beforeName = lazyregexp.New(`(?i)^(of|for|on)$`)
	// identifier matches a number, an id or a path.
	identifier = lazyregexp.New(`\d|\pL(/|_|\.|::|@)\pL`)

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
	contrary := p.fieldsAgainst(stated)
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
	// The user must be able to decide leader=true and leader=false differently.
	hasSubject := anySubject.MatchString(text)
	for i, word := range p.words {
		isOutside := i < p.start || i >= p.end
		if isOutside && (switchField.MatchString(word) || outcomeField.MatchString(word)) {
			g.fields = append(g.fields, i)
		}
		if isOutside && !hasSubject && anySubject.MatchString(word) {
			g.fields = append(g.fields, i)
			hasSubject = true
		}
	}
	return g
}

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
		if x.words.MatchString(text) && isNeutral(x.words.ReplaceAllString(text, " "), raw) {
			return x.role
		}
	}
	return undecided
}

// isNeutral reports whether a text has only fillers and names. A name has digits or looks like a path, is in quotes in
// the raw line, or follows a preposition.
func isNeutral(text, raw string) bool {
	if negation.MatchString(asWords(text)) {
		return false
	}
	previous := ""
	for word := range strings.FieldsSeq(text) {
		word = strings.Trim(word, ".,:;!()[]-")
		isQuoted := strings.Contains(raw, `"`+word+`"`) || strings.Contains(raw, "'"+word+"'")
		isName := identifier.MatchString(word) || isQuoted || beforeName.MatchString(previous)
		if !isName && !filler.MatchString(word) {
			return false
		}
		previous = word
	}
	return true
}

// fieldsAgainst returns the indexes of the fields that may contradict what the sentence states.
func (p phrasing) fieldsAgainst(stated role) (indexes []int) {
	isBadNews := stated == loses || stated == demoted || stated == follows || stated == fails
	for i, word := range p.words {
		if i >= p.start && i < p.end || !isField(word) {
			continue
		}
		key, value, _ := strings.Cut(word, "=")
		isAboutLease := strongSubject.MatchString(key)
		var contradicts bool
		if isBadNews { // an error or a reason is to be expected
			contradicts = switchField.MatchString(word) && falseField.MatchString(word) != isAboutLease &&
				(isAboutLease || outcomeField.MatchString(word))
		} else {
			hasError := errorField.MatchString(word) && !emptyField.MatchString(word)
			hasBadOutcome := outcomeField.MatchString(word) && !goodOutcome.MatchString(word)
			isFalse := falseField.MatchString(word) && !errorField.MatchString(word)
			contradicts = hasError || hasBadOutcome || isFalse || negation.MatchString(asWords(value))
		}
		if contradicts {
			indexes = append(indexes, i)
		}
	}
	return indexes
}
