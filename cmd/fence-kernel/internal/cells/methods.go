package cells

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"fence/internal/sliceutil"
)

// This file rewrites the method values that are not called at once, such as x.M or x.M[int].

// A boundMethod is a method value that later programs can make again from its receiver.
type boundMethod struct {
	receiver      ast.Expr
	receiverType  types.Type
	method        *types.Func
	typeArguments []types.Type     // written or inferred
	signature     *types.Signature // with the type arguments in place of the type parameters
}

// boundMethodOf returns the parts of x.M. It returns false for other expressions, for a promoted method, and if a later
// cell cannot name one of the types.
func (p *program) boundMethodOf(e ast.Expr) (boundMethod, bool) {
	selector, _ := e.(*ast.SelectorExpr)
	selection := p.info.Selections[selector]
	if selection == nil || selection.Kind() != types.MethodVal || len(selection.Index()) > 1 {
		return boundMethod{}, false
	}
	m := boundMethod{receiver: selector.X, receiverType: selection.Recv(), method: selection.Obj().(*types.Func),
		signature: selection.Type().(*types.Signature)}
	if instance, isGeneric := p.info.Instances[selector.Sel]; isGeneric {
		m.typeArguments = slices.Collect(instance.TypeArgs.Types())
		m.signature = instance.Type.(*types.Signature)
	}
	return m, p.canName(m.receiverType, m.signature) && p.canName(m.typeArguments...)
}

// methodValue rewrites a method value as a closure that captures the receiver, so that it can be stored.
func (in *instrumenter) methodValue(m boundMethod, s scope) string {
	receiver := "(" + in.rewrite(m.receiver, s) + ")"
	t := m.receiverType
	_, wantsPointer := m.method.Signature().Recv().Type().Underlying().(*types.Pointer)
	_, isPointer := t.Underlying().(*types.Pointer)
	if wantsPointer && !isPointer {
		receiver = "&" + receiver
		t = types.NewPointer(t)
	} else if isPointer && !wantsPointer {
		receiver = "*" + receiver
		t = indirect(t)
	}
	funcType, call := in.forwardingCall(m)
	name := codeName(in.typeText(t) + " " + funcType + call)
	in.state.Code[name] = Code{Kind: funcCode, Text: fmt.Sprintf("func %s(fenceReceiver *%s) interface{} { "+
		"return %s.Literal(%s { if %s.Enter() { %[3]s.Reveal(%[1]q, fenceReceiver) }; %[6]s }) }",
		name, in.typeText(t), keepName, funcType, in.site(nil), call)}
	// A local name may hide the types here, so a helper at the top level names them.
	bind := in.state.addCode(Code{Text: fmt.Sprintf("func $(fenceReceiver %s) %s { return %s(&fenceReceiver).(%[2]s) }",
		in.typeText(t), funcType, name)})
	return bind + "(" + receiver + ")"
}

// forwardingCall returns the type and the body of a function that calls a method of *fenceReceiver.
func (in *instrumenter) forwardingCall(m boundMethod) (funcType, body string) {
	var parameters, arguments []string
	for i, parameter := range typesOf(m.signature.Params()) {
		argument := fmt.Sprint("a", i)
		text := in.typeText(parameter)
		if m.signature.Variadic() && i == m.signature.Params().Len()-1 {
			argument += "..."
			text = "..." + strings.TrimPrefix(text, "[]")
		}
		parameters = append(parameters, fmt.Sprintf("a%d %s", i, text))
		arguments = append(arguments, argument)
	}
	callee := "(*fenceReceiver)." + m.method.Name()
	if len(m.typeArguments) > 0 {
		callee += "[" + in.typeList(m.typeArguments) + "]"
	}
	body = callee + "(" + strings.Join(arguments, ", ") + ")"
	if m.signature.Results().Len() > 0 {
		body = "return " + body
	}
	if effect := in.effectOf(m.method); effect != "" {
		body = effectCall(effect) + body
	}
	results := in.typeList(typesOf(m.signature.Results()))
	return fmt.Sprintf("func(%s) (%s)", strings.Join(parameters, ", "), results), body
}

func (p *program) typeList(all []types.Type) string {
	return strings.Join(sliceutil.Map(all, p.typeText), ", ")
}

// unregisteredMethod rewrites a method value that cannot be stored. It is the receiver that passes through
// keep.Unregistered, because a generic method must stay where its type arguments are written or inferred.
func (in *instrumenter) unregisteredMethod(e *ast.SelectorExpr, s scope) string {
	receiver := in.rewrite(e.X, s)
	selector := in.between(e.X.End(), e.End())
	if in.info.Types[e.X].Addressable() { // the method may need the address
		return "(*" + keepName + ".Unregistered(&" + receiver + "))" + selector
	}
	return keepName + ".Unregistered(" + receiver + ")" + selector
}
