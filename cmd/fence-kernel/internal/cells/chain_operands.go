package cells

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"slices"
	"strconv"
	"strings"

	"fence/cmd/fence-kernel/internal/chain"
	"fence/cmd/fence-kernel/internal/codec"
)

// operands returns the values of a list of expressions. A call may have several, or none.
func (tr *translator) operands(list []ast.Expr) (values []chain.Expr) {
	for _, e := range list {
		call, isCall := ast.Unparen(e).(*ast.CallExpr)
		if isCall && tr.info.Types[call].Value == nil && !tr.info.Types[call.Fun].IsType() {
			values = append(values, tr.call(call)...)
		} else {
			values = append(values, tr.operand(e))
		}
	}
	return values
}

// operand returns an expression that has one value.
func (tr *translator) operand(e ast.Expr) chain.Expr {
	typed := tr.info.Types[e]
	if typed.Value != nil {
		return tr.constant(typed.Type, typed.Value)
	}
	if typed.IsNil() {
		return chain.Expr{Op: chain.Nil}
	}
	switch n := e.(type) {
	case *ast.ParenExpr:
		return tr.operand(n.X)
	case *ast.Ident:
		if f, ok := tr.info.Uses[n].(*types.Func); ok {
			return tr.declared(f)
		}
		if !isGenerated(n.Name) {
			tr.noteRead(tr.info.TypeOf(n))
		}
		return chain.Expr{Op: chain.Variable, Text: tr.nameOf(tr.info.Uses[n])}
	case *ast.SelectorExpr:
		return tr.selector(n)
	case *ast.StarExpr:
		pointer := tr.operand(n.X)
		tr.noteRead(typed.Type)
		return chain.Expr{Op: chain.Indirect, Args: []chain.Expr{pointer}, Place: tr.placeOf(n.Pos())}
	case *ast.UnaryExpr:
		if n.Op == token.AND {
			return tr.address(tr.operand(n.X))
		}
	case *ast.IndexExpr:
		_, isSlice := tr.info.TypeOf(n.X).Underlying().(*types.Slice)
		if isSlice && tr.info.TypeOf(n.Index) == types.Typ[types.Int] {
			return chain.Expr{Op: chain.Index, Args: tr.operands([]ast.Expr{n.X, n.Index}), Place: tr.placeOf(n.Lbrack)}
		}
	case *ast.CompositeLit:
		return tr.literal(n)
	case *ast.FuncLit: // those of columnListers
		if tr.files.Position(n.Pos()).Filename == "generated" {
			return tr.function(tr.newName(), typed.Type.(*types.Signature), n.Body)
		}
	case *ast.CallExpr:
		if !tr.info.Types[n.Fun].IsType() {
			return tr.call(n)[0]
		}
		from := tr.info.Types[n.Args[0]]
		if from.IsNil() || types.Identical(from.Type.Underlying(), typed.Type.Underlying()) {
			return chain.Expr{Op: chain.Convert, Type: tr.typeOf(typed.Type), Args: tr.operands(n.Args)}
		}
	}
	return tr.refuse("this %T", e)
}

// noteRead records that a variable of a type is an operand.
func (tr *translator) noteRead(t types.Type) {
	tr.pending++
	if !isIsolated(t) && !isNamed(t, "study.Figure") {
		tr.shared++
	}
}

func (tr *translator) address(variable chain.Expr) chain.Expr {
	tr.shared++
	return chain.Expr{Op: chain.Address, Args: []chain.Expr{variable}}
}

func (tr *translator) constant(t types.Type, value constant.Value) chain.Expr {
	e := chain.Expr{Op: chain.Constant, Type: tr.typeOf(types.Default(t))}
	switch info := t.Underlying().(*types.Basic).Info(); {
	case info&types.IsString != 0:
		e.Text = strconv.Quote(constant.StringVal(value))
	case info&types.IsBoolean != 0:
		e.Text = value.String()
	case info&types.IsInteger != 0:
		e.Text = constant.ToInt(value).ExactString()
	case info&types.IsFloat != 0:
		x, _ := constant.Float64Val(value) // the type checker has rounded it to its type
		e.Text = fmt.Sprint(x + 0)         // a constant is never -0
	default:
		return tr.refuse("a complex constant")
	}
	return e
}

// selector accepts a library's variable, and a field.
func (tr *translator) selector(n *ast.SelectorExpr) chain.Expr {
	v, isVariable := tr.info.Uses[n.Sel].(*types.Var)
	selection := tr.info.Selections[n]
	if !isVariable {
		return tr.refuse("%s as a func value", n.Sel.Name)
	}
	if selection == nil {
		return chain.Expr{Op: chain.Indirect, Args: []chain.Expr{tr.symbol(v)}}
	}
	e, t := tr.operand(n.X), selection.Recv()
	for _, i := range selection.Index() {
		if indirect(t) != t {
			e = chain.Expr{Op: chain.Indirect, Args: []chain.Expr{e}, Place: tr.placeOf(n.X.End())}
		}
		field := indirect(t).Underlying().(*types.Struct).Field(i)
		e, t = chain.Expr{Op: chain.Field, Text: field.Name(), Args: []chain.Expr{e}}, field.Type()
	}
	return e
}

// literal accepts a slice without keys, a map, and a struct with keys.
func (tr *translator) literal(n *ast.CompositeLit) chain.Expr {
	t := tr.info.TypeOf(n)
	e := chain.Expr{Op: chain.Literal, Type: tr.typeOf(t)}
	_, isSlice := t.Underlying().(*types.Slice)
	_, isMap := t.Underlying().(*types.Map)
	_, isStruct := t.Underlying().(*types.Struct)
	if !isSlice && !isMap && !isStruct {
		return tr.refuse("a literal of %s", t)
	}
	for _, element := range n.Elts {
		switch pair, hasKey := element.(*ast.KeyValueExpr); {
		case isSlice && !hasKey:
			e.Args = append(e.Args, tr.operand(element))
		case isMap:
			e.Args = append(e.Args, tr.operand(pair.Key), tr.operand(pair.Value))
		case isStruct && hasKey:
			name := constant.MakeString(pair.Key.(*ast.Ident).Name)
			e.Args = append(e.Args, tr.constant(types.Typ[types.String], name), tr.operand(pair.Value))
		default:
			return tr.refuse("this literal of %s", t)
		}
	}
	return e
}

// symbol returns a top-level object of a library.
func (tr *translator) symbol(object types.Object) chain.Expr {
	name := object.Pkg().Path() + "." + object.Name()
	isReplaced := name == "flag.Parse" || slices.Contains(chain.Generic, strings.TrimPrefix(name, module+"/"))
	if !isReplaced && !tr.isLinked(object) {
		return tr.refuse("%s", name)
	}
	return chain.Expr{Op: chain.Symbol, Text: name}
}

func (tr *translator) isLinked(object types.Object) bool {
	return isTopLevel(object) && slices.Contains(tr.linked, object.Pkg().Path()) && symbolOf(object) != ""
}

func (tr *translator) typeOf(t types.Type) *chain.Type {
	if named, ok := t.(interface{ Obj() *types.TypeName }); ok && tr.isLinked(named.Obj()) {
		return &chain.Type{Name: tr.symbol(named.Obj()).Text}
	}
	switch t := t.(type) {
	case *types.Alias:
		return tr.typeOf(t.Rhs())
	case *types.Basic:
		if t.Info()&types.IsConstType != 0 && t.Info()&types.IsComplex == 0 {
			return &chain.Type{Name: types.Typ[t.Kind()].Name()}
		}
	case *types.Named:
		if isError(t) {
			return &chain.Type{Name: "error"}
		}
	case *types.Interface:
		if t.Empty() {
			return &chain.Type{Name: "any"}
		}
	case *types.Pointer:
		return &chain.Type{Name: chain.Pointer, Parts: tr.typesOf(t.Elem())}
	case *types.Slice:
		return &chain.Type{Name: chain.Slice, Parts: tr.typesOf(t.Elem())}
	case *types.Map:
		return &chain.Type{Name: chain.Map, Parts: tr.typesOf(t.Key(), t.Elem())}
	case *types.Signature:
		if !t.Variadic() {
			return &chain.Type{Name: chain.Signature, Parts: tr.typesOf(typesOf(t.Params())...),
				Results: tr.typesOf(typesOf(t.Results())...)}
		}
	}
	tr.refuse("the type %s", t)
	return new(chain.Type)
}

func (tr *translator) typesOf(all ...types.Type) (list []chain.Type) {
	for _, t := range all {
		list = append(list, *tr.typeOf(t))
	}
	return list
}

// symbolOf returns the expression that the runner has for a top-level object of a linked package, or "".
func symbolOf(object types.Object) string {
	generic, ok := object.Type().(interface{ TypeParams() *types.TypeParamList })
	if !object.Exported() || ok && generic.TypeParams().Len() > 0 {
		return ""
	}
	switch object.(type) {
	case *types.Func:
		return qualifiedName(object)
	case *types.Var:
		return "&" + qualifiedName(object)
	case *types.TypeName:
		if constraint, ok := object.Type().Underlying().(*types.Interface); !ok || constraint.IsMethodSet() {
			return "(*" + qualifiedName(object) + ")(nil)"
		}
	}
	return ""
}

// RunnerSource returns the program that runs the chains which use the given packages.
func RunnerSource(linked []*types.Package) string {
	var symbols strings.Builder
	for _, pkg := range linked {
		for _, name := range pkg.Scope().Names() {
			if value := symbolOf(pkg.Scope().Lookup(name)); value != "" {
				fmt.Fprintf(&symbols, "%q: %s,\n", pkg.Path()+"."+name, value)
			}
		}
	}
	runner := codec.Alias(module + "/cmd/fence-kernel/runner")
	return asFile(fmt.Sprintf("func main() {\n%s.Main(map[string]any{\n%s})\n}\n", runner, &symbols))
}
