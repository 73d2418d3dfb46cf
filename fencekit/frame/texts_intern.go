package frame

import (
	"hash/maphash"
	"math/bits"
	"slices"
	"strings"

	"fence/internal/sliceutil"
)

// intern returns n cells as texts. It stops looking up the cells of a column whose first few thousand nearly all
// differ, as timestamps do, since that would cost much and save little.
func intern(n int, cell func(i int) string) texts { return internCells(n, cell, true) }

// internCells is like intern, but looks up every cell unless mayStop is true.
func internCells(n int, cell func(i int) string, mayStop bool) texts {
	const few, sample, mostWords, latestBits = 32, 2048, 1 << 16, 10
	expected := n
	if mayStop {
		expected = min(n, few)
	}
	table := newWordTable(expected)
	at := make([]int32, n)
	var latest [1 << latestBits]int32 // finds most labels without hashing them
	i := 0
	for ; i < n; i++ {
		nearlyAllDiffer := i == sample && len(table.words) > sample*99/100
		if mayStop && (nearlyAllDiffer || len(table.words) > mostWords) {
			break
		}
		text := cell(i)
		slot := &latest[place(glance(text), latestBits)]
		if table.words[*slot] != text {
			*slot = table.number(text)
		}
		at[i] = *slot
	}
	words := table.words
	isDistinct := i == n
	if isDistinct && mayStop && n > few {
		pack(words)
	}
	for words = slices.Grow(words, n-i); i < n; i++ {
		if text := cell(i); text != "" {
			at[i] = int32(len(words))
			words = append(words, text)
		}
	}
	return texts{&lexicon{words: words, isDistinct: isDistinct}, at}
}

// glance returns what tells most labels apart at little cost: their length and three of their bytes.
func glance(s string) uint64 {
	n := len(s)
	if n == 0 {
		return 0
	}
	return uint64(n) | uint64(s[0])<<16 | uint64(s[n/2])<<32 | uint64(s[n-1])<<48
}

// pack replaces words by copies that lie close together, and keep no file in memory.
func pack(words []string) {
	rest := strings.Join(words, "")
	for i, word := range words {
		words[i], rest = rest[:len(word)], rest[len(word):]
	}
}

// A wordTable numbers words by linear probing. Unlike a map, it grows without hashing its words again, and its slots
// have no pointers for the collector to follow.
type wordTable struct {
	words []string   // by number; words[0] is ""
	slots []wordSlot // a power of two, at most half of them used
}

type wordSlot struct {
	hash   uint32
	number int32 // 0 if the slot is empty
}

// wordSeed is random, so that no input can be made of words that collide. The numbers do not depend on it.
var wordSeed = maphash.MakeSeed()

// newWordTable returns a table with room for n words.
func newWordTable(n int) wordTable {
	return wordTable{words: make([]string, 1, n+1), slots: make([]wordSlot, 2<<bits.Len(uint(n)))}
}

// number returns the number of a word, which it adds if it is new.
func (t *wordTable) number(word string) int32 {
	if word == "" {
		return 0
	}
	if 2*len(t.words) > len(t.slots) {
		t.grow()
	}
	hash := uint32(maphash.String(wordSeed, word))
	last := uint32(len(t.slots) - 1)
	for i := hash & last; ; i = (i + 1) & last {
		slot := &t.slots[i]
		if slot.number == 0 {
			*slot = wordSlot{hash, int32(len(t.words))}
			t.words = sliceutil.Push(t.words, word)
			return slot.number
		}
		if slot.hash == hash && t.words[slot.number] == word {
			return slot.number
		}
	}
}

func (t *wordTable) grow() {
	old := t.slots
	t.slots = make([]wordSlot, 4*len(old))
	last := uint32(len(t.slots) - 1)
	for _, slot := range old {
		if slot.number == 0 {
			continue
		}
		i := slot.hash & last
		for t.slots[i].number != 0 {
			i = (i + 1) & last
		}
		t.slots[i] = slot
	}
}
