package table

// An UnmappedError reports a log whose columns are not recognised, with a guess at their meaning.
type UnmappedError struct {
	Err        error
	Columns    []string
	Actions    []string // the first values of the column that seems to hold the events
	Map, Words string   // the guessed values of --map and --words, quoted for a shell
	// The guess leaves these out, although they could change the verdict.
	OtherActions []string // the Actions that have no known or likely meaning
	LockColumns  []string // the unused columns, if none is known or likely to name the lock
}

// Error returns the message of Err, which has the guess too.
func (e *UnmappedError) Error() string { return e.Err.Error() }
