package main

import "log"

func (r *Raft) resetElectionTimer() {
	r.deadline = r.host.Now + electionTimeout + r.host.Random%electionTimeout
}

// startPreVote asks whether an election could succeed, without raising the term.
// A node that was cut off therefore doesn't depose the leader when it returns.
func (r *Raft) startPreVote() {
	r.leader = ""
	r.preVotes = map[string]bool{r.id: true}
	r.resetElectionTimer()
	r.askPeers(Message{Type: msgPreVote, NextTerm: r.term + 1})
}

func (r *Raft) askPeers(m Message) {
	m.Index, m.LogTerm = r.log.LastIndex(), r.log.LastTerm()
	for _, peer := range r.peers {
		r.send(peer, m)
	}
}

func (r *Raft) handlePreVote(from string, m Message) {
	hasLeader := r.role == leader || (r.leader != "" && r.host.Now < r.heardAt+electionTimeout)
	ok := m.NextTerm > r.term && !hasLeader && r.isUpToDate(m)
	r.send(from, Message{Type: msgPreVoteResponse, NextTerm: m.NextTerm, OK: ok})
}

func (r *Raft) handlePreVoteResponse(from string, m Message) {
	if r.preVotes == nil || m.NextTerm != r.term+1 || !m.OK {
		return
	}
	r.preVotes[from] = true
	if len(r.preVotes) >= r.majority() {
		r.startElection()
	}
}

func (r *Raft) startElection() {
	r.setVote(r.term+1, r.id)
	r.role, r.preVotes = candidate, nil
	r.votes = map[string]bool{}
	r.resetElectionTimer()
	r.askPeers(Message{Type: msgVote})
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
	r.role, r.leader, r.preVotes = leader, r.id, nil
	r.startQuorumCheck()
	r.progress = map[string]*progress{}
	for _, peer := range r.peers {
		r.progress[peer] = &progress{next: r.log.LastIndex() + 1, probing: true}
	}
	// Committing a no-op also commits whatever earlier leaders left (section 8).
	r.Propose(nil)
}

func (r *Raft) startQuorumCheck() {
	r.responded = map[string]bool{r.id: true}
	r.checkAt = r.host.Now + 2*electionTimeout
}

// checkQuorum reports whether the leader still hears from a majority. One that
// doesn't would block its followers' pre-votes without making any progress itself.
func (r *Raft) checkQuorum() bool {
	if r.host.Now < r.checkAt {
		return true
	}
	ok := len(r.responded) >= r.majority()
	if !ok {
		log.Printf("lost contact with the majority in term %d", r.term)
	}
	r.startQuorumCheck()
	return ok
}
