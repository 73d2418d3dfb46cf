//go:build unix

package runner

import (
	"fmt"
	"reflect"
	"strconv"

	"fence/cmd/fence-kernel/internal/chain"
	"fence/cmd/fence-kernel/keep"
)

// The type checker has accepted the chain, so nothing here checks a type. The zero reflect.Value represents nil.

func (f *frame) values(all []chain.Expr) (values []reflect.Value) {
	for _, e := range all {
		values = append(values, f.value(e))
	}
	return values
}

func (f *frame) value(e chain.Expr) reflect.Value {
	args := f.values(e.Args)
	switch e.Op {
	case chain.Constant:
		return constant(typeOf(*e.Type), e.Text)
	case chain.Variable:
		if v, isLocal := f.variables[e.Text]; isLocal {
			return v
		}
		return globals[e.Text]
	case chain.Function:
		return function(e.Text)
	case chain.Symbol:
		return reflect.ValueOf(symbols[e.Text])
	case chain.Method:
		checkNil(e, args[0].Kind() == reflect.Interface && args[0].IsNil())
		return args[0].MethodByName(e.Text)
	case chain.Field:
		return args[0].FieldByName(e.Text)
	case chain.Index:
		keep.SwapPlace(e.Place)
		_ = make([]struct{}, args[0].Len())[args[1].Int()] // it panics with the words of compiled code
		return args[0].Index(int(args[1].Int()))
	case chain.Indirect:
		checkNil(e, args[0].IsNil())
		return args[0].Elem()
	case chain.Address:
		return args[0].Addr()
	case chain.Convert:
		if !args[0].IsValid() {
			return reflect.Zero(typeOf(*e.Type))
		}
		return args[0].Convert(typeOf(*e.Type))
	case chain.Literal:
		return literal(typeOf(*e.Type), args)
	}
	return reflect.Value{}
}

// nowhere is nil.
var nowhere *int

// checkNil panics as compiled code does, if isNil is true.
func checkNil(e chain.Expr, isNil bool) {
	if isNil {
		keep.SwapPlace(e.Place)
		*nowhere = 0
	}
}

// copyOf returns a new variable with a value.
func copyOf(v reflect.Value) reflect.Value {
	if !v.IsValid() {
		return v
	}
	return as(v.Type(), v)
}

// as returns a new variable of a type, to which a value has been assigned.
func as(t reflect.Type, v reflect.Value) reflect.Value {
	variable := reflect.New(t).Elem()
	if v.IsValid() {
		variable.Set(v)
	}
	return variable
}

func constant(t reflect.Type, text string) reflect.Value {
	v := reflect.New(t).Elem()
	switch {
	case v.Kind() == reflect.String:
		unquoted, err := strconv.Unquote(text)
		keep.Check(err)
		v.SetString(unquoted)
	case v.Kind() == reflect.Bool:
		v.SetBool(text == "true")
	case v.CanInt():
		v.SetInt(parse[int64](text))
	case v.CanUint():
		v.SetUint(parse[uint64](text))
	default:
		v.SetFloat(parse[float64](text))
	}
	return v
}

func parse[N int64 | uint64 | float64](text string) (n N) {
	_, err := fmt.Sscan(text, &n)
	keep.Check(err)
	return n
}

func literal(t reflect.Type, args []reflect.Value) reflect.Value {
	v := reflect.New(t).Elem()
	switch t.Kind() {
	case reflect.Slice:
		v.Set(sliceOf(t, args))
	case reflect.Map:
		v.Set(reflect.MakeMap(t))
		for i := 0; i < len(args); i += 2 {
			v.SetMapIndex(as(t.Key(), args[i]), as(t.Elem(), args[i+1]))
		}
	default:
		for i := 0; i < len(args); i += 2 {
			field := v.FieldByName(args[i].String())
			field.Set(as(field.Type(), args[i+1]))
		}
	}
	return v
}

func sliceOf(t reflect.Type, elements []reflect.Value) reflect.Value {
	slice := reflect.MakeSlice(t, len(elements), len(elements))
	for i, element := range elements {
		slice.Index(i).Set(as(t.Elem(), element))
	}
	return slice
}

// predeclared has nil pointers to the types that are in no package.
var predeclared = map[string]any{
	"any": (*any)(nil), "error": (*error)(nil), "bool": (*bool)(nil), "string": (*string)(nil),
	"int": (*int)(nil), "int8": (*int8)(nil), "int16": (*int16)(nil), "int32": (*int32)(nil), "int64": (*int64)(nil),
	"uint": (*uint)(nil), "uint8": (*uint8)(nil), "uint16": (*uint16)(nil), "uint32": (*uint32)(nil),
	"uint64": (*uint64)(nil), "uintptr": (*uintptr)(nil), "float32": (*float32)(nil), "float64": (*float64)(nil),
}

func typeOf(t chain.Type) reflect.Type {
	parts := typesOf(t.Parts)
	switch t.Name {
	case chain.Pointer:
		return reflect.PointerTo(parts[0])
	case chain.Slice:
		return reflect.SliceOf(parts[0])
	case chain.Map:
		return reflect.MapOf(parts[0], parts[1])
	case chain.Signature:
		return reflect.FuncOf(parts, typesOf(t.Results), false)
	}
	if pointer, ok := predeclared[t.Name]; ok {
		return reflect.TypeOf(pointer).Elem()
	}
	return reflect.TypeOf(symbols[t.Name]).Elem()
}

func typesOf(all []chain.Type) (types []reflect.Type) {
	for _, t := range all {
		types = append(types, typeOf(t))
	}
	return types
}
