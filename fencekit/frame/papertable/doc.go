// Package papertable writes tables of results for people, as commands and notebook cells print them in a paper.
//
//	numbers.go   digits and intervals
//	intervals.go columns with intervals
//	frame.go     converts any frame to a [Table]
//	style.go     the author's names, decimals and bold cells
//	formats.go   writes a Table as text, Markdown and HTML
//	latex.go     writes a Table as LaTeX
//	fit.go       fits a Table to the columns and pages of a paper
//	verbatim.go  fits a drawing in text to them
package papertable
