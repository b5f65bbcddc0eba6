package replicaread

// A Session belongs to one user.
type Session struct {
	Seen uint64 // The highest log position that the user has written or read.
}

// Route returns the index of the replica that serves the user's next read.
func (s *Session) Route(replicas []uint64) (index int, ok bool) {
	for i, position := range replicas {
		if position >= s.Seen {
			s.Seen = position
			return i, true
		}
	}
	return 0, false
}
