package applog

import (
	"strings"
	"unicode"

	"fence/fencekit/trace"
	"fence/internal/lazyregexp"
)

// role is the meaning of a row for the hold of the worker that logged it.
type role uint8

const (
	unrelated role = iota
	unclear        // a word that may or may not be work
	asks           // it wants the lock, or says otherwise that it does not have it
	takes
	begins
	uses  // it renews or writes, as only a holder would
	works // it does what others might do too
	releases
	loses
	dies
)

func (r role) ends() bool { return r == releases || r == loses }

var roles = map[trace.Kind]role{
	trace.KindRequest: asks, trace.KindGiveUp: asks, trace.KindQueue: asks, trace.KindWait: asks,
	trace.KindGrant: takes, trace.KindBegin: begins,
	trace.KindRenew: uses, trace.KindExtend: uses, trace.KindApplied: uses, trace.KindRefused: uses,
	trace.KindRead: works, trace.KindCheck: works, trace.KindSend: works, trace.KindAbort: works, trace.KindWrite: works,
	trace.KindProcess: works, trace.KindLocal: works,
	trace.KindRelease: releases,
	trace.KindEnd:     loses, trace.KindExpire: loses, trace.KindRevoke: loses, trace.KindReleaseRefused: loses,
	trace.KindCrash: dies, trace.KindRestart: dies,
}

// wordings give a role to the words that nobody has translated. The first that matches decides. Taking a word for work
// can accuse a worker, so whatever sounds like failing or waiting comes first.
var wordings = []struct {
	pattern *lazyregexp.Regexp
	role    role
}{
	{lazyregexp.New(`^(notice[sd]? )?los[st]$|\b(lock|lease|leader\w*) lost\b|\blost (the )?(lock|lease|leadership)`), loses},
	{lazyregexp.New(`^(waiting|busy|standby|contended)$|\b(acquiring|to acquire|acquire fail|waiting for (the )?l|` +
		`released|unlocked|resign|step\w* down|stopped leading)`), asks},
	{lazyregexp.New(`\b(not?\b|fail|err|den[iy]|re(ject|fus|tr|quest)|time[d ]*out|wait|busy|tr(y|ie)|attempt|skip|` +
		`miss|queue|elect|candidate|conflict|back ?off|sleep|nack|unavail|observ|` +
		`idle|stand|follow|poll|can ?(no)?t|unable|other|another|held|already|stall|stop|exit|start(ed|ing|up)?$)`), unrelated},
	{lazyregexp.New(`\b(work(s|ed|ing)?\b|process(ed|ing)|progress|heartbeat|tick\b|running|leading|holding|step\b|` +
		`batch|reconcil|sync|handl|execut|comput|flush|commit|checkpoint|writ|wrote|sav(e|ing)|renew|refresh)`), works},
}

// roleOf returns the role that a row has if a worker logged it about itself.
func (r *reader) roleOf(e *trace.Event) role {
	switch {
	case e.Kind == trace.KindRefused && e.First("token", "id", "obj") == "": // it may be the lock that was refused
		return unrelated
	case partyOf(e.Kind) != "":
		return roles[e.Kind]
	case e.First("span", "txn") != "", e.Kind == trace.KindSend && e.First("id") == "":
		return unrelated
	case e.Kind.Known():
		return roles[e.Kind]
	}
	text, sentence := string(e.Kind), len(e.Kind) > 40
	if sentence { // it says too much to be judged by one word, but its first words may tell of a grant
		words := strings.SplitN(text[:40], " ", 4)
		text = strings.Join(words[:min(len(words), 3)], " ") + " …"
	}
	word := strings.Map(func(c rune) rune { // so that "batch 17" is not judged anew for each batch
		if unicode.IsDigit(c) {
			return -1
		}
		return c
	}, text)
	is, ok := r.wordRoles[word]
	if !ok {
		if is = roleOfWord(word); sentence && (is != unclear || !lockWord.MatchString(word)) {
			is = unrelated
		}
		r.wordRoles[word] = is
	}
	return is
}

// These match the words that may mean a grant, and the boundaries between the parts of a word.
var (
	lockWord   = lazyregexp.New(`(?i)acquired|grant|locked|obtained|(got|took)[ _-]?(the )?(lock|lease)`)
	camelCase  = lazyregexp.New(`([a-z])([A-Z])`)
	separators = strings.NewReplacer("_", " ", "-", " ", ".", " ", "'", "")
)

func roleOfWord(word string) role {
	word = separators.Replace(normalizeWord(camelCase.ReplaceAllString(word, "$1 $2")))
	for _, w := range wordings {
		if w.pattern.MatchString(word) {
			return w.role
		}
	}
	return unclear
}
