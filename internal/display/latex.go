package display

import "strings"

// LaTeX escapes a line that has no control characters.
func LaTeX(s string) string {
	s = latexEscapes.Replace(s)
	for _, pair := range []string{"-", ","} {
		// Two of them would become one sign. In a run every other pair is found only when the first ones are apart.
		for range 2 {
			s = strings.ReplaceAll(s, pair+pair, pair+"{}"+pair)
		}
	}
	return s
}

// latexEscapes holds what LaTeX would take for a command, an option, a ligature or no character at all. A star or a
// bracket at the beginning of a row would belong to the end of the row before.
var latexEscapes = strings.NewReplacer(
	`\`, `\textbackslash{}`, "{", `\{`, "}", `\}`, "$", `\$`, "&", `\&`, "#", `\#`, "%", `\%`, "_", `\_`,
	"^", `\textasciicircum{}`, "~", `\textasciitilde{}`, "<", `\textless{}`, ">", `\textgreater{}`, "|", `\textbar{}`,
	`"`, `\textquotedbl{}`, "'", `\textquotesingle{}`, "`", `\textasciigrave{}`, "*", "{*}", "[", "{[}", "]", "{]}",
	"µ", `\textmu{}`, "μ", `\textmu{}`, "×", `$\times$`, "÷", `$\div$`, "±", `$\pm$`, "∓", `$\mp$`, "·", `$\cdot$`,
	"°", `\textdegree{}`, "−", "$-$", "≤", `$\le$`, "≥", `$\ge$`, "≠", `$\ne$`, "≈", `$\approx$`, "≡", `$\equiv$`,
	"∼", `$\sim$`, "≪", `$\ll$`, "≫", `$\gg$`, "∝", `$\propto$`, "∞", `$\infty$`, "√", `$\surd$`, "∑", `$\sum$`,
	"∏", `$\prod$`, "∫", `$\int$`, "∂", `$\partial$`, "∇", `$\nabla$`, "∈", `$\in$`, "∉", `$\notin$`, "∅", `$\emptyset$`,
	"∪", `$\cup$`, "∩", `$\cap$`, "⊂", `$\subset$`, "⊆", `$\subseteq$`, "∀", `$\forall$`, "∃", `$\exists$`,
	"∧", `$\wedge$`, "∨", `$\vee$`, "¬", `$\neg$`, "⊥", `$\bot$`, "⊤", `$\top$`, "∥", `$\parallel$`, "∘", `$\circ$`,
	"→", `$\rightarrow$`, "←", `$\leftarrow$`, "↔", `$\leftrightarrow$`, "↑", `$\uparrow$`, "↓", `$\downarrow$`,
	"⇒", `$\Rightarrow$`, "⇐", `$\Leftarrow$`, "⇔", `$\Leftrightarrow$`, "↦", `$\mapsto$`, "′", `$'$`, "″", `$''$`,
	"ℓ", `$\ell$`,
	"⁰", "$^0$", "¹", "$^1$", "²", "$^2$", "³", "$^3$", "⁴", "$^4$", "⁵", "$^5$", "⁶", "$^6$", "⁷", "$^7$", "⁸", "$^8$",
	"⁹", "$^9$", "⁺", "$^+$", "⁻", "$^-$", "ⁿ", "$^n$",
	"₀", "$_0$", "₁", "$_1$", "₂", "$_2$", "₃", "$_3$", "₄", "$_4$", "₅", "$_5$", "₆", "$_6$", "₇", "$_7$", "₈", "$_8$",
	"₉", "$_9$",
	"α", `$\alpha$`, "β", `$\beta$`, "γ", `$\gamma$`, "δ", `$\delta$`, "ε", `$\varepsilon$`, "ζ", `$\zeta$`, "η", `$\eta$`,
	"θ", `$\theta$`, "ι", `$\iota$`, "κ", `$\kappa$`, "λ", `$\lambda$`, "ν", `$\nu$`, "ξ", `$\xi$`, "ο", "$o$",
	"π", `$\pi$`, "ρ", `$\rho$`, "σ", `$\sigma$`, "ς", `$\varsigma$`, "τ", `$\tau$`, "υ", `$\upsilon$`, "φ", `$\varphi$`,
	"χ", `$\chi$`, "ψ", `$\psi$`, "ω", `$\omega$`, "ϵ", `$\epsilon$`, "ϑ", `$\vartheta$`, "ϕ", `$\phi$`,
	"Α", `$\mathrm{A}$`, "Β", `$\mathrm{B}$`, "Γ", `$\Gamma$`, "Δ", `$\Delta$`, "Ε", `$\mathrm{E}$`, "Ζ", `$\mathrm{Z}$`,
	"Η", `$\mathrm{H}$`, "Θ", `$\Theta$`, "Ι", `$\mathrm{I}$`, "Κ", `$\mathrm{K}$`, "Λ", `$\Lambda$`, "Μ", `$\mathrm{M}$`,
	"Ν", `$\mathrm{N}$`, "Ξ", `$\Xi$`, "Ο", `$\mathrm{O}$`, "Π", `$\Pi$`, "Ρ", `$\mathrm{P}$`, "Σ", `$\Sigma$`,
	"Τ", `$\mathrm{T}$`, "Υ", `$\Upsilon$`, "Φ", `$\Phi$`, "Χ", `$\mathrm{X}$`, "Ψ", `$\Psi$`, "Ω", `$\Omega$`,
)
