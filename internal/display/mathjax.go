package display

import "strings"

// NoMathJax lists the HTML classes that keep MathJax 2 and 3 out of an element.
const NoMathJax = "tex2jax_ignore mathjax_ignore"

// HasMathDelimiter reports whether MathJax, which Jupyter runs on every output, may take some of a text for a formula.
func HasMathDelimiter(text string) bool { return strings.ContainsAny(text, `$\`) }
