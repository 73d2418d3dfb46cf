package ordering

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/label"
)

var teaching = &protocol.Teaching{
	Question: "Which versions does each consumer apply, in which order, and what does it end with?",
	Acts:     []string{"publishes STATUS", "retries VERSION"},
	Stage:    stage,
	Outcome:  outcome,
}

func stage(in *protocol.Instance) error {
	unused := []string{"sent", "every", "entities"}
	asks := in.Algorithm == "gap-buffer-replay" || in.Algorithm == "gap-buffer-read"
	if !asks {
		unused = append(unused, "patience")
	}
	if !asks && in.Algorithm != "gap-buffer" && in.Algorithm != "two-authorities" {
		unused = append(unused, "room")
	}
	if err := in.Unused("remove it",
		unused...); err != nil {
		return err
	}
	for _, c := range in.Cues {
		if c.Act != nil && c.Node != protocol.Name(0) {
			return c.Errorf("only the authority can publish; it is the first process, P1")
		}
	}
	in.Default("entities", "1")
	return nil
}

// lessonProcess is an authority that publishes when a lesson tells it to. What it has published outlives a crash.
type lessonProcess struct{ *authority }

const published = "published"

func (p lessonProcess) Start(env *sim.Env) {
	p.statuses = sim.LoadOr[[]string](env, published, nil)
	p.versions, p.next = []int64{int64(len(p.statuses))}, 1
}

func (p lessonProcess) Act(env *sim.Env, words []string) error {
	what := strings.Join(words[1:], " ")
	if words[0] == "publishes" {
		env.Save(published, append(slices.Clone(p.statuses), what))
		p.Start(env)
		env.Say("v%d: %s", len(p.statuses), what)
		p.publish(env, p.change(env, 0, int64(len(p.statuses))))
		return nil
	}
	version, err := strconv.Atoi(strings.TrimPrefix(what, "v"))
	if err != nil || version < 1 || version > len(p.statuses) {
		return fmt.Errorf("must name a published version, such as v1; versions published so far: %d", len(p.statuses))
	}
	u := p.change(env, 0, int64(version))
	u.Again = true
	env.Say("retries v%d", version)
	p.publish(env, u)
	return nil
}

func outcome(l *trace.Log, in *protocol.Instance) (facts []protocol.Fact) {
	for i := 1; i < len(in.Names); i++ {
		var versions []string
		name, status := protocol.Name(i), ""
		for _, e := range l.Events {
			if e.Actor == name && e.Kind == trace.KindEventApplied {
				versions, status = append(versions, "v"+e.First("ver")), e.First("val")
			}
		}
		facts = append(facts, protocol.Fact{Name: name + label.AppliesSuffix, Value: strings.Join(versions, ", ")},
			protocol.Fact{Name: name + label.FinalValueSuffix, Value: status})
	}
	return facts
}
