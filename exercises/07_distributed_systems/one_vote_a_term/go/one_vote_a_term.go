// # Raft voting: one vote per term
//
// For two candidates to both win a majority, at least one node would have to vote for both. Write a voter
// that never does that, even when vote requests are delayed, duplicated or reordered.
//
// Candidates have IDs from 0 up, and request votes in term 1 or later.
//
// 1. The voter grants every request that the other rules allow, because an unnecessary rejection can leave
//    the cluster without a leader.
// 2. It never votes for two different candidates in the same term.
// 3. Once it has heard of a term, it grants no request from an earlier one.
// 4. A rejected request has no effect on later ones.
//
// Example: in term 1, candidate 7 asks (true), 8 asks (false), and 7 asks again (true). Then 8 asks in
// term 2 (true). A delayed duplicate of 7's request from term 1 arrives (false).
//
// Before you start: why would a candidate ask a second time if the vote was granted?
//
// How it's tested: the tests run examples of each rule, and compare random requests with a model.

package voting

// A Voter is used by one goroutine. Its zero value is in term 0 and hasn't voted.
type Voter struct {
	// Add your fields here.
}

// RequestVote reports whether the vote is granted.
func (v *Voter) RequestVote(term uint64, candidate int) bool {
	panic("step 1: grant the vote if that is safe")
}
