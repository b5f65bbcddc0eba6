package main

import (
	"maps"
	"slices"
	"strings"
	"sync"
)

// A Room holds the members of the chat. Each exported method holds the lock
// throughout, so all members see the same order.
type Room struct {
	mu      sync.Mutex
	members map[string]*Outbox
}

// NewRoom returns an empty room.
func NewRoom() *Room {
	return &Room{members: make(map[string]*Outbox)}
}

// Join adds a member, or returns false if the name is taken.
func (r *Room) Join(name string, outbox *Outbox) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, taken := r.members[name]; taken {
		return false
	}
	r.members[name] = outbox
	outbox.Send("* welcome, " + name + "\n")
	r.broadcast(name, "* "+name+" joined\n")
	return true
}

// Leave removes a member and tells the others.
func (r *Room) Leave(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.members, name)
	r.broadcast(name, "* "+name+" left\n")
}

// Say sends a member's message to the others.
func (r *Room) Say(name, text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.broadcast(name, name+": "+text+"\n")
}

// SendNames sends the list of members to one client.
func (r *Room) SendNames(outbox *Outbox) {
	r.mu.Lock()
	defer r.mu.Unlock()
	words := append([]string{"* online:"}, slices.Sorted(maps.Keys(r.members))...)
	outbox.Send(strings.Join(words, " ") + "\n")
}

func (r *Room) broadcast(sender, line string) {
	for name, outbox := range r.members {
		if name != sender {
			outbox.Send(line)
		}
	}
}
