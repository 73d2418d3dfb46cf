package trace

import (
	"encoding/binary"
	"slices"
)

// HoldEnds pairs the begins and ends of clients that act as holders. The result has an entry for each event: for a begin the index
// of the event that ends it, and otherwise, or if none does, -1.
//
// An end belongs to a begin of the same actor and lock, or span if it names no lock. It takes the newest open one with its token
// and hold, or else the newest that contradicts neither. A begin without an end lasts until its actor crashes, restarts, or
// begins that lock again with the same token and hold. A hold that has an end outlasts a crash; in [Periods] it does not.
func HoldEnds(l *Log) []int {
	return pairEnds(l.Events, func(e *Event) identity {
		lock, locked := e.Get("lock")
		of := S("lock", lock)
		if span, ok := e.Get("span"); ok && !locked {
			of = S("span", span)
		}
		return identity{owner{e.Actor, of}, tags{e.First("hold"), e.First("token")}}
	})
}

// identity tells which begin an end belongs to. Their owners must be equal, but either may leave out a tag.
type identity struct {
	owner
	tags
}

// owner is an actor, and the lock or span that it holds.
type owner struct {
	actor string
	of    Field
}

// tags tell the begins of one owner apart. A later tag matters more than all before it.
type tags [5]string

// given returns a mask with a bit for each tag that has a value.
func (t tags) given() (mask int) {
	for i, value := range t {
		if value != "" {
			mask |= 1 << i
		}
	}
	return mask
}

// key returns the identity without the tags outside the mask, as one text. In a map that takes a quarter of the memory.
func (id identity) key(mask int) string {
	key := make([]byte, 0, 128)
	add := func(part string) { key = append(binary.AppendUvarint(key, uint64(len(part))), part...) }
	add(id.actor)
	add(id.of.Key)
	add(id.of.Value)
	for i, tag := range id.tags {
		if mask&(1<<i) == 0 {
			tag = ""
		}
		add(tag)
	}
	return string(key)
}

// pairEnds returns, at the index of each begin, the index of the event that ends it. All other entries are nothing.
func pairEnds(events []Event, identify func(*Event) identity) []int {
	// Begins are indexed once for each set of tags that some end gives, so that no end has to search. Most logs have one set.
	var masks []int
	var open [1 << len(tags{})]map[string][]int
	for i := range events {
		if e := &events[i]; e.Kind == KindEnd {
			if mask := identify(e).given(); open[mask] == nil {
				masks, open[mask] = append(masks, mask), map[string][]int{}
			}
		}
	}
	// The newest begin waits outside the index, since its end mostly comes next.
	newest, itsID := nothing, identity{}
	file := func() {
		for i := 0; i < len(masks) && newest != nothing; i++ {
			key := itsID.key(masks[i])
			open[masks[i]][key] = append(open[masks[i]][key], newest)
		}
		newest = nothing
	}
	ends := slices.Repeat([]int{nothing}, len(events))
	for i := range events {
		switch e := &events[i]; e.Kind {
		case KindBegin:
			file()
			newest, itsID = i, identify(e)
		case KindEnd:
			id := identify(e)
			if newest != nothing && id == itsID {
				ends[newest], newest = i, nothing
				continue
			}
			file()
			if begin := takeBegin(open[id.given()], id, ends); begin != nothing {
				ends[begin] = i
			}
		}
	}
	endTheRest(events, identify, ends)
	return ends
}

// takeBegin removes and returns the newest open begin that has all tags of an end, or else one that leaves some out, or nothing.
func takeBegin(open map[string][]int, end identity, ends []int) int {
	for mask := end.given(); mask >= 0; mask-- {
		key := end.key(mask)
		begins := open[key]
		delete(open, key)
		for n, begin := range slices.Backward(begins) {
			if ends[begin] != nothing {
				continue // an end with other tags took it
			}
			if n > 0 {
				open[key] = begins[:n]
			}
			return begin
		}
	}
	return nothing
}

// endTheRest ends the begins that have no end: when their actor crashes or restarts, or at the next begin with the same identity.
func endTheRest(events []Event, identify func(*Event) identity, ends []int) {
	same, open := map[identity]int{}, map[string][]int{}
	for i := range events {
		switch e := &events[i]; e.Kind {
		case KindCrash, KindRestart:
			for _, before := range open[e.Actor] {
				if ends[before] == nothing {
					ends[before] = i
				}
			}
			delete(open, e.Actor)
		case KindBegin:
			if len(same) == 0 && ends[i] != nothing {
				continue // so far each begin has its end
			}
			id := identify(e)
			if before, ok := same[id]; ok && ends[before] == nothing {
				ends[before] = i
			}
			if ends[i] == nothing {
				same[id], open[e.Actor] = i, append(open[e.Actor], i)
			}
		}
	}
}
