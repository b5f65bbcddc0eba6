package main

import "slices"

const maxEntriesPerMessage = 64

// progress is what the leader knows about one follower.
type progress struct {
	next, match int
	// While probing, the leader is looking for the point where the logs match. After
	// that it pipelines: it sends each entry once, without waiting for responses.
	probing bool
	round   int // the latest round of heartbeats that the follower has responded to
}

// Propose appends a request, or a no-op for nil, to the leader's log.
func (r *Raft) Propose(request *Request) {
	r.log.Append(Entry{Term: r.term, Request: request})
	r.broadcast()
	r.advanceCommitIndex()
}

func (r *Raft) broadcast() {
	r.deadline = r.host.Now + heartbeatInterval
	for _, peer := range r.peers {
		r.replicateTo(peer)
	}
}

func (r *Raft) replicateTo(peer string) {
	p := r.progress[peer]
	if snapshot := r.log.snapshot; p.next <= snapshot.Index {
		r.send(peer, Message{Type: msgSnapshot, Snapshot: &snapshot, Round: r.round})
		// If the snapshot is lost, the follower will reject the next probe.
		p.next, p.probing = snapshot.Index+1, true
		return
	}
	entries := r.log.EntriesFrom(p.next, maxEntriesPerMessage)
	r.send(peer, Message{
		Type:    msgAppend,
		Index:   p.next - 1,
		LogTerm: r.log.TermAt(p.next - 1),
		Entries: entries,
		Commit:  r.commitIndex,
		Round:   r.round,
	})
	if !p.probing {
		p.next += len(entries)
	}
}

func (r *Raft) handleAppendResponse(from string, m Message) {
	if r.role != leader || m.Term != r.term {
		return
	}
	p := r.progress[from]
	p.round = max(p.round, m.Round)
	switch {
	case m.OK && m.Index > p.match:
		p.match, p.next, p.probing = m.Index, max(p.next, m.Index+1), false
		r.advanceCommitIndex()
		if p.next <= r.log.LastIndex() {
			r.replicateTo(from)
		}
	case m.OK || m.Index <= p.match || (p.probing && m.Index != p.next-1):
		// The response is a duplicate, or was overtaken by a later one.
	default:
		p.next, p.probing = max(m.RetryFrom, p.match+1), true
		r.replicateTo(from)
	}
}

func (r *Raft) advanceCommitIndex() {
	index := r.reachedByMajority(r.log.LastIndex(), func(p *progress) int { return p.match })
	// An entry from an earlier term can be overwritten even though a majority has
	// it (Figure 8). It only commits along with an entry of this term.
	if index > r.commitIndex && r.log.TermAt(index) == r.term {
		r.commitIndex = index
	}
}

// reachedByMajority returns the highest value of a counter that a majority has reached.
func (r *Raft) reachedByMajority(own int, counter func(*progress) int) int {
	values := []int{own}
	for _, peer := range r.peers {
		values = append(values, counter(r.progress[peer]))
	}
	slices.Sort(values)
	return values[len(values)-r.majority()]
}

// acceptLeader follows the sender, or tells it that its term is over.
func (r *Raft) acceptLeader(from string, m Message) bool {
	if m.Term < r.term {
		r.send(from, Message{Type: msgStaleTerm})
		return false
	}
	r.becomeFollower(from)
	r.resetElectionTimer()
	return true
}

func (r *Raft) handleAppend(from string, m Message) {
	if !r.acceptLeader(from, m) {
		return
	}
	response := Message{Type: msgAppendResponse, Round: m.Round}
	switch {
	case m.Index < r.log.snapshot.Index:
		// Whatever the snapshot covers is committed, so the leader has it too.
		response.OK, response.Index = true, r.log.snapshot.Index
	case r.log.Contains(m.Index, m.LogTerm):
		response.OK, response.Index = true, r.log.Merge(m.Index, m.Entries)
		// Entries after those in the message may still differ from the leader's.
		r.commitIndex = max(r.commitIndex, min(m.Commit, response.Index))
	default:
		response.Index, response.RetryFrom = m.Index, r.firstDoubtfulIndex(m.Index)
	}
	r.send(from, response)
}

// firstDoubtfulIndex backtracks over a whole term at once, instead of one entry per round trip.
func (r *Raft) firstDoubtfulIndex(mismatch int) int {
	if mismatch > r.log.LastIndex() {
		return r.log.LastIndex() + 1
	}
	index := mismatch
	for index-1 > r.commitIndex && r.log.TermAt(index-1) == r.log.TermAt(mismatch) {
		index--
	}
	return index
}

func (r *Raft) handleSnapshot(from string, m Message) {
	if !r.acceptLeader(from, m) {
		return
	}
	// A delayed snapshot must not take the state machine back in time.
	if m.Snapshot.Index > r.commitIndex {
		r.log.Compact(*m.Snapshot)
		r.commitIndex = m.Snapshot.Index
	}
	r.send(from, Message{Type: msgAppendResponse, OK: true, Index: m.Snapshot.Index, Round: m.Round})
}
