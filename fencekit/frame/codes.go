package frame

import (
	"math/bits"
	"time"

	"fence/internal/arith"
	"fence/internal/sliceutil"
)

// codes numbers the rows by their cells in the key columns. Rows whose keys are equal share a number, a missing cell
// being equal to a missing cell and -0 to 0, and numbers are given in the order of first appearance. It returns the
// number of each row and the first row of each number. Without keys all rows share number 0.
//
// Every key is numbered by itself and the numbers are then combined pair by pair, so that no row's key is ever put
// together as a value of its own.
func codes(keys []Column, rows int) (of []int32, first []int) {
	of = make([]int32, rows)
	if len(keys) == 0 {
		if rows > 0 {
			first = []int{0}
		}
		return of, first
	}
	of, first = keys[0].Codes()
	for _, c := range keys[1:] {
		next, firsts := c.Codes()
		of, first = combined(of, next, len(firsts))
	}
	return of, first
}

// combined numbers the pairs of two numberings, of which the second has so many numbers.
func combined(a, b []int32, numbers int) (of []int32, first []int) {
	pairs := make([]int64, len(a))
	for i := range pairs {
		pairs[i] = int64(a[i])*int64(numbers) + int64(b[i])
	}
	return numbered(pairs, nil)
}

// Codes numbers the cells from 0 in the order of their first appearance, and returns the first row with each number.
// Equal cells share a number, as in [Frame.GroupBy].
func (c Column) Codes() (of []int32, first []int) {
	switch v := c.data.(type) {
	case texts:
		if keys, _ := c.meanings(); keys.Kind() == Int {
			return keys.Codes()
		}
		return numbered(v.numbers(), c.missing)
	case []int64:
		return numbered(v, c.missing)
	case []time.Duration:
		return numbered(v, c.missing)
	case []float64:
		return numbered(mapped(v, func(x float64) int64 { return int64(sliceutil.FloatKey(x)) }), c.missing)
	case []bool:
		return numbered(mapped(v, func(x bool) int64 { return int64(arith.One[int](x)) }), c.missing)
	}
	return nil, nil
}

// numbered numbers integers by first appearance. It finds them in a table by their distance from the least one if they
// lie close together, and otherwise by a hash.
func numbered[T ~int32 | ~int64](values []T, missing []bool) (of []int32, first []int) {
	of = make([]int32, len(values))
	if len(values) == 0 {
		return of, nil
	}
	least, most := values[0], values[0]
	for _, v := range values {
		least, most = min(least, v), max(most, v)
	}
	if span := uint64(most) - uint64(least); span >= uint64(4*len(values)+1024) {
		var hashed hashTable
		for i, v := range values {
			of[i] = hashed.number(int64(v), len(values)-i)
		}
		return numbered(of, missing)
	}
	var gap int32 // like an entry of the table, a number plus 1, or 0 for none
	table := make([]int32, most-least+1)
	for i, v := range values {
		entry := &table[v-least]
		if missing != nil && missing[i] {
			entry = &gap
		}
		if *entry == 0 {
			first = sliceutil.Push(first, i)
			*entry = int32(len(first))
		}
		of[i] = *entry - 1
	}
	return of, first
}

// A hashTable numbers integers, by linear probing. It is about three times as fast as a map.
type hashTable struct {
	slots []int32 // the place of a key plus 1, or 0
	bits  int
	keys  []int64
}

// number returns the place of a key among the keys so far, plus 1. It adds a new one, of which at most some more come.
func (t *hashTable) number(key int64, more int) int32 {
	if 2*len(t.keys) >= len(t.slots) {
		const many = 1 << 14 // after that, most keys are likely to differ
		keys := t.keys
		t.bits = max(t.bits+2, 6)
		if len(keys) >= many {
			t.bits = bits.Len(uint(2 * (len(keys) + more)))
		}
		t.slots, t.keys = make([]int32, 1<<t.bits), make([]int64, 0, min(1<<(t.bits-1), len(keys)+more+1))
		for _, old := range keys {
			t.number(old, 0)
		}
	}
	for i := place(uint64(key^key>>32), t.bits); ; i = (i + 1) & uint64(len(t.slots)-1) {
		if n := t.slots[i]; n == 0 {
			t.keys = append(t.keys, key)
			t.slots[i] = int32(len(t.keys))
			return t.slots[i]
		} else if t.keys[n-1] == key {
			return n
		}
	}
}

// place returns some bits of a hash: the upper ones of a key's product with 2^64 over the golden ratio.
func place(key uint64, bits int) uint64 { return (key * 0x9e3779b97f4a7c15) >> (64 - bits) }
