package player

import (
	"fmt"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// An outcome is what a race's write comes to under one posture, at the margin From of the dial and above.
type outcome struct {
	From int    `json:"from"`
	Text string `json:"text"`
}

// A wording has the words for an outcome.
type wording struct {
	label, short string // for the table and a flag, and for a flag without room
	sentence     string // follows "Client 1 writes: "
	title, look  string
}

// wordings has the words for each outcome. The words for a write that is not in the picture are in [race.wordingOf].
var wordings = [...]wording{
	trace.InTime: {"✓ written in time", "✓ in time", "it still has the lock", "The write landed in time.", "good"},
	trace.LateAborted: {"✓ aborted by the check", "✓ aborted", "",
		"The expiry check aborted the write.", "good"},
	trace.GoodAborted: {"✗ good write aborted", "✗ aborted", "",
		"The expiry check aborted a good write.", "cost"},
	trace.LateRefused: {"✓ refused", "✓ refused", "the fence refuses it",
		"The lock expired. The fence refused the write.", "good"},
	trace.GoodRefused: {"✗ valid holder refused", "✗ refused", "it has the lock, but the fence refuses it",
		"The fence refused the holder of the lock.", "cost"},
	trace.Unlocked: {"✗ written without the lock", "✗ no lock", "it has no lock any more, and the store takes it",
		"The lock expired. The write landed anyway.", "bad"},
	trace.SameToken: {"✗ work overwritten", "✗ overwritten", "another client's work is overwritten",
		"One client overwrote another's work.", "bad"},
	trace.LostUpdate: {"✗ update lost", "✗ update lost", "an update that it has not read is lost",
		"One client overwrote an update that it had not read.", "bad"},
	trace.NewerOverwritten: {"✗ newer work overwritten", "✗ overwritten", "newer work is overwritten",
		"The lock was lost. The write landed anyway.", "bad"},
	trace.Destroyed: {"✗ newer work destroyed", "✗ destroyed", "newer work is destroyed",
		"The lock expired. The write landed anyway.", "bad"},
}

// wordingOf returns the words for the race's write in a run under a posture.
func (r *race) wordingOf(run *raceRun, posture lease.Posture) wording {
	if run.write == nil && run.isAborted && r.schedule.Params.EarlyRelease { // no run shows what it would have done
		return wording{label: "aborted by the check", short: "aborted", title: wordings[trace.LateAborted].title}
	}
	if run.write == nil && run.isAborted {
		return wordings[trace.Circumstances{IsAborted: true, IsLive: r.inTime[r.write]}.Outcome()]
	}
	if run.write == nil { // with early releases, each margin is another run
		return wording{label: "not written in this picture"}
	}
	w := run.write
	words := wordings[w.Outcome()]
	switch {
	case w.IsRefused:
		if !w.IsLive && w.Under.Early { // the refusal is right, although the client could not know
			words = wordings[trace.LateRefused]
			words.title = "The lock was lost. The fence refused the write."
		}
		if why := posture.Rule.Refusal(w.TokenNumber, w.Highest); why.ByToken {
			words.label, words.sentence = words.label+": "+why.Label, words.sentence+", as "+why.Label
		}
	case w.MeetsSameToken:
		both := fmt.Sprintf("both have token %s", w.Token)
		words.label, words.sentence = words.label+": "+both, words.sentence+", and "+both
		words.title = "Two clients had the same token. One overwrote the other's work."
	case w.MeetsHigherToken && !w.MeetsNewer:
		words.label, words.sentence = "✗ work with a higher token destroyed", "work with a higher token is destroyed"
		words.title = "A lower token overwrote a higher one."
	case !w.IsLive && w.Under.Early:
		words.title = wordings[trace.NewerOverwritten].title
	case w.Outcome() == trace.Unlocked && posture.Rule != lease.Always:
		words.title = "The lock expired. The fence let the write through."
	}
	return words
}

// score records the outcome of a run under a posture, from margin k of the dial on.
func (r *race) score(run *raceRun, posture lease.Posture, k int) {
	text := r.wordingOf(run, posture).label
	if all := r.outcomes[posture.Name]; all == nil || all[len(all)-1].Text != text {
		r.outcomes[posture.Name] = append(all, outcome{k, text})
	}
}
