// Package memo holds values that are computed when they are first needed.
//
// A value must depend only on its key. Results then stay the same whichever goroutine asks first, so the deterministic
// packages, which may not import sync, can use it.
package memo

import "sync"

// A Map holds a value for each key. The zero Map is empty, and it is safe for concurrent use.
type Map[K comparable, V any] struct {
	mu     sync.Mutex
	values map[K]V
}

// Get returns the value of a key. It calls compute if it has none yet.
func (m *Map[K, V]) Get(key K, compute func() V) V {
	m.mu.Lock()
	defer m.mu.Unlock()
	value, isKnown := m.values[key]
	if !isKnown {
		if m.values == nil {
			m.values = map[K]V{}
		}
		value = compute()
		m.values[key] = value
	}
	return value
}

// A Latest is like a [Map], but keeps only the value of the latest key.
type Latest[K comparable, V any] struct {
	mu    sync.Mutex
	key   K
	value *V
}

// Get returns the value of a key. It calls compute unless the previous call had the same key.
func (l *Latest[K, V]) Get(key K, compute func() V) V {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.value == nil || l.key != key {
		l.key = key
		l.value = new(compute())
	}
	return *l.value
}

// A Value is like a [Map] with a single key.
type Value[V any] struct {
	once  sync.Once
	value V
}

// Get returns the value. It calls compute the first time.
func (v *Value[V]) Get(compute func() V) V {
	v.once.Do(func() { v.value = compute() })
	return v.value
}
