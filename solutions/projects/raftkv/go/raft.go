package main

const (
	follower  = "follower"
	candidate = "candidate"
	leader    = "leader"
)

// Times are in milliseconds. Each election timeout is between electionTimeout and twice that.
const (
	heartbeatInterval = 50
	electionTimeout   = 150
)

// Raft implements the paper by Ongaro and Ousterhout (2014).
type Raft struct {
	host  *Host
	id    string
	peers []string // Loops use this slice, because the order of a map is random.

	// Persistent state.
	term     int
	votedFor string
	log      *Log

	// Volatile state.
	role        string
	leader      string
	deadline    int64 // of a leader's next heartbeat, or any other node's election
	votes       map[string]bool
	commitIndex int

	// The leader's state.
	progress map[string]*progress
	round    int
}

type storedVote struct {
	Term     int
	VotedFor string
}

// NewRaft returns a follower.
func NewRaft(host *Host, start Event) *Raft {
	r := &Raft{host: host, id: start.ID, role: follower, log: LoadLog(host, start.Storage)}
	if data, ok := start.Storage["vote"]; ok {
		vote := decode[storedVote]([]byte(data))
		r.term, r.votedFor = vote.Term, vote.VotedFor
	}
	r.commitIndex = r.log.snapshot.Index
	for _, node := range start.Nodes {
		if node != r.id {
			r.peers = append(r.peers, node)
		}
	}
	return r
}

// Start sets the first timer.
func (r *Raft) Start() {
	r.resetElectionTimer()
	if len(r.peers) == 0 {
		r.startElection()
	}
}

// Tick handles a timer event.
func (r *Raft) Tick() {
	if r.host.Now < r.deadline {
		return
	}
	if r.role == leader {
		r.broadcast()
	} else {
		r.startElection()
	}
}

// Step handles a message.
func (r *Raft) Step(from string, m Message) {
	if m.Term > r.term {
		r.setVote(m.Term, "")
		r.becomeFollower("")
	}
	switch m.Type {
	case msgVote:
		r.handleVote(from, m)
	case msgVoteResponse:
		r.handleVoteResponse(from, m)
	case msgAppend:
		r.handleAppend(from, m)
	case msgAppendResponse:
		r.handleAppendResponse(from, m)
	case msgSnapshot:
		r.handleSnapshot(from, m)
	}
}

func (r *Raft) send(to string, m Message) {
	m.Term = r.term
	r.host.Out.Send = append(r.host.Out.Send, Envelope{To: to, Body: m})
}

func (r *Raft) majority() int {
	return (len(r.peers)+1)/2 + 1
}

func (r *Raft) setVote(term int, votedFor string) {
	r.term, r.votedFor = term, votedFor
	r.host.Store("vote", storedVote{Term: term, VotedFor: votedFor})
}

func (r *Raft) becomeFollower(of string) {
	if r.role == leader {
		r.resetElectionTimer()
	}
	r.role, r.leader = follower, of
}
