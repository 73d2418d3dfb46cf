package screens

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/lease"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/report/document"
)

// writeFate is the outcome of a write. The values are in order of severity.
type writeFate int

const (
	notSent writeFate = iota
	appliedInTime
	aborted
	refused
	appliedUnlocked
	overwritesSameToken
	losesUpdate
	overwritesNewer
)

// A writeOutcome describes one write of an attempt.
type writeOutcome struct {
	id       string
	fate     writeFate
	victim   string   // the client whose value it replaced
	replaced []string // the ids of the victim's hold and write
	text     string
}

// A story follows one attempt through the log of a trial.
type story struct {
	params       *lease.Params
	timeline     *lease.Timeline
	posture      lease.Posture
	grant        lease.Grant
	index        int32 // of the grant
	client, hold string
	writes       map[string]lease.Write // by id
	stored       *lease.Write           // the last write that the store has applied
	storedAt     time.Duration
	highest      int64 // the highest token that the store has applied
	pausedOver   bool  // the lease ended during a pause
	lines        []storyLine
	outcomes     []writeOutcome
}

type storyLine struct {
	at      time.Duration
	text    string
	style   display.Style
	byOther bool
	subject string // the id of the other client's hold or write
}

// Attempt tells the story of a client's attempt, which must exist, and what other postures do with the same write.
func Attempt(s *lease.Schedule, posture lease.Posture, client, attempt int32) (*document.Brief, error) {
	st, err := followAttempt(s, posture, client, attempt)
	if err != nil {
		return nil, err
	}
	worst := writeOutcome{}
	for _, o := range st.outcomes {
		if o.fate > worst.fate {
			worst = o
		}
	}
	b := &document.Brief{Answer: st.answer(worst), Body: []document.Block{st.prose(worst.replaced)},
		More: "--all shows every step."}
	for _, g := range lease.Serve(s, posture.Check).Grants {
		if g.Client == client && g.Attempt == attempt && g.At >= s.Params.CountsUntil() {
			b.Detail = "This attempt began after the horizon, so it is not counted."
		}
		if g.Client == client && g.Attempt == attempt && g.At < s.Params.CountsFrom() {
			b.Detail = "This attempt began during the warm-up, so it is not counted."
		}
	}
	if worst.fate <= appliedInTime || s.Params.EarlyRelease { // an early release changes the whole trial
		return b, nil
	}
	others := document.Sentences("The same write under other postures:")
	alternatives := sliceutil.Where(lease.Published(), func(p lease.Posture) bool { return p != posture })
	width := slices.Max(sliceutil.Map(alternatives, func(p lease.Posture) int { return len(p.Name) }))
	for _, p := range alternatives {
		other, err := followAttempt(s, p, client, attempt)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(other.outcomes, func(o writeOutcome) bool { return o.id == worst.id }); i >= 0 {
			others = append(others, document.Line{Text: document.Styled(other.outcomes[i].text, 0),
				Prefix: document.Styled(fmt.Sprintf("  %-*s  ", width, p.Name), colorOf(other.posture))})
		}
	}
	b.Body = append(b.Body, others)
	return b, nil
}

func followAttempt(s *lease.Schedule, posture lease.Posture, client, attempt int32) (*story, error) {
	log, err := lease.Log(s, posture)
	if err != nil {
		return nil, err
	}
	st := &story{params: s.Params, timeline: lease.Serve(s, posture.Check), posture: posture,
		client: lease.ClientName(client), hold: lease.HoldID(client, attempt), writes: map[string]lease.Write{}}
	grants := st.timeline.Grants
	at := slices.IndexFunc(grants, func(g lease.Grant) bool { return g.Client == client && g.Attempt == attempt })
	if at < 0 {
		return nil, fmt.Errorf("attempt %s does not exist", st.hold)
	}
	st.grant, st.index = grants[at], int32(at)
	end := st.grant.LetGo
	for _, w := range st.timeline.Writes {
		st.writes[lease.WriteID(&grants[w.Grant], w.Index)] = w
		if w.Grant == st.index {
			end = max(end, w.Arrive)
		}
	}
	began := false
	for _, e := range log.Events {
		if e.At > end {
			break
		}
		began = began || e.Kind == trace.KindGrant && e.First("hold") == st.hold
		if began {
			st.addEvent(e)
		}
		if w, ok := st.writes[e.First("id")]; ok && e.Kind == trace.KindApplied {
			st.stored, st.storedAt, st.highest = &w, e.At, max(st.highest, w.Token)
		}
	}
	return st, nil
}

func (st *story) say(at time.Duration, style display.Style, format string, args ...any) {
	st.lines = append(st.lines, storyLine{at: at, text: fmt.Sprintf(format, args...), style: style})
}

func (st *story) sayOfOther(at time.Duration, subject, format string, args ...any) {
	st.lines = append(st.lines, storyLine{at: at, text: fmt.Sprintf(format, args...), byOther: true, subject: subject})
}

// addEvent adds the line for an event, if it matters to the attempt.
func (st *story) addEvent(e trace.Event) {
	g, name := &st.grant, st.client
	ownWrite := strings.HasPrefix(e.First("id"), st.hold+".")
	holding := e.Actor == name && e.At < g.LetGo
	switch {
	case e.Kind == trace.KindGrant && e.First("hold") == st.hold:
		st.say(e.At, display.Cyan, "%s gets the lock with token %d, until %s.",
			name, g.Token, timetext.Instant(g.Until))
		st.addLeaseEnd()
	case e.Kind == trace.KindGrant && e.At < g.LetGo:
		st.sayOfOther(e.At, e.First("hold"), "%s gets the lock with token %s.", e.First("to"), e.First("token"))
	case e.Kind == trace.KindPause && holding:
		pause, _ := e.Duration("for")
		st.say(e.At, display.Yellow, "%s is paused for %s.", name, timetext.Rounded(pause))
		if g.How == lease.Expired && e.At <= g.Ended && g.Ended < e.At+pause {
			st.pausedOver = true
			st.say(e.At+pause, 0, "%s wakes up, and believes that it still holds the lock.", name)
		}
	case e.Kind == trace.KindClockStep && holding && st.posture.Check:
		by, _ := e.Duration("by")
		direction := "forward"
		if by < 0 {
			direction = "back"
		}
		st.say(e.At, display.Yellow, "%s's clock steps %s by %s.", name, direction, timetext.Rounded(by.Abs()))
	case e.Kind == trace.KindCheck && ownWrite && st.writes[e.First("id")].Believed > st.params.Margin:
		left, _ := e.Duration("remaining")
		st.say(e.At, 0, "%s checks its clock, which shows %s of the lease left.", name, timetext.Rounded(left))
	case e.Kind == trace.KindSend && ownWrite && e.At >= g.Ended && g.How != lease.StillLive:
		st.say(e.At, 0, "%s sends its write, %s after its lease ended.", name, timetext.Rounded(e.At-g.Ended))
	case e.Kind == trace.KindSend && ownWrite:
		st.say(e.At, 0, "%s sends its write, with %s of its lease left.", name, timetext.Rounded(g.Until-e.At))
	case ownWrite && (e.Kind == trace.KindAbort || e.Kind == trace.KindRefused || e.Kind == trace.KindApplied):
		st.conclude(e)
	case e.Kind == trace.KindApplied:
		id := e.First("id")
		st.sayOfOther(e.At, id, "The store applies %s's write.", lease.ClientName(st.writes[id].Client))
	}
}

// addLeaseEnd adds the line for the end of the lease, unless the client releases it in time.
func (st *story) addLeaseEnd() {
	switch g := &st.grant; {
	case g.How == lease.Expired:
		st.say(g.Ended, display.Yellow, "%s's lease ends. %[1]s does not notice.", st.client)
	case g.How == lease.Forgotten:
		st.say(g.Ended, display.Yellow, "The lock service fails over, and loses %s's lease.", st.client)
	case g.How == lease.Released && g.Freed != st.index:
		st.say(g.Ended, display.Yellow, "Another client's release frees %s's lease.", st.client)
	}
}

// conclude records that a write of the attempt is aborted, refused or applied.
func (st *story) conclude(e trace.Event) {
	w := st.writes[e.First("id")]
	o, style := writeOutcome{id: e.First("id")}, colorOf(st.posture)
	switch {
	case e.Kind == trace.KindAbort && w.Believed <= 0:
		o.fate, o.text = aborted, st.client+" aborts the write: its clock shows that the lease is over."
	case e.Kind == trace.KindAbort:
		o.fate, o.text = aborted, fmt.Sprintf("%s aborts the write: %s is left, no more than the margin.", st.client,
			timetext.Rounded(w.Believed))
	case e.Kind == trace.KindRefused:
		reason := st.posture.Rule.Refusal(w.Token, st.highest)
		o.fate, o.text = refused, "The store refuses the write: "+reason.Story+"."
		if reason.ByToken {
			o.text = "The store refuses the write: " + reason.Label + "."
		}
	default:
		o.fate, o.victim, o.text = st.judgeApplied(w)
		if o.victim != "" {
			g := &st.timeline.Grants[st.stored.Grant]
			o.replaced = []string{lease.HoldID(g.Client, g.Attempt), lease.WriteID(g, st.stored.Index)}
		}
		style = 0
		if o.fate > appliedInTime {
			style = display.Red
		}
	}
	st.outcomes = append(st.outcomes, o)
	st.say(e.At, style, "%s", o.text)
}

func (st *story) judgeApplied(w lease.Write) (fate writeFate, victim, text string) {
	if over := st.stored; over != nil && over.Client != w.Client {
		victim = lease.ClientName(over.Client)
		text = fmt.Sprintf("The store applies token %d over token %d. %s's ", w.Token, over.Token, victim)
		switch {
		case over.Grant > w.Grant:
			return overwritesNewer, victim, text + "work is destroyed."
		case st.params.ReadModifyWrite && st.storedAt > st.grant.At:
			return losesUpdate, victim, text + "update is lost."
		case over.Token == w.Token:
			return overwritesSameToken, victim, text + "work had the same token."
		}
	}
	if !w.Live {
		return appliedUnlocked, "", "The store applies the write, although the lease has ended."
	}
	return appliedInTime, "", "The store applies the write."
}

func (st *story) answer(worst writeOutcome) string {
	name := st.client
	late, then := name+"'s write arrives after its lease has ended, and ", ""
	if st.pausedOver {
		late, then = name+" is paused until its lease is over, and ", "its write then "
	}
	switch live := st.writes[worst.id].Live; {
	case worst.fate == notSent:
		return "The trial ends before a write of " + name + " arrives."
	case worst.fate == appliedInTime:
		return name + " writes while it holds the lock, and the store applies the write."
	case worst.fate == overwritesSameToken:
		return fmt.Sprintf("Token %d was granted twice, so the store cannot tell %s's write from %s's.", st.grant.Token,
			name, worst.victim)
	case worst.fate == aborted && st.pausedOver:
		return late + "the check aborts its write."
	case worst.fate == aborted:
		return "The expiry check aborts " + name + "'s write."
	case worst.fate == refused && live:
		return "The store refuses " + name + "'s write, although its lease has not ended."
	case worst.fate == refused:
		return late + "the store refuses the write."
	case worst.fate == appliedUnlocked:
		return late + "the store still applies its write."
	case live:
		late, then = name+"'s write arrives in time, but ", ""
	}
	if worst.fate == losesUpdate {
		return late + then + "loses " + worst.victim + "'s update."
	}
	return late + then + "destroys " + worst.victim + "'s work."
}

// prose returns the lines in order of time. Those about other clients are indented, and are the first to be left out,
// except those about a hold or write listed in keep.
func (st *story) prose(keep []string) (prose document.Prose) {
	slices.SortStableFunc(st.lines, func(a, b storyLine) int { return cmp.Compare(a.at, b.at) })
	width := len(timetext.Instant(st.lines[len(st.lines)-1].at))
	for _, l := range st.lines {
		prefix := fmt.Sprintf("  %*s  ", width, timetext.Instant(l.at))
		if l.byOther {
			prefix += "    "
		}
		prose = append(prose, document.Line{Prefix: document.Styled(prefix, display.Dim),
			Text: document.Styled(l.text, l.style), Optional: l.byOther && !slices.Contains(keep, l.subject)})
	}
	return prose
}
