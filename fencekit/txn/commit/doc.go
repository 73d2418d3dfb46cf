// Package commit makes a transaction commit at all its sites or at none.
//
// # The problem
//
// Any site may have to abort, so none may commit alone. In two-phase commit a coordinator C collects votes and announces the decision. A site
// that has voted yes is in doubt until it hears it: it may neither commit nor abort, and keeps its locks. If C crashes in that window, the
// site is blocked until C is back.
//
//	algorithm         messages  after a lost decision         while C is down
//	two-phase         3n        the site stays in doubt       sites in doubt wait
//	two-phase-resend  4n        C sends it again              sites in doubt wait
//	cooperative       3n        the site asks until it knows  they ask each other, which helps if one knows or has not voted yes
//
// [Own] puts a protocol of your own under the same rules.
//
// # What is not promised
//
// None of them gets on while a node that it needs stays down. Decisions are never forgotten.
package commit
