// Package private lets a public struct carry a value for Fence's other packages, without exporting a name. The struct
// embeds a [Field] under an unexported alias.
package private

// A Field holds one value.
type Field[T any] struct{ value T }

// New returns a field with a value.
func New[T any](value T) Field[T] { return Field[T]{value} }

func (f Field[T]) get() T { return f.value }

// Get returns the value of the field that a struct embeds.
func Get[T any](s interface{ get() T }) T { return s.get() }
