package main

// The node takes a snapshot whenever it has applied this many more entries.
const snapshotInterval = 16

// Node connects clients, Raft and the key-value store.
type Node struct {
	host        *Host
	raft        *Raft
	store       *Store
	lastApplied int
	waiting     map[string]int64 // the seq that each client is waiting for
	reads       []pendingRead    // oldest first
}

// NewNode creates the node from its first event, which Handle then receives too.
func NewNode(start Event) *Node {
	host := &Host{}
	return &Node{host: host, raft: NewRaft(host, start), store: NewStore(), waiting: map[string]int64{}}
}

// Handle returns the node's output for one event.
func (n *Node) Handle(event Event) Output {
	*n.host = Host{Now: event.Now, Random: event.Random}
	switch event.Type {
	case "start":
		n.raft.Start()
	case "timer":
		n.raft.Tick()
	case "message":
		n.raft.Step(event.From, decode[Message](event.Body))
	case "request":
		n.handleRequest(event.Request)
	}
	n.restoreSnapshot()
	n.applyCommitted()
	n.finishReads()
	n.compactLog()

	out := n.host.Out
	out.Term, out.Role, out.Wake = n.raft.term, n.raft.role, n.raft.deadline
	return out
}

func (n *Node) handleRequest(request Request) {
	if n.raft.role != leader {
		n.redirect(request)
		return
	}
	if request.Op == "get" {
		n.startRead(request)
		return
	}
	// A delayed copy of an old request must not displace the current one.
	n.waiting[request.Client] = max(n.waiting[request.Client], request.Seq)
	n.raft.Propose(&request)
}

func (n *Node) applyCommitted() {
	for n.lastApplied < n.raft.commitIndex {
		n.lastApplied++
		if request := n.raft.log.Entry(n.lastApplied).Request; request != nil {
			n.apply(*request)
		}
	}
}

func (n *Node) apply(request Request) {
	// A retry can put a request in the log twice. Every node skips the same
	// duplicates, because the sessions are part of the replicated state.
	if n.store.ExecuteOnce(request) {
		n.reportApplied(request)
	}
	session := n.store.Sessions[request.Client]
	// Match the request and not its index, which another leader may have reused.
	if seq, ok := n.waiting[request.Client]; ok && seq == request.Seq && seq == session.Seq {
		delete(n.waiting, request.Client)
		n.reply(request, session.Result)
	}
}

// restoreSnapshot loads a snapshot that is ahead of the store: from disk, or from a leader.
func (n *Node) restoreSnapshot() {
	if snapshot := n.raft.log.snapshot; snapshot.Index > n.lastApplied {
		n.store = decode[*Store](snapshot.Data)
		n.lastApplied = snapshot.Index
	}
}

func (n *Node) compactLog() {
	log := n.raft.log
	if n.lastApplied-log.snapshot.Index >= snapshotInterval {
		log.Compact(Snapshot{Index: n.lastApplied, Term: log.TermAt(n.lastApplied), Data: encode(n.store)})
	}
}

func (n *Node) reportApplied(request Request) {
	applied := Applied{Index: n.lastApplied, Client: request.Client, Seq: request.Seq}
	n.host.Out.Applied = append(n.host.Out.Applied, applied)
}

func (n *Node) reply(request Request, value *string) {
	reply := Reply{Client: request.Client, Seq: request.Seq, Value: value}
	n.host.Out.Reply = append(n.host.Out.Reply, reply)
}

func (n *Node) redirect(request Request) {
	reply := Reply{Client: request.Client, Seq: request.Seq, Error: "not_leader", Leader: n.raft.leader}
	n.host.Out.Reply = append(n.host.Out.Reply, reply)
}
