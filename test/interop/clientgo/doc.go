// Package clientgo checks Fence's figures on leases against client-go itself. Its tests run client-go's unmodified
// LeaderElector in the fake time of testing/synctest, pause the leader, and count lost leases and stale writes.
// They also cut the leader off, and measure how long it works on, with and without ReleaseOnCancel and a
// request timeout. Others show which check before a write stops a replaced leader, with and without Recovery.
//
// A pause is simulated by blocking one replica's goroutines where they call the lock, which is where they spend their
// time.
//
// It is a separate module, so that users of Fence do not need the Kubernetes libraries.
package clientgo
