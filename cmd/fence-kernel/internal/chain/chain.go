// Package chain describes the program of a cell as data, if that program is only a sequence of calls.
//
// Package cells translates the same generated source that the compiler would get, and package runner runs the result.
// A chain has no branches, loops or operators. Every call is a [Step] of its own, so an [Expr] has no side effect,
// although it may panic.
package chain

// Program is a package main.
type Program struct {
	Init  []Step          // they define the package's variables, and call its init functions and main
	Funcs map[string]Func // by name
}

// Func is a generated function. It captures nothing.
type Func struct {
	Type    Type
	Params  []string
	Steps   []Step
	Results []Expr
}

// Action says what a [Step] does.
type Action int

// The actions.
const (
	Call      Action = iota // Names := Args[0](Args[1:])
	CallSlice               // Names := Args[0](Args[1:]...)
	Define                  // Names[0] := Args[0]
	Assign                  // Args[0] = Args[1]
)

// Step is a statement.
type Step struct {
	Action Action
	Names  []string
	Args   []Expr
	Place  string // as file:line, for a panic
}

// Op says what an [Expr] is.
type Op int

// The operations. X is the first of Args.
const (
	Nil      Op = iota
	Constant    // Text, of Type; a string is quoted
	Variable    // the one named Text
	Function    // the chain's function named Text
	Symbol      // a library's function or the address of its variable; Text is the import path, a dot and the name
	Method      // X.Text, which must be in the method set of X
	Field       // X.Text
	Index       // X[Args[1]], of a slice
	Indirect    // *X
	Address     // &X
	Convert     // Type(X), which does not change the representation
	Literal     // Type{Args}; those of a map or a struct are keys and values in turn, and a field's key is its Text
)

// Expr is an expression without calls.
type Expr struct {
	Op    Op
	Text  string `json:",omitempty"`
	Type  *Type  `json:",omitempty"`
	Args  []Expr `json:",omitempty"`
	Place string `json:",omitempty"`
}

// Type is a type. Its Name is that of a predeclared type, a symbol, or one of the constants below.
type Type struct {
	Name    string
	Parts   []Type `json:",omitempty"` // the element; the key and the element; or the parameters
	Results []Type `json:",omitempty"`
}

// The names of the types that have parts.
const Pointer, Slice, Map, Signature = "*", "[]", "map", "func"

// Generic lists the generic functions that a chain may call, by their paths in this module. Package runner has a
// stand-in for each, which accepts any of its types.
var Generic = []string{"cmd/fence-kernel/keep.Declare", "fencekit/nb.Must", "fencekit/picker.Vary"}
