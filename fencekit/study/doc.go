// Package study takes a study from the sweep to the figure in a paper, in a notebook's cell or in a program.
package study
