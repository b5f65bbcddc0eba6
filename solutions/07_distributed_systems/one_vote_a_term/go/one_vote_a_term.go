package voting

// A Voter is used by one goroutine. Its zero value is in term 0 and hasn't voted.
type Voter struct {
	term     uint64
	votedFor int // Always valid after term 0, because the voter enters a term by voting in it.
}

// RequestVote reports whether the vote is granted.
func (v *Voter) RequestVote(term uint64, candidate int) bool {
	if term > v.term {
		v.term, v.votedFor = term, candidate
	}
	return term == v.term && candidate == v.votedFor
}
