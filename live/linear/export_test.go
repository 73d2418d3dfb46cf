package linear

// MaxOperations is for the tests in package linear_test.
const MaxOperations = maxOperations
