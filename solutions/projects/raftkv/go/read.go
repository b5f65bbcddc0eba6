package main

// Reads bypass the log with a read index (section 6.4 of Ongaro's dissertation).
// The leader numbers its rounds of heartbeats, and each response repeats the number.

type pendingRead struct {
	request Request
	term    int
	round   int
}

func (n *Node) startRead(request Request) {
	n.reads = append(n.reads, pendingRead{request: request, term: n.raft.term, round: n.raft.StartRound()})
}

// finishReads runs after applyCommitted, so the store is at the commit index.
func (n *Node) finishReads() {
	for len(n.reads) > 0 {
		read := n.reads[0]
		switch {
		case n.raft.role != leader || n.raft.term != read.term:
			n.redirect(read.request)
		case n.raft.CanRead(read.round):
			n.reply(read.request, n.store.Execute(read.request))
		default:
			return
		}
		n.reads = n.reads[1:]
	}
}

// StartRound sends a new round of heartbeats, and returns its number.
func (r *Raft) StartRound() int {
	r.round++
	r.broadcast()
	return r.round
}

// CanRead reports whether the commit index covers every write that was
// acknowledged, by any leader, before the round started.
func (r *Raft) CanRead(round int) bool {
	// A new leader doesn't know what is committed until its no-op is.
	if r.log.TermAt(r.commitIndex) != r.term {
		return false
	}
	return r.reachedByMajority(r.round, func(p *progress) int { return p.round }) >= round
}
