package main

import "log"

func (r *Raft) resetElectionTimer() {
	r.deadline = r.host.Now + electionTimeout + r.host.Random%electionTimeout
}

func (r *Raft) startElection() {
	r.setVote(r.term+1, r.id)
	r.role, r.leader = candidate, ""
	r.votes = map[string]bool{}
	r.resetElectionTimer()
	for _, peer := range r.peers {
		r.send(peer, Message{Type: msgVote, Index: r.log.LastIndex(), LogTerm: r.log.LastTerm()})
	}
	r.countVote(r.id)
}

func (r *Raft) handleVote(from string, m Message) {
	ok := m.Term == r.term && (r.votedFor == "" || r.votedFor == from) && r.isUpToDate(m)
	if ok {
		r.setVote(r.term, from)
		r.resetElectionTimer()
	}
	r.send(from, Message{Type: msgVoteResponse, OK: ok})
}

// isUpToDate is the election restriction (section 5.4.1): terms first, then lengths.
func (r *Raft) isUpToDate(m Message) bool {
	if m.LogTerm != r.log.LastTerm() {
		return m.LogTerm > r.log.LastTerm()
	}
	return m.Index >= r.log.LastIndex()
}

func (r *Raft) handleVoteResponse(from string, m Message) {
	if r.role == candidate && m.Term == r.term && m.OK {
		r.countVote(from)
	}
}

func (r *Raft) countVote(voter string) {
	r.votes[voter] = true
	if len(r.votes) >= r.majority() {
		r.becomeLeader()
	}
}

func (r *Raft) becomeLeader() {
	log.Printf("won term %d", r.term)
	r.role, r.leader = leader, r.id
	r.progress = map[string]*progress{}
	for _, peer := range r.peers {
		r.progress[peer] = &progress{next: r.log.LastIndex() + 1, probing: true}
	}
	// Committing a no-op also commits whatever earlier leaders left (section 8).
	r.Propose(nil)
}
