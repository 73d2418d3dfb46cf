// Package codec copies Go values from one program to another that the same compiler has built for the same machine.
//
// Unlike encoding/gob, it preserves unexported fields, cycles, pointers into structs and arrays, overlapping slices and
// the contents of channels. Functions, the types of interface values and pointers to a library's variables are written
// by name, and both programs must have added them to a [Registry].
//
// [Registry.Scan] finds the memory that a value reaches, and reports what cannot be written. [Registry.Write] writes
// several values together, so that they still share memory after [Registry.Read].
//
// A struct field with the tag `notebook:"optional"` is one that its value can do without; see [Mode].
//
// Beyond what package reflect documents, the codec assumes only that a map, a channel, a func and an atomic.Pointer
// are each one pointer, and that all slices have the same header.
package codec
