// Package gps finds a receiver's position and the error of its clock from the signals of satellites.
//
// # The problem
//
// Satellite i stamps its signal with the true time Ti. The receiver reads Tr on its own clock, which is Δr ahead. The
// signal really arrived at Tr − Δr, so
//
//	distance to satellite i = c(Tr − Ti) − cΔr
//
// The course notes that this package follows define Δr in the same way but then write + cΔr; their equation solves for −Δr.
// They also call 10 m "a few nanoseconds"; it is 33 ns. The unknowns are x, y, z and Δr.
//
//	satellites  what they give                                             function
//	2           with a perfect clock, in a plane: a point and its mirror   [Range2D]
//	3           with a perfect clock, in space: a point and its mirror     [Range3D]
//	4           position and clock; a lie goes unnoticed                   [Solve]
//	5           a lie is detected                                          [SolveChecked]
//	6           the liar is excluded                                       [SolveChecked]
//
// [Mirror] is a table of the first two rows. An [Experiment] repeats a fix under one sky and returns frames.
// [Sample] is one fix with a hard bound on its clock error.
//
// # Assumptions
//
// Coordinates are metres east, north and up from a point on the ground near the receiver. Satellites stand still at the
// height of GPS orbits. Range errors are independent, and at most one satellite lies.
//
// # What is not promised
//
// There is no atmosphere, relativity or rotation of the Earth. A delay inside the receiver lengthens all ranges alike, so
// it goes into the clock unnoticed. A small lie, or one that the geometry hides, passes the check. The last bits of a
// float may differ between architectures.
package gps
