package display

import "fence/internal/lazyregexp"

// Markup matches the markup of labels: x^{2}, v_{max} and \it{n}. Its group is the text in the braces.
var Markup = lazyregexp.New(`(?:[\^_]|\\it)\{([^}]*)\}`)

// WithoutMarkup returns a label as plain text: x^2, v_max and n.
func WithoutMarkup(label string) string {
	return Markup.ReplaceAllStringFunc(label, func(piece string) string {
		inner := Markup.FindStringSubmatch(piece)[1]
		if piece[0] == '\\' {
			return inner
		}
		return piece[:1] + inner
	})
}
