package frame

// MaxColumns is for the tests in package frame_test.
const MaxColumns = maxColumns
