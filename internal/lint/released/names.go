package released

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"fence/internal/testenv"
)

// Names lists what the packages export that match patterns of the go command. It leaves out those that a user
// cannot import.
func Names(t testing.TB, patterns ...string) (lines []string) {
	t.Helper()
	var paths []string
	for _, path := range goList(t, `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}`, patterns...) {
		if !strings.Contains(path+"/", "/internal/") {
			paths = append(paths, path)
		}
	}
	for i, export := range goList(t, "{{.Export}}", append([]string{"-export"}, paths...)...) {
		open := func(string) (io.ReadCloser, error) { return os.Open(export) }
		p, err := importer.ForCompiler(token.NewFileSet(), "gc", open).Import(paths[i])
		if err != nil {
			t.Fatal(err)
		}
		module, _, _ := strings.Cut(paths[i], "/")
		for _, name := range namesOf(p) {
			lines = append(lines, strings.ReplaceAll(name, module+"/", ""))
		}
	}
	return lines
}

func goList(t testing.TB, format string, args ...string) []string {
	t.Helper()
	var stderr strings.Builder
	cmd := testenv.Go(append([]string{"list", "-buildvcs=false", "-f", format}, args...)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, &stderr)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n")
}

// namesOf lists what a package exports, a line each: names with their types, and for a type its fields and methods.
func namesOf(p *types.Package) []string {
	var lines []string
	add := func(name string, is any) { lines = append(lines, fmt.Sprintf("%s.%s %v", p.Path(), name, is)) }
	for _, name := range p.Scope().Names() {
		o := p.Scope().Lookup(name)
		if !o.Exported() {
			continue
		}
		switch o := o.(type) {
		case *types.Const:
			add(name, "const "+o.Type().String())
		case *types.TypeName:
			addType(add, name, o.Type())
		default:
			add(name, bare(o.Type()))
		}
	}
	return lines
}

// addType lists a type, its fields and its methods, those of embedded types too.
func addType(add func(name string, is any), name string, t types.Type) {
	s, isStruct := t.Underlying().(*types.Struct)
	if !isStruct {
		add(name, "type "+bare(t.Underlying()).String())
	} else if add(name, "struct"); types.Comparable(t) {
		add(name, "comparable")
	}
	for i := 0; isStruct && i < s.NumFields(); i++ {
		if f := s.Field(i); f.Exported() {
			add(name+"."+f.Name(), bare(f.Type()))
			if key, _, _ := strings.Cut(reflect.StructTag(s.Tag(i)).Get("json"), ","); key != "" && key != "-" {
				add(name+"."+f.Name(), "in JSON "+key)
			}
		}
	}
	if types.IsInterface(t) {
		return
	}
	values := types.NewMethodSet(t)
	for m := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		if !m.Obj().Exported() {
			continue
		}
		add(name+"."+m.Obj().Name(), bare(m.Type()))
		if values.Lookup(nil, m.Obj().Name()) != nil {
			add(name+"."+m.Obj().Name(), "of values")
		}
	}
}

// bare returns a type without the names of parameters, which a caller does not see.
func bare(t types.Type) types.Type {
	switch t := t.(type) {
	case *types.Signature:
		if t.TypeParams().Len() > 0 {
			return t // its type parameters cannot belong to a second signature
		}
		return types.NewSignatureType(nil, nil, nil, unnamed(t.Params()), unnamed(t.Results()), t.Variadic())
	case *types.Pointer:
		return types.NewPointer(bare(t.Elem()))
	case *types.Slice:
		return types.NewSlice(bare(t.Elem()))
	case *types.Map:
		return types.NewMap(bare(t.Key()), bare(t.Elem()))
	case *types.Interface:
		var methods []*types.Func
		for m := range t.ExplicitMethods() {
			methods = append(methods, types.NewFunc(token.NoPos, m.Pkg(), m.Name(), bare(m.Type()).(*types.Signature)))
		}
		return types.NewInterfaceType(methods, slices.Collect(t.EmbeddedTypes()))
	}
	return t
}

func unnamed(list *types.Tuple) *types.Tuple {
	var all []*types.Var
	for v := range list.Variables() {
		all = append(all, types.NewParam(token.NoPos, nil, "", bare(v.Type())))
	}
	return types.NewTuple(all...)
}
