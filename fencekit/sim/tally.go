package sim

import "fence/fencekit/trace"

// Count is what became of the messages of one type.
type Count struct {
	Type       string
	Sent       int64 // by processes; a message to several nodes counts once for each
	Received   int64 // by processes, copies included
	Dropped    int64 // lost on the way, or at a node that was down
	Duplicated int64 // further copies that the network made
}

// tally counts messages by type, in order of appearance. There are few types, so that they are looked for one by one.
type tally struct {
	counts       []Count
	window       trace.Span
	sentInWindow int64
}

func (t *tally) kindOf(name string) int32 {
	for i := range t.counts {
		if t.counts[i].Type == name {
			return int32(i)
		}
	}
	t.counts = append(t.counts, Count{Type: name})
	return int32(len(t.counts) - 1)
}
