// Package clitest runs fence inside a test, and has the samples and checks that the tests of its commands share.
// It imports every command, so a test that uses it is in an external test package.
package clitest
