package codec

import (
	"fmt"
	"reflect"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// TypePrefix begins those needs of [Registry.Write] that are types. Go source follows it.
	TypePrefix = "type "
	// AliasPrefix begins each result of [Alias]. The import path follows it, in hexadecimal.
	AliasPrefix = "fencePkg"
)

// Alias returns the name under which generated code imports a package. No name of the user's can hide it.
func Alias(path string) string { return fmt.Sprintf("%s%x", AliasPrefix, path) }

// IsImportable reports whether another module may import a package.
func IsImportable(path string) bool {
	return !strings.Contains("/"+path+"/", "/internal/") && !strings.HasPrefix(path, "vendor/")
}

// unnameable marks a part of a type that package main cannot write.
const unnameable = "\x00"

// typeText returns a type as Go source for package main.
func (r *Registry) typeText(t reflect.Type) string {
	switch {
	case t.PkgPath() != "":
		return r.qualify(t.PkgPath() + "." + t.Name())
	case t.Name() != "" || t == reflect.TypeFor[any]():
		return t.String()
	}
	switch t.Kind() {
	case reflect.Pointer:
		return "*" + r.typeText(t.Elem())
	case reflect.Slice:
		return "[]" + r.typeText(t.Elem())
	case reflect.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), r.typeText(t.Elem()))
	case reflect.Map:
		return fmt.Sprintf("map[%s]%s", r.typeText(t.Key()), r.typeText(t.Elem()))
	case reflect.Chan:
		return fmt.Sprintf("%s (%s)", t.ChanDir(), r.typeText(t.Elem()))
	case reflect.Struct:
		return r.structText(t)
	case reflect.Func:
		return r.funcText(t)
	}
	return unnameable
}

func (r *Registry) structText(t reflect.Type) string {
	var fields []string
	for i := range t.NumField() {
		f := t.Field(i)
		if !f.IsExported() && f.PkgPath != "main" {
			return unnameable
		}
		if f.Anonymous {
			f.Name = ""
		}
		fields = append(fields, fmt.Sprintf("%s %s %q", f.Name, r.typeText(f.Type), f.Tag))
	}
	return "struct{" + strings.Join(fields, "; ") + "}"
}

func (r *Registry) funcText(t reflect.Type) string {
	var in, out []string
	for i := range t.NumIn() {
		in = append(in, r.typeText(t.In(i)))
	}
	if t.IsVariadic() {
		in[len(in)-1] = "..." + strings.TrimPrefix(in[len(in)-1], "[]")
	}
	for i := range t.NumOut() {
		out = append(out, r.typeText(t.Out(i)))
	}
	return fmt.Sprintf("func(%s) (%s)", strings.Join(in, ", "), strings.Join(out, ", "))
}

// qualify replaces the import paths in the name of a type by aliases. Package reflect gives the arguments of a generic
// type only as part of that name.
func (r *Registry) qualify(text string) string {
	if i := strings.IndexAny(text, "[]*,() "); i >= 0 {
		return r.qualify(text[:i]) + text[i:i+1] + r.qualify(text[i+1:])
	}
	dot := strings.LastIndex(text, ".")
	if dot < 0 {
		return text
	}
	path, name := text[:dot], text[dot+1:]
	first, _ := utf8.DecodeRuneInString(name)
	switch {
	case path == "main" && r.Declares(name):
		return name
	case path != "main" && unicode.IsUpper(first) && IsImportable(path):
		return Alias(path) + "." + name
	}
	return unnameable
}
