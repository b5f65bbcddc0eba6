// # Route replica reads for read-your-writes consistency
//
// A user changes her name and reloads the page. A lagging follower serves the read, and her old name
// reappears. Followers should serve reads, but only if they have caught up far enough for that user.
//
// Implement `Route`. `replicas` holds the log position of each reachable replica, in order of preference:
// the least loaded follower first and the leader last.
//
// 1. A read never misses a change that the user has already written (read-your-writes) or read (monotonic
//    reads). Return the index of the most preferred replica that guarantees this.
// 2. Keep `Seen` accurate, because it is all that the next call knows about the user. A read shows the
//    user everything that its replica has applied, and nothing more.
// 3. If no replica is safe, `ok` is false. The user has then read nothing.
//
// Example: the user's last write was at position 5, so `Seen` is 5. With replicas at positions 2, 7, 5 and
// 9, the read goes to index 1. If her next read finds replicas at 5, 6, 8 and 9, it goes to index 2.
//
// Before you start: what could go wrong for a user who never writes anything?
//
// How it's tested: the tests run examples for each rule, and compare random inputs with a model.

package replicaread

// A Session belongs to one user.
type Session struct {
	Seen uint64 // The highest log position that the user has written or read.
}

// Route returns the index of the replica that serves the user's next read.
func (s *Session) Route(replicas []uint64) (index int, ok bool) {
	panic("step 1: choose a replica that is safe for this user")
}
