package display

// Lanes returns a value drawn as lanes of text, if it is a log. Package trace sets it, to a call of a method through an interface:
// the linker then keeps the drawing only in programs that hand a log to something like nb.Show, and other cells link faster.
var Lanes = func(any) (text string, isLog bool) { return "", false }
