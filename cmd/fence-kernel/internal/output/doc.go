// Package output keeps the characters of a cell's output whole.
//
// GoNB sends each read of a pipe as a JSON string, which destroys a character that two reads divide. So a process gives
// GoNB's pipes to the relay, and prints to new ones. The relay copies the text in pieces that GoNB reads whole.
package output
