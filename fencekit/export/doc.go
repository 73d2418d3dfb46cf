// Package export writes a log in the forms of other tools, so that a run can be looked at, searched and counted there.
//
// # The problem
//
// A log of this project is text that people read, and lanes are drawn from it. Some questions are answered faster
// elsewhere: a space-time diagram that collapses and searches (ShiViz), a timeline of thousands of events that zooms
// (Chrome's tracing page, Perfetto), a figure inside a Markdown page (Mermaid), a table in pandas, R or a spreadsheet.
// Each form is one file here, and one function of a writer and a log. Any log will do: a simulated protocol, a lease, a
// timeline that was imported.
//
// # Forms
//
//	function   file                     read by                        leaves out
//	ShiViz     text, two lines an event ShiViz                         what is no step of a process
//	Chrome     JSON, Trace Event Format Chrome's tracing page,         arrows of receipts that the log has before their
//	                                    Perfetto                       sends
//	Mermaid    a sequenceDiagram        Mermaid, Markdown renderers    events above MermaidEvents, and says how many
//	CSV        a table, a row an event  pandas, R, spreadsheets        the header of the log
//
// Which send a receipt belongs to, and the vector stamps, are those of package logical: one definition for all forms.
//
// # Assumptions
//
// The log is one that trace.Write would accept. Where happens-before is asked for (ShiViz, Chrome, Mermaid), a log in
// which it goes round in a circle, or that declares an order after an event that is not there, is an error, since an
// arrow would be a guess. CSV takes every log. An empty log is an error of all forms: a tool that shows an empty page
// leaves it open whether there was anything.
//
// # Reading back
//
// [Read] makes the same log again of what Chrome wrote. Of a ShiViz log, ours or that of GoVector and its relatives, it makes a log
// with the same happens-before.
//
// # What is not promised
//
// Mermaid, CSV and other programs' Chrome traces are not read; to keep a log, write it with trace.Write. Names and texts are
// escaped, so that a hostile one stays text; how a tool shows them is its own affair. The same log gives the same
// bytes.
package export
