package action

import (
	"slices"
	"strings"
)

// Role is the purpose of a message. Arrows of one role have the same style.
type Role int

// The roles of messages.
const (
	Request Role = iota
	Reply
	Announcement
	Application
)

var (
	replyTypes = strings.Fields(`aborted ack answer booked done failed grant locked nack no not-first ok open promise
		relinquish reply report requested response ruling state statement token unresolved value vote yes`)
	// Announcements make a decision known.
	announcementTypes = strings.Fields("abort adjust commit coordinator decision elected kill leader release")
	// Application messages are the traffic that an algorithm observes.
	applicationTypes = strings.Fields("job transfer")
)

// RoleOf returns the role of a type of message. It depends only on the name of the type, so a marker or a reply looks
// the same in every picture. Any type that is not listed is a request.
func RoleOf(messageType string) Role {
	switch {
	case slices.Contains(replyTypes, messageType):
		return Reply
	case slices.Contains(announcementTypes, messageType):
		return Announcement
	case slices.Contains(applicationTypes, messageType):
		return Application
	}
	return Request
}
