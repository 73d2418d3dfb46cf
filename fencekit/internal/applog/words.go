package applog

import (
	"maps"
	"slices"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/lazyregexp"
)

// withoutLogger removes the thread and the logger that Logback and Log4j write before a message:
// "[main] c.a.Lock - Acquired lock".
func withoutLogger(text string) string {
	prefix, message, found := strings.Cut(text, " - ")
	if !found {
		return text
	}
	logger := prefix
	if end := strings.LastIndexByte(prefix, ']'); end >= 0 {
		logger = strings.TrimSpace(prefix[end+1:])
	} else if !strings.Contains(prefix, ".") { // "Retrying - acquired" is one message
		return text
	}
	if strings.Contains(logger, " ") {
		return text
	}
	return message
}

// likelyEvents guess what a message means. They are only ever suggested.
var likelyEvents = []struct {
	kind    trace.Kind
	pattern *lazyregexp.Regexp
}{
	{trace.KindGrant, lazyregexp.New(`\b(acquired|granted|obtained|locked|` +
		`(got|took) (the (\w+ )?)?(lock|lease))\b`)},
	{trace.KindRenew, lazyregexp.New(`\b(renewed|extended)\b`)},
	{trace.KindRelease, lazyregexp.New(`\b(released|unlocked)\b`)},
	{"lost", lazyregexp.New(`\b(lock|lease|leader\w*) (is |was )?lost\b|\blost (the )?(lock|lease|leader)`)},
	{trace.KindApplied, lazyregexp.New(`\b(saved|updated|wrote|written|stored|committed)\b|^write$`)},
	{trace.KindRead, lazyregexp.New(`^read \w+$`)},
}

// unfitMessage matches a message that denies its verb, is about another worker, or varies from row to row.
var unfitMessage = lazyregexp.New(`\b(not?|never|cannot|couldnt|fail\w*|already|another|other|by)\b|\d`)

// placeholderWords is suggested if no message has a likely meaning.
const placeholderWords = "WORD=grant,WORD=applied"

// suggestWords returns a value for --words, made from the messages of the log.
func (r *reader) suggestWords() string {
	entries, _ := r.guessWords()
	if entries == nil {
		return placeholderWords
	}
	return display.ShellList(entries...)
}

// guessWords returns entries of --words, and the messages that have no meaning even with them.
func (r *reader) guessWords() (entries, others []string) {
	const mostPerEvent, longest = 2, 60
	isUsed := map[string]bool{}
	values := r.eventValues()
	for _, likely := range likelyEvents {
		limit := len(entries) + mostPerEvent
		for _, value := range values {
			word := normalizeWord(withoutLogger(value))
			text := separators.Replace(strings.ToLower(camelCase.ReplaceAllString(withoutLogger(value), "$1 $2")))
			text = strings.ReplaceAll(text, "no longer", "lost") // which unfitMessage would take for a denial
			if len(entries) < limit && len(word) <= longest && !isUsed[word] && likely.pattern.MatchString(text) &&
				!unfitMessage.MatchString(text) {
				isUsed[word] = true
				entries = append(entries, word+"="+string(likely.kind))
			}
		}
	}
	return entries, slices.DeleteFunc(values, func(value string) bool {
		word := normalizeWord(withoutLogger(value))
		return isUsed[word] || trace.Kind(word).Known()
	})
}

// eventValues returns the first values of the column that holds the events, or that is suggested for them.
func (r *reader) eventValues() (values []string) {
	suggested := r.suggestMap()
	for _, c := range r.columns {
		if slices.Contains(c.fields, "event") || slices.Contains(suggested, "event="+c.name) {
			values = slices.AppendSeq(values, maps.Keys(c.values))
		}
	}
	slices.Sort(values)
	return values
}
