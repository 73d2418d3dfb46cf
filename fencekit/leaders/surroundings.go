package leaders

import (
	"strings"

	"fence/internal/lazyregexp"
)

// The words around a sentence can reverse it. Those of the message must all be known, like the sentence's own. A prefix
// or the value of a field may have any name in it, so there Fence can only look for words that it knows to be bad.

var (
	// trouble matches words that spoil good news without being a negation.
	trouble = lazyregexp.New(`(?i)\b(errors?|exception|panic|fatal|lost|loss|losing|gone|expired|expiry|revoked|` +
		`stolen|stale|late|invalid|conflict|exceeded|abort(ed|ing)?|cancell?ed|interrupted|skip(ped|ping)|` +
		`ignor(ed|ing)|unreachable|unavailable|unsuccessful|unconfirmed|forbidden|unauthorized|broken|reset|` +
		`retrying|will retry|g[ai]v(e|ing) up|held by|elsewhere|behalf)\b`)
	hedge = lazyregexp.New(`(?i)\b(if|unless|whether|maybe|perhaps|probably|assum(e|ed|ing)|might|would|almost|` +
		`simulat(ed|ing)|dry.run)\b`)

	// originKey matches the keys of fields that say where a line comes from, and not what has happened.
	originKey = lazyregexp.New(`(?i)^(log[._])?(level|lvl|severity|logger|thread|caller|source|file|class|` +
		`component|module)([._]?name)?$`)
	level = lazyregexp.New(`(?i)^(trace|debug|info|notice|warn|warning|error|fatal)$`)
	// loggerName matches the forms of a logger or a thread that no separator follows.
	loggerName = lazyregexp.New(`^\[.*\]$|:$|\p{Ll}\p{Lu}|` +
		`^(?i:main|root|app|raft|elector|scheduler|worker|controller|manager|coordinator|agent)$`)

	quotedValue = lazyregexp.New(`^=("([^"\\]|\\.)*"|\\"[^"]*\\"|'[^']*')`)
)

const punctuation = ".,:;!()[]-"

// reportsTrouble reports whether a text has a negation, or another word that does not go with good news.
func reportsTrouble(text string) bool {
	return negation.MatchString(text) || trouble.MatchString(text)
}

// valueWords reports for each word of the plain line whether it continues the value of a field.
func valueWords(m message) (inValue []bool) {
	var offset, valueEnd int
	for word := range strings.FieldsSeq(m.text) {
		start := offset + strings.Index(m.text[offset:], word)
		offset = start + len(word)
		if plain(word) == "" {
			continue
		}

		isInside := start < valueEnd || m.isJSON && start >= m.fieldsAt
		inValue = append(inValue, isInside && !isField(word))

		opensValue := !isInside && isField(word) && !messageField.MatchString(word)
		if opensValue {
			equals := start + strings.Index(word, "=")
			valueEnd = equals + len(quotedValue.FindString(m.text[equals:]))
		}
	}
	return inValue
}

// isProse reports whether a word is no part of a field.
func (p phrasing) isProse(i int) bool { return !isField(p.words[i]) && !p.inValue[i] }

func (p phrasing) isInSentence(i int) bool { return i >= p.start && i < p.end }

// fieldAt returns the field that begins at some word, with all the words of its value, and the index after them.
func (p phrasing) fieldAt(i int) (field string, end int) {
	end = i + 1
	for end < len(p.words) && p.inValue[end] {
		end++
	}
	return strings.Join(p.words[i:end], " "), end
}

// findPrefix returns the number of words before the message. Fields may stand between those and the sentence.
func (p phrasing) findPrefix() int {
	var before string
	for i, word := range p.words[:p.start] {
		switch {
		case !p.isProse(i): // a time in a field ends no prefix
			before += "= "
		case strings.HasSuffix(word, "]:"): // the tag of syslog
			before += "] "
		default:
			before += word + " "
		}
	}
	end := strings.Count(before[:startOfMessage(before, len(before))], " ")

	for ; end < p.start; end++ {
		word := p.words[end]
		isName := loggerName.MatchString(word) || identifier.MatchString(word) || level.MatchString(word)
		if p.isProse(end) && !isName {
			break
		}
	}
	return end
}

// strayWords returns the indexes of the words of the message that fields have cut off from the sentence.
func (p phrasing) strayWords() (indexes []int) {
	for i := p.prefixEnd; i < len(p.words); i++ {
		if p.isProse(i) && !p.isInSentence(i) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// wholeMessage returns the sentence with the stray words. A number stands for each field, since it acts as a name.
func (p phrasing) wholeMessage() string {
	var words []string
	for i := p.prefixEnd; i < len(p.words); i++ {
		word := p.words[i]
		switch {
		case i == p.start:
			words = append(words, p.sentence())
		case p.isInSentence(i):
		case p.isProse(i):
			words = append(words, word)
		default: // its punctuation may end a clause
			words = append(words, "0"+word[len(strings.TrimRight(word, ",;:")):])
		}
	}
	return strings.Join(words, " ")
}

// prefixAgainst returns the indexes of the words in the prefix that cast doubt on what the sentence states.
func (p phrasing) prefixAgainst(stated role) (indexes []int) {
	for i, word := range p.words[:p.prefixEnd] {
		if !p.isProse(i) {
			continue
		}
		word = strings.Trim(word, punctuation)

		var doubts bool
		switch {
		case level.MatchString(word): // in "ERROR releasing lock" it may be the first word of the message
			isBeforeVerb := i+1 == p.start && p.start < p.end && strings.HasSuffix(p.words[p.start], "ing")
			doubts = strings.EqualFold(word, "error") && isBeforeVerb && !isBadNews(stated)
		case compoundIn(word) != "":
			doubts = !isBadNews(stated) && reportsTrouble(asWords(compoundIn(word)))
		case !identifier.MatchString(word):
			doubts = hedge.MatchString(word) || !isBadNews(stated) && p.beginsTrouble(i)
		}
		if doubts {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// beginsTrouble reports whether a word is one for trouble, alone or with the next, as in "gave up".
func (p phrasing) beginsTrouble(i int) bool {
	word := asWords(p.words[i])
	if reportsTrouble(word) {
		return true
	}
	if i+1 == len(p.words) {
		return false
	}
	next := p.words[i+1]
	return reportsTrouble(word+" "+next) && !reportsTrouble(next)
}

// marksOfField returns the indexes of the words that tell the field at some word from a harmless one.
func (p phrasing) marksOfField(start int) (indexes []int) {
	const firstWords = 3 // the rest of an error often varies
	_, end := p.fieldAt(start)
	for i := start; i < end; i++ {
		if i < start+firstWords || p.beginsTrouble(i) || hedge.MatchString(p.words[i]) {
			indexes = append(indexes, i)
		}
	}
	return indexes[:min(len(indexes), 2*firstWords)]
}
